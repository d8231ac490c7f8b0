"""A market's book, order by order."""

from collections.abc import AsyncIterator, Iterable
from typing import NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.formats import messages as formats
from quorumbook.client.formats.records import BOOKED
from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.state_feed import StateFeed
from quorumbook.client.streams.steps import Steps
from quorumbook.node.domain.booked import ADDED
from quorumbook.node.domain.terms import Side
from quorumbook.node.protocol import messages


@prints(side=Side)
class QueuedOrder(NamedTuple):
    """An order in the book. The price is that of YES, `leaves` is in lots."""

    order_id: int
    side: int
    price: int
    leaves: int


class OrderQueues:
    """All orders of a market by price, in the order in which they fill."""

    def __init__(self, market: int) -> None:
        """Start empty, before any sequence."""
        self.market = market
        self.log_index = 0
        self.sequence = 0
        self._orders: dict[int, QueuedOrder] = {}
        self._queues: dict[tuple[int, int], dict[int, None]] = {}

    def __len__(self) -> int:
        """Return how many orders there are."""
        return len(self._orders)

    def order(self, order_id: int) -> QueuedOrder | None:
        """Return an order, or None if it is not in the book."""
        return self._orders.get(order_id)

    def queue(self, side: int, price: int) -> list[QueuedOrder]:
        """Return the orders of one side at a YES price, in the order in which they fill."""
        return [self._orders[one] for one in self._queues.get((side, price), ())]

    def ahead_of(self, order_id: int) -> int:
        """Return the lots that fill before this order at its price, or raise KeyError."""
        return self.ahead_of_each([order_id])[order_id]

    def ahead_of_each(self, order_ids: Iterable[int]) -> dict[int, int]:
        """Return the same for those of many orders that are in the book, in one pass."""
        orders = {one: self._orders[one] for one in order_ids if one in self._orders}
        found = {}
        for level in {(one.side, one.price) for one in orders.values()}:
            ahead = 0
            for one in self._queues[level]:
                if one in orders:
                    found[one] = ahead
                ahead += self._orders[one].leaves
        return found

    def clear(self) -> None:
        """Remove all orders."""
        self._orders.clear()
        self._queues.clear()

    def apply(self, records: bytes) -> None:
        """Apply BOOKED records. Those about unknown orders change nothing."""
        for order_id, price, what, side, leaves in BOOKED.iter_unpack(records):
            if what == ADDED:
                self._orders[order_id] = QueuedOrder(order_id, side, price, leaves)
                self._queues.setdefault((side, price), {})[order_id] = None
                continue
            known = self._orders.get(order_id)
            if known is None:
                continue
            if leaves:
                self._orders[order_id] = known._replace(leaves=leaves)
                continue
            del self._orders[order_id]
            queue = self._queues[known.side, known.price]
            del queue[order_id]
            if not queue:
                del self._queues[known.side, known.price]


class OrderFeed(StateFeed):
    """Keeps the order queues of a market up to date, also over reconnects.

    Iteration yields `queues` after each change. A slow program gets the newest state and skips
    steps.
    """

    def __init__(self, reader: Reader, market: int) -> None:
        """Prepare; nothing is asked for yet."""
        super().__init__(reader, messages.ORDERS, market)
        self.queues = OrderQueues(market)
        self._is_fresh = False
        self._parts: list[bytes] = []

    def __aiter__(self) -> AsyncIterator[OrderQueues]:
        """Yield the queues whenever they have changed, until the feed is closed."""
        return Steps(self._next)

    async def _next(self) -> OrderQueues:
        while not self._is_fresh:
            if not await self.wait():
                raise StopAsyncIteration
        self._is_fresh = False
        return self.queues

    async def until(self, sequence: int) -> OrderQueues:
        """Return the queues when they have reached a sequence number of the market's data."""
        while self.queues.sequence < sequence and await self.wait():
            pass
        return self.queues

    @property
    def sequence(self) -> int:
        """The sequence number of the market's data that the queues have reached."""
        return self.queues.sequence

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a SUBSCRIBED: what came in part comes again."""
        self._parts.clear()
        super().take_message(kind, frame)

    def take_state(self, frame: bytes) -> None:
        """Take a BOOK_ORDERS: all orders, or what has changed since the last one.

        After a gap, or when a node lags behind the one before, another one is asked.
        """
        _, more, log_index, first, last, _ = formats.BOOK_ORDERS.unpack_from(frame)
        queues = self.queues
        if last < queues.sequence:
            self.reader.restart()
            return
        if first not in {0, queues.sequence + 1}:
            self.reader.take_gap(StreamGap(self.feed, self.stream, queues.sequence, last))
            return
        self._parts.append(frame[messages.BOOK_ORDERS_RECORDS :])
        if more:
            return
        if first == 0:
            queues.clear()
        queues.apply(b"".join(self._parts))
        self._parts.clear()
        queues.log_index, queues.sequence = log_index, last
        self._is_fresh = True
        self.ready.set()
