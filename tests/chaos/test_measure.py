"""The figures of measurements, and their cleanup."""

import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from random import Random
from types import SimpleNamespace
from typing import cast

import pytest

from quorumbook.chaos.disks.aimed_damage import (
    CLUSTER_KEY,
    GENESIS,
    IDENTITY_SEAL,
    cut_between_records,
    damage_file,
)
from quorumbook.chaos.disks.damage import DamageKind, Reaction
from quorumbook.chaos.disks.journal_layout import read_layout
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.chaos.measure import recovery
from quorumbook.chaos.measure.options import Measurement
from quorumbook.chaos.real.campaign import RunState
from quorumbook.chaos.real.figures import figures_of
from quorumbook.chaos.real.phases import Phase
from quorumbook.chaos.report.distribution import percentile, spread
from quorumbook.chaos.report.run_report import Figure, RunReport, from_json
from quorumbook.node._pure import build_form
from quorumbook.node.audit.directory import read_journal
from tests.support.chaos.processes import nodes_in
from tests.support.node.data_directories import build_log, write_node
from tests.support.waiting import wait_until

MS = 1_000_000


def phase(kind: str, ms: float, node: int = 1, **facts: float) -> Phase:
    """Return a phase of so many ms on a node of which node 1 led."""
    made = Phase(kind, 1, 1, 0, f"node {node}: broken", 0, round(ms * MS))
    for name, value in facts.items():
        setattr(made, name, value)
    return made


def figures(
    *phases: Phase, failovers_ms: tuple[float, ...] = (), silent_ms: tuple[float, ...] = ()
) -> dict[str, Figure]:
    """Return the figures of a run with these phases, by name."""
    run_state = SimpleNamespace(
        campaign=SimpleNamespace(times=1),
        timeline=SimpleNamespace(reproduce="again"),
        failovers_ms=failovers_ms,
        silent_failovers_ms=silent_ms,
        phases=phases,
    )
    return {figure.name: figure for figure in figures_of(cast("RunState", run_state))}


def test_percentile_is_a_measured_value() -> None:
    values = [float(value) for value in range(100, 0, -1)]

    assert [percentile(values, share) for share in (50, 99, 100)] == [50.0, 99.0, 100.0]
    assert percentile([3.0, 1.0], 99) == 3.0
    assert spread([2.0, 1.0]) == "p50 1, p99 2, least 1, most 2 ms of 2"
    with pytest.raises(ValueError, match="nothing"):
        percentile([], 50)


def test_each_failover_percentile_has_its_own_goal() -> None:
    found = figures(failovers_ms=(240.0, 260.0, 1_400.0))

    assert [found[f"failover, p{share}"].met for share in (50, 99)] == [True, False]


def test_failover_from_a_silent_leader_has_goals_of_its_own() -> None:
    found = figures(silent_ms=(500.0, 600.0, 1_800.0))

    assert [one.met for one in found.values()] == [True, False]
    assert found["failover from a silent leader, p50"].value.startswith("600 ms of 3 pauses")


@pytest.mark.parametrize(
    ("machine_ms", "elected", "met"), [(0.0, False, True), (0.0, True, False), (60.0, True, True)]
)
def test_election_caused_by_machine_load_is_not_counted_as_false(
    machine_ms: float, elected: bool, met: bool
) -> None:
    pause = phase("pause-leader-short", 99.0, machine_ms=machine_ms, elected=elected)

    assert [figure.met for figure in figures(pause).values()] == [met]


def test_shortest_pause_that_caused_an_election_is_reported() -> None:
    longer = [phase("pause-leader", ms, elected=ms > 200) for ms in (121.0, 350.0, 302.0)]

    (figure,) = figures(*longer).values()
    assert figure.met
    assert figure.value.startswith("302 ms")


def test_slow_follower_misses_its_goal_when_latency_rises_above_the_baseline() -> None:
    slow = {"quiet_p99_ms": 10.0, "p99_ms": 25.0}
    found = figures(phase("slow-disk", 900.0, 2, **slow), phase("slow-disk", 900.0, 1, **slow))

    assert not found["a follower's syncs take longer"].met
    assert found["the leader's syncs take longer"].met


def test_recovery_time_is_reported_with_the_command_count_and_the_build() -> None:
    measurement = Measurement(RunReport("a test", "", "", ""), "again", lambda _text: None)
    slow = [recovery.Recovery(500.0, applied_ms, 2.0) for applied_ms in (4_000.0, 5_100.0, 6_000.0)]

    recovery._report(measurement, slow, (0.4, 4.5, 4.9), "", "9 commands in 3 groups; pure form")
    recovery._report(measurement, slow[:1], (0.6, 4.5, 4.9), " from small groups", "9 in 9 groups")

    named = {figure.name: figure for figure in measurement.report.figures}
    assert [figure.met for figure in named.values()] == [False, True, True, False]
    whole, alone, small, small_alone = named
    assert "9 commands in 3 groups; pure form" in named[whole].value
    assert (alone, small_alone) == ("replay alone", "replay from small groups alone")
    assert small.startswith("recovery from small groups, ")


@pytest.mark.parametrize("kind", list(DamageKind))
@pytest.mark.parametrize("name", [GENESIS, CLUSTER_KEY, IDENTITY_SEAL])
def test_targeted_damage_changes_the_bytes_that_it_names(
    tmp_path: Path, name: str, kind: DamageKind
) -> None:
    before = bytes(range(1, 65))
    (tmp_path / name).write_bytes(before)

    damage = damage_file(tmp_path, name, kind, Random(4))

    after = (tmp_path / name).read_bytes() if kind is not DamageKind.REMOVED else None
    assert after != before
    if after is not None:
        assert after[: damage.offset] == before[: damage.offset]
    assert damage.reaction is (Reaction.START if name == IDENTITY_SEAL else Reaction.REFUSE)


def test_journal_truncated_between_records_is_still_readable(tmp_path: Path) -> None:
    folder = write_node(tmp_path / "node", build_log(60))
    whole = len(read_journal(folder / "journal")[1])

    cut_between_records(folder, Random(2))

    assert len(read_journal(folder / "journal")[1]) < whole
    assert read_layout(folder / "journal")


def measure(folder: Path, *words: str) -> subprocess.Popen[bytes]:
    """Start a quick measurement whose cluster and report lie in `folder`."""
    return subprocess.Popen(
        [
            sys.executable,
            "-m",
            "quorumbook.chaos",
            "measure",
            *words,
            "--json",
            str(folder / "r.json"),
        ],
        env={**os.environ, "TMPDIR": str(folder)},
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
    )


@pytest.mark.slow
@pytest.mark.integration
def test_failover_measurement_loses_no_acknowledged_command(tmp_path: Path) -> None:
    with measure(tmp_path, "failover", "--quick", "--times", "1") as process:
        _, output = process.communicate(timeout=300)
    report = from_json((tmp_path / "r.json").read_bytes())

    assert report.held, output.decode()
    assert len(report.failovers_ms) == len(report.recoveries_ms) == 1
    assert "failover, p50" in {figure.name for figure in report.figures}
    assert report.operations.lost == report.operations.diverged == 0
    assert report.core == build_form()
    assert list(tmp_path.glob("quorumbook-*")) == []


@pytest.mark.integration
def test_interrupted_measurement_removes_its_nodes_and_folders(tmp_path: Path) -> None:
    with measure(tmp_path, "recovery", "--quick") as process:
        wait_until(lambda: any(tmp_path.glob("quorumbook-chaos-*/cluster/node-3")), 100.0)
        process.send_signal(signal.SIGTERM)
        process.communicate(timeout=100)

    assert process.returncode == 143
    assert from_json((tmp_path / "r.json").read_bytes()).interrupted
    assert list(tmp_path.glob("quorumbook-*")) == []


@pytest.mark.integration
def test_next_run_stops_the_nodes_of_a_killed_measurement(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    with measure(tmp_path, "recovery", "--quick") as process:
        wait_until(lambda: len(nodes_in(tmp_path)) == 3, 100.0)
        process.kill()
        process.communicate()
    with workplace():
        assert nodes_in(tmp_path) == []
    assert list(tmp_path.iterdir()) == []
