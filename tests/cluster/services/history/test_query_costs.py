"""No query reads an account's or a market's whole past."""

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from typing import Final

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.candles import HOUR_NS, Chart
from quorumbook.client.history.database import open_database
from quorumbook.client.history.revenue import DAY_NS
from tests.support.history.made_up_past import END_NS, LASTING, MAKER, MadeUpPast
from tests.support.history.maker_questions import COUNTING, buffers, questions
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration

SHORT, LONG = (MadeUpPast(days, 200, 4, 50) for days in (31, 153))
WITHOUT_A_QUERY: Final = {"open", "local", "close", "name"}
ABOUT_ALL_TIME: Final = {
    "disposals": "First in, first out needs every purchase. No route calls it.",
}
LIMITS: Final = {
    "record_lists.ROWS_A_PAGE_MAX": 400,
    "queries.lists.ORDERS_SEARCHED": 2_000,
    "candles.STORED_READ_MOST": 300,
    "candles.LOOK_UPS_MOST": 25,
    "profits.ENTRIES_MOST": 400,
    "own_trading.MARKETS_SORTED": 50,
    "own_trading.ENTRIES_A_PAGE_MAX": 400,
}
"""Smaller than the real ones, so that a short past reaches them."""
Costs = dict[str, int]


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresqlServer]:
    """Return a server with both pasts."""
    found = PostgresqlServer()
    found.options += COUNTING
    try:
        found.start()
        for past in (SHORT, LONG):
            past.write(found.create_database(f"days_{past.days}"))
        yield found
    finally:
        found.remove()


def costs(server: PostgresqlServer, past: MadeUpPast, plans: str) -> Costs:
    """Return the buffers of each question, on a connection that has asked it often."""
    name = f"days_{past.days}"
    server.sql(name, "VACUUM ANALYZE", f"ALTER DATABASE {name} SET plan_cache_mode = {plans}")
    found = {}
    with closing(open_database(server.address(name))) as database:
        for question, ask in questions(database, past).items():
            for _ in range(6):  # The driver prepares a statement at its sixth use.
                ask()
            found[question] = buffers(server, ask)
    return found


def test_each_query_is_measured(postgresql: PostgresqlServer) -> None:
    """`positions`, `markets` and `closing_times` are measured with a market or an event.

    Without one, they read a row for each market. No route calls them so.
    """
    past, address = SHORT._replace(days=5), postgresql.create_database("each_query")
    past.write(address)
    with closing(open_database(address)) as database:
        asked = {question.split()[0] for question in questions(database, past)}

    methods = {name for name in dir(History) if not name.startswith("_")}
    assert methods - asked == WITHOUT_A_QUERY | ABOUT_ALL_TIME.keys()


@pytest.mark.slow
@pytest.mark.parametrize("plans", ["force_custom_plan", "force_generic_plan"])
def test_no_query_reads_more_buffers_in_a_past_that_is_five_times_as_long(
    server: PostgresqlServer, monkeypatch: pytest.MonkeyPatch, plans: str
) -> None:
    for name, value in LIMITS.items():
        monkeypatch.setattr(f"quorumbook.client.history.{name}", value)

    short, long = (costs(server, past, plans) for past in (SHORT, LONG))

    # Each of the four further months costs a few buffers, and so does a deeper index.
    grown = {one: (short[one], long[one]) for one in short if long[one] > 1.5 * short[one] + 60}
    assert grown == {}


@pytest.mark.slow
def test_profit_of_all_time_reads_a_few_buffers_for_each_day(
    server: PostgresqlServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.client.history.profits.ENTRIES_MOST", 400)
    with History.open(server.address(f"days_{LONG.days}")) as history:
        (standing,) = history.standings([MAKER])
        course = history.profits(MAKER)

        assert (course[0][1], course[-1][1]) == (0, standing.profit) != (0, 0)
        assert buffers(server, lambda: history.profits(MAKER)) < 4 * LONG.days + 100


@pytest.mark.slow
@pytest.mark.parametrize("a_day", [1, 4])
def test_chart_of_days_or_their_quarters_reads_a_buffer_for_each(
    server: PostgresqlServer, a_day: int
) -> None:
    with History.open(server.address(f"days_{LONG.days}")) as history:
        chart = partial(history.candles, LASTING, DAY_NS // a_day, since_ns=0, until_ns=END_NS)

        assert sum(one.trades for one in chart()) == LONG.fills // 10
        assert buffers(server, chart) < a_day * LONG.days + 100


@pytest.mark.slow
@pytest.mark.parametrize("query", ["many_candles", "many_closes"])
def test_charts_of_many_markets_read_each_page_once(server: PostgresqlServer, query: str) -> None:
    markets = range(LONG.last_market - 60, LONG.last_market - 10)
    charts = dict.fromkeys(markets, Chart(HOUR_NS, END_NS - 500 * HOUR_NS, END_NS))
    with History.open(server.address(f"days_{LONG.days}")) as history:
        rows = sum(
            bool(one.trades) for some in history.many_candles(charts).values() for one in some
        )
        ask = partial(getattr(history, query), charts)
        ask()

        assert rows > 30 * len(markets)
        assert buffers(server, ask) < rows / 2


@pytest.mark.slow
def test_reader_looks_for_moved_months_once_and_not_for_each_market(
    server: PostgresqlServer,
) -> None:
    markets = range(LONG.last_market - 70, LONG.last_market - 20)
    with History.open(server.address(f"days_{LONG.days}")) as history:
        assert len(history.first_trades_ns(markets)) == len(markets)
        assert buffers(server, lambda: history.first_trades_ns(markets)) < 10 * len(markets)
