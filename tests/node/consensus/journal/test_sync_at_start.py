"""At start, the journal makes durable what a killed process left unsynced."""

import errno
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_segment import SegmentHeader, mark_name, segment_name

DIRECTORY = Path("/journal")


def test_unsynced_flush_of_a_killed_process_is_synced_at_start() -> None:
    """Regression, simulator seed 41.

    The next process treated the flush as durable and started a new segment. A power loss then
    removed the flush.
    """
    for seed in range(20):
        disk = SimulatedDisk(Random(seed))
        journal = Journal(DIRECTORY, files=disk)
        journal.append(b"durable", 1, 1)
        journal.sync()
        journal.append(b"written, not synced", 2, 1)
        disk.sync_error = errno.EIO
        with pytest.raises(OSError, match="failed"):
            journal.sync()
        disk.kill()
        disk.repair()

        survivor = Journal(DIRECTORY, files=disk)
        assert survivor.synced_index == 2
        survivor.append(b"behind it", 3, 1)
        survivor.sync()
        disk.lose_power()
        assert Journal(DIRECTORY, files=disk).last_index == 3


@pytest.mark.parametrize("is_marked", [False, True])
def test_previous_segment_is_marked_newest_when_the_last_has_no_records(is_marked: bool) -> None:
    """Regression, simulator seed 13,079.

    A process was killed while it created a segment. After the restart no marker named the previous
    segment, so the loss of that segment was not detected.
    """
    disk = SimulatedDisk(Random(1))
    journal = Journal(DIRECTORY, files=disk)
    journal.append(b"durable", 1, 1)
    journal.sync()
    header = SegmentHeader(2, 7, 1, 1, 1, 0, 1)
    names = [segment_name(2)]
    if is_marked:
        disk.remove(DIRECTORY / mark_name(1))
        names.append(mark_name(2))
    for name in names:
        opened = disk.create(DIRECTORY / name)
        disk.write(opened, [header.encode()] if name == segment_name(2) else [])
        disk.sync_data(opened)
        disk.close(opened)
    disk.sync_directory(DIRECTORY)

    assert Journal(DIRECTORY, files=disk).last_index == 1
    disk.lose_power()
    assert Journal(DIRECTORY, files=disk).last_index == 1
    disk.remove(DIRECTORY / segment_name(1))
    with pytest.raises(JournalDamageError, match="missing"):
        Journal(DIRECTORY, files=disk)
