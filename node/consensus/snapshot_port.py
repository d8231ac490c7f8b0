"""Snapshot transfers over real files.

Copies and installs run in a thread, the loop only reads and writes chunks.
"""

import asyncio
from collections.abc import Callable
from pathlib import Path
from typing import Protocol

import structlog
from blake3 import blake3

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.telemetry.disk_reserve import NO_ROOM

log = structlog.get_logger("consensus")


class SnapshotPosition(Protocol):
    """Where a snapshot ends in the log."""

    @property
    def index(self) -> int:
        """The last entry in it."""

    @property
    def term(self) -> int:
        """The term of that entry."""

    @property
    def stamp_ns(self) -> int:
        """Return the timestamp of its last entry; 0 if there is none."""


class SnapshotSource(Protocol):
    """This node's snapshot (the storage package implements it).

    `copy` and `install` run in a thread.
    """

    def latest(self) -> SnapshotPosition | None:
        """Return where the durable snapshot ends, or None when there is none yet."""

    def copy(self) -> tuple[Path, bytes, int]:
        """Create a copy; return its path, which the caller deletes, its blake3 and its size.

        Raises OSError with ENOSPC if there is no space for it.
        """

    def install(self, file: Path, blake3: bytes, size: int) -> SnapshotPosition:
        """Verify `file`, then replace our snapshot with it, durably.

        Raises ValueError if that is not possible and ours is unchanged: the copy is not valid, or
        there was too little memory or disk space.
        """


class FileCopy:
    """A copy being sent; deleted when closed."""

    def __init__(self, files: FileSystem, index: int, path: Path, digest: bytes, size: int) -> None:
        """Send the file at `path`."""
        self._files = files
        self.index = index
        self.blake3 = digest
        self.size = size
        self._path = path
        self._descriptor = files.open(path)

    def read(self, offset: int, size: int) -> bytes:
        """Return the bytes at `offset`; none if the file was cut short, which is logged."""
        data = self._files.read_at(self._descriptor, offset, size)
        if not data:
            log.error("snapshot_not_sent", reason=f"{self._path} ends before byte {self.size}")
        return data

    def close(self) -> None:
        """Close and delete the file."""
        if self._descriptor >= 0:
            self._files.close(self._descriptor)
            self._descriptor = -1
            if self._files.exists(self._path):  # Nobody else should have removed it, and may have.
                self._files.remove(self._path)


class FileInbox:
    """A file being received."""

    def __init__(
        self, port: FileSnapshots, files: FileSystem, path: Path, size: int, digest: bytes
    ) -> None:
        """Receive into the new file `path`."""
        self._port = port
        self._files = files
        self._path = path
        self._size = size
        self._digest = digest
        self._hash = blake3()
        self._descriptor = files.create(path)

    def write(self, data: bytes) -> None:
        """Add bytes."""
        self._files.write(self._descriptor, [data])
        self._hash.update(data)

    def install(self, done: Callable[[tuple[int, int] | None], None]) -> None:
        """Install the file unless its hash is not the one that was offered."""
        if self._hash.digest() != self._digest:
            self.discard()
            done(None)
            return
        descriptor, self._descriptor = self._descriptor, -1
        self._port.install(descriptor, self._path, self._digest, self._size, done)

    def discard(self) -> None:
        """Delete the file."""
        if self._descriptor >= 0:
            self._files.close(self._descriptor)
            self._descriptor = -1
            if self._files.exists(self._path):  # Nobody else should have removed it, and may have.
                self._files.remove(self._path)


class FileSnapshots:
    """Copies from and installs into a SnapshotSource, for `raft.snapshot_transfer`."""

    def __init__(
        self,
        source: SnapshotSource,
        inbox: Path,
        load: Callable[[Path], None],
        failed: Callable[[BaseException], None],
        files: FileSystem,
    ) -> None:
        """Receive into the file `inbox`; `load` replaces the state machine's state, in the loop.

        Exceptions in a thread or in `load` go to `failed`, which must end the process. The
        exception is a copy that the source refuses: then this node keeps its state, and a leader
        sends another.
        """
        self._source = source
        self._inbox = inbox
        self._load = load
        self._failed = failed
        self._tasks: set[asyncio.Task[None]] = set()
        self._files = files
        self._lacks_room = False
        self._refuses = False
        self._clear_inbox()  # Delete what an earlier process did not finish.

    def _clear_inbox(self) -> None:
        if self._files.exists(self._inbox):
            self._files.remove(self._inbox)

    def _start(self, work: Callable[[], None], then: Callable[[], None]) -> None:
        async def run() -> None:
            try:
                await asyncio.get_running_loop().run_in_executor(None, work)
                then()
            except BaseException as error:  # noqa: BLE001 - see __init__.
                if not isinstance(error, asyncio.CancelledError):
                    self._failed(error)

        task = asyncio.get_running_loop().create_task(run())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def copy(self, done: Callable[[FileCopy | None], None]) -> None:
        """Copy the snapshot in a thread, then call `done`; with None if there is no room either.

        No leader ends for a peer's sake: the next one would have to copy, too, and end as well.
        """
        made: list[FileCopy] = []

        def work() -> None:
            latest = self._source.latest()
            copied = self._copy_if_room() if latest is not None else None
            if latest is not None and copied is not None:
                made.append(FileCopy(self._files, latest.index, *copied))

        self._start(work, lambda: done(made[0] if made else None))

    def _copy_if_room(self) -> tuple[Path, bytes, int] | None:
        """Return a copy, or None while the disk has too little space, which is logged once."""
        try:
            copied = self._source.copy()
        except OSError as error:
            if error.errno not in NO_ROOM:
                raise
            if not self._lacks_room:
                log.error("snapshot_not_sent", reason=str(error))  # noqa: TRY400 - the disk's
            self._lacks_room = True
            return None
        self._lacks_room = False
        return copied

    def receive(self, size: int, blake3: bytes) -> FileInbox | None:
        """Prepare to receive a file; return None if the journal would then lack space.

        This is logged once.
        """
        self._clear_inbox()
        room = self._files.free_space(self._inbox.parent)
        if room < size:
            if not self._refuses:
                log.error("snapshot_not_received", size_bytes=size, room_bytes=max(0, room))
            self._refuses = True
            return None
        self._refuses = False
        return FileInbox(self, self._files, self._inbox, size, blake3)

    def install(
        self,
        descriptor: int,
        file: Path,
        digest: bytes,
        size: int,
        done: Callable[[tuple[int, int] | None], None],
    ) -> None:
        """Install the file written through `descriptor`, load it, then call `done`.

        The installation runs in a thread, loading in the loop.
        """
        installed: list[SnapshotPosition] = []

        def work() -> None:
            self._files.sync_data(descriptor)
            self._files.close(descriptor)
            try:
                installed.append(self._source.install(file, digest, size))
            except ValueError as error:
                log.error("snapshot_refused", reason=str(error))  # noqa: TRY400 - the copy's
                self._clear_inbox()

        def then() -> None:
            if not installed:
                done(None)
                return
            self._load(file)
            done((installed[0].index, installed[0].term))

        self._start(work, then)

    async def stop(self) -> None:
        """Wait for work in threads to end."""
        await asyncio.gather(*self._tasks, return_exceptions=True)
