"""The orders of a market's book, one by one and nobody's: what the events of an entry change.

Private events say everything that happens to an order. Here it is told again without accounts,
names and fees, and only of orders that rest.
"""

from typing import Final

from librt.strings import (
    BytesWriter,
    read_i16_le,
    read_i32_le,
    read_i64_le,
    write_i16_le,
    write_i32_le,
    write_i64_le,
)
from mypy_extensions import i16, i32, i64

from quorumbook.node.domain import events as layout
from quorumbook.node.domain.booked import ADDED, BOOKED_SIZE, EXECUTED, REDUCED, REMOVED
from quorumbook.node.domain.events import FIRST_PUBLIC_EVENT, FIRST_VENUE_EVENT
from quorumbook.node.domain.terms import (
    ASK,
    BID,
    BUY_YES,
    CLOSE_BY_FILL_LIMIT,
    CLOSE_BY_HALT,
    CLOSE_BY_IMMEDIATE,
    CLOSE_BY_SPENDING,
    SELL_NO,
    SELL_YES,
    TAKER,
)
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_book_orders
from quorumbook.node.protocol.event_routes import RoutedEvents, route_key

PUBLIC_FROM: Final[i64] = FIRST_PUBLIC_EVENT
VENUE_FROM: Final[i64] = FIRST_VENUE_EVENT
RECORD_SIZE: Final[i64] = BOOKED_SIZE
ORDERS_PER_FRAME: Final = 2_500


class _Book:
    """The changes of one entry to one market's book."""

    def __init__(self, market: i64) -> None:
        self.market: i64 = market
        self.orders: BytesWriter = BytesWriter()
        # The first and the last sequence of the market's data in the entry, 0 for none.
        self.first: i64 = 0
        self.last: i64 = 0
        self.is_touched: bool = False


class BookOrders:
    """The markets whose orders are followed, and the scan that finds the changes to them."""

    def __init__(self) -> None:
        """Look at no market."""
        self._books: dict[int, _Book] = {}

    def add(self, market: int) -> None:
        """Look at a market from the next entry on."""
        self._books[market] = _Book(market)

    def remove(self, market: int) -> None:
        """Stop following a market."""
        del self._books[market]

    def changes(self, events: bytes) -> list[RoutedEvents]:
        """Return BOOK_ORDERS frames for each market whose data went on in an entry's events."""
        size: i64 = len(events) if len(self._books) > 0 else 0
        offset: i64 = 0
        touched: list[_Book] = []
        while offset < size:
            kind: i64 = i64(read_i16_le(events, offset + 4))
            if kind < PUBLIC_FROM:
                if _is_of_order(kind):
                    book = self._find(read_i32_le(events, offset + layout.ORDER_MARKET), touched)
                    if book is not None:
                        _take(book.orders, events, offset, kind)
            elif kind < VENUE_FROM:
                book = self._find(read_i32_le(events, offset + layout.EVENT_STREAM), touched)
                if book is not None:
                    book.last = read_i64_le(events, offset + layout.EVENT_STREAM_SEQUENCE)
                    if book.first == 0:
                        book.first = book.last
            offset += i64(read_i32_le(events, offset))
        found: list[RoutedEvents] = []
        for book in touched:
            # Otherwise nothing has changed: an order was amended to its current terms.
            if book.first != 0:
                found.append(_finished(book, read_i64_le(events, layout.EVENT_LOG_INDEX)))
            book.orders.truncate(0)
            book.first = 0
            book.is_touched = False
        return found

    def _find(self, market: int, touched: list[_Book]) -> _Book | None:
        book = self._books.get(market)
        if book is not None and not book.is_touched:
            book.is_touched = True
            touched.append(book)
        return book


def _is_of_order(kind: i64) -> bool:
    return layout.ORDER_RESTED <= kind <= layout.ORDER_CLOSED or kind == layout.ORDER_AMENDED


def _take(out: BytesWriter, events: bytes, at: i64, kind: i64) -> None:
    """Write the change that an event makes to the book, if any."""
    order = read_i64_le(events, at + layout.ORDER_ID)
    if kind == layout.ORDER_RESTED:
        intent = read_i64_le(events, at + layout.RESTED_INTENT) & 0xFFFF
        own: i64 = i64(read_i32_le(events, at + layout.RESTED_PRICE))
        price = own if intent <= SELL_YES else PRICE_SCALE - own
        side: i64 = BID if intent == BUY_YES or intent == SELL_NO else ASK
        leaves = read_i64_le(events, at + layout.RESTED_LEAVES)
        _write(out, order, price, ADDED, side, leaves)
    elif kind == layout.ORDER_FILLED:
        if read_i32_le(events, at + layout.FILLED_LIQUIDITY) != TAKER:
            leaves = read_i64_le(events, at + layout.FILLED_LEAVES)
            _write(out, order, 0, EXECUTED, 0, leaves)
    elif kind == layout.ORDER_REDUCED:
        leaves = read_i64_le(events, at + layout.REDUCED_LEAVES)
        _write(out, order, 0, REDUCED, 0, leaves)
    elif kind == layout.ORDER_AMENDED and read_i64_le(events, at + layout.AMENDED_KEEPS_PLACE) != 0:
        leaves = read_i64_le(events, at + layout.AMENDED_LEAVES)
        _write(out, order, 0, REDUCED, 0, leaves)
    elif kind == layout.ORDER_AMENDED or _has_rested(events, at):
        _write(out, order, 0, REMOVED, 0, 0)


def _has_rested(events: bytes, at: i64) -> bool:
    """Return whether the order that an event closes may have been in the book."""
    reason = i64(read_i32_le(events, at + layout.CLOSED_REASON))
    if reason == CLOSE_BY_IMMEDIATE or reason == CLOSE_BY_HALT:
        # These end a taker, but also a market order that rests during an auction, and the resting
        # orders of a market with a note or a result. Only then does the depth change.
        following = at + i64(read_i32_le(events, at))
        return following < len(events) and i64(read_i16_le(events, following + 4)) == layout.DEPTH
    return reason not in (CLOSE_BY_FILL_LIMIT, CLOSE_BY_SPENDING)


def _write(out: BytesWriter, order: i64, price: i64, what: i64, side: i64, leaves: i64) -> None:
    write_i64_le(out, order)
    write_i32_le(out, i32(price))
    write_i16_le(out, i16(what))
    write_i16_le(out, i16(side))
    write_i64_le(out, leaves)


def _finished(book: _Book, log_index: i64) -> RoutedEvents:
    orders = book.orders.getvalue()
    frames = book_frames(book.market, log_index, book.first, book.last, orders)
    return RoutedEvents(route_key(messages.ORDERS, book.market), frames)


def book_frames(market: i64, log_index: i64, first: i64, last: i64, orders: bytes) -> bytes:
    """Return as many BOOK_ORDERS frames as `orders` need, at least one."""
    parts: list[bytes] = []
    size = ORDERS_PER_FRAME * RECORD_SIZE
    at: i64 = 0
    more = True
    while more:
        part = orders[at : at + size]
        at += size
        more = at < len(orders)
        parts.append(encode_book_orders(market, more, log_index, first, last, part))
    return b"".join(parts)
