"""The invariant of taker delays, checked from the events alone."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import TAKER, CloseReason

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_OF_THE_VENUE: Final = frozenset(
    {
        *(CloseReason.MARKET_CLOSED, CloseReason.MARKET_PAUSED, CloseReason.MARKET_STOPPED),
        *(CloseReason.ACCOUNT_STOPPED, CloseReason.KEY_STOPPED, CloseReason.REDUCE_ONLY),
        *(CloseReason.PAUSED, CloseReason.GAME_STARTED),
    }
)


class TakersWait(Invariant):
    """No order takes before its delay is over. Each wait ends once, and only the venue cuts it."""

    name = "takers wait"

    def __init__(self, cluster: "Cluster") -> None:
        """Start without delays."""
        super().__init__(cluster)
        self._delays_ns: dict[int, int] = {}
        self._until_ns: dict[int, int] = {}

    @on_event(layout.TAKER_DELAY_CHANGED)
    def changed(self, event: LogEvent) -> None:
        """Store a market's delay."""
        self._delays_ns[event.stream] = event.i64(layout.TAKER_DELAY_CHANGED_DELAY)

    @on_event(layout.ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Store until when an order has to wait."""
        delay_ns = self._delays_ns[event.i32(layout.ORDER_MARKET)]
        self._until_ns[event.i64(layout.ORDER_ID)] = event.i64(layout.EVENT_STAMP) + delay_ns

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Check that a taker has waited, or did not have to."""
        order = event.i64(layout.ORDER_ID)
        if order in self._until_ns:
            is_due = self._until_ns[order] <= event.i64(layout.EVENT_STAMP)
            self.require(is_due, f"order {order} fills before its delay is over")
        elif event.i32(layout.FILLED_LIQUIDITY) == TAKER:
            delay_ns = self._delays_ns.get(event.i32(layout.ORDER_MARKET))
            self.require(not delay_ns, f"order {order} takes without a wait")

    @on_event(layout.DELAY_ENDED)
    def delay_ended(self, event: LogEvent) -> None:
        """Check that the order was waiting, and why a wait ends early."""
        order, reason = event.i64(layout.ORDER_ID), event.i32(layout.DELAY_ENDED_REASON)
        self.require(order in self._until_ns, f"order {order} ends a wait that it is not in")
        is_due = self._until_ns.pop(order, 0) <= event.i64(layout.EVENT_STAMP)
        self.require(is_due or reason in _OF_THE_VENUE, f"order {order} is withdrawn: {reason}")
