"""How signed settings travel: through the bucket, and from machine to machine.

Neither way is trusted, so it can only withhold a change.

BACKUPS/settings/CLUSTER/proposed.json           the change that waits for signatures
BACKUPS/settings/CLUSTER/applied/VERSION.json    each change that a quorum has signed
"""

import re
import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.operations.launch.quoting import shortened
from quorumbook.cluster.operations.launch.signed_settings import (
    BYTES_MAX,
    SignedSettings,
    parse_signed,
    version_of,
)
from quorumbook.cluster.operations.launch.upkeep.reporter import (
    DATABASE,
    SETTINGS,
    STATUS,
    DatabaseStatus,
    Status,
)
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.backups.files import MissingFileError
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.config.outgoing.blocking import fetch_internal

_STATUS_SECONDS: Final = 5.0
_DOWNLOAD_SECONDS: Final = 30.0
_SEARCH_SECONDS: Final = 120.0
"""For all downloads from a bucket, so that junk cannot keep a sync from its other steps."""
_HOUR_NS: Final = 3_600 * 10**9
_REFUSALS_SHOWN: Final = 5


class Offer(NamedTuple):
    """A source's claim to have a version."""

    version: int
    source: str
    download: Callable[[], bytes]

    @property
    def is_from_the_future(self) -> bool:
        """Whether no valid change can have this version, so that it needs no download."""
        return self.version > time.time_ns() + _HOUR_NS


class SettingsBucket:
    """Methods raise DeploymentError or OSError."""

    def __init__(self, backups: str, cluster_id: str, variables: Mapping[str, str]) -> None:
        self._files, self._folder = open_files(backups, variables), f"settings/{cluster_id}"
        self._seconds_left = _SEARCH_SECONDS

    def offers(self, folder: str = "applied") -> list[Offer]:
        """Return all changes without downloading them. Any number of the newest may be junk."""
        return [
            Offer(int(named[1]), f"{one.name} in the bucket", partial(self._download, one.name))
            for one in self._files.below(f"{self._folder}/{folder}")
            if (named := re.search(rf"/{folder}/([0-9]{{19}})\.json$", one.name))
        ]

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
        self.write("applied", version_of(signed), signed.content)

    def write(self, folder: str, version: int, content: bytes) -> None:
        """Write a file that `offers` finds in that folder."""
        self._files.write(f"{self._folder}/{folder}/{version:019}.json", content)

    def _download(self, name: str) -> bytes:
        if self._seconds_left <= 0:
            raise DeploymentError(
                f"reading {self._folder}/applied takes too long. If it is full of junk, replace "
                "the bucket's keys, and delete the junk"
            )
        began = time.monotonic()
        try:
            return self._read(name)
        finally:
            self._seconds_left -= time.monotonic() - began

    def _read(self, name: str) -> bytes:
        content = b""
        for part in self._files.parts(name):
            if len(content := content + part) > BYTES_MAX:
                return b""  # It is refused as damaged, and does not count as a failing bucket.
        return content


def statuses_of(file: ExchangeFile, hosts: Iterable[str]) -> dict[str, Status]:
    """Return what machines report, without those that do not answer."""
    return _pages_of(file, hosts, STATUS, Status)


def database_statuses(file: ExchangeFile) -> dict[str, DatabaseStatus]:
    """Return the same for the primary and its standby."""
    return _pages_of(file, file.hosts.databases, DATABASE, DatabaseStatus)


def _pages_of[Page](
    file: ExchangeFile, hosts: Iterable[str], name: str, kind: type[Page]
) -> dict[str, Page]:
    def ask(host: str) -> tuple[str, Page | None]:
        try:
            content = download(file, host, name, _STATUS_SECONDS)
            return host, msgspec.json.decode(content, type=kind)
        except OSError, ValueError, RecursionError, msgspec.DecodeError:
            return host, None

    with ThreadPoolExecutor() as pool:
        return {host: status for host, status in pool.map(ask, hosts) if status}


def machines_offers(file: ExchangeFile, own_host: str) -> list[Offer]:
    """Return what the nodes' machines have. Most of them can read the bucket."""
    statuses = statuses_of(file, (host for host in file.hosts.nodes if host != own_host))
    return [
        Offer(status.version, host, partial(download, file, host, SETTINGS))
        for host, status in statuses.items()
    ]


def download(file: ExchangeFile, host: str, name: str, seconds: float = _DOWNLOAD_SECONDS) -> bytes:
    """Return a file of a machine's reporter. Raises OSError."""
    return fetch_internal(host, REPORTER.port_of(file.base_port), f"/{name}", seconds).content


def newest_of(
    offers: Iterable[Offer], file: ExchangeFile, cluster_id: str, quorum: Quorum, version: int
) -> tuple[SignedSettings | None, list[str]]:
    """Return the newest valid change after `version`, and why newer offers were refused."""
    newest, refusals = None, []
    for offer in sorted(offers, key=lambda one: -one.version):
        if offer.version <= version:
            break
        if offer.is_from_the_future:
            refusals.append(f"refused from {offer.source}: its version is in the future")
            continue
        try:
            signed = parse_signed(offer.download())
            signed.verify(file, cluster_id, quorum, version)
        except (DeploymentError, OSError) as error:
            refusals.append(shortened(f"refused from {offer.source}: {reason_of(error)}"))
        else:  # It may be older than its source claims, so the others still count.
            newest, version = signed, version_of(signed)
    if (more := len(refusals) - _REFUSALS_SHOWN) > 0:
        refusals[-more - 1 : -1] = [f"refused from {more:,} more files"]
    return newest, refusals
