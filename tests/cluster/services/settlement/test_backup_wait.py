"""Settlers sign a batch once the backups have it, and never wait until an exit can freeze."""

import time
from pathlib import Path

import pytest

from quorumbook.client.record_types.vault_records import BatchRecord
from quorumbook.cluster.runtime.service.backup_progress import (
    PROGRESS_FILE,
    BackupProgress,
    expect_backups,
    write_progress,
)
from quorumbook.cluster.services.settlement.alarms import Alarm
from quorumbook.cluster.services.settlement.settler.backup_wait import (
    ALARM_S,
    USUAL_S,
    BackupFolders,
    BackupWait,
)
from tests.support.backups import backup_command

HOUR = 3_600
LIMIT_S = 6 * HOUR


class Machine:
    """A settler's wait and the file of a backup program, with clocks that the test moves."""

    def __init__(self, root: Path) -> None:
        self.root, self.seconds = root, 0.0
        self._began_ns = time.time_ns()
        self.restart()

    def restart(self) -> None:
        self.wait = BackupWait(
            BackupFolders(self.root), LIMIT_S, lambda: self.seconds, self.time_ns
        )

    def time_ns(self) -> int:
        return self._began_ns + int(self.seconds * 1e9)

    def copy(self, index: int, trouble: str = "", node: int = 1) -> Path:
        folder = self.root / f"node-{node}" / "backup"
        folder.mkdir(parents=True, exist_ok=True)
        write_progress(folder, BackupProgress(index, self.time_ns(), trouble))
        return folder

    def seal(self, index: int) -> BatchRecord:
        return BatchRecord(index, index, self.time_ns(), 0, b"", b"", 0, 0)

    def waited(self, batch: BatchRecord, most_s: float = 72 * HOUR) -> float:
        began = self.seconds
        while not self.wait.allows(batch) and self.seconds - began < most_s:
            self.seconds += USUAL_S
        return self.seconds - began

    def alarm(self) -> str:
        try:
            self.wait.step().send(None)
        except Alarm as alarm:
            return f"{alarm.name}: {alarm}"
        except StopIteration:
            pass
        return ""


@pytest.fixture
def machine(tmp_path: Path) -> Machine:
    return Machine(tmp_path)


def test_nothing_waits_on_a_machine_without_backups(machine: Machine) -> None:
    (machine.root / "node-1" / "backup").mkdir(parents=True)

    assert machine.wait.allows(machine.seal(5))
    assert machine.alarm() == ""


def test_batch_waits_for_backups_that_never_ran_however_old_the_deployment_is(
    machine: Machine,
) -> None:
    (machine.root / "node-1").mkdir()
    expect_backups(machine.root / "node-1")
    machine.seconds += 48 * HOUR

    assert machine.waited(machine.seal(5)) == LIMIT_S


def test_batch_waits_until_the_backups_of_any_node_have_its_entry(machine: Machine) -> None:
    machine.copy(4)
    assert not machine.wait.allows(machine.seal(5))

    machine.copy(5, node=2)
    assert machine.wait.allows(machine.seal(5))


def test_long_wait_raises_an_alarm_with_the_cause_until_the_batch_is_posted(
    machine: Machine,
) -> None:
    machine.copy(4, "log: the server refuses the connection")
    machine.waited(machine.seal(5), USUAL_S)
    assert machine.alarm() == ""
    machine.waited(machine.seal(5), ALARM_S)
    assert machine.alarm().startswith("backups_behind: batch 5")
    assert "refuses the connection" in machine.alarm()

    machine.wait.pass_to(5)
    assert machine.alarm() == ""


def test_one_outage_delays_settlement_once_also_after_a_restart(machine: Machine) -> None:
    machine.copy(4)
    first, second = machine.seal(5), machine.seal(6)
    machine.waited(first, 4 * HOUR)
    machine.restart()

    assert [machine.waited(first), machine.waited(second)] == [2 * HOUR, 0]
    assert machine.waited(machine.seal(7)) == USUAL_S
    assert machine.alarm().startswith("ahead_of_backups")
    machine.copy(7)
    assert machine.alarm() == ""
    assert machine.waited(machine.seal(8), HOUR) == HOUR


def test_store_that_works_every_five_hours_leaves_most_of_a_day_for_batches(
    machine: Machine,
) -> None:
    signed = 0
    for _ in range(4):
        machine.copy(signed)
        end = machine.seconds + 5 * HOUR
        while machine.seconds < end:
            signed += 1
            machine.waited(machine.seal(signed), end - machine.seconds)

    assert signed > 13 * HOUR / USUAL_S
    machine.seconds = 24 * HOUR
    machine.copy(signed)
    assert machine.waited(machine.seal(signed + 1), HOUR) == HOUR


def test_damaged_file_confirms_nothing_and_does_not_block_for_good(machine: Machine) -> None:
    (machine.copy(9) / PROGRESS_FILE).write_text("{")

    assert LIMIT_S <= machine.waited(machine.seal(5)) <= LIMIT_S + 2 * USUAL_S
    assert "cannot be read" in machine.alarm()


def test_operator_skips_the_wait_for_some_time(machine: Machine) -> None:
    assert "no settler waits here" in backup_command("skip-wait", "--data", machine.root, code=1)
    machine.copy(4)
    backup_command("skip-wait", "--for", "2h", "--data", machine.root)
    assert machine.wait.allows(machine.seal(5))
    assert machine.alarm().startswith("ahead_of_backups")

    machine.seconds = 3 * HOUR
    assert not machine.wait.allows(machine.seal(6))
    machine.seconds = 0
    backup_command("skip-wait", "--end", "--data", machine.root)
    assert not machine.wait.allows(machine.seal(6))
