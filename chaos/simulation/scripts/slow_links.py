"""Links of 100 kB a second, with the times and sizes of a real cluster."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.faults.links import links_of
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.slow_links import LeaderStays
from quorumbook.chaos.simulation.scripts.script import STEP, Script
from quorumbook.cluster.testing.virtual.link import CUT, Link, LinkFault
from quorumbook.node.consensus.raft.timing import Timing

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_SLOW: Final = LinkFault(bytes_per_second=100_000)
_LARGE: Final = 5_000
"""Commands of an entry that needs more than a second."""


class SlowLinks(Script):
    """A follower gets a large entry, catches up, and loads a snapshot, all over a slow link.

    The seed decides whether only its links are slow, or all.
    """

    timing = Timing(margin_bytes=400)
    invariants = (LeaderStays,)

    def __init__(self, cluster: Cluster) -> None:
        """Let the clients trade at first, so that there is a snapshot."""
        super().__init__(cluster)
        for link in self._links_of_clients():
            link.heal()

    def play(self) -> None:
        """Keep the leader busy with one follower, in three ways."""
        hosts = list(self.hosts.values())
        leader = self._trade_until_a_snapshot()
        follower = next(host for host in hosts if host is not leader)
        slow = self.cluster.random.choice((hosts, [follower]))
        self.say(f"links of nodes {[host.number for host in slow]} carry 100 kB a second")
        ends = [link.add_fault(_SLOW) for link in links_of(self.cluster.network, slow, hosts)]

        self.say("the leader appends a large entry")
        self.propose(leader.number, _LARGE)
        self.wait_until(self._is_everywhere, STEP)

        self.say(f"node {follower.number} misses entries, and catches up")
        follower.kill()
        for commands in (_LARGE // 4, 1, _LARGE // 10, _LARGE // 10):
            self.propose(leader.number, commands)
        follower.start()
        self.wait_until(self._is_everywhere, STEP)

        self.say(f"node {follower.number} loses its disk, and needs a snapshot")
        follower.kill()
        follower.lose_disk()
        follower.start()
        self.wait_until(self._is_everywhere, STEP)
        assert self.replica(follower.number).guard.receiver.installed == 1
        for end in ends:
            end()

    def _trade_until_a_snapshot(self) -> Host:
        """Return the leader, once its log no longer begins at the start and no client writes."""
        self.wait_until(self._has_compacted, STEP)
        for link in self._links_of_clients():
            link.add_fault(CUT)
        self.wait(0.1)
        self.wait_until(self._is_everywhere, STEP)
        (leader,) = self.cluster.leading
        return leader

    def _has_compacted(self) -> bool:
        leaders = self.cluster.leading
        return any(self.replica(host.number).journal.base_index > 1 for host in leaders)

    def _is_everywhere(self) -> bool:
        last = max(self.replica(number).last_index for number in self.hosts)
        return self.cluster.agree() and self.replica(1).applied_index == last

    def _links_of_clients(self) -> list[Link]:
        cluster = self.cluster
        return [
            cluster.network.link(client.address, host.address)
            for client in cluster.clients
            for host in self.hosts.values()
        ]
