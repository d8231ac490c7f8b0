"""The report of a real run states how much was tested."""

from datetime import UTC, datetime

import pytest

from quorumbook.chaos.real import faults as _  # noqa: F401 - fills the catalogue
from quorumbook.chaos.real.campaign import Campaign, RunState
from quorumbook.chaos.real.capabilities import Capabilities
from quorumbook.chaos.real.catalogue import CATALOGUE
from quorumbook.chaos.real.report import left_out, report_of
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.timeline import Timeline

pytestmark = pytest.mark.integration


@pytest.fixture
def run_state() -> RunState:
    """Return a minute without root, of which one round was judged."""
    capabilities = Capabilities(rootless=True)
    kinds = tuple(
        kind for kind in CATALOGUE.values() if not capabilities.missing_reason(kind.needs)
    )
    made = RunState(
        Campaign(1.0, 3, 7, 400, None),
        kinds,
        capabilities,
        Resources(),
        Timeline("again", 7),
        print,
    )
    made.rounds = made.judged = 1
    made.operations.acknowledged = 10
    return made


def test_fault_kind_that_was_never_drawn_is_reported_as_out_of_time(run_state: RunState) -> None:
    drawn, never = run_state.kinds[0].name, run_state.kinds[1].name
    run_state.timeline.unsuitable[drawn] = 2

    reasons = left_out(run_state)

    assert reasons[drawn] == "drawn, but the cluster was never in a state for it: 2"
    assert reasons[never] == "its turn did not come before the time was over"


def test_fault_kind_without_effect_is_listed_separately(run_state: RunState) -> None:
    run_state.timeline.unfelt[run_state.kinds[0].name] = 2

    report = report_of(run_state, "the whole command", datetime.now(UTC), 60.0)

    assert report.unfelt == {run_state.kinds[0].name: 2}
    assert report.faults == {}
    assert report.left_out[run_state.kinds[0].name] == "tried, but without effect: 2"


def test_report_title_states_how_much_was_tested(run_state: RunState) -> None:
    run_state.timeline.faults[run_state.kinds[0].name] = 3

    report = report_of(run_state, "the whole command", datetime.now(UTC), 60.0)

    assert f"1 round judged, 1 of {len(run_state.kinds)} kinds of faults" in report.title
    assert report.command == "the whole command"
    assert {figure.command for figure in report.figures} == {"again"}
    assert not report.interrupted


@pytest.mark.parametrize("judged", [0, 2])
def test_interrupted_run_is_marked_and_counts_only_checked_rounds(
    run_state: RunState, judged: int
) -> None:
    run_state.asked_code = 130
    run_state.rounds, run_state.judged = judged + 1, judged
    run_state.operations.acknowledged = 0

    report = report_of(run_state, "the whole command", datetime.now(UTC), 60.0)

    assert report.interrupted
    assert "interrupted" in report.title
    assert report.checks["rounds that converged and were judged"] == judged
    assert [figure.name for figure in report.figures if not figure.met] == []
