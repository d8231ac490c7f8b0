"""Paged queries of the active pauses and kill switches."""

import pytest

from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope
from quorumbook.node.engine.records.fields import SUBJECT_BITS
from quorumbook.node.engine.records.restrictions import KillSwitch, Pause
from quorumbook.node.gateway.queries import restriction_reads
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import VenueDriver, address_of, key_of

STOPPED = [(Scope.KEY, 2), (Scope.ACCOUNT, 1), (Scope.ACCOUNT, 3), (Scope.MARKET, 2)]
PAUSED = [(PauseScope.EVENT, 1), (PauseScope.MARKET, 3), (PauseScope.ACCOUNT, 2)]


@pytest.fixture
def venue() -> VenueDriver:
    """Return a venue with three accounts and three markets, and active and lifted restrictions."""
    driver = VenueDriver()
    driver.execute(c.EventCreate())
    for number in (1, 2, 3):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.MarketCreate(event=1))
    for scope, subject in [*STOPPED, (Scope.MARKET, 1)]:
        driver.execute(a.Stop(0, scope, subject))
    driver.execute(a.StopLift(0, Scope.MARKET, 1))
    for paused_scope, subject in [*PAUSED, (PauseScope.ACCOUNT, 1)]:
        driver.execute(life.Pause(paused_scope, subject, PauseLevel.CANCEL_ONLY))
    driver.execute(life.Pause(PauseScope.ACCOUNT, 1, PauseLevel.NONE))
    return driver


@pytest.mark.parametrize("subjects", [1, 2, 3, 100])
@pytest.mark.parametrize("most", [1, 2, 100])
def test_paged_read_returns_each_pause_and_kill_switch_once_in_order(
    venue: VenueDriver, monkeypatch: pytest.MonkeyPatch, subjects: int, most: int
) -> None:
    monkeypatch.setattr(restriction_reads, "SUBJECTS_A_STEP", subjects)
    for venue_wide in (False, True):
        found: list[int] = []
        for after in (restriction_reads.stops_after, restriction_reads.pauses_after):
            cursor, answers = 0, 0
            while cursor or not answers:
                records, cursor = after(venue.venue.state, cursor, most)
                assert len(records) <= min(most, subjects)
                found += [one.number for one in records if isinstance(one, KillSwitch | Pause)]
                answers += 1
        stops = [*STOPPED, *([(Scope.VENUE, 0)] if venue_wide else [])]
        pauses = [*([(PauseScope.VENUE, 0)] if venue_wide else []), *PAUSED]
        assert found == [scope << SUBJECT_BITS | subject for scope, subject in [*stops, *pauses]]
        if not venue_wide:
            venue.execute(life.Pause(PauseScope.VENUE, 0, PauseLevel.POST_ONLY))
            venue.execute(a.Stop(0, Scope.VENUE, 0))
