"""Copies the committed entries of a node to a store, each once and in order."""

import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import structlog

from quorumbook.cluster.services.backups.binding import NEW_STORE_ADVICE, StoreBinding
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.segment_check import SegmentCheck
from quorumbook.cluster.services.backups.store import DAMAGE, Segment, Store, gaps_in, ranges_of
from quorumbook.node.audit.log_tail import JournalReplacedError, LogTail, hold_segments
from quorumbook.node.audit.past_state import JournalEntry

_FILES_CHECKED_A_SECOND: Final = 100
"""On average. A list of two weeks of log takes more than a hundred requests."""
_log = structlog.get_logger()


class LogCopy:
    """The log of one node on its way to a store. Each public method may have its own thread."""

    def __init__(self, node: Path, held: Path, store: Store) -> None:
        """Keep segments in the folder `held` while the store lacks their entries."""
        self._node = node
        self._held = held
        self._store = store
        self._tail = LogTail(node, held)
        self._pending: list[JournalEntry] = []
        self._is_open = False
        self._expected: dict[int, JournalEntry] = {}
        """The entries of the store's last file, which are compared with the node's."""
        self._first_needed = 0
        self._check_at = 0.0
        self._lost: list[tuple[int, int]] = []
        """The gaps in the store that the node cannot fill."""
        self._files = SegmentCheck(store)
        self._changing = threading.Lock()
        self.binding: Final = StoreBinding(node, store, has_run=(held / "genesis.bin").exists())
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
        if self._is_open and not self.binding.is_in_place():
            self._close()
        if self._pending:
            self._upload()
        has_begun_again = False
        while True:
            if not self._is_open:
                self._open()
            try:
                self._pending = self._read()
            except JournalReplacedError, FileNotFoundError:
                if has_begun_again:
                    raise
                has_begun_again = True  # The node recovers, or has just deleted a segment.
                continue
            self._upload()
            if not self._tail.has_more:
                break
        if not self.is_same_log and self._tail.reached_index < self.last_index:
            raise StoreError(
                f"{self._store.address} has the log up to index {self.last_index}, and this node "
                f"only up to {self._tail.reached_index}: it is behind, or else {NEW_STORE_ADVICE}"
            )
        self._accept()
        self.binding.confirm()

    def check(self) -> None:
        """Look for files that are lost or forged, and copy again what the node still has."""
        if not self.is_same_log or time.monotonic() < self._check_at:
            return
        self.binding.require_in_place()
        last, ranges = self.last_index, ranges_of(self._files.scan())
        backups = self._store.backups()
        first = backups[0].snapshot_index + 1 if backups else self.first_index
        gaps = gaps_in(ranges, max(first, 1), last)
        if not set(gaps) <= set(self._lost):
            ranges = sorted(ranges + ranges_of(self._fill(gaps)))
            self.binding.require_in_place()
            gaps = self._lost = gaps_in(ranges, max(first, 1), last)
        with self._changing:
            if self.first_index <= last:  # Or else `copy` has just found a later gap.
                self.first_index = gaps[-1][1] + 1 if gaps else min(first, self.first_index)
        if self._files.fault:
            raise StoreError(f"{self._files.fault}. Find out who did, and then delete the file")
        self._check_at = time.monotonic() + self._files.file_count // _FILES_CHECKED_A_SECOND

    def _fill(self, gaps: list[tuple[int, int]]) -> list[Segment]:
        tail, added = LogTail(self._node), []
        while tail.has_more and tail.reached_index < gaps[-1][1]:
            found = [one for one in tail.read() if any(a <= one.index <= b for a, b in gaps)]
            for entries in _without_gaps(found):
                added.append(self._store.add_segment(entries))
                _log.warning("backup_log_repaired", first=entries[0].index, last=entries[-1].index)
        return added

    def _open(self) -> None:
        self.binding.open()
        segments, self._expected = self._store.segments(), {}
        first = last = 0
        while segments:
            newest = max(segments, key=lambda one: one.last)
            try:
                self._expected = {one.index: one for one in self._store.entries_in(newest)}
            except DAMAGE as error:  # Copy its entries again, if the node still has them.
                _log.error("backup_damaged", reason=str(error))
                segments.remove(newest)
            else:
                first, last = ranges_of(segments)[-1]
                break
        self.first_index, self.last_index, self._is_open = first, last, True

    def _close(self) -> None:
        """Forget what is known: the store or the node may be another one now."""
        self._tail, self._first_needed = LogTail(self._node, self._held), 0
        self._pending, self._lost, self._check_at = [], [], 0.0
        self._files = SegmentCheck(self._store)
        self._is_open = self.is_same_log = False

    def _read(self) -> list[JournalEntry]:
        try:
            return self._tail.read()
        except BaseException:
            self._close()
            raise

    def _upload(self) -> None:
        for one in self._pending:
            if self._expected.get(one.index, one) != one:
                raise StoreError(
                    f"{self._store.address} differs from this node at {one.index}: "
                    f"{NEW_STORE_ADVICE}"
                )
            if one.index == self.last_index and not self.is_same_log:
                self.binding.confirm()
        for entries in _without_gaps([one for one in self._pending if one.index > self.last_index]):
            self._accept()
            self._files.note_written(self._store.add_segment(entries))
            self.binding.require_in_place()
            with self._changing:
                if not self.last_index or entries[0].index > self.last_index + 1:
                    self._note_start(entries[0].index)
                self.last_index = entries[-1].index
        self._pending = []
        self._first_needed = self._tail.first_needed

    def _accept(self) -> None:
        """Allow writing, if the store is empty or is known to have this node's log."""
        if self.is_same_log:
            return
        if not self.binding.has_written() and (self.last_index or self._store.backups()):
            raise StoreError(
                f"the log in {self._store.address} ends at index {self.last_index}, which this "
                "node does not have, and no node with its cluster.key has written there: "
                f"{NEW_STORE_ADVICE}. If nothing was restored, back up an older node there first"
            )
        self.binding.confirm()
        self.is_same_log = True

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
