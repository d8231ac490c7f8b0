"""One key cannot make a market of a series dearer or longer once it has its closing time."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import FeeShape, MarketState, Role
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.commands.lifecycle import MarketCreateOnce, MarketTerms, MarketTimes
from tests.support.engine.protected_venue import KEYS, ProtectedVenue

MARKET, HOUR_NS = 2, 3_600 * 10**9


class Series(ProtectedVenue):
    """A protected venue whose market 2 opens in an hour, and closes an hour later."""

    def __init__(self, create: c.Command | None = None, rules: int = NEWEST_RULES) -> None:
        """Let the creator set the market up as a scheduler does."""
        super().__init__(rules=rules)
        self.protect()
        self.creator = self.open_session(KEYS[Role.CREATOR])
        self.opens_ns = self.venue.stamp_ns + HOUR_NS
        self.closes_ns = self.opens_ns + HOUR_NS
        times = MarketTimes(MARKET, self.opens_ns, self.closes_ns)
        for command in (create or MarketCreateOnce(1), MarketTerms(MARKET, 600), times):
            self.execute(command, self.creator)

    def changes(self) -> list[c.Command]:
        """Return the commands by which a thief would gain."""
        dear = r.ScheduleCreate(taker_bps=1_000, shape=FeeShape.FLAT, rebate_bps=10_000)
        return [
            MarketTimes(MARKET, self.opens_ns, self.closes_ns + 1),
            MarketTimes(MARKET, self.opens_ns, 0),
            r.ScheduleAssign(MARKET, self.try_execute(dear, self.creator)[0].result),
            MarketTerms(MARKET, 0),
        ]


def test_changes_of_close_fees_and_terms_need_a_quorum_of_operators() -> None:
    series = Series()
    for change in series.changes():
        assert series.code_of(change, series.creator) == Code.NOT_PERMITTED
        assert series.code_of(change) == Code.VOTES_MISSING
    assert series.code_of(change, series.operators[1]) == Code.OK


def test_creator_can_hold_a_market_back_and_gains_nothing_by_that() -> None:
    series = Series()
    assert series.code_of(MarketTimes(MARKET, 0, series.closes_ns), series.creator) == Code.OK
    for change in series.changes():
        assert series.code_of(change, series.creator) == Code.NOT_PERMITTED


def test_market_that_a_creator_opens_early_closes_on_time() -> None:
    series = Series()
    series.try_execute(series.changes()[0], series.creator)
    series.execute(c.MarketOpen(MARKET), series.creator)
    series.apply_group(c.group([], series.closes_ns))
    assert series.state_of(MARKET) == MarketState.CLOSED


@pytest.mark.parametrize(
    ("create", "rules"), [(c.MarketCreate(1), 4), (None, 3)], ids=["made by hand", "rules 3"]
)
def test_other_markets_can_be_changed_until_they_open(create: c.Command | None, rules: int) -> None:
    series = Series(create, rules)
    assert {series.code_of(one, series.creator) for one in series.changes()} == {Code.OK}
