"""The events of the last entries, within a bound: what feeds, resumes and history read.

Keyed by log index within one shard. Events are kept as `apply` wrote them, an entry at a time, in
chunks, and are never parsed here.
"""

from bisect import bisect_right
from collections import deque
from collections.abc import Iterator
from itertools import islice
from typing import Final

from quorumbook.node.storage.errors import EventsTooOldError
from quorumbook.node.storage.event_archive import EventArchive

_CHUNK_BYTES: Final = 256 << 10
_ENTRY_OVERHEAD: Final = 128
"""Memory that an entry needs besides its bytes: the object, its index and two list slots."""


class EventJournal:
    """Keeps the latest events in memory, up to a size limit. The oldest chunk is dropped first.

    Single-threaded: the event loop appends and reads. Reading never copies events.
    """

    def __init__(
        self,
        shard: int,
        most_bytes: int,
        *,
        applied_index: int = 0,
        archive: EventArchive | None = None,
    ) -> None:
        """Store events of `shard` after `applied_index`, the log index of the first state.

        `archive` gets all of them too, some time before they are dropped.
        """
        self.archive: Final = archive
        self._archived_index = applied_index
        self.shard: Final = shard
        self._most_bytes = most_bytes
        self._chunk_bytes = max(1, min(_CHUNK_BYTES, most_bytes // 8))
        self._chunks: deque[_Chunk] = deque([_Chunk()])
        self._bytes = 0
        self.oldest_index = applied_index + 1
        self.last_index = applied_index

    @property
    def size_bytes(self) -> int:
        """Return the stored bytes: at most the limit, or one entry if that alone is larger."""
        return self._bytes

    def append(self, index: int, events: bytes) -> None:
        """Store the events of the entry at `index`, after all others; b"" uses no memory."""
        assert index > self.last_index  # The log is applied in order, once.
        self.last_index = index
        if not events:
            return
        chunk = self._chunks[-1]
        if chunk.size >= self._chunk_bytes:
            chunk = self._begin_chunk(index - 1)
        self._bytes += chunk.add(index, events)
        self._shrink()

    def _begin_chunk(self, last_index: int) -> _Chunk:
        """Give the archive the latest chunk, which ends at `last_index`, and return a new one."""
        if self.archive is not None:
            # An empty chunk stays open, so the archive's thread must not share its list.
            entries = self._chunks[-1].entries or []
            self.archive.keep(self._archived_index, last_index, entries)
            self._archived_index = last_index
        if not self._chunks[-1].indexes:
            return self._chunks[-1]  # Only the newest chunk may be empty.
        self._chunks[-1].next = chunk = _Chunk()
        self._chunks.append(chunk)
        return chunk

    def snapshot_begun(self) -> None:
        """Give the archive everything, because after a restart memory begins after the snapshot."""
        if self.archive is not None and self._archived_index < self.last_index:
            self._begin_chunk(self.last_index)

    def restart(self, applied_index: int) -> None:
        """Delete everything.

        A snapshot at `applied_index` has replaced the state, and this node never saw the events
        before it.
        """
        self._chunks = deque([_Chunk()])
        self._bytes = 0
        self.oldest_index = applied_index + 1
        self.last_index = applied_index
        self._archived_index = applied_index
        if self.archive is not None:
            self.archive.clear()

    def since(self, index: int) -> Iterator[tuple[int, bytes]]:
        """Yield (log index, events) of the entries after `index`, oldest first.

        Entries without events are left out. Raises EventsTooOldError if some of them are no longer
        stored. Events that are appended while iterating are not included.
        """
        if index + 1 < self.oldest_index:
            raise EventsTooOldError(index + 1, self.oldest_index)
        chunks = self._chunks

        def end_of(place: int) -> int:
            indexes = chunks[place].indexes
            return indexes[-1] if indexes else self.last_index + 1  # The newest may be empty yet.

        # The latest chunk ends the search, because no index is after it.
        first = min(bisect_right(range(len(chunks)), index, key=end_of), len(chunks) - 1)
        return _entries(chunks[first], index, chunks[-1], len(chunks[-1].indexes))

    def _shrink(self) -> None:
        while self._bytes > self._most_bytes and len(self._chunks) > 1:
            dropped = self._chunks.popleft()
            assert dropped.indexes, "only the newest chunk may be empty"
            self._bytes -= dropped.size
            self.oldest_index = dropped.indexes[-1] + 1


class _Chunk:
    """A run of entries, dropped together."""

    def __init__(self) -> None:
        self.indexes: list[int] = []
        self.entries: list[bytes] = []
        self.size = 0
        self.next: _Chunk | None = None

    def add(self, index: int, events: bytes) -> int:
        """Add an entry and return by how many bytes the chunk has grown."""
        self.indexes.append(index)
        self.entries.append(events)
        grown = len(events) + _ENTRY_OVERHEAD
        self.size += grown
        return grown


def _entries(
    chunk: _Chunk | None, index: int, newest: _Chunk, size: int
) -> Iterator[tuple[int, bytes]]:
    """Yield the entries after `index` from `chunk` on, up to the first `size` of `newest`."""
    while chunk is not None:
        end = size if chunk is newest else len(chunk.indexes)
        begin = bisect_right(chunk.indexes, index)
        yield from islice(zip(chunk.indexes, chunk.entries, strict=True), begin, end)
        chunk = None if chunk is newest else chunk.next
