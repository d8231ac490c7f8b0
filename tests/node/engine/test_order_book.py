"""The order book's price bitmap, compared with a linear search."""

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.terms import BUY_NO, BUY_YES, GTC, NET
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.fee_schedule import no_fees
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import BookSide, OrderBook, highest_bit, lowest_bit
from quorumbook.node.engine.records.position import Position

# Prices where pages of 50 and words of 50 pages meet, besides any other.
edges = st.sampled_from([at + d for at in (50, 2_500, 5_000, 7_500, 9_950) for d in (-1, 0, 1)])
prices = st.one_of(edges, st.integers(1, 9_999), st.sampled_from((1, 2, 49, 9_998, 9_999)))


def position() -> Position:
    """Return an empty position in a new market."""
    account = Account(1, NET, bytes(20))
    rules = MarketRules(1, no_fees())
    return Position(1, account, Market(1, Event(1, 0, bytes(64)), 1, rules, bytes(64)))


def order_at(number: int, price: int, owner: Position, *, bids: bool) -> Order:
    """Return an order that rests at a YES price."""
    if bids:
        return Order(number, number, owner.account, owner, BUY_YES, GTC, price, 1)
    return Order(number, number, owner.account, owner, BUY_NO, GTC, 10_000 - price, 1)


@given(
    middle=st.one_of(st.none(), prices),
    steps=st.lists(
        st.tuples(prices, st.booleans(), st.integers(0, 30), st.booleans()), max_size=120
    ),
    probes=st.lists(prices, max_size=10),
)
def test_best_and_next_prices_match_a_linear_search(
    middle: int | None, steps: list[tuple[int, bool, int, bool]], probes: list[int]
) -> None:
    # Each level is also in arrival order. Without a `middle` the book may cross, as in auctions.
    book, owner = OrderBook(), position()
    resting: list[Order] = []
    for number, (price, rests, pick, bids_here) in enumerate(steps, start=1):
        if rests or not resting:
            is_bid = bids_here if middle is None else price < middle
            resting.append(order_at(number, price, owner, bids=is_bid))
            book.rest(resting[-1])
        else:
            book.remove(resting.pop(pick % len(resting)))
        bids = [order.book_price for order in resting if order.is_bid]
        asks = [order.book_price for order in resting if not order.is_bid]
        assert book.bids.best == max(bids, default=0)
        assert book.asks.best == min(asks, default=10_000)
        assert book.is_crossed == (bool(bids and asks) and max(bids) >= min(asks))
    for side in (book.bids, book.asks):
        mine = [order for order in resting if order.is_bid == side.is_bid]
        occupied = sorted({order.book_price for order in mine})
        for probe in (*probes, *occupied):
            below = max((price for price in occupied if price < probe), default=0)
            above = min((price for price in occupied if price > probe), default=10_000)
            assert (side.occupied_below(probe), side.occupied_above(probe)) == (below, above)
            assert side.worse(probe) == (below if side.is_bid else above)
            check_queue(side, probe, [order.id for order in mine if order.book_price == probe])


def check_queue(side: BookSide, price: int, ids: list[int]) -> None:
    """Check that a level holds these orders in this order, and their lots."""
    level = side.level(price)
    if level is None:
        assert ids == []
        return
    queue = []
    order = level.head
    while order is not None:
        queue.append(order.id)
        order = order.behind
    assert queue == ids
    assert level.lots == len(ids)


@given(mask=st.integers(1, 2**62 - 1))
def test_highest_and_lowest_bit_match_bit_length(mask: int) -> None:
    assert highest_bit(mask) == mask.bit_length() - 1
    assert lowest_bit(mask) == (mask & -mask).bit_length() - 1
