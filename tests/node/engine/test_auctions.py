"""Call auctions: work per log entry, interruptions, snapshots and the auction price."""

import itertools
import struct

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import RULES_VERSION
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import (
    BUY_NO,
    BUY_YES,
    GTC,
    AccountMode,
    CloseReason,
    Liquidity,
    MarketState,
    TimeInForce,
)
from quorumbook.node.engine.markets.auction_price import find_auction_price
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.fee_schedule import no_fees
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.position import Position
from quorumbook.node.protocol import messages
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.comparison import VenuePair, check_book, check_conserved
from tests.support.engine.venue_driver import (
    SHARE,
    Applied,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)
from tests.support.node.parts import reads_of

BUDGET = 16
ORDERS = 30


@pytest.fixture
def driver() -> VenueDriver:
    """Return a market in auction with 30 bids at 0.60 and 30 asks at 0.40, of three accounts."""
    pair = VenuePair(genesis(sweep_items_per_group=BUDGET))
    for _ in range(3):
        pair.open_account(AccountMode.NET, 10**12)
    pair.execute(c.EventCreate())
    pair.execute(c.MarketCreate(1, 1, 1_000, 100))
    pair.execute(life.AuctionCall(1))
    for number in range(1, ORDERS + 1):
        pair.execute(c.buy_yes(1 + number % 2, 1, 6_000, 1, number))
        pair.execute(c.buy_no(3, 1, 6_000, 1, number))
    pair.check()
    return pair.engine


def fills_of(applied: Applied) -> int:
    """Return the number of fills. Check that all are auction fills at one price."""
    assert len({fill.price for fill in applied.fills}) <= 1
    filled = [fact for fact in applied.facts if fact.kind == "filled"]
    assert all(fact.detail == Liquidity.CALLED for fact in filled)
    return len(applied.fills)


def closed(applied: Applied, reason: CloseReason) -> int:
    """Return how many orders were closed for a reason."""
    return sum(fact.kind == "closed" and fact.detail == reason for fact in applied.facts)


def uncrossed(driver: VenueDriver, applied: Applied) -> list[int]:
    """Finish all background jobs. Return the number of fills in `applied` and each later entry."""
    counts = [fills_of(applied)]
    while driver.venue.work_pending:
        counts.append(fills_of(driver.apply_records([])))
        check_conserved(driver)
        check_book(driver, 1)
    return counts


def test_auction_fills_are_limited_per_log_entry(driver: VenueDriver) -> None:
    """All fills have one price, which is published once, in the first entry."""
    _, applied = driver.try_execute(c.MarketOpen(1))
    priced = [event for event in applied.events if event.kind == EventType.AUCTION_PRICED]
    assert len(priced) == 1
    prices = {fill.price for fill in applied.fills}
    counts = [fills_of(applied)]
    while driver.venue.work_pending:
        applied = driver.apply_records([])
        counts.append(fills_of(applied))
        prices |= {fill.price for fill in applied.fills}
        assert all(event.kind != EventType.AUCTION_PRICED for event in applied.events)
    assert prices == {5_000}
    assert sum(counts) == ORDERS
    assert max(counts) <= BUDGET
    assert len(counts) > 2
    assert driver.state_of(1) == MarketState.OPEN
    assert not driver.depth(1)


def test_at_most_one_large_auction_opens_per_log_entry() -> None:
    """The search for the price counts against the entry's work budget."""
    driver = VenueDriver(genesis(sweep_items_per_group=BUDGET))
    for number in (1, 2):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.Deposit(number, 10**12, number))
    markets = range(1, 5)
    for market in markets:
        driver.execute(c.EventCreate())
        driver.execute(c.MarketCreate(market, 1))
        driver.execute(life.AuctionCall(market))
        driver.execute(c.buy_no(2, market, 9_000, 1, market))
        for number in range(BUDGET):
            driver.execute(c.buy_yes(1, market, 5_000 + number, 1, 100 * market + number))
    driver.apply_commands([c.MarketOpen(market) for market in markets])
    opened = [0]
    while driver.venue.work_pending:
        driver.apply_records([])
        found = [driver.venue.market(market) for market in markets]
        opened.append(sum(one is not None and one.state == MarketState.OPEN for one in found))

    assert opened[-1] == len(markets)
    assert max(later - before for before, later in itertools.pairwise(opened)) == 1


def test_expired_orders_do_not_affect_the_auction_price() -> None:
    # More orders have expired than one log entry can close.
    driver = VenueDriver(genesis(sweep_items_per_group=BUDGET))
    for number in (1, 2):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.Deposit(number, 10**12, number))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1, 1))
    driver.execute(life.AuctionCall(1))
    ends = driver.venue.stamp_ns + 3_600 * 10**9
    terms = (1, 1, BUY_YES, 9_000, 100)
    for number in range(1, 3 * BUDGET + 1):
        driver.execute(c.PlaceWithTerms(*terms, number, TimeInForce.GTD, ends))
    driver.execute(c.buy_yes(1, 1, 6_000, 1, 100))
    driver.execute(c.buy_no(2, 1, 6_000, 1, 100))
    driver.step_ns = 2 * 3_600 * 10**9
    _, applied = driver.try_execute(c.MarketOpen(1))
    counts = uncrossed(driver, applied)

    assert sum(counts) == 1
    assert counts[0] == 0, "the price was found while orders that had expired were in the book"
    assert driver.state_of(1) == MarketState.OPEN


def test_snapshot_during_uncrossing_resumes_with_the_same_fills(driver: VenueDriver) -> None:
    driver.execute(c.MarketOpen(1))
    assert driver.state_of(1) == MarketState.UNCROSSING
    twin = driver.restored()
    assert not check_conservation(read_state(driver.checkpoint().values.items())).findings
    while driver.venue.work_pending:
        assert driver.apply_records([]) == twin.apply_records([])
    assert driver.checkpoint() == twin.checkpoint() == driver.replayed().checkpoint()


@pytest.mark.parametrize("account", [2, 3])
def test_kill_switch_after_the_auction_price_is_set_does_not_prevent_fills(
    driver: VenueDriver, account: int
) -> None:
    before = fills_of(driver.try_execute(c.MarketOpen(1))[1])
    counts = uncrossed(driver, driver.try_execute(a.Stop(0, 2, account))[1])
    assert before + sum(counts) == ORDERS
    assert driver.state_of(1) == MarketState.OPEN
    check_conserved(driver)


@pytest.mark.parametrize("groups", range(12))
def test_account_stopped_during_an_auction_fills_all_orders_or_none(
    driver: VenueDriver, groups: int
) -> None:
    # The kill switch is set at varying times, with other jobs before and after the auction's.
    driver.execute(c.AccountOpen(address_of(4), key_of(4)))
    driver.execute(c.Deposit(4, 10**12, 4))
    for account in (2, 4):
        driver.apply_commands(
            [c.buy_yes(account, 1, 1_000, 1, 1_000 + n) for n in range(3 * BUDGET)]
        )
    driver.execute(a.Stop(0, 2, 2))
    counts = [fills_of(driver.apply_commands([c.MarketOpen(1), a.Stop(0, 2, 4)]))]
    counts += [fills_of(driver.apply_records([])) for _ in range(groups)]
    counts += uncrossed(driver, driver.try_execute(a.Stop(0, 2, 3))[1])
    assert sum(counts) in {0, ORDERS // 2}
    assert driver.state_of(1) == MarketState.OPEN
    check_conserved(driver)


def test_auction_started_and_ended_in_one_log_entry_opens_once() -> None:
    # The market has more orders in order groups than one log entry can close.
    driver = VenueDriver(genesis(sweep_items_per_group=BUDGET))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.execute(c.Deposit(1, 10**12, 1))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1, 1))
    driver.execute(c.MarketOpen(1))
    driver.execute(o.OrderGroupSet(1, 1, 1_000))
    for number in range(1, 2 * BUDGET + 1):
        driver.execute(c.PlaceWithTerms(1, 1, BUY_YES, 1_000, 1, number, group=1))
    driver.apply_commands([c.MarketHalt(1), life.AuctionCall(1), c.MarketOpen(1)])
    assert len(driver.venue.state.jobs.all()) == 2
    while driver.venue.work_pending:
        driver.apply_records([])
        assert len(driver.venue.state.jobs.all()) <= 2
    assert driver.state_of(1) == MarketState.OPEN
    assert driver.queue(1) == []


def test_due_timers_run_before_the_auction_price_is_set(driver: VenueDriver) -> None:
    # More dead man's switches are due than one entry can run. The last one cancels all asks.
    ends = driver.venue.stamp_ns + 3_600 * 10**9
    for account in range(4, 4 + 3 * BUDGET):
        driver.execute(c.AccountOpen(address_of(account), key_of(account)))
        driver.execute(a.DeadlineSet(account, ends))
    driver.execute(a.DeadlineSet(3, ends + 1))
    driver.step_ns = 2 * 3_600 * 10**9
    _, applied = driver.try_execute(c.MarketOpen(1))
    assert sum(uncrossed(driver, applied)) == 0
    assert driver.state_of(1) == MarketState.OPEN


def test_flood_of_expiring_orders_cannot_keep_an_auction_from_opening(driver: VenueDriver) -> None:
    driver.execute(c.MarketCreate(1, 1))
    driver.execute(c.MarketOpen(2))
    groups = 0
    while driver.state_of(1) != MarketState.OPEN and groups < 1_100:
        groups += 1
        terms = (TimeInForce.GTD, driver.venue.stamp_ns + 3 * driver.step_ns // 2)
        numbers = range(1_000 * groups, 1_000 * groups + 2 * BUDGET)
        flood = [c.PlaceWithTerms(2, 2, BUY_YES, 1_000, SHARE, n, *terms) for n in numbers]
        driver.apply_commands([*flood, *([c.MarketOpen(1)] if groups == 2 else [])])
    assert driver.state_of(1) == MarketState.OPEN
    assert groups > BUDGET


@pytest.mark.parametrize(
    ("stop", "code"),
    [
        (a.Stop(0, 3, 1), Code.MARKET_STOPPED),
        (a.Stop(0, 4, 0), Code.VENUE_STOPPED),
        (life.Pause(3, 1, 1), Code.PAUSED_POST_ONLY),
        (life.Pause(2, 1, 2), Code.PAUSED_CANCEL_ONLY),
        (life.Pause(1, 0, 3), Code.PAUSED_HALTED),
    ],
)
def test_kill_switch_or_pause_stops_uncrossing(
    driver: VenueDriver, stop: c.Command, code: Code
) -> None:
    """The market returns to its auction and cannot open while the restriction lasts."""
    driver.execute(c.MarketOpen(1))
    before = fills_of(driver.apply_records([]))
    _, applied = driver.try_execute(stop)
    assert fills_of(applied) == 0
    assert driver.state_of(1) == MarketState.AUCTION
    while driver.venue.work_pending:
        assert fills_of(driver.apply_records([])) == 0
    reply, _ = driver.try_execute(c.MarketOpen(1))
    assert reply.code == code
    assert before < ORDERS
    check_conserved(driver)


@pytest.mark.parametrize(
    ("leaves", "code", "rest"),
    [
        (None, Code.OK, 0),
        (c.Cancel(4, 1, 0, 1), Code.MARKET_UNCROSSING, 2_000),
        (c.Reduce(4, 1, 4_000, 0, 1), Code.MARKET_UNCROSSING, 2_000),
        (c.CancelAll(4), Code.OK, 0),
        (c.CancelAll(4, 1), Code.OK, 0),
        (a.Stop(0, 2, 4), Code.OK, 0),
    ],
)
def test_order_that_set_the_auction_price_cannot_avoid_its_fills(
    leaves: c.Command | None, code: Code, rest: int
) -> None:
    # Many one-lot orders stretch the uncrossing over several entries, leaving time to cancel.
    driver = VenueDriver(genesis(sweep_items_per_group=BUDGET))
    for number in (1, 2, 3, 4):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.Deposit(number, 10**12, number))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1, 1))
    driver.execute(life.AuctionCall(1))
    driver.execute(c.buy_yes(1, 1, 7_000, 1_000, 1))
    driver.execute(c.buy_no(2, 1, 4_000, 3_000, 1))
    driver.execute(c.buy_no(3, 1, 6_000, 1_000, 1))
    for number in range(2, 2 + 2 * BUDGET):
        driver.execute(c.buy_yes(4, 1, 9_900, 1, number))
        driver.execute(c.buy_no(3, 1, 9_900, 1, number))
    # Without a command, the order expires in the log entry after the opening.
    ends = driver.venue.stamp_ns + (10**18 if leaves else 5 * driver.step_ns // 2)
    driver.execute(c.PlaceWithTerms(4, 1, BUY_YES, 7_000, 5_000, 1, TimeInForce.GTD, ends))
    driver.execute(c.MarketOpen(1))
    if leaves:
        assert driver.try_execute(leaves)[0].code == code
    while driver.venue.work_pending:
        driver.apply_records([])
    driver.apply_records([])

    assert driver.state_of(1) == MarketState.OPEN
    assert driver.cash(1) == (10**12 - 1_000 * 7_000, 0)
    assert driver.cash(4) == (10**12 - (3_000 + 2 * BUDGET + rest) * 7_000, rest * 7_000)


@pytest.mark.parametrize("account", [1, 3])
def test_account_stopped_before_the_auction_price_is_set_does_not_trade(
    driver: VenueDriver, account: int
) -> None:
    """The auction waits for an earlier background job, and the kill switch is set meanwhile."""
    driver.apply_commands(
        [c.buy_yes(2, 1, 1_000, 1, 1_000 + number) for number in range(2 * BUDGET)]
    )
    driver.apply_commands([c.MarketOpen(1), a.Stop(0, 2, 2)])
    counts = uncrossed(driver, driver.try_execute(a.Stop(0, 2, account))[1])
    assert sum(counts) == 0
    assert driver.state_of(1) == MarketState.OPEN


def test_closing_a_market_stops_its_uncrossing(driver: VenueDriver) -> None:
    """The market can be settled only after its remaining orders are cancelled."""
    driver.execute(c.MarketOpen(1))
    _, applied = driver.try_execute(c.MarketClose(1))
    assert fills_of(applied) == 0
    reply, _ = driver.try_execute(c.MarketVoid(1))
    assert reply.code == Code.MARKET_SWEEPING
    while driver.venue.work_pending:
        driver.apply_records([])
    driver.execute(c.MarketVoid(1))
    check_conserved(driver)


def test_auction_price_becomes_the_reference_of_the_price_band(driver: VenueDriver) -> None:
    driver.execute(r.GuardsSet(1, 0, 500, 400, 80 * 10**9, 10**9))
    _, applied = driver.try_execute(c.MarketOpen(1))
    uncrossed(driver, applied)
    reply, _ = driver.try_execute(c.buy_yes(1, 1, 5_501, 1, 900))
    assert reply.code == Code.PRICE_OUTSIDE_BAND
    driver.execute(c.buy_yes(1, 1, 5_500, 1, 901))


def test_unfilled_market_orders_are_closed_before_the_auction_opens() -> None:
    """This takes several log entries. A venue restored in between emits the same events."""
    pair = VenuePair(genesis(rules_version=2, sweep_items_per_group=BUDGET))
    for _ in range(2):
        pair.open_account(AccountMode.NET, 10**9)
    pair.execute(c.EventCreate())
    pair.execute(c.MarketCreate(1, 100))
    pair.execute(life.AuctionCall(1))
    for number in range(1, ORDERS + 1):
        pair.execute(c.Place(1, 1, BUY_YES, 0, 1, number, TimeInForce.IOC))
    pair.execute(c.buy_no(2, 1, 5_000, 4, 1))
    _, applied = pair.engine.try_execute(c.MarketOpen(1))
    assert fills_of(applied) == 4
    counts = [closed(applied, CloseReason.IMMEDIATE)]
    twin = pair.engine.restored()
    while pair.engine.venue.work_pending:
        assert pair.engine.state_of(1) == MarketState.UNCROSSING
        applied = pair.engine.apply_records([])
        assert twin.apply_records([]).events == applied.events
        counts.append(closed(applied, CloseReason.IMMEDIATE))
    assert (sum(counts), max(counts) <= BUDGET) == (ORDERS - 4, True)
    assert pair.engine.state_of(1) == MarketState.OPEN
    assert (pair.engine.depth(1), pair.engine.public.queue(1)) == ({}, [])


@pytest.mark.parametrize(("rules", "expected"), [(1, 9_900), (2, 5_000)])
def test_indicative_price_equals_the_opening_price(rules: int, expected: int) -> None:
    """Rules 1 and 2 break ties between equally good prices differently."""
    pair = VenuePair(genesis(rules_version=rules))
    for _ in range(2):
        pair.open_account(AccountMode.NET, 10**9)
    pair.execute(c.EventCreate())
    pair.execute(c.MarketCreate(1, 100))
    pair.execute(c.MarketOpen(1))
    pair.execute(c.buy_yes(1, 1, 5_000, 1, 1))
    pair.execute(c.buy_no(2, 1, 5_000, 1, 1))
    pair.execute(c.MarketHalt(1))
    pair.execute(life.AuctionCall(1))
    pair.execute(c.buy_no(2, 1, 5_500, 10, 2))
    pair.execute(c.buy_yes(1, 1, 9_900, 11, 2))
    found = reads_of(pair.engine.venue).find(messages.CLEARING, 1, 0, 0, 1_000)
    assert found is not None
    _, applied = pair.engine.try_execute(c.MarketOpen(1))
    assert {fill.price for fill in applied.fills} == {expected}
    assert struct.unpack("<qqq", found.records) == (expected, 10, 1)


def test_auction_is_rejected_for_an_unnamed_outcome() -> None:
    driver = VenueDriver(genesis())
    driver.execute(c.EventCreate(exclusive=2))
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketCreate(1, name=b""))
    reply, _ = driver.try_execute(life.AuctionCall(2))
    assert reply.code == Code.OUTCOME_UNNAMED


sides = st.lists(st.tuples(st.integers(4_000, 4_040), st.integers(1, 5)), min_size=1, max_size=12)


@given(bids=sides, asks=sides, tick=st.sampled_from((1, 2, 5, 10)))
def test_auction_price_matches_an_exhaustive_search(
    bids: list[tuple[int, int]], asks: list[tuple[int, int]], tick: int
) -> None:
    account = Account(1, AccountMode.NET, bytes(20))
    market = Market(1, Event(1, 0, bytes(64)), tick, MarketRules(1, no_fees()), bytes(64))
    owner = Position(1, account, market)
    for number, (price, lots) in enumerate(bids):
        market.book.rest(Order(number, number, account, owner, BUY_YES, GTC, price, lots))
    for number, (price, lots) in enumerate(asks, 100):
        market.book.rest(Order(number, number, account, owner, BUY_NO, GTC, 10_000 - price, lots))
    found = find_auction_price(market, RULES_VERSION)
    low, high = min(price for price, _ in asks), max(price for price, _ in bids)
    if high < low:
        assert found is None
        return
    assert found is not None
    standing = {price for price, _ in bids + asks}
    tried = [price for price in range(low, high + 1) if price % tick == 0 or price in standing]
    outcomes = {price: outcome(bids, asks, price) for price in tried}
    most = max(lots for lots, _ in outcomes.values())
    least = min(abs(left) for lots, left in outcomes.values() if lots == most)
    good = [one for one in tried if outcomes[one] in ((most, least), (most, -least))]
    assert (found.lots, abs(int(found.imbalance))) == (most, least)
    assert (found.lots, found.imbalance) == outcomes[found.price]
    if all(outcomes[price][1] > 0 for price in good):
        assert found.price == good[-1]
    elif all(outcomes[price][1] < 0 for price in good):
        assert found.price == good[0]
    else:
        middle = (good[0] + good[-1]) // 2
        assert found.price == max(good[0], middle - middle % tick)


def outcome(
    bids: list[tuple[int, int]], asks: list[tuple[int, int]], price: int
) -> tuple[int, int]:
    """Return the lots that would trade at a price, and the excess demand."""
    demand = sum(lots for at, lots in bids if at >= price)
    supply = sum(lots for at, lots in asks if at <= price)
    return min(demand, supply), demand - supply


@pytest.mark.parametrize(("limit", "code"), [(1, Code.WOULD_CROSS), (2, Code.OK)])
def test_search_for_own_orders_counts_those_that_a_quote_replaces(limit: int, code: Code) -> None:
    pair = VenuePair(genesis(fills_per_order=limit))
    pair.open_account(AccountMode.NET, 10**12)
    pair.execute(c.EventCreate())
    pair.execute(c.MarketCreate(1, 1, 1_000, 100))
    pair.execute(life.AuctionCall(1))
    for number in (1, 2):
        pair.execute(c.buy_yes(1, 1, 1_000, SHARE, number))
    leg = o.Leg(1, BUY_NO, 1_000, SHARE, 3, old_client_order_id=2)
    assert pair.try_execute(o.Quote(1, (leg,))).code == code
    pair.check()
