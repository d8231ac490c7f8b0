"""The latency of signed commands at several rates, on the exchange that a launch creates.

The main figure is the highest rate that has a p99 of at most 100 ms, and that the recorder keeps up
with. Each fixed rate begins with a snapshot, and lasts as long as a settlement batch. The capacity
is measured during a snapshot too, because a rate above that builds a queue at every snapshot.

`RATES=1000,2000` chooses the rates. Otherwise half of the first build's capacity is among them.
`LASTING=60` sets their seconds, `ROUNDS=3` the runs of each build, and `ORDERS` the book's size.
`ROUND_TRIPS=4,8` has the milliseconds between distant nodes, and `ROUND_TRIPS=` leaves those out.
`TIMELINE=1` prints queues, snapshots, deleted files and processor time for each second.
`AGAINST=COMMIT` interleaves that build.
"""

import os
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from functools import partial
from typing import Final

from tests.benchmarks.builds import chosen_builds
from tests.benchmarks.figures import Results, by_turns, report, setting
from tests.benchmarks.real.makers import MAKERS
from tests.benchmarks.real.stage import RECORDER_LAG, Stage, staged
from tests.benchmarks.real.timeline import Figures
from tests.benchmarks.suspending import resumed, suspended

GOAL_MS: Final = 100
_LAG_SECONDS_MAX: Final = 5
_CAPACITY_COMMANDS: Final = 300_000
_BATCHED_RATE: Final = 2_000
_WRITE_SIZE: Final = 20
_DISTANT_RATE: Final = 1_000
_FIXED: Final = " commands a second"


class Steps:
    """The loads of one run. All runs get the same rates."""

    def __init__(self) -> None:
        self._rates = [*map(int, (os.environ.get("RATES") or "500,1000,2000,4000").split(","))]
        self._seconds = int(os.environ.get("LASTING") or 60)
        self._adds_half = not os.environ.get("RATES")
        trips = os.environ.get("ROUND_TRIPS", "4,8")
        self._round_trips = [int(one) for one in trips.split(",") if one]

    def run(self, stage: Stage) -> Iterator[tuple[str, Figures]]:
        """Yield the name and the figures of each load."""
        yield "a lone order", stage.ask("alone", 1_000)
        yield "two busy makers", stage.requote(4_000, 40_000, 2)
        capacity = stage.requote(0, _CAPACITY_COMMANDS, has_snapshot=True)
        yield "capacity", capacity
        if self._adds_half:
            self._rates.append(int(round(capacity["commands a second"] / 2, -2)))
            self._adds_half = False
        for rate in sorted({*self._rates}):
            yield f"{rate}{_FIXED}", stage.requote(rate, rate * self._seconds, has_snapshot=True)
        batched = _BATCHED_RATE, _BATCHED_RATE * self._seconds, len(MAKERS), _WRITE_SIZE
        name = f"{_BATCHED_RATE}{_FIXED} in writes of {_WRITE_SIZE}"
        yield name, stage.requote(*batched, has_snapshot=True)
        for milliseconds in self._round_trips:
            stage.set_round_trip(milliseconds)
            yield f"a lone order, round trips of {milliseconds} ms", stage.ask("alone", 500)
            name = f"{_DISTANT_RATE}{_FIXED}, round trips of {milliseconds} ms"
            yield name, stage.requote(_DISTANT_RATE, _DISTANT_RATE * self._seconds)
        if self._round_trips:
            stage.set_round_trip(0)


def main_figure(results: Results) -> str:
    """Return the highest lasting rate within the goal, or else the rate with the lowest p99."""
    fixed = {int(name.split()[0]): one for name, one in results.items() if name.endswith(_FIXED)}
    p99 = {rate: one["p99, ms"] for rate, one in fixed.items()}
    lasting = [rate for rate, one in fixed.items() if one[RECORDER_LAG] <= _LAG_SECONDS_MAX]
    if held := [rate for rate in lasting if p99[rate] <= GOAL_MS and not fixed[rate]["rejected"]]:
        return f"{max(held):,}{_FIXED} last, with a p99 of {p99[max(held)]:.0f} ms"
    best = min(p99, key=p99.__getitem__)
    return f"no rate holds {GOAL_MS} ms. The lowest p99 is {p99[best]:.0f} ms, at {best:,}{_FIXED}"


def main() -> None:
    """Measure and print. The exchange of a build that is not being measured is suspended."""
    steps, sides = Steps(), {}

    def measure(stage: Stage) -> Results:
        with resumed(stage.exchange):
            return dict(steps.run(stage))

    with ExitStack() as stack:
        for build in chosen_builds():
            stage = stack.enter_context(staged(build))
            stack.enter_context(suspended(stage.exchange))
            sides[build.name] = partial(measure, stage)
        runs = by_turns(sides, setting("ROUNDS", 3))
    for name, results in report(runs).items():
        print(f"{name}: {main_figure(results)}", file=sys.stderr)
