"""Answers queries with canonical records and market depth, as bytes. Changes nothing."""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.booked import ADDED
from quorumbook.node.domain.terms import ASK, BID
from quorumbook.node.engine.markets.auction_price import find_auction_price
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order_book import NO_ASK, NO_BID, BookSide
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.records.timer import AUCTION_START, CIRCUIT_BREAKER_END
from quorumbook.node.engine.state.state import State


def record_bytes(record: Record) -> bytes:
    """Return a record's canonical bytes."""
    out = BytesWriter()
    record.encode(out)
    return out.getvalue()


def depth_bytes(market: Market, levels: i64) -> bytes:
    """Return up to `levels` price levels a side, best prices first: the bids, then the asks."""
    out = BytesWriter()
    write_levels(out, market.book.bids, BID, levels)
    write_levels(out, market.book.asks, ASK, levels)
    return out.getvalue()


def ticker_bytes(market: Market) -> bytes:
    """Return the fields of a TICKER: a market's best prices and its last trades."""
    out = BytesWriter()
    book = market.book
    bids = book.bids.level(book.bids.best)
    asks = None if book.asks.best == NO_ASK else book.asks.level(book.asks.best)
    write_pair(out, market.number, market.state)
    write_i64_le(out, market.stream_sequence)
    write_pair(out, book.bids.best, 0 if asks is None else book.asks.best)
    write_i64_le(out, 0 if bids is None else bids.lots)
    write_i64_le(out, 0 if asks is None else asks.lots)
    write_pair(out, market.last_price, market.last_side)
    write_i64_le(out, market.last_lots)
    write_i64_le(out, market.last_fill)
    write_i64_le(out, market.volume)
    write_pair(out, market.low, market.high)
    write_i64_le(out, market.open_interest)
    return out.getvalue()


def clearing_bytes(market: Market, rules_version: i64) -> bytes:
    """Return the record of a market's auction price; nothing if the book is not crossed."""
    found = find_auction_price(market, rules_version)
    if found is None:
        return b""
    out = BytesWriter()
    write_i64_le(out, found.price)
    write_i64_le(out, found.lots)
    write_i64_le(out, found.imbalance)
    return out.getvalue()


def timers_bytes(state: State, market: Market) -> bytes:
    """Return the record of when a market reopens and when its auction starts.

    Its set times are in another record.
    """
    out = BytesWriter()
    for kind in (CIRCUIT_BREAKER_END, AUCTION_START):
        timer = state.timers.get(kind, market.number)
        due_ns: i64 = 0 if timer is None else timer.due_ns
        # A market that closes earlier does neither.
        is_over = market.times is not None and market.times.are_over(due_ns)
        write_i64_le(out, 0 if is_over else due_ns)
    return out.getvalue()


def write_levels(out: BytesWriter, side: BookSide, name: i64, levels: i64) -> None:
    """Write up to `levels` levels of one side, from the best price on."""
    price = side.best
    while price != NO_BID and price != NO_ASK and levels > 0:
        level = side.level(price)
        assert level is not None
        write_pair(out, price, name)
        write_i64_le(out, level.lots)
        price = side.worse(price)
        levels -= 1


def queue_bytes(market: Market) -> bytes:
    """Return all open orders as BOOKED records: bids, then asks, best and oldest first."""
    out = BytesWriter()
    write_queues(out, market.book.bids, BID)
    write_queues(out, market.book.asks, ASK)
    return out.getvalue()


def write_queues(out: BytesWriter, side: BookSide, name: i64) -> None:
    """Write the orders of one side, from the best price on, the oldest first."""
    price = side.best
    while price != NO_BID and price != NO_ASK:
        level = side.level(price)
        assert level is not None
        order = level.head
        while order is not None:
            write_i64_le(out, order.id)
            write_pair(out, price, name << 16 | ADDED)
            write_i64_le(out, order.leaves)
            order = order.behind
        price = side.worse(price)
