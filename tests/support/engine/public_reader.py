"""Rebuilds market data from public events, for comparison with the venue's own."""

import struct
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from quorumbook.node.domain.booked import Booked
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import Side
from quorumbook.node.protocol.book_orders import BookOrders
from tests.support.commands.frames import split_frames

if TYPE_CHECKING:
    from tests.support.engine.venue_driver import Event


@dataclass
class Traded:
    """The trade statistics of a market."""

    price: int = 0
    side: int = 0
    lots: int = 0
    fill: int = 0
    volume: int = 0
    low: int = 0
    high: int = 0

    def take(self, body: bytes) -> None:
        """Count a FILL."""
        self.fill, self.price, _, self.lots, self.side = struct.unpack_from("<qiiqi", body)
        self.volume += self.lots
        self.low = min(self.low or self.price, self.price)
        self.high = max(self.high, self.price)


def ticker_of(depth: dict[tuple[Side, int], int], traded: Traded) -> tuple[int, ...]:
    """Return a TICKER's fields from `bid` on."""
    bid = max((price for side, price in depth if side == Side.BID), default=0)
    ask = min((price for side, price in depth if side == Side.ASK), default=0)
    best = (bid, ask, depth.get((Side.BID, bid), 0), depth.get((Side.ASK, ask), 0))
    last = (traded.price, traded.side, traded.lots, traded.fill)
    return (*best, *last, traded.volume, traded.low, traded.high)


@dataclass
class Feed:
    """A subscriber of all streams. It checks sequence numbers and rebuilds the depth."""

    sequences: dict[tuple[str, int], int] = field(default_factory=lambda: defaultdict(int))
    depth: dict[int, dict[tuple[Side, int], int]] = field(default_factory=lambda: defaultdict(dict))
    traded: dict[int, Traded] = field(default_factory=lambda: defaultdict(Traded))

    def follow(self, events: Iterable[Event]) -> None:
        """Read events in order. A stream that skips or repeats a number is an error."""
        for event in events:
            family = "venue" if event.kind >= 224 else "market" if event.kind >= 192 else "account"
            stream = (family, event.stream)
            expected = self.sequences[stream] + 1 if stream in self.sequences else None
            assert expected in (None, event.stream_sequence), (event, expected)
            self.sequences[stream] = event.stream_sequence
            if event.kind == EventType.DEPTH:
                price, side, lots = struct.unpack("<iiq", event.body)
                self.depth[event.stream][Side(side), price] = lots
            elif event.kind == EventType.FILL:
                self.traded[event.stream].take(event.body)

    def levels(self, market: int) -> dict[tuple[Side, int], int]:
        """Return the depth of a market: the lots at each side and price where there are any."""
        return {level: lots for level, lots in self.depth[market].items() if lots}

    def ticker(self, market: int) -> tuple[int, ...]:
        """Return the expected ticker fields of a market, from the best bid on."""
        return ticker_of(self.levels(market), self.traded[market])


Resting = tuple[int, int, Side, int]
"""An order's id, its price, its side, and its leaves."""


class PublicOrders:
    """All resting orders, rebuilt from the public events of each log entry."""

    def __init__(self) -> None:
        """Start without markets."""
        self._scan = BookOrders()
        self._orders: dict[int, dict[int, Resting]] = {}
        self._sequences: dict[int, int] = {}

    def follow(self, events: bytes) -> None:
        """Apply the events of one log entry. New markets are tracked from their creation."""
        headers = [struct.unpack_from("<4xh14xiq", event) for event in split_frames(events)]
        for kind, market, _ in headers:  # A parlay gets its order in the entry that creates it.
            if kind == EventType.MARKET_CREATED:
                self._scan.add(market)
                self._orders[market], self._sequences[market] = {}, 0
        for changes in self._scan.changes(events):
            for frame in split_frames(changes.frames):
                self._take(frame)
        for kind, market, sequence in headers:
            if market in self._orders and 192 <= kind < 224:
                self._sequences[market] = sequence

    def _take(self, frame: bytes) -> None:
        market, _, _, first, last, count = struct.unpack_from("<8xiiqqqq", frame)
        assert first == self._sequences[market] + 1 <= last
        orders = self._orders[market]
        records = list(struct.iter_unpack("<qihhq", frame[48:]))
        assert len(records) == count
        for order, price, what, side, leaves in records:
            if what == Booked.ADDED:
                assert order not in orders
                orders[order] = (order, price, Side(side), leaves)
            elif order in orders:
                if leaves:
                    orders[order] = (*orders[order][:3], leaves)
                else:
                    del orders[order]

    def queue(self, market: int) -> list[Resting]:
        """Return a market's orders: bids, then asks, the best first, and at a price the oldest."""
        orders = self._orders[market].values()
        return sorted(orders, key=lambda one: (one[2], one[1] if one[2] == Side.ASK else -one[1]))
