"""Percentiles of a list of times."""

from collections.abc import Collection
from typing import NamedTuple


class Distribution(NamedTuple):
    """Percentiles by nearest rank: each is a time that was measured. All 0 for no times."""

    size: int
    p50: float
    p90: float
    p99: float
    largest: float


def distribution(times: Collection[float]) -> Distribution:
    """Return statistics of `times`, in their own unit."""
    if not times:
        return Distribution(0, 0.0, 0.0, 0.0, 0.0)
    p50, p90, p99, largest = (percentile(times, percent) for percent in (50, 90, 99, 100))
    return Distribution(len(times), p50, p90, p99, largest)


def percentile(values: Collection[float], percent: int) -> float:
    """Return the smallest value that at least `percent` of a hundred values do not exceed.

    Of few values a high percentile is the largest. Raises ValueError for none.
    """
    if not values:
        raise ValueError("there is no percentile of nothing")
    rank = -(-len(values) * percent // 100)  # Up: the 99th percentile of fifty is their largest.
    return sorted(values)[rank - 1]


def spread(times_ms: Collection[float]) -> str:
    """Return the median, the 99th percentile and both ends as text."""
    return (
        f"p50 {percentile(times_ms, 50):,.0f}, p99 {percentile(times_ms, 99):,.0f}, "
        f"least {min(times_ms):,.0f}, most {max(times_ms):,.0f} ms of {len(times_ms)}"
    )
