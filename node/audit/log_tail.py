"""Follows the journal of a running node from another process, and returns committed entries."""

from collections import deque
from contextlib import suppress
from pathlib import Path
from typing import Final

from quorumbook.node.audit.saved_log import archive_segments, segments_in
from quorumbook.node.consensus.journal.journal_record import (
    COMMIT,
    END_OF_FLUSH,
    ENTRY,
    RESET,
    TRUNCATE,
    Record,
)
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.consensus.journal.journal_segment import (
    SEGMENT_HEADER_SIZE,
    SegmentHeader,
    SegmentReader,
    decode_header,
)
from quorumbook.node.storage.data_directory import DIRECTORY_MODE
from quorumbook.node.telemetry.disk_reserve import room_for_others
from quorumbook.node.telemetry.gradual_deletion import delete_gradually
from quorumbook.node.telemetry.live_file import settled_size


class JournalReplacedError(Exception):
    """The journal is another one than before, as after `node start --recover` or a truncation."""

    def __init__(self) -> None:
        super().__init__("the node has replaced its journal")


class LogTail:
    """Reads each byte of a node's journal once. After an error, use a new object."""

    def __init__(self, node: Path, held: Path | None = None) -> None:
        """Begin with the oldest segment of the node, or of those that `hold_segments` has kept."""
        self._folders: Final = [node / "journal"] if held is None else [held, node / "journal"]
        self._header: SegmentHeader | None = None
        """Of the segment that is read; `first_flush` is the flush at `_offset`."""
        self._offset = SEGMENT_HEADER_SIZE
        self._waiting: deque[tuple[Record, int]] = deque()
        """Entries that are not known to be committed, with the numbers of their segments."""
        self._commit = 0
        self._last_flush = 0
        self.segment = 0
        """The number of the segment that is read."""
        self.reached_index = 0
        """Up to here, the entries were returned, or the node does not have them."""
        self.has_more = True
        """Whether the last `read` stopped at the end of a closed segment."""

    @property
    def first_needed(self) -> int:
        """Return the first segment with an entry that `read` has not returned yet."""
        return self._waiting[0][1] if self._waiting else self.segment

    def read(self) -> list[JournalEntry]:
        """Return the entries that are committed by now, from one segment at most.

        Their indexes have a gap where a segment is gone or the node took another node's snapshot.
        Raises JournalDamageError, JournalReplacedError or OSError.
        """
        segments = self._begun_segments()
        ahead = sorted(number for number in segments if number >= self.segment)
        if not ahead:
            if self.segment:
                raise JournalReplacedError
            self.has_more = False
            return []
        if ahead[0] != self.segment:
            self._begin(ahead[0])
        self.has_more = len(ahead) > 1
        entries = self._read_rest(segments[self.segment], is_last=not self.has_more)
        if self.has_more:
            self._begin(self.segment + 1)
        return entries

    def _begun_segments(self) -> dict[int, Path]:
        found: dict[int, Path] = {}
        for folder in self._folders:
            for number, path in segments_in(folder).items():
                with suppress(FileNotFoundError):
                    if path.stat().st_size > SEGMENT_HEADER_SIZE:
                        found[number] = path
        return found

    def _begin(self, number: int) -> None:
        self.segment, self._header, self._offset = number, None, SEGMENT_HEADER_SIZE

    def _read_rest(self, path: Path, *, is_last: bool) -> list[JournalEntry]:
        with path.open("rb") as file:
            settled, size = settled_size(file.fileno())
            head = file.read(SEGMENT_HEADER_SIZE)
            file.seek(self._offset)
            rest = file.read(max(0, settled - self._offset)).ljust(size - self._offset, b"\0")
        found = decode_header(path, head)
        header = self._header or found
        # If the segment has lost records that were already read, the node may write others.
        if header.nonce != found.nonce or size < self._offset:
            raise JournalReplacedError
        if self._header is None and header.first_flush != self._last_flush + 1:
            # Segments are missing, or a held one is of the journal before a recovery. Either way,
            # other entries may have replaced those that wait.
            self._waiting.clear()
            self._commit = 0
        self._commit = max(self._commit, header.commit)
        entries: list[JournalEntry] = []
        reader = SegmentReader(path, head + rest, header, last=is_last)
        flush = header.first_flush
        for stored in reader:
            flush = stored.flush + (stored.flags & END_OF_FLUSH)
            self._last_flush = stored.flush
            self._apply(stored.record, entries)
        self._take_committed(entries)
        self._header = header._replace(first_flush=flush)
        self._offset += reader.end - SEGMENT_HEADER_SIZE
        return entries

    def _apply(self, record: Record, entries: list[JournalEntry]) -> None:
        if record.kind == ENTRY:
            self._waiting.append((record, self.segment))
        elif record.kind == TRUNCATE:
            while self._waiting and self._waiting[-1][0].index >= record.index:
                self._waiting.pop()
        elif record.kind == COMMIT:
            self._commit = max(self._commit, record.index)
        elif record.kind == RESET:
            self._take_committed(entries)
            self._waiting.clear()  # The snapshot may have other entries at their indexes.
            self.reached_index = max(self.reached_index, record.index)

    def _take_committed(self, entries: list[JournalEntry]) -> None:
        while self._waiting and self._waiting[0][0].index <= self._commit:
            (_, index, term, payload), _ = self._waiting.popleft()
            if index > self.reached_index:
                self.reached_index = index
                entries.append(JournalEntry(index, term, payload[0], payload[1:]))


def hold_segments(node: Path, held: Path, first: int) -> int:
    """Keep the node's closed segments from number `first` on in `held`; return their bytes.

    So the node can delete them while they are still needed. Where the node's disk becomes full,
    none is kept: trading matters more than a log without gaps.
    """
    held.mkdir(mode=DIRECTORY_MODE, exist_ok=True)
    has_room = room_for_others(held) > 0
    if has_room:
        archive_segments(node, held, first)
    own = segments_in(node / "journal")
    size = 0
    for number, path in sorted(segments_in(held).items()):
        # One with a higher number than the node's newest is of a journal that was replaced.
        if first <= number < max(own, default=0) and (has_room or room_for_others(held) > 0):
            size += path.stat().st_size
        else:
            delete_gradually(path)
    return size
