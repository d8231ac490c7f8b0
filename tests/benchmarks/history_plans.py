"""How PostgreSQL answers the main questions about a large history, and how long it takes.

`python -m tests.benchmarks.history_plans [--rows N]` fills a server with N fills of accounts in a
year, and prints the time and the plan (EXPLAIN) of each question, then the size of the tables.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from typing import Any, ClassVar, Final

import click

from quorumbook.client.history import History
from quorumbook.client.history.candles import HOUR_NS
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.postgresql import PostgresqlDatabase, PostgresqlTransaction
from quorumbook.client.history.schema import ENTRY_COLUMNS, INDEXES, PARTITIONED, TRADE_COLUMNS
from quorumbook.cluster.history.partitions import Month, Partitions
from quorumbook.cluster.history.writer import HistoryWriter
from tests.support.history.postgresql_server import PostgresqlServer

ACCOUNTS: Final = 5_000
MARKETS: Final = 200
MARKETS_EACH: Final = 20
"""In which an account trades."""
YEAR_NS: Final = 365 * 24 * HOUR_NS
BEGIN_NS: Final = Month(1_767_225_600 * 10**9).begins_ns  # 2026-01-01
MIDDLE_NS: Final = BEGIN_NS + YEAR_NS // 2
TIMES: Final = 5


class ExplainedTransaction(PostgresqlTransaction):
    """Prints how the server executes each new query about a large table."""

    explained: ClassVar[set[str]] = set()

    def rows(self, statement: str, parameters: Sequence[object] = ()) -> list[Row]:
        """Return all rows of a query."""
        is_large = any(table in statement for table in (*PARTITIONED, "history_candles"))
        if is_large and statement not in self.explained:
            self.explained.add(statement)
            options = "ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF"
            for (line,) in super().rows(f"EXPLAIN ({options}) {statement}", parameters):
                if "(actual rows=" in line:  # Others are details, or were not executed.
                    click.echo(f"  {line}")
        return super().rows(statement, parameters)


class ExplainedDatabase(PostgresqlDatabase):
    """A database with such transactions."""

    def _transaction(self, connection: Any) -> Transaction:
        return ExplainedTransaction(connection)


QUESTIONS: Final[dict[str, Callable[[History], object]]] = {
    "an account's last 100 fills": lambda history: history.fills(7),
    "its fills in one market": lambda history: history.fills(7, market=55),
    "a market's last 100 fills": lambda history: history.trades(7),
    "a year of hourly candles": lambda history: history.candles(
        7, HOUR_NS, since_ns=BEGIN_NS, until_ns=BEGIN_NS + YEAR_NS
    ),
    "an account's 20 positions half a year ago": lambda history: history.positions(
        7, at_ns=MIDDLE_NS
    ),
}


@click.command()
@click.option("--rows", default=10_000_000, show_default=True)
def main(*, rows: int) -> None:
    """Fill a server, and ask."""
    server = PostgresqlServer()
    try:
        server.start()
        address = server.create_database("history")
        database = PostgresqlDatabase(address)
        HistoryWriter(database)
        with database.transaction() as transaction:
            fill(transaction, rows)
        with database.transaction() as transaction:
            transaction.execute("ANALYZE")
        explained = History(ExplainedDatabase(address))
        with History(database) as history:
            for name, ask in QUESTIONS.items():
                click.echo(f"\n{name}: {median_ms(ask, history):.1f} ms")
                ask(explained)
            say_sizes(database)
        explained.close()
    finally:
        server.remove()


def fill(transaction: Transaction, rows: int) -> None:
    """Insert fills in the order of time, and what else the questions read."""
    partitions = Partitions()
    for month in range(12):
        partitions.ensure(transaction, BEGIN_NS + month * YEAR_NS // 12 + 2 * 24 * HOUR_NS)
    transaction.execute("SET LOCAL maintenance_work_mem = '512MB'")
    transaction.execute("DROP INDEX history_entries_market")  # Faster than with it.
    step = YEAR_NS // rows
    account = f"((hashint8(i) & 1073741823) % {ACCOUNTS} + 1)"
    market = f"(({account} * 7 + i % {MARKETS_EACH}) % {MARKETS} + 1)"
    values = {
        "account": account,
        "stamp_ns": f"{BEGIN_NS} + i * {step}",
        "log_index": "i",
        "kind": "1",
        "market": market,
        "price": "1000 + i % 8000",
        "lots": "100",
        "fill_id": "i / 2",
    }
    for table, columns, every in (
        ("history_entries", ENTRY_COLUMNS, 1),
        ("history_trades", TRADE_COLUMNS, 2),
    ):
        chosen = ", ".join(values.get(name, "1") for name in columns)
        transaction.execute(
            f"INSERT INTO {table} SELECT {chosen} FROM generate_series(0, {rows - 1}, {every}) AS i"  # noqa: S608
        )
    owner, index = INDEXES["history_entries_market"]
    transaction.execute(f"CREATE INDEX history_entries_market ON {owner} {index}")
    transaction.execute(
        "INSERT INTO history_candles SELECT market, ?, stamp_ns - stamp_ns % ?, MIN(price), "
        "MAX(price), MIN(price), MAX(price), SUM(lots), SUM(price * lots), COUNT(*) "
        "FROM history_trades GROUP BY 1, 3",
        (HOUR_NS, HOUR_NS),
    )
    transaction.execute(
        "INSERT INTO history_positions SELECT account, market, 1, 1, 1, 1, 1, 1, 1 "
        "FROM history_entries GROUP BY 1, 2"
    )
    transaction.execute(
        "INSERT INTO history_streams SELECT feed, ?, 0, ?, ?, ? FROM generate_series(1, 3) AS feed",
        (rows, rows, rows, BEGIN_NS + rows * step),
    )


def median_ms(ask: Callable[[History], object], history: History) -> float:
    """Return how long a question takes once its pages are in memory."""
    taken = []
    for _ in range(TIMES):
        began = time.perf_counter()
        ask(history)
        taken.append(time.perf_counter() - began)
    return sorted(taken)[TIMES // 2] * 1e3


def say_sizes(database: PostgresqlDatabase) -> None:
    """Print the rows of the tables, and the bytes of each with its indexes."""
    with database.transaction(read_only=True) as transaction:
        for table in ("history_entries", "history_trades", "history_candles"):
            size, count = transaction.rows(
                "SELECT (SELECT SUM(pg_total_relation_size(oid)) FROM pg_class WHERE relkind = 'r' "  # noqa: S608
                f"AND starts_with(relname, ?)), (SELECT COUNT(*) FROM {table})",
                (table,),
            )[0]
            click.echo(f"\n{table}: {count:,} rows, {size // count} bytes each", nl=False)
    click.echo()


if __name__ == "__main__":
    main()
