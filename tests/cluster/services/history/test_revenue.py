"""Revenue by day and by market agrees with the engine's own accounts."""

from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from quorumbook.client.history import History, profits
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.history.revenue import DAY_NS, TABLES
from quorumbook.cluster.services.history import writer
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.node.domain.terms import Intent
from tests.support.commands import accounts, lifecycle, rules
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of, key_of
from tests.support.history.exchange import MAKER, ME, Exchange

pytestmark = pytest.mark.integration

FEES = 3
WALLET = address_of(MAKER)


def with_fees(folder: Path) -> Exchange:
    """Return an exchange with two markets that have rebates, and four commands a day."""
    exchange = Exchange(folder, markets=2, conversion_fee_bps=77, step_ns=DAY_NS // 4)
    exchange.execute(c.AccountOpen(address_of(FEES), key_of(FEES)))
    terms = rules.ScheduleCreate(taker_bps=333, maker_bps=11, rebate_bps=2_500)
    schedule = exchange.driver.execute(terms).result
    for market in (1, 2):
        exchange.execute(rules.ScheduleAssign(market, schedule))
    return exchange


def trade(exchange: Exchange, rounds: int) -> None:
    for _ in range(rounds):
        exchange.trade(Intent.BUY_YES, 7, 0.37)
        exchange.trade(Intent.BUY_NO, 30, 0.61, market=2)
        exchange.trade(Intent.SELL_YES, 1, 0.5)


def test_net_revenue_is_what_the_fee_account_has_received(address: str, tmp_path: Path) -> None:
    exchange = with_fees(tmp_path)
    trade(exchange, 2)  # The treasury keeps these fees at first.
    with exchange.history(address) as history:
        assert history.revenue().total.net == exchange.driver.venue.state.treasury.fees > 0
    exchange.execute(rules.FeeAccountName(FEES))
    trade(exchange, 2)
    exchange.trade(Intent.BUY_NO, 1, 0.5)
    fee_account = exchange.driver.venue.state.account(FEES)
    assert fee_account is not None
    before = fee_account.cash_free
    exchange.execute(lifecycle.Convert(ME, 1, 100, (0, 1)))
    conversion_fee = fee_account.cash_free - before

    with exchange.history(address) as history:
        found = history.revenue(maker=WALLET)
        total = found.total
        assert total.net == found.credited == history.balance(FEES).cash
        assert total.net == fee_account.cash_free
        assert total.net == sum(one.net for _, one in found.days)
        assert total.net - sum(one.net for *_, one in found.markets) == conversion_fee > 0
        assert total.rebates > 0
        assert (total.lots, total.trades, total.users) == (4 * 3_800 + 100, 13, 1)
        profits = {one.market: one.profit for one in history.positions(MAKER)}
        assert {market: one.maker for market, *_, one in found.markets} == profits
        assert total.maker == sum(one.maker for _, one in found.days) == sum(profits.values())
        assert [market for market, *_ in history.revenue(limit=1).markets] == [2]
        day, figures = found.days[2]
        assert history.revenue(day + 1, day + 2, maker=WALLET).total == figures


def test_sums_that_an_older_recorder_has_left_out_are_computed(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = with_fees(tmp_path)
    exchange.execute(rules.FeeAccountName(FEES))
    trade(exchange, 2)
    exchange.history(address).close()
    trade(exchange, 2)
    with monkeypatch.context() as older:
        for name in ("add_entries", "mark_summed"):
            older.setattr(writer, name, lambda *_: None)
        older.setattr(profits, "ENTRIES_MOST", 0)
        with exchange.history(address) as history:
            for query in (history.revenue, partial(history.find_trade, 1)):
                with pytest.raises(DatabaseError, match="recorder"):
                    query()
            with pytest.raises(DatabaseError, match="recorder"):
                history.profits(ME)
    with exchange.history(tmp_path / "at once.db") as history:
        expected = history.revenue(maker=WALLET)
    with exchange.history(address) as history:
        assert history.revenue(maker=WALLET) == expected

    with closing(open_database(address)) as database, database.transaction() as transaction:
        for table in TABLES:
            transaction.execute(f"DELETE FROM {table}")  # noqa: S608
    with exchange.history(address) as history:
        assert history.revenue(maker=WALLET) == expected


def test_revenue_stays_when_old_events_are_removed(address: str, tmp_path: Path) -> None:
    exchange = with_fees(tmp_path)
    trade(exchange, 22)
    with exchange.history(address) as history:
        before = history.revenue(maker=WALLET)
    database = open_database(address)
    remove_before(database, 31 * DAY_NS)
    with History(database) as history:
        assert history.revenue(maker=WALLET) == before


def test_fee_of_a_withdrawal_leaves_the_owner_and_is_revenue(address: str, tmp_path: Path) -> None:
    exchange = with_fees(tmp_path)
    exchange.execute(rules.FeeAccountName(FEES))
    exchange.execute(accounts.WithdrawalTermsSet(minimum=0, fee=7))
    for answer in (accounts.WithdrawConfirm(1), accounts.WithdrawReject(2)):
        exchange.execute(accounts.WithdrawRequest(ME, 100))
        exchange.execute(answer)

    with exchange.history(address) as history:
        assert history.balance(ME).cash == exchange.driver.cash(ME)[0]
        assert history.revenue().total.net == history.balance(FEES).cash == 7
