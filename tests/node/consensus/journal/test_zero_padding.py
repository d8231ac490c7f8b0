"""Zero padding makes short syncs cheap. No release treats the padding as damage."""

import resource
import threading
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.simulation.disk import PowerLostError, SimulatedDisk
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal import Journal, read_entries
from quorumbook.node.consensus.journal.journal_files import RESERVED_BYTES
from tests.support.consensus.released_journal import entries_read_by_the_release

DIRECTORY = Path("/journal")


def opened(directory: Path, files: FileSystem | None = None, segment_bytes: int = 4096) -> Journal:
    """Return the journal in `directory`, which reserves a quarter of a segment at a time."""
    reserved = segment_bytes // 4
    return Journal(directory, files=files, segment_bytes=segment_bytes, reserved_bytes=reserved)


def append(journal: Journal, count: int) -> None:
    """Append `count` entries, and sync after each."""
    for _ in range(count):
        journal.append(b"payload", journal.last_index + 1, 1)
        journal.sync()


def segments(files: FileSystem, directory: Path) -> dict[str, bytes]:
    """Return what is in each segment."""
    names = [name for name in files.names(directory) if name.startswith("segment-")]
    return {name: files.read(directory / name) for name in names}


def test_first_release_reads_the_journal_after_a_crash_at_any_point() -> None:
    for operations in range(0, 900, 7):
        for ends in (SimulatedDisk.kill, SimulatedDisk.lose_power):
            disk = SimulatedDisk(Random(operations))
            synced = 0
            for life in (operations, operations // 2):
                disk.operations_left = life
                try:
                    journal = opened(DIRECTORY, disk)
                    while True:
                        append(journal, 1)
                        synced = journal.last_index
                except PowerLostError:
                    ends(disk)
                found = entries_read_by_the_release(segments(disk, DIRECTORY))
                assert found == list(range(1, len(found) + 1))
                assert len(found) >= synced


def test_only_the_newest_segment_is_padded_and_close_removes_the_padding(tmp_path: Path) -> None:
    files = FileSystem()
    journal = opened(tmp_path)
    append(journal, 200)
    found = segments(files, tmp_path)
    assert len(found) > 2
    assert [data.endswith(bytes(64)) for data in found.values()] == [False] * (len(found) - 1) + [
        True
    ]
    assert entries_read_by_the_release(found) == list(range(1, 201))
    assert opened(tmp_path).dropped_bytes == 0, "reserved room is no loss"

    again = opened(tmp_path)
    append(again, 3)
    again.close()

    found = segments(files, tmp_path)
    assert not any(data.endswith(bytes(64)) for data in found.values())
    assert entries_read_by_the_release(found) == list(range(1, 204))


@pytest.fixture
def small_files() -> Iterator[None]:
    """Let no file grow beyond 64 KiB."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (64 << 10, before[1]))
    yield
    resource.setrlimit(resource.RLIMIT_FSIZE, before)


@pytest.mark.usefixtures("small_files")
def test_flush_succeeds_without_disk_space_for_padding(tmp_path: Path) -> None:
    journal = Journal(tmp_path, reserved_bytes=RESERVED_BYTES)
    append(journal, 100)
    journal.close()

    assert Journal(tmp_path).last_index == 100


def test_concurrent_reader_sees_all_durable_entries_without_gaps(tmp_path: Path) -> None:
    journal = opened(tmp_path, segment_bytes=1 << 20)
    append(journal, 1)
    ended = threading.Event()

    def write() -> None:
        while not ended.is_set():
            append(journal, 1)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        for _ in range(100):
            durable = journal.synced_index
            found = [entry.index for entry in read_entries(tmp_path)]
            assert found == list(range(1, len(found) + 1))
            assert len(found) >= durable
    finally:
        ended.set()
        writer.join()
