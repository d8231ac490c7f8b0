"""Nodes that are some milliseconds apart, between which a leader spaces its entries."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.faults.links import links_of
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.scripts.script import STEP, Script
from quorumbook.cluster.testing.virtual.link import LinkFault
from quorumbook.node.consensus.raft.timing import Timing

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_ONE_WAY_NS: Final = (2_000_000, 4_000_000, 15_000_000)


class DistantNodes(Script):
    """A leader dies, stalls or hands over while several of its entries are in flight.

    Ordinary seeds have near nodes, and end before a leader has measured their distance.
    """

    timing = Timing(heartbeat=0.05, election_least=0.3, election_most=0.6)

    def __init__(self, cluster: Cluster) -> None:
        """Let the clients trade, and the disks take a random time."""
        super().__init__(cluster)
        cluster.network.heal()
        for host in self.hosts.values():
            del host.sync_ns

    def play(self) -> None:
        """Let a leader space entries for a while, and end its term in one of four ways."""
        cluster, random, hosts = self.cluster, self.cluster.random, list(self.hosts.values())
        self.wait_until(lambda: bool(cluster.leading), STEP)
        delay = LinkFault(slow_ns=random.choice(_ONE_WAY_NS))
        for link in links_of(cluster.network, hosts, hosts):
            link.add_fault(delay)
        self.wait_until(lambda: any(map(_spaces_entries, cluster.leading)), STEP)
        self.wait(random.uniform(0.2, 0.6))
        for leader in cluster.leading[:1]:
            self.say(f"node {leader.number} stops leading")
            self._depose(leader)
        self.wait(1.0)

    def _depose(self, leader: Host) -> None:
        way = self.cluster.random.choice(("kill", "power", "pause", "transfer"))
        if way == "transfer":
            leader.loop.run_inside(self.replica(leader.number).transfer_leadership)
        elif way == "pause":
            leader.loop.pause()
            self.wait(0.8)
            leader.loop.resume()
        else:
            (leader.kill if way == "kill" else leader.lose_power)()


def _spaces_entries(host: Host) -> bool:
    return host.node is not None and host.node._proposer.spacing.are_nodes_distant
