"""Removing old events does not change the results of queries about later times."""

from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.records import EntryType, PastOrder
from quorumbook.client.history.statements import CARRIED_PURCHASES
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.history.exchange import MAKER, ME, USDC, Exchange
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration

DAY_NS = 86_400 * 10**9
FEBRUARY_NS = 31 * DAY_NS
"""February 1970: the tests' clock starts at the epoch."""


def answers(history: History, moments: list[int]) -> list[object]:
    """Return the books, positions and balances at these log indexes."""
    found: list[object] = []
    for index in moments:
        found.append(history.book(1, index))
        for account in (ME, MAKER):
            found += [history.positions(account, log_index=index)]
            found += [history.balance(account, log_index=index).cash]
    return found


def traded_for_two_months(address: str, folder: Path) -> Exchange:
    """Record a trade a day, and an order that rests from the first day on."""
    exchange = Exchange(folder, step_ns=DAY_NS)
    exchange.execute(c.Place(MAKER, 1, Intent.BUY_YES, 1_000, 700, 10**6))
    while exchange.driver.venue.stamp_ns < FEBRUARY_NS + 9 * DAY_NS:
        exchange.trade(Intent.BUY_NO, 1, 0.30)
    exchange.history(address).close()
    return exchange


def test_retention_can_remove_closed_orders_but_keeps_open_ones(
    address: str, tmp_path: Path
) -> None:
    traded_for_two_months(address, tmp_path)
    database = open_database(address)
    remove_before(database, FEBRUARY_NS, with_orders=True)
    with History(database) as history:
        open_order, *later = history.orders(MAKER, oldest_first=True).items
        assert (open_order.leaves, open_order.opened_ns < FEBRUARY_NS) == (700, True)
        assert later
        assert all(one.opened_ns >= FEBRUARY_NS for one in later)


def test_old_months_can_be_detached_as_tables_only_in_postgresql(
    address: str, tmp_path: Path
) -> None:
    traded_for_two_months(address, tmp_path)
    database = open_database(address)
    if database.kind == "sqlite":
        with pytest.raises(DeploymentError, match="no partitions"):
            remove_before(database, FEBRUARY_NS, detach=True)
    else:
        remove_before(database, FEBRUARY_NS, detach=True)
        with database.transaction(read_only=True) as transaction:
            kept = transaction.row("SELECT COUNT(*) FROM history_trades_1970_01")
            oldest = transaction.row("SELECT MIN(stamp_ns) FROM history_trades")
        assert kept is not None
        assert kept[0] > 5
        assert oldest is not None
        assert oldest[0] >= FEBRUARY_NS
    database.close()


def test_retention_keeps_later_query_results_and_refuses_earlier_queries(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, step_ns=DAY_NS)
    exchange.execute(c.Place(MAKER, 1, Intent.BUY_YES, 1_000, 700, 10**6))  # It rests all the time.
    exchange.trade(Intent.BUY_YES, 100, 0.40)
    while exchange.driver.venue.stamp_ns < FEBRUARY_NS - 4 * DAY_NS:
        exchange.trade(Intent.BUY_NO, 1, 0.30)
    for _ in range(5):
        exchange.trade(Intent.SELL_YES, 10, 0.50)
    history = exchange.history(address)
    last = exchange.driver.venue.log_index
    before = answers(history, [last - 5, last - 1, last])
    profit = [one.profit for one in history.positions(ME)]
    database = open_database(address)
    with pytest.raises(DeploymentError, match="whole months"):
        remove_before(database, FEBRUARY_NS + 1)
    with pytest.raises(DeploymentError, match="newest event"):
        remove_before(database, FEBRUARY_NS + 28 * DAY_NS)
    removed = remove_before(database, FEBRUARY_NS)
    assert 10 < removed < last - 5
    assert answers(history, [last - 5, last - 1, last]) == before
    with pytest.raises(DatabaseError, match="were removed"):
        history.book(1, removed - 1)
    with pytest.raises(DatabaseError, match="were removed"):
        history.balance(ME, at_ns=FEBRUARY_NS - 1)
    kinds = {one.kind for one in history.entries(ME, until_ns=FEBRUARY_NS + 1).items}
    assert kinds == {EntryType.BROUGHT_FORWARD}
    exchange.trade(Intent.SELL_YES, 50, 0.60)
    exchange.history(address).close()
    assert [one.profit for one in history.positions(ME)] == [profit[0] + 50 * 200_000]
    assert sum(one.lots for one in history.disposals(ME, since_ns=FEBRUARY_NS)) >= 5_000
    history.close()
    database.close()


def test_removal_waits_for_a_dump_without_blocking_the_recorder_or_readers(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    address, exchange = postgresql.create_database("removed_beside_a_dump"), Exchange(tmp_path)
    exchange.trade(Intent.BUY_YES, 5, 0.40)
    exchange.driver.step_ns = 20 * DAY_NS
    exchange.trade(Intent.BUY_YES, 5, 0.40)
    exchange.driver.step_ns = 10**9
    with (
        exchange.history(address) as history,
        closing(open_database(address)) as database,
        ExitStack() as dumping,
    ):
        dump = dumping.enter_context(database.transaction(read_only=True))
        dump.execute("LOCK history_trades, history_entries, history_log IN ACCESS SHARE MODE")
        fills_while_waiting = []

        def trade_and_end_the_dump() -> None:
            exchange.trade(Intent.BUY_YES, 1, 0.40)
            exchange.history(address).close()
            fills_while_waiting.append(len(history.fills(ME).items))
            dumping.close()

        remove_before(database, FEBRUARY_NS, on_wait=trade_and_end_the_dump)

        assert fills_while_waiting == [3]
        assert len(history.fills(ME).items) == 2
        assert history.positions(ME)[0].yes == history.positions(ME, at_ns=FOREVER_NS - 1)[0].yes


def test_closed_position_is_not_carried_forward_and_keeps_its_profit(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, markets=3)
    exchange.trade(Intent.BUY_YES, 10, 0.20, market=3)
    for market in (1, 2):
        exchange.trade(Intent.BUY_YES, 100, 0.40, market=market)
        exchange.trade(Intent.SELL_YES, 100, 0.50, market=market)
    with exchange.history(address) as history, closing(open_database(address)) as database:
        moments, before = list[int](), list[object]()
        for month_ns in (FEBRUARY_NS, FEBRUARY_NS + 28 * DAY_NS):
            exchange.driver.step_ns = month_ns + 1 - exchange.driver.venue.stamp_ns
            exchange.execute(c.Deposit(MAKER, 1, 3 + (month_ns > FEBRUARY_NS)))
            exchange.history(address).close()
            moments = [exchange.driver.venue.log_index]
            before = answers(history, moments)

            remove_before(database, month_ns)

            assert [(one.market, one.yes) for one in history.entries(ME).items] == [
                (0, 0),
                (3, 1_000),
            ]
            assert answers(history, moments) == before

        exchange.driver.step_ns = 10**9
        exchange.trade(Intent.BUY_YES, 100, 0.40)
        exchange.trade(Intent.SELL_YES, 100, 0.45)
        exchange.history(address).close()

        assert answers(history, moments) == before
        assert [total for _, total in history.profits(ME)] == [20 * USDC, 25 * USDC]
        assert [one.profit for one in history.positions(ME)] == [15 * USDC, 10 * USDC, 0]


def test_candles_begin_with_the_first_trade_after_it_was_removed(
    address: str, tmp_path: Path
) -> None:
    traded_for_two_months(address, tmp_path)
    with History.open(address) as history, closing(open_database(address)) as database:

        def chart() -> list[object]:
            candles = history.candles(1, DAY_NS, since_ns=0, until_ns=FEBRUARY_NS + DAY_NS)
            return [candles, history.first_trade_ns(1), history.last_trade(1, FEBRUARY_NS)]

        before = chart()
        remove_before(database, FEBRUARY_NS)

        assert chart() == before


def test_ended_orders_are_removed_in_several_steps(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.cluster.services.history.retention.ORDERS_AT_ONCE", 4)
    traded_for_two_months(address, tmp_path)
    with History.open(address) as history, closing(open_database(address)) as database:
        before = history.scan(PastOrder).items

        remove_before(database, FEBRUARY_NS, with_orders=True)

        kept = [one for one in before if one.opened_ns >= FEBRUARY_NS or one.leaves]
        assert history.scan(PastOrder).items == kept != before


def test_tax_report_knows_the_purchases_of_removed_months(address: str, tmp_path: Path) -> None:
    exchange = Exchange(tmp_path)
    for price in (0.10, 0.90, 0.30):
        exchange.trade(Intent.BUY_YES, 100, price)
    with exchange.history(address) as history, closing(open_database(address)) as database:
        for month_ns, gain in ((FEBRUARY_NS, 40), (FEBRUARY_NS + 28 * DAY_NS, -40)):
            exchange.driver.step_ns = month_ns + 1 - exchange.driver.venue.stamp_ns
            exchange.execute(c.Deposit(MAKER, 1, 3 + (month_ns > FEBRUARY_NS)))
            exchange.driver.step_ns = 10**9
            exchange.trade(Intent.SELL_YES, 100, 0.50)
            exchange.history(address).close()
            before = history.disposals(ME, since_ns=month_ns)

            remove_before(database, month_ns)

            assert history.disposals(ME, since_ns=month_ns) == before
            with pytest.raises(DatabaseError, match="were removed: begin on that day"):
                history.disposals(ME)
            assert [disposal.gain for disposal in before] == [gain * USDC]

        with database.transaction() as transaction:  # As after a removal by release 0.8.
            transaction.execute(f"DROP TABLE {CARRIED_PURCHASES}")
        with pytest.raises(DatabaseError, match="an earlier release has removed"):
            history.disposals(ME, since_ns=month_ns)


def test_removal_waits_for_the_payer_of_rewards(address: str, tmp_path: Path) -> None:
    traded_for_two_months(address, tmp_path)
    with closing(open_database(address)) as database:
        migrate(database)
        with database.transaction() as transaction:
            reward_terms.begin(transaction, FEBRUARY_NS - 2 * DAY_NS, bytes(20), 0)

        with pytest.raises(DeploymentError, match="rewards from 1970-01-30 on are not calculated"):
            remove_before(database, FEBRUARY_NS)
