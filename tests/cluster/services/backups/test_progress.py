"""What the backup program writes down for settlers: only what a restore would have."""

import shutil
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.service.backup_progress import BackupProgress, read_progress
from quorumbook.cluster.services.backups.store import Store
from tests.support.backups import GrowingNode, round_of


def progress_of(node: GrowingNode) -> BackupProgress:
    progress = read_progress(node.folder.with_suffix(".work"))
    assert progress is not None
    return progress


def test_only_committed_entries_count(node: GrowingNode, store: Store) -> None:
    node.grow(10, commit=8)
    round_of(node.schedule(store))

    assert (progress_of(node).log_index, progress_of(node).trouble) == (8, "")


def test_log_without_a_backup_does_not_count(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    schedule = node.schedule(store)
    for job in schedule.jobs:
        if job.name != "backup":
            job.run()

    assert (schedule.log.last_index, progress_of(node).log_index) == (10, 0)
    assert "there is none yet" in progress_of(node).trouble


@pytest.mark.integration
def test_log_after_a_gap_counts_from_the_next_backup(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    round_of(node.schedule(store))
    schedule = node.schedule(store)
    node.grow(110)
    node.snapshot()
    for job in schedule.jobs:
        if job.name != "backup":
            job.run()
    assert (schedule.log.last_index, progress_of(node).log_index) == (110, 0)

    round_of(schedule)
    assert progress_of(node).log_index == 110


def test_outage_keeps_its_beginning_when_the_program_restarts(
    node: GrowingNode, store: Store
) -> None:
    node.grow(10)
    schedule = node.schedule(store)
    round_of(schedule)
    copied_ns = progress_of(node).copied_ns
    shutil.rmtree(store.address)
    Path(store.address).mkdir()
    node.grow(20)

    for program in (schedule, node.schedule(store)):
        round_of(program)
        assert (progress_of(node).log_index, progress_of(node).copied_ns) == (0, copied_ns)
        assert "has lost its files" in progress_of(node).trouble


def test_single_run_makes_no_settler_wait(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    node.schedule(store).run_once()

    assert read_progress(node.folder.with_suffix(".work")) is None
