"""The rate limits of version 0.4.0. The web process now uses those in `fairness`."""

import time
from collections import OrderedDict
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.web.fairness.token_bucket import Rate, TokenBucket
from quorumbook.cluster.web.http.callers import Weight
from quorumbook.cluster.web.http.problems import refused

KNOWN_MAX: Final = 100_000
"""A caller who returns after so many others begins with a full burst."""


class RateLimits:
    """Limits each caller's reads and writes. Cancels are never refused."""

    def __init__(
        self, reads: Rate, writes: Rate, clock: Callable[[], float] = time.monotonic
    ) -> None:
        """Allow these rates to each caller."""
        self._rates = {Weight.READ: reads, Weight.WRITE: writes}
        self._clock = clock
        self._buckets: OrderedDict[tuple[object, Weight], TokenBucket] = OrderedDict()

    def take(self, caller: object, weight: Weight, count: float = 1) -> None:
        """Count a request. Raises Problem with the time to wait when there are too many."""
        if weight not in self._rates:
            return
        now, name = self._clock(), (caller, weight)
        bucket = self._buckets.setdefault(name, TokenBucket(self._rates[weight], now))
        self._buckets.move_to_end(name)
        if len(self._buckets) > KNOWN_MAX:
            self._buckets.popitem(last=False)
        if seconds := bucket.take(count, now):
            raise refused(
                "too_many_requests",
                "you send too many requests; cancels still go through",
                http_status=429,
                wait_ms=int(seconds * 1_000) + 1,
            )

    def allowed(self) -> dict[str, float]:
        """Return the rates by name."""
        return {f"{one.name.lower()}s_a_second": rate.a_second for one, rate in self._rates.items()}
