"""How a server learns of a change that it had no part in: from the bucket, or from a node's.

BACKUPS/settings/CLUSTER/changes/RESTORE/SERIAL.json   the public file after each finished change
"""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial
from typing import Final

from msgspec import Struct, structs

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import (
    Proposal,
    Publication,
    decode,
    encode,
    is_signed,
)
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.upkeep import delivery
from quorumbook.cluster.operations.launch.upkeep.delivery import Offer, SettingsBucket
from quorumbook.cluster.operations.launch.upkeep.reporter import PUBLISHED
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    parse_exchange,
    read_exchange,
    rewritten_text,
)
from quorumbook.cluster.operations.releases.quorum import Quorum, stored_quorum
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.durable_files import write_whole
from quorumbook.config.text_files import read_text

_DOWNLOADS_MAX: Final = 20


class Signed(Struct, frozen=True):
    """The content of a file."""

    publication: Publication
    signatures: dict[str, bytes]
    """By the operators' public keys."""


def _folder(proposal: Proposal) -> str:
    return f"changes/{proposal.restore_number}"


def publish(proposal: Proposal, signatures: Mapping[str, bytes], person: Person) -> None:
    """Put a finished change into the bucket. Raises DeploymentError, OSError."""
    bucket = SettingsBucket(proposal.file.backups, proposal.cluster_id, person.environment)
    content = encode(Signed(proposal.publication, dict(signatures)))
    bucket.write(_folder(proposal), proposal.serial, content)


def is_published(own: Safe, person: Person) -> bool:
    """Return whether the change in an operator's folder has finished. Raises the same."""
    proposal = own.agreement.proposal
    bucket = SettingsBucket(own.file.backups, own.cluster_id, person.environment)
    offers = [one for one in bucket.offers(_folder(proposal)) if one.version == proposal.serial]
    # Its signers may have been revoked since.
    return bool(_newest(offers, proposal, proposal.file, proposal.quorum, proposal.serial - 1))


def missed_change(own: Safe, person: Person) -> int:
    """Return the serial number of a finished change that a folder lacks, or 0. Raises the same."""
    proposal = own.agreement.proposal
    bucket = SettingsBucket(own.file.backups, own.cluster_id, person.environment)
    offers = bucket.offers(_folder(proposal))
    signed = _newest(offers, proposal, own.file, own.quorum, proposal.serial)
    return signed.publication.serial if signed else 0


def _newest(
    offers: Iterable[Offer], own: Proposal, file: ExchangeFile, quorum: Quorum, serial: int
) -> Signed | None:
    """Return the newest one after `serial` that a quorum has signed. Anybody may offer junk."""
    newer = (one for one in offers if one.version > serial and not one.is_from_the_future)
    for offer in sorted(newer, key=lambda one: -one.version)[:_DOWNLOADS_MAX]:
        content = offer.download()
        with suppress(DeploymentError):
            signed = decode(content, Signed, offer.source)
            found, keys = signed.publication, {*file.operators.values()} - quorum.revoked
            valid = [
                k for k in keys if is_signed(found.statement, signed.signatures.get(k, b""), k)
            ]
            named = (found.cluster_id, found.restore_number, found.serial)
            wanted = (own.cluster_id, own.restore_number, offer.version)
            if named == wanted and len(valid) >= quorum.needed(file):
                return signed
    return None


def serial_on(machine: Machine) -> int:
    """Return the serial number of the publication that a server passes on; 0 for none."""
    file = machine.reported / PUBLISHED
    return decode(file.read_bytes(), Signed, file).publication.serial if file.exists() else 0


def take_newest(machine: Machine, own: Proposal) -> bool:
    """Give a server's public file the newest hosts, and return whether there were any.

    Raises DeploymentError if that server should have taken part, and OSError.
    """
    file, variables = read_exchange(machine.settings / PUBLIC_FILE), machine.variables("backup.env")
    statuses = delivery.statuses_of(file, {*file.hosts.nodes} - {machine.host})
    offers = [
        Offer(one.published, host, partial(delivery.download, file, host, PUBLISHED))
        for host, one in statuses.items()
    ]
    if store := variables.get("QUORUMBOOK_BACKUPS"):
        with suppress(DeploymentError, OSError):  # The step `settings` reports that.
            backups = re.sub("/[^/]*/?$", "", store)
            offers += SettingsBucket(backups, own.cluster_id, variables).offers(_folder(own))
    known = max(own.serial - 1, serial_on(machine), 0)
    signed = _newest(offers, own, file, stored_quorum(machine.settings), known)
    if signed is None:
        return False
    if is_news := signed.publication.serial > own.serial:  # Otherwise it only passes the file on.
        _take_hosts(machine, signed.publication)
    write_whole(machine.reported / PUBLISHED, encode(signed), 0o644)
    return is_news


def _take_hosts(machine: Machine, publication: Publication) -> None:
    path, text = machine.settings / PUBLIC_FILE, publication.text
    file, new = read_exchange(path), parse_exchange(text, "the published file")
    if machine.host in publication.hosts or machine.host not in new.hosts.all:
        raise DeploymentError("the operators have finished a change without this server's files")
    wanted = structs.replace(
        file, hosts=new.hosts, markets=new.markets, administrators=new.administrators
    )
    write_whole(path, rewritten_text(wanted, read_text(path), text).encode(), 0o644)
