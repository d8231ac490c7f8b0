"""Since rules 10, a frozen vault pays short markets on time, and late long shots at their price."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import AUGMENTED, EXCLUSIVE
from quorumbook.node.engine.settlement.batch_payload import RESOLVE_WITHIN
from quorumbook.node.engine.settlement.fallback_prices import HANDED_BACK_MAX, PERIOD_NS, STEP
from tests.node.engine import test_parlays
from tests.node.engine.test_fallback_prices import (
    BOUND,
    HONEST,
    OTHERS,
    TRADES,
    WASHERS,
    Exchange,
    established,
    lose,
)
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import parlays as bets
from tests.support.commands.rules import RulesSet
from tests.support.commands.vault import BatchSign
from tests.support.engine.venue_driver import SECOND_NS


def date_after_closing(exchange: Exchange, *markets: int) -> int:
    """Let markets close in ten seconds; return the first pool's date, in seconds from now."""
    now = exchange.venue.stamp_ns // SECOND_NS
    exchange.apply_commands(life.MarketTimes(one, 0, (now + 10) * SECOND_NS) for one in markets)
    exchange.trade(HONEST, 5_000)
    exchange.published()
    assert exchange.vault is not None
    return exchange.vault.pools[1].resolve_by - now


@pytest.mark.parametrize(("rules", "date"), [(9, RESOLVE_WITHIN + 60), (NEWEST_RULES, 10)])
def test_market_that_closes_before_its_first_batch_has_its_real_date(rules: int, date: int) -> None:
    assert date_after_closing(Exchange(rules=rules), 1) == date


def test_placeholders_do_not_delay_an_event_whose_outcomes_have_closed() -> None:
    assert date_after_closing(Exchange(2, AUGMENTED, unnamed=2), 1, 2) == 10


def test_closed_outcome_gives_no_date_to_an_event_that_may_trade_for_ever() -> None:
    assert date_after_closing(Exchange(2, EXCLUSIVE), 1) > RESOLVE_WITHIN


@pytest.mark.parametrize("closed", [(1,), (1, 2)])
def test_parlay_has_a_real_date_once_all_its_legs_have_closed(closed: tuple[int, ...]) -> None:
    venue = test_parlays.Exchange(batch_seconds=60)
    venue.apply_group(c.group([], 1_000 * SECOND_NS))
    venue.report()
    venue.buy()
    venue.apply_commands(map(c.MarketClose, closed))
    venue.apply_group(c.group([], 1_100 * SECOND_NS))

    assert venue.vault is not None
    date = venue.vault.pools[bets.FIRST].resolve_by
    assert date == (1_000 if len(closed) == 2 else 1_100 + RESOLVE_WITHIN)


@pytest.mark.parametrize(
    ("rules", "paid"), [(9, [5_155, 2_268, 2_577]), (NEWEST_RULES, [5_000, 100, 4_900])]
)
def test_late_long_shot_pays_its_price_and_no_traded_outcome_gains(
    rules: int, paid: list[int]
) -> None:
    exchange = Exchange(3, EXCLUSIVE, rules=rules)
    exchange.trade(HONEST, 5_000)
    exchange.wait()
    exchange.trade(OTHERS, 100, market=2)

    assert exchange.paid() == paid


@pytest.mark.parametrize("is_final", [False, True])
def test_long_shot_pays_its_price_after_an_elimination(*, is_final: bool) -> None:
    exchange = Exchange(4, EXCLUSIVE)
    exchange.trade(HONEST, 2_500)
    exchange.trade(HONEST, 5_000, market=4)
    lose(exchange, 4, is_final=is_final)
    assert exchange.restored().checkpoint() == exchange.checkpoint()
    exchange.trade(OTHERS, 100, market=3)

    assert exchange.paid()[:3] == [5_000, 4_900, 100]


def test_only_the_first_trade_lowers_at_once_and_none_raises_at_once() -> None:
    exchange = established(4_000, untraded=3)
    exchange.trade(OTHERS, 1_000, market=2)
    exchange.trade(WASHERS, 1, 10**6, market=2)
    assert exchange.published() == {1: 4_000, 2: 1_000 - STEP, 3: 2_500, 4: 2_500}

    exchange.trade(WASHERS, 9_999, 10**6, market=3)
    assert 2_500 < exchange.published()[3] <= 2_500 + STEP


def test_last_untraded_outcome_lags_because_lowering_it_would_raise_the_others() -> None:
    exchange = established(1_000, untraded=2)
    exchange.trade(WASHERS, 1, 1, market=2)
    exchange.wait()
    exchange.trade(OTHERS, 1, 10**6, market=3)

    assert exchange.published() == {1: 1_000, 2: 1 + HANDED_BACK_MAX, 3: 8_499 - STEP}


@pytest.mark.parametrize(("favourite", "outcomes", "others"), [(5_000, 10, 100), (1_000, 20, 1)])
def test_last_long_shot_does_not_collect_the_surplus_of_all_others(
    favourite: int, outcomes: int, others: int
) -> None:
    exchange = established(favourite, untraded=outcomes - 1)
    for market in range(2, outcomes):
        exchange.trade(WASHERS, others, 1, market)
    exchange.trade(OTHERS, 100, market=outcomes)
    first_share = (10_000 - favourite) // (outcomes - 1)

    assert max(exchange.paid()[1:]) <= first_share + 100
    assert exchange.paid()[0] <= favourite + STEP


def test_last_outcome_keeps_the_surplus_if_it_trades_at_that_price() -> None:
    exchange = established(5_000, untraded=4)
    for market, price in ((2, 100), (3, 100), (4, 100), (5, 4_700)):
        exchange.trade(OTHERS, price, market=market)

    assert exchange.paid() == [5_000, 100, 100, 100, 4_700]


@pytest.mark.parametrize("is_final", [False, True])
@pytest.mark.parametrize("has_traded", [False, True])
@pytest.mark.parametrize("outcomes", [3, 10])
def test_wash_trades_before_a_loss_do_not_raise_the_favourite(
    outcomes: int, *, has_traded: bool, is_final: bool
) -> None:
    def favourite(washed: range) -> int:
        exchange = established(5_000, untraded=outcomes - 1)
        exchange.trade(OTHERS, 5_000)
        for market in washed:
            exchange.trade(WASHERS, 1, 1, market)
        if has_traded and washed:
            exchange.trade(WASHERS, 9_999, 1, outcomes)
        assert exchange.restored().checkpoint() == exchange.checkpoint()
        lose(exchange, outcomes, is_final=is_final)
        return exchange.paid()[0]

    assert favourite(range(2, outcomes)) == pytest.approx(favourite(range(0)), abs=STEP)


def test_surplus_of_a_loser_goes_to_untraded_outcomes_first() -> None:
    exchange = established(4_000, untraded=3)
    exchange.trade(OTHERS, 100, market=2)
    lose(exchange, 4, is_final=False)

    assert exchange.paid() == pytest.approx([5_000, 100, 4_900, 0], abs=15)


def test_long_shot_that_has_traded_for_hours_stays_one_when_its_rival_loses() -> None:
    exchange = established(5_000, untraded=2)
    for turn in range(10):
        exchange.trade(HONEST if turn % 2 else OTHERS, 100, market=2)
        exchange.wait()
    lose(exchange, 3, is_final=False)

    assert exchange.paid()[1] <= 200


def test_outcome_that_traded_before_fallback_prices_began_is_not_lowered_at_once() -> None:
    exchange = Exchange(3, EXCLUSIVE, rules=8)
    for market in (2, 3):
        exchange.trade(HONEST, 2_500, 10**5, market)
    exchange.published()
    exchange.execute(RulesSet(NEWEST_RULES))
    for session in exchange.replicas[:2]:
        exchange.execute(BatchSign(1, vault_version=3, vault_revision=3), session)
    exchange.trade(HONEST, 5_000)
    exchange.wait()
    exchange.trade(WASHERS, 1, 1, market=2)

    assert exchange.paid() == pytest.approx([5_000, 2_500, 2_500], abs=5)


def test_placeholders_take_the_surplus_only_of_the_last_named_outcome() -> None:
    exchange = Exchange(3, AUGMENTED, unnamed=2)
    exchange.trade(HONEST, 5_000)
    exchange.wait()
    exchange.trade(OTHERS, 100, market=2)
    assert exchange.paid() == [5_000, 100, 4_900, 0, 0]

    exchange.trade(OTHERS, 100, market=3)
    assert exchange.paid() == [5_000, 100, 100, 2_400, 2_400]


def test_outcome_that_has_lost_takes_no_surplus() -> None:
    exchange = established(2_000, untraded=3)
    lose(exchange, 4, is_final=False)
    before = exchange.paid()
    exchange.trade(WASHERS, 1, market=2)

    assert exchange.paid()[0] == pytest.approx(before[0], abs=1)


@given(attack=TRADES, is_burst=st.booleans(), unnamed=st.integers(0, 1))
def test_first_trades_move_no_established_price_beyond_the_bound(
    attack: list[Any], *, is_burst: bool, unnamed: int
) -> None:
    exchange = Exchange(5, AUGMENTED, unnamed)
    exchange.trade(HONEST, 1_000)
    exchange.trade(HONEST, 500, market=2)
    exchange.wait()
    for turn, (market, price, lots) in enumerate(attack):
        exchange.trade((3, 4 + turn % 2) if is_burst else WASHERS, price, lots, market)
        exchange.wait(100 * SECOND_NS if is_burst else PERIOD_NS)
        assert exchange.paid()[:2] == pytest.approx([1_000, 500], abs=BOUND)


@given(attack=TRADES, losers=st.lists(st.integers(3, 6), unique=True, max_size=2))
def test_first_trades_and_losses_leave_an_established_favourite_near_its_price_without_them(
    attack: list[Any], losers: list[int]
) -> None:
    def favourite(trades: list[Any]) -> int:
        exchange = established(5_000, untraded=5)
        exchange.trade(OTHERS, 5_000)
        for market, price, lots in trades:
            exchange.trade(WASHERS, price, lots, 1 + market)
        lose(exchange, *losers, is_final=False)
        return exchange.paid()[0]

    # A lowered outcome that loses leaves less to the favourite, which is what it has traded for.
    assert favourite(attack) <= favourite([]) + BOUND
