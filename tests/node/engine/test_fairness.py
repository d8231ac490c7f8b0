"""What one trader does without end holds nobody else up."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import (
    Intent,
    MarketState,
    OrderFlag,
    PauseLevel,
    PauseScope,
    Scope,
    TimeInForce,
)
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, genesis, key_of

BUDGET = 16
MAKERS = 1_000


def prepared(**limits: int) -> VenueDriver:
    """Return a venue with one open market and three funded accounts; the first has a group."""
    driver = VenueDriver(genesis(**limits))
    for number in (1, 2, 3):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.Deposit(number, 10**12, number))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketOpen(1))
    driver.execute(o.OrderGroupSet(1, 1, 10**6))
    return driver


@pytest.mark.parametrize(
    "all_over",
    [
        [c.CancelAll(1)],
        [c.CancelAll(1, 1)],
        [o.OrderGroupTrigger(1, 1), o.OrderGroupReset(1, 1)],
    ],
    ids=["everywhere", "in-a-market", "of-a-group"],
)
def test_a_sweep_ends_though_more_is_doomed_all_the_time(all_over: list[c.Command]) -> None:
    """Otherwise what another account has cancelled would keep its money locked."""
    driver = prepared(sweep_items_per_group=BUDGET, cancels_per_command=1)
    others = [c.buy_yes(2, 1, 3_000, 1, number) for number in range(1, 11)]
    driver.apply_commands(others)
    groups = 0
    while driver.cash(2)[1] > 0 and groups < 200:
        groups += 1
        names = range(100 * groups, 100 * groups + 2 * BUDGET)
        flood = [c.PlaceWithTerms(1, 1, Intent.BUY_YES, 1_000, 1, name, group=1) for name in names]
        also = [c.CancelAll(2)] if groups == 20 else []
        driver.apply_commands([*flood, *all_over, *also])
    assert 20 < groups < 100
    while driver.venue.work_pending:
        driver.apply_records([])
    assert driver.cash(1) == (10**12, 0)


def test_who_looks_at_very_many_orders_in_vain_waits_for_the_next_group() -> None:
    """So a cent in the books holds nobody up. Others go on, and its own cancels do."""
    driver = prepared()
    driver.apply_commands([c.buy_yes(2, 1, 3_000, 1, number) for number in range(1, MAKERS + 1)])
    in_vain = [must_fill(MAKERS + 1, name) for name in range(1, 7)]
    others = [must_fill(100, 2_001, account=2), must_fill(100, 9, account=3)]
    applied = driver.apply_commands([*in_vain, must_fill(1, 7), c.CancelAll(1, 1), *others])
    found = [*[Code.CANNOT_FILL] * 6, Code.RATE_EXCEEDED, Code.OK, Code.CANNOT_FILL, Code.OK]
    assert [reply.code for reply in applied.replies] == found
    assert applied.replies[6].result == 1
    driver.execute(must_fill(1, 7))


@pytest.mark.parametrize(("makers", "most"), [(3, 2_000), (4, 1_251), (50, 101)])
def test_many_short_looks_count_like_few_long_ones(makers: int, most: int) -> None:
    """Only commands that look at three orders or fewer take so little that nobody counts them."""
    driver = prepared()
    driver.apply_commands([c.buy_yes(2, 1, 3_000, 1, number) for number in range(1, makers + 1)])
    in_vain = [must_fill(makers + 1, name) for name in range(1, 2_001)]
    codes = [reply.code for reply in driver.apply_commands(in_vain).replies]
    assert codes == [Code.CANNOT_FILL] * most + [Code.RATE_EXCEEDED] * (2_000 - most)


@pytest.mark.parametrize("lots", [1, 2], ids=["that-fill", "that-find-too-little"])
def test_every_order_that_is_on_its_way_out_counts_for_who_meets_it(lots: int) -> None:
    """Six orders meet 901 others each, all but one of them cancelled; a seventh has to wait."""
    driver = prepared(cancels_per_command=1, open_orders_per_account=6_000)
    prices = range(3_000, 2_300, -100)
    for number, price in enumerate(prices[:6]):
        leave_behind(driver, 900 * number, price)
        driver.execute(c.buy_yes(3, 1, price, 1, number + 1))
    sales = [
        c.Place(1, 1, Intent.BUY_NO, 10_000 - price, lots, name, TimeInForce.IOC)
        for name, price in enumerate(prices, 1)
    ]
    _, *replies = driver.apply_commands([c.CancelAll(2), *sales]).replies
    assert [reply.code for reply in replies] == [*[Code.OK] * 6, Code.RATE_EXCEEDED]
    assert [reply.filled for reply in replies] == [1] * 6 + [0]


def test_who_meets_as_many_as_it_may_pays_for_all_of_them() -> None:
    """Here 900 each: six orders that do leave nothing for a seventh."""
    driver = prepared(cancels_per_command=1, open_orders_per_account=6_000, fills_per_order=900)
    for number in range(6):
        leave_behind(driver, 900 * number, 3_000)
    sales = [c.Place(1, 1, Intent.BUY_NO, 7_000, 1, name, TimeInForce.IOC) for name in range(1, 8)]
    _, *replies = driver.apply_commands([c.CancelAll(2), *sales]).replies
    assert [reply.code for reply in replies] == [*[Code.OK] * 6, Code.RATE_EXCEEDED]


def test_a_post_only_order_looks_before_it_meets_them() -> None:
    """So it takes twice as much: of four that meet 900 each, the last has to wait."""
    driver = prepared(cancels_per_command=1, open_orders_per_account=6_000)
    prices = (3_000, 2_900, 2_800, 2_700)
    for number, price in enumerate(prices):
        leave_behind(driver, 900 * number, price)
    asks = [
        c.Place(1, 1, Intent.BUY_NO, 10_000 - price, 1, name, TimeInForce.POST_ONLY)
        for name, price in enumerate(prices, 1)
    ]
    _, *replies = driver.apply_commands([c.CancelAll(2), *asks]).replies
    assert [reply.code for reply in replies] == [*[Code.OK] * 3, Code.RATE_EXCEEDED]


def test_a_cancel_of_a_whole_event_waits_for_the_next_group() -> None:
    """Once its owner has caused too much: it may go through hundreds of positions."""
    driver = prepared()
    driver.apply_commands([c.buy_yes(2, 1, 3_000, 1, number) for number in range(1, MAKERS + 1)])
    driver.execute(c.buy_yes(1, 1, 2_000, 1, 99))
    in_vain = [must_fill(MAKERS + 1, name) for name in range(1, 7)]
    *_, event, all_over = driver.apply_commands(
        [*in_vain, c.CancelAll(1, event=1), c.CancelAll(1)]
    ).replies
    assert (event.code, event.result) == (Code.RATE_EXCEEDED, 1)
    assert (all_over.code, all_over.filled) == (Code.OK, 0)
    driver.apply_records([])
    assert driver.cash(1) == (10**12, 0)


def test_a_pause_takes_along_so_many_orders_a_group() -> None:
    """Also where all are of one account, in one market."""
    driver = prepared(sweep_items_per_group=BUDGET)
    flags = OrderFlag.CANCEL_ON_PAUSE
    driver.apply_commands(
        [
            c.PlaceWithTerms(1, 1, Intent.BUY_YES, 3_000, 1, name, flags=flags)
            for name in range(1, 3 * BUDGET)
        ]
    )
    driver.execute(life.Pause(PauseScope.MARKET, 1, PauseLevel.CANCEL_ONLY))
    groups = 1
    while driver.venue.work_pending:
        driver.apply_records([])
        groups += 1
    assert 3 <= groups <= 4
    assert driver.cash(1) == (10**12, 0)


def test_a_word_that_keeps_orders_alive_never_waits() -> None:
    """Else all of them would go."""
    driver = prepared()
    driver.apply_commands([c.buy_yes(2, 1, 3_000, 1, number) for number in range(1, MAKERS + 1)])
    in_vain = [must_fill(MAKERS + 1, name) for name in range(1, 7)]
    applied = driver.apply_commands(
        [*in_vain, a.DeadlineSet(1, driver.venue.stamp_ns + 60 * SECOND_NS)]
    )
    assert applied.replies[-1].code == Code.OK


def test_very_many_called_markets_open_together() -> None:
    """None waits for the others."""
    driver = prepared()
    driver.apply_commands([c.EventCreate() for _ in range(10)])
    driver.apply_commands([c.MarketCreate(2 + number // 110) for number in range(1_100)])
    markets = range(2, 1_102)
    driver.apply_commands([life.AuctionCall(market) for market in markets])
    driver.apply_commands([c.MarketOpen(market) for market in markets])
    groups = 0
    while driver.venue.work_pending:
        driver.apply_records([])
        groups += 1
    assert {driver.state_of(market) for market in markets} == {MarketState.OPEN}
    assert groups < 10


def test_a_call_waits_for_what_a_pause_takes_along() -> None:
    """It opens when that is through, and all trade."""
    driver = prepared(sweep_items_per_group=BUDGET)
    driver.apply_commands([c.MarketHalt(1), life.AuctionCall(1)])
    driver.apply_commands([c.buy_yes(1, 1, 6_000, 1, 1), c.buy_no(2, 1, 6_000, 1, 1)])
    pause = life.Pause(PauseScope.ACCOUNT, 3, PauseLevel.CANCEL_ONLY)
    applied = [driver.apply_commands([c.MarketOpen(1), pause])]
    while driver.venue.work_pending:
        applied.append(driver.apply_records([]))
    assert sum(len(one.fills) for one in applied) == 1


def test_a_call_waits_for_a_thousand_log_entries_at_most() -> None:
    """Whoever always has something that may be of it, and lets it last, keeps it shut no longer.

    But for what is ahead of it by then.
    """
    driver = prepared(sweep_items_per_group=BUDGET, cancels_per_command=1)
    driver.apply_commands(
        [c.MarketCreate(1), c.MarketOpen(2), c.MarketHalt(1), life.AuctionCall(1)]
    )
    levels = (PauseLevel.CANCEL_ONLY, PauseLevel.NONE)
    pauses = [life.Pause(PauseScope.MARKET, 2, level) for level in levels]
    driver.apply_commands([c.buy_yes(2, 2, 3_000, 1, 10**6 + name) for name in range(8 * BUDGET)])
    groups = 0
    while groups == 0 or (driver.state_of(1) != MarketState.OPEN and groups < 3_000):
        names = range(BUDGET * groups + 1, BUDGET * (groups + 1) + 1)
        flood = [c.buy_yes(2, 2, 3_000, 1, name) for name in names]
        lasts = [c.CancelAll(2, 2)] if groups % 8 == 0 else []
        opens = [c.MarketOpen(1)] if groups == 0 else []
        driver.apply_commands([*flood, *lasts, *pauses, *opens])
        groups += 1
    assert 1_000 < groups < 2_000


def test_very_many_cancels_of_a_group_leave_the_rest_to_the_sweep() -> None:
    """All is over at once all the same."""
    driver = prepared(cancels_per_command=1_000, sweep_items_per_group=BUDGET)
    for first in range(1, 7_001, 1_000):
        driver.apply_commands(
            [c.buy_yes(1, 1, 3_000, 1, name) for name in range(first, first + 1_000)]
        )
    applied = driver.apply_commands([c.CancelAll(1, 1)] * 7)
    assert sum(reply.filled for reply in applied.replies) == 6_000
    assert driver.try_execute(must_fill(1, 1, account=3))[0].code == Code.CANNOT_FILL


def test_nothing_that_is_cancelled_while_a_sweep_goes_on_is_forgotten() -> None:
    """That closes what was over when it began; another one follows."""
    driver = prepared(cancels_per_command=1, sweep_items_per_group=BUDGET)
    driver.apply_commands([c.buy_yes(1, 1, 3_000, 1, name) for name in range(1, 3 * BUDGET)])
    driver.execute(c.CancelAll(1))
    driver.apply_commands([c.buy_yes(1, 1, 3_000, 1, name) for name in range(100, 110)])
    driver.execute(c.CancelAll(1, 1))
    while driver.venue.work_pending:
        driver.apply_records([])
    assert driver.cash(1) == (10**12, 0)


def test_a_call_waits_for_what_is_cancelled_in_its_market() -> None:
    """Also where that comes behind the word that ends the call."""
    driver = prepared(cancels_per_command=1, sweep_items_per_group=BUDGET)
    driver.apply_commands([c.MarketHalt(1), life.AuctionCall(1)])
    driver.apply_commands([c.buy_yes(1, 1, 6_000, 1, name) for name in range(1, 3 * BUDGET)])
    driver.apply_commands([c.buy_no(2, 1, 6_000, 1, name) for name in range(1, 3 * BUDGET)])
    applied = [driver.apply_commands([c.MarketOpen(1), c.CancelAll(1, 1)])]
    while driver.venue.work_pending:
        applied.append(driver.apply_records([]))
    assert driver.state_of(1) == MarketState.OPEN
    assert sum(len(one.fills) for one in applied) == 0


def test_an_owner_is_stopped_until_its_subaccounts_orders_are_closed() -> None:
    """Also when the stop finds its own orders on their way out."""
    driver = prepared(sweep_items_per_group=BUDGET, cancels_per_command=1)
    owner = driver.open_session(key_of(1))
    driver.execute(a.SubaccountOpen(1), owner)
    driver.execute(a.Transfer(1, 4, 10**11, 1), owner)
    driver.apply_commands([c.buy_yes(2, 1, 3_000, 1, name) for name in range(1, 3 * BUDGET)])
    driver.apply_commands([c.buy_yes(4, 1, 3_000, 1, name) for name in range(1, 3 * BUDGET)], owner)
    driver.execute(c.buy_yes(1, 1, 3_000, 1, 1), owner)
    driver.execute(a.OnDisconnect(1, Scope.ACCOUNT), owner)
    gone = c.record(0, a.SessionGone(owner, driver.next_sequence[owner]).frame(0))
    driver.apply_records(
        [driver.record(c.CancelAll(2)), gone, driver.record(a.Stop(0, Scope.ACCOUNT, 1))]
    )
    while driver.try_execute(a.StopLift(0, Scope.ACCOUNT, 1))[0].code == Code.STOP_SWEEPING:
        pass
    assert driver.cash(4) == (10**11, 0)


def leave_behind(driver: VenueDriver, known: int, price: int) -> None:
    """Place 900 bids of the second account, whose orders are `known` so far."""
    names = range(known + 1, known + 901)
    driver.apply_commands([c.buy_yes(2, 1, price, 1, name) for name in names])


def must_fill(lots: int, name: int, account: int = 1) -> c.Place:
    """Return a fill-or-kill order for NO."""
    return c.Place(account, 1, Intent.BUY_NO, 7_000, lots, name, TimeInForce.FOK)
