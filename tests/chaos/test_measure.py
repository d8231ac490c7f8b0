"""Figures that are measured: what is counted for what, and that no run leaves anything."""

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
from quorumbook.chaos.disks.damage import DamageKind, Duty
from quorumbook.chaos.disks.journal_layout import read_layout
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.chaos.measure import recovery
from quorumbook.chaos.measure.effort import Effort
from quorumbook.chaos.real.campaign import Course
from quorumbook.chaos.real.figures import figures_of
from quorumbook.chaos.real.phases import Phase
from quorumbook.chaos.report.distribution import percentile, spread
from quorumbook.chaos.report.run_report import Figure, RunReport, from_json
from quorumbook.node._pure import build_form
from quorumbook.node.audit.directory import read_journal
from tests.support.chaos.processes import await_true, nodes_in
from tests.support.node.data_directories import build_log, write_node

MS = 1_000_000


def phase(kind: str, ms: float, node: int = 1, **facts: float) -> Phase:
    """Return a phase of so many ms on a node of which node 1 led."""
    made = Phase(kind, 1, 1, 0, f"node {node}: broken", 0, round(ms * MS))
    for name, value in facts.items():
        setattr(made, name, value)
    return made


def figures(*phases: Phase, failovers_ms: tuple[float, ...] = ()) -> dict[str, Figure]:
    """Return the figures of a run with these phases, by name."""
    course = SimpleNamespace(
        campaign=SimpleNamespace(times=1),
        diary=SimpleNamespace(reproduce="again"),
        failovers_ms=failovers_ms,
        phases=phases,
    )
    return {figure.name: figure for figure in figures_of(cast("Course", course))}


def test_a_percentile_is_a_value_that_was_measured() -> None:
    """The smallest that the share does not exceed; of few values a high one is the largest."""
    values = [float(value) for value in range(100, 0, -1)]

    assert [percentile(values, share) for share in (50, 99, 100)] == [50.0, 99.0, 100.0]
    assert percentile([3.0, 1.0], 99) == 3.0
    assert spread([2.0, 1.0]) == "p50 1, p99 2, least 1, most 2 ms of 2"
    with pytest.raises(ValueError, match="nothing"):
        percentile([], 50)


def test_failovers_have_a_goal_each() -> None:
    """One slow one of a hundred is the 99th percentile's business only."""
    found = figures(failovers_ms=(240.0, 260.0, 1_400.0))

    assert [found[f"failover, p{share}"].met for share in (50, 99)] == [True, False]


@pytest.mark.parametrize(
    ("machine_ms", "elected", "met"), [(0.0, False, True), (0.0, True, False), (60.0, True, True)]
)
def test_only_an_election_that_the_machine_did_not_cause_is_false(
    machine_ms: float, elected: bool, met: bool
) -> None:
    """A pause that the machine made longer is counted apart, and said."""
    pause = phase("pause-leader-short", 99.0, machine_ms=machine_ms, elected=elected)

    assert [figure.met for figure in figures(pause).values()] == [met]


def test_a_pause_beyond_the_limit_may_elect() -> None:
    """What is told is the shortest pause, as long as it really was, that led to an election."""
    longer = [phase("pause-leader", ms, elected=ms > 200) for ms in (121.0, 350.0, 302.0)]

    (figure,) = figures(*longer).values()
    assert figure.met
    assert figure.value.startswith("302 ms")


def test_a_limping_follower_is_judged_by_the_second_before() -> None:
    """A leader that limps is told, and has no goal."""
    slow = {"quiet_p99_ms": 10.0, "p99_ms": 25.0}
    found = figures(phase("slow-disk", 900.0, 2, **slow), phase("slow-disk", 900.0, 1, **slow))

    assert not found["a follower's syncs take longer"].met
    assert found["the leader's syncs take longer"].met


def test_a_recovery_says_what_was_replayed_and_by_which_form() -> None:
    """Whole time counts, not that with a core; groups of another size are a figure of their own."""
    effort = Effort(RunReport("a test", "", "", ""), "again", lambda _text: None)
    slow = [recovery.Recovery(500.0, applied_ms, 2.0) for applied_ms in (4_000.0, 5_100.0, 6_000.0)]

    recovery._report(effort, slow, (0.4, 4.5, 4.9), "", "9 commands in 3 groups; pure form")
    recovery._report(effort, slow[:1], (0.6, 4.5, 4.9), " from small groups", "9 in 9 groups")

    named = {figure.name: figure for figure in effort.report.figures}
    assert [figure.met for figure in named.values()] == [False, True, True, False]
    whole, alone, small, small_alone = named
    assert "9 commands in 3 groups; pure form" in named[whole].value
    assert (alone, small_alone) == ("replay alone", "replay from small groups alone")
    assert small.startswith("recovery from small groups, ")


@pytest.mark.parametrize("kind", list(DamageKind))
@pytest.mark.parametrize("name", [GENESIS, CLUSTER_KEY, IDENTITY_SEAL])
def test_an_aimed_injury_is_done_and_says_what_it_was(
    tmp_path: Path, name: str, kind: DamageKind
) -> None:
    """The file differs afterwards, within the bytes that are named; who a node is must be true."""
    before = bytes(range(1, 65))
    (tmp_path / name).write_bytes(before)

    damage = damage_file(tmp_path, name, kind, Random(4))

    after = (tmp_path / name).read_bytes() if kind is not DamageKind.REMOVED else None
    assert after != before
    if after is not None:
        assert after[: damage.offset] == before[: damage.offset]
    assert damage.duty is (Duty.START if name == IDENTITY_SEAL else Duty.REFUSE)


def test_a_journal_cut_between_records_looks_whole(tmp_path: Path) -> None:
    """It can be read, and holds less than before."""
    folder = write_node(tmp_path / "node", build_log(60))
    whole = len(read_journal(folder / "journal")[1])

    cut_between_records(folder, Random(2))

    assert len(read_journal(folder / "journal")[1]) < whole
    assert read_layout(folder / "journal")


def measure(folder: Path, *words: str) -> "subprocess.Popen[bytes]":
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
def test_a_killed_leader_costs_nobody_an_acknowledged_command(tmp_path: Path) -> None:
    """The quick form fills the report whole, finds everything afterwards, and leaves nothing."""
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
def test_an_interrupted_measurement_leaves_nothing(tmp_path: Path) -> None:
    """Nodes and folders are gone with the run, which tells what it had."""
    with measure(tmp_path, "recovery", "--quick") as process:
        assert await_true(lambda: any(tmp_path.glob("quorumbook-chaos-*/cluster/node-3")), 100.0)
        process.send_signal(signal.SIGTERM)
        process.communicate(timeout=100)

    assert process.returncode == 143
    assert from_json((tmp_path / "r.json").read_bytes()).interrupted
    assert list(tmp_path.glob("quorumbook-*")) == []


@pytest.mark.integration
def test_the_next_run_ends_the_nodes_of_a_killed_measurement(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They go on until then, since no process is left that could stop them."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    with measure(tmp_path, "recovery", "--quick") as process:
        assert await_true(lambda: len(nodes_in(tmp_path)) == 3, 100.0)
        process.kill()
        process.communicate()
    with workplace():
        assert nodes_in(tmp_path) == []
    assert list(tmp_path.iterdir()) == []
