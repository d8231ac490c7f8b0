"""How long lone entries take to commit among three simulated machines."""

from collections.abc import Iterator
from random import Random
from typing import Final

from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.scripts.script import Script
from quorumbook.chaos.simulation.seed_run import _bury
from quorumbook.cluster.testing.virtual.link import CUT, LinkFault
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.raft.raft_core import COMMANDS
from quorumbook.node.consensus.raft.timing import Timing

_STEP: Final = 0.00002
_STALL_EVERY: Final = 50
"""Entries. The followers stall in turn, each time for `_STALL_LASTS` of them."""
_STALL_LASTS: Final = 10


def lone_latencies_ms(
    spare_delay: float, *, distance_ns: int = 0, stalls: bool = False, entries: int = 1_000
) -> list[float]:
    """Return how long each of some entries in a row takes to commit, in simulated time.

    A message takes 0.05 to 0.5 ms and `distance_ns`, a sync 0.15 to 0.5 ms.
    """
    timing = Timing(election_least=1_000, election_most=2_000, spare_delay=spare_delay)
    cluster = Cluster(0, 3, (), record=False, timing=timing)
    try:
        script = Script(cluster)
        _elect(script, distance_ns)
        return list(_commit_times_ms(script, entries, stalls=stalls))
    finally:
        _bury(cluster)


def _elect(script: Script, distance_ns: int) -> None:
    random = Random(0)
    for host in script.hosts.values():
        host.sync_ns = lambda: random.randrange(150_000, 500_000)  # type: ignore[method-assign]
    script.wait_connected(1, 2, 3)
    script.elect(1)
    for link in script.cluster.network.links():
        link.add_fault(LinkFault(slow_ns=distance_ns))
    script.wait(0.1)


def _commit_times_ms(script: Script, entries: int, *, stalls: bool) -> Iterator[float]:
    leader, scheduler, end_stall = script.replica(1), script.cluster.scheduler, None
    rules = script.cluster.setting.genesis.rules_version
    for number in range(entries):
        if stalls and number % _STALL_EVERY == 0:
            end_stall = script._link(1, 2 + number // _STALL_EVERY % 2).add_fault(CUT)
        elif end_stall is not None and number % _STALL_EVERY == _STALL_LASTS:
            end_stall()
        began_ns = scheduler.now_ns
        group = build_entry([], 0, leader.clock.next_stamp_ns(), rules_version=rules)
        index = leader._core.propose(COMMANDS + group)
        leader.schedule_pass()
        while leader.commit_index < index:
            script.wait(_STEP)
        yield (scheduler.now_ns - began_ns) / 1e6
