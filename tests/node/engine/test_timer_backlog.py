"""Deadlines hold even when more timers are due than one log entry can run."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import AccountMode, Intent, MarketState, Role
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, genesis, key_of

BUDGET = 16
RUTH = b"ruth".ljust(32, b".")


def with_markets(count: int, **limits: int) -> VenueDriver:
    """Return a venue with the smallest work budget, two funded accounts and `count` markets."""
    venue = VenueDriver(genesis(sweep_items_per_group=BUDGET, **limits))
    for number in (1, 2):
        venue.execute(c.AccountOpen(address_of(number), key_of(number), AccountMode.NET))
        venue.execute(c.Deposit(number, 10**9, number))
    venue.execute(c.EventCreate(exclusive=0))
    venue.apply_commands([c.MarketCreate(1, 100) for _ in range(count)])
    return venue


def test_delayed_auction_does_not_trade_after_the_closing_time() -> None:
    venue = with_markets(BUDGET + 1)
    venue.execute(life.AuctionCall(1))
    venue.execute(c.Place(1, 1, Intent.BUY_YES, 6_000, 1, 1))
    venue.execute(c.Place(2, 1, Intent.BUY_NO, 6_000, 1, 1))
    soon = venue.venue.stamp_ns + 60 * SECOND_NS
    venue.execute(life.MarketTimes(1, soon, soon + 2 * SECOND_NS))
    others = range(2, BUDGET + 2)
    venue.apply_commands([life.MarketTimes(number, soon + SECOND_NS) for number in others])
    venue.step_ns = 100 * SECOND_NS
    late = venue.apply_records([])
    after = venue.apply_records([])

    assert late.fills + after.fills == []
    assert venue.state_of(1) == MarketState.CLOSED
    assert [venue.state_of(number) for number in others] == [MarketState.OPEN] * BUDGET


def test_dispute_after_the_challenge_window_is_rejected_despite_a_timer_backlog() -> None:
    count = BUDGET + 2
    venue = with_markets(count, challenge_seconds=60)
    venue.execute(c.KeyGrant(RUTH, Role.RESOLVER))
    ruth = venue.open_session(RUTH)
    markets = range(1, count + 1)
    venue.apply_commands([c.MarketClose(number) for number in markets])
    venue.apply_commands([life.Propose(number, 0) for number in markets])
    venue.run_until(venue.venue.stamp_ns + 59 * SECOND_NS)
    disputed = venue.apply_commands([life.Dispute(number) for number in markets], ruth)
    assert Code.OK not in {reply.code for reply in disputed.replies}


def test_proposal_after_the_challenge_window_is_rejected_despite_a_timer_backlog() -> None:
    count = BUDGET + 2
    venue = with_markets(count, challenge_seconds=60, resolver_quorum=1)
    venue.execute(c.KeyGrant(RUTH, Role.RESOLVER))
    markets = range(1, count + 1)
    venue.apply_commands([c.MarketClose(number) for number in markets])
    venue.apply_commands([life.Propose(number, 0) for number in markets])
    venue.run_until(venue.venue.stamp_ns + 59 * SECOND_NS)
    commands = [life.Propose(count, 1), life.Attest(count, 1, RUTH)]
    late = venue.apply_commands(commands)
    assert [reply.code for reply in late.replies] == [Code.RESOLUTION_PENDING] * 2


def test_agent_expires_with_its_granting_key_despite_a_timer_backlog() -> None:
    venue = with_markets(BUDGET + 1)
    venue.execute(c.MarketOpen(1))
    ends = venue.venue.stamp_ns + 60 * SECOND_NS
    laptop, bot = b"laptop".ljust(32, b"."), b"bot".ljust(32, b".")
    registration = a.KeyRegister(address_of(1), laptop, 1, expiry_ns=ends)
    venue.apply_records([c.record(0, registration.frame(0))])
    venue.execute(a.AgentSet(1, bot), venue.open_session(laptop))
    session = venue.open_session(bot)
    venue.apply_commands([life.MarketTimes(number, ends) for number in range(2, BUDGET + 2)])
    venue.run_until(venue.venue.stamp_ns + 59 * SECOND_NS)
    assert venue.try_execute(c.buy_yes(1, 1, 100, 1, 1), session)[0].code == Code.KEY_REVOKED


def test_passed_closing_time_cannot_be_extended_during_a_timer_backlog() -> None:
    venue = with_markets(BUDGET + 1)
    ends = venue.venue.stamp_ns + 60 * SECOND_NS
    venue.apply_commands([life.MarketTimes(number, 0, ends) for number in range(1, BUDGET + 2)])
    venue.run_until(venue.venue.stamp_ns + 59 * SECOND_NS)
    late = life.MarketTimes(BUDGET + 1, 0, ends + 900 * SECOND_NS)
    assert venue.try_execute(late)[0].code == Code.MARKET_STATE_INVALID
    venue.apply_records([])
    assert venue.state_of(BUDGET + 1) == MarketState.CLOSED
