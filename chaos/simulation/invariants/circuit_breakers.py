"""An invariant of markets with a circuit breaker, from the events alone."""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.invariants.rules import RulesInForce
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import CALLED, MAKER, OPEN

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class CircuitBreaker(NamedTuple):
    """The largest move of a market's price, and the time for which it is certain."""

    move: int
    span_ns: int


class CircuitBreakersHold(Invariant):
    """Fills of a market within seven eighths of a window are not further apart than is allowed.

    That is the allowed move under rules 1. Since rules 2 a price may also be that far from the
    reference price, on either side, and the reference moves by as much within a window.

    A pause clears what was before it. Auctions are exempt, and since rules 2 trades between
    accounts of one owner are too.
    """

    name = "prices pause before they leap"

    def __init__(self, cluster: Cluster) -> None:
        """Start with no market guarded."""
        super().__init__(cluster)
        self._guards: dict[int, CircuitBreaker] = {}
        self._fills: dict[int, list[tuple[int, int]]] = {}
        """For each guarded market: the time and price of its fills."""
        self._rules = RulesInForce(cluster.setting.genesis.rules_version)
        self._owners: dict[int, int] = {}
        """The owner of each subaccount."""
        self._fill = (0, 0)
        """Market and YES price of the newest fill, and then the owner of its maker."""
        self._maker = 0

    @on_event(layout.RULES_CHANGED)
    def switched(self, event: LogEvent) -> None:
        """Store the version of the rules."""
        self._rules.switch(event)

    @on_event(layout.SUBACCOUNT_OPENED)
    def opened(self, event: LogEvent) -> None:
        """Store who owns a subaccount."""
        account = event.i32(layout.SUBACCOUNT_OPENED_ACCOUNT)
        self._owners[account] = event.i32(layout.SUBACCOUNT_OPENED_OWNER)

    @on_event(layout.GUARDS_CHANGED)
    def guarded(self, event: LogEvent) -> None:
        """Store a market's circuit breaker."""
        market = event.stream
        window_ns = event.i64(layout.GUARDS_CHANGED_WINDOW)
        guard = CircuitBreaker(event.i32(layout.GUARDS_CHANGED_MOVE), window_ns // 8 * 7)
        self._guards[market] = guard
        self._fills[market] = []

    @on_event(layout.MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Clear the fills of a market that opens."""
        if event.i32(layout.MARKET_STATE_STATE) == OPEN:
            self._fills[event.stream] = []

    @on_event(layout.FILL)
    def filled(self, event: LogEvent) -> None:
        """Store a fill. The next events name the owners of its maker and its taker."""
        self._fill = event.stream, event.i32(layout.FILL_PRICE)

    @on_event(layout.ORDER_FILLED)
    def filled_order(self, event: LogEvent) -> None:
        """Check a fill once both owners are known."""
        liquidity = event.i32(layout.FILLED_LIQUIDITY)
        owner = self._owners.get(event.stream, event.stream)
        if liquidity == MAKER:
            self._maker = owner
        elif liquidity != CALLED and (self._rules.at(event) < 2 or owner != self._maker):
            self._compare(*self._fill, event)

    def _compare(self, market: int, price: int, event: LogEvent) -> None:
        """Compare a fill with those that are not too old."""
        guard, now_ns = self._guards.get(market), event.stamp_ns
        if guard is None or guard.move == 0:
            return
        fills = [fill for fill in self._fills[market] if fill[0] > now_ns - guard.span_ns]
        fills.append((now_ns, price))
        self._fills[market] = fills
        prices = [one for _, one in fills]
        most = guard.move if self._rules.at(event) < 2 else 3 * guard.move
        self.require(
            max(prices) - min(prices) <= most,
            f"market {market} fills from {min(prices)} to {max(prices)} in {guard.span_ns} ns, "
            f"{most} is too far",
        )
