"""The goals of the benchmark."""

import sys
from typing import Final, NamedTuple

from tests.benchmarks.figures import Results

STEADY: Final = "2,000 logged-in pages"
PROXIED: Final = "2,000 logged-in pages through the proxy"
BURST: Final = "500 bets in three seconds"
OVERLOAD: Final = "2,000 bets in three seconds"
PAYOUT: Final = "a payout to 2,000 pages"
FILLS: Final = "1,000 fills a second"
LARGE: Final = "5,000 logged-in pages"


class Goal(NamedTuple):
    """The most that a figure may be."""

    load: str
    figure: str
    most: float
    is_required: bool = True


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


def judge(results: Results) -> bool:
    """Print each goal's verdict, and return False if a required one is missed."""
    has_passed = True
    for load, figure, most, is_required in (one for one in GOALS if one.load in results):
        value = results[load][figure]
        verdict = (
            "reached" if value <= most else "MISSED" if is_required else "missed, not required"
        )
        print(f"{verdict}: {load}, {figure}: {value:.4g}, goal {most}", file=sys.stderr)
        has_passed &= value <= most or not is_required
    return has_passed
