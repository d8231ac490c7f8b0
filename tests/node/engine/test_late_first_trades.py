"""Since rules 10, a frozen vault pays short markets on time, and late long shots at their price."""

from random import Random
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import AUGMENTED, EXCLUSIVE, Intent, SelfTrade
from quorumbook.node.engine.settlement.batch_payload import RESOLVE_WITHIN
from quorumbook.node.engine.settlement.fallback_prices import PERIOD_NS, STEP
from tests.node.engine import test_parlays
from tests.node.engine.test_fallback_prices import (
    BOUND,
    HONEST,
    ORDER_IDS,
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
from tests.support.commands.accounts import SubaccountOpen, Transfer
from tests.support.commands.rules import RulesSet
from tests.support.commands.staff import MarketsPropose, ResultsWithdraw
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


def test_halting_result_gives_a_market_without_a_close_its_date_until_it_is_withdrawn() -> None:
    exchange = Exchange()
    exchange.trade(HONEST, 5_000)
    exchange.execute(MarketsPropose(1, (1,)))
    exchange.published()
    assert exchange.vault.pools[1].resolve_by <= exchange.venue.stamp_ns // SECOND_NS

    exchange.execute(ResultsWithdraw(1))
    exchange.published()

    assert exchange.vault.pools[1].resolve_by > RESOLVE_WITHIN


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
    ("rules", "paid"), [(9, [5_155, 2_268, 2_577]), (NEWEST_RULES, [5_155, 104, 4_741])]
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

    assert exchange.paid()[2] == pytest.approx(100, abs=5)


def test_late_outcome_has_a_first_period_of_its_own_and_then_moves_by_steps() -> None:
    exchange = established(4_000, untraded=3)
    exchange.trade(WASHERS, 1, 1, market=2)
    exchange.trade(OTHERS, 1_000, 10**5, market=2)
    assert exchange.published()[2] == 1_000
    exchange.wait()
    exchange.trade(WASHERS, 9_999, 10**6, market=2)

    assert exchange.published()[2] == pytest.approx(1_000 + STEP, abs=1)
    assert exchange.restored().checkpoint() == exchange.checkpoint()


@pytest.mark.parametrize("last", [(4_700, 1_000), (9_999, 10**5)])
def test_no_traded_outcome_gains_from_the_first_trades_of_all_its_rivals(last) -> None:
    old, new = (established(5_000, untraded=4, rules=rules) for rules in (9, NEWEST_RULES))
    for exchange in (old, new):
        for market in (2, 3, 4):
            exchange.trade(WASHERS, 1, 1, market)
        exchange.trade(WASHERS, *last, market=5)

    assert new.paid() == old.paid()


def test_placeholders_take_the_surplus_only_of_the_last_named_outcome() -> None:
    exchange = Exchange(3, AUGMENTED, unnamed=2)
    exchange.trade(HONEST, 5_000)
    exchange.wait()
    exchange.trade(OTHERS, 100, market=2)
    assert exchange.paid()[3:] == [0, 0]

    exchange.trade(OTHERS, 100, market=3)
    assert exchange.paid()[1:3] == pytest.approx([100, 100], abs=5)


def test_late_long_shot_is_scaled_up_when_the_favourite_loses() -> None:
    exchange = established(9_000, untraded=2)
    exchange.trade(OTHERS, 500, market=2)
    lose(exchange, 1, is_final=False)

    assert exchange.paid()[1] >= 5_000 - 2 * STEP


@given(st.randoms(use_true_random=True))
def test_only_late_outcomes_differ_from_rules_9_and_only_towards_their_own_price(
    random: Random,
) -> None:
    """Each outcome has one price, and any of them trades, waits or loses, in any order."""
    old, new = (established(5_000, untraded=6, rules=rules) for rules in (9, NEWEST_RULES))
    prices = {market: random.choice((1, 100, 800, 4_000)) for market in range(2, 8)}
    alive, traded = [1, *prices], set[int]()
    for _ in range(25):
        market, pair = random.choice(alive), random.choice((HONEST, OTHERS, WASHERS))
        action, lots = random.random(), random.choice((1, 1_000))
        for exchange in (old, new):
            if action < 0.1 and market != 1:
                lose(exchange, market, is_final=False)
            elif action < 0.4:
                exchange.wait()
            else:
                exchange.trade(pair, prices.get(market, 5_000), lots, market)
        if action < 0.1 and market != 1:
            alive.remove(market)
        elif action >= 0.4:
            traded.add(market)
        for exchange in (old, new):
            exchange.wait()  # As an outage, it keeps the losses from becoming final.
        before, now = old.published(), new.published()
        assert (now[1], sum(now.values())) == (before[1], sum(before.values()))
        for late in traded.intersection(alive) - {1}:
            assert now[late] <= before[late]
            if len(alive) == 7:  # After a loss, its own price is scaled up too.
                assert now[late] <= prices[late] + STEP or len(traded - {1}) == 6
                assert now[late] >= min(before[late], prices[late] - STEP)
    assert new.restored().checkpoint() == new.checkpoint()


@pytest.mark.parametrize("is_spread", [False, True])
def test_nine_late_long_shots_pay_no_more_than_under_rules_9(*, is_spread: bool) -> None:
    old, new = (established(5_000, untraded=9, rules=rules) for rules in (9, NEWEST_RULES))
    for exchange in (old, new):
        for market in range(2, 11):
            exchange.trade(HONEST if market % 2 else OTHERS, 100, market=market)
            exchange.wait(PERIOD_NS if is_spread else 1)

    assert new.paid() == old.paid()


def test_fill_between_one_owners_accounts_leaves_an_outcome_untraded() -> None:
    exchange = Exchange(3, EXCLUSIVE)
    exchange.trade(HONEST, 5_000)
    subaccount = exchange.execute(SubaccountOpen(3)).result
    exchange.execute(Transfer(3, subaccount, 10**9, 1))
    allowed = SelfTrade.SAME_ACCOUNT_CANCEL_TAKER
    yes = c.Place(3, 2, Intent.BUY_YES, 100, 1, next(ORDER_IDS))
    no = c.PlaceWithTerms(subaccount, 2, Intent.BUY_NO, 9_900, 1, 1, self_trade=allowed)
    assert len(exchange.apply_commands([yes, no]).fills) == 1
    exchange.wait()
    exchange.trade(OTHERS, 100, market=2)

    assert exchange.published()[2] == 100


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
