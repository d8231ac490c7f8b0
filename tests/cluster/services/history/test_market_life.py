"""The history shows what was known at each moment from a market's first order to its payout."""

from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.candles import HOUR_NS
from quorumbook.client.history.database import open_database
from quorumbook.client.history.profits import read_daily_profits
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Dispute, Propose
from tests.support.history.exchange import MAKER, ME, SHARE, USDC, Exchange


def test_position_is_worth_what_was_known_after_each_command(tmp_path: Path) -> None:
    exchange = Exchange(tmp_path, markets=2)
    exchange.execute(c.Configure(Limit.CHALLENGE_SECONDS, 3_600))
    exchange.trade(Intent.BUY_YES, 100, 0.40)
    moments = [(exchange.driver.log[-1][0], 40)]
    for command, worth in (
        (c.Place(MAKER, 1, Intent.BUY_YES, 5_500, SHARE, 901), 55),
        (c.MarketClose(1), 40),
        (c.MarketClose(2), 40),
        (Propose(2, 10_000), 0),
        (Dispute(2), 40),
        (Propose(1, 10_000), 100),
    ):
        exchange.execute(command)
        moments.append((exchange.driver.log[-1][0], worth))
        assert [held.value for held in exchange.history().positions(ME)] == [worth * USDC]

    history = exchange.history()
    for log_index, worth in moments:
        (held,) = history.positions(ME, log_index=log_index)
        assert (held.value, held.unrealized) == (worth * USDC, (worth - 40) * USDC)
    (trade,) = history.trades(1).items
    for later_seconds, worth in ((0, 40), (1, 55), (2, 40)):
        (held,) = history.positions(ME, at_ns=trade.stamp_ns + later_seconds * 10**9)
        assert held.value == worth * USDC


@pytest.mark.parametrize(
    ("ending", "paid"),
    [(c.MarketResolve(1, 10_000), 100), (c.MarketResolve(1, 0), 0), (c.MarketVoid(1, 5_000), 50)],
)
def test_candles_end_at_the_close_and_the_profit_comes_on_the_day_of_the_payout(
    tmp_path: Path, ending: c.Command, paid: int
) -> None:
    exchange = Exchange(tmp_path, taker_fee_bps=100, step_ns=DAY_NS + HOUR_NS)
    exchange.trade(Intent.BUY_YES, 100, 0.40)
    exchange.execute(c.MarketClose(1))
    exchange.execute(ending)
    exchange.execute(c.Deposit(MAKER, USDC, 3))
    history = exchange.history()
    (trade,), closed_ns = history.trades(1).items, history.closing_times()[1]

    whole_life = {"since_ns": 0, "until_ns": closed_ns + 99 * DAY_NS}
    hours = [candle.start_ns // HOUR_NS for candle in history.candles(1, HOUR_NS, **whole_life)]
    assert hours == [*range(trade.stamp_ns // HOUR_NS, closed_ns // HOUR_NS + 1)]
    assert [at // HOUR_NS for at in history.closes(1, HOUR_NS, **whole_life).by_start] == hours
    assert history.candles(1, HOUR_NS, since_ns=closed_ns + HOUR_NS, until_ns=1 << 62) == []

    (disposal,), profit = history.disposals(ME), history.balance(ME).cash - 10_000 * USDC
    assert (disposal.proceeds, disposal.gain) == (paid * USDC, profit)
    assert (disposal.acquired_ns, disposal.disposed_ns > closed_ns) == (trade.stamp_ns, True)
    assert history.disposals(ME, until_ns=disposal.disposed_ns) == []
    with (
        closing(open_database(tmp_path / "history.db")) as database,
        database.transaction() as reading,
    ):
        by_days = read_daily_profits(reading, ME, 0)
    for course in (history.profits(ME), by_days):
        assert [total for _, total in course] == [0, profit]
        assert course[-1][0] // DAY_NS == disposal.disposed_ns // DAY_NS
