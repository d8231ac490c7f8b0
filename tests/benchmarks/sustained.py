"""`make bench PART=sustained`: capacity and latency of a large exchange under a lasting load.

Three nodes hold 1,000,000 open orders of 100,000 accounts in 10,000 markets, and eight connections
replace random ones. The steps are:

1. Capacity: as fast as possible, for whole intervals that each begin with a snapshot.
2. Latency: half of that rate, through three snapshots and deletions of old files.
3. Restart: a follower is killed just before the next snapshot, and must catch up.

`RATE` sets the commands a second of step 2, and `SNAPSHOTS` its length. `BUILD=COMMIT` measures
another build, and `KIND=real` the reference exchange, as real/steps.py says. `AGAINST=COMMIT`
interleaves the steps of that build and this one. Both then get about the same number of commands,
at half of the other build's capacity. Processor time is that of the nodes and the load generator,
and memory that of node 1 with its children. The last line is everything as JSON.
"""

import gc
import json
import os
import signal
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack, chdir, contextmanager
from itertools import pairwise, starmap
from pathlib import Path
from typing import Final

import uvloop

from quorumbook.cluster.cli.commands.bench import describe
from quorumbook.cluster.demo.load.benchmark import machine
from quorumbook.cluster.demo.load.delivery import Delivery, latencies
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    await_stopped,
    signal_node,
    spawn_node,
)
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.consensus.journal.journal_segment import segment_name
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.large_book import LargeBook, large_book, per_second
from tests.benchmarks.machine_pauses import watching_pauses
from tests.benchmarks.process_usage import processor_seconds, watching_memory
from tests.benchmarks.quiet_disk import await_quiet_disk
from tests.benchmarks.real.steps import measure as measure_real
from tests.benchmarks.restart import begin_snapshot

SNAPSHOTS: Final = int(os.environ.get("SNAPSHOTS") or 3)
MARGIN: Final = 0.04
"""Each step ends this share of an interval early, because the headers of entries count too."""
CAPACITY_COMMANDS: Final = 3_200_000
"""The length of step 1, which each build rounds to a whole number of its own intervals."""
_LONGEST_GAPS: Final = 1_000
_STEP_NS: Final = 100_000
Span = tuple[int, int]


class Run:
    """The measurements of one cluster. Call the steps in order."""

    def __init__(self, build: Build, book: LargeBook) -> None:
        """Measure a cluster that is filled."""
        self.build = build
        self.interval = book.commands_an_interval()
        self.figures: dict[str, float] = {}
        self._book = book
        self._nearly_last_index = 0
        """The log index half an interval before the end of step 2."""
        self._deployment = book.deployment
        self._nodes = [self._deployment.running(one.number) or 0 for one in book.deployment.members]

    def measure_capacity(self) -> None:
        """Send commands as fast as possible."""
        parts = self._book.encode(self._whole_intervals(CAPACITY_COMMANDS))
        await_quiet_disk()
        snapshots = self._snapshots()
        uvloop.run(begin_snapshot(self._deployment))
        self.figures["capacity_per_second"] = per_second(self._book.send(parts))
        self._await_end_of_snapshot(snapshots)

    def measure_latency(self, rate: int, length: int) -> None:
        """Send commands at a fixed rate, for the whole intervals nearest to `length` commands."""
        commands = self._whole_intervals(length)
        self._say(f"{rate:,} commands a second for {commands // rate} s")
        parts = self._book.encode(commands)
        await_quiet_disk()
        term, snapshots = await_leader(self._deployment).term, self._snapshots()
        files, used_before = self._large_files(), self._processor_seconds()
        with (
            watching_pauses() as pauses,
            watching_pauses(of_disk=True) as syncs,
            watching_memory(self._nodes[0]) as memory,
        ):
            deliveries = self._book.send(parts, rate)
        used = self._processor_seconds() - used_before
        indexes = deliveries[0].log_indexes()
        self._nearly_last_index = indexes[-self.interval // (2 * len(deliveries))]
        if not all(old - new for old, new in zip(files, self._large_files(), strict=True)):
            self._say("warning: the run was too short to delete both journal segments and events")
        self.figures |= {
            "elections": await_leader(self._deployment).term - term,
            "snapshots": self._snapshots() - snapshots,
            "sent_per_second": per_second(deliveries),
            "processor_us_a_command": used / commands * 1e6,
            "peak_memory_mib": max(memory),
            **_latency_figures(deliveries, pauses, syncs),
        }
        self._await_end_of_snapshot(snapshots)

    def measure_restart(self) -> None:
        """Kill a follower, start it, and wait until it has applied the whole log."""
        await_quiet_disk()  # Nodes that were suspended also connect again meanwhile.
        leader = await_leader(self._deployment)
        if leader.checkpoint.index > self._nearly_last_index:
            self._say("warning: the last snapshot came late, so there is little log to replay")
        number = leader.node % len(self._nodes) + 1
        signal_node(self._deployment, number, signal.SIGKILL)
        await_stopped(self._deployment, [number])
        began = time.monotonic()
        with chdir(self.build.folder):  # Python imports from its working directory first.
            node = spawn_node(self._deployment, number, program=Program(str(self.build.python)))
        self._nodes[number - 1] = node.pid
        while True:
            status = poll_status(self._deployment)[number]
            if status is not None and status.applied_index >= leader.applied_index:
                break
            assert node.poll() is None, "the follower has ended"
            time.sleep(0.25)
        self.figures["catch_up_seconds"] = time.monotonic() - began

    @contextmanager
    def suspended(self) -> Iterator[None]:
        """Stop the nodes in the block, so that they take no time from another cluster."""
        for node in self._nodes:
            os.kill(node, signal.SIGSTOP)
        try:
            yield
        finally:
            for node in self._nodes:
                os.kill(node, signal.SIGCONT)

    def _whole_intervals(self, commands: int) -> int:
        return int((max(1, round(commands / self.interval)) - MARGIN) * self.interval)

    def _snapshots(self) -> int:
        files = self._deployment.folder(1).glob("log/*")
        return sum(one.read_bytes().count(b'"snapshot_saved"') for one in files)

    def _await_end_of_snapshot(self, snapshots_before: int) -> None:
        """Wait until one is saved, and the nodes together use less than half a core."""
        while True:
            used = self._processor_seconds()
            time.sleep(2)
            if self._processor_seconds() - used < 1 and self._snapshots() > snapshots_before:
                self._say(json.dumps(self.figures))
                return

    def _processor_seconds(self) -> float:
        return time.process_time() + sum(map(processor_seconds, self._nodes))

    def _large_files(self) -> tuple[set[Path], set[Path]]:
        """Return the first node's journal segments, and its files of past events."""
        folder = self._deployment.folder(1)
        return set(folder.rglob(segment_name(0).replace("0", "?"))), set(folder.rglob("*.events"))

    def _say(self, text: str) -> None:
        print(f"{self.build.name}: {text}", file=sys.stderr)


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
    figures = {f"{name}_ms": value / 1e6 for name, value in nanoseconds.items()}
    return {**figures, "machine_pauses": len(pauses)}


def _each_alone(runs: list[Run], step: Callable[[Run], None]) -> None:
    for run in runs:
        with ExitStack() as stack:
            for other in runs:
                if other is not run:
                    stack.enter_context(other.suspended())
            step(run)


def measure(builds: list[Build]) -> list[dict[str, float]]:
    """Return the figures of each build. The first one's capacity sets the rate for all."""
    gc.disable()  # This process's own pauses would count as gaps.
    with ExitStack() as stack:
        runs = [Run(build, stack.enter_context(large_book(build))) for build in builds]
        _each_alone(runs, Run.measure_capacity)
        rate = int(os.environ.get("RATE") or runs[0].figures["capacity_per_second"] / 2)
        commands = SNAPSHOTS * max(run.interval for run in runs)
        _each_alone(runs[::-1], lambda run: run.measure_latency(rate, commands))
        _each_alone(runs, Run.measure_restart)
    return [run.figures for run in runs]


def _is_real() -> bool:
    kind = os.environ.get("KIND", "").lower()
    if kind not in {"", "real"}:
        sys.exit("KIND can only be `real`")
    return bool(kind)


def compare(other: Build) -> None:
    """Measure another build and this one with interleaved steps, and print the ratios."""
    if _is_real():
        measure_real([other, THIS])
        return
    theirs, ours = measure([other, THIS])
    ratios = {name: ours[name] / value for name, value in theirs.items() if value}
    rows = [
        (*_row(name, theirs[name], value), f"{ratios[name]:.2f}" if name in ratios else "")
        for name, value in ours.items()
    ]
    print_table(describe(machine()), ("figure", other.name, THIS.name, "ratio"), rows)
    print(json.dumps({**ours, "against": other.name, "other": theirs, "ratios": ratios}))


def _row(name: str, *values: float) -> tuple[str, ...]:
    return name.replace("_", " "), *(f"{round(value, 1):,}" for value in values)


def main() -> None:
    """Measure one build and print its figures."""
    other = os.environ.get("BUILD")
    build = Build.of(other) if other else THIS
    if _is_real():
        measure_real([build])
        return
    (figures,) = measure([build])
    rows = list(starmap(_row, figures.items()))
    print_table(describe(machine()), ("figure", build.name), rows)
    print(json.dumps(figures))


if __name__ == "__main__":
    main()
