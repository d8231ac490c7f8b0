"""Candles of any width, made of trades or of stored candles of a minute up to a day."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import groupby
from typing import Final, NamedTuple

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.markets import closing_times_of, trading_periods
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import (
    enter_moved_months,
    local_since_ns,
    newest_row,
)
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import Candle
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import read_source
from quorumbook.config import clocks
from quorumbook.node.domain.terms import FIRST_PARLAY

MINUTE_NS: Final = 60 * 10**9
HOUR_NS: Final = 60 * MINUTE_NS
PAST_WIDTHS: Final = (DAY_NS, 6 * HOUR_NS)
"""The recorder stores a market's candles of these widths up to some past day."""
CANDLES_MOST: Final = 1_000_000
STORED_READ_MOST: Final = 6_000
LOOK_UPS_MOST: Final = 2_020
"""Enough for a week in steps of five minutes."""
LOOK_UPS_LEAST: Final = 100
"""What each busy market gets, however many share the look-ups."""
_BUFFERS_A_LOOK_UP: Final = 4
_STORED: Final = "start_ns, open, high, low, close, lots, value, trades"
_MINUTES: Final = f"FROM history_candles WHERE market = ? AND width_ns = {MINUTE_NS}"


class Chart(NamedTuple):
    """The intervals that are wanted of a market. The last one has nothing from `until_ns` on."""

    width_ns: int
    since_ns: int
    until_ns: int

    @property
    def first_ns(self) -> int:
        """When the first interval begins."""
        return self.since_ns - self.since_ns % self.width_ns

    @property
    def end_ns(self) -> int:
        """When the last interval ends."""
        return self.until_ns + -self.until_ns % self.width_ns


class Closes(NamedTuple):
    """The line of a chart."""

    width_ns: int
    open: int
    """Of the first interval; 0 if there is none."""
    by_start: dict[int, int]
    """The last price of each interval, the oldest first."""


class _Source(NamedTuple):
    """The SQL for the widest stored rows that an interval consists of."""

    unit_ns: int
    rows: str
    time: str
    order: str
    open: str
    close: str

    @property
    def within(self) -> str:
        """The rows of a market from a time on. The end of the period must follow."""
        return f"{self.rows} AND {self.time} >= ? AND {self.time} <"


def last_price(
    transaction: Transaction, market: int, at_ns: int, log_index: int = FOREVER_NS
) -> int | None:
    """Return the price of the last trade up to a moment; None if there was none."""
    trade = read_last_trade(transaction, market, at_ns, log_index)
    return None if trade is None else trade[1]


def read_last_trade(
    transaction: Transaction, market: int, at_ns: int, log_index: int = FOREVER_NS
) -> tuple[int, int] | None:
    """Return the time and the price of the last trade up to a moment; None if there was none.

    Candles stay when trades are moved or removed. They give the minute in place of the time.
    """
    query = (
        "SELECT stamp_ns, price FROM history_trades WHERE market = ? AND stamp_ns <= ? "
        "AND log_index <= ? AND stamp_ns >= ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1"
    )
    gone_ns, local_ns = _removed_ns(transaction), local_since_ns(transaction)
    ends_a_minute = at_ns >= local_ns or (at_ns + 1) % MINUTE_NS == 0
    if log_index == FOREVER_NS and ends_a_minute and market < FIRST_PARLAY:
        gone_ns = max(gone_ns, local_ns)
        row = transaction.row(query, (market, at_ns, log_index, local_ns))
    else:
        created_ns = trading_periods(transaction, [market])[market][0] if local_ns else 0
        row = newest_row(transaction, query, (market, at_ns, log_index), created_ns)
    if row is None and gone_ns:
        row = transaction.row(
            f"SELECT start_ns, close {_MINUTES} AND start_ns < ? ORDER BY start_ns DESC LIMIT 1",
            (market, min(gone_ns, at_ns + 2 - MINUTE_NS)),  # Only a minute that had ended.
        )
    return (row[0], row[1]) if row else None


def read_first_trade_ns(transaction: Transaction, market: int) -> int | None:
    """Return the answer of `History.first_trade_ns`."""
    minute = transaction.row(f"SELECT start_ns {_MINUTES} ORDER BY start_ns LIMIT 1", (market,))
    if minute is None or minute[0] < local_since_ns(transaction):
        return int(minute[0]) if minute else None
    trade = transaction.row(
        "SELECT stamp_ns FROM history_trades WHERE market = ? AND stamp_ns >= ? AND stamp_ns < ? "
        "ORDER BY stamp_ns LIMIT 1",
        (market, minute[0], minute[0] + MINUTE_NS),
    )
    return int((trade or minute)[0])


def _removed_ns(transaction: Transaction) -> int:
    return int((transaction.row("SELECT before_ns FROM history_removed") or (0,))[0])


def read_many_candles(
    transaction: Transaction, charts: Mapping[int, Chart]
) -> dict[int, list[Candle]]:
    """Return the candles of each market from its first trade until its close, without gaps."""
    transaction.use_indexes()
    known_ns, found = _known_until(transaction), {}
    closed_ns = closing_times_of(transaction, [*charts])
    for market, traded in _traded(transaction, charts).items():
        width_ns, start = charts[market].width_ns, charts[market].first_ns
        candles: list[Candle] = []
        price = _price_before(transaction, market, start)
        for candle in traded:
            if price and start < candle.start_ns:
                _fill_gap(candles, start, candle.start_ns, width_ns, price)
            candles.append(candle)
            price, start = candle.close, candle.start_ns + width_ns
        if price:
            # An interval is known when it has begun.
            end_ns = min(charts[market].until_ns, closed_ns.get(market, known_ns) + 1)
            _fill_gap(candles, start, end_ns, width_ns, price)
        found[market] = candles
    return found


def _price_before(transaction: Transaction, market: int, at_ns: int) -> int:
    """Return the price of the last trade before a time, or 0.

    The candles have one index, whereas the trades have one for each month.
    """
    if market < FIRST_PARLAY:
        query = f"SELECT start_ns, close {_MINUTES} AND start_ns < ? ORDER BY start_ns DESC LIMIT 1"
        minute = transaction.row(query, (market, at_ns))
        if minute is None or minute[0] + MINUTE_NS <= at_ns:
            return int(minute[1]) if minute else 0
    return last_price(transaction, market, at_ns - 1) or 0


def read_closes(transaction: Transaction, charts: Mapping[int, Chart]) -> dict[int, Closes]:
    """Return the answer of `History.many_closes`. Of a busy market, it reads one row for each."""
    transaction.use_indexes()
    local_ns = local_since_ns(transaction)
    counts = {one: _few_rows(transaction, one, chart, local_ns) for one, chart in charts.items()}
    quiet = {one: count for one, count in counts.items() if count is not None}
    found = {
        market: Closes(
            charts[market].width_ns,
            candles[0].open if candles else 0,
            {one.start_ns: one.close for one in candles},
        )
        for market, candles in read_many_candles(transaction, {m: charts[m] for m in quiet}).items()
    }
    if busy := charts.keys() - quiet.keys():
        left = LOOK_UPS_MOST - sum(quiet.values()) // _BUFFERS_A_LOOK_UP
        each = min(LOOK_UPS_MOST, max(LOOK_UPS_LEAST, left // len(busy)))
        found |= {one: _look_up_closes(transaction, one, charts[one], each) for one in busy}
    return {one: found[one] for one in charts}


def _few_rows(transaction: Transaction, market: int, chart: Chart, local_ns: int) -> int | None:
    """Return how many stored rows a chart has; None if it costs less to look up its closes."""
    width_ns, since_ns, until_ns = chart
    if width_ns % MINUTE_NS and chart.first_ns < local_ns:
        return 0  # Each look-up would be a query to another server.
    source = _source_of(width_ns)
    intervals = max(0, 1 + (until_ns - since_ns) // width_ns)
    most = min(STORED_READ_MOST, _BUFFERS_A_LOOK_UP * intervals)
    ((count,),) = transaction.rows(  # It needs only the index.
        f"SELECT COUNT(*) FROM (SELECT 1 {source.within} ? ORDER BY {source.order} LIMIT ?) AS few",  # noqa: S608 - names of this program
        (market, since_ns, until_ns, most + 1),
    )
    return None if count > most else int(count)


def _look_up_closes(transaction: Transaction, market: int, chart: Chart, most: int) -> Closes:
    """Return about `most` closes or fewer, of wider intervals if necessary."""
    source, since_ns = _source_of(chart.width_ns), chart.since_ns
    last_ns = closing_times_of(transaction, [market]).get(market) or _known_until(transaction)
    until_ns = min(chart.until_ns, last_ns + 1)
    units = -(-(until_ns - since_ns) // (source.unit_ns * most))  # Rounds up.
    width_ns = max(chart.width_ns, units * source.unit_ns)
    starts = range(since_ns - since_ns % width_ns, until_ns, width_ns)
    last = f"ORDER BY {source.order.replace(',', ' DESC,')} DESC LIMIT 1"
    traded = {
        start_ns: close
        for places, some in in_lists(starts, "(CAST(? AS BIGINT))")
        for start_ns, close in transaction.rows(
            f"SELECT v.column1, (SELECT {source.close} {source.within} v.column1 + ? {last}) "  # noqa: S608 - names of this program
            f"FROM (VALUES {places}) AS v",
            (market, chart.first_ns, width_ns, *some),
        )
    }
    if chart.until_ns <= _newest_ns(transaction):  # The last interval may have later trades.
        traded[starts[-1]] = _price_before(transaction, market, chart.until_ns)
    before = _price_before(transaction, market, chart.first_ns)
    ((opening,),) = transaction.rows(
        f"SELECT {source.open} {source.within} ? ORDER BY {source.order} LIMIT 1",
        (market, chart.first_ns, FOREVER_NS),
    )
    closes = {one: price for one in starts if (price := traded[one] or before)}
    if not closes:
        return Closes(width_ns, 0, {})
    return Closes(width_ns, opening if traded[starts[0]] else before or opening, closes)


def _source_of(width_ns: int) -> _Source:
    if width_ns % MINUTE_NS:
        trades = "FROM history_trades WHERE market = ?"
        return _Source(10**9, trades, "stamp_ns", "stamp_ns, log_index, ordinal", "price", "price")
    unit_ns = MINUTE_NS if width_ns % HOUR_NS else HOUR_NS
    rows = f"FROM history_candles WHERE market = ? AND width_ns = {unit_ns}"
    return _Source(unit_ns, rows, "start_ns", "start_ns", "open", "close")


def read_price_changes(
    transaction: Transaction, markets: Sequence[int], since_ns: int
) -> dict[int, int]:
    """Return the answer of `History.price_changes`. A market without trades is left out."""
    moves = read_price_moves(transaction, markets, since_ns)
    return {market: last - before for market, (before, last) in moves.items()}


def read_price_moves(
    transaction: Transaction, markets: Sequence[int], since_ns: int
) -> dict[int, tuple[int, int]]:
    """Return the answer of `History.price_moves`. A market without trades is left out."""
    # Candles stand in for the trades that were moved or removed.
    gone_ns = max(local_since_ns(transaction), _removed_ns(transaction))
    trades = "SELECT price FROM history_trades WHERE market = ? AND stamp_ns >= ?"
    newest = "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1"
    close = f"SELECT close {_MINUTES} AND start_ns < ? ORDER BY start_ns DESC LIMIT 1"
    query = (
        f"SELECT COALESCE(({trades} {newest}), ({close})), "
        f"COALESCE(({trades} AND stamp_ns < ? {newest}), ({close}), "
        f"(SELECT open {_MINUTES} AND start_ns < ? ORDER BY start_ns LIMIT 1), "
        f"({trades} ORDER BY stamp_ns, log_index, ordinal LIMIT 1))"
    )
    found = {}
    for one in markets:  # One at a time, because Citus may keep them on different servers.
        own, earlier = (one, gone_ns), (one, min(gone_ns, since_ns))
        found[one] = transaction.rows(query, (*own, *own, *own, since_ns, *earlier, *own, *own))[0]
    return {one: (before, last) for one, (last, before) in found.items() if last is not None}


def read_volumes(transaction: Transaction, markets: Sequence[int], since_ns: int) -> dict[int, int]:
    """Return the answer of `History.volumes`. A market without trades is left out."""
    found: dict[int, int] = {}
    for places, some in in_lists(markets):
        rows = transaction.rows(
            "SELECT market, SUM(lots) FROM history_candles "  # noqa: S608 - only places
            f"WHERE market IN ({places}) AND width_ns = ? AND start_ns >= ? "
            "GROUP BY market",
            (*some, HOUR_NS, since_ns),
        )
        found.update((market, int(lots)) for market, lots in rows)
    return found


def _known_until(transaction: Transaction) -> int:
    """Return the time up to which no trade is missing: now, while a recorder keeps up."""
    source = read_source(transaction)
    return max(
        _newest_ns(transaction), clocks.time_ns() if source.is_current else source.confirmed_ns
    )


def _newest_ns(transaction: Transaction) -> int:
    """Return the time of the newest recorded event."""
    ((newest_ns,),) = transaction.rows("SELECT MAX(stamp_ns) FROM history_streams")
    return int(newest_ns or 0)


def _fill_gap(candles: list[Candle], start: int, end: int, width_ns: int, price: int) -> None:
    """Add candles without trades, which have the last price."""
    if len(candles) + (end - start) // width_ns > CANDLES_MOST:
        raise ArgumentError("width_ns", width_ns, f"wider: {CANDLES_MOST:,} candles at most")
    candles += [
        Candle(at, price, price, price, price, 0, 0, 0) for at in range(start, end, width_ns)
    ]


def _traded(transaction: Transaction, charts: Mapping[int, Chart]) -> dict[int, list[Candle]]:
    """Return the intervals with trades. Each part of a period comes from the widest rows in it."""
    rows: dict[int, list[Row]] = {market: [] for market in charts}
    newest_ns, local_ns = _newest_ns(transaction), local_since_ns(transaction)
    left = {
        # If nothing later is recorded, the unfinished stored candle has no later trade either.
        market: (chart.first_ns, chart.end_ns if chart.until_ns > newest_ns else chart.until_ns)
        for market, chart in charts.items()
    }
    for unit_ns in (*PAST_WIDTHS, HOUR_NS, MINUTE_NS):
        periods = {
            market: (since_ns, end_ns - end_ns % unit_ns)
            for market, (since_ns, end_ns) in left.items()
            if charts[market].width_ns % unit_ns == 0 and since_ns + unit_ns <= end_ns
        }
        for market, found in _stored_of(transaction, unit_ns, periods).items():
            rows[market] += found
            since_ns, done_ns = periods[market]
            if unit_ns in PAST_WIDTHS:  # Narrower candles have the days that are not stored yet.
                done_ns = found[-1][0] + unit_ns if found else since_ns
            left[market] = done_ns, left[market][1]
    for market, (since_ns, end_ns) in left.items():
        # A part of a minute is left out if it is in a moved month, whose server may be down.
        if since_ns < end_ns and (charts[market].width_ns % MINUTE_NS or since_ns >= local_ns):
            rows[market] += _trades(transaction, market, since_ns, end_ns)
    return {market: joined(rows[market], chart.width_ns) for market, chart in charts.items()}


def _stored_of(
    transaction: Transaction, width_ns: int, periods: Mapping[int, tuple[int, int]]
) -> dict[int, list[Row]]:
    """Return the stored candles of a width in each market's period, the oldest first.

    PostgreSQL keeps rows in the order of time, so markets that trade together share their pages.
    """
    if len(periods) < 2 or transaction.kind != "postgresql":
        return {one: stored(transaction, one, width_ns, *period) for one, period in periods.items()}
    alike: dict[tuple[int, int], list[str]] = {}
    for market, period in periods.items():
        alike.setdefault(period, []).append(f"{market:d}")
    wanted = " OR ".join(
        f"(market IN ({', '.join(markets)}) AND width_ns = {width_ns:d} "
        f"AND start_ns >= {min(since_ns, FOREVER_NS):d} AND start_ns < {min(end_ns, FOREVER_NS):d})"
        for (since_ns, end_ns), markets in alike.items()
    )
    query = f"SELECT market, {_STORED} FROM history_candles WHERE {wanted}"  # noqa: S608 - numbers
    found: dict[int, list[Row]] = {market: [] for market in periods}
    for row in sorted(transaction.scattered_rows(query)):
        found[row[0]].append(row[1:])
    return found


def stored(
    transaction: Transaction,
    market: int,
    width_ns: int,
    since_ns: int,
    until_ns: int,
    most: int = FOREVER_NS,
) -> list[Row]:
    """Return the stored candles of a width that begin in a period, the oldest first."""
    return transaction.rows(
        f"SELECT {_STORED} FROM history_candles "  # noqa: S608 - names of this program
        "WHERE market = ? AND width_ns = ? AND start_ns >= ? AND start_ns < ? "
        "ORDER BY start_ns LIMIT ?",
        (market, width_ns, since_ns, until_ns, most),
    )


def _trades(transaction: Transaction, market: int, since_ns: int, until_ns: int) -> list[Row]:
    """Return each trade of a period as a candle."""
    if since_ns < (local_ns := local_since_ns(transaction)):
        since_ns = max(since_ns, trading_periods(transaction, [market])[market][0])
    if since_ns < local_ns:
        enter_moved_months(transaction)
    return transaction.rows(
        "SELECT stamp_ns, price, price, price, price, lots, price * lots, 1 "
        "FROM history_trades WHERE market = ? AND stamp_ns >= ? AND stamp_ns < ? "
        "ORDER BY stamp_ns, log_index, ordinal",
        (market, since_ns, until_ns),
    )


def joined(rows: Iterable[Row], width_ns: int) -> list[Candle]:
    """Return wider candles from narrow ones, which are sorted by time."""
    candles: list[Candle] = []
    for interval, group in groupby(rows, lambda row: row[0] // width_ns):
        _, opens, highs, lows, closes, *sums = zip(*group, strict=True)
        prices = opens[0], max(highs), min(lows), closes[-1]
        candles.append(Candle(interval * width_ns, *prices, *map(sum, sums)))
    return candles
