"""The replica keys by which a restore is checked, and what it says about that check."""

from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.confirmation.replica_keys import FILE, encode_replica_keys, read_replica_keys
from quorumbook.node.confirmation.restores import read_restore

if TYPE_CHECKING:
    from quorumbook.node.audit.past_state import PastState

replicas_option = click.option(
    "--replicas",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=f"The public replica keys, whose statements verify BACKUP. Default: {FILE} of --secrets.",
)


def replica_keys(file: Path | None, secrets: Path | None) -> list[bytes]:
    """Return the keys in the file that was named, or else in the safe; none if there is no file."""
    if file is None and secrets is not None and (secrets / FILE).exists():
        file = secrets / FILE
    try:
        return [] if file is None else read_replica_keys(file)
    except ValueError as error:
        raise DeploymentError(str(error)) from error


def restore_of(file: Path | None, secrets: Path | None) -> int:
    """Return the restore that the same file names. Older statements do not count."""
    if file is None and secrets is not None:
        file = secrets / FILE
    return 0 if file is None else read_restore(file)


def keep_replica_keys(folder: Path, state: PastState) -> None:
    """Give a restored cluster's folder the list, for its new nodes and its safe."""
    keys = [one.public_key for one in state.replica_keys]
    replace(folder / FILE, encode_replica_keys(keys, state.restore))


def verdict(state: PastState, keys: list[bytes], index: int | None) -> list[str]:
    """Return the lines that say how much of a restored state the replicas have confirmed."""
    if index is None:
        advice = f"NOT CONFIRMED: a thief on a node may have forged it. Give --replicas the {FILE}."
        return [advice] * state.requires_signatures
    lines = [f"The replicas have confirmed the log up to index {index}."]
    if index < state.index:
        lines.append("LATER ENTRIES ARE NOT CONFIRMED. After a theft, restore with --latest.")
    if any(one.public_key not in keys for one in state.replica_keys):
        lines.append(f"The exchange has replica keys that your {FILE} lacks: is it out of date?")
    return lines
