"""Rate limits: so many requests a second for each account, or for each address without one."""

import time
from collections import OrderedDict
from collections.abc import Callable
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.web.http.callers import Weight
from quorumbook.cluster.web.http.problems import refused

KNOWN_MAX: Final = 100_000
"""Callers; who comes back after so many others begins with a full burst."""


class Rate(NamedTuple):
    """A token bucket: `a_second` on average, and up to `burst` at once."""

    a_second: float
    burst: float


class _Bucket(msgspec.Struct, gc=False):
    """The requests that one caller had left, and when that was."""

    left: float
    at: float


class RateLimits:
    """Counts requests of each kind. Cancels are counted and never refused."""

    def __init__(
        self, reads: Rate, writes: Rate, clock: Callable[[], float] = time.monotonic
    ) -> None:
        """Allow each caller as many."""
        self._rates = {Weight.READ: reads, Weight.WRITE: writes}
        self._clock = clock
        self._buckets: OrderedDict[tuple[object, Weight], _Bucket] = OrderedDict()

    def take(self, caller: object, weight: Weight, count: float = 1) -> None:
        """Count a request. Raises Problem with the time to wait when there are too many."""
        rate = self._rates.get(weight)
        if rate is None:
            return
        now, name = self._clock(), (caller, weight)
        a_second, burst = rate
        bucket = self._buckets.get(name)
        if bucket is None:
            bucket = self._buckets[name] = _Bucket(burst, now)
            if len(self._buckets) > KNOWN_MAX:
                self._buckets.popitem(last=False)
        else:
            self._buckets.move_to_end(name)
        left = bucket.left + (now - bucket.at) * a_second
        left = (burst if left > burst else left) - count  # noqa: FURB136 - faster than min()
        bucket.at = now
        if left < 0:
            bucket.left = left + count
            wait_ms = int(-left / a_second * 1_000) + 1
            raise refused(
                "too_many_requests",
                "you send too many requests; cancels still go through",
                http_status=429,
                wait_ms=wait_ms,
            )
        bucket.left = left

    def allowed(self) -> dict[str, float]:
        """Return the rates by name."""
        return {f"{one.name.lower()}s_a_second": rate.a_second for one, rate in self._rates.items()}
