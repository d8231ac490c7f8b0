"""Rate limits as token buckets. They count the tokens used, which time pays back."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64, mypyc_attr

TOKEN: Final = 1_000_000_000
"""A token in billionths. At one token a second, one of these becomes available each nanosecond."""


# Each order with a rate limit creates one, so compiled code reuses it and does not track it.
@mypyc_attr(free_list_len=1, acyclic=True)
class RateLimit:
    """Tokens per second, and how many may be used at once."""

    def __init__(self, per_second: i64, burst: i64, dearest: i64) -> None:
        """Create the rate limit of a sender whose most expensive command costs `dearest`.

        A command that costs more than the burst is allowed when no tokens are in use; it then uses
        all of them.
        """
        self.per_second: i64 = per_second
        self.burst: i64 = burst
        self.most: i64 = max(burst, dearest)


class TokenBucket:
    """The tokens in use, in billionths. They become free at the rate of the limit.

    A new rate limit applies from when it is set.
    """

    def __init__(self) -> None:
        """Start with no tokens in use."""
        self.owed: i64 = 0
        self.since_ns: i64 = 0

    def encode(self, out: BytesWriter) -> None:
        """Append both numbers."""
        write_i64_le(out, self.owed)
        write_i64_le(out, self.since_ns)

    def used_at(self, now_ns: i64, rate_limit: RateLimit) -> i64:
        """Return the tokens in use at this time.

        After a change to a lower limit, at most that limit's burst counts.
        """
        owed = min(self.owed, rate_limit.most)
        elapsed_ns = now_ns - self.since_ns
        if elapsed_ns > owed // rate_limit.per_second:
            return 0
        return owed - elapsed_ns * rate_limit.per_second

    def wait_ns(self, now_ns: i64, rate_limit: RateLimit, cost: i64) -> i64:
        """Return how long to wait before a command with this cost may be sent, 0 for not at all."""
        over = self.used_at(now_ns, rate_limit) + cost - max(rate_limit.burst, cost)
        return 0 if over <= 0 else (over + rate_limit.per_second - 1) // rate_limit.per_second

    def consume(self, now_ns: i64, rate_limit: RateLimit, cost: i64) -> None:
        """Note that something was sent; the page that it is on must be touched."""
        self.owed = self.used_at(now_ns, rate_limit) + cost
        self.since_ns = now_ns
