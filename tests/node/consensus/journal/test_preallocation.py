"""The journal preallocates disk space without changing the size of its files."""

import errno
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal import Journal, read_entries
from quorumbook.node.consensus.journal.journal_segment import NEXT_SEGMENT
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import DiskFullError
from quorumbook.node.storage.journal_room import require_journal_room
from tests.support.small_disk import small_disk_at

SEGMENT = 1 << 20
ENTRY = b"payload." * 4_096


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """Mount a file system of 64 MiB; skipped by name where that is not allowed."""
    with small_disk_at(tmp_path, "64m") as disk:
        yield disk


def fill(disk: Path) -> Path:
    """Fill the disk with one file, and return its path."""
    filler = disk / "filler"
    with filler.open("ab", buffering=0) as file:
        for size in (1 << 20, 4_096, 1):
            try:
                while True:
                    file.write(bytes(size))
            except OSError as error:
                assert error.errno == errno.ENOSPC  # noqa: PT017 - it ends each round
    return filler


def write_entries(journal: Journal, count: int) -> None:
    """Write `count` entries of 32 KiB, and sync after each."""
    for _ in range(count):
        journal.append(ENTRY, journal.last_index + 1, 1)
        journal.sync()


def allocated(path: Path) -> int:
    """Return how many bytes of the disk a file takes."""
    return path.stat().st_blocks * 512


@pytest.mark.integration
def test_journal_fills_two_preallocated_segments_on_a_full_disk(small_disk: Path) -> None:
    journal = Journal(small_disk / "journal", segment_bytes=SEGMENT)
    journal.disk.make_room()
    write_entries(journal, 1)
    journal.disk.make_room()
    fill(small_disk)

    write_entries(journal, 60)

    assert len([*read_entries(small_disk / "journal")]) == 61
    with pytest.raises(OSError, match="needed for the journal"):
        journal.disk.make_room()
    assert not (small_disk / "journal" / NEXT_SEGMENT).exists()


def test_preallocation_does_not_extend_the_segment_file(tmp_path: Path) -> None:
    """The first release treats zeros after the last record as damage."""
    folder = tmp_path / "journal"
    journal = Journal(folder, segment_bytes=SEGMENT)
    sizes = []
    for _ in range(3):
        journal.disk.make_room()
        assert (folder / NEXT_SEGMENT).stat().st_size == 0
        assert allocated(folder / NEXT_SEGMENT) >= SEGMENT
        write_entries(journal, 5)
        sizes.append(max(path.stat().st_size for path in folder.glob("segment-*")))
        write_entries(journal, 28)
    assert sizes[0] < 6 * len(ENTRY)
    journal.close()

    assert not (folder / NEXT_SEGMENT).exists()
    for segment in folder.glob("segment-*"):
        assert allocated(segment) < segment.stat().st_size + 65_536
    assert Journal(folder, segment_bytes=SEGMENT).last_index == 99


def test_space_preallocated_by_a_killed_process_is_freed_at_start(tmp_path: Path) -> None:
    folder = tmp_path / "journal"
    journal = Journal(folder, segment_bytes=SEGMENT)
    journal.disk.make_room()
    write_entries(journal, 2)
    journal.disk.make_room()
    segment = next(folder.glob("segment-*"))
    assert allocated(segment) >= SEGMENT

    again = Journal(folder, segment_bytes=SEGMENT)

    assert again.last_index == 2
    assert allocated(segment) < SEGMENT // 2
    assert not (folder / NEXT_SEGMENT).exists()


def test_file_system_without_fallocate_gets_an_empty_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "quorumbook.node.consensus.journal.file_system._KEEP_SIZE", 0x4000
    )  # An invalid mode, which makes fallocate fail.

    FileSystem().allocate(tmp_path / "next", SEGMENT)

    assert (tmp_path / "next").stat().st_size == 0


@pytest.mark.integration
def test_node_deletes_archived_events_for_journal_space_or_refuses_to_start(
    small_disk: Path,
) -> None:
    directory = DataDirectory(small_disk / "node-1")
    directory.create()
    directory.events.mkdir()
    past = [directory.events / f"{number:020}.events" for number in range(3)]
    for path in past:
        path.write_bytes(bytes(4 << 20))
    require_journal_room(directory, 64 << 20)
    assert all(path.exists() for path in past)

    filler = fill(small_disk)
    require_journal_room(directory, 64 << 20)
    assert [path.exists() for path in past] == [False, True, True]

    fill(small_disk)
    for path in past[1:]:
        path.unlink()
    fill(small_disk)
    with pytest.raises(DiskFullError, match=r"node-1 has \d+ bytes free.*make room") as caught:
        require_journal_room(directory, 64 << 20)
    assert caught.value.errno == errno.ENOSPC
    filler.unlink()
    require_journal_room(directory, 64 << 20)
