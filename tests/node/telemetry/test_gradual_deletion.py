"""A large file loses its name at once and its space in steps, and never shrinks under a reader."""

import mmap
import os
import shutil
import threading
from functools import partial
from pathlib import Path

import pytest

from quorumbook.node.telemetry import gradual_deletion
from quorumbook.node.telemetry.gradual_deletion import STEP_BYTES, await_deletions, delete_gradually

CONTENT = b"x" * 5 * STEP_BYTES


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a large file on a disk that has room."""
    await_deletions()
    monkeypatch.setattr(gradual_deletion, "PAUSE_SECONDS", 0)
    monkeypatch.setattr(gradual_deletion, "room_for_others", lambda _folder: 1 << 40)
    (tmp_path / "segment").write_bytes(CONTENT)
    return tmp_path / "segment"


@pytest.fixture
def steps(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Return the sizes to which files are shortened, in steps."""
    sizes, truncate = list[int](), os.ftruncate

    def note(descriptor: int, size: int) -> None:
        sizes.append(size // STEP_BYTES)
        truncate(descriptor, size)

    monkeypatch.setattr(os, "ftruncate", note)
    return sizes


def is_held(file: Path) -> bool:
    """Return whether this process keeps the file's space."""
    return any(str(file) in os.path.realpath(one) for one in Path("/proc/self/fd").iterdir())


def test_file_is_freed_in_steps(file: Path, steps: list[int]) -> None:
    delete_gradually(file)
    assert not file.exists()
    await_deletions()
    assert steps == [4, 3, 2, 1]
    assert not is_held(file)


def test_steps_go_on_after_the_folder_is_removed(
    file: Path, steps: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    removed = threading.Event()
    monkeypatch.setattr(gradual_deletion, "_pause", partial(pause_after, removed))
    delete_gradually(file)
    file.parent.rmdir()
    removed.set()
    await_deletions()
    assert steps == [4, 3, 2, 1]


def pause_after(event: threading.Event, folder: Path) -> bool:
    """Look at the disk once the event is set."""
    return event.wait() and shutil.disk_usage(folder).total > 0


def test_reader_gets_all_of_it(file: Path) -> None:
    with file.open("rb") as reader:
        delete_gradually(file)
        await_deletions()
        assert reader.read() == CONTENT


def test_mapped_file_stays_whole(file: Path, steps: list[int]) -> None:
    with file.open("rb") as reader:
        mapped = mmap.mmap(reader.fileno(), 0, prot=mmap.PROT_READ)
    with mapped:
        delete_gradually(file)
        await_deletions()
    assert steps == []


@pytest.mark.parametrize("link", ["hardlink_to", "symlink_to"])
def test_other_name_keeps_the_content(file: Path, link: str) -> None:
    getattr(file.with_name("link"), link)(file)
    delete_gradually(file.with_name("link"))
    await_deletions()
    assert file.read_bytes() == CONTENT


def test_full_disk_gets_its_space_at_once(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gradual_deletion, "room_for_others", lambda _folder: 0)
    delete_gradually(file)
    assert not is_held(file)


def test_missing_file_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        delete_gradually(tmp_path / "missing")
