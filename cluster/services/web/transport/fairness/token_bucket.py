"""A token bucket, which every rate limit of the web process is made of."""

from typing import NamedTuple


class Rate(NamedTuple):
    """So many tokens a second on average, and up to `burst` at once."""

    a_second: float
    burst: float

    @classmethod
    def hourly(cls, count: float) -> Rate:
        """Return the rate of `count` an hour, which may all be used at once."""
        return cls(count / 3_600, count)

    def times(self, factor: float) -> Rate:
        """Return the rate for so many users together."""
        return Rate(self.a_second * factor, self.burst * factor)


class TokenBucket:
    """The tokens that one user of a rate has left. Times are in seconds."""

    __slots__ = ("_at", "_left", "rate")

    def __init__(self, rate: Rate, now: float) -> None:
        """Start full."""
        self.rate = rate
        self._left = rate.burst
        self._at = now

    @property
    def left(self) -> float:
        """The tokens after the last use."""
        return self._left

    def take(self, count: float, now: float) -> float:
        """Take tokens and return 0. If there are too few, take none and return the time to wait."""
        left = self._refill(now) - count
        if left < 0:
            return -left / self.rate.a_second
        self._left = left
        return 0.0

    def borrow(self, count: float, now: float, debt_seconds: float) -> float:
        """Take tokens even if there are too few, and return the time until the debt is repaid.

        A debt that would take longer than `debt_seconds` to repay is forgiven beyond that.
        """
        left = self._left = self._refill(now) - count
        if left >= 0:
            return 0.0
        self._left = max(left, -self.rate.a_second * debt_seconds)
        return -self._left / self.rate.a_second

    def give_back(self, count: float) -> None:
        """Undo a `take`."""
        self._left += count

    def _refill(self, now: float) -> float:
        a_second, burst = self.rate
        left = self._left + (now - self._at) * a_second
        self._at = now
        self._left = left = burst if left > burst else left  # noqa: FURB136 - faster than min()
        return left
