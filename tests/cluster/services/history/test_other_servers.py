"""Past months can be moved to other PostgreSQL servers. These tests run two servers."""

from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple, cast

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, DatabaseError, Transaction, open_database
from quorumbook.client.history.moved_months import READERS_MOST, local_since_ns
from quorumbook.client.history.own_trading import placing_times
from quorumbook.client.history.paging import all_items
from quorumbook.client.history.past_books import books_before
from quorumbook.client.history.records import EntryType, FillRecord, OrderState, PastOrder
from quorumbook.client.history.schema import PARTITIONED
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history import other_servers
from quorumbook.cluster.services.history.expiry import read_expiry, set_expiry
from quorumbook.cluster.services.history.other_servers import changing_months, move_before
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_retention import DAY_NS, FEBRUARY_NS, answers
from tests.support.commands import basic as c
from tests.support.history.exchange import MAKER, ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

_numbers = count(1)
MARCH_NS = FEBRUARY_NS + 28 * DAY_NS
_WAITING = (
    "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() "
    "AND state <> 'idle' AND backend_type = 'client backend' AND pid <> pg_backend_pid()"
)


class Servers(NamedTuple):
    """A database that knows two servers: `near` is its own, `far` another one."""

    address: str
    near: str
    far: str


@pytest.fixture(scope="module")
def other() -> Iterator[PostgresqlServer]:
    """Return a second server."""
    server = PostgresqlServer()
    try:
        server.start()
        yield server
    finally:
        server.remove()


@pytest.fixture
def servers(postgresql: PostgresqlServer, other: PostgresqlServer) -> Servers:
    """Return a database, with another one on each server for months of the past."""
    number = next(_numbers)
    address = postgresql.create_database(f"first_{number}")
    near = postgresql.create_database(f"near_{number}")
    far = other.create_database(f"far_{number}")
    postgresql.sql(
        f"first_{number}",
        *("CREATE EXTENSION postgres_fdw", "CREATE EXTENSION dblink"),
        *postgresql.foreign_server("near", f"near_{number}"),
        *other.foreign_server("far", f"far_{number}"),
    )
    return Servers(address, near, far)


def everything(history: History, moments: list[int]) -> list[object]:
    """Return the results of all history queries."""
    found = answers(history, moments)
    for account in (ME, MAKER):
        found += [history.fills(account), history.fills(account, until_ns=FEBRUARY_NS, limit=5)]
        found += [history.orders(account), history.entries(account, oldest_first=True)]
        found += [history.disposals(account), history.positions(account, at_ns=FEBRUARY_NS)]
    page = history.fills(ME, limit=30)
    found += [history.fills(ME, limit=30, cursor=page.cursor), history.trades(1)]
    found += [history.scan(FillRecord), history.scan(PastOrder)]
    return found


def tables(address: str) -> dict[str, int]:
    """Return the tables of a database with the number of their rows."""
    database = open_database(address)
    with database.transaction(read_only=True) as transaction:
        names = transaction.rows("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        found = {
            name: transaction.rows(f"SELECT COUNT(*) FROM {name}")[0][0]  # noqa: S608
            for (name,) in names
        }
    database.close()
    return found


def create_leftover(address: str, table: str) -> None:
    """Create the table that an interrupted move leaves."""
    database = open_database(address)
    with database.transaction() as transaction:
        transaction.execute(f"CREATE TABLE {table} (stamp_ns BIGINT)")
    database.close()


def plan(database: Database, statement: str) -> str:
    """Return how PostgreSQL would execute a query."""
    with database.transaction(read_only=True) as transaction:
        return "\n".join(row for (row,) in transaction.rows(f"EXPLAIN (VERBOSE) {statement}"))


def test_moving_past_months_to_other_servers_changes_no_query_result(
    servers: Servers, tmp_path: Path
) -> None:
    """Recording continues, and the moved months can be removed later."""
    exchange = Exchange(tmp_path, markets=2, step_ns=DAY_NS)
    exchange.execute(c.Place(MAKER, 1, Intent.BUY_YES, 1_000, 700, 10**6))  # It rests all the time.
    while exchange.driver.venue.stamp_ns < MARCH_NS + 3 * DAY_NS:
        exchange.trade(Intent.BUY_YES, 3, 0.40)
        exchange.trade(Intent.BUY_NO, 1, 0.30, market=2)
    history = exchange.history(servers.address)
    last = exchange.driver.venue.log_index
    moments = [12, 30, 50, last]
    before = everything(history, moments)
    database = open_database(servers.address)
    with pytest.raises(DeploymentError, match="no server 'nowhere'"):
        list(move_before(database, MARCH_NS, ["nowhere"]))
    with pytest.raises(DeploymentError, match="nothing is recorded after"):
        list(move_before(database, MARCH_NS + 31 * DAY_NS, ["near", "far"]))
    create_leftover(servers.far, "history_trades_1970_01")
    assert list(move_before(database, FEBRUARY_NS, ["far"])) == ["1970_01"]
    assert list(move_before(database, MARCH_NS, ["near", "far"])) == ["1970_02"]
    assert list(move_before(database, MARCH_NS, ["near", "far"])) == []
    assert everything(history, moments) == before
    assert tables(servers.far)["history_entries_1970_01"] > 10
    near, far = tables(servers.near), tables(servers.far)
    assert near["history_entries_1970_02"] + far["history_entries_1970_02"] > 10
    assert sum(near.values()) > 10

    exchange.trade(Intent.SELL_YES, 3, 0.50)
    exchange.history(servers.address).close()
    assert everything(history, moments[:-1])[: len(moments) - 1] == before[: len(moments) - 1]
    later = [last, last + 2]
    expected = answers(history, later)
    remove_before(database, MARCH_NS, with_orders=True)
    assert answers(history, later) == expected
    assert tables(servers.near) == tables(servers.far) == {}
    history.close()
    database.close()


@pytest.mark.parametrize(
    ("table", "key"), [("history_entries", "account"), ("history_trades", "market")]
)
def test_query_by_account_or_market_scans_only_one_server(
    servers: Servers, tmp_path: Path, table: str, key: str
) -> None:
    database = open_database(servers.address)
    HistoryWriter(database)
    with database.transaction() as transaction:  # As databases of earlier versions are.
        for name, columns in PARTITIONED.items():
            transaction.execute(f"ALTER TABLE {name} ADD PRIMARY KEY ({', '.join(columns)})")
    exchange = Exchange(tmp_path, step_ns=DAY_NS)
    while exchange.driver.venue.stamp_ns < MARCH_NS:
        exchange.trade(Intent.BUY_YES, 3, 0.40)
    exchange.history(servers.address).close()
    list(move_before(database, MARCH_NS, ["near", "far"]))
    period = f"stamp_ns >= {FEBRUARY_NS} AND stamp_ns < {MARCH_NS}"
    every = plan(database, f"SELECT * FROM {table} WHERE {period}")  # noqa: S608
    assert every.count("Foreign Scan") == every.count("Remote SQL") == 2
    one = plan(database, f"SELECT * FROM {table} WHERE {key} = 1 AND {period}")  # noqa: S608
    assert one.startswith("Foreign Scan")
    assert one.count("Scan") == one.count("Remote SQL") == 1
    assert f"({key} = 1)" in one
    database.close()


def test_today_is_recorded_and_read_while_the_server_of_january_is_down(
    servers: Servers, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.cluster.services.history.writer.BOOKS_EVERY", 1)
    exchange = Exchange(tmp_path, step_ns=DAY_NS)
    while exchange.driver.venue.stamp_ns < MARCH_NS:
        exchange.trade(Intent.BUY_YES, 3, 0.40)
        exchange.history(servers.address).close()
    with (
        exchange.history(servers.address) as history,
        closing(open_database(servers.address)) as db,
    ):
        lists: Any = ((history.fills, ME), (history.orders, ME), (history.trades, 1))
        before = [list(ask(key, limit=1_000).items) for ask, key in lists]
        assert list(move_before(db, FEBRUARY_NS, ["far"])) == ["1970_01"]
        for limit in range(1, len(before[0]) + 2):  # One page ends exactly where January does.
            assert [list(all_items(ask, key, limit=limit)) for ask, key in lists] == before

        with db.transaction() as transaction:
            transaction.execute("ALTER SERVER far OPTIONS (SET host '/nowhere')")
        exchange.trade(Intent.BUY_YES, 3, 0.40)
        exchange.history(servers.address).close()

        (order,) = history.orders(ME, limit=1).items
        assert order.order_id > before[1][0].order_id
        assert history.order(ME, order.order_id) == order
        assert history.fills(ME, limit=2).items[0].order_id == order.order_id
        assert history.trades(1, limit=2).items[1] == before[2][0]
        assert len(history.orders(ME, since_ns=order.opened_ns).items) == 1
        short = history.fills(ME, limit=1_000)
        assert min(one.stamp_ns for one in short.items) >= FEBRUARY_NS
        with pytest.raises(DatabaseError, match='server "far"'):
            history.fills(ME, cursor=short.cursor)


def with_january_to_move(servers: Servers, folder: Path) -> Exchange:
    """Record until March. Market 2 and an open order are from January, and market 1 goes on."""
    exchange = Exchange(folder, markets=2, step_ns=DAY_NS)
    exchange.execute(c.Place(MAKER, 1, Intent.BUY_YES, 1_000, 700, 10**6))
    exchange.trade(Intent.BUY_YES, 3, 0.25, market=2)
    while exchange.driver.venue.stamp_ns < MARCH_NS:
        exchange.trade(Intent.BUY_YES, 3, 0.40)
        exchange.history(servers.address).close()
    exchange.driver.step_ns = 10**9
    exchange.trade(Intent.SELL_YES, 1, 0.50)
    exchange.history(servers.address).close()
    return exchange


def about_today(history: History, database: Database, exchange: Exchange) -> dict[str, object]:
    """Return the answers that no moved month has a part in."""
    now_ns, index = exchange.driver.venue.stamp_ns, exchange.driver.venue.log_index
    day_ns = now_ns - DAY_NS
    (order,) = history.orders(ME, limit=1).items
    (resting,) = history.orders(MAKER, state=OrderState.OPEN).items
    (fill,) = history.fills_of(order, log_index=index).items
    with database.transaction(read_only=True) as transaction:
        times = placing_times(MAKER, [resting.order_id], transaction)
        books = [*books_before(transaction, 1, [day_ns])]
    return {
        "times and books": (times, books, history.book(1), history.book(2, index - 1)),
        "an order from January": history.order(MAKER, resting.order_id),
        "an order that was not placed": history.order(ME, order.order_id + 1),
        "by client ID": history.order_by_client_id(ME, order.client_order_id),
        "of any account": history.find_order(order.order_id),
        "a trade": [history.find_trade(fill.fill_id, market=one) for one in (0, 1)],
        "lists of today": [
            ask(key, since_ns=day_ns, oldest_first=oldest_first)
            for ask, key in cast(
                "Any", ((history.fills, ME), (history.orders, ME), (history.trades, 1))
            )
            for oldest_first in (False, True)
        ],
        "an export": [history.scan(one, since_ns=day_ns) for one in (FillRecord, PastOrder)],
        "its progress": history.last_key(FillRecord),
        "price changes": history.price_moves([1, 2], day_ns),
        "candles": [
            history.candles(market, width_ns, since_ns=since_ns, until_ns=now_ns - 10**9)
            for market in (1, 2)
            for width_ns, since_ns in ((DAY_NS, 0), (10**9, now_ns - 9 * 10**9))
        ],
        "a chart's ends": [history.first_trade_ns(1), history.last_trade(2)],
        "cash": history.balance(ME),
        "positions": [history.positions(ME), history.positions(ME, at_ns=now_ns)],
        "profit": history.profits(ME, since_ns=day_ns),
    }


def test_silent_server_of_january_stops_neither_recording_nor_questions_about_today(
    servers: Servers, other: PostgresqlServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = with_january_to_move(servers, tmp_path)
    with closing(open_database(servers.address)) as database:
        history = History(database)
        before, profit = about_today(history, database, exchange), history.profits(ME)
        assert list(move_before(database, FEBRUARY_NS, ["far"])) == ["1970_01"]
        assert history.profits(ME) == profit
        database.close()
        with other.silent():
            for _ in range(7):  # From the sixth time on, statements are prepared.
                assert about_today(history, database, exchange) == before

            set_expiry(database, DAY_NS)
            monkeypatch.setattr("quorumbook.cluster.services.history.writer.BOOKS_EVERY", 1)
            exchange.trade(Intent.BUY_YES, 2, 0.40)
            exchange.history(servers.address).close()
            assert read_expiry(database).expired_ns > FEBRUARY_NS

            # These would go on into January. Each leaves a process behind that waits for it.
            page, *again = (history.fills(ME) for _ in range(2 * READERS_MOST))
            assert (page.items[0].lots, bool(page.cursor)) == (200, True)
            assert again == [page] * len(again)
            assert history.profits(ME)[-1][1] == profit[-1][1] > 0
            with database.transaction() as transaction:
                ((version,),) = transaction.rows("SHOW server_version_num")
                ((waiting,),) = transaction.rows(_WAITING)
            assert waiting <= READERS_MOST
            if int(version) < 160_000:  # Later versions end such a process at its time limit.
                assert waiting == READERS_MOST
                with pytest.raises(DatabaseError, match="moved months are busy or do not answer"):
                    history.fills(ME, cursor=page.cursor)

        wait_until(lambda: not history.fills(ME).cursor)


def test_server_that_fails_at_the_end_of_a_move_changes_no_answer(
    servers: Servers, other: PostgresqlServer, tmp_path: Path
) -> None:
    exchange = with_january_to_move(servers, tmp_path)
    with closing(open_database(servers.address)) as database, ExitStack() as dumping:
        history, moments = History(database), [exchange.driver.venue.log_index]
        before = everything(history, moments)
        dump = dumping.enter_context(database.transaction(read_only=True))
        dump.execute("LOCK history_log IN ACCESS SHARE MODE")

        def fail_and_end_the_dump() -> None:
            other.kill()
            dumping.close()

        with pytest.raises(DatabaseError, match="could not establish connection"):
            list(move_before(database, FEBRUARY_NS, ["far"], fail_and_end_the_dump))
        with database.transaction() as transaction:
            assert local_since_ns(transaction) == FEBRUARY_NS  # That step needed no other server.
        other.start()
        database.close()

        assert everything(history, moments) == before
        assert list(move_before(database, FEBRUARY_NS, ["far"])) == ["1970_01"]
        assert tables(servers.far)["history_orders_1970_01"] > 10
        assert everything(history, moments) == before


def test_removal_of_a_moved_month_needs_no_other_server_while_the_recorder_waits(
    servers: Servers, other: PostgresqlServer, tmp_path: Path
) -> None:
    exchange = with_january_to_move(servers, tmp_path)
    with closing(open_database(servers.address)) as database, ExitStack() as dumping:
        history, moments = History(database), [exchange.driver.venue.log_index]
        list(move_before(database, FEBRUARY_NS, ["far"]))
        before = answers(history, moments)
        dump = dumping.enter_context(database.transaction(read_only=True))
        dump.execute("LOCK history_log IN ACCESS SHARE MODE")

        def fail_and_end_the_dump() -> None:
            other.kill()
            dumping.close()

        with pytest.raises(DatabaseError, match="could not establish connection"):
            remove_before(database, FEBRUARY_NS, on_wait=fail_and_end_the_dump)
        other.start()

        assert answers(history, moments) == before
        assert history.fills(ME, oldest_first=True).items[0].stamp_ns >= FEBRUARY_NS


def test_moved_orders_stay_readable_when_only_the_events_are_removed(
    servers: Servers, other: PostgresqlServer, tmp_path: Path
) -> None:
    with_january_to_move(servers, tmp_path)
    with closing(open_database(servers.address)) as database:
        history = History(database)
        orders, newest = history.scan(PastOrder).items, history.orders(ME, limit=2)
        list(move_before(database, FEBRUARY_NS, ["far"]))

        remove_before(database, FEBRUARY_NS)

        assert history.scan(PastOrder).items == orders
        assert history.order(ME, orders[0].order_id) == history.find_order(orders[0].order_id)
        assert history.order(ME, orders[0].order_id) == orders[0]
        with other.silent():
            assert history.orders(ME, limit=2) == newest


def test_move_puts_no_copy_in_place_that_a_removal_has_outdated(
    servers: Servers, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = with_january_to_move(servers, tmp_path)

    @contextmanager
    def after_a_removal(database: Database) -> Iterator[Transaction]:
        with database.transaction(read_only=True) as transaction:
            is_copied = transaction.has_table("history_entries_1970_02_new")
        if is_copied:
            remove_before(database, FEBRUARY_NS)
        with changing_months(database) as transaction:
            yield transaction

    with closing(open_database(servers.address)) as database:
        history, moments = History(database), [exchange.driver.venue.log_index]
        before = answers(history, moments)
        with monkeypatch.context() as patch:
            patch.setattr(other_servers, "changing_months", after_a_removal)
            with pytest.raises(DeploymentError, match="changed the months meanwhile"):
                list(move_before(database, MARCH_NS, ["far"]))

        assert list(move_before(database, MARCH_NS, ["far"])) == ["1970_02"]
        assert answers(history, moments) == before
        assert history.entries(ME, market=2).items[0].kind == EntryType.BROUGHT_FORWARD
