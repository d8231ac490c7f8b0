"""What the parts share: their settings, interleaved runs, and the tables of their figures."""

import json
import os
import sys
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from statistics import median
from typing import Final

from quorumbook.cluster.runtime.output.console import print_table

Figures = dict[str, float]
Results = dict[str, Figures]
"""The figures of each load."""
Runs = dict[str, list[Results]]
"""By the name of the build or the program."""
_FAILURES: Final = ("time-outs", "unknown results", "rejected", "elections")


def setting(name: str, default: int) -> int:
    """Return a number from the environment, as in `make bench ROUNDS=2`."""
    return int(os.environ.get(name) or default)


def by_turns(sides: Mapping[str, Callable[[], Results]], rounds: int) -> Runs:
    """Measure in the order A B B A, because a machine's speed can vary by a third in an hour."""
    runs: Runs = {name: [] for name in sides}
    for number in range(rounds):
        for name in [*sides][:: (-1) ** number]:
            runs[name].append(sides[name]())
            print(f"{name}: {medians(runs[name][-1:])}", file=sys.stderr)
    return runs


def medians(runs: Sequence[Results]) -> Results:
    """Return the median of each figure, and the worst run's count of failures."""
    of_load = defaultdict(list)
    for load, figures in (one for run in runs for one in run.items()):
        of_load[load].append(figures)
    return {
        load: {
            name: round((max if name in _FAILURES else median)(one[name] for one in some), 2)
            for name in some[0]
        }
        for load, some in of_load.items()
    }


def report(runs: Runs) -> dict[str, Results]:
    """Print and return the medians: a table for each load, and then everything as JSON.

    The last side has all loads. Each round gives a ratio of its figure to each other side's.
    """
    found = {name: medians(some) for name, some in runs.items()}
    *_, own = runs
    for load, figures in found[own].items():
        sides = [name for name in runs if load in found[name]]
        rounds = [[run[load] for run in runs[name] if load in run] for name in sides]
        rows = [
            (
                figure,
                *(_shown(found[name][load].get(figure)) for name in sides),
                *(_ratios(figure, theirs, rounds[-1]) for theirs in rounds[:-1]),
            )
            for figure in figures
        ]
        print_table(load, ["median", *sides, *(f"ratio to {one}" for one in sides[:-1])], rows)
    print(json.dumps(found))
    return found


def _shown(value: float | None) -> str:
    return "-" if value is None else f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def _ratios(name: str, theirs: Sequence[Figures], ours: Sequence[Figures]) -> str:
    found = [own[name] / one[name] for one, own in zip(theirs, ours, strict=False) if one.get(name)]
    return f"{median(found):.2f} ({min(found):.2f} to {max(found):.2f})" if found else "-"
