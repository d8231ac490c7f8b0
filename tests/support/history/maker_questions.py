"""What the routes and commands ask the history about a made-up past, and what that costs."""

from collections.abc import Callable
from contextlib import closing
from functools import partial
from typing import Any, Final

from quorumbook.client.history import History, all_items
from quorumbook.client.history.activity import read_flagged_lots
from quorumbook.client.history.candles import HOUR_NS, MINUTE_NS, Chart
from quorumbook.client.history.database import Database, Transaction, open_database
from quorumbook.client.history.own_trading import ClosedQuery, Place, placing_times
from quorumbook.client.history.paging import cursor_of
from quorumbook.client.history.past_books import books_before
from quorumbook.client.history.records import (
    EntryType,
    FillRecord,
    OrderState,
    PastOrder,
    StatementEntry,
)
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.totals import TotalsMark
from quorumbook.cluster.services.web.users.support.orders import explain_order
from quorumbook.cluster.services.web.users.support.report import read_report
from quorumbook.cluster.services.web.users.support.users import counterparties_of
from quorumbook.node.domain.terms import FIRST_PARLAY
from tests.support.history.made_up_past import END_NS, FEES, LASTING, MAKER, MadeUpPast
from tests.support.history.postgresql_server import PostgresqlServer

COUNTING: Final = ["-c", "shared_preload_libraries=pg_stat_statements", "-c", "autovacuum=off"]
"""Options of a server that can count buffers."""
Question = Callable[[], object]


def buffers(server: PostgresqlServer, ask: Question) -> int:
    """Return how many buffers the server reads for a question."""
    with closing(open_database(server.address(user=server.superuser))) as database:
        with database.transaction() as transaction:
            transaction.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements")
            transaction.execute("SELECT pg_stat_statements_reset()")
        ask()
        with database.transaction() as transaction:
            ((count,),) = transaction.rows(
                "SELECT SUM(shared_blks_hit + shared_blks_read) FROM pg_stat_statements s "
                "JOIN pg_database d ON d.oid = s.dbid WHERE d.datname <> current_database()"
            )
    return int(count or 0)


def questions(database: Database, past: MadeUpPast) -> dict[str, Question]:
    """Return questions by name. A name begins with the method of `History`, if it calls one.

    In a longer past, each has an answer of about the same size.
    """
    history, last = History(database), past.fills
    recent, early = last - past.fills_a_day, past.fills_a_day
    day_ns, month_ns = END_NS - DAY_NS, END_NS - 30 * DAY_NS
    old, new = LASTING + 3 * past.markets_a_day, past.last_market - 3 * past.markets_a_day
    markets = [LASTING, *range(new - 9, new + 1)]
    order = history.order(MAKER, 4 * recent)
    assert order is not None
    resting = order._replace(market=LASTING, opened_ns=past.begin_ns, changed_ns=END_NS)
    fills = history.fills_of(order).items
    (batch,) = history.batches_of(fills).values()
    assert batch is not None
    late = cursor_of([MAKER, past.time_of(recent), recent, 0, 0])
    hours = {"width_ns": HOUR_NS, "since_ns": END_NS - 500 * HOUR_NS, "until_ns": END_NS}

    def read(work: Callable[[Transaction], object]) -> Question:
        def ask() -> object:
            with database.transaction(read_only=True) as transaction:
                return work(transaction)

        return ask

    def of(name: str, *arguments: Any, **options: Any) -> tuple[str, Question]:
        return name, partial(getattr(history, name.split(maxsplit=1)[0]), *arguments, **options)

    called = [
        of("source"),
        of("recorded_index"),
        of("await_index that is recorded", last),
        of("revenue of a day", day_ns),
        of("fills of the maker", MAKER, with_parlays=False),
        of("fills of the fee account", FEES),
        of("fills in an old market", MAKER, market=old),
        of("fills in the lasting market", MAKER, market=LASTING, limit=500),
        of("fills of the first day", MAKER, until_ns=past.time_of(early)),
        of("entries of any kind", MAKER),
        of("entries that are payouts", MAKER, kind=EntryType.REDEEM, with_parlays=False),
        of("entries of a rare kind", MAKER, kind=EntryType.WITHDRAWAL),
        of("entries of a rare kind in a market", MAKER, market=LASTING, kind=EntryType.SPLIT),
        of("activity of two accounts", [MAKER, FEES]),
        of("activity in an old market", [MAKER], market=old),
        of("stakes of a page", history.entries(MAKER).items),
        of("trades newest", LASTING),
        of("trades oldest", LASTING, oldest_first=True),
        of("orders of all markets", MAKER, with_parlays=False),
        of("orders of a minute", MAKER, since_ns=END_NS - MINUTE_NS),
        of("orders of an early day", MAKER, until_ns=past.time_of(early)),
        of("orders of an old market", MAKER, market=old),
        of("orders of an unknown market", MAKER, market=FIRST_PARLAY),
        of("orders that are open", MAKER, state=OrderState.OPEN),
        of("orders that are open in a market", MAKER, state=OrderState.OPEN, market=old),
        of("parlays of an account", MAKER),
        of("parlay_legs of one parlay", [FIRST_PARLAY]),
        of("order that is old", MAKER, 4 * early),
        of("order_by_client_id that is new", MAKER, 4 * last),
        of("order_by_client_id that is absent", MAKER, 1),
        of("find_order of any account", 4 * early),
        of("find_trade in its market", early - early % 10, market=LASTING),
        of("find_trade in any market", early),
        of("fills_of a new order", order),
        of("fills_of an order that rests for long", resting),
        of("fills_of one log entry", resting, log_index=recent),
        of("batches_of a fill", fills),
        of("batch_times of a batch", batch),
        of(
            "scan a late page of the statement",
            StatementEntry,
            account=MAKER,
            limit=1_000,
            cursor=late,
        ),
        of(
            "scan a late page of orders",
            PastOrder,
            account=MAKER,
            limit=100,
            cursor=cursor_of([MAKER, 4 * recent]),
        ),
        of("last_key of fills", FillRecord),
        of("candles of 500 hours", LASTING, **hours),
        of("candles of seconds", LASTING, 10**10, since_ns=END_NS - 12 * HOUR_NS, until_ns=END_NS),
        of("many_candles of 500 hours", dict.fromkeys(markets, Chart(**hours))),
        of("many_closes of 500 hours", dict.fromkeys(markets, Chart(**hours))),
        of("first_trade_ns of a market", LASTING),
        of("first_trades_ns of some markets", markets),
        of("last_trade of a market that is over", old),
        of("closes of all time", LASTING, MINUTE_NS, since_ns=past.begin_ns, until_ns=END_NS),
        of("closes of seconds", LASTING, 3_599 * 10**9, since_ns=past.begin_ns, until_ns=END_NS),
        of("closing_times of a market", old),
        of("many_closing_times of some markets", markets),
        of("markets of an event", event=new),
        of("volumes of some markets", markets, day_ns),
        of("price_changes in a day", markets, day_ns),
        of("price_moves since a day", markets, day_ns),
        of("book at a log index", LASTING, recent),
        of("balance now", MAKER),
        of("balance at an early log index", MAKER, log_index=early),
        of("positions in one market", MAKER, market=LASTING),
        of("positions in one market at a time", MAKER, market=LASTING, at_ns=day_ns),
        of("costs in some markets", MAKER, markets),
        of("leaders by profit"),
        of("leaders in a market", market=new),
        of("standings of some accounts", [MAKER, FEES]),
        of("changed_standings since a mark", TotalsMark(0, last)),
        of("profits of an hour", MAKER, since_ns=END_NS - HOUR_NS),
        of("profits of a month", MAKER, since_ns=month_ns),
    ]
    return dict(called) | {
        "closed positions by profit": read(partial(ClosedQuery(MAKER, limit=100).page, Place())),
        "closed positions by size": read(partial(ClosedQuery(MAKER, by_lots=True).page, Place())),
        "counterparties": read(lambda one: counterparties_of(one, MAKER, b"", 10)),
        "flagged volume": read(lambda one: read_flagged_lots(one, 0, LASTING)),
        "the daily report": read(lambda one: read_report(one, day_ns, END_NS, b"", 10)),
        "the story of an order": partial(explain_order, history, order),
        "placing times": read(partial(placing_times, MAKER, [4 * last + 1])),
        "a past book": read(lambda one: [*books_before(one, LASTING, [day_ns])]),
        "both sides of a fill": lambda: [
            *all_items(history.trades, LASTING, since_ns=day_ns, until_ns=day_ns + 1)
        ],
    }
