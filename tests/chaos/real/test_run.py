"""Short runs with real faults: their checks, their findings, and their cleanup."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from quorumbook.chaos.checkers.finding import ANSWERED
from quorumbook.chaos.disks.workplace import owned_folders
from quorumbook.chaos.real.campaign import new_folder
from quorumbook.chaos.real.capabilities import NETWORK, VOLUMES, Capabilities
from quorumbook.chaos.real.leftovers import remove_leftovers
from quorumbook.chaos.real.losses import LOSSES
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.real.verdict import judge_round
from quorumbook.chaos.report.run_report import RunReport, from_json
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

RATE = "400"
WRONG_CLOCK = ROOT / "chaos" / "real" / "wrong_clock"


def words(*more: str) -> list[str]:
    """Return the command of a run."""
    size = ("--kind", "trial", "--nodes", "3", "--rate", RATE)  # `.ci/run` has a real exchange.
    return [sys.executable, "-m", "quorumbook.chaos", "real", *size, *more]


def play(json_file: Path, *more: str) -> tuple[subprocess.CompletedProcess[str], RunReport]:
    """Play a short run to its end."""
    done = subprocess.run(
        words("--minutes", "0.1", "--seed", "5", "--json", str(json_file), *more),
        capture_output=True,
        text=True,
        check=False,
    )
    assert json_file.exists(), done.stdout + done.stderr
    return done, from_json(json_file.read_bytes())


@contextmanager
def running() -> Iterator[subprocess.Popen[bytes]]:
    """Start a long run and come back once its clients trade; it is killed in the end."""
    process = subprocess.Popen(
        words("--minutes", "5"),
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        wait_until(
            lambda: any(
                any(home.glob("round-1/recordings/*.replies"))
                for home in owned_folders(process.pid)
            )
        )
        yield process
    finally:
        process.kill()
        process.wait()


def remains_of(owner: int) -> list[str]:
    """Return what is there of a run: processes, folders, namespaces and mounts."""
    mark = f"quorumbook-chaos-{owner}-"
    listing = ["ps", "-ww", "-eo", "args"]
    output = subprocess.run(listing, capture_output=True, text=True, check=True).stdout
    lines = [*output.splitlines(), *Path("/proc/self/mounts").read_text().splitlines()]
    return [
        *(line for line in lines if mark in line),
        *map(str, owned_folders(owner)),
        *map(str, Path("/run/netns").glob(f"{mark}*")),
    ]


@pytest.fixture(scope="module")
def kept(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[RunReport, int, Path]]:
    """Return the report, the exit code and the kept round of a run without root."""
    folder = tmp_path_factory.mktemp("kept")
    faults = "kill-leader,restart,pause-follower,client-killed,journal-flip,half-open-logins"
    done, report = play(
        folder / "report.json", "--rootless", "--faults", faults, "--keep", str(folder / "rounds")
    )
    yield report, done.returncode, folder / "rounds" / "round-1"
    shutil.rmtree(folder)


def test_chaos_run_without_root_passes_and_lists_the_skipped_faults(
    kept: tuple[RunReport, int, Path],
) -> None:
    report, code, _ = kept

    assert (report.violations, code) == ([], 0)
    assert report.faults
    assert report.operations.acknowledged > 0
    assert report.operations.lost == report.operations.duplicated == 0
    assert report.checks[LOSSES] >= report.operations.acknowledged
    assert report.checks[ANSWERED] > 0
    assert report.left_out["partition-minority"]
    assert "kill-follower" not in report.left_out


def test_recorded_acknowledgement_missing_from_the_log_is_a_violation(
    kept: tuple[RunReport, int, Path], tmp_path: Path
) -> None:
    recorded = tmp_path / "recordings"
    shutil.copytree(kept[2] / "recordings", recorded)
    file_to_change = max(recorded.glob("*.replies"), key=lambda file: file.stat().st_size)
    content = bytearray(file_to_change.read_bytes())
    content[32 + 32] ^= 1  # The first reply's result, after the head of its record.
    file_to_change.write_bytes(content)
    timeline = Timeline("again", 1)

    judgement = judge_round(
        sorted((kept[2] / "cluster").glob("node-*")), recorded, tmp_path, timeline
    )

    assert judgement.operations.altered > 0
    assert timeline.violations


def test_recorded_answer_that_differs_from_the_log_is_a_violation(
    kept: tuple[RunReport, int, Path], tmp_path: Path
) -> None:
    recorded = tmp_path / "recordings"
    shutil.copytree(kept[2] / "recordings", recorded)
    file_to_change = next(file for file in sorted(recorded.glob("*.read")) if file.stat().st_size)
    content = file_to_change.read_bytes()
    answered = int.from_bytes(content[8:16], "little")
    assert answered, "the first query had no answer"
    size = sum(int.from_bytes(content[at : at + 8], "little") for at in (24, 32))
    file_to_change.write_bytes(content[: 40 + size - 1] + bytes([content[40 + size - 1] ^ 1]))
    timeline = Timeline("again", 1)

    judge_round(sorted((kept[2] / "cluster").glob("node-*")), recorded, tmp_path, timeline)

    assert {violation.invariant for violation in timeline.violations} == {ANSWERED}


def test_lost_command_without_a_loss_record_is_a_violation(
    kept: tuple[RunReport, int, Path], tmp_path: Path
) -> None:
    timeline = Timeline("again", 1)
    folders = sorted((kept[2] / "cluster").glob("node-*"))

    judge_round(folders, kept[2] / "recordings", tmp_path, timeline, lost=1_000_000)

    assert [violation.invariant for violation in timeline.violations] == [LOSSES]


def test_saved_rounds_of_several_chaos_runs_get_separate_folders(tmp_path: Path) -> None:
    kept = []
    for _ in range(3):
        kept.append(new_folder(tmp_path, "round-1"))
        kept[-1].mkdir()

    assert [folder.name for folder in kept] == ["round-1", "round-1-2", "round-1-3"]


@pytest.mark.soak
def test_chaos_run_in_network_namespaces_passes(tmp_path: Path) -> None:
    lacking = Capabilities().missing_reason((NETWORK, VOLUMES))
    if lacking:
        pytest.skip(f"no namespaces or disks: {lacking}")
    done, report = play(tmp_path / "report.json", "--faults", "leader-isolated,loss,power-cut")

    assert (report.violations, done.returncode) == ([], 0)
    assert report.faults
    assert report.operations.lost == 0


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_interrupted_run_removes_all_its_resources(number: signal.Signals) -> None:
    with running() as process:
        assert remains_of(process.pid)
        process.send_signal(number)
        assert process.wait(60) == 128 + number
        assert remains_of(process.pid) == []


def test_next_run_removes_the_resources_of_a_killed_run() -> None:
    with running() as process:
        process.kill()
        process.wait()
        assert remains_of(process.pid)
        removed = remove_leftovers()

        assert any(str(process.pid) in what.name for what in removed)
        wait_until(lambda: remains_of(process.pid) == [])


def test_unknown_fault_name_is_a_usage_error() -> None:
    done = subprocess.run(
        words("--faults", "gremlins"), capture_output=True, text=True, check=False
    )

    assert done.returncode == 2
    assert "--list-faults" in done.stderr


def test_clock_file_shifts_the_wall_clock_but_not_the_monotonic_clock(tmp_path: Path) -> None:
    clock_file = tmp_path / "clock"
    clock_file.write_text("+7200\n")
    script = (
        "import time; print(time.time_ns(), time.monotonic_ns(), flush=True); "
        f"open({str(clock_file)!r}, 'w').write('-7200'); print(time.time_ns())"
    )
    before = time.time_ns(), time.monotonic_ns()
    printed = subprocess.run(
        [sys.executable, "-c", script],
        capture_output=True,
        text=True,
        check=True,
        env={
            **os.environ,
            "PYTHONPATH": str(WRONG_CLOCK),
            "QUORUMBOOK_CHAOS_CLOCK": str(clock_file),
        },
    ).stdout.split()
    after = time.time_ns(), time.monotonic_ns()
    first, monotonic, second = (int(number) for number in printed)

    assert before[0] <= first - 7_200_000_000_000 <= after[0]
    assert before[0] <= second + 7_200_000_000_000 <= after[0]
    assert before[1] <= monotonic <= after[1]
