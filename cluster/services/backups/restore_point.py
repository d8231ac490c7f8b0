"""The file that says to which point a cluster was restored."""

from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError

FILE: Final = "restored.json"


class RestorePoint(msgspec.Struct, frozen=True):
    """Where the log of a restored cluster leaves the old one."""

    store_id: str
    """Empty if it was restored from a single backup."""
    genesis_hash: str
    log_index: int
    stamp_ns: int
    """The log's time at that index."""
    cut_ns: int
    """What happened after this time was left out on purpose; 0 if nothing was."""
    restored_ns: int
    chain_digest: str
    state_digest: str
    ledger_digest: str
    is_halted: bool = False
    """The restore has halted the exchange, and nobody has resumed it from this folder yet.

    The digests are those before the halt.
    """
    backup_key: str = ""
    """The public key that has verified the backups, in hex; "" if none has."""


def write_point(folder: Path, point: RestorePoint) -> None:
    """Write the file into the folder of a cluster or of a node."""
    replace(folder / FILE, msgspec.json.format(msgspec.json.encode(point)) + b"\n")


def read_point(folder: Path) -> RestorePoint | None:
    """Return what the file in a folder says, or None if there is none."""
    try:
        return msgspec.json.decode((folder / FILE).read_bytes(), type=RestorePoint)
    except FileNotFoundError:
        return None
    except msgspec.DecodeError as error:
        raise DeploymentError(f"{folder / FILE} is damaged: {error}") from error
