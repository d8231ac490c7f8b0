"""Parlays under faults."""

import os
from collections import Counter

import pytest

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import on_event
from quorumbook.chaos.simulation.invariants.parlays import ParlaysFollowTheirLegs
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.chaos.simulation.setting import Versions
from quorumbook.node.domain import events
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import ParlayState
from tests.chaos.simulation.test_simulation import silent

pytestmark = pytest.mark.slow
__all__ = ["silent"]


@pytest.fixture
def seen(monkeypatch: pytest.MonkeyPatch) -> Counter[int]:
    """Count the states that parlays reach."""
    seen: Counter[int] = Counter()
    changed = ParlaysFollowTheirLegs.changed

    @on_event(events.PARLAY_CHANGED)
    def counted(invariant: ParlaysFollowTheirLegs, event: LogEvent) -> None:
        seen[event.i32(events.PARLAY_CHANGED_STATE)] += 1
        changed(invariant, event)

    monkeypatch.setattr(ParlaysFollowTheirLegs, "changed", counted)
    return seen


def test_parlays_end_in_every_way_and_all_invariants_hold(seen: Counter[int]) -> None:
    for seed in range(int(os.environ.get("CHAOS_SEEDS", "12"))):
        result = run_case(Case(seed, seconds=4, versions=Versions(NEWEST_RULES)))
        assert result.held, (seed, result.invariant, result.what)
    assert seen.keys() == set(ParlayState), seen


def test_signed_parlays_end_in_every_way_and_settle(seen: Counter[int]) -> None:
    for seed in (2, 3, 6, 7):
        result = run_case(Case(seed, is_signed=True))
        assert result.held, (seed, result.invariant, result.what)
    assert seen.keys() == set(ParlayState), seen
