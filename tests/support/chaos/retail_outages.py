"""Whether an exchange under retail trading settles again by itself after an ordinary outage."""

from itertools import permutations
from operator import methodcaller
from random import Random
from typing import Final, NamedTuple

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.client_host import ClientHost
from quorumbook.chaos.simulation.cluster import TRADERS
from quorumbook.chaos.simulation.host import ROOT, Host, ask_to_stop, restart_host
from quorumbook.chaos.simulation.invariants.signed_batches import SIGNED_BATCHES
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.chaos.workloads import orders
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.registry import PROTECTED_TRADER
from quorumbook.chaos.workloads.vaults import address_of
from quorumbook.chaos.workloads.workload import Workload
from quorumbook.cluster.testing.virtual.link import CUT
from quorumbook.node.confirmation.saved import FILE, Saved, decode_saved
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.domain import commands, terms
from quorumbook.node.protocol.command_frames import CommandFrames

_DOWN_NS: Final = 20_000_000_000
_PACE_MS: Final = 400
_MOST_SECONDS: Final = 10.0


def _buy(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Buy 1 to 20 shares near the middle, so that about half of the orders trade."""
    name, intent = known.new_client_order_id(), random.choice((terms.BUY_YES, terms.BUY_NO))
    price, lots = random.choice((4_900, 5_000, 5_100)), 100 * random.randint(1, 20)
    market = known.markets  # The first one may be in an auction.
    known.note_place(frames.next_sequence, market, name)
    frames.place(known.account, market, name, price, intent, terms.GTC, lots)


_RETAIL: Final = (Workload(commands.PLACE, 3, _buy), Workload(commands.CANCEL, 1, orders.cancel))


class RetailCluster(SignedCluster):
    """Each trader sends 2.5 commands a second. Nodes have the shipped timing."""

    def __init__(self, seed: int, nodes: int, late_limit: int) -> None:
        """Start the nodes. The operators will vote for `late_limit`."""
        self._late_limit = late_limit
        super().__init__(seed, nodes, SIGNED_BATCHES, record=False)

    def _start_nodes(self) -> None:
        self.setting.timing, self.setting.late_limit = Timing(), self._late_limit
        super()._start_nodes()

    def _client(self, number: int, key: SigningKey, workloads: tuple[Workload, ...]) -> ClientHost:
        client = super()._client(
            number, key, _RETAIL if workloads is PROTECTED_TRADER else workloads
        )
        client.pace_ms, client.bursts = _PACE_MS, (int(workloads is PROTECTED_TRADER),)
        return client

    def _add_reader(self) -> None:
        """Add none: readers write nothing to the log."""

    def prepare(self) -> None:
        """Run until everybody trades, and deposit so much that no order lacks funds."""
        super().prepare()
        assert self.settlement is not None
        for number in range(1, TRADERS + 1):
            self.settlement.chain.send(methodcaller("deposit", address_of(number), 10**9))

    def saved(self, host: Host) -> Saved:
        """Return what a node has saved about its statements."""
        return decode_saved(host.disk.read(ROOT / FILE))

    def settles(self) -> bool:
        """Run until the chain has a batch that is sealed from now on; False if nodes wait."""
        vault, settlement = self.replay.venue.state.vault, self.settlement
        assert vault is not None
        assert settlement is not None
        index = self.replay.venue.log_index
        self.run_until(lambda: self.replay.venue.log_index > index and self.is_quiet, _MOST_SECONDS)
        sequence, chain = vault.sequence + 1, settlement.chain
        self.run_until(lambda: chain.progress("latest").sequence >= sequence, _MOST_SECONDS)
        return chain.progress("latest").sequence >= sequence


def reboot(cluster: RetailCluster, hosts: list[Host]) -> None:
    """Stop one node after the other in an orderly way, and start them later."""
    for host in hosts:
        ask_to_stop(host, lambda: None)
        cluster.run_until(lambda host=host: not host.alive, _MOST_SECONDS)  # type: ignore[misc]
    _start_later(cluster, hosts)


def power_loss(cluster: RetailCluster, hosts: list[Host]) -> None:
    """Cut the power of all nodes at once."""
    for host in hosts:
        host.lose_power()
    _start_later(cluster, hosts)


def _start_later(cluster: RetailCluster, hosts: list[Host]) -> None:
    cluster.skip_time(_DOWN_NS)
    for host in hosts:
        restart_host(host)


def network_outage(cluster: RetailCluster, hosts: list[Host]) -> None:
    """Cut all links between the nodes. Clients still reach them."""
    for one, other in permutations(hosts, 2):
        cluster.network.link(one.address, other.address).add_fault(CUT)
    cluster.run(0.7)
    cluster.skip_time(_DOWN_NS)
    cluster.network.heal()


OUTAGES: Final = (reboot, power_loss, network_outage)


class Outcome(NamedTuple):
    """What came of one outage."""

    outage: str
    has_settled: bool
    spent: int
    """The most that a node has used of the limit. With 0, the run is the same without a limit."""


def run_outage(seed: int, nodes: int, late_limit: int) -> Outcome:
    """Run the outage that a seed stands for. Raises ViolationError."""
    cluster, random = RetailCluster(seed, nodes, late_limit), Random(seed)
    outage = OUTAGES[seed % len(OUTAGES)]
    try:
        cluster.prepare()
        cluster.run(0.5 + 0.25 * random.random())
        outage(cluster, random.sample(list(cluster.hosts.values()), nodes))
        has_settled = cluster.settles()
        if cluster.violation is not None:
            raise cluster.violation
        spent = (
            sum(one.value for one in cluster.saved(host).spent) for host in cluster.hosts.values()
        )
        return Outcome(outage.__name__, has_settled, max(spent))
    finally:
        for loop in cluster.network.loops:
            loop.kill()
        for loop in cluster.network.loops:
            loop.release_pending()
