"""What the questions of a market maker cost in PostgreSQL after a year, and what upkeep delays.

With `ARGS="--rows N"` as its size, it fills a server with a made-up year. It prints
the buffers and the time of each question. Then it removes a month, moves one, and makes a dump,
while fills are recorded and read. It fails if a route reads too much or a fill waits too long.
"""

import subprocess
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from typing import Final

import click

from quorumbook.client.history import History, all_items
from quorumbook.client.history.candles import Chart
from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.services.history.other_servers import move_before
from quorumbook.cluster.services.history.partitions import Month
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.cluster.services.markets.maker.report import read_report
from quorumbook.cluster.services.web.api.adapters.polymarket import data_activity, history_routes
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import Token
from quorumbook.cluster.services.web.api.routes import past_operations
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.terms import Intent
from quorumbook.node.engine.venue import Venue
from tests.support.history.exchange import ME, Exchange
from tests.support.history.made_up_past import END_NS, LASTING, MAKER, MadeUpPast
from tests.support.history.maker_questions import COUNTING, Question, buffers, questions
from tests.support.history.postgresql_server import PostgresqlServer, find_programs
from tests.support.history.venue_log import feeds_of

BUFFERS_MOST: Final = 10_000
DELAY_SECONDS_MOST: Final = 3.0
ROWS_A_FILL: Final = 8
"""About: four orders, two entries, a trade, and a share of the candles and payouts."""
COMMANDS: Final = ("maker report", "history positions", "history profit")
"""The beginnings of questions that no route asks."""
OPTIONS: Final = [*COUNTING, "-c", "shared_buffers=1GB", "-c", "max_wal_size=8GB"]
Work = Callable[[Database], object]


@click.command()
@click.option("--rows", default=20_000_000, show_default=True, help="In all tables, about.")
def main(*, rows: int) -> None:
    """Fill a server, ask, and do its upkeep."""
    past = MadeUpPast(fills_a_day=max(100, rows // ROWS_A_FILL // 365))
    server = PostgresqlServer()
    server.options += OPTIONS
    try:
        server.start()
        address = server.create_database("history")
        past.write(address, lambda table: click.echo(f"filling {table}"))
        server.sql("history", "VACUUM ANALYZE")
        most = most_buffers(server, address, past)
        delay = longest_delay(address, upkeep(server, "history", past.begin_ns))
    finally:
        server.remove()
    raise SystemExit(most > BUFFERS_MOST or delay > DELAY_SECONDS_MOST)


def most_buffers(server: PostgresqlServer, address: str, past: MadeUpPast) -> int:
    """Print what each question costs, and return the most buffers of a web request."""
    most = 0
    with closing(open_database(address)) as database:
        asked = questions(database, past) | longest_questions(database) | charts(database, past)
        for name, ask in asked.items():
            ask()  # A new connection reads the catalog.
            began = time.perf_counter()
            ask()
            taken_ms, count = (time.perf_counter() - began) * 1e3, buffers(server, ask)
            click.echo(f"{count:>9,} buffers {taken_ms:>8.1f} ms  {name}")
            most = most if name.startswith(COMMANDS) else max(most, count)
    click.echo(f"a web request reads at most {most:,} buffers")
    return most


def longest_questions(database: Database) -> dict[str, Question]:
    """Return those that routes put together from several queries, or that grow with the days."""
    history = History(database)

    def search(market: int) -> None:
        nothing = data_activity.Search(100, None, 0, 0, lambda _: False)
        entries = all_items(history.entries, MAKER, market=market)
        with suppress(Problem):
            nothing.take(map(data_activity._of_entry, entries), of_markets=bool(market))

    return {
        "profits of all time": partial(history.profits, MAKER),
        "Polymarket's activity, searched in vain": partial(search, 0),
        "Polymarket's activity in a market, searched in vain": partial(search, LASTING),
        "maker report": partial(read_report, database, MAKER.to_bytes(20), 30),
        "history positions": partial(history.positions, MAKER, with_closed=False),
        "history profit": partial(history.positions, MAKER),
    }


def charts(database: Database, past: MadeUpPast) -> dict[str, Question]:
    """Return the longest charts of one market, and charts of as many as a request may name."""
    history, end = History(database), END_NS // 10**9
    newest = past.last_market - 3 * past.markets_a_day
    most, day = past_operations.MARKETS_MAX, 86_400

    def candles(markets: Sequence[int], interval: str, count: int) -> Question:
        width_ns = past_operations._WIDTHS[interval] * 10**6
        chart = Chart(width_ns, max(0, END_NS - count * width_ns), END_NS)
        return partial(history.many_candles, dict.fromkeys(markets, chart))

    def prices(markets: Sequence[int], seconds: int) -> Question:
        periods = {
            one: history_routes._Period(end - seconds, end, seconds == end) for one in markets
        }
        tokens = [Token(one, is_yes=True) for one in markets]
        return partial(history_routes._read, history, tokens, periods, 60)

    def recent(count: int) -> list[int]:
        return [LASTING, *range(newest, newest - count + 1, -1)]

    def of_the_year(count: int) -> list[int]:
        return [*range(LASTING, newest, (newest - LASTING) // count)][:count]

    found = {
        f"{count:,} candles of {interval} in {name}": candles(markets, interval, count)
        for name, markets, count in (
            ("one market", [LASTING], past_operations.CANDLES_MAX),
            (f"{most} recent markets", recent(most), past_operations.CANDLES_DEFAULT),
            (f"{most} recent markets", recent(most), past_operations.CANDLES_MAX),
            (f"{most} markets of the year", of_the_year(most), past_operations.CANDLES_DEFAULT),
            (f"{most} markets of the year", of_the_year(most), past_operations.CANDLES_MAX),
        )
        for interval in past_operations._WIDTHS
    }
    for name, some in (("recent markets", recent), ("markets of the year", of_the_year)):
        sparklines = partial(past_operations._sparklines, history, some(most), END_NS)
        found[f"sparklines of {most} {name}"] = sparklines
    for name, markets in (
        ("one market", [LASTING]),
        ("20 recent markets", recent(20)),
        ("20 markets of the year", of_the_year(20)),
    ):
        for period, seconds in (("a day", day), ("a week", 7 * day), ("all time", end)):
            found[f"Polymarket's prices of {period} in {name}"] = prices(markets, seconds)
    return found


def upkeep(server: PostgresqlServer, name: str, first_ns: int) -> dict[str, Work]:
    """Return the work that must not delay a fill, for a database that begins at a time."""
    second = Month(Month(first_ns).ends_ns)
    server.create_database("archive")
    extensions = ("CREATE EXTENSION postgres_fdw", "CREATE EXTENSION dblink")
    server.sql(name, *extensions, *server.foreign_server("archive", "archive"))
    dump = [f"{find_programs()}/pg_dump", server.address(name)]
    return {
        "removing a month": lambda one: remove_before(one, second.begins_ns, with_orders=True),
        "moving a month": lambda one: [*move_before(one, second.ends_ns, ["archive"])],
        "a dump": lambda _: subprocess.run(dump, stdout=subprocess.DEVNULL, check=True),
    }


def longest_delay(address: str, works: dict[str, Work]) -> float:
    """Do each work while fills are recorded. Return the longest time until one could be read."""
    with (
        closing(open_database(address)) as database,
        tempfile.TemporaryDirectory() as folder,
        ThreadPoolExecutor(1) as thread,
    ):
        exchange = Exchange(Path(folder), begin_ns=END_NS)
        venue, writer = Venue(exchange.driver.genesis), HistoryWriter(database)
        history = History(database)

        def record_a_fill() -> None:
            exchange.trade(Intent.BUY_YES, 1, 0.40)
            events = b""
            for index, group in exchange.driver.log[venue.log_index :]:
                venue.apply(index, group)
                events += venue.events
            writer.write(feeds_of(events), {})
            assert history.fills(ME, limit=1).items[0].log_index == venue.log_index

        record_a_fill()
        delays = dict.fromkeys(works, 0.0)
        for name, work in works.items():
            began, running = time.monotonic(), thread.submit(work, database)
            while not running.done():
                sent = time.monotonic()
                record_a_fill()
                delays[name] = max(delays[name], time.monotonic() - sent)
                time.sleep(0.05)
            running.result()
            taken = time.monotonic() - began
            click.echo(f"{name} takes {taken:.0f} s, and a fill at most {delays[name]:.2f} s")
    return max(delays.values())
