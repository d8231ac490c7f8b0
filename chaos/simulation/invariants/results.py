"""An invariant of resolutions, from the events alone."""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.invariants.rules import RulesInForce
from quorumbook.node.domain import events as layout
from quorumbook.node.domain import since
from quorumbook.node.domain.terms import AUCTION, OPEN, RESOLVED, RESOLVER

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class Proposal(NamedTuple):
    """A proposed price, and the end of its challenge window."""

    price: int
    final_at_ns: int


class ResultsCanBeChallenged(Invariant):
    """No result replaces a proposal whose window is open, and resolvers overrule no operator.

    Since rules 10, no market opens while it has a proposal.

    A winner settles the other outcomes of its event at 0, whatever their windows say.
    """

    name = "results can be challenged"

    def __init__(self, cluster: Cluster) -> None:
        """Start without proposals."""
        super().__init__(cluster)
        self._rules = RulesInForce(cluster.setting.genesis.rules_version)
        self._resolvers: set[int] = set()
        self._proposals: dict[int, Proposal] = {}
        self._held: set[int] = set()

    @on_event(layout.RULES_CHANGED)
    def switched(self, event: LogEvent) -> None:
        """Store the version of the rules."""
        self._rules.switch(event)

    @on_event(layout.KEY_GRANTED)
    def granted(self, event: LogEvent) -> None:
        """Store the key of a resolver."""
        if event.i32(layout.KEY_EVENT_ROLE) == RESOLVER:
            self._resolvers.add(event.i32(layout.KEY_EVENT_KEY))

    @on_event(layout.RESOLUTION_PROPOSED)
    def proposed(self, event: LogEvent) -> None:
        """Store a proposal, which never shortens the window."""
        new = Proposal(
            event.i32(layout.RESOLUTION_PROPOSED_PRICE),
            event.i64(layout.RESOLUTION_PROPOSED_FINAL_AT),
        )
        old = self._proposals.get(event.stream, new)
        self.require(old.final_at_ns <= new.final_at_ns, f"market {event.stream}: {old}, {new}")
        self._proposals[event.stream] = new

    @on_event(layout.RESOLUTION_DISPUTED)
    def disputed(self, event: LogEvent) -> None:
        """Note a dispute by an operator or a stopper."""
        key = event.i32(layout.RESOLUTION_DISPUTED_KEY)
        if key and key not in self._resolvers and self._rules.at(event) >= 4:
            self._held.add(event.stream)

    @on_event(layout.RESOLUTION_WITHDRAWN)
    def withdrawn(self, event: LogEvent) -> None:
        """Forget the proposal: the next result has a window of its own."""
        market = event.stream
        self.require(market in self._proposals, f"market {market} has no result to withdraw")
        self._proposals.pop(market, None)
        self._held.discard(market)

    @on_event(layout.ATTESTED)
    def attested(self, event: LogEvent) -> None:
        """Check that no operator or stopper has disputed the market."""
        market = event.stream
        self.require(market not in self._held, f"market {market} counts an attestation while held")

    @on_event(layout.MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Check that a market with a result stays shut, and pays nothing before its window ends."""
        market, price = event.stream, event.i32(layout.MARKET_STATE_PRICE)
        proposal = self._proposals.get(market)
        state = event.i32(layout.MARKET_STATE_STATE)
        if proposal and self._rules.at(event) >= since.SIGNED_RESULTS_HALT:
            self.require(state not in {OPEN, AUCTION}, f"market {market} trades after {proposal}")
        if proposal and price and state == RESOLVED:
            self.require(
                proposal.final_at_ns <= event.stamp_ns,
                f"market {market} pays {price} at {event.stamp_ns}, after {proposal}",
            )
