"""Has all nodes take a snapshot of the same entry, when one of them asks for it.

A node that is still writing a snapshot takes the next one later than the others. Then no two of
them have the same hash, and a node that needs a snapshot would have to wait for the next.

All times, `wall_ns` too, are by the leader's clock: the nodes' own can differ by seconds.
"""

from collections.abc import Callable
from typing import Final

from quorumbook.node.confirmation.lateness import TIME_LIMIT_NS

NOTICE_NS: Final = 1_000_000_000
"""How far ahead a node asks. The others wait as long again for an entry after that time."""


class CommonSnapshot:
    """Takes it after the first entry from the wanted time on, or else after the last one."""

    def __init__(self, take: Callable[[], None]) -> None:
        """`take` begins a snapshot of the state as it is."""
        self._take = take
        self._at_ns = 0

    def ask(self, at_ns: int, stamp_ns: int, wall_ns: int) -> None:
        """Note a peer's request, unless another one waits. `stamp_ns` is the last entry's time."""
        if (
            self._at_ns == 0
            and max(stamp_ns, wall_ns - NOTICE_NS) < at_ns < wall_ns + TIME_LIMIT_NS
        ):
            self._at_ns = at_ns

    def applied(self, stamp_ns: int) -> None:
        """Take the snapshot if this entry is the one."""
        if 0 < self._at_ns <= stamp_ns:
            self._at_ns = 0
            self._take()

    def look(self, wall_ns: int) -> None:
        """Take it if no such entry has come."""
        self.applied(wall_ns - NOTICE_NS)
