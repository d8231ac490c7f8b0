"""The time without replies that a client observes during a failover."""

from collections.abc import Collection
from typing import NamedTuple


class FailoverGap(NamedTuple):
    """From the last reply on one connection of a session to the first on its next one."""

    from_ns: int
    until_ns: int

    @property
    def ms(self) -> float:
        """Return how long it was."""
        return (self.until_ns - self.from_ns) / 1e6


def of_all(failover_gaps: Collection[FailoverGap]) -> FailoverGap:
    """Return the cluster's silence: from the clients' last old reply to their first new one."""
    return FailoverGap(
        max(one.from_ns for one in failover_gaps), min(one.until_ns for one in failover_gaps)
    )
