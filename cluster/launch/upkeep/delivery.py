"""How signed settings travel: through the bucket, and from machine to machine.

Neither way is trusted, so it can only withhold a change.

BACKUPS/settings/CLUSTER/proposed.json           the change that waits for signatures
BACKUPS/settings/CLUSTER/applied/VERSION.json    each change that a quorum has signed
"""

import re
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.backups.files import MissingFileError, is_address
from quorumbook.cluster.backups.s3_settings import KEYS, MACHINE_ROLE
from quorumbook.cluster.backups.store import open_files
from quorumbook.cluster.launch.people import Person
from quorumbook.cluster.launch.quoting import shortened
from quorumbook.cluster.launch.safes import Safe
from quorumbook.cluster.launch.signed_settings import (
    BYTES_MAX,
    SignedSettings,
    parse_signed,
    version_of,
)
from quorumbook.cluster.launch.upkeep.reporter import SETTINGS, STATUS, Status
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.machines.units import REPORTER
from quorumbook.cluster.output.failure import DeploymentError, reason_of
from quorumbook.cluster.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.releases.quorum import Quorum
from quorumbook.config.outgoing.blocking import fetch_internal

SIGN_AGAIN: Final = (
    "too few of today's operators have signed the newest settings, perhaps because a key was "
    "revoked since. First read and sign them with `quorumbook apply`, or delete them from "
    "the bucket. After a loss, `quorumbook safe open` gives you the folder for that command"
)
_STATUS_SECONDS: Final = 5.0
_DOWNLOAD_SECONDS: Final = 30.0
_NEWEST_TRIED: Final = 10


class Offer(NamedTuple):
    """A source's claim to have a version."""

    version: int
    source: str
    download: Callable[[], bytes]


class SettingsBucket:
    """Methods raise DeploymentError or OSError."""

    def __init__(self, backups: str, cluster_id: str, variables: Mapping[str, str]) -> None:
        self._files, self._folder = open_files(backups, variables), f"settings/{cluster_id}"

    def offers(self) -> list[Offer]:
        """Return the newest changes, without downloading them."""
        found = [
            Offer(int(named[1]), f"{one.name} in the bucket", partial(self._read, one.name))
            for one in self._files.below(f"{self._folder}/applied")
            if (named := re.search(r"/applied/([0-9]{19})\.json$", one.name))
        ]
        return found[-_NEWEST_TRIED:]

    def proposed(self) -> SignedSettings | None:
        """Return the last proposal, not yet verified."""
        try:
            return parse_signed(self._read(f"{self._folder}/proposed.json"))
        except MissingFileError:
            return None

    def propose(self, signed: SignedSettings) -> None:
        """Leave a change for the next operator."""
        self._files.write(f"{self._folder}/proposed.json", signed.content)

    def publish(self, signed: SignedSettings) -> None:
        """Offer a change to the machines."""
        self._files.write(f"{self._folder}/applied/{version_of(signed):019}.json", signed.content)

    def _read(self, name: str) -> bytes:
        content = b""
        for part in self._files.parts(name):
            if len(content := content + part) > BYTES_MAX:
                raise DeploymentError(f"{name} is too large for signed settings")
        return content


def statuses_of(file: ExchangeFile, hosts: Iterable[str]) -> dict[str, Status]:
    """Return what machines report, without those that do not answer."""

    def ask(host: str) -> tuple[str, Status | None]:
        try:
            content = _fetch(file, host, STATUS, _STATUS_SECONDS)
            return host, msgspec.json.decode(content, type=Status)
        except (OSError, ValueError, RecursionError, msgspec.DecodeError):
            return host, None

    with ThreadPoolExecutor() as pool:
        return {host: status for host, status in pool.map(ask, hosts) if status}


def machines_offers(file: ExchangeFile, own_host: str) -> list[Offer]:
    """Return what the nodes' machines have. Most of them can read the bucket."""
    statuses = statuses_of(file, (host for host in file.hosts.nodes if host != own_host))
    return [
        Offer(status.version, host, partial(_fetch, file, host, SETTINGS, _DOWNLOAD_SECONDS))
        for host, status in statuses.items()
    ]


def _fetch(file: ExchangeFile, host: str, name: str, seconds: float) -> bytes:
    return fetch_internal(host, REPORTER.port_of(file.base_port), f"/{name}", seconds).content


def newest_of(
    offers: Iterable[Offer], file: ExchangeFile, cluster_id: str, quorum: Quorum, version: int
) -> tuple[SignedSettings | None, list[str]]:
    """Return the newest valid change after `version`, and why newer offers were refused."""
    newest, refusals = None, []
    for offer in sorted(offers, key=lambda one: -one.version):
        if offer.version <= version:
            break
        try:
            signed = parse_signed(offer.download())
            signed.verify(file, cluster_id, quorum, version)
        except (DeploymentError, OSError) as error:
            refusals.append(shortened(f"refused from {offer.source}: {reason_of(error)}"))
        else:  # It may be older than its source claims, so the others still count.
            newest, version = signed, version_of(signed)
    return newest, refusals


def catch_up(own: Safe, backups: str, person: Person) -> tuple[Safe, SignedSettings | None]:
    """Return an operator's files with the changes that others have applied since.

    Also return a still newer change that some of today's operators have signed, but too few. It may
    be in use, if a key was revoked or the quorum was raised after it.
    """
    stored = []
    if not is_address(backups) or any(map(person.environment.get, (*KEYS, MACHINE_ROLE))):
        stored = SettingsBucket(backups, own.cluster_id, person.environment).offers()
    elif person.safe:
        person.warn(
            "without the bucket's key, you cannot see whether applied settings are left out"
        )
    # In a restore, the old addresses may belong to strangers.
    offers = stored + ([] if person.safe else machines_offers(own.file, ""))
    known = version_of(own.applied)
    newest, refusals = newest_of(offers, own.file, own.cluster_id, own.quorum, known)
    for refusal in refusals:
        person.warn(f"newer settings were {refusal}")
    own, known = own.with_applied(newest), max(known, version_of(newest))
    for offer in (one for one in reversed(stored) if one.version > known):
        content = offer.download()  # If the bucket fails, nobody may go on with older settings.
        with suppress(DeploymentError):
            signed = parse_signed(content)
            # It can be in use only if it once had a quorum. Otherwise anybody who can write to the
            # bucket could block restores with a proposal that one operator has signed.
            if len(signed.signers(own.file, own.cluster_id, Quorum())) < Quorum().size:
                continue
            if version_of(signed) > known and signed.signers(own.file, own.cluster_id, own.quorum):
                return own, signed
    return own, None


def with_newest(own: Safe, backups: str, person: Person) -> Safe:
    """Return the same files. Raises RefusedError if the settings in use may be newer still."""
    own, doubtful = catch_up(own, backups, person)
    if doubtful:
        raise RefusedError(SIGN_AGAIN)
    return own
