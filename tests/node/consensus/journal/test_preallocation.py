"""The journal has its room on the disk before it needs it, and readers see nothing of that."""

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
    """Take all that is left of the disk."""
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
    """Write so many entries of 32 KiB, each with a sync of its own."""
    for _ in range(count):
        journal.append(ENTRY, journal.last_index + 1, 1)
        journal.sync()


def allocated(path: Path) -> int:
    """Return how many bytes of the disk a file takes."""
    return path.stat().st_blocks * 512


@pytest.mark.integration
def test_a_full_disk_does_not_stop_the_journal_at_once(small_disk: Path) -> None:
    """It fills the segment that is open and the next one; all of it is read back."""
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


def test_a_segment_ends_with_its_last_record(tmp_path: Path) -> None:
    """A reader of the first release takes zeros behind records for damage: there are none."""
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


def test_what_a_killed_process_had_allocated_is_given_back(tmp_path: Path) -> None:
    """The next process frees the end of the last segment, and begins anew."""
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


def test_a_file_system_that_promises_no_room_is_good_enough(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Some network file systems do not know fallocate: the next segment is an empty file."""
    monkeypatch.setattr(
        "quorumbook.node.consensus.journal.file_system._KEEP_SIZE", 0x4000
    )  # No mode of any system.

    FileSystem().allocate(tmp_path / "next", SEGMENT)

    assert (tmp_path / "next").stat().st_size == 0


@pytest.mark.integration
def test_a_node_starts_only_with_room_for_its_journal(small_disk: Path) -> None:
    """Past events are deleted for it, the oldest first; then it says what is missing."""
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
