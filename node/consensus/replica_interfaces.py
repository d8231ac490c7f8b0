"""What a replica needs from the node around it, and the roles that it tells."""

from enum import IntEnum
from pathlib import Path
from typing import Protocol

from quorumbook.node.consensus.raft.raft_core import CANDIDATE, FOLLOWER, LEADER


class Role(IntEnum):
    """The role of a replica in the current term."""

    FOLLOWER = FOLLOWER
    CANDIDATE = CANDIDATE
    LEADER = LEADER


class StateMachine(Protocol):
    """Executes the log. An exception from either method ends the process."""

    def apply(self, index: int, term: int, entry: bytes) -> None:
        """Apply a committed entry.

        Indexes increase, with gaps at the first entry of each leader.
        """

    def restore_from(self, snapshot_file: Path) -> None:
        """Replace the state by that of the snapshot just installed."""


class EntrySource(Protocol):
    """Where the leader gets entries from."""

    def has_entry(self) -> bool:
        """Return whether an entry may wait, so that another pass is worth it."""

    def take_entry(self, max_bytes: int) -> bytes | None:
        """Return the next entry to propose, at most about `max_bytes`; None when nothing waits."""
