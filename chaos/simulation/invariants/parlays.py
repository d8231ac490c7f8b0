"""An invariant of parlays, from the events alone."""

from fractions import Fraction
from math import floor, prod
from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import MOST_PARLAY_LEGS, OPEN, PARLAY_BID, RESOLVED, VOIDED
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class ParlaysFollowTheirLegs(Invariant):
    """A parlay trades only while its undecided legs are open, and pays the product of its legs."""

    name = "parlays follow their legs"

    def __init__(self, cluster: Cluster) -> None:
        """Start without markets."""
        super().__init__(cluster)
        self._legs: dict[int, dict[int, int]] = {}
        """For each parlay, the price that was paid for each outcome."""
        self._states: dict[int, int] = {}
        self._results: dict[int, Fraction] = {}

    @on_event(layout.PARLAY_CHANGED)
    def changed(self, event: LogEvent) -> None:
        """Store the legs of a bid."""
        if event.i32(layout.PARLAY_CHANGED_STATE) == PARLAY_BID:
            offsets = (layout.PARLAY_CHANGED_LEGS + 8 * leg for leg in range(MOST_PARLAY_LEGS))
            legs = {event.i32(at): event.i32(at + 4) for at in offsets if event.i32(at)}
            self._legs[event.i32(layout.PARLAY_CHANGED_PARLAY)] = legs

    @on_event(layout.MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Store the state of a market, and its result."""
        state = self._states[event.stream] = event.i32(layout.MARKET_STATE_STATE)
        if state in {RESOLVED, VOIDED}:
            yes = Fraction(event.i32(layout.MARKET_STATE_PRICE), PRICE_SCALE)
            self._results |= {event.stream: yes, -event.stream: 1 - yes}

    @on_event(layout.FILL)
    def filled(self, event: LogEvent) -> None:
        """Check that each leg is open, or has a result and has not lost."""
        legs = self._legs.get(event.stream, ())
        is_fair = all(self._states[abs(one)] == OPEN or self._results.get(one) for one in legs)
        self.require(is_fair, f"parlay {event.stream} trades with a leg that is closed or lost")

    @on_event(layout.REDEEMED)
    def redeemed(self, event: LogEvent) -> None:
        """Compare the price of a payout with the results of the legs."""
        parlay, price = event.i32(layout.REDEEMED_MARKET), event.i32(layout.REDEEMED_PRICE)
        if legs := self._legs.get(parlay):
            values = [
                Fraction(paid, PRICE_SCALE) if 0 < self._results[one] < 1 else self._results[one]
                for one, paid in legs.items()
                if one in self._results
            ]
            is_decided = 0 in values or len(values) == len(legs)
            is_right = is_decided and price == floor(PRICE_SCALE * prod(values))
            self.require(is_right, f"parlay {parlay} pays {price} after {values} of {legs}")
