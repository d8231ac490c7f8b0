"""Base class for scripts, which control every node: no election begins by itself."""

from collections.abc import Callable
from dataclasses import replace
from struct import pack
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.cluster.testing.virtual.link import CUT, Link
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.raft.raft_core import COMMANDS
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.protocol.command_frames import CommandFrames

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

STEP: Final = 0.02
MOMENT: Final = 0.00005
"""A time shorter than the delay of the fastest link."""
PATIENT: Final = Timing(
    election_least=1_000.0,
    election_most=2_000.0,
    frame_bytes=600,
    window_bytes=4_000,
    margin_bytes=400,
    entry_bytes=4_096,
)
"""A timing in which no node starts an election itself, and a large entry fills a message."""
_STRANGER: Final = 999
"""A session that does not exist: its commands are refused, and that is a result like any other."""


def _large_entry(stamp_ns: int, commands: int) -> bytes:
    """Return an entry with commands that change nothing."""
    frames = CommandFrames(1)
    records = []
    for _ in range(commands):
        frames.checkpoint()
        records.append(pack("<ii", _STRANGER, 0) + frames.take())
    return build_entry(records, len(records), stamp_ns, shard=0)


class Script:
    """Controls a cluster that was created with its `timing`; no client interferes."""

    nodes = 3
    """How many machines it is for."""
    changes_members = False
    timing = PATIENT
    invariants: tuple[type[Invariant], ...] = ()
    """Checked besides the usual ones."""

    def __init__(self, cluster: Cluster) -> None:
        """Take control of the cluster before anything happens in it."""
        self.cluster = cluster
        self.hosts = cluster.hosts
        for host in self.hosts.values():
            host.sync_ns = lambda: 200_000  # type: ignore[method-assign]
            for client in cluster.clients:
                cluster.network.link(client.address, host.address).add_fault(CUT)

    def play(self) -> None:
        """Run the script. Raises ViolationError as soon as an invariant is violated."""
        raise NotImplementedError

    def end(self) -> None:
        """Restore the normal timing, and start all nodes again."""
        setting = self.cluster.setting
        usual = Timing()
        setting.timing = replace(
            setting.timing, election_least=usual.election_least, election_most=usual.election_most
        )
        for host in self.hosts.values():
            if host.alive:
                host.kill()

    def say(self, text: str) -> None:
        """Put a step of the script on the timeline."""
        self.cluster.note("cluster", "script", text)

    def replica(self, number: int) -> Replica:
        """Return the replica of a node that runs."""
        node = self.hosts[number].node
        assert node is not None
        return node.replica

    def wait(self, seconds: float = STEP) -> None:
        """Let a little time pass."""
        self.cluster.run(seconds)
        if self.cluster.violation is not None:
            raise self.cluster.violation

    def wait_until(self, holds: Callable[[], bool], step: float = MOMENT) -> None:
        """Wait until `holds()`, and check it after each `step`."""
        for _ in range(2_000):
            self.wait(step)
            if holds():
                return
        raise AssertionError(f"the script does not get there: {self.cluster.describe()}")

    def wait_connected(self, number: int, *peers: int) -> None:
        """Wait until a node is connected to these, and knows their clocks."""
        transport = self.replica(number)._transport
        self.wait_until(lambda: set(peers) <= set(transport.connected), STEP)
        self.wait(0.3)

    def connect_only(self, *pairs: tuple[int, int]) -> None:
        """Connect these pairs of nodes, and interrupt all other links.

        Messages in flight are lost.
        """
        network = self.cluster.network
        open_ways = {*pairs, *((other, one) for one, other in pairs)}
        for one, host in self.hosts.items():
            for other, peer in self.hosts.items():
                if one == other:
                    continue
                link = network.link(host.address, peer.address)
                if (one, other) not in open_ways:
                    link.add_fault(CUT)
                    network.reset(host.address, peer.address)
                elif link.cut:
                    link.heal()

    def hold(self, sender: int, receiver: int) -> None:
        """Hold everything that one node sends to another from now on."""
        self._link(sender, receiver).add_fault(CUT)

    def release(self, sender: int, receiver: int) -> None:
        """Deliver what was held."""
        self._link(sender, receiver).heal()

    def _link(self, sender: int, receiver: int) -> Link:
        return self.cluster.network.link(self.hosts[sender].address, self.hosts[receiver].address)

    def start_election(self, number: int) -> None:
        """Let a node start an election in the next term."""
        replica = self.replica(number)
        self.hosts[number].loop.run_inside(replica.guard.election._campaign)
        replica.schedule_pass()

    def elect(self, number: int) -> Replica:
        """Let a node start elections until it wins, and stop at that moment."""
        replica = self.replica(number)
        for _ in range(5):
            self.start_election(number)
            for _ in range(1_000):
                self.wait(MOMENT)
                if replica.is_leader:
                    return replica
        raise AssertionError(f"node {number} is not elected: {self.cluster.describe()}")

    def propose(self, leader: int, commands: int = 30) -> None:
        """Let a leader append an entry that fills a message, and let a little time pass."""
        replica = self.replica(leader)
        replica._core.propose(COMMANDS + _large_entry(replica.clock.next_stamp_ns(), commands))
        replica.schedule_pass()
        self.wait()
