"""The base class of invariants, and the occasions on which they are checked."""

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.world import ViolationError

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster
    from quorumbook.chaos.simulation.committed_log import Applied
    from quorumbook.chaos.simulation.following import Following
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.chaos.simulation.signed.histories import SignedBatch
    from quorumbook.chaos.simulation.world import Answered
    from quorumbook.client.streams.order_queues import OrderQueues
    from quorumbook.client.streams.tickers import Ticker
    from quorumbook.node.consensus.peers.peer_messages import Append, Appended, Vote
    from quorumbook.node.membership.member_list import Membership


OCCASIONS: Final = (
    "started",
    "promised",
    "sent_entries",
    "state_changed",
    "stamped",
    "applied",
    "committed",
    "appends_list",
    "log_changed",
    "yielded",
    "learned_of_removal",
    "answered",
    "received_events",
    "received_market_data",
    "batch_signed",
    "ended",
)
"""When an invariant can look: its methods of these names."""


def on_event[Check: Callable[..., None]](*kinds: int) -> Callable[[Check], Check]:
    """Call a method for every event of these kinds, in the order of the log, once.

    It is called after `applied`, for the first node that applies the event's entry.
    """

    def mark(look: Check) -> Check:
        look.kinds = kinds  # type: ignore[attr-defined]
        return look

    return mark


class Invariant:
    """Checks one cluster from its start to its end.

    Override the relevant methods, and count the checks.
    """

    name = ""

    def __init__(self, cluster: Cluster) -> None:
        """Watch `cluster`."""
        self.cluster = cluster
        self.checked = 0

    def require(self, holds: bool, what: str) -> None:  # noqa: FBT001 - reads as a sentence
        """Raise ViolationError unless `holds`."""
        self.checked += 1
        if not holds:
            raise ViolationError(self.name, what)

    def list_checks(self) -> Iterator[tuple[str | int, Callable[..., None]]]:
        """Yield its methods that check something, each with the occasion or the kind of event."""
        for occasion in OCCASIONS:
            if getattr(type(self), occasion) is not getattr(Invariant, occasion):
                yield occasion, getattr(self, occasion)
        for name, method in vars(type(self)).items():
            for kind in getattr(method, "kinds", ()):
                yield kind, getattr(self, name)

    def started(self, host: Host) -> None:
        """Look at a node that has just been put together from its disk."""

    def promised(self, host: Host, peer: int, promise: Appended | Vote) -> None:
        """Check what a node tells `peer` about its log, or its vote, when it is sent."""

    def sent_entries(self, host: Host, peer: int, message: Append) -> None:
        """Look at entries that a leader sends to `peer`."""

    def state_changed(self, host: Host, state: int) -> None:
        """Look at a node whose Raft state has changed."""

    def stamped(self, host: Host, stamp_ns: int) -> None:
        """Check the timestamp of a leader's new entry."""

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Look at a node that has just applied an entry; `first` when no other has before."""

    # The next five occur only in runs that change members.

    def committed(self, host: Host, index: int) -> None:
        """Look at a leader that has just advanced its commit index to `index`."""

    def appends_list(self, host: Host, membership: Membership) -> None:
        """Check a member list that a leader is about to append."""

    def log_changed(self, host: Host) -> None:
        """Look at a node whose log or snapshot has changed."""

    def yielded(self, host: Host, peer: int) -> None:
        """Look at a node whose term or leadership has ended with a message from `peer`."""

    def learned_of_removal(self, host: Host) -> None:
        """Look at a machine whose node has stopped because it is no member any more."""

    def answered(self, answer: Answered) -> None:
        """Check an answer to a reader."""

    def received_events(self, following: Following, frames: bytes) -> None:
        """Look at events that a subscriber has just got."""

    def received_market_data(self, seen: Ticker | OrderQueues) -> None:
        """Check the market data that a reader received."""

    def batch_signed(self, batch: SignedBatch) -> None:
        """Check a batch that an honest settler signs, in a protected exchange."""

    def ended(self) -> None:
        """Check the final state, once all faults have ended and the cluster is idle."""
