"""Invariants of fills, checked with a reference order book that is built from the events.

It knows who rests where from their owners' private events, and nothing of how the engine keeps
its books or locks.
"""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.invariants.replacements import replacements_of
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import BID, BUY_YES, CLOSE_BY_REPLACE, SELL_NO, SELL_YES
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


Level = tuple[int, bool, int]
"""Market, whether bids, and the YES price."""


class RestingOrder(NamedTuple):
    """A resting order."""

    level: Level
    leaves: int
    account: int = 0


class FillsAreFair(Invariant):
    """Best price first, then the oldest; no order fills beyond its size, nor any in its stead."""

    name = "fills are fair"

    def __init__(self, cluster: Cluster) -> None:
        """Start with an empty book."""
        super().__init__(cluster)
        self._levels: dict[Level, dict[int, None]] = {}
        self._resting: dict[int, RestingOrder] = {}
        self._leaves: dict[int, int] = {}
        self._filled: dict[int, int] = {}
        """What each order has filled, and those in whose stead it came."""
        self._replaced = (0, 0)
        """What the last order that was replaced had filled, and its size."""
        self._replacements: dict[int, int] = {}
        self._uncrossed: dict[int, int] = {}
        """The price at which a called market is being uncrossed."""
        self._waiting: set[int] = set()
        """Orders in a taker delay, which since rules 6 pass over owners that they have not met."""

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Find the orders of the entry that replace others."""
        del host
        if first:
            self._replacements = replacements_of(applied)

    @on_event(layout.ORDER_RESTED)
    def rested(self, event: LogEvent) -> None:
        """Add an order after all others at its price."""
        order, market = event.i64(layout.ORDER_ID), event.i32(layout.ORDER_MARKET)
        intent, price = event.i32(layout.RESTED_INTENT), event.i32(layout.RESTED_PRICE)
        yes_price = price if intent in {BUY_YES, SELL_YES} else PRICE_SCALE - price
        level = (market, intent in {BUY_YES, SELL_NO}, yes_price)
        self._levels.setdefault(level, {})[order] = None
        leaves = event.i64(layout.RESTED_LEAVES)
        if order not in self._leaves:
            self._enter(order, leaves)
        self._resting[order] = RestingOrder(level, leaves, event.stream)
        self._leaves[order] = leaves

    @on_event(layout.ORDER_CLOSED)
    def closed(self, event: LogEvent) -> None:
        """Remove an order from the book."""
        order = event.i64(layout.ORDER_ID)
        if event.i32(layout.CLOSED_REASON) == CLOSE_BY_REPLACE:
            filled = self._filled.get(order, 0)
            self._replaced = (filled, filled + event.i64(layout.CLOSED_LEAVES))
        self._forget(order)

    @on_event(layout.ORDER_REDUCED)
    def reduced(self, event: LogEvent) -> None:
        """Store the remaining lots of an order."""
        self._leaves[event.i64(layout.ORDER_ID)] = event.i64(layout.REDUCED_LEAVES)

    @on_event(layout.ORDER_AMENDED)
    def amended(self, event: LogEvent) -> None:
        """Store an order's new size.

        One that loses its time priority is out of the book until it rests again.
        """
        order = event.i64(layout.ORDER_ID)
        if not event.i32(layout.AMENDED_KEEPS_PLACE):
            self._leave_level(order)
        self._leaves[order] = event.i64(layout.AMENDED_LEAVES)

    @on_event(layout.ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Note that an order waits. `TakersKeepTheirMakers` checks with whom it trades."""
        if self.cluster.replay.venue.rules_version >= 6:
            self._waiting.add(event.i64(layout.ORDER_ID))

    @on_event(layout.DELAY_ENDED)
    def delay_ended(self, event: LogEvent) -> None:
        """Note that an order waits no more."""
        self._waiting.discard(event.i64(layout.ORDER_ID))

    @on_event(layout.MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Forget the price of a market that is uncrossed, or called again."""
        self._uncrossed.pop(event.stream, None)

    @on_event(layout.AUCTION_PRICED)
    def priced(self, event: LogEvent) -> None:
        """Note at which price a called market is uncrossed."""
        price = event.i64(layout.AUCTION_PRICED_PRICE)
        self._uncrossed[event.stream] = price

    @on_event(layout.FILL)
    def filled_in_market(self, event: LogEvent) -> None:
        """Check that the maker is the oldest order at the best price; in an auction, both are."""
        maker = event.i64(layout.FILL_MAKER_ORDER_ID)
        taker = event.i64(layout.FILL_TAKER_ORDER_ID)
        market, price = event.stream, event.i32(layout.FILL_PRICE)
        bids = event.i32(layout.FILL_TAKER_SIDE) != BID
        called = self._uncrossed.get(market)
        if taker in self._waiting:
            account, queue = (
                self._resting[maker].account,
                self._levels.get((market, bids, price), ()),
            )
            first = next((one for one in queue if self._resting[one].account == account), None)
            self.require(
                first == maker, f"order {maker} fills at {price} before its account's {first}"
            )
            return
        if called is None:
            best = self._check_first(market, maker, bids=bids)
            self.require(best == price, f"market {market} fills at {price} while {best} is there")
            return
        self.require(price == called, f"market {market} fills at {price}, and clears at {called}")
        at = (
            self._check_first(market, maker, bids=bids),
            self._check_first(market, taker, bids=not bids),
        )
        bid, ask = at if bids else at[::-1]
        self.require(bid >= price >= ask, f"market {market} fills {bid} and {ask} at {price}")

    def _check_first(self, market: int, order: int, *, bids: bool) -> int:
        """Check that an order is the first of its side, and return its price."""
        prices = [one for number, side, one in self._levels if number == market and side == bids]
        best = 0
        if prices:
            best = max(prices) if bids else min(prices)
        queue = self._levels.get((market, bids, best), {})
        self.require(
            next(iter(queue), None) == order,
            f"order {order} fills in market {market} before {list(queue)[:2]} at {best}",
        )
        return best

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Check that the order had enough lots left."""
        order, lots = event.i64(layout.ORDER_ID), event.i64(layout.FILLED_LOTS)
        leaves = event.i64(layout.FILLED_LEAVES)
        if order not in self._leaves:
            self._enter(order, leaves + lots)
        before = self._leaves[order]
        self.require(
            leaves >= 0 and before - lots == leaves,
            f"order {order} fills {lots} of {before} and keeps {leaves}",
        )
        self._leaves[order] = leaves
        self._filled[order] = self._filled.get(order, 0) + lots
        if leaves == 0:
            self._forget(order)

    def _enter(self, order: int, leaves: int) -> None:
        """Add an order that is not known yet, with its first lots."""
        self._leaves[order] = leaves
        size = self._replacements.get(order)
        if size is not None:
            self._filled[order] = filled = self._replaced[0]
            size = size or self._replaced[1]
            self.require(
                filled + leaves == size,
                f"order {order} of {size} lots has {leaves} left after {filled} filled before it",
            )

    def _forget(self, order: int) -> None:
        self._leave_level(order)
        self._leaves.pop(order, None)
        self._filled.pop(order, None)

    def _leave_level(self, order: int) -> None:
        known = self._resting.pop(order, None)
        if known is not None:
            queue = self._levels[known.level]
            del queue[order]
            if not queue:
                del self._levels[known.level]
