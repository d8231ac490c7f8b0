"""Tracks how far a market's prices have moved within a rolling time window.

Time is cut into slices of an eighth of the window. The window is the current slice and the seven
before it, so it covers at least seven eighths of its length and at most all of it.

Since rules 2 one small trade cannot move the reference price. It follows the market once there were
trades at a new price in two slices, and by at most an eighth of the allowed distance per slice. If
there is no window, because only the band is set, a slice is a second.

An average by volume would not do, because in a quiet market one small trade is all the volume.
"""

from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.records import WATCH_RANGES, WATCH_REFERENCE, WATCH_SLICE, WATCH_SLICES
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.records.fields import i32_at, write_pair
from quorumbook.node.engine.records.market_rules import MarketRules
from quorumbook.node.engine.records.pages import Page, Record


class PriceSpan:
    """The lowest and the highest price within a window (0 for none), and the largest allowed move.

    A move of 0 allows every price. So does a reference price that is near enough; 0 for none.
    """

    def __init__(self, low: i64, high: i64, move: i64, reference: i64) -> None:
        """Store the range of prices in the window."""
        self.low: i64 = low
        self.high: i64 = high
        self.move: i64 = move
        self.reference: i64 = reference

    def admits(self, price: i64) -> bool:
        """Return whether a fill at `price` stays within the allowed move; if so, include it."""
        if self.low == 0:
            self.low = price
            self.high = price
        low = min(self.low, price)
        high = max(self.high, price)
        if self.move != 0 and high - low > self.move and not self.is_near_reference(price):
            return False
        self.low = low
        self.high = high
        return True

    def is_near_reference(self, price: i64) -> bool:
        """Return whether a price is within the allowed move of the reference price."""
        return self.reference != 0 and distance(price, self.reference) <= self.move


class PriceWindow(Record):
    """The reference price of a market, and the range of its recent fills in time slices."""

    def __init__(self, rules: MarketRules) -> None:
        """Start without a reference and an empty window."""
        self.rules: MarketRules = rules
        # The price that others are compared with; 0 for none. Under rules 1 the last fill's.
        self.reference: i64 = 0
        # What the reference will be after the order that is matching now; 0 for no change.
        self.next_reference: i64 = 0
        # The newest slice that has anything, and each slice's range at its number mod 8.
        self.slice: i64 = 0
        self.lows: list[int] = [0] * WATCH_SLICES
        self.highs: list[int] = [0] * WATCH_SLICES
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.rules.market, self.reference)
        write_i64_le(out, self.slice)
        for place in range(WATCH_SLICES):
            write_pair(out, self.lows[place], self.highs[place])

    def slice_at(self, stamp_ns: i64) -> i64:
        """Return the number of the slice that a time of the log falls into."""
        if self.rules.move == 0:
            return 0
        return stamp_ns // (self.rules.window_ns // WATCH_SLICES)

    def span(self, stamp_ns: i64, rules_version: i64) -> PriceSpan:
        """Return the range of prices in the window that ends now."""
        now = self.slice_at(stamp_ns)
        low: i64 = 0
        high: i64 = 0
        number = max(self.slice - WATCH_SLICES, now - WATCH_SLICES) + 1
        while number <= self.slice:
            # Before the first window is full, places of slices that never were are empty.
            place = number % WATCH_SLICES
            lowest: i64 = self.lows[place]
            if lowest != 0:
                low = lowest if low == 0 else min(low, lowest)
                high = max(high, self.highs[place])
            number += 1
        reference = self.reference if rules_version >= since.GRADUAL_REFERENCE_PRICE else 0
        return PriceSpan(low, high, self.rules.move, reference)

    def note(self, price: i64, stamp_ns: i64) -> None:
        """Include a price and make it the reference at once; the page must be touched."""
        self.reference = price
        self.include(price, self.slice_at(stamp_ns))

    def follow(self, price: i64, stamp_ns: i64) -> None:
        """Include a fill under rules 2; the page must be touched.

        The reference changes after the order, so that all its fills are held against the same one.
        """
        now = self.slice_at(stamp_ns)
        if self.rules.move == 0:
            now = stamp_ns // NANOSECONDS_PER_SECOND
        if self.reference == 0:
            self.next_reference = price
        elif now > self.slice:
            place = self.slice % WATCH_SLICES
            if self.lows[place] != 0:
                before = median(self.reference, self.lows[place], self.highs[place])
                confirmed = median(self.reference, before, price)
                slices = min(now - self.slice, WATCH_SLICES)
                self.next_reference = towards(self.reference, confirmed, self.step() * slices)
        self.include(price, now)

    def step(self) -> i64:
        """Return how far the reference may move in a slice: an eighth of the allowed distance."""
        most = self.rules.band if self.rules.move == 0 else self.rules.move
        return (most + WATCH_SLICES - 1) // WATCH_SLICES

    def end_order(self) -> None:
        """Update the reference after an order whose fills it was to stay the same for."""
        if self.next_reference != 0:
            self.reference = self.next_reference
            self.next_reference = 0

    def include(self, price: i64, now: i64) -> None:
        """Include a price in the range of a slice, which is the newest one."""
        number = max(self.slice, now - WATCH_SLICES) + 1
        while number <= now:
            self.lows[number % WATCH_SLICES] = 0
            self.highs[number % WATCH_SLICES] = 0
            number += 1
        self.slice = now
        place = now % WATCH_SLICES
        lowest: i64 = self.lows[place]
        self.lows[place] = price if lowest == 0 else min(lowest, price)
        highest: i64 = self.highs[place]
        self.highs[place] = max(highest, price)

    def empty(self) -> None:
        """Clear the window; the page must be touched."""
        self.slice = 0
        for place in range(WATCH_SLICES):
            self.lows[place] = 0
            self.highs[place] = 0


def median(one: i64, other: i64, third: i64) -> i64:
    """Return the price in the middle of three."""
    return max(min(one, other), min(max(one, other), third))


def distance(one: i64, other: i64) -> i64:
    """Return how far two prices are apart."""
    return max(one - other, other - one)


def towards(price: i64, goal: i64, most: i64) -> i64:
    """Return `goal`, or the price that is `most` from `price` in its direction if it is further."""
    return max(price - most, min(price + most, goal))


def read_price_window(value: bytes, offset: i64, rules: MarketRules) -> PriceWindow:
    """Return the price window in a WATCH record."""
    watch = PriceWindow(rules)
    watch.reference = i32_at(value, offset + WATCH_REFERENCE)
    watch.slice = read_i64_le(value, offset + WATCH_SLICE)
    for place in range(WATCH_SLICES):
        start = offset + WATCH_RANGES + 8 * place
        watch.lows[place] = i32_at(value, start)
        watch.highs[place] = i32_at(value, start + 4)
    return watch
