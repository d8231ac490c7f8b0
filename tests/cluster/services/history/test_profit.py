"""Realized profit in worked examples, by average cost and by FIFO."""

from pathlib import Path

import pytest

from quorumbook.client.history.queries import History
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Convert, MergeOutcomes
from tests.support.history.exchange import ME, SHARE, USDC, Exchange

BUY_YES, SELL_YES, BUY_NO, SELL_NO = Intent


def usdc(amount: float) -> int:
    """Return USDC in micro-USDC."""
    return round(amount * USDC)


def profit(history: History, market: int = 1) -> float:
    """Return the realized profit of a market, in USDC."""
    (position,) = history.positions(ME, market=market)
    return position.profit / USDC


def gains(history: History) -> list[float]:
    """Return the gain of each disposal, in USDC, first in, first out."""
    return [one.gain / USDC for one in history.disposals(ME)]


def test_profit_of_a_round_trip_is_proceeds_minus_cost(tmp_path: Path) -> None:
    # 100 shares for 40, sold for 55: 15.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(SELL_YES, 100, 0.55)
    with exchange.history() as history:
        assert profit(history) == 15
        assert gains(history) == [15]


def test_partial_sale_realizes_different_profit_by_average_cost_and_fifo(tmp_path: Path) -> None:
    # 100 at 0.40 and 100 at 0.60 average 0.50, so selling 50 at 0.70 realizes 10. By FIFO the 50
    # cost 0.40, which realizes 15. The other 150 cost 75 on average, and are worth 105 at the last
    # price.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(BUY_YES, 100, 0.60)
    exchange.trade(SELL_YES, 50, 0.70)
    with exchange.history() as history:
        (position,) = history.positions(ME)
        assert position.profit == usdc(10)
        assert (position.yes, position.yes_cost) == (150 * SHARE, usdc(75))
        assert (position.value, position.unrealized) == (usdc(105), usdc(30))
        assert gains(history) == [15]


def test_fifo_splits_a_sale_across_two_purchases(tmp_path: Path) -> None:
    # 150 sold at 0.70: 100 x 0.30 of the first and 50 x 0.10 of the second purchase.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_NO, 100, 0.40)
    exchange.trade(BUY_NO, 100, 0.60)
    exchange.trade(SELL_NO, 150, 0.70)
    with exchange.history() as history:
        assert profit(history) == 30
        assert gains(history) == [30, 5]


def test_profit_includes_fees(tmp_path: Path) -> None:
    # 2% of p(1-p) for each share at 0.50: 0.50 for 100. Bought and sold at 0.50, that is -1.
    exchange = Exchange(tmp_path, taker_fee_bps=200)
    exchange.trade(BUY_YES, 100, 0.50)
    exchange.trade(SELL_YES, 100, 0.50)
    with exchange.history() as history:
        assert profit(history) == -1
        assert gains(history) == [-1]
        (standing,) = [one for one in history.leaders(by="fees") if one.account == ME]
        assert standing.fees == usdc(1)


def test_automatic_merge_of_yes_and_no_realizes_profit(tmp_path: Path) -> None:
    # YES at 0.40 and NO at 0.50 merge into 1: 100 x 0.10. Each side is credited with 0.50.
    exchange = Exchange(tmp_path, mode=AccountMode.NET)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(BUY_NO, 100, 0.50)
    with exchange.history() as history:
        assert profit(history) == 10
        assert gains(history) == [10, 0]


def test_split_gives_each_side_a_cost_of_one_half(tmp_path: Path) -> None:
    # 100 NO sold at 0.45 realize -5. Then YES wins: 100 - 50 = 50.
    exchange = Exchange(tmp_path)
    exchange.execute(c.Split(ME, 1, 100 * SHARE))
    exchange.trade(SELL_NO, 100, 0.45)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 10_000))
    with exchange.history() as history:
        assert profit(history) == 45
        assert gains(history) == [-5, 50]


def test_manual_merge_realizes_profit(tmp_path: Path) -> None:
    # 100 YES cost 30 and 40 NO cost 24. Merging 40 pairs pays 40 for a cost of 12 + 24.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.30)
    exchange.trade(BUY_NO, 40, 0.60)
    exchange.execute(c.Merge(ME, 1, 40 * SHARE))
    with exchange.history() as history:
        assert profit(history) == 4
        assert gains(history) == [8, -4]


@pytest.mark.parametrize(("price", "expected"), [(10_000, 60), (0, -40)])
def test_resolution_realizes_payout_minus_cost(tmp_path: Path, price: int, expected: int) -> None:
    # 100 YES for 40 are worth 100 or nothing.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, price))
    with exchange.history() as history:
        assert profit(history) == expected
        assert gains(history) == [expected]


def test_void_market_realizes_one_half_per_share(tmp_path: Path) -> None:
    # 100 YES bought for 40 realize 10, and 50 NO bought for 35 realize -10.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(BUY_NO, 50, 0.70)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketVoid(1))
    with exchange.history() as history:
        assert profit(history) == 0
        assert gains(history) == [10, -10]


def test_conversion_moves_the_cost_to_the_new_positions(tmp_path: Path) -> None:
    # 100 NO of A for 80 become 100 YES of B and of C, which have cost 40 each: no profit yet. Those
    # of B are sold at 0.30: -10. Those of C at 0.45: 5.
    exchange = Exchange(tmp_path, markets=3)
    exchange.trade(BUY_NO, 100, 0.80)
    exchange.execute(Convert(ME, 1, 100 * SHARE, (0,)))
    exchange.trade(SELL_YES, 100, 0.30, market=2)
    exchange.trade(SELL_YES, 100, 0.45, market=3)
    with exchange.history() as history:
        assert [profit(history, market) for market in (1, 2, 3)] == [0, -10, 5]
        assert gains(history) == [0, -10, 5]


def test_conversion_that_pays_cash_realizes_profit(tmp_path: Path) -> None:
    # 100 NO of A for 45 and of B for 50 convert to 100 in cash and YES of C at no cost. The profit
    # is 5, less a fee of 0.01 per share.
    exchange = Exchange(tmp_path, markets=3, conversion_fee_bps=100)
    exchange.trade(BUY_NO, 100, 0.45, market=1)
    exchange.trade(BUY_NO, 100, 0.50, market=2)
    exchange.execute(Convert(ME, 1, 100 * SHARE, (0, 1)))
    with exchange.history() as history:
        assert sum(profit(history, market) for market in (1, 2)) == 4
        assert sum(gains(history)) == 4
        (position,) = history.positions(ME, market=3)
        assert (position.yes, position.yes_cost) == (100 * SHARE, 0)


def test_merge_of_all_outcomes_realizes_profit(tmp_path: Path) -> None:
    # 100 YES of A, B and C for 20, 30 and 40 are 100 together: 10.
    exchange = Exchange(tmp_path, markets=3)
    for market, price in ((1, 0.20), (2, 0.30), (3, 0.40)):
        exchange.trade(BUY_YES, 100, price, market=market)
    exchange.execute(MergeOutcomes(ME, 1, 100 * SHARE))
    with exchange.history() as history:
        assert sum(one.profit for one in history.positions(ME)) == usdc(10)
        assert sum(one.gain for one in history.disposals(ME)) == usdc(10)


def test_sale_keeps_the_average_cost_and_a_later_purchase_changes_it(tmp_path: Path) -> None:
    # A sale leaves the average alone: 200 for 80, 100 sold at 0.50: 10; 100 more for 60. Then 200
    # have cost 100. Sold at 0.45 they bring 90: -10.
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 200, 0.40)
    exchange.trade(SELL_YES, 100, 0.50)
    exchange.trade(BUY_YES, 100, 0.60)
    exchange.trade(SELL_YES, 200, 0.45)
    with exchange.history() as history:
        assert profit(history) == 0
        assert gains(history) == [10, 5, -15]
