"""The snapshot store on a real, full file system of a few megabytes."""

import errno
import os
from pathlib import Path

import pytest

from quorumbook.node.storage.errors import SnapshotFullError
from quorumbook.node.storage.probe import inspect
from tests.support.node.crashing_store import commit_next, digests, expected_pages, open_store
from tests.support.node.small_disk import small_disk

__all__ = ["small_disk"]

pytestmark = pytest.mark.integration


def test_snapshot_commits_that_failed_on_a_full_disk_catch_up_when_space_is_freed(
    small_disk: Path,
) -> None:
    store = open_store(small_disk)
    for _ in range(5):
        commit_next(store)
    filler = small_disk / "filler"
    for left in (1 << 20, 200 << 10, 60 << 10, 8 << 10, 4 << 10, 0):
        filler.unlink(missing_ok=True)
        free = os.statvfs(small_disk)
        filler.write_bytes(bytes(max(0, free.f_bavail * free.f_frsize - left)))
        before = store.latest()
        assert before is not None
        full = False
        try:
            for _ in range(40):
                commit_next(store)
        except SnapshotFullError:
            full = True
        assert full or left > 4 << 10
        latest = store.latest()
        assert latest is not None
        assert dict(store.pages()) == expected_pages(latest.index)
    filler.unlink()

    index = commit_next(store)

    assert dict(store.pages()) == expected_pages(index)
    store.close()
    assert inspect(small_disk / "state.lmdb", digests).index == index


def test_disk_filling_up_during_a_snapshot_copy_leaves_no_partial_file(
    small_disk: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = open_store(small_disk)
    for _ in range(5):
        commit_next(store)
    free = os.statvfs(small_disk)
    (small_disk / "filler").write_bytes(bytes(free.f_bavail * free.f_frsize - 8_192))
    there = sorted(small_disk.iterdir())
    monkeypatch.setattr(
        "quorumbook.node.storage.snapshot_store.require_room_to_copy", lambda *_: None
    )

    with pytest.raises(OSError, match="No space left") as raised:
        store.copy()

    assert raised.value.errno == errno.ENOSPC
    assert sorted(small_disk.iterdir()) == there
    store.close()
