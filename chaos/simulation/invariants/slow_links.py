"""Invariants of slow links: they cost time, but no copies and no elections."""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.node.consensus.peers.peer_messages import Append, Appended, Vote

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class _Sent(NamedTuple):
    connection: object
    probe: int
    last_index: int


class EntriesAreSentOnce(Invariant):
    """In its term, a leader sends an entry again on a connection only after a refusal."""

    name = "entries are sent once"

    def __init__(self, cluster: Cluster) -> None:
        """Start without messages."""
        super().__init__(cluster)
        self._sent: dict[tuple[int, int], _Sent] = {}
        """By term and follower: the last message with entries."""
        self._refused: dict[tuple[int, int], int] = {}
        """By term and follower: the newest probe that was refused."""

    def promised(self, host: Host, peer: int, promise: Appended | Vote) -> None:
        """Note a refusal."""
        del peer
        if isinstance(promise, Appended) and not promise.accepted:
            key = (promise.term, host.number)
            self._refused[key] = max(promise.probe, self._refused.get(key, 0))

    def sent_entries(self, host: Host, peer: int, message: Append) -> None:
        """Compare with the last entries for that follower."""
        assert host.node is not None
        connection = host.node.replica._transport.connection_to(peer)  # noqa: SLF001 - only its identity
        key = (message.term, peer)
        before = self._sent.get(key)
        self._sent[key] = _Sent(connection, message.probe, message.entries[-1][1])
        if before is not None and before.connection is connection:
            first = message.previous_index + 1
            self.require(
                first > before.last_index or self._refused.get(key, 0) >= before.probe,
                f"node {host.number} sends entry {first} to node {peer} again",
            )


class LeaderStays(Invariant):
    """While a link is slow, the leader stays. For runs in which nothing else may depose it."""

    name = "slow links keep their leader"

    def state_changed(self, host: Host, state: int) -> None:
        """Fail if a node campaigns, or a leader steps down."""
        del state
        self._check(f"node {host.number} changes its role")

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Check that there is a leader."""
        del host, first
        self._check(f"entry {applied.index} is applied")

    def _check(self, occasion: str) -> None:
        cluster = self.cluster
        if any(link.bytes_per_second for link in cluster.network.links()):
            terms = [host.node.replica.term for host in cluster.hosts.values() if host.node]
            leader = cluster.leaders.get(max(terms))
            self.require(
                leader in [host.number for host in cluster.leading],
                f"{occasion}, and nobody leads the newest term: {cluster.describe()}",
            )
