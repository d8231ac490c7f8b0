"""Scripted schedules with whole nodes. `test_mutants` shows which bugs they catch."""

from collections.abc import Iterator

import pytest
import structlog
from click.testing import CliRunner

from quorumbook.chaos.commands.sim import command
from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.scripts.figure_8 import Figure8
from quorumbook.chaos.simulation.scripts.registry import SCRIPTS
from quorumbook.chaos.simulation.scripts.script import PATIENT
from quorumbook.chaos.simulation.seed_run import Case, run_case

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def quiet() -> Iterator[None]:
    """Let no simulated node log."""
    quiet_logs.silence()
    yield
    structlog.reset_defaults()


@pytest.mark.parametrize("name", SCRIPTS)
def test_every_scripted_fault_scenario_finishes_without_a_violation(name: str) -> None:
    for seed in range(8):
        result = run_case(Case(seed, SCRIPTS[name].nodes, script=name))

        assert result.held, f"{result.case.command()}: {result.what}"
        assert result.acknowledged


def test_entry_of_an_old_term_is_not_committed_by_counting_replicas() -> None:
    cluster = Cluster(8, 5, INVARIANTS, record=False, timing=PATIENT)
    script = Figure8(cluster)
    try:
        script.play()
    finally:
        for loop in cluster.network.loops:
            loop.release_pending()

    assert script.contested not in cluster.log.by_index
    assert cluster.log.last_index == script.contested + 1  # Node 5's, of its first lead.
    assert {script.replica(number).journal.last_index for number in (3, 4)} == {
        script.replica(5).journal.last_index
    }


def test_scripted_fault_scenario_requires_its_number_of_nodes() -> None:
    for more in (["--seeds", "0"], ["--nodes", "5", "--faults", "kill"]):
        assert CliRunner().invoke(command, ["--script", "figure-8", *more]).exit_code == 2
    refused = CliRunner().invoke(command, ["--script", "figure-8", "--seeds", "0"])

    assert refused.exit_code == 2
    assert "--nodes 5" in refused.output
    assert "--script figure-8" in Case(3, 5, script="figure-8").command()
