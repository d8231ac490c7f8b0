"""Disks and links that stay slow, with a launch's election timeouts."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.faults.links import links_of
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.scripts.script import STEP, Script
from quorumbook.chaos.simulation.world import ViolationError
from quorumbook.cluster.testing.virtual.link import LinkFault
from quorumbook.node.consensus.raft.timing import Timing

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_DELAYS_NS: Final = (400_000_000, 2_000_000_000)
"""Of each sync, and of each message in either direction."""
_LOOK_SECONDS: Final = 0.25
_ORDINARY_SECONDS: Final = 5.0
_STAYING_SECONDS: Final = 10.0
"""Longer than a leader waits before it hands over because its clock seems wrong."""
_SLOW_STEPS: Final = 60
"""An election may take so many delays longer than an ordinary one."""


class MajorityElects(Invariant):
    """A connected majority elects a leader that commits entries, however long it stays slow.

    The script checks it, because only the script knows since when the majority is undisturbed.
    """

    name = "a slow majority elects a leader"


class SlowMajority(Script):
    """The leader dies, and the bare majority that is left has slow disks, slow links or both.

    The seed decides which, how slow, for how many nodes, and whether one must connect again.
    """

    timing = Timing(heartbeat=0.05, election_least=0.3, election_most=0.6)
    invariants = (MajorityElects,)

    def __init__(self, cluster: Cluster) -> None:
        """Let the clients trade, and the disks take a random time, which faults can prolong."""
        super().__init__(cluster)
        cluster.network.heal()
        for host in self.hosts.values():
            del host.sync_ns

    def play(self) -> None:
        """Leave a slow majority, and wait until a leader commits two entries and then stays."""
        cluster, random = self.cluster, self.cluster.random
        self.wait_until(lambda: len(cluster.clients) > 1 and self._all_trade(), STEP)
        leader = cluster.leading[0]
        others = [host for host in self.hosts.values() if host is not leader]
        left = random.sample(others, len(self.hosts) // 2 + 1)
        delay_ns = random.choice(_DELAYS_NS)
        self._slow_down(left, delay_ns)
        for host in self.hosts.values():
            if host not in left:
                random.choice((host.kill, host.lose_power))()
        if random.random() < 0.3:
            self.say(f"node {left[0].number} starts again")
            left[0].kill()
            left[0].start()
        self._require_leader(_ORDINARY_SECONDS + _SLOW_STEPS * delay_ns / 1e9)

    def _all_trade(self) -> bool:
        return all(client.opened for client in self.cluster.clients)

    def _slow_down(self, left: list[Host], delay_ns: int) -> None:
        random = self.cluster.random
        parts = random.choice((["disks"], ["links"], ["disks", "links"]))
        slow = random.sample(left, random.randint(1, len(left)))
        numbers = [host.number for host in slow]
        self.say(f"the {' and '.join(parts)} of nodes {numbers} take {delay_ns / 1e9} s")
        if "disks" in parts:
            for host in slow:
                host.slow_disk_down(delay_ns, lambda: None)
        if "links" in parts:
            for link in links_of(self.cluster.network, slow, left):
                link.add_fault(LinkFault(slow_ns=delay_ns))

    def _require_leader(self, most_seconds: float) -> None:
        cluster = self.cluster
        (check,) = (one for one in cluster.invariants if isinstance(one, MajorityElects))
        check.checked += 1
        proposed: dict[int, int] = {}
        """By term, the index of the entry that its leader has proposed after its first one."""
        for looks in range(round(most_seconds / _LOOK_SECONDS)):
            for host in cluster.leading:
                replica = self.replica(host.number)
                if replica.ready and replica.term not in proposed:
                    self.say(f"node {host.number} is ready after {looks * _LOOK_SECONDS} s")
                    proposed[replica.term] = replica.last_index + 1
                    self.propose(host.number, 1)
                elif replica.ready and replica.commit_index >= proposed[replica.term]:
                    term = replica.term
                    self.wait(_STAYING_SECONDS)
                    if host in cluster.leading and replica.term == term:
                        return
                    self.say(f"node {host.number} has lost the leadership again")
            self.wait(_LOOK_SECONDS)
        what = f"no leader commits and stays within {most_seconds:.0f} s: {cluster.describe()}"
        cluster.violate(ViolationError(MajorityElects.name, what))


class SlowMajorityOfFive(SlowMajority):
    """The same with three of five nodes, so that a candidate needs the votes of two others."""

    nodes = 5
