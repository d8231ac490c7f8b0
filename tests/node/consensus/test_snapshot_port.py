"""Failures while a snapshot is copied for a peer or received from one."""

import asyncio
import errno
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from blake3 import blake3

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.snapshot_port import FileSnapshots
from quorumbook.node.storage.errors import CopyDamagedError, SnapshotMismatchError


def test_full_disk_skips_the_snapshot_copy_and_other_disk_errors_are_fatal(tmp_path: Path) -> None:
    failures: list[BaseException] = []
    copies: list[object] = []

    async def copy_on(reason: int) -> None:
        def copy() -> None:
            raise OSError(reason, "no copy")

        source: Any = SimpleNamespace(latest=lambda: SimpleNamespace(index=7), copy=copy)
        inbox = tmp_path / "incoming"
        port = FileSnapshots(source, inbox, lambda _: None, failures.append, FileSystem())
        port.copy(copies.append)
        await port.stop()

    asyncio.run(copy_on(errno.ENOSPC))
    assert (copies, failures) == ([None], [])
    asyncio.run(copy_on(errno.EIO))
    assert (copies, len(failures)) == ([None], 1)


def test_failed_snapshot_install_deletes_the_file_without_stopping_the_node(tmp_path: Path) -> None:
    failures: list[BaseException] = []
    results: list[tuple[int, int] | None] = []

    async def receive(refusal: Exception) -> None:
        def install(*_: object) -> None:
            raise refusal

        source: Any = SimpleNamespace(install=install)
        inbox = tmp_path / "incoming"
        port = FileSnapshots(source, inbox, lambda _: None, failures.append, FileSystem())
        received = port.receive(4, blake3(b"copy").digest())
        assert received is not None
        received.write(b"copy")
        received.install(results.append)
        await port.stop()
        assert not inbox.exists()

    asyncio.run(receive(SnapshotMismatchError(tmp_path, "it was not checked: no memory")))
    asyncio.run(receive(CopyDamagedError(tmp_path, "the checksum of a page is wrong")))
    assert (results, failures) == ([None, None], [])


def test_snapshot_larger_than_the_free_space_is_not_received(tmp_path: Path) -> None:
    class Full(FileSystem):
        def free_space(self, directory: Path) -> int:
            del directory
            return 1_000

    source: Any = SimpleNamespace()
    port = FileSnapshots(source, tmp_path / "incoming", lambda _: None, print, Full())

    assert port.receive(1_001, bytes(32)) is None
    assert list(tmp_path.iterdir()) == []
    assert port.receive(1_000, bytes(32)) is not None
