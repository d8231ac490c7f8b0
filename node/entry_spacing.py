"""Spaces a leader's log entries evenly while the nodes are a few milliseconds apart.

A command that waits for the commit of the entry in flight loses half a round trip on average.
Without any wait, all entries that may be in flight would leave together, and the next command
would wait as long. So several entries leave within one commit, as far as the event loop has time
for them. Only the moment of a proposal depends on this module.

The distance comes from round trips, and not from commits: load and slow disks make those long
between near nodes too.
"""

from collections import deque
from collections.abc import Callable
from typing import Final

DISTANT_NS: Final = 1_500_000
"""Nodes are distant if no recent round trip to a majority was shorter than this."""
ROUND_TRIPS_KEPT: Final = 30
ROUND_TRIPS_NEEDED: Final = 3
ENTRIES_A_COMMIT: Final = 3
LEAST_GAP_NS: Final = 3_000_000
"""Entries that follow each other sooner would fill the event loop with their fixed costs."""
MOST_GAP_NS: Final = 20_000_000
BUSY_SHARE: Final = 0.8
"""While the event loop is busier than this, the gap grows until one entry is in flight."""
QUEUED_SHARE: Final = 0.1
"""Likewise while it waits longer for a processor: more entries would only lengthen that wait."""
LOOK_NS: Final = 100_000_000
_GROWTH: Final = 1.25
_SHRINKING: Final = 1.1
_IDLE_NS: Final = 1_000_000_000
_TIMER_ERROR_NS: Final = 500_000
"""Event loops round timers to milliseconds."""


class EntrySpacing:
    """Decides whether the next entry must wait. Until round trips are known, nodes are near."""

    def __init__(
        self,
        processor_ns: Callable[[], int],
        queued_ns: Callable[[], int],
        wake_after: Callable[[float], None],
    ) -> None:
        """Start without a round trip."""
        self.processor_ns = processor_ns
        self.queued_ns = queued_ns
        """For how long the event loop has run, and has waited for a processor."""
        self.wake_after = wake_after
        """Must call `note_timer` and ask `is_too_soon` again, after so many seconds."""
        self.are_nodes_distant = False
        self._round_trips: deque[int] = deque(maxlen=ROUND_TRIPS_KEPT)
        self._stretch = 1.0
        """The factor by which a busy event loop has lengthened the gap."""
        self._looked_at_ns = 0
        self._ran_then_ns = 0
        self._queued_then_ns = 0
        self._wakes_at_ns = 0

    def note_round_trip(self, took_ns: int) -> None:
        """Record how long a majority took to answer a message that needs no disk.

        The shortest one counts, because load makes many of them longer.
        """
        self._round_trips.append(took_ns)
        are_enough = len(self._round_trips) >= ROUND_TRIPS_NEEDED
        self.are_nodes_distant = are_enough and min(self._round_trips) > DISTANT_NS

    def note_timer(self) -> None:
        """Record that a timer has run. If it was early, the next question sets another one."""
        self._wakes_at_ns = 0

    def is_too_soon(self, now_ns: int, proposed_ns: int, commit_ns: int) -> bool:
        """Return whether the turn after the entry of `proposed_ns` is still to come.

        Then a timer is set for it. `commit_ns` is the time of a quick commit.
        """
        gap_ns = min(max(LEAST_GAP_NS, commit_ns // ENTRIES_A_COMMIT), MOST_GAP_NS // 2)
        if now_ns - self._looked_at_ns >= LOOK_NS:
            self._follow_load(now_ns, MOST_GAP_NS / gap_ns)
        due_ns = proposed_ns + int(gap_ns * self._stretch)
        if now_ns >= due_ns - _TIMER_ERROR_NS:
            return False
        if self._wakes_at_ns != due_ns:
            self._wakes_at_ns = due_ns
            self.wake_after((due_ns - now_ns + _TIMER_ERROR_NS) / 1e9)
        return True

    def _follow_load(self, now_ns: int, most_stretch: float) -> None:
        ran_ns, queued_ns = self.processor_ns(), self.queued_ns()
        elapsed_ns = now_ns - self._looked_at_ns
        is_busy = ran_ns - self._ran_then_ns > BUSY_SHARE * elapsed_ns
        is_queued = queued_ns - self._queued_then_ns > QUEUED_SHARE * elapsed_ns
        if elapsed_ns > _IDLE_NS:
            self._stretch = 1.0
        elif is_busy or is_queued:
            self._stretch = min(most_stretch, self._stretch * _GROWTH)
        else:
            self._stretch = max(1.0, self._stretch / _SHRINKING)
        self._looked_at_ns, self._ran_then_ns, self._queued_then_ns = now_ns, ran_ns, queued_ns
