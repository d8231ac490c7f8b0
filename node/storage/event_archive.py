"""Events that memory has no room for any more: on disk, within a bound, for those who come late.

They are no part of the state. What is torn, damaged or missing is refused to readers and harms
nothing else, so only readers wait for this disk and nothing here is synced: a process may die at
any time, and a loss of power may cost the past.

A file holds blocks, each with the events of a run of log entries, as they are; the next one goes on
where it ends. A snapshot ends a block, too, because behind a restart memory begins there.
"""

import asyncio
import os
import threading
from bisect import bisect_right
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from errno import ENOSPC
from io import FileIO
from itertools import takewhile
from pathlib import Path
from struct import Struct
from typing import Final, NamedTuple

import structlog
from blake3 import blake3

from quorumbook.node.storage.data_directory import DIRECTORY_MODE
from quorumbook.node.storage.snapshot_store import SNAPSHOT_NAME
from quorumbook.node.telemetry.disk_reserve import NO_ROOM, reserve_on, room_for_others
from quorumbook.node.telemetry.gradual_deletion import delete_gradually

_SUFFIX: Final = ".events"
_HEADER: Final = Struct("<qqq32s")
"""The log index before a block, its last index, its size, and its blake3."""
_RUN: Final = Struct("<qq")
"""The first two of them, which the blake3 covers as well."""
_FILES: Final = 16
"""Number of files that share the size limit. The oldest one is deleted as a whole."""
_STEP_BYTES: Final = 512 << 10
_SCANNED_MOST: Final = 8 << 20
"""Bytes searched for one reader before the next one has its turn."""
_PAUSE_SECONDS: Final = 0.000_5
"""Pause after each block that is searched, so that the event loop can run."""

LEAST_WAITING: Final = 16 << 20
"""Bytes that may wait for the disk however little memory keeps: a moment's load costs no past."""

log = structlog.get_logger("events")

Choose = Callable[[bytes, int], bytes]
"""Selects from events; with no events, it skips entries up to an index."""


def archived_files(folder: Path) -> list[Path]:
    """Return the files of an archive, the oldest first; none where there is no archive."""
    return sorted(folder.glob(f"*{_SUFFIX}"))


class _Block(NamedTuple):
    """The location of the events of the entries after `after` up to `last`."""

    after: int
    last: int
    path: Path
    offset: int
    size: int


class EventArchive:
    """Stores events in order, and reads them for clients that resume from far back.

    The event loop calls all methods, and none of them blocks. One thread writes and another one
    reads.
    """

    def __init__(
        self, directory: Path, most_bytes: int, most_waiting: int, applied_index: int
    ) -> None:
        """Continue with the files in `directory` if they reach `applied_index`, else start again.

        At most `most_waiting` bytes wait for the disk. If the disk is slower than that, the archive
        starts again too, because trading does not wait for it.
        """
        self._directory = directory
        self._most_bytes = most_bytes
        self._most_waiting = most_waiting
        self._lock = threading.Lock()
        self._closing = threading.Event()
        self._blocks: list[_Block] = []
        self._sizes: dict[Path, int] = {}
        """The sizes of the files, oldest first; only the writer uses them."""
        self._file: FileIO | None = None
        """The newest one, as long as it is written to."""
        self._waiting = 0
        self._is_behind = False
        self._has_failed = False
        self._lacks_room = False
        self._writer = ThreadPoolExecutor(1, "event-writer")
        self._reader = ThreadPoolExecutor(1, "event-reader")
        try:
            directory.mkdir(mode=DIRECTORY_MODE, exist_ok=True)
            self._take_up(applied_index)
            self._give_way()
        except OSError as error:
            self._give_up(error)

    def close(self) -> None:
        """Return when everything is written."""
        self._closing.set()
        self._reader.shutdown(cancel_futures=True)
        self._writer.submit(self._close_file)
        self._writer.shutdown()

    @property
    def oldest_index(self) -> int | None:
        """Return the first index whose events are stored; None if there are none."""
        with self._lock:
            return self._blocks[0].after + 1 if self._blocks else None

    # Writing.

    def keep(self, after: int, last: int, events: list[bytes]) -> None:
        """Write the events of the entries after `after` up to `last`, soon."""
        assert 0 <= after < last, "the next start would take any other block for a torn one"
        size = sum(map(len, events))
        with self._lock:
            # Once it is behind, it first catches up. Otherwise every second block would start the
            # archive again.
            self._is_behind = self._waiting > (0 if self._is_behind else self._most_waiting)
            if self._is_behind or self._has_failed:
                return
            self._waiting += size
        self._writer.submit(self._write, after, last, events, size)

    def clear(self) -> None:
        """Delete everything: another state has replaced the one that these events led to."""
        self._writer.submit(self._drop_all)

    def _write(self, after: int, last: int, events: list[bytes], size: int) -> None:
        try:
            if not self._has_failed and not self._still_lacks_room():
                self._append(after, last, events)
        except OSError as error:
            self._give_up(error)
        finally:
            with self._lock:
                self._waiting -= size

    def _give_up(self, error: OSError) -> None:
        """Delete the files. Store nothing more until there is space, or until the next start."""
        log.error("event_archive_ended", reason=str(error))
        self._lacks_room = error.errno in NO_ROOM
        self._has_failed = not self._lacks_room
        with suppress(OSError):
            self._drop_all()

    def _still_lacks_room(self) -> bool:
        """Return whether there is too little space to start again without failing at once."""
        if self._lacks_room and self._room() > reserve_on(self._directory):
            self._lacks_room = False
            log.info("event_archive_resumed")
        return self._lacks_room

    def _room(self) -> int:
        """Return how many bytes past events may still use; the next snapshot has priority."""
        try:
            snapshot_bytes = (self._directory.parent / SNAPSHOT_NAME).stat().st_size
        except FileNotFoundError:
            snapshot_bytes = 0
        return room_for_others(self._directory) - snapshot_bytes

    def _append(self, after: int, last: int, events: list[bytes]) -> None:
        if self._blocks and self._blocks[-1].last != after:
            log.warning("event_archive_began_anew", index=after + 1)
            self._drop_all()
        body = b"".join(events)
        newest = next(reversed(self._sizes), None)
        if newest is None or self._sizes[newest] >= self._most_bytes // _FILES:
            self._close_file()
            newest = self._directory / f"{after:020}{_SUFFIX}"
            self._sizes[newest] = 0
        if self._file is None:
            self._file = FileIO(newest, "a")
        for part in (_HEADER.pack(after, last, len(body), _digest(after, last, body)), body):
            if self._file.write(part) != len(part):
                raise OSError(ENOSPC, "the disk took only part of a block")
        offset = self._sizes[newest] + _HEADER.size
        _start_writing(self._file, self._sizes[newest], offset + len(body))
        self._sizes[newest] = offset + len(body)
        with self._lock:
            self._blocks.append(_Block(after, last, newest, offset, len(body)))
        while sum(self._sizes.values()) > self._most_bytes and len(self._sizes) > 1:
            self._drop(next(iter(self._sizes)))
        self._give_way()

    def _give_way(self) -> None:
        """Delete the oldest files while the disk is short of room.

        Raises OSError when that is not enough.
        """
        while self._room() < 0:
            if len(self._sizes) <= 1:
                raise OSError(ENOSPC, "journal and snapshots need the rest of the disk")
            self._drop(next(iter(self._sizes)), Path.unlink)

    def _drop(self, path: Path, delete: Callable[[Path], None] = delete_gradually) -> None:
        """Delete the oldest file."""
        with self._lock:
            gone = sum(1 for _ in takewhile(lambda block: block.path == path, self._blocks))
            del self._blocks[:gone]
        del self._sizes[path]
        with suppress(FileNotFoundError):
            delete(path)

    def _close_file(self) -> None:
        if self._file is not None:
            self._file.close()
            self._file = None

    def _drop_all(self) -> None:
        self._close_file()
        with self._lock:
            self._blocks.clear()
        for path in list(self._sizes):
            self._drop(path)

    # Continue with the files of an earlier process.

    def _take_up(self, applied_index: int) -> None:
        """Find the sequence of blocks that ends at `applied_index`, and delete everything else."""
        found: list[_Block] = []
        files = archived_files(self._directory)
        for block in (block for path in files for block in _blocks_in(path)):
            if block.last > applied_index:
                break  # Memory begins before it, and will write it again.
            if found and found[-1].last != block.after:
                found.clear()
            found.append(block)
        if found and found[-1].last != applied_index:
            found.clear()
        self._blocks = found
        for block in found:
            self._sizes[block.path] = block.offset + block.size
        for path in files:
            if path not in self._sizes:
                path.unlink()
        if found:
            with found[-1].path.open("r+b") as file:
                file.truncate(self._sizes[found[-1].path])

    # Reading.

    async def read(self, after: int, choose: Choose) -> tuple[int, bytes] | None:
        """Return what `choose` selects from the next events after `after`, and the last index.

        It may be nothing yet. None if the events after `after` are not stored.
        """
        await self._until_written(after + 1)
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._reader, self._read, after, choose)

    async def find(self, before: int, is_early: Callable[[bytes], bool]) -> tuple[int, bool] | None:
        """Look back from `before` for a block that `is_early`; return where it begins, and True.

        Or how far it has looked, and False. None when there is nothing before `before`.
        """
        await self._until_written(before)
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._reader, self._find, before, is_early)

    async def _until_written(self, index: int) -> None:
        """Wait for the writer if it may still have the entry at `index`.

        On a slow disk, memory drops events before they are written. They are late, not lost.
        """
        with self._lock:
            written = self._blocks[-1].last if self._blocks else 0
        if index > written:
            await asyncio.get_running_loop().run_in_executor(self._writer, lambda: None)

    def _read(self, after: int, choose: Choose) -> tuple[int, bytes] | None:
        scanned = 0
        while scanned < _SCANNED_MOST and not self._closing.is_set():
            block = self._block_with(after + 1)
            events = None if block is None else self._load(block)
            if block is None or events is None:
                return (after, b"") if scanned else None
            chosen = choose(events, after)
            after = block.last
            if chosen:
                return after, chosen
            scanned += block.size + _HEADER.size
            self._closing.wait(_PAUSE_SECONDS)
        return after, b""

    def _find(self, before: int, is_early: Callable[[bytes], bool]) -> tuple[int, bool] | None:
        scanned = 0
        while scanned < _SCANNED_MOST and not self._closing.is_set():
            block = self._block_with(before)
            events = None if block is None else self._load(block)
            if block is None or events is None:
                return (before, False) if scanned else None
            before = block.after
            if is_early(events):
                return before, True
            scanned += block.size + _HEADER.size
            self._closing.wait(_PAUSE_SECONDS)
        return before, False

    def _block_with(self, index: int) -> _Block | None:
        """Return the block that covers the entry at `index`."""
        with self._lock:
            place = bisect_right(self._blocks, index, key=lambda block: block.after + 1) - 1
            if place < 0 or index > self._blocks[place].last:
                return None
            return self._blocks[place]

    def _load(self, block: _Block) -> bytes | None:
        """Return a block's events.

        None if they are deleted or damaged, and then all earlier ones are lost too.
        """
        try:
            with block.path.open("rb") as file:
                file.seek(block.offset - _HEADER.size)
                header = file.read(_HEADER.size)
                body = file.read(block.size)
        except FileNotFoundError:
            return None
        except OSError as error:
            log.error("event_archive_unreadable", path=str(block.path), reason=str(error))  # noqa: TRY400
            return None
        if header != _HEADER.pack(
            block.after, block.last, block.size, _digest(block.after, block.last, body)
        ):
            log.error("event_archive_damaged", path=str(block.path), index=block.last)
            with self._lock:
                del self._blocks[: bisect_right(self._blocks, block.last, key=_end)]
            return None
        return body


def _start_writing(file: FileIO, old_size: int, size: int) -> None:
    """Hand each full step to the disk, without waiting, and free the cache of earlier ones.

    The kernel would write half a minute's events at once, and hold up the journal's syncs.
    """
    end = size - size % _STEP_BYTES
    if old_size < end and hasattr(os, "posix_fadvise"):
        with suppress(OSError):
            os.posix_fadvise(file.fileno(), 0, end, os.POSIX_FADV_DONTNEED)


def _end(block: _Block) -> int:
    return block.last


def _digest(after: int, last: int, body: bytes) -> bytes:
    return blake3(_RUN.pack(after, last)).update(body).digest()


def _blocks_in(path: Path) -> Iterator[_Block]:
    """Yield the blocks of a file up to its end, or to where it is torn."""
    size = path.stat().st_size
    offset = _HEADER.size
    with path.open("rb") as file:
        while offset <= size:
            file.seek(offset - _HEADER.size)
            after, last, length, _ = _HEADER.unpack(file.read(_HEADER.size))
            if not 0 <= after < last or not 0 <= length <= size - offset:
                return
            yield _Block(after, last, path, offset, length)
            offset += length + _HEADER.size
