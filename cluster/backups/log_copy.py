"""Copies the committed entries of a node to a store, each once and in order."""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

import structlog

from quorumbook.cluster.backups.files import StoreError
from quorumbook.cluster.backups.restore_point import read_point
from quorumbook.cluster.backups.store import DAMAGE, Store, ranges_of
from quorumbook.node.audit.log_tail import JournalReplacedError, LogTail, hold_segments
from quorumbook.node.audit.past_state import JournalEntry

_ADVICE: Final = "a restored cluster needs a new folder or prefix for its backups"
_log = structlog.get_logger()


class LogCopy:
    """The log of one node on its way to a store. `hold` may run beside `copy` in another thread."""

    def __init__(self, node: Path, held: Path, store: Store) -> None:
        """Keep segments in the folder `held` while the store lacks their entries."""
        self._node = node
        self._held = held
        self._store = store
        self._tail = LogTail(node, held)
        self._pending: list[JournalEntry] = []
        self._is_open = False
        self._expected: JournalEntry | None = None
        """The store's last entry, until it is compared with the node's."""
        self._first_needed = 0
        self.is_same_log = False
        """Whether the node's log is known to continue the store's. Until then, write nothing."""
        self.first_index = 0
        """The store has every entry from here to `last_index`."""
        self.last_index = 0
        self.gaps = 0
        self.held_bytes = 0
        held.mkdir(mode=0o700, exist_ok=True)

    def hold(self) -> None:
        """Keep the node's closed segments that were not copied yet."""
        self.held_bytes = hold_segments(self._node, self._held, self._first_needed)

    def copy(self) -> None:
        """Copy all that is committed by now. After an error, the next call goes on."""
        if self._pending:
            self._upload()
        has_begun_again = False
        while True:
            if not self._is_open:
                self._open()
            try:
                self._pending = self._read()
            except (JournalReplacedError, FileNotFoundError):
                if has_begun_again:
                    raise
                has_begun_again = True  # The node recovers, or has just deleted a segment.
                continue
            self._upload()
            if not self._tail.has_more:
                break
        if self._tail.reached_index >= self.last_index:
            self.is_same_log = True
        elif not self.is_same_log:
            raise StoreError(
                f"{self._store.address} has the log up to index {self.last_index}, and this node "
                f"only up to {self._tail.reached_index}: it is behind, or else {_ADVICE}"
            )

    def _open(self) -> None:
        store, genesis = self._store, (self._node / "genesis.bin").read_bytes()
        identity = store.identity() or store.create(genesis)
        if identity.genesis != genesis:
            raise StoreError(f"{store.address} has the backups of another cluster")
        point = read_point(self._node)
        if point is not None and point.store_id == identity.id:
            raise StoreError(f"this cluster was restored from {store.address}: {_ADVICE}")
        segments, self._expected = store.segments(), None
        while segments:
            newest = max(segments, key=lambda one: one.last)
            try:
                self._expected = store.entries_in(newest)[-1]
            except DAMAGE as error:  # Copy its entries again, if the node still has them.
                _log.error("backup_damaged", reason=str(error))
                segments.remove(newest)
            else:
                self.first_index, self.last_index = ranges_of(segments)[-1]
                break
        self._is_open = True

    def _read(self) -> list[JournalEntry]:
        try:
            return self._tail.read()
        except BaseException:
            self._tail, self._first_needed = LogTail(self._node, self._held), 0
            self._is_open = self.is_same_log = False  # The node may have been restored.
            raise

    def _upload(self) -> None:
        expected = self._expected
        if expected is not None and any(
            one.index == expected.index and one != expected for one in self._pending
        ):
            raise StoreError(
                f"{self._store.address} differs from this node at {expected.index}: {_ADVICE}"
            )
        for entries in _without_gaps([one for one in self._pending if one.index > self.last_index]):
            self._store.add_segment(entries)
            if not self.last_index or entries[0].index > self.last_index + 1:
                self._note_start(entries[0].index)
            self.last_index, self.is_same_log = entries[-1].index, True
        self._pending = []
        self._first_needed = self._tail.first_needed

    def _note_start(self, index: int) -> None:
        self.first_index = index
        if self.last_index:
            self.gaps += 1
            _log.error("backup_log_gap", first=self.last_index + 1, last=index - 1)


def _without_gaps(entries: list[JournalEntry]) -> Iterator[list[JournalEntry]]:
    begin = 0
    for end in range(1, len(entries) + 1):
        if end == len(entries) or entries[end].index != entries[end - 1].index + 1:
            yield entries[begin:end]
            begin = end
