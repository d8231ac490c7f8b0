"""The goals of the benchmark, and its tables."""

from collections import defaultdict
from statistics import median
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.output.console import print_table

Results = dict[str, dict[str, float]]
"""The figures of each load."""
STEADY: Final = "2,000 logged-in pages"
PROXIED: Final = "2,000 logged-in pages through the proxy"
BURST: Final = "500 bets in three seconds"
OVERLOAD: Final = "2,000 bets in three seconds"
PAYOUT: Final = "a payout to 2,000 pages"
FILLS: Final = "1,000 fills a second"
LARGE: Final = "5,000 logged-in pages"
_FAILURES: Final = ("time-outs", "unknown results", "rejected", "elections")


class Goal(NamedTuple):
    """The most that a figure may be."""

    load: str
    figure: str
    most: float
    is_required: bool = True
    is_ratio: bool = False
    """Whether the figure is divided by that of release 0.6.0."""


GOALS: Final = (
    Goal(STEADY, "cancel p99, ms", 250),
    Goal(STEADY, "fill shown p99, ms", 250),
    Goal(STEADY, "growth in the last third, %", 3),
    Goal(STEADY, "time-outs", 0),
    Goal(STEADY, "unknown results", 0),
    Goal(STEADY, "bets that did not fill, %", 1),
    Goal(STEADY, "requotes that were not made, %", 5),
    Goal(OVERLOAD, "slowest cancel, ms", 2_000),
    Goal(OVERLOAD, "time-outs", 0),
    Goal(OVERLOAD, "unknown results", 0),
    Goal(FILLS, "recording a fill, µs", 0.55, is_ratio=True),
    Goal(PROXIED, "time-outs", 0),
    Goal(PROXIED, "unknown results", 0),
    Goal(PROXIED, "cancel p99, ms", 250, is_required=False),
    Goal(PROXIED, "fill shown p99, ms", 250, is_required=False),
    Goal(BURST, "fill shown p99, ms", 1_000, is_required=False),
    Goal(BURST, "tap to shown fill without the delay p99, ms", 1_000, is_required=False),
    Goal(PAYOUT, "all have shown it, ms", 5_000, is_required=False),
    Goal(LARGE, "cancel p99, ms", 250, is_required=False),
    Goal(LARGE, "fill shown p99, ms", 250, is_required=False),
)


def medians(runs: list[Results]) -> Results:
    """Return the median of each figure, and the worst run's count of failures."""
    of_load = defaultdict(list)
    for load, figures in (one for run in runs for one in run.items()):
        of_load[load].append(figures)
    return {
        load: {
            name: round((max if name in _FAILURES else median)(one[name] for one in some), 1)
            for name in some[0]
        }
        for load, some in of_load.items()
    }


def print_figures(of_build: dict[str, Results]) -> None:
    """Print a table for each load. The last build has all loads."""
    for load, figures in [*of_build.values()][-1].items():
        columns = [one.get(load, {}) for one in of_build.values()]
        rows = [(name, *(one.get(name, "-") for one in columns)) for name in figures]
        print_table(load, ["median", *of_build], rows)


def judge(results: Results, released: Results) -> bool:
    """Print each goal's verdict, and return False if a required one is missed."""
    has_passed = True
    for load, figure, most, is_required, is_ratio in (one for one in GOALS if one.load in results):
        if is_ratio and load not in released:
            print(f"not judged: {load}, {figure}. It needs AGAINST=14e8473a")
            continue
        value = results[load][figure] / (released[load][figure] if is_ratio else 1)
        verdict = (
            "reached" if value <= most else "MISSED" if is_required else "missed, not required"
        )
        print(f"{verdict}: {load}, {figure}{' as a ratio' * is_ratio}: {value:.4g}, goal {most}")
        has_passed &= value <= most or not is_required
    return has_passed
