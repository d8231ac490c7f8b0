"""Queries about markets: prices, volumes and books."""

from collections.abc import Iterable, Mapping, Sequence

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.books import levels_at
from quorumbook.client.history.candles import (
    Chart,
    Closes,
    read_closes,
    read_first_trade_ns,
    read_last_trade,
    read_many_candles,
    read_price_changes,
    read_price_moves,
    read_volumes,
)
from quorumbook.client.history.event_log import WHOLE_ENTRY
from quorumbook.client.history.markets import closing_times_of, read_closing_times, read_markets
from quorumbook.client.history.moments import (
    FOREVER_NS,
    check_kept,
    checked_index,
    read_moment,
)
from quorumbook.client.history.past_books import books_at
from quorumbook.client.history.queries.reading import Reader
from quorumbook.client.history.records import (
    BookRecord,
    Candle,
    MarketSummary,
)
from quorumbook.node.domain.terms import ASK, BID


class MarketQueries(Reader):
    """Prices are those of YES."""

    def candles(self, market: int, width_ns: int, *, since_ns: int, until_ns: int) -> list[Candle]:
        """Return the candles of a market, oldest first, from its first trade on.

        Intervals begin at multiples of `width_ns` since 1970. One without a trade has the last
        price before it. They end at the market's close, now, or where the recorder has stopped.
        The last one has no trade from `until_ns` on.
        """
        return self.many_candles({market: Chart(width_ns, since_ns, until_ns)})[market]

    def many_candles(self, charts: Mapping[int, Chart]) -> dict[int, list[Candle]]:
        """Return the candles of several markets, which costs less than a query for each."""
        _check_widths(charts)
        with self._reading() as transaction:
            return read_many_candles(transaction, charts)

    def first_trade_ns(self, market: int) -> int | None:
        """Return when a market first traded, or the minute if that trade was moved or removed."""
        with self._reading() as transaction:
            return read_first_trade_ns(transaction, market)

    def first_trades_ns(self, markets: Iterable[int]) -> dict[int, int]:
        """Return the same for those of some markets that have traded."""
        with self._reading() as transaction:
            found = {market: read_first_trade_ns(transaction, market) for market in markets}
        return {market: at_ns for market, at_ns in found.items() if at_ns is not None}

    def last_trade(self, market: int, until_ns: int = FOREVER_NS) -> tuple[int, int] | None:
        """Return the time, as in `first_trade_ns`, and the price of a market's last trade."""
        with self._reading() as transaction:
            return read_last_trade(transaction, market, until_ns - 1)

    def closes(self, market: int, width_ns: int, *, since_ns: int, until_ns: int) -> Closes:
        """Return the last prices of those candles, which costs less for a busy market.

        If the period has over 6,000 stored candles or trades, the answer's `width_ns` may be
        longer than this one, so that it has at most about 2,000 prices.
        """
        return self.many_closes({market: Chart(width_ns, since_ns, until_ns)})[market]

    def many_closes(self, charts: Mapping[int, Chart]) -> dict[int, Closes]:
        """Return the closes of several markets. The busy ones share those 2,000 prices.

        Each may have at least 100, and gets fewer the more rows the quiet markets need.
        """
        _check_widths(charts)
        with self._reading() as transaction:
            return read_closes(transaction, charts)

    def markets(
        self, *, event: int = 0, since_ns: int = 0, until_ns: int = FOREVER_NS, totals: bool = True
    ) -> list[MarketSummary]:
        """Return the markets with what was traded in whole hours of a period.

        Without `totals`, volume and open interest are 0, and no candle or position is read.
        """
        with self._reading() as transaction:
            return read_markets(transaction, event, since_ns, until_ns, totals=totals)

    def volumes(self, markets: Sequence[int], since_ns: int) -> dict[int, int]:
        """Return the lots that some markets have traded in the whole hours since a time."""
        with self._reading() as transaction:
            return read_volumes(transaction, markets, since_ns)

    def price_changes(self, markets: Sequence[int], since_ns: int) -> dict[int, int]:
        """Return the last price of some markets less that at a time, or less their first one."""
        with self._reading() as transaction:
            return read_price_changes(transaction, markets, since_ns)

    def price_moves(self, markets: Sequence[int], since_ns: int) -> dict[int, tuple[int, int]]:
        """Return the two prices that `price_changes` compares, the earlier one first."""
        with self._reading() as transaction:
            return read_price_moves(transaction, markets, since_ns)

    def closing_times(self, market: int = 0) -> dict[int, int]:
        """Return when one market, or (0) each, was closed, in nanoseconds, if it was."""
        with self._reading() as transaction:
            return read_closing_times(transaction, market)

    def many_closing_times(self, markets: Sequence[int]) -> dict[int, int]:
        """Return the same for several markets."""
        with self._reading() as transaction:
            return closing_times_of(transaction, markets)

    def book(
        self, market: int, log_index: int = 0, *, ordinal: int = WHOLE_ENTRY, at_ns: int = 0
    ) -> BookRecord:
        """Return a market's depth after a log entry, by default the last recorded one.

        With a fill's `ordinal`, it is the depth that this fill met. With `at_ns`, it is that at a
        time, and the answer's `log_index` is 0.
        """
        with self._reading() as transaction:
            if at_ns:
                moment = read_moment(transaction, log_index, at_ns)
                index, levels = 0, books_at(transaction, [market], moment)[market]
            else:
                index = checked_index(transaction, log_index)
                check_kept(transaction, index)
                levels = levels_at(transaction, market, index, ordinal)
        bids = sorted(((price, lots) for (side, price), lots in levels.items() if side == BID))
        asks = sorted(((price, lots) for (side, price), lots in levels.items() if side == ASK))
        return BookRecord(market, index, bids[::-1], asks)


def _check_widths(charts: Mapping[int, Chart]) -> None:
    for chart in charts.values():
        if chart.width_ns < 1:
            raise ArgumentError("width_ns", chart.width_ns, "above 0")
