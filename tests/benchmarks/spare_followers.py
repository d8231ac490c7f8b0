"""What `spare_delay_ms` of `[timing]` costs between machines, and what it gains on one.

`python -m tests.benchmarks.spare_followers` simulates three machines, so its figures are the same
everywhere. `... spare_followers here [COMMIT]` alternates real clusters: this checkout with the
setting, against itself or another build without it.
"""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from random import Random
from statistics import median, quantiles
from typing import Final

from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.link import CUT, LinkFault
from quorumbook.chaos.simulation.quiet_logs import silence
from quorumbook.chaos.simulation.scripts.script import Script
from quorumbook.chaos.simulation.seed_run import _bury
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.raft.raft_core import COMMANDS
from quorumbook.node.consensus.raft.timing import Timing
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.by_turns import COMPARISONS, ratios_of, sdk, take_turns

DELAY_MS: Final = 5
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


def simulate() -> None:
    """Print the latencies without and with the setting."""
    silence()
    rows = []
    for name, distance_ns, stalls in (
        ("one network", 0, False),
        ("1 ms further apart", 1_000_000, False),
        ("one network, a follower stalls every 50 entries", 0, True),
    ):
        for delay_ms in (0, DELAY_MS):
            took = lone_latencies_ms(delay_ms / 1_000, distance_ns=distance_ns, stalls=stalls)
            p99 = quantiles(took, n=100)[-1]
            rows.append(
                (name, str(delay_ms), f"{median(took):.2f}", f"{p99:.2f}", f"{max(took):.2f}")
            )
    columns = ("nodes", "spare_delay_ms", "p50 ms", "p99 ms", "longest ms")
    print_table("From proposal to commit", columns, rows)


class BuildWithDelay(Build):
    """A build whose clusters have the setting."""

    @contextmanager
    def cluster(self, *options: str) -> Iterator[Deployment]:
        """Run such a cluster."""
        with super().cluster(*options) as deployment:
            self.ask(deployment.root, "down")
            for path in deployment.root.glob("node-*/node.toml"):
                with path.open("a") as settings:
                    settings.write(f"\n[timing]\nspare_delay_ms = {DELAY_MS}\n")
            self.ask(deployment.root, "up", "--detach")
            yield deployment


def compare(other: Build) -> None:
    """Print the figures of lone orders with the setting, over those of `other` without it."""
    with sdk(other) as without, sdk(BuildWithDelay(*THIS)) as with_delay:
        ratios = ratios_of(take_turns(without, with_delay, COMPARISONS["sdk"].rounds))
    rows = [
        (one.figure, f"{one.other:,.0f}", f"{one.this:,.0f}", f"{one.ratio:.2f}") for one in ratios
    ]
    print_table("On this machine", ("figure", other.name, "with the setting", "median ratio"), rows)


if __name__ == "__main__":
    if sys.argv[1:2] == ["here"]:
        compare(Build.of(sys.argv[2]) if sys.argv[2:] else THIS)
    else:
        simulate()
