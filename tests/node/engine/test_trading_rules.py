"""Fee schedules, tick sizes, price bands and circuit breakers, also across restarts."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.records import (
    ORDER,
    ORDER_SCHEDULE,
    RULES,
    SCHEDULE,
    TREASURY,
    TREASURY_FEE_ACCOUNT,
    WATCH,
)
from quorumbook.node.domain.terms import AccountMode, CloseReason, Intent, MarketState, SelfTrade
from quorumbook.node.domain.units import LATEST_STAMP, MAX_LOTS, MAX_SPAN, MAX_SUPPLY
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.engine.comparison import VenuePair, check_conserved
from tests.support.engine.venue_driver import SECOND_NS, Applied, VenueDriver, genesis

BUDGET = 16
I32_MAX = 2**31 - 1
I64_MAX = 2**63 - 1


def prepared() -> VenueDriver:
    """Return a venue with an open market, two funded accounts and a work budget of 16 items."""
    pair = VenuePair(genesis(sweep_items_per_group=BUDGET))
    pair.open_account(AccountMode.NET, 10**12)
    pair.open_account(AccountMode.NET, 10**12)
    pair.execute(c.EventCreate())
    pair.open_market(1)
    return pair.engine


def closed(applied: Applied) -> int:
    """Return how many orders a log entry closed because their price is off the tick grid."""
    return sum(
        fact.kind == "closed" and fact.detail == CloseReason.OFF_GRID for fact in applied.facts
    )


def test_tick_size_change_cancels_a_limited_number_of_orders_per_log_entry() -> None:
    # 36 of 40 levels are off the new grid. A level that stays also counts as one item of work.
    driver = prepared()
    for number in range(1, 41):
        driver.execute(c.buy_yes(1, 1, 4_000 + number, 1, number))
    counts = [closed(driver.try_execute(r.GridSet(1, 10))[1])]
    while driver.venue.work_pending:
        twin = driver.restored()
        applied = driver.apply_records([])
        assert twin.apply_records([]) == applied
        assert twin.checkpoint() == driver.checkpoint()
        counts.append(closed(applied))
        check_conserved(driver)
    assert counts == [15, 14, 7]
    assert sorted(price for _, price in driver.depth(1)) == [4_010, 4_020, 4_030, 4_040]


def test_circuit_breaker_state_survives_a_restart() -> None:
    driver = prepared()
    driver.execute(r.GuardsSet(1, 0, 0, 500, 80 * SECOND_NS, 5 * SECOND_NS))
    for number, price in enumerate((5_000, 5_300, 5_600), start=1):
        driver.execute(c.buy_no(2, 1, 10_000 - price, 1, number))
    driver.execute(c.buy_yes(1, 1, 5_000, 1, 10))
    twins = [driver.restored()]
    for command in (c.buy_yes(1, 1, 5_300, 1, 11), c.buy_yes(1, 1, 5_600, 1, 12)):
        answers = driver.try_execute(command)
        assert all(twin.try_execute(command) == answers for twin in twins)
        twins.append(driver.restored())
    assert driver.state_of(1) == MarketState.HALTED
    assert driver.venue.next_due_ns == driver.venue.stamp_ns + 5 * SECOND_NS
    while driver.state_of(1) == MarketState.HALTED:
        applied = driver.apply_records([])
        assert all(twin.apply_records([]) == applied for twin in twins)
    assert all(twin.checkpoint() == driver.checkpoint() for twin in twins)


def test_fee_account_and_an_orders_fee_schedule_survive_a_restart() -> None:
    driver = prepared()
    driver.execute(
        r.ScheduleAssign(1, driver.execute(r.ScheduleCreate(1_000, 20, 2, 3_333)).result)
    )
    driver.execute(r.FeeAccountName(2))
    driver.execute(c.buy_yes(1, 1, 5_000, 10, 1))
    driver.execute(r.ScheduleAssign(1, driver.execute(r.ScheduleCreate()).result))
    twin = driver.restored()
    for command in (c.buy_no(2, 1, 5_000, 3, 2), c.buy_no(2, 1, 5_000, 7, 3)):
        assert twin.try_execute(command) == driver.try_execute(command)
    assert twin.checkpoint() == driver.checkpoint()


@pytest.mark.parametrize("kind", [SCHEDULE, RULES, WATCH])
def test_snapshot_without_schedule_rules_or_circuit_breaker_pages_is_refused(kind: int) -> None:
    driver = prepared()
    driver.execute(r.GuardsSet(1, 5_000, 100))
    driver.execute(r.FeeAccountName(1))
    driver.execute(c.buy_yes(1, 1, 5_000, 1, 1))
    pages = driver.checkpoint().values
    assert restore(driver.genesis, pages.items()) is not None
    kept = {key: value for key, value in pages.items() if int.from_bytes(key[:2], "big") != kind}
    with pytest.raises(SnapshotError):
        restore(driver.genesis, kept.items())


@pytest.mark.parametrize(
    ("kind", "offset"), [(ORDER, ORDER_SCHEDULE), (TREASURY, TREASURY_FEE_ACCOUNT), (WATCH, 0)]
)
def test_snapshot_with_dangling_reference_is_refused(kind: int, offset: int) -> None:
    driver = prepared()
    driver.execute(r.GuardsSet(1, 5_000, 100))
    driver.execute(r.FeeAccountName(1))
    driver.execute(c.buy_yes(1, 1, 5_000, 1, 1))
    pages = dict(driver.checkpoint().values)
    (key,) = [key for key in pages if int.from_bytes(key[:2], "big") == kind]
    page = pages[key]
    pages[key] = page[:offset] + (99).to_bytes(4, "little") + page[offset + 4 :]
    with pytest.raises(SnapshotError):
        restore(driver.genesis, pages.items())


def test_price_band_can_be_changed_and_removed_twice() -> None:
    """Changing the band keeps the reference price."""
    driver = prepared()
    driver.execute(r.GuardsSet(1))
    driver.execute(r.GuardsSet(1, 5_000, 100))
    driver.execute(r.GuardsSet(1, 0, 200))
    assert driver.try_execute(c.buy_yes(1, 1, 5_201, 1, 1))[0].code == Code.PRICE_OUTSIDE_BAND
    driver.execute(r.GuardsSet(1))
    driver.execute(r.GuardsSet(1))
    assert driver.try_execute(c.buy_yes(1, 1, 5_201, 1, 1))[0].code == Code.OK
    assert driver.restored().checkpoint() == driver.checkpoint()


@pytest.mark.parametrize("extreme", [I64_MAX, -I64_MAX - 1, 2**32, -1])
def test_extreme_tick_grid_and_circuit_breaker_values_are_rejected(extreme: int) -> None:
    pair = VenuePair(genesis(lots_per_order=MAX_LOTS))
    pair.execute(c.EventCreate())
    pair.open_market(1)
    if not 0 <= extreme <= MAX_LOTS:
        assert pair.try_execute(r.GridSet(1, 1, 0, 0, extreme)).code == Code.MINIMUM_OUT_OF_RANGE
    if not 0 <= extreme <= MAX_SUPPLY:
        assert pair.try_execute(r.GridSet(1, 1, 0, 0, 0, extreme)).code == Code.MINIMUM_OUT_OF_RANGE
    if not 1 <= extreme <= MAX_SPAN:
        for spans in ((extreme, 1), (8, extreme)):
            assert pair.try_execute(r.GuardsSet(1, 0, 0, 1, *spans)).code == Code.PAUSE_INVALID
    for edge in (I32_MAX, -I32_MAX - 1, -1):
        assert pair.try_execute(r.GridSet(1, edge)).code == Code.TICK_INVALID
        assert pair.try_execute(r.GridSet(1, 100, edge, 1)).code == Code.EDGE_INVALID
        assert pair.try_execute(r.GuardsSet(1, edge)).code == Code.REFERENCE_OUT_OF_RANGE
        assert pair.try_execute(r.GuardsSet(1, 0, edge)).code == Code.BAND_OUT_OF_RANGE
    assert pair.try_execute(r.GridSet(1, 100, 4_900, 50, MAX_LOTS, MAX_SUPPLY)).code == Code.OK


def test_reopening_time_does_not_overflow_at_the_largest_timestamp() -> None:
    driver = prepared()
    driver.execute(r.GuardsSet(1, 0, 0, 1, MAX_SPAN, MAX_SPAN))
    driver.execute(c.buy_no(2, 1, 5_000, 1, 1))
    driver.execute(c.buy_no(2, 1, 4_000, 1, 2))
    command = driver.record(c.buy_yes(1, 1, 6_000, 2, 3))
    driver.apply_group(c.group([command], I64_MAX))
    assert driver.state_of(1) == MarketState.HALTED
    assert driver.venue.next_due_ns == LATEST_STAMP + MAX_SPAN


def test_schedule_limit_rejects_new_schedules_but_not_existing_ones() -> None:
    driver = prepared()
    driver.execute(c.Configure(Limit.SCHEDULES, 2))
    assert driver.execute(r.ScheduleCreate(5)).result == 2
    assert driver.try_execute(r.ScheduleCreate(6))[0].code == Code.TOO_MANY_SCHEDULES
    assert driver.execute(r.ScheduleCreate(5)).result == 2


def preview_of_buy(driver: VenueDriver, self_trade: int) -> tuple[int, int, int]:
    """Preview account 1 buying 10 YES at 0.60. Return the code, filled lots and resting lots."""
    order = c.PlaceWithTerms(1, 1, Intent.BUY_YES, 6_000, 10, 99, self_trade=self_trade)
    before = driver.checkpoint()
    seen = driver.venue.preview(order.frame(1), 0, 1)
    assert driver.checkpoint() == before
    return seen.code, seen.filled, seen.rested


def test_preview_applies_each_self_trade_prevention_mode() -> None:
    # The book has 3 lots of another account, then an own order, then 4 more lots.
    driver = prepared()
    for account, price, lots, number in ((2, 5_000, 3, 1), (1, 4_900, 5, 2), (2, 4_800, 4, 3)):
        driver.execute(c.buy_no(account, 1, price, lots, number))
    assert preview_of_buy(driver, SelfTrade.CANCEL_RESTING) == (Code.OK, 7, 3)
    assert preview_of_buy(driver, SelfTrade.CANCEL_TAKER) == (Code.OK, 3, 0)
    assert preview_of_buy(driver, SelfTrade.CANCEL_BOTH) == (Code.OK, 3, 0)


def test_preview_stops_where_the_circuit_breaker_would_halt_the_market() -> None:
    driver = prepared()
    driver.execute(r.GuardsSet(1, 0, 0, 500, 80 * SECOND_NS, 5 * SECOND_NS))
    for number, price in enumerate((5_000, 4_800, 4_400), start=1):
        driver.execute(c.buy_no(2, 1, price, 2, number))
    assert preview_of_buy(driver, SelfTrade.CANCEL_RESTING) == (Code.OK, 4, 0)
    assert driver.execute(c.buy_yes(1, 1, 6_000, 10, 99)).filled == 4
    assert driver.state_of(1) == MarketState.HALTED


def test_reopening_markets_is_limited_per_log_entry() -> None:
    # Timers get 12 of the budget's 16 items. A quarter is reserved for background jobs.
    driver = prepared()
    for market in range(2, 21):
        driver.execute(c.MarketCreate(1))
        driver.execute(c.MarketOpen(market))
    for market in range(1, 21):
        driver.execute(r.GuardsSet(market, 0, 0, 1, 80 * SECOND_NS, 60 * SECOND_NS))
        driver.execute(c.buy_no(2, market, 5_000, 1, 10 * market))
        driver.execute(c.buy_no(2, market, 4_000, 1, 10 * market + 1))
    orders = [c.buy_yes(1, market, 6_000, 2, market) for market in range(1, 21)]
    assert {reply.filled for reply in driver.apply_commands(orders).replies} == {1}
    driver.step_ns = 61 * SECOND_NS
    opened = []
    while driver.venue.next_due_ns:
        driver.apply_records([])
        opened.append(sum(driver.state_of(n) == MarketState.OPEN for n in range(1, 21)))
    assert opened == [12, 20]


@pytest.mark.parametrize(
    "command",
    [
        r.ScheduleCreate(77),
        r.ScheduleAssign(1, 1),
        r.FeeAccountName(2),
        r.GridSet(1, 10),
        r.GuardsSet(1, 5_000, 100),
    ],
    ids=lambda command: type(command).__name__,
)
def test_checkpoint_after_a_rule_change_includes_all_changed_state(command: c.Command) -> None:
    """The checkpoint includes the sequence number of the feed that published the change."""
    driver = prepared()
    driver.checkpoint()
    driver.execute(command)
    assert driver.checkpoint() == driver.replayed().checkpoint()


def test_rejection_during_a_timed_halt_or_pause_includes_the_remaining_time() -> None:
    """This covers a circuit breaker and a leader change. A manual halt has no known end."""
    pair = VenuePair(genesis(resume_seconds=5))
    alice = pair.open_account(AccountMode.NET, 10**9)
    bob = pair.open_account(AccountMode.NET, 10**9)
    pair.execute(c.EventCreate())
    pair.open_market(1)
    pair.execute(r.GuardsSet(1, move=100, window_ns=80 * SECOND_NS, pause_ns=30 * SECOND_NS))
    for number, price in enumerate((5_000, 4_000), 1):
        pair.try_execute(c.Place(1, 1, Intent.BUY_YES, price, 1, number), alice)
    pair.try_execute(c.Place(2, 1, Intent.BUY_NO, 6_000, 2, 1), bob)
    halted = pair.try_execute(c.Place(1, 1, Intent.BUY_YES, 5_000, 1, 3), alice)
    pair.execute(c.MarketHalt(1))
    closed = pair.try_execute(c.Place(1, 1, Intent.BUY_YES, 5_000, 1, 3), alice)
    pair.execute(c.MarketOpen(1))
    pair.apply_leader_command(a.Resume(), 0)
    resumed = pair.try_execute(c.Place(1, 1, Intent.BUY_YES, 5_000, 1, 3), alice)

    assert (halted.code, halted.result) == (Code.MARKET_NOT_OPEN, 29 * SECOND_NS)
    assert (closed.code, closed.result) == (Code.MARKET_NOT_OPEN, 0)
    assert (resumed.code, resumed.result) == (Code.PAUSED_POST_ONLY, 4 * SECOND_NS)
