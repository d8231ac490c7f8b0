"""The recorder's work for one user or market does not grow with the others."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from typing import Any

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.services.history import writer as history_writer
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain import terms
from tests.benchmarks.stage import DEPOSIT_MICRO_USDC, Stage
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.history.venue_log import feeds_of

pytestmark = pytest.mark.integration
MANY = 60


class Recorded(Stage):
    """An engine with one account and many markets, whose events are recorded on request."""

    def __init__(self, database: Database) -> None:
        """Record the beginning."""
        self._events: list[bytes] = []
        super().__init__(1, MANY)
        self.writer = HistoryWriter(database)
        self.record()

    def apply(self, group: bytes) -> None:
        """Apply a log entry, and keep its events."""
        super().apply(group)
        self._events.append(self.venue.events)

    def record(self) -> None:
        """Execute the commands that were written, and record them in one transaction."""
        self.run()
        feeds = feeds_of(b"".join(self._events))
        self._events = []
        self.writer.write(feeds, dict.fromkeys(history_writer.FEEDS, self.venue.log_index))


@pytest.fixture
def database(address: str) -> Iterator[Database]:
    """Return a database of each kind."""
    with closing(open_database(address)) as opened:
        yield opened


def note_queries(database: Database, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return a list that gets each query from now on."""
    with database.transaction(read_only=True) as transaction:
        kind = type(transaction)
    queries = []

    def noting(ask: Callable[..., Any]) -> Callable[..., Any]:
        def noted(self: Any, statement: str, parameters: Sequence[object] = ()) -> Any:
            queries.append(statement)
            return ask(self, statement, parameters)

        return noted

    monkeypatch.setattr(kind, "rows", noting(kind.rows))
    if "rows_for_each" in vars(kind):  # The inherited one calls `rows`.
        monkeypatch.setattr(kind, "rows_for_each", noting(kind.rows_for_each))
    return queries


def test_new_users_need_no_query_when_memory_cannot_hold_all(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(history_writer, "KNOWN_MOST", 1)
    exchange = Recorded(database)
    queries = note_queries(database, monkeypatch)
    for account in range(2, MANY + 2):
        exchange.frames.account_open(terms.NET, account.to_bytes(20), account.to_bytes(32))
        exchange.frames.deposit(account, DEPOSIT_MICRO_USDC, account)
    exchange.record()
    assert not [one for one in queries if "history_balances" in one or "history_positions" in one]

    exchange.frames.deposit(MANY + 1, 5, MANY + 2)  # Its balance has left the memory.
    exchange.record()
    exchange.frames.deposit(2, 5, MANY + 3)
    exchange.record()
    for account in (2, MANY + 1):
        assert History(database).balance(account).cash == DEPOSIT_MICRO_USDC + 5


def test_books_of_many_markets_are_saved_with_two_queries(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(history_writer, "BOOKS_EVERY", 1)
    exchange = Recorded(database)
    queries = note_queries(database, monkeypatch)
    for price in (4_000, 4_100):
        queries.clear()
        for market in range(1, MANY + 1):
            exchange.frames.place(
                1, market, price + market, price, terms.BUY_YES, terms.GTC, market
            )
        exchange.record()
        assert sum("history_books" in one for one in queries) == 2
    assert History(database).book(MANY).bids == [(4_100, MANY), (4_000, MANY)]


def test_list_is_looked_up_by_index_in_a_table_that_was_empty_when_it_was_analyzed(
    postgresql: PostgresqlServer,
) -> None:
    query = (
        "SELECT (SELECT b FROM pairs WHERE a = v.column1) "  # noqa: S608 - only placeholders
        f"FROM (VALUES {', '.join(['(?)'] * 500)}) AS v"
    )
    scans = "SELECT seq_scan FROM pg_stat_xact_user_tables WHERE relname = 'pairs'"
    address, values = postgresql.create_database("old_plans"), [*range(500)]
    postgresql.sql(
        "old_plans",
        "SET ROLE tester",
        "CREATE TABLE pairs (a BIGINT PRIMARY KEY, b BIGINT)",
        "ANALYZE",
    )
    with closing(open_database(address)) as database, database.transaction() as transaction:
        for _ in range(20):  # Driver and server keep the plan of a frequent query.
            transaction.rows(query, values)
        transaction.insert("pairs", ("a", "b"), [(one, one) for one in range(5_000)])
        before = transaction.row(scans)
        assert transaction.rows(query, values) == [(one,) for one in values]
        assert transaction.row(scans) == before
