"""Keeps the leader's entries small while large ones would take too long to apply."""

from collections.abc import Callable
from typing import Final

from quorumbook.node.machine import Machine

LONG_NS: Final = 50_000_000
"""Longest processor time for an entry. Peers elect another leader after a few times this long."""
SHORT_NS: Final = 20_000_000
"""Target time of entries after a slow one."""
DOUBLING_NS: Final = 250_000_000
"""A reduced size doubles this often, unless entries exceed their target time."""
LEAST_BYTES: Final = 4_096
SNAPSHOT_BYTES: Final = 49_152
"""The size just after a large snapshot has begun, when each command may have to copy records."""
MANY_PAGES: Final = 2_000
"""To copy fewer takes about `LONG_NS` at most."""


class EntrySize:
    """Decides the largest size of the next entry."""

    def __init__(self, machine: Machine, now_ns: Callable[[], int]) -> None:
        """Follow what `machine` applies. `now_ns` is the monotonic clock."""
        self._machine = machine
        self._now_ns = now_ns
        self._reduced_bytes = 0
        self._since_ns = 0

    def next(self, max_bytes: int, in_flight: int) -> int:
        """Return it, while `in_flight` entries are proposed and not applied."""
        room = self._recovered(max_bytes)
        # Some commands cause a hundred times the usual work, such as conversions among outcomes.
        took_ns, size = self._machine.stages.take_slowest()
        if size > LEAST_BYTES and took_ns > (SHORT_NS if room < max_bytes else LONG_NS):
            room = self._reduce(min(room, max(LEAST_BYTES, size * SHORT_NS // took_ns)))
        if room >= SNAPSHOT_BYTES and self._meets_large_snapshot(in_flight * max_bytes):
            room = self._reduce(SNAPSHOT_BYTES)
        return room

    def _reduce(self, size: int) -> int:
        self._reduced_bytes, self._since_ns = size, self._now_ns()
        return size

    def _recovered(self, max_bytes: int) -> int:
        # A reduction is never forgotten: under backpressure, `max_bytes` is small for a while.
        doublings = min((self._now_ns() - self._since_ns) // DOUBLING_NS, max_bytes.bit_length())
        return min(max_bytes, self._reduced_bytes << doublings or max_bytes)

    def _meets_large_snapshot(self, bytes_before: int) -> bool:
        """Return whether one is running, or an entry in flight may begin one."""
        state = self._machine.venue.state
        if self._machine.frozen_pages >= MANY_PAGES:
            return True
        return (
            len(state.pages.dirty) >= MANY_PAGES
            and state.bytes_since_snapshot + bytes_before >= self._machine.snapshot_interval
        )
