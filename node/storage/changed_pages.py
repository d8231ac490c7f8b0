"""The changed pages of a checkpoint, outside the heap, so that the system gets their memory back.

They may be a quarter of the node's state, and are needed for seconds. On the heap, they would leave
gaps between objects that stay, and the process would keep that memory.
"""

import os
import struct
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from mmap import MAP_ANONYMOUS, MAP_PRIVATE, mmap
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Final

from quorumbook.node.telemetry.disk_reserve import room_for_snapshots
from quorumbook.node.telemetry.gradual_deletion import free_gradually

ON_DISK_BYTES: Final = 32 << 20
_ROOM_FACTOR: Final = 8
"""The file must never take the room that the commit needs."""
_BLOCK_BYTES: Final = 1 << 20
_SIZES: Final = struct.Struct("<II")


class ChangedPages:
    """(key, value) pairs in the order in which they were added. They can be read repeatedly."""

    def __init__(self) -> None:
        """Start with none."""
        self.size = 0
        """Their bytes."""
        self._blocks: list[mmap] = []
        self._file: IO[bytes] | None = None
        self._sizes_in_file: list[int] = []

    def extend(self, changes: Iterable[tuple[bytes, bytes]]) -> None:
        """Add copies of `changes`."""
        for key, value in changes:
            sizes = _SIZES.pack(len(key), len(value))
            needed = len(sizes) + len(key) + len(value)
            block = self._blocks[-1] if self._blocks else None
            if block is None or len(block) - block.tell() < needed:
                size = max(_BLOCK_BYTES, needed)
                block = mmap(-1, size, flags=MAP_PRIVATE | MAP_ANONYMOUS)
                self._blocks.append(block)
            block.write(sizes)
            block.write(key)
            block.write(value)
            self.size += needed

    @contextmanager
    def on_disk(self, folder: Path) -> Iterator[None]:
        """Keep many pages in a file without a name, while LMDB holds its own copy in memory.

        They stay in memory if the disk is nearly full. Afterwards they cannot be read.
        """
        size = self.size
        with ExitStack() as stack:
            if size >= ON_DISK_BYTES and room_for_snapshots(folder) > _ROOM_FACTOR * size:
                with suppress(OSError):
                    file = stack.enter_context(TemporaryFile(dir=folder, buffering=0))
                    stack.callback(free_gradually, file.fileno(), folder)
                    self._move_to(file)
            yield

    def _move_to(self, file: IO[bytes]) -> None:
        sizes = [block.tell() for block in self._blocks]
        for block, size in zip(self._blocks, sizes, strict=True):
            if file.write(block[:size]) != size:
                return
            os.fdatasync(file.fileno())  # Or the kernel may write all at once, before the journal.
        self._file, self._sizes_in_file, self._blocks = file, sizes, []

    def _contents(self) -> Iterator[bytes]:
        for block in self._blocks:
            yield block[: block.tell()]
        at = 0
        for size in self._sizes_in_file:
            assert self._file is not None
            yield os.pread(self._file.fileno(), size, at)
            at += size

    def __iter__(self) -> Iterator[tuple[bytes, bytes]]:
        """Yield all pairs."""
        for block in self._contents():
            at = 0
            while at < len(block):
                key_size, value_size = _SIZES.unpack_from(block, at)
                value_at = at + _SIZES.size + key_size
                at = value_at + value_size
                yield block[value_at - key_size : value_at], block[value_at:at]
