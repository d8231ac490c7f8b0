"""The largest numbers that the venue accepts. Compiled integers wrap, and Python's do not.

`make test` runs this file compiled and interpreted.
"""

from random import Random
from typing import Any

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode, EventKind, FeeShape, Intent, Scope
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import rules as r
from tests.support.engine.comparison import Sender, VenuePair, check_conserved
from tests.support.engine.venue_driver import genesis
from tests.support.reference_model.records import fee_of

HALF = MAX_SUPPLY // 2
PRICES = (1, 2, 4_999, 5_000, 5_001, 9_998, 9_999)
RATES = (0, 1, 999, 1_000)
I32_MAX = 2**31 - 1
I64_MAX = 2**63 - 1


def widest() -> Genesis:
    """Return a genesis with the highest limits on money and size."""
    return genesis(
        32_767,
        lots_per_order=MAX_LOTS,
        deposit_amount=MAX_SUPPLY,
        cancels_per_command=10_000,
        sweep_items_per_group=100_000,
    )


def rich_pair(taker_fee_bps: int, maker_fee_bps: int) -> tuple[VenuePair, Sender, Sender]:
    """Return a venue with one market and two HOLD accounts that own the maximum supply."""
    pair = VenuePair(widest())
    first = pair.open_account(AccountMode.HOLD, HALF)
    second = pair.open_account(AccountMode.HOLD, MAX_SUPPLY - HALF)
    pair.execute(c.EventCreate())
    pair.open_market(1, 1, taker_fee_bps, maker_fee_bps)
    return pair, first, second


@pytest.mark.parametrize("price", PRICES)
@pytest.mark.parametrize("bps", RATES)
def test_largest_orders_are_exact_at_every_price_and_fee(price: int, bps: int) -> None:
    """Locks, fills, fees and released funds match the reference model, for buyers and sellers."""
    pair, first, second = rich_pair(bps, 1_000 - bps)
    for account in (1, 2):
        pair.execute(c.Split(account, 1, MAX_LOTS))
    number = 0
    for maker in Intent:
        for taker in (Intent.BUY_YES, Intent.SELL_YES, Intent.BUY_NO, Intent.SELL_NO):
            for size in (MAX_LOTS, MAX_LOTS - 1, 1):
                number += 2
                for sender, intent, cid in ((first, maker, number), (second, taker, number + 1)):
                    own_price = price if intent in (1, 2) else 10_000 - price
                    pair.try_execute(
                        c.Place(sender.account, 1, intent, own_price, size, cid), sender
                    )
            pair.check()
            pair.try_execute(c.CancelAll(1), first)
            pair.try_execute(c.CancelAll(2), second)
    pair.check()
    assert pair.model.fills_made > 0


def test_fees_of_many_large_fills_add_up_exactly() -> None:
    """The fee is rounded once for the whole order, not once per fill."""
    random = Random(7)
    pair, first, second = rich_pair(1_000, 999)
    pair.try_execute(c.buy_yes(1, 1, 9_999, MAX_LOTS, 1), first)
    left, cid = MAX_LOTS, 1
    while left:
        cid += 1
        size = min(left, random.choice((1, 3, 10**7 + 1, 10**9 + 7)))
        assert (
            pair.try_execute(c.buy_no(2, 1, random.choice((1, 2)), size, cid), second).filled
            == size
        )
        left -= size
        pair.check()
    total = 999 * 9_999 * 1 * MAX_LOTS
    assert pair.engine.cash(1) == (HALF - 9_999 * MAX_LOTS - fee_of(total), 0)


@pytest.mark.parametrize("price", PRICES)
@pytest.mark.parametrize("rebate_bps", [1, 9_999, 10_000])
@pytest.mark.parametrize("cap", [0, 1, 10**13])
def test_flat_fees_caps_and_rebates_are_exact_at_their_limits(
    price: int, rebate_bps: int, cap: int
) -> None:
    pair, first, second = rich_pair(0, 0)
    rates = r.ScheduleCreate(1_000, 1_000, FeeShape.FLAT, rebate_bps, cap)
    pair.execute(r.ScheduleAssign(1, pair.execute(rates).result))
    cid = 0
    for sizes in ((MAX_LOTS,), (1, 7, 10**9 + 7, MAX_LOTS - 10**9 - 15)):
        cid += 1
        pair.try_execute(c.buy_yes(1, 1, price, MAX_LOTS, cid), first)
        for size in sizes:
            cid += 1
            pair.try_execute(c.buy_no(2, 1, 10_000 - price, size, cid), second)
            pair.check()
        pair.execute(r.FeeAccountName(2))
    pair.check()
    assert pair.model.fills_made == 5


@pytest.mark.parametrize("extreme", [I64_MAX, -I64_MAX - 1, MAX_SUPPLY + 1, -1])
def test_extreme_fee_schedule_values_are_rejected(extreme: int) -> None:
    pair, _, _ = rich_pair(0, 0)
    assert pair.try_execute(r.ScheduleCreate(cap=extreme)).code == Code.FEE_CAP_OUT_OF_RANGE
    for edge in (I32_MAX, -I32_MAX - 1, -1):
        assert pair.try_execute(r.ScheduleCreate(taker_bps=edge)).code == Code.FEE_OUT_OF_RANGE
        assert pair.try_execute(r.ScheduleCreate(rebate_bps=edge)).code == Code.REBATE_OUT_OF_RANGE
        assert pair.try_execute(r.ScheduleCreate(shape=edge)).code == Code.FEE_SHAPE_INVALID
        assert pair.try_execute(r.ScheduleAssign(1, edge)).code == Code.UNKNOWN_SCHEDULE
        assert pair.try_execute(r.FeeAccountName(edge)).code == Code.UNKNOWN_ACCOUNT
    assert pair.try_execute(r.ScheduleCreate(1_000, 1_000, 2, 10_000, MAX_SUPPLY)).code == Code.OK


def test_orders_can_lock_and_release_half_the_maximum_supply() -> None:
    # The orders go to the engine alone, in large log entries. One by one they take a minute.
    pair, first, _ = rich_pair(1_000, 1_000)
    engine = pair.engine
    codes = []
    for start in range(1, 10_001, 500):
        orders = [c.buy_yes(1, 1, 9_999, MAX_LOTS, cid) for cid in range(start, start + 500)]
        codes += [reply.code for reply in engine.apply_commands(orders, first.session).replies]
    placed = codes.count(Code.OK)
    assert set(codes[:placed]) == {Code.OK}
    assert set(codes[placed:]) == {Code.INSUFFICIENT_FUNDS}
    lock = 9_999 * MAX_LOTS + fee_of(1_000 * 25_000_000 * MAX_LOTS)
    assert placed == HALF // lock
    assert engine.cash(1) == (HALF - placed * lock, placed * lock)
    assert list(engine.depth(1).values()) == [placed * MAX_LOTS]
    check_conserved(engine)
    engine.try_execute(c.CancelAll(1), first.session)
    while engine.venue.work_pending:
        engine.execute(c.MarketOpen(1))
    assert engine.cash(1) == (HALF, 0)
    check_conserved(engine)


def test_price_level_with_a_thousand_largest_orders_does_not_overflow() -> None:
    pair, first, _ = rich_pair(0, 0)
    for cid in range(1, 1_001):
        pair.try_execute(c.buy_yes(1, 1, 1, MAX_LOTS, cid), first)
    assert list(pair.engine.depth(1).values()) == [1_000 * MAX_LOTS]
    pair.check()


def test_deposit_beyond_the_maximum_supply_is_rejected() -> None:
    pair = VenuePair(widest())
    pair.open_account(AccountMode.NET, MAX_SUPPLY - 1)
    for amount, code in (
        (MAX_SUPPLY, Code.SUPPLY_EXCEEDED),
        (2, Code.SUPPLY_EXCEEDED),
        (I64_MAX, Code.AMOUNT_OUT_OF_RANGE),
        (-I64_MAX - 1, Code.AMOUNT_OUT_OF_RANGE),
        (1, Code.OK),
    ):
        assert pair.try_execute(c.Deposit(1, amount, 2)).code == code
    assert pair.try_execute(c.Deposit(1, 1, 3)).code == Code.SUPPLY_EXCEEDED
    assert pair.engine.cash(1) == (MAX_SUPPLY, 0)


@pytest.mark.parametrize("extreme", [I64_MAX, -I64_MAX - 1, 2**32, 2**32 + 1, -(2**32), 2**48, -1])
def test_extreme_64_bit_fields_are_rejected(extreme: int) -> None:
    # Some of the values would look valid if they were truncated to 32 bits.
    pair, first, _ = rich_pair(0, 0)
    pair.execute(c.Configure(Limit.LOTS_PER_ORDER, 1_000))
    pair.execute(c.Configure(Limit.DEPOSIT_AMOUNT, 1_000))
    pair.execute(c.Split(1, 1, 10))
    pair.try_execute(c.buy_yes(1, 1, 5_000, 10, 1), first)
    for command in (
        c.buy_yes(1, 1, 5_000, extreme, 2),
        c.sell_yes(1, 1, 5_000, extreme, 2),
        c.Split(1, 1, extreme),
        c.Merge(1, 1, extreme),
        c.Reduce(1, 1, 1, order_id=extreme),
        c.Cancel(1, 1, order_id=extreme),
        c.Cancel(1, 1, client_order_id=extreme),
    ):
        assert pair.try_execute(command, first).code != Code.OK, command
    assert pair.try_execute(c.Deposit(1, extreme, 3)).code != Code.OK
    assert pair.try_execute(c.Deposit(1, 1, extreme)).code != Code.OK
    assert pair.try_execute(c.Configure(Limit.FEE_BPS, extreme)).code != Code.OK
    pair.check()


@pytest.mark.parametrize("extreme", [I32_MAX, -I32_MAX - 1, -1, 2**16 + 1])
def test_extreme_32_bit_fields_are_rejected(extreme: int) -> None:
    # One of the values would look valid if it were truncated to 16 bits.
    pair, _, _ = rich_pair(0, 0)
    for command in (
        c.buy_yes(extreme, 1, 5_000, 1, 2),
        c.buy_yes(1, extreme, 5_000, 1, 2),
        c.buy_yes(1, 1, extreme, 1, 2),
        c.Cancel(extreme, 1, 1),
        c.CancelAll(extreme),
        c.CancelAll(1, extreme),
        c.Redeem(extreme, 1),
        c.Redeem(1, extreme),
        c.Split(extreme, 1, 1),
        c.Split(1, extreme, 1),
        c.Deposit(extreme, 1, 3),
        c.MarketCreate(extreme),
        c.MarketCreate(1, extreme),
        c.MarketCreate(1, 1, extreme),
        c.MarketCreate(1, 1, 0, extreme),
        c.MarketHalt(extreme),
        c.MarketResolve(extreme, 1),
        c.Configure(extreme, 1),
    ):
        assert pair.try_execute(command).code != Code.OK, command
    pair.execute(c.MarketClose(1))
    assert pair.try_execute(c.MarketResolve(1, extreme)).code == Code.RESOLUTION_PRICE_OUT_OF_RANGE
    pair.check()


def test_event_of_an_unknown_kind_is_exclusive() -> None:
    pair = VenuePair()
    pair.execute(c.EventCreate(exclusive=7))
    record: Any = pair.engine.venue.event(1)
    assert record.kind == EventKind.EXCLUSIVE


def test_agent_allow_list_with_a_negative_entry_is_rejected() -> None:
    pair, _, _ = rich_pair(0, 0)
    for entry in (-1, -(2**31)):
        terms = a.AgentSet(1, b"bot".ljust(32, b"."), allowed=(1, entry))
        assert pair.try_execute(terms).code == Code.AGENT_TERMS_INVALID


@pytest.mark.parametrize("extreme", [0, 6, -1, 2**15 - 1, -(2**15), 256 + 1])
def test_invalid_intent_and_time_in_force_are_rejected(extreme: int) -> None:
    # One of the values would look valid if it were truncated to 8 bits.
    pair, first, _ = rich_pair(0, 0)
    assert pair.try_execute(c.Place(1, 1, extreme, 1, 1, 1), first).code == Code.INTENT_INVALID
    assert (
        pair.try_execute(c.Place(1, 1, 1, 1, 1, 1, extreme), first).code
        == Code.TIME_IN_FORCE_INVALID
    )


def test_ids_of_the_highest_shard_are_positive() -> None:
    pair, first, second = rich_pair(0, 0)
    reply = pair.try_execute(c.buy_yes(1, 1, 5_000, 1, I64_MAX), first)
    assert reply.result == (32_767 << 48) + 1 > 0
    pair.try_execute(c.buy_no(2, 1, 5_000, 1, 1), second)
    pair.check()  # The fill's id is compared, too.


def test_position_numbers_can_exceed_32_bits() -> None:
    pair, _, _ = rich_pair(0, 0)
    treasury: Any = pair.engine.venue.state.treasury
    treasury.positions = 2**32 - 1
    pair.execute(c.Split(1, 1, 5))

    restored = pair.engine.restored()
    assert restored.venue.state.treasury.positions == 2**32
    assert restored.checkpoint() == pair.engine.checkpoint()


def test_cancel_all_at_a_markets_closing_time_cancels_no_orders() -> None:
    """Regression from a property test: the close cancels the orders first."""
    pair, first, _ = rich_pair(0, 0)
    pair.execute(life.MarketTimes(1, 0, pair.engine.venue.stamp_ns + 3 * pair.engine.step_ns))
    pair.try_execute(c.buy_yes(1, 1, 5_000, 1, 1), first)
    assert pair.try_execute(c.CancelAll(1, 1), first).filled == 0
    pair.check()


def test_conversion_checks_the_position_limit_before_the_share_balance() -> None:
    pair, first, _ = rich_pair(0, 0)
    event = pair.execute(c.EventCreate(exclusive=1)).result
    for _ in range(3):
        pair.execute(c.MarketCreate(event))
    pair.execute(a.BoundsSet(Scope.ACCOUNT, 1, positions=1))
    assert pair.try_execute(life.Convert(1, event, 1, (0,)), first).code == Code.TOO_MANY_POSITIONS
