"""Fills a PostgreSQL history with a made-up past that is as uneven as a real one.

One maker is on a side of every fill, and has three quarters of the orders. One market lasts the
whole time and has a tenth of the fills, while the others last three days. The exchange's fee
account has many entries and no fill. Rows are inserted in the order of time, as the recorder does.
"""
# ruff: noqa: S608 - all values are numbers of this module

from collections.abc import Callable, Iterator
from contextlib import closing
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.client.formats import events as formats
from quorumbook.client.history.candles import HOUR_NS, MINUTE_NS
from quorumbook.client.history.database import MAINTENANCE_LIMITS, Transaction, open_database
from quorumbook.client.history.event_log import WHOLE_ENTRY
from quorumbook.client.history.records import EntryType, OrderState
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.schema import ENTRY_COLUMNS
from quorumbook.cluster.services.history.activity import catch_up_activity
from quorumbook.cluster.services.history.binding import create_tables
from quorumbook.cluster.services.history.compression import pack_frames
from quorumbook.cluster.services.history.daily_sums import catch_up
from quorumbook.cluster.services.history.partitions import Partitions
from quorumbook.cluster.services.history.totals import catch_up_totals
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, CLOSED, OPEN, RESOLVED
from quorumbook.node.domain.vault_events import BATCH_CUT, BATCHES_SETTLED
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

END_NS: Final = 1_798_761_600 * 10**9  # 2027-01-01
# Lower numbers are left to an `Exchange` that goes on recording in the same database.
MAKER, FEES, FIRST_TAKER = 10, 11, 12
LASTING: Final = 10
"""The market that lasts. The others follow it, and each has an event with the same number."""
FILLS_A_LOG_ROW: Final = 100
_MARKET_DAYS: Final = 3
_TAKERS_A_MARKET: Final = 25
_OPEN_ORDERS: Final = 50
_BODIES: Final = {
    VENUE: (BATCH_CUT, BATCHES_SETTLED),
    MARKET_DATA: (layout.DEPTH,),
    EXECUTIONS: (layout.ORDER_CLOSED,),
}
_NUMBERS: Final = Struct("<qqq")


class MadeUpPast(NamedTuple):
    """Fill number `i`, from 1, is in the log entry `i`, and has the orders `4i` to `4i + 3`."""

    days: int = 365
    fills_a_day: int = 6_850
    markets_a_day: int = 50
    takers: int = 20_000

    @property
    def fills(self) -> int:
        """Return how many fills there are."""
        return self.days * self.fills_a_day

    @property
    def begin_ns(self) -> int:
        """Return when the accounts were opened."""
        return END_NS - self.days * DAY_NS

    @property
    def last_market(self) -> int:
        """Return the number of the newest market."""
        return LASTING + (self.days + _MARKET_DAYS) * self.markets_a_day

    def time_of(self, fill: int) -> int:
        """Return the time of a fill."""
        return self.begin_ns + fill * self._step_ns

    @property
    def _step_ns(self) -> int:
        return DAY_NS // self.fills_a_day - 1

    def write(self, address: str, say: Callable[[str], object] = bool) -> None:
        """Fill an empty database, and say which table comes next."""
        with closing(open_database(address, limits=MAINTENANCE_LIMITS)) as database:
            create_tables(database)
            with database.transaction() as transaction:
                partitions = Partitions()
                for day_ns in range(self.begin_ns, END_NS, DAY_NS):
                    partitions.ensure(transaction, day_ns)
                transaction.execute("SET LOCAL work_mem = '256MB'")
                for table, query in self._tables():
                    say(table)
                    transaction.execute(f"INSERT INTO {table} {query}")
                self._write_log(transaction)
            say("sums and totals")
            catch_up(database)
            catch_up_totals(database)
            catch_up_activity(database)

    def _tables(self) -> Iterator[tuple[str, str]]:
        """Yield each table with a query for its rows."""
        begin, last, step = self.begin_ns, self.fills, self._step_ns
        at_once, every_ns = _MARKET_DAYS * self.markets_a_day, DAY_NS // self.markets_a_day
        short = f"{LASTING + 1} + i * {step} / {every_ns} + (hashint8(i) & 65535) % {at_once}"
        taker = f"(hashint8(market * 100 + i % {_TAKERS_A_MARKET}) & 16777215) % {self.takers}"
        fills = f"""(SELECT *, {FIRST_TAKER} + {taker} AS taker FROM (
            SELECT i, {begin} + i * {step} AS at, 3000 + i % 4000 AS price,
            CASE WHEN i % 10 = 0 THEN {LASTING} ELSE {short} END AS market
            FROM generate_series(CAST(1 AS BIGINT), {last}) AS i) AS made) AS fills"""
        markets = f"generate_series(CAST({LASTING} AS BIGINT), {self.last_market}) AS market"
        created = f"{begin} + GREATEST(0, market - {LASTING + at_once}) * {every_ns}"
        ended = f"{begin} + (market - {LASTING}) * {every_ns}"
        is_over = f"market > {LASTING} AND {ended} < {self.time_of(last)}"
        index = f"({ended} - {begin}) / {step}"
        accounts = f"generate_series({MAKER}, {FIRST_TAKER + self.takers - 1}) AS account"
        address = "DECODE(LPAD(TO_HEX(account), 40, '0'), 'hex')"
        yield "history_accounts", f"SELECT account, 0, 0, {address}, {begin}, 0 FROM {accounts}"
        yield "history_balances", f"SELECT account, 1000000, 1000000 FROM {accounts}"
        yield "history_events", f"SELECT market, 0, 'event ' || market, {created}, 0 FROM {markets}"
        yield "history_markets", f"SELECT market, 'yes', market, {created}, 0 FROM {markets}"
        yield (
            "history_market_states",
            f"""SELECT market, {created}, 0, 0, {OPEN}, 0 FROM {markets} UNION ALL
            SELECT market, {ended}, {index}, state, state, 10000 FROM {markets},
            (VALUES ({CLOSED}), ({RESOLVED})) AS states (state) WHERE {is_over}""",
        )
        yield (
            "history_trades",
            f"SELECT market, at, i, 0, i, price, 100, 1, 1, 4 * i, 4 * i + 3 FROM {fills}",
        )
        yield (
            "history_candles",
            f"""SELECT market, width, stamp_ns - stamp_ns % width, MIN(price), MAX(price),
            MIN(price), MAX(price), SUM(lots), SUM(price * lots), COUNT(*) FROM history_trades,
            (VALUES ({MINUTE_NS}), ({HOUR_NS}), ({6 * HOUR_NS}), ({DAY_NS})) AS widths (width)
            WHERE width <= {HOUR_NS} OR stamp_ns < {END_NS - DAY_NS} GROUP BY 1, 2, 3 ORDER BY 3""",
        )
        is_open = f"n = 1 AND i > {last - _OPEN_ORDERS}"
        yield (
            "history_orders",
            f"""SELECT CASE n WHEN 3 THEN taker ELSE {MAKER} END, 4 * i + n, 4 * i + n, market,
            {BUY_YES}, price, 0, CASE WHEN n IN (0, 3) THEN 100 ELSE 0 END, 0, 0,
            CASE WHEN n IN (0, 3) THEN {OrderState.FILLED:d} WHEN {is_open}
            THEN {OrderState.OPEN:d} ELSE {OrderState.CLOSED:d} END, 0, at, at
            FROM (SELECT *, unnest(ARRAY[0, 1, 2, 3]) AS n FROM {fills}) AS placed""",
        )
        yield (
            "history_entries",
            _entries(
                f"{accounts}",
                account="account",
                stamp_ns=begin,
                kind=EntryType.DEPOSIT,
                amount=10**6,
            ),
        )
        yield (
            "history_entries",
            _entries(
                f"(SELECT *, unnest(ARRAY[1, 2, 3]) AS n FROM {fills}) AS sides "
                "WHERE n < 3 OR i % 5 = 0",
                account=f"CASE n WHEN 1 THEN {MAKER} WHEN 2 THEN taker ELSE {FEES} END",
                kind=f"CASE n WHEN 3 THEN {EntryType.FEE_RECEIVED:d} ELSE {EntryType.FILL:d} END",
                intent=f"CASE n WHEN 1 THEN {BUY_YES} WHEN 2 THEN {BUY_NO} ELSE 0 END",
                order_id="CASE n WHEN 1 THEN 4 * i WHEN 2 THEN 4 * i + 3 ELSE 0 END",
                yes="CASE n WHEN 1 THEN 100 ELSE 0 END",
                no="CASE n WHEN 2 THEN 100 ELSE 0 END",
                stamp_ns="at",
                log_index="i",
                ordinal="n",
                fill_id="i",
                market="market",
                price="price",
                lots=100,
                amount="-100 * price",
            ),
        )
        yield (
            "history_positions",
            f"""SELECT account, market, MAX(yes) * (NOT ({is_over}))::int,
            MAX(no) * (NOT ({is_over}))::int, 0, 0, ({is_over})::int * (market % 7), 0,
            SUM(price * lots) FROM history_entries WHERE market > 0 GROUP BY 1, 2 ORDER BY 2""",
        )
        yield (
            "history_entries",
            _entries(
                f"history_positions WHERE {is_over} ORDER BY market",
                account="account",
                market="market",
                profit="profit",
                part="market",
                stamp_ns=ended,
                log_index=index,
                ordinal=9,
                kind=EntryType.REDEEM,
            ),
        )
        yield (
            "history_streams",
            f"""SELECT feed, {last}, 0, {last}, {last}, {self.time_of(last)}
            FROM (VALUES ({VENUE}), ({MARKET_DATA}), ({EXECUTIONS})) AS feeds (feed)""",
        )
        yield (
            "history_books",
            f"""SELECT 0, i, {WHOLE_ENTRY}, i, ''
            FROM generate_series(0, {last}, {10 * FILLS_A_LOG_ROW}) AS i""",
        )

    def _write_log(self, transaction: Transaction) -> None:
        """Insert a few events for each feed, with a batch that is sealed and settled at once."""
        rows = []
        for fill in range(FILLS_A_LOG_ROW, self.fills + 1, FILLS_A_LOG_ROW):
            at = self.time_of(fill)
            for feed, kinds in _BODIES.items():
                frames = b"".join(
                    formats.HEADER.pack(64, kind, fill, ordinal, LASTING, fill, at)
                    + _NUMBERS.pack(*[fill if feed == VENUE else 1] * 3)
                    for ordinal, kind in enumerate(kinds)
                )
                rows.append((feed, at, fill, 0, len(kinds), pack_frames(frames)))
        columns = ("feed", "stamp_ns", "log_index", "ordinal", "events", "frames")
        transaction.insert("history_log", columns, rows)


def _entries(source: str, **values: object) -> str:
    """Return a query for entries, in which the columns that are not named are 0."""
    return f"SELECT {', '.join(f'{values.get(name, 0)}' for name in ENTRY_COLUMNS)} FROM {source}"
