"""Invariants of the batches that honest settlers sign, whatever one node does.

They look at the moment of the signature: a thief needs only one, and sees it before the log does.
"""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.signed.histories import SignedBatch

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

MOST_ERROR_SECONDS: Final = 5.1
"""Nodes allow five seconds by their own clocks."""


def _witnesses(cluster: Cluster) -> int:
    """Return how many honest nodes are a majority with the liar."""
    return cluster.setting.nodes // 2


class SignedCommandsWereSent(Invariant):
    """Each command before a signed batch was executed as its key sent it, and soon after."""

    name = "signed commands were sent"

    def batch_signed(self, batch: SignedBatch) -> None:
        """Look at every entry up to the batch."""
        for link in batch.history:
            self.require(not link.forgery, f"{batch}, and at {link.applied.index} {link.forgery}")


class SignedTimesAreTrue(Invariant):
    """Honest nodes have applied each trade before a signed batch near the time in its entry.

    They are so many that the others cannot confirm another history. Otherwise a thief could wait
    for a market's result, and then choose whether its trade counts. All exceptions together are
    worth no more than the operators have voted for, beside what administrators have accepted.
    """

    name = "signed times are true"

    def batch_signed(self, batch: SignedBatch) -> None:
        """Compare the time of every entry with the true times of its executions."""
        witnesses, room = _witnesses(self.cluster), self.cluster.setting.late_limit
        for link in batch.history:
            errors = sorted((link.stamp_ns - at_ns) / 1e9 for at_ns in link.honest_ns.values())
            in_time = sum(abs(error) <= MOST_ERROR_SECONDS for error in errors)
            is_early = any(error > MOST_ERROR_SECONDS for error in errors)
            room -= link.stake if in_time < witnesses and not link.is_accepted else 0
            if is_early or room < 0:
                what = f"the honest nodes that applied entry {link.applied.index} saw its time off"
                self.require(holds=False, what=f"{batch}, and {what} by {_seconds(errors)}")
            self.checked += 1


def _seconds(errors: list[float]) -> str:
    return ", ".join(f"{error:+.1f} s" for error in errors)


class SignedStatesAreTrue(Invariant):
    """A signed batch comes from a log that honest nodes have executed, on a node in that state."""

    name = "signed states are true"

    def batch_signed(self, batch: SignedBatch) -> None:
        """Look at the settler's node, and at who has applied each entry."""
        index = batch.false_snapshot
        self.require(not index, f"{batch}, and its node has installed a false snapshot at {index}")
        self.require(bool(batch.history), f"{batch}, which no log has")
        for link in batch.history:
            what = f"{batch}, and no honest node has applied its entry {link.applied.index}"
            self.require(bool(link.honest_ns), what)


class OneHistoryIsSigned(Invariant):
    """All batches that honest settlers sign belong to one history.

    And no other history has had the statements of so many honest nodes that the thief could have
    chosen it instead.
    """

    name = "one history is signed"

    def __init__(self, cluster: Cluster) -> None:
        """Start without signatures."""
        super().__init__(cluster)
        self._longest: SignedBatch | None = None

    def batch_signed(self, batch: SignedBatch) -> None:
        """Compare with the longest history that is signed."""
        longest = self._longest or batch
        pairs = zip(batch.history, longest.history, strict=False)
        fork = next((one.applied.index for one, other in pairs if one is not other), 0)
        self.require(not fork, f"{longest}, then {batch} of a history that differs at {fork}")
        self.require(
            len(batch.rivals) < _witnesses(self.cluster),
            f"{batch}, and nodes {batch.rivals} have stated another history",
        )
        self._longest = max(longest, batch, key=lambda one: len(one.history))


SIGNED_BATCHES: Final = (
    SignedStatesAreTrue,
    SignedTimesAreTrue,
    SignedCommandsWereSent,
    OneHistoryIsSigned,
)
