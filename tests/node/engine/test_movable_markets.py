"""What one creator or operator may do to the times of a market that has opened."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent, MarketState, Role
from quorumbook.node.engine.authority.limited_commands import JOBS_FOR_A_START_MAX
from quorumbook.node.engine.records.background_job import CANCEL_AT_GAME_START
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import MarketTimes
from tests.support.engine.protected_venue import KEYS, ProtectedVenue

MARKET, DAY_NS = 2, 86_400 * 10**9


class Match(ProtectedVenue):
    """A protected venue whose market 2 is open for a day."""

    def __init__(
        self, name: bytes = b"movable:a match", rules: int = NEWEST_RULES, days: int = 1
    ) -> None:
        """Let the creator open the market."""
        super().__init__(rules=rules)
        self.protect()
        self.creator = self.open_session(KEYS[Role.CREATOR])
        self.closes_ns = days and self.venue.stamp_ns + days * DAY_NS
        for command in (
            c.EventCreate(),
            c.MarketCreate(2, name=name),
            MarketTimes(MARKET, 0, self.closes_ns),
            c.MarketOpen(MARKET),
        ):
            self.execute(command, self.creator)

    def move(self, closes_ns: int, starts_ns: int = 0, opens_ns: int = 0) -> Code:
        """Send new times with the creator's key."""
        return self.code_of(MarketTimes(MARKET, opens_ns, closes_ns, starts_ns), self.creator)


def test_creator_moves_the_start_and_then_closes_the_market() -> None:
    match = Match()
    match.execute(
        c.Place(2, MARKET, Intent.BUY_YES, 4_000, 100, 1), match.open_session(KEYS[Role.TRADER])
    )
    assert match.move(match.closes_ns, match.closes_ns - 1) == Code.OK
    assert match.depth(MARKET)
    assert match.move(match.closes_ns, match.venue.stamp_ns + 2 * match.step_ns) == Code.OK
    match.apply_records([])
    assert not match.depth(MARKET)
    assert match.move(match.venue.stamp_ns + 2 * match.step_ns) == Code.OK
    match.apply_records([])
    assert match.state_of(MARKET) == MarketState.CLOSED


def test_one_key_never_makes_a_market_trade_longer() -> None:
    match = Match()
    assert match.move(match.closes_ns - 5) == Code.OK
    for later in (match.closes_ns - 4, 0, -1):
        assert match.move(later) == Code.NOT_PERMITTED
    assert match.code_of(MarketTimes(MARKET, 0, match.closes_ns)) == Code.VOTES_MISSING


def test_creator_cannot_end_a_halt_with_an_opening_time() -> None:
    match = Match()
    match.execute(c.MarketHalt(MARKET))
    assert match.move(match.closes_ns, opens_ns=match.closes_ns - 1) == Code.NOT_PERMITTED


@pytest.mark.parametrize(
    ("name", "rules", "days"),
    [(b"btc 2027-01-01T14:00:00Z/1h up", 4, 1), (b"movable:a", 3, 1), (b"movable:a", 4, 0)],
    ids=["of a series", "under rules 3", "without a close"],
)
def test_other_markets_stay(name: bytes, rules: int, days: int) -> None:
    match = Match(name, rules, days)
    assert match.move(match.venue.stamp_ns + DAY_NS // 2) == Code.NOT_PERMITTED


def test_repeated_starts_leave_the_queue_of_jobs_bounded() -> None:
    match = Match()
    jobs, stamp_ns, codes = match.venue.state.jobs, match.venue.stamp_ns, set()
    move = MarketTimes(MARKET, 0, match.closes_ns, stamp_ns + DAY_NS // 2)
    # More work than one log entry does, as if all matches of a day started together.
    for _ in range(20_000):
        jobs.add(CANCEL_AT_GAME_START, 0, MARKET)
    while jobs.tail - jobs.head >= JOBS_FOR_A_START_MAX:
        codes.add(match.code_of(move, match.creator))
    assert Code.MARKET_SWEEPING in codes
    assert match.code_of(move, match.creator) == Code.OK
