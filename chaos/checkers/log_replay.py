"""Replays a log in a fresh venue."""

from collections.abc import Iterable

from quorumbook.node.audit.replay import Replay
from quorumbook.node.domain.genesis import Genesis

Log = Iterable[tuple[int, bytes]]
"""Committed entries with their indexes, oldest first. Entries without commands are left out."""
Pages = Iterable[tuple[bytes, bytes]]


class LogReplay:
    """One venue, from genesis or from a snapshot's pages, fed one entry at a time."""

    def __init__(self, genesis: Genesis, pages: Pages | None = None) -> None:
        """Start before the first entry, or at a snapshot. Raises SnapshotError for wrong pages."""
        self.audit = Replay(genesis, pages)
        self._venue = self.audit.venue

    @property
    def index(self) -> int:
        """Return the index of the last entry applied."""
        return self._venue.log_index

    @property
    def chain(self) -> bytes:
        """Return the chain digest as of `index`."""
        return self._venue.digest

    def apply(self, index: int, entry: bytes) -> tuple[bytes, bytes]:
        """Apply the entry at `index`; return its replies and its events.

        Raises InvariantError when the venue contradicts itself.
        """
        self._venue.apply(index, entry)
        return self._venue.replies, self._venue.events
