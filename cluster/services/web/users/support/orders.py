"""Why an order has filled at its price: its limit, its fills, and the book that it met."""

from typing import Final, NamedTuple

from quorumbook.client.history import History
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.history.records import BookRecord, FillRecord, PastOrder
from quorumbook.node.domain.terms import BUY_NO, SELL_NO, TAKER
from quorumbook.node.domain.units import PRICE_SCALE

FILLS_MAX: Final = 100
LEVELS_MAX: Final = 10


class MetBook(NamedTuple):
    """The best levels just before an order took from the book or joined it.

    Prices are those of the order's own outcome, like its limit and its fills.
    """

    outcome: str
    bids: list[tuple[int, int]]
    asks: list[tuple[int, int]]


class OrderStory(NamedTuple):
    """An order, its first fills, and the book at that moment. `notes` say what is missing."""

    order: PastOrder
    fills: list[FillRecord]
    book: MetBook | None
    notes: list[str]


def explain_order(history: History, order: PastOrder) -> OrderStory:
    """Return an order's story, with a bounded amount of work. Raises DatabaseError."""
    fills = [*history.fills_of(order, limit=FILLS_MAX).items] if order.filled else []
    notes = []
    if not order.price:
        notes.append("the limit is not recorded, because the order filled at once before rules 9")
    try:
        if fills and fills[0].liquidity == TAKER:  # After a taker delay, that is a later moment.
            found = history.book(order.market, fills[0].log_index, ordinal=fills[0].ordinal)
        else:
            found = history.book(order.market, at_ns=order.opened_ns - 1)
    except DatabaseError as error:  # Its events may have been removed, or moved away.
        return OrderStory(order, fills, None, [*notes, f"the book is not known: {error}"])
    return OrderStory(order, fills, _in_own_terms(found, order), notes)


def _in_own_terms(book: BookRecord, order: PastOrder) -> MetBook:
    bids, asks = book.bids[:LEVELS_MAX], book.asks[:LEVELS_MAX]
    if order.intent not in {BUY_NO, SELL_NO}:
        return MetBook("yes", bids, asks)
    bids, asks = ([(PRICE_SCALE - price, lots) for price, lots in side] for side in (asks, bids))
    return MetBook("no", bids, asks)
