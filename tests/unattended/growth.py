"""Decides whether a program's memory or open files keep growing."""

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import Final, Literal, NamedTuple

Resource = Literal["megabytes", "files"]
_WARM_UP_SECONDS: Final = 600
"""With the run's traders, caches of fixed size and the allocator's pools fill in ten minutes."""
_LEAST_SECONDS: Final = 600
_PARTS: Final = 4
_STEPS: Final[dict[Resource, float]] = {"megabytes": 0.6, "files": 1}
"""The least rise from each quarter to the next that counts."""
_BUFFER_FACTOR: Final = 1.3
"""Buffers take more memory than their contents, because the allocator leaves gaps between entries.

While 135 MB of log filled, the followers grew by 1.07 times as much, and the leader by 1.28 times.
"""


class Sample(NamedTuple):
    """What all processes of a unit use. `pid` is the oldest, so it changes at a restart."""

    at: float
    pid: int
    megabytes: float
    files: int
    processor_seconds: float = 0.0
    buffered: float = 0.0
    """The part of `megabytes` in a node's buffers, which have limits but take days to fill."""

    def judged(self, resource: Resource) -> float:
        """Return the use that must not keep growing."""
        if resource == "files":
            return self.files
        return self.megabytes - _BUFFER_FACTOR * self.buffered


def lives(samples: Sequence[Sample]) -> list[list[Sample]]:
    """Split the samples at each restart."""
    return [list(life) for _, life in groupby(samples, lambda one: one.pid)]


def levels(samples: Sequence[Sample], resource: Resource) -> Iterator[list[float]]:
    """Yield the least use in each quarter of every uptime that is long enough, after its warm-up.

    Growth is not added up across restarts, because that would count the same warm-up, or the
    connections that a node gains as the leader, several times.
    """
    for life in lives(samples):
        warm = [one for one in life if one.at >= life[0].at + _WARM_UP_SECONDS]
        if len(warm) >= _PARTS and warm[-1].at - warm[0].at >= _LEAST_SECONDS:
            values = [one.judged(resource) for one in warm]
            ends = [len(values) * part // _PARTS for part in range(_PARTS + 1)]
            yield [min(values[start:end]) for start, end in pairwise(ends)]


def growing(samples: Sequence[Sample]) -> list[Resource]:
    """Return what has risen in every quarter of an uptime. A peak or a full cache is no growth."""
    return [
        resource
        for resource, step in _STEPS.items()
        if any(
            all(later - earlier >= step for earlier, later in pairwise(quarters))
            for quarters in levels(samples, resource)
        )
    ]
