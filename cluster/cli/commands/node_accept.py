"""`quorumbook node accept`: a machine's administrator vouches for what no other replica can."""

import time
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.status import Confirmation, fetch_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.late_report import late_dict, late_lines
from quorumbook.cluster.runtime.output.times import at_text

if TYPE_CHECKING:
    from quorumbook.node.confirmation.late_entries import LateReport

_WAIT_SECONDS: Final = 15.0
_REPORT_SECONDS: Final = 3.0
_DIGEST_SIZE: Final = 32
_REASONS: Final = {
    "late_entry": "it has applied this entry over 5 seconds from its time",
    "other_history": "it cannot tell whether this entry continues what it has stated before",
    "snapshot": "fewer than two other replicas have stated this snapshot of the leader",
}


@click.command("accept", short_help="vouch for an entry that too few replicas confirm")
@click.argument("number", type=int)
@click.argument("index", type=click.IntRange(min=1), required=False)
@click.argument("digest", required=False)
@data_option
@prints_result
def command(number: int, index: int | None, digest: str | None, *, data: Path) -> Result:
    """Let node NUMBER state the log up to INDEX, or install the snapshot of that index.

    Without INDEX and DIGEST it only shows what the node waits for, with the fills of late entries
    and who gains by them. Run it on the node's machine.
    Accept only what an outage explains, and what the other nodes have too: a thief on the leader
    causes the same wait. See docs/operate/keys.md.

    Example: quorumbook node accept 2
    """
    if index is not None and digest is None:
        raise click.UsageError(f"give DIGEST too: `quorumbook node accept {number}` shows it")
    with failures_explained():
        deployment = open_deployment(data)
        deployment.require_here(number)
        found = _confirmation(deployment, number)
        if index is None or digest is None:
            return _shown(number, found, _late_report(deployment.folder(number), found))
        _accept(deployment, number, found, index, _bytes_of(digest))
    return Result({"node": number, "index": index}, f"node {number} has accepted index {index}")


def _bytes_of(digest: str) -> bytes:
    try:
        parsed = bytes.fromhex(digest.strip().removeprefix("0x"))
    except ValueError:
        parsed = b""
    if len(parsed) != _DIGEST_SIZE:
        raise click.BadParameter("it must have 64 hexadecimal digits", param_hint="'DIGEST'")
    return parsed


def _confirmation(deployment: Deployment, number: int) -> Confirmation:
    status = fetch_status(deployment, deployment.member(number))
    if status is None:
        raise DeploymentError(f"node {number} does not answer: start it first")
    if not status.confirmation.is_required:
        raise DeploymentError(f"node {number} confirms nothing: signatures are not required")
    return status.confirmation


def _late_report(folder: Path, found: Confirmation) -> LateReport | None:
    """Return what the node has saved about all entries that the printed command would accept.

    It names accounts, so it is not on the status page.
    """
    from quorumbook.node.confirmation.saved import read_saved

    deadline = time.monotonic() + _REPORT_SECONDS
    while found.waits_for == "late_entry" and time.monotonic() < deadline:
        with suppress(ValueError):  # The node replaces a damaged file.
            saved = read_saved(folder)
            if saved and saved.late and saved.late.last_index >= found.waiting_index:
                return saved.late
        time.sleep(0.1)
    return None


def _shown(number: int, found: Confirmation, late: LateReport | None) -> Result:
    lines = [
        f"node {number} has stated index {found.stated_index}",
        f"confirmed by {found.needed} of {found.replicas} replicas: index {found.confirmed_index}",
        *(f"  the replica with key {key} has stated {at}" for key, at in found.others.items()),
    ]
    if found.snapshot_hash:
        lines.append(f"its last snapshot: {found.snapshot_index} {found.snapshot_hash}")
    if not found.has_key:
        lines.append("It has no replica key: no settler beside it names it, or has a granted key.")
    if found.waits_for:
        point = f"{found.waiting_index} {found.waiting_digest}"
        lines.append(f"It waits, because {_REASONS[found.waits_for]}: {point}")
        if found.waits_for != "snapshot" and found.waiting_stamp_ns:
            lines.append(f"That entry is of {at_text(found.waiting_stamp_ns)}.")
        lines += late_lines(late) if late else []
        lines.append(f"If an outage explains that: quorumbook node accept {number} {point}")
    facts = {"node": number, **msgspec.to_builtins(found), "late": late and late_dict(late)}
    return Result(facts, *lines)


def _accept(
    deployment: Deployment, number: int, found: Confirmation, index: int, digest: bytes
) -> None:
    """Give the node the point, and wait until it has taken it. Raises DeploymentError."""
    from quorumbook.node.confirmation.saved import ACCEPTED_FILE, encode_accepted
    from quorumbook.node.confirmation.statement import Point

    if not found.waits_for:
        raise DeploymentError(f"node {number} waits for nothing; nothing was changed")
    is_snapshot = found.waits_for == "snapshot"
    is_waiting = (index, digest.hex()) == (found.waiting_index, found.waiting_digest)
    other = DeploymentError(
        f"node {number} does not have that index and digest; nothing was changed. It waits for "
        f"{found.waiting_index} {found.waiting_digest}"
    )
    if not is_waiting and (is_snapshot or index >= found.waiting_index):
        raise other
    file = deployment.folder(number) / ACCEPTED_FILE
    replace(file, encode_accepted(Point(index, digest)))
    deadline = time.monotonic() + _WAIT_SECONDS
    while time.monotonic() < deadline:
        time.sleep(0.1)
        if not file.exists() and (
            is_snapshot or _confirmation(deployment, number).stated_index >= index
        ):
            return
    file.unlink(missing_ok=True)
    if is_waiting:
        raise DeploymentError(f"node {number} has not stated it: see `quorumbook node logs`")
    raise other
