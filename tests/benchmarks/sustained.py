"""Rate, latency and recovery of three nodes with a million open orders, without a vault.

The `ORDERS=1000000` orders are of a tenth as many accounts, in a hundredth as many markets. Eight
connections replace random ones. The steps are:

1. Capacity: as fast as possible, for `INTERVALS=5` intervals between snapshots.
2. Latency: `RATE=16200` commands a second for one interval, which begins with a snapshot.
3. Recovery: a follower is killed just before the next snapshot, and must catch up.

`ROUNDS=1` sets the number of new clusters, and `AGAINST=COMMIT` interleaves that build's.
"""

import gc
import signal
import time
from collections import Counter
from contextlib import chdir
from functools import partial
from itertools import pairwise
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.delivery import Delivery, latencies
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    await_stopped,
    signal_node,
    spawn_node,
)
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.status import poll_status
from tests.benchmarks.builds import Build, chosen_builds
from tests.benchmarks.figures import Figures, Results, by_turns, report, setting
from tests.benchmarks.filling import await_snapshots, begin_snapshot, save_snapshot
from tests.benchmarks.large_book import INTERVALS, SUSTAINED, LargeBook, large_book, per_second
from tests.benchmarks.machine_pauses import watching_pauses
from tests.benchmarks.process_usage import seconds_with_children, watching_memory
from tests.benchmarks.quiet_disk import await_quiet_disk

MARGIN: Final = 0.04
"""Step 2 ends this share of an interval early, because the headers of entries count too."""
_LONGEST_GAPS: Final = 1_000
_STEP_NS: Final = 100_000
Span = tuple[int, int]


def measure(build: Build) -> Results:
    """Take a new cluster through all steps."""
    with large_book(build) as book:
        capacity, rate = book.sustain(INTERVALS), setting("RATE", 16_200)
        save_snapshot(book.deployment)  # So that no earlier one is still being written.
        latency = _at_rate(book, rate)
        recovery = _recovery(build, book)
    return {SUSTAINED: capacity, f"{rate} commands a second": latency, "a crash": recovery}


def _at_rate(book: LargeBook, rate: int) -> Figures:
    commands = int((1 - MARGIN) * book.commands_an_interval())
    parts = book.encode(commands)
    await_quiet_disk()
    term, before = await_leader(book.deployment).term, book.processor_seconds()
    index = await_leader(book.deployment).applied_index
    uvloop.run(begin_snapshot(book.deployment))
    with (
        watching_pauses() as pauses,
        watching_pauses(of_disk=True) as syncs,
        watching_memory(book.nodes[0]) as memory,
    ):
        deliveries = book.send(parts, rate)
    used = book.processor_seconds() - before
    await_snapshots(book.deployment, index)
    return {
        "commands a second": per_second(deliveries),
        **_latency_figures(deliveries, pauses, syncs),
        "a command in all programs, µs": used / commands * 1e6,
        "a node's peak with its children, MiB": max(memory),
        "elections": await_leader(book.deployment).term - term,
    }


def _recovery(build: Build, book: LargeBook) -> Figures:
    """Kill a follower, start it, and wait until it has applied the whole log."""
    await_quiet_disk()
    deployment = book.deployment
    leader = await_leader(deployment)
    number = leader.node % len(book.nodes) + 1
    signal_node(deployment, number, signal.SIGKILL)
    await_stopped(deployment, [number])
    began = time.monotonic()
    with chdir(build.folder):  # Python imports from its working directory first.
        node = spawn_node(deployment, number, program=Program(str(build.python)))
    while not (now := poll_status(deployment)[number]) or now.applied_index < leader.applied_index:
        assert node.poll() is None, "the follower has ended"
        time.sleep(0.25)
    return {
        "catching up, s": time.monotonic() - began,
        "its processor time, s": seconds_with_children(node.pid),
        "log entries since the snapshot": leader.applied_index - leader.checkpoint.index,
    }


def without_pauses(gap: Span, pauses: list[Span]) -> int:
    """Return the nanoseconds of a gap in which the machine was running."""
    began, ended = gap
    return ended - began - sum(max(0, min(ended, to) - max(began, since)) for since, to in pauses)


def _latency_figures(
    deliveries: list[Delivery], pauses: list[Span], syncs: list[Span]
) -> dict[str, float]:
    arrivals = sorted(at for one in deliveries for at in one.arrivals_ns)
    gaps = sorted(pairwise(arrivals), key=lambda gap: gap[0] - gap[1])[:_LONGEST_GAPS]
    # Rounding up to 0.1 ms leaves thousands of values to sort instead of millions.
    steps = Counter(-(-took // _STEP_NS) for one in deliveries for took, _ in one.durations)
    latency = latencies((step * _STEP_NS, count) for step, count in steps.items())
    nanoseconds = {
        "p50": latency.p50_ns,
        "p99": latency.p99_ns,
        "p99.9": latency.p999_ns,
        "longest_gap": gaps[0][1] - gaps[0][0],
        "longest_gap_beyond_machine_pauses": max(without_pauses(one, pauses) for one in gaps),
        "longest_gap_beyond_slow_syncs": max(without_pauses(one, syncs) for one in gaps),
        "longest_sync": max((to - since for since, to in syncs), default=0),
        "longest_machine_pause": max((to - since for since, to in pauses), default=0),
    }
    figures = {f"{name.replace('_', ' ')}, ms": value / 1e6 for name, value in nanoseconds.items()}
    return {**figures, "machine pauses": len(pauses)}


def main() -> None:
    """Measure and print."""
    gc.disable()  # This process's own pauses would count as gaps.
    sides = {build.name: partial(measure, build) for build in chosen_builds()}
    report(by_turns(sides, setting("ROUNDS", 1)))
