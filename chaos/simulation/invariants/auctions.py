"""An invariant of call auctions, from the public feed alone."""

from bisect import bisect_left, bisect_right
from functools import cache
from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import AUCTION, BID, OPEN, UNCROSSING
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class AuctionsClear(Invariant):
    """An auction trades at the right price: most volume, then smallest imbalance, then its side.

    Nothing fills during the auction, or before the price is published; and a market that opens is
    not crossed.
    """

    name = "called markets clear where they should"

    def __init__(self, cluster: "Cluster") -> None:
        """Start without markets."""
        super().__init__(cluster)
        self._depth: dict[int, tuple[dict[int, int], dict[int, int]]] = {}
        """For each market: lots by price, for bids and for asks."""
        self._grids: dict[int, tuple[int, ...]] = {}
        """For each market: the prices that orders may have."""
        self._states: dict[int, int] = {}
        self._is_priced: dict[int, bool] = {}

    @on_event(layout.MARKET_CREATED)
    def created(self, event: LogEvent) -> None:
        """Note a market's grid."""
        self._grids[event.stream] = grid(event.i32(layout.MARKET_CREATED_TICK), 0, 1)
        self._depth[event.stream] = ({}, {})

    @on_event(layout.GRID_CHANGED)
    def grid_changed(self, event: LogEvent) -> None:
        """Note a market's new grid."""
        self._grids[event.stream] = grid(
            event.i32(layout.GRID_CHANGED_TICK),
            event.i32(layout.GRID_CHANGED_EDGE),
            event.i32(layout.GRID_CHANGED_EDGE_TICK),
        )

    @on_event(layout.DEPTH)
    def depth_changed(self, event: LogEvent) -> None:
        """Note the lots at a price."""
        side = self._depth[event.stream][event.i32(layout.DEPTH_SIDE) != BID]
        price, lots = event.i32(layout.DEPTH_PRICE), event.i64(layout.DEPTH_LOTS)
        side[price] = lots
        if not lots:
            del side[price]

    @on_event(layout.MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Store a market's state; when it opens, its book may not be crossed."""
        market = event.stream
        self._states[market] = event.i32(layout.MARKET_STATE_STATE)
        self._is_priced[market] = False
        bids, asks = self._depth[market]
        if self._states[market] == OPEN and bids and asks:
            self.require(max(bids) < min(asks), f"market {market} opens and is crossed")

    @on_event(layout.AUCTION_PRICED)
    def priced(self, event: LogEvent) -> None:
        """Compare a published price with the one that the depth gives."""
        market = event.stream
        published = (
            event.i64(layout.AUCTION_PRICED_PRICE),
            event.i64(layout.AUCTION_PRICED_LOTS),
            event.i64(layout.AUCTION_PRICED_SURPLUS),
        )
        found = clearing(*self._depth[market], self._grids[market])
        self.require(
            published == found, f"market {market} clears at {published}, its depth at {found}"
        )
        self._is_priced[market] = True

    @on_event(layout.FILL)
    def filled(self, event: LogEvent) -> None:
        """Check that a called market fills nothing before it has a price."""
        market = event.stream
        state = self._states.get(market)
        allowed = state != AUCTION and (state != UNCROSSING or self._is_priced[market])
        self.require(allowed, f"market {market} fills in state {state}")


@cache
def grid(tick: int, edge: int, edge_tick: int) -> tuple[int, ...]:
    """Return all prices on a grid that is finer under `edge`, and as near to the other end."""
    finer = [
        price
        for price in range(0, PRICE_SCALE + 1, edge_tick or tick)
        if price < edge or price > PRICE_SCALE - edge
    ]
    return tuple(sorted({*range(0, PRICE_SCALE + 1, tick), *finer}))


def clearing(
    bids: dict[int, int], asks: dict[int, int], allowed: tuple[int, ...]
) -> tuple[int, int, int]:
    """Return price, lots and imbalance by trying all prices that can differ."""
    standing = set(bids) | set(asks)
    near: set[int] = set()
    for price in standing:
        place = bisect_left(allowed, price)
        near.update(allowed[max(0, place - 1) : place + 2])
    prices = [price for price in sorted(standing | near) if min(asks) <= price <= max(bids)]
    wanted = {one: sum(lots for at, lots in bids.items() if at >= one) for one in prices}
    offered = {one: sum(lots for at, lots in asks.items() if at <= one) for one in prices}
    most = max(min(wanted[one], offered[one]) for one in prices)
    prices = [one for one in prices if min(wanted[one], offered[one]) == most]
    least = min(abs(wanted[one] - offered[one]) for one in prices)
    best = [one for one in prices if abs(wanted[one] - offered[one]) == least]
    middle = (best[0] + best[-1]) // 2
    price = max(best[0], allowed[bisect_right(allowed, middle) - 1])
    if all(wanted[one] > offered[one] for one in best):
        price = best[-1]
    elif all(wanted[one] < offered[one] for one in best):
        price = best[0]
    demand = sum(lots for at, lots in bids.items() if at >= price)
    supply = sum(lots for at, lots in asks.items() if at <= price)
    return price, min(demand, supply), demand - supply
