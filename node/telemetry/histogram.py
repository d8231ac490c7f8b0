"""A histogram of whole numbers by bit length: an observation is one addition to a list."""

from typing import Final, NamedTuple

BUCKETS: Final = 48
"""Bucket `b` counts the values in 2^(b-1)..2^b - 1.

2^47 ns is a day and a half, and anything longer counts there.
"""


class TracedValue(NamedTuple):
    """A value whose trace shows where the time went. `at_ns` is in ns since 1970."""

    value: int
    trace_id: str
    at_ns: int


class Histogram:
    """Counts of non-negative values, by powers of two, and their sum.

    One thread writes, any may read.
    """

    __slots__ = ("counts", "total", "traced")

    def __init__(self) -> None:
        """Start empty."""
        self.counts = [0] * BUCKETS
        self.total = 0
        self.traced: dict[int, TracedValue] = {}
        """The last traced value of a bucket, if it has one."""

    @classmethod
    def of(cls, counts: list[int], total: int) -> Histogram:
        """Return a histogram over counts that another part keeps, in equal buckets."""
        assert len(counts) == BUCKETS
        shared = cls()
        shared.counts = counts
        shared.total = total
        return shared

    def observe(self, value: int) -> None:
        """Count `value`; a negative one (a clock that was set back) counts as 0."""
        if value < 0:  # noqa: PLR1730 - faster than max()
            value = 0
        bucket = value.bit_length()
        self.counts[bucket if bucket < BUCKETS else BUCKETS - 1] += 1
        self.total += value

    def link(self, traced: TracedValue) -> None:
        """Keep the trace of a value that was observed."""
        self.traced[max(traced.value, 0).bit_length()] = traced

    @property
    def count(self) -> int:
        """Return how many values were observed."""
        return sum(self.counts)

    def quantile(self, share: float) -> int:
        """Return a limit, at most twice the true value, below which `share` of the values are.

        It is 0 without values.
        """
        counts = list(self.counts)
        wanted = share * sum(counts)
        seen = 0
        for bucket, count in enumerate(counts):
            seen += count
            if count and seen >= wanted:
                return (1 << bucket) - 1
        return 0


def cumulative(
    counts: list[int],
    total: int,
    scale: int | float,  # noqa: PYI041 - compiled, `float` would turn the label "1" into "1.0"
    shown: range = range(BUCKETS),
) -> tuple[list[tuple[str, float]], float]:
    """Return Prometheus buckets (upper limit, count up to it) and the sum, multiplied by `scale`.

    The buckets in `shown` always exist: one that first appears with its first value has no rate.
    """
    seen = sum(counts[: shown.start])
    buckets: list[tuple[str, float]] = []
    for bucket in shown:
        seen += counts[bucket]
        buckets.append((repr(((1 << bucket) - 1) * scale), float(seen)))
    buckets.append(("+Inf", float(seen + sum(counts[shown.stop :]))))
    return buckets, total * scale
