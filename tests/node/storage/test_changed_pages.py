"""The changed pages of a checkpoint."""

import errno
from pathlib import Path

import pytest

from quorumbook.node.storage import changed_pages
from quorumbook.node.storage.changed_pages import ON_DISK_BYTES, ChangedPages
from quorumbook.node.telemetry.gradual_deletion import await_deletions

MANY = [(b"key-%06d" % number, bytes([number]) * (ON_DISK_BYTES // 50)) for number in range(51)]


def test_changed_pages_can_be_read_repeatedly_in_insertion_order() -> None:
    some = [(b"key-%06d" % number, bytes([number % 251]) * number) for number in range(3_000)]
    large = [(b"large", bytes(9 << 20)), (b"deleted", b""), (b"last", b"x")]
    changes = ChangedPages()
    assert list(changes) == []

    changes.extend(some)
    changes.extend(large)

    assert list(changes) == some + large
    assert list(changes) == some + large


def open_files_in(folder: Path) -> int:
    return sum(folder in link.resolve().parents for link in Path("/proc/self/fd").iterdir())


def test_many_pages_move_to_a_file_that_is_gone_afterwards(tmp_path: Path) -> None:
    changes = ChangedPages()
    changes.extend(MANY)

    with changes.on_disk(tmp_path):
        assert (open_files_in(tmp_path), list(tmp_path.iterdir())) == (1, [])
        assert list(changes) == MANY
        assert list(changes) == MANY
    await_deletions()
    assert open_files_in(tmp_path) == 0


@pytest.mark.parametrize("fault", ["nearly full", "full"])
def test_pages_stay_in_memory_without_room_on_the_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fault: str
) -> None:
    def full(**_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    if fault == "full":
        monkeypatch.setattr(changed_pages, "TemporaryFile", full)
    else:
        monkeypatch.setattr(changed_pages, "room_for_snapshots", lambda _: 2 * ON_DISK_BYTES)
    changes = ChangedPages()
    changes.extend(MANY)

    with changes.on_disk(tmp_path):
        assert open_files_in(tmp_path) == 0
        assert list(changes) == MANY
