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


def why_keys_are_needed(state: PastState, own_folder: Path) -> str:
    """Return why the newest state must not be taken without replica keys; "" if it may be.

    A forged state can deny that it has signed commands. But it cannot change the operator's own
    files, and only with the vault can it take real money.
    """
    from quorumbook.cluster.operations.public_file.exchange_file import FILE as PUBLIC_FILE
    from quorumbook.cluster.operations.public_file.exchange_file import REAL
    from quorumbook.cluster.runtime.local.settings_files import read_values
    from quorumbook.cluster.services.markets.source import DEVELOPMENT_CHAINS

    if state.requires_signatures or (own_folder / FILE).exists():
        return "has signed commands"
    is_public = state.vault is not None and state.vault.chain_id not in DEVELOPMENT_CHAINS
    saved = own_folder / PUBLIC_FILE
    is_real = saved.exists() and read_values(saved).get("kind") == REAL
    return "is for real money" if is_public or is_real else ""


def verdict(state: PastState, keys: list[bytes], index: int | None) -> list[str]:
    """Return the lines that say how much of a restored state the replicas have confirmed."""
    if index is None:
        advice = (
            "NOT CONFIRMED: a thief on a node may have forged it. If the exchange has signed "
            f"commands, give --replicas the {FILE}."
        )
        return [advice]  # Whatever the state says about signed commands, for it may be forged.
    lines = [f"The replicas have confirmed the log up to index {index}."]
    if index < state.index:
        lines.append("LATER ENTRIES ARE NOT CONFIRMED. After a theft, restore with --latest.")
    if any(one.public_key not in keys for one in state.replica_keys):
        lines.append(f"The exchange has replica keys that your {FILE} lacks: is it out of date?")
    return lines
