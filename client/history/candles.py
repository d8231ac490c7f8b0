"""Candles of any width, made of trades or of stored candles of a minute or an hour."""

from __future__ import annotations

import time
from collections.abc import Sequence
from itertools import groupby
from typing import Final

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import Candle
from quorumbook.client.history.source import read_source

MINUTE_NS: Final = 60 * 10**9
HOUR_NS: Final = 60 * MINUTE_NS
CANDLES_MOST: Final = 1_000_000


def last_price(
    transaction: Transaction, market: int, at_ns: int, log_index: int = (1 << 63) - 1
) -> int | None:
    """Return the price of the last trade up to a moment; None if there was none."""
    trade = transaction.row(
        "SELECT price FROM history_trades WHERE market = ? AND stamp_ns <= ? AND log_index <= ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1",
        (market, at_ns, log_index),
    )
    if trade is None:  # It may have been removed. Candles stay.
        removed = transaction.row("SELECT before_ns FROM history_removed")
        if removed is not None:
            trade = transaction.row(
                "SELECT close FROM history_candles WHERE market = ? AND width_ns = ? "
                "AND start_ns < ? ORDER BY start_ns DESC LIMIT 1",
                (market, HOUR_NS, removed[0]),
            )
    return None if trade is None else int(trade[0])


def read_candles(
    transaction: Transaction, market: int, width_ns: int, since_ns: int, until_ns: int
) -> list[Candle]:
    """Return candles from the first trade on, without gaps."""
    first = since_ns - since_ns % width_ns
    candles: list[Candle] = []
    price = last_price(transaction, market, first - 1) or 0
    start = first
    for candle in _traded(transaction, market, width_ns, first, until_ns):
        if price and start < candle.start_ns:
            _fill_gap(candles, start, candle.start_ns, width_ns, price)
        candles.append(candle)
        price, start = candle.close, candle.start_ns + width_ns
    if price:
        # An interval is known when it has begun.
        _fill_gap(candles, start, min(until_ns, _known_until(transaction) + 1), width_ns, price)
    return candles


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
    trades = "SELECT price FROM history_trades WHERE market = ?"
    newest = "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1"
    query = (
        f"SELECT ({trades} {newest}), COALESCE(({trades} AND stamp_ns < ? {newest}), "
        f"({trades} ORDER BY stamp_ns, log_index, ordinal LIMIT 1))"
    )
    # One market at a time, because Citus may keep them on different servers.
    found = {one: transaction.rows(query, (one, one, since_ns, one))[0] for one in markets}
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
    ((newest_ns,),) = transaction.rows("SELECT MAX(stamp_ns) FROM history_streams")
    source = read_source(transaction)
    return max(int(newest_ns or 0), time.time_ns() if source.is_current else source.confirmed_ns)


def _fill_gap(candles: list[Candle], start: int, end: int, width_ns: int, price: int) -> None:
    """Add candles without trades, which have the last price."""
    if len(candles) + (end - start) // width_ns > CANDLES_MOST:
        raise ArgumentError("width_ns", width_ns, f"wider: {CANDLES_MOST:,} candles at most")
    candles += [
        Candle(at, price, price, price, price, 0, 0, 0) for at in range(start, end, width_ns)
    ]


def _traded(
    transaction: Transaction, market: int, width_ns: int, since_ns: int, until_ns: int
) -> list[Candle]:
    """Return the intervals with trades."""
    last_ns = until_ns - 1 - (until_ns - 1) % width_ns + width_ns
    for source in (HOUR_NS, MINUTE_NS):
        if width_ns % source == 0:
            rows = transaction.rows(
                "SELECT start_ns, open, high, low, close, lots, value, trades FROM history_candles "
                "WHERE market = ? AND width_ns = ? AND start_ns >= ? AND start_ns < ? "
                "ORDER BY start_ns",
                (market, source, since_ns, last_ns),
            )
            break
    else:
        rows = transaction.rows(
            "SELECT stamp_ns, price, price, price, price, lots, price * lots, 1 "
            "FROM history_trades WHERE market = ? AND stamp_ns >= ? AND stamp_ns < ? "
            "ORDER BY stamp_ns, log_index, ordinal",
            (market, since_ns, last_ns),
        )
    candles: list[Candle] = []
    for interval, group in groupby(rows, lambda row: row[0] // width_ns):
        _, opens, highs, lows, closes, *sums = zip(*group, strict=True)
        prices = opens[0], max(highs), min(lows), closes[-1]
        candles.append(Candle(interval * width_ns, *prices, *map(sum, sums)))
    return candles
