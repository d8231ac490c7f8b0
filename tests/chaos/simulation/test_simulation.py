"""The simulator is deterministic, and finds, shrinks and reports violations."""

import os
import subprocess
import sys
from collections.abc import Iterator

import pytest
import structlog
from click.testing import CliRunner

from quorumbook.chaos.commands.sim import command
from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.faults.registry import FAULTS
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.seed_run import Case, SeedResult, run_case
from quorumbook.chaos.simulation.shrink import Shrinker
from quorumbook.chaos.simulation.timeline import lines, run_recorded
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

SEEDS = range(int(os.environ.get("CHAOS_SEEDS", "15")))
WITH_DELAYED_FILL = 20
"""With five nodes, this is the first seed in which an order fills after a taker delay."""
VIOLATED_ONCE = (2436, 2488, 4547, 7105)
"""Seeds that once ended with a violation. What they found has a scenario of its own: as workloads
grow, a seed comes to be another run."""


@pytest.fixture(autouse=True)
def silent() -> Iterator[None]:
    """Discard the logs of simulated nodes during the test."""
    quiet_logs.silence()
    yield
    structlog.reset_defaults()


@pytest.mark.parametrize("nodes", [3, 5])
def test_every_invariant_holds_under_random_faults(nodes: int) -> None:
    acknowledged = 0
    kinds: set[str] = set()
    looked: set[str] = set()
    for seed in SEEDS if nodes == 3 else (*SEEDS[len(SEEDS) // 3 :], WITH_DELAYED_FILL):
        result = run_case(Case(seed, nodes))
        assert result.held, f"{result.case.command()}: {result.invariant}: {result.what}"
        looked |= {name for name, times in result.checks.items() if times}
        acknowledged += result.acknowledged + result.rejected
        kinds |= set(result.faults)
    assert acknowledged > 1_000
    assert looked == {invariant.name for invariant in INVARIANTS}
    assert nodes == 5 or len(kinds & set(FAULTS)) > 3 * len(FAULTS) // 4


@pytest.mark.parametrize("seed", VIOLATED_ONCE)
def test_seeds_of_fixed_bugs_pass(seed: int) -> None:
    result = run_case(Case(seed))
    assert result.held, f"{result.case.command()}: {result.invariant}: {result.what}"


def trace_in_process(seed: int, **environment: str) -> str:
    """Return the trace hash of a seed, run in an interpreter of its own."""
    code = (
        "import sys; from quorumbook.chaos.simulation.quiet_logs import silence; silence()\n"
        "from quorumbook.chaos.simulation.seed_run import Case, run_case\n"
        "print(run_case(Case(int(sys.argv[1]))).trace_hash)"
    )
    done = subprocess.run(
        [sys.executable, "-c", code, str(seed)],
        env={**os.environ, **environment},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )
    return done.stdout.strip()


@pytest.mark.integration
def test_same_seed_gives_the_same_trace() -> None:
    """The trace depends neither on Python's hash seed nor on whether the code is compiled."""
    here = run_case(Case(12)).trace_hash

    assert run_case(Case(12)).trace_hash == here
    assert run_case(Case(13)).trace_hash != here
    assert trace_in_process(12, PYTHONHASHSEED="0") == here
    assert trace_in_process(12, PYTHONHASHSEED="4711", QUORUMBOOK_PURE="1") == here


def test_run_without_faults_has_no_failover() -> None:
    result = run_case(Case(4, kinds=()))  # This seed draws no rolling upgrade.

    assert result.held
    assert result.faults == {}
    assert result.acknowledged > 20


def plant(cluster: Cluster) -> None:
    """Have every node commit with one disk fewer than a majority."""
    for host in cluster.hosts.values():
        assert host.node is not None
        host.node.replica.guard.voters.majority -= 1


def broken_run(case: Case) -> SeedResult:
    """Run a case with the planted mistake."""
    return run_case(case, on_cluster=plant)


def test_planted_bug_is_found_shrunk_and_reproduced(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    failed = next(result for seed in range(20) if not (result := broken_run(Case(seed))).held)
    assert failed.invariant == "durable on a quorum"
    monkeypatch.setattr("quorumbook.chaos.simulation.shrink.run_case", broken_run)

    smallest = Shrinker(failed, 60).shrink()

    assert smallest.invariant == failed.invariant
    assert len(smallest.case.plan()) <= len(failed.case.plan())
    assert smallest.case.duration < failed.case.duration
    assert "--seeds" in smallest.case.command()
    again = broken_run(smallest.case)
    assert (again.invariant, again.what) == (smallest.invariant, smallest.what)


def test_timeline_lists_starts_leaders_and_faults() -> None:
    case = Case(12)
    text = "\n".join(lines(run_recorded(case).timeline))

    assert "node 1" in text
    assert "leads term" in text
    assert "all faults end" in text
    assert run_recorded(case).trace_hash == run_case(case).trace_hash


@pytest.mark.integration
def test_sim_command_prints_a_report_and_refuses_invalid_options() -> None:
    done = CliRunner().invoke(
        command, ["--seeds", "0:2", "--processes", "1"], standalone_mode=False
    )
    assert done.return_value == 0
    assert "exactly once" in done.output
    assert CliRunner().invoke(command, ["--faults", "gremlins"]).exit_code == 2
    assert CliRunner().invoke(command, ["--seeds", "many"]).exit_code == 2
    listed = CliRunner().invoke(command, ["--list-faults"], standalone_mode=False).output
    assert [line.split()[0] for line in listed.partition("\n\n")[0].splitlines()] == list(FAULTS)
