"""The files that a journal writes: its newest segment, the marks beside it, and room for the next.

Everything here may run in the thread that makes flushes durable, and in no other at the same time.
Only `make_room` may still run there while the event loop overwrites zeros.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_segment import (
    NEXT_SEGMENT,
    SegmentHeader,
    mark_name,
    segment_name,
)
from quorumbook.node.telemetry.disk_reserve import NO_ROOM

RESERVED_BYTES: Final = 256 << 10
"""Zeros written at a time, ahead of short flushes."""
_SHORT_BYTES: Final = 4 << 10
"""Flushes longer than this gain nothing from reserved zeros."""
_APPEND_BYTES: Final = 128 << 10
"""Up to this size, copying a flush into the page cache costs less than waking a thread."""
_PART_OVER: Final = 16
"""The last flush of a segment may exceed its limit.

This is the extra space, as a part of the segment.
"""


class JournalFiles:
    """Begins, fills and deletes segments. Errors of the disk are raised as OSError."""

    def __init__(
        self,
        files: FileSystem,
        directory: Path,
        segment_bytes: int,
        marks: list[int],
        reserved_bytes: int = 0,
    ) -> None:
        """Write to `directory`, where the segments in `marks` are marked as begun.

        `reserved_bytes` zeros are written at a time ahead of short flushes, which makes their syncs
        faster. Only the newest segment ever ends in zeros, and only until the journal is closed:
        readers treat them as a flush that was never durable.
        """
        self._files = files
        self._directory = directory
        self._segment_bytes = segment_bytes
        self._marks = marks
        self.nonce = 0
        """Of the segment that is open."""
        self._number = 0
        self.open_segment: tuple[int, Path] | None = None
        """Its descriptor and its path; None before the first flush."""
        self._written = 0
        self._reserved_bytes = reserved_bytes
        self._reserved = 0
        """Where the zeros end."""
        self._next: Final = directory / NEXT_SEGMENT
        self._has_next = False
        if files.exists(self._next):
            files.remove(self._next)

    @property
    def is_full(self) -> bool:
        """Whether the next flush needs a new segment."""
        return self.open_segment is None or self._written >= self._segment_bytes

    @property
    def end(self) -> tuple[int, int]:
        """The number of the open segment, and the offset after its last record."""
        return self._number, self._written

    def begin(self, header: SegmentHeader) -> None:
        """Begin the next segment."""
        assert self._number in {0, header.number - 1}, "segments are numbered without a gap"
        self._close_segment()
        path = self._directory / segment_name(header.number)
        if not self._has_next:
            self._make_room_if_there_is()
        if self._has_next:
            self._has_next = False
            descriptor = self._files.take(self._next, path)
        else:
            descriptor = self._files.create(path)
        self.open_segment = (descriptor, path)
        data = header.encode()
        self._files.write(descriptor, [data])
        self._files.sync_data(descriptor)
        self._files.sync_directory(self._directory)
        self._mark(header.number)
        self._number = header.number
        self.nonce = header.nonce
        self._written = self._reserved = len(data)

    def write(self, parts: Sequence[bytes]) -> None:
        """Append `parts` to the open segment and make them durable."""
        assert self.open_segment is not None
        descriptor = self.open_segment[0]
        self._reserve(descriptor, sum(map(len, parts)))
        self._files.write(descriptor, parts)
        self._files.sync_data(descriptor)
        self._written += sum(map(len, parts))

    def has_zeros(self, size: int) -> bool:
        """Return whether a short flush of `size` bytes fits the reserved zeros."""
        return size <= _SHORT_BYTES and self._written + size <= self._reserved

    def can_write_quickly(self, size: int) -> bool:
        """Return whether `overwrite` can take `size` bytes, with nothing to reserve or allocate."""
        return self.has_zeros(size) or (self._has_next and _SHORT_BYTES < size <= _APPEND_BYTES)

    def overwrite(self, parts: Sequence[bytes]) -> int:
        """Write `parts` after the last record, over any zeros. Return the descriptor to sync."""
        assert self.open_segment is not None
        descriptor = self.open_segment[0]
        self._files.write(descriptor, parts)
        self._written += sum(map(len, parts))
        return descriptor

    def _reserve(self, descriptor: int, size: int) -> None:
        """Write zeros ahead of a short flush of `size` bytes, enough for many more."""
        if size > _SHORT_BYTES or self._written + size <= self._reserved:
            return
        room = min(self._reserved_bytes, self._segment_bytes - self._written)
        if room <= size:
            return
        try:
            self._files.reserve(descriptor, self._written, room)
        except OSError as error:
            if error.errno not in NO_ROOM:  # The flush itself may still fit.
                raise
        self._reserved = self._written + room

    def make_room(self) -> None:
        """Allocate the next segment, unless that is done.

        So a disk that other programs fill does not end the node at once. Raises OSError if the disk
        is full.
        """
        if not self._has_next:
            size = self._segment_bytes + self._segment_bytes // _PART_OVER
            self._files.allocate(self._next, size)
            self._has_next = True

    def _make_room_if_there_is(self) -> None:
        try:
            self.make_room()
        except OSError as error:
            if error.errno not in NO_ROOM:
                raise

    def remove(self, number: int) -> None:
        """Delete a segment durably, one at a time, so that there is never a gap."""
        assert number < self._number, "the open segment stays, with the term and the vote"
        self._files.remove(self._directory / segment_name(number))
        self._files.sync_directory(self._directory)

    def remove_empty_segment(self, path: Path, number: int, last: int | None) -> None:
        """Delete segment `number`, which never began, after segment `last` if there is one."""
        if last is not None and last not in self._marks:
            self._add_mark(last)  # The newest segment is never without.
        # Its own mark first: a mark without its segment means damage.
        self._remove_marks([mark for mark in self._marks if mark == number])
        self._files.sync_directory(self._directory)
        self._files.remove(path)
        self._files.sync_directory(self._directory)

    def close(self) -> None:
        """Close the segment and free all space that was allocated or reserved."""
        self._close_segment()
        if self._has_next:
            self._has_next = False
            self._files.remove(self._next)

    def _close_segment(self) -> None:
        """Close the open segment.

        Its zeros are removed first, because zeros before a next segment mean damage.
        """
        if self.open_segment is not None:
            descriptor, self.open_segment = self.open_segment[0], None
            self._files.release_space(descriptor, self._written)
            self._files.close(descriptor)

    def _mark(self, number: int) -> None:
        """Record durably that the segment has begun, before it gets a record."""
        older = list(self._marks)
        self._add_mark(number)
        self._remove_marks(older)

    def _add_mark(self, number: int) -> None:
        self._files.close(self._files.create(self._directory / mark_name(number)))
        self._files.sync_directory(self._directory)
        self._marks.append(number)

    def _remove_marks(self, numbers: list[int]) -> None:
        for number in numbers:
            self._files.remove(self._directory / mark_name(number))
        self._marks = [number for number in self._marks if number not in numbers]
