"""An invariant of call auctions, from the public feed alone."""

from bisect import bisect_right
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.invariants.rules import RulesInForce
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import AUCTION, BID, OPEN, UNCROSSING
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE, PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class AuctionsClear(Invariant):
    """An auction trades at the right price: most volume, then smallest imbalance, then its side.

    Since rules 2, the price band and the reference price count too. A market with a band or a
    circuit breaker publishes its reference price only when these are set. After its next trade or
    halt, every price passes that some reference price could give.

    Nothing fills during the auction, or before the price is published; and a market that opens is
    not crossed.
    """

    name = "called markets clear where they should"

    def __init__(self, cluster: Cluster) -> None:
        """Start without markets."""
        super().__init__(cluster)
        self._depth: dict[int, tuple[dict[int, int], dict[int, int]]] = {}
        """For each market: lots by price, for bids and for asks."""
        self._grids: dict[int, tuple[int, ...]] = {}
        """For each market: the prices that orders may have."""
        self._states: dict[int, int] = {}
        self._is_priced: dict[int, bool] = {}
        self._rules = RulesInForce(cluster.setting.genesis.rules_version)
        self._last_prices: dict[int, int] = {}
        self._guards: dict[int, tuple[int | None, int]] = {}
        """For each guarded market: its reference price if that is known, and its band."""

    @on_event(layout.RULES_CHANGED)
    def switched(self, event: LogEvent) -> None:
        """Store the version of the rules."""
        self._rules.switch(event)

    @on_event(layout.GUARDS_CHANGED)
    def guarded(self, event: LogEvent) -> None:
        """Store a market's reference price and band."""
        band = event.i32(layout.GUARDS_CHANGED_BAND)
        self._guards[event.stream] = event.i32(layout.GUARDS_CHANGED_REFERENCE), band
        if not band and not event.i32(layout.GUARDS_CHANGED_MOVE):
            del self._guards[event.stream]

    @on_event(layout.FILL, layout.MARKET_PAUSED)
    def reference_may_move(self, event: LogEvent) -> None:
        """Forget the reference price of a guarded market."""
        if event.stream in self._guards:
            self._guards[event.stream] = None, self._guards[event.stream][1]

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
        depth = Depth(*self._depth[market], self._grids[market])
        reference, band = self._guards.get(market, (self._last_prices.get(market, 0), 0))
        prices = right_prices(depth, self._rules.at(event), reference, band)
        found = depth.at(published[0] if published[0] in prices else prices[0])
        self.require(
            published == found, f"market {market} clears at {published}, its depth at {found}"
        )
        self._is_priced[market] = True

    @on_event(layout.FILL)
    def filled(self, event: LogEvent) -> None:
        """Check that a called market fills nothing before it has a price."""
        market = event.stream
        self._last_prices[market] = event.i32(layout.FILL_PRICE)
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


class Depth(NamedTuple):
    """A crossed book: lots by price for both sides, and the prices that orders may have."""

    bids: dict[int, int]
    asks: dict[int, int]
    allowed: tuple[int, ...]

    def at(self, price: int) -> tuple[int, int, int]:
        """Return a price with the lots that trade at it, and the imbalance."""
        demand = sum(lots for at, lots in self.bids.items() if at >= price)
        supply = sum(lots for at, lots in self.asks.items() if at <= price)
        return price, min(demand, supply), demand - supply


def right_prices(depth: Depth, rules: int, reference: int | None, band: int) -> list[int]:
    """Return the auction price. If the reference price is not known, return all that may be it."""
    lowest, highest = min(depth.asks), max(depth.bids)
    if rules < 2:
        reference = 0
    else:  # A bid at the highest price and an ask at the lowest take any price, so they set none.
        limits = (depth.bids.keys() - {MAX_PRICE}) | (depth.asks.keys() - {MIN_PRICE})
        limits = {one for one in limits if lowest <= one <= highest}
        if limits:
            lowest, highest = min(limits), max(limits)
        elif reference == 0:
            reference = PRICE_SCALE // 2
    candidates = sorted({*depth.bids, *depth.asks, *depth.allowed})
    found = [depth.at(one) for one in candidates if lowest <= one <= highest]
    most = max(lots for _, lots, _ in found)
    surplus = {price: rest for price, lots, rest in found if lots == most}
    prices = list(surplus)
    if band and reference is None:
        return prices
    if band and reference:
        prices = [one for one in prices if abs(one - reference) <= band] or prices
    least = min(abs(surplus[one]) for one in prices)
    best = [one for one in prices if abs(surplus[one]) == least]
    if reference is None:
        return best
    if reference:
        return [min(best, key=lambda one: abs(one - reference))]
    return [_by_side({one: surplus[one] for one in best}, depth.allowed)]


def _by_side(surplus: dict[int, int], allowed: tuple[int, ...]) -> int:
    """Return the highest price if bids are left over, the lowest if asks are, else the middle."""
    lowest, highest = min(surplus), max(surplus)
    if surplus[highest] > 0:
        return highest
    if surplus[lowest] < 0:
        return lowest
    return max(lowest, allowed[bisect_right(allowed, (lowest + highest) // 2) - 1])
