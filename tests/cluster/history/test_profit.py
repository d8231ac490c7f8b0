"""Profit, calculated by hand for each example: average cost, and first in, first out."""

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


def test_a_round_trip(tmp_path: Path) -> None:
    """100 shares for 40, sold for 55: 15."""
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(SELL_YES, 100, 0.55)
    with exchange.history() as history:
        assert profit(history) == 15
        assert gains(history) == [15]


def test_a_partial_sale(tmp_path: Path) -> None:
    """100 at 0.40 and 100 at 0.60 cost 0.50 on average; 50 sold at 0.70 bring 50 x 0.20 = 10.

    First in, first out they are of those at 0.40: 50 x 0.30 = 15. The other 150 have cost 75, and
    are worth 105 at the last price.
    """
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


def test_a_sale_of_shares_from_two_purchases(tmp_path: Path) -> None:
    """150 sold at 0.70: 100 x 0.30 of the first and 50 x 0.10 of the second purchase."""
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_NO, 100, 0.40)
    exchange.trade(BUY_NO, 100, 0.60)
    exchange.trade(SELL_NO, 150, 0.70)
    with exchange.history() as history:
        assert profit(history) == 30
        assert gains(history) == [30, 5]


def test_fees_are_part_of_it(tmp_path: Path) -> None:
    """2% of p(1-p) for each share at 0.50: 0.50 for 100. Bought and sold at 0.50, that is -1."""
    exchange = Exchange(tmp_path, taker_fee_bps=200)
    exchange.trade(BUY_YES, 100, 0.50)
    exchange.trade(SELL_YES, 100, 0.50)
    with exchange.history() as history:
        assert profit(history) == -1
        assert gains(history) == [-1]
        (standing,) = [one for one in history.leaders(by="fees") if one.account == ME]
        assert standing.fees == usdc(1)


def test_pairs_that_merge_by_themselves(tmp_path: Path) -> None:
    """YES for 0.40 and NO for 0.50 are 1 together: 100 x 0.10. Each half of a pair brings 0.50."""
    exchange = Exchange(tmp_path, mode=AccountMode.NET)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(BUY_NO, 100, 0.50)
    with exchange.history() as history:
        assert profit(history) == 10
        assert gains(history) == [10, 0]


def test_a_split_of_which_one_half_is_sold(tmp_path: Path) -> None:
    """Each half of a set has cost 0.50. 100 NO sold at 0.45: -5; then YES wins: 100 - 50 = 50."""
    exchange = Exchange(tmp_path)
    exchange.execute(c.Split(ME, 1, 100 * SHARE))
    exchange.trade(SELL_NO, 100, 0.45)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 10_000))
    with exchange.history() as history:
        assert profit(history) == 45
        assert gains(history) == [-5, 50]


def test_a_merge_on_request(tmp_path: Path) -> None:
    """100 YES for 30 and 40 NO for 24; 40 pairs bring 40, and have cost 12 and 24: 4."""
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.30)
    exchange.trade(BUY_NO, 40, 0.60)
    exchange.execute(c.Merge(ME, 1, 40 * SHARE))
    with exchange.history() as history:
        assert profit(history) == 4
        assert gains(history) == [8, -4]


@pytest.mark.parametrize(("price", "expected"), [(10_000, 60), (0, -40)])
def test_a_resolution(tmp_path: Path, price: int, expected: int) -> None:
    """100 YES for 40 are worth 100 or nothing."""
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, price))
    with exchange.history() as history:
        assert profit(history) == expected
        assert gains(history) == [expected]


def test_a_void_market(tmp_path: Path) -> None:
    """It pays 0.50 for every share: 100 YES for 40 and 50 NO for 35 bring 10 and -10."""
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 100, 0.40)
    exchange.trade(BUY_NO, 50, 0.70)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketVoid(1))
    with exchange.history() as history:
        assert profit(history) == 0
        assert gains(history) == [10, -10]


def test_a_conversion_moves_the_cost(tmp_path: Path) -> None:
    """100 NO of A for 80 become 100 YES of B and of C, which have cost 40 each: no profit yet.

    Those of B are sold at 0.30: -10. Those of C at 0.45: 5.
    """
    exchange = Exchange(tmp_path, markets=3)
    exchange.trade(BUY_NO, 100, 0.80)
    exchange.execute(Convert(ME, 1, 100 * SHARE, (0,)))
    exchange.trade(SELL_YES, 100, 0.30, market=2)
    exchange.trade(SELL_YES, 100, 0.45, market=3)
    with exchange.history() as history:
        assert [profit(history, market) for market in (1, 2, 3)] == [0, -10, 5]
        assert gains(history) == [0, -10, 5]


def test_a_conversion_that_pays(tmp_path: Path) -> None:
    """100 NO of A for 45 and of B for 50 bring 100 in cash, and YES of C for nothing: 5.

    The fee is 0.01 a share, so it is 4. C wins, and brings 100.
    """
    exchange = Exchange(tmp_path, markets=3, conversion_fee_bps=100)
    exchange.trade(BUY_NO, 100, 0.45, market=1)
    exchange.trade(BUY_NO, 100, 0.50, market=2)
    exchange.execute(Convert(ME, 1, 100 * SHARE, (0, 1)))
    with exchange.history() as history:
        assert sum(profit(history, market) for market in (1, 2)) == 4
        assert sum(gains(history)) == 4
        (position,) = history.positions(ME, market=3)
        assert (position.yes, position.yes_cost) == (100 * SHARE, 0)


def test_a_merge_of_all_outcomes(tmp_path: Path) -> None:
    """100 YES of A, B and C for 20, 30 and 40 are 100 together: 10."""
    exchange = Exchange(tmp_path, markets=3)
    for market, price in ((1, 0.20), (2, 0.30), (3, 0.40)):
        exchange.trade(BUY_YES, 100, price, market=market)
    exchange.execute(MergeOutcomes(ME, 1, 100 * SHARE))
    with exchange.history() as history:
        assert sum(one.profit for one in history.positions(ME)) == usdc(10)
        assert sum(one.gain for one in history.disposals(ME)) == usdc(10)


def test_a_dearer_purchase_after_a_sale(tmp_path: Path) -> None:
    """A sale leaves the average alone: 200 for 80, 100 sold at 0.50: 10; 100 more for 60.

    Then 200 have cost 100. Sold at 0.45 they bring 90: -10.
    """
    exchange = Exchange(tmp_path)
    exchange.trade(BUY_YES, 200, 0.40)
    exchange.trade(SELL_YES, 100, 0.50)
    exchange.trade(BUY_YES, 100, 0.60)
    exchange.trade(SELL_YES, 200, 0.45)
    with exchange.history() as history:
        assert profit(history) == 0
        assert gains(history) == [10, 5, -15]
