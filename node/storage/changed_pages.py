"""The changed pages of a snapshot, on their way from the event loop to the snapshot file.

They may be a quarter of the node's state. So beyond the first megabyte they go to a file in memory
and not on the heap: the process that writes the snapshot can read that file, and the system gets
its memory back afterwards.

The file consists of runs of pages. Each has a table with its keys and sizes before the values, so
that neither side loops over the pages in Python to write or to find them.
"""

import ctypes
import os
import struct
import tempfile
import weakref
from collections import defaultdict
from collections.abc import Collection, Iterator
from itertools import accumulate
from operator import itemgetter
from typing import Final

import msgspec

from quorumbook.node.storage.work_pacer import URGENCY_BYTES, WorkPacer

_HEAP_BYTES: Final = 1 << 20
_FREE_BYTES: Final = 4 << 20
_SHARED_KEY_BYTES: Final = 9
"""Keys that begin with the same bytes, at most 256, are sorted together. Sorting all in one call
would take a core for tenths of a second, without any rest."""
_TABLE_SIZE: Final = struct.Struct("<I")
_TABLE: Final = msgspec.msgpack.Decoder(tuple[list[bytes], list[int]])
_FIRST_PAGE: Final = URGENCY_BYTES
_MFD_CLOEXEC: Final = 1
_Place = tuple[bytes, int, int]
"""The key of a page, with the size and the offset of its value."""


class ChangedPages:
    """(key, value) pairs with different keys. They can be read repeatedly, in the order of keys.

    In that order, each kind of page stays together in LMDB's file. Otherwise unchanged pages would
    lie between freed ones, and a later commit would need a synchronous write for every gap.
    """

    def __init__(self, descriptor: int | None = None) -> None:
        """Start with no pages, or take over the `descriptor` of another process's pages."""
        self.descriptor: int | None = None
        """Of the file in memory; None while the pages are on the heap."""
        self.size = 0
        """The bytes of all pages."""
        self._pacer: WorkPacer | None = None
        self._on_heap: list[tuple[bytes, bytes]] = []
        if descriptor is not None:
            self._own(descriptor)
            self.size = os.fstat(descriptor).st_size - _FIRST_PAGE

    def _own(self, descriptor: int) -> None:
        self.descriptor, self._pacer = descriptor, WorkPacer(descriptor)
        weakref.finalize(self, os.close, descriptor)

    def extend(self, changes: Collection[tuple[bytes, bytes]]) -> None:
        """Add `changes`. Raises OSError if there is too little memory."""
        if self.descriptor is not None:
            self._append(self.descriptor, changes)
            return
        for key, value in changes:
            self._on_heap.append((key, value))
            self.size += len(key) + len(value)
        if self.size > _HEAP_BYTES:
            descriptor = _create_memory_file()
            self._own(descriptor)
            self.set_urgent(is_urgent=True)
            pages, self._on_heap, self.size = self._on_heap, [], 0
            self._append(descriptor, pages)

    def _append(self, descriptor: int, changes: Collection[tuple[bytes, bytes]]) -> None:
        keys, values = list(map(itemgetter(0), changes)), list(map(itemgetter(1), changes))
        table = msgspec.msgpack.encode((keys, list(map(len, values))))
        rest = memoryview(b"".join([_TABLE_SIZE.pack(len(table)), table, *values]))
        while rest:
            written = os.pwrite(descriptor, rest, _FIRST_PAGE + self.size)
            self.size += written
            rest = rest[written:]

    def set_urgent(self, *, is_urgent: bool) -> None:
        """Tell the threads and processes that work on these pages whether they may rest."""
        if self._pacer is not None:
            self._pacer.set_urgent(is_urgent=is_urgent)

    def rest(self) -> None:
        """Sleep between two steps of work on these pages, unless they are urgent."""
        if self._pacer is not None:
            self._pacer.rest()

    def __iter__(self) -> Iterator[tuple[bytes, bytes]]:
        """Yield all pairs. It rests unless they are urgent, so it is not for the event loop."""
        if self.descriptor is None:
            yield from sorted(self._on_heap)
            return
        neighbours: defaultdict[bytes, list[_Place]] = defaultdict(list)
        for run in self._runs(self.descriptor):
            for place in run:
                neighbours[place[0][:_SHARED_KEY_BYTES]].append(place)
            self.rest()
        for beginning in sorted(neighbours):
            for key, size, offset in sorted(neighbours.pop(beginning), key=itemgetter(0)):
                yield key, os.pread(self.descriptor, size, offset)
                self.rest()

    def _runs(self, descriptor: int) -> Iterator[Iterator[_Place]]:
        """Yield the places of the pages in each run."""
        offset = _FIRST_PAGE
        while header := os.pread(descriptor, _TABLE_SIZE.size, offset):
            (table_size,) = _TABLE_SIZE.unpack(header)
            offset += _TABLE_SIZE.size
            keys, sizes = _TABLE.decode(os.pread(descriptor, table_size, offset))
            *offsets, offset = accumulate(sizes, initial=offset + table_size)
            yield zip(keys, sizes, offsets, strict=True)

    def release(self) -> None:
        """Free the pages in steps. That takes a while, so it is not for the event loop."""
        self._on_heap = []
        while self.descriptor is not None and self.size:
            self.size = max(0, self.size - _FREE_BYTES)
            os.ftruncate(self.descriptor, _FIRST_PAGE + self.size)
            self.rest()


def _create_memory_file() -> int:
    # Through the C library, because some builds of Python lack `os.memfd_create`.
    create = getattr(ctypes.CDLL(None), "memfd_create", None)
    descriptor: int = -1 if create is None else create(b"snapshot", _MFD_CLOEXEC)
    if descriptor >= 0:
        return descriptor
    with tempfile.TemporaryFile() as file:
        return os.dup(file.fileno())
