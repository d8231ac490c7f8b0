"""Decides when a replica's timer runs next.

It normally runs twice for each heartbeat. In an idle cluster that would be half of all wake-ups,
so there it runs only when a heartbeat, gossip or an election is due.
"""

from math import inf
from typing import Final

from quorumbook.node.consensus.raft.raft_guard import RaftGuard
from quorumbook.node.consensus.raft.timing import Timing

IDLE_SECONDS: Final = 1.0
"""A cluster is idle when its log has not changed for this long."""
_ROUNDING_SECONDS: Final = 0.001
"""Event loops round timers to milliseconds, so one can run just before its work is due."""


class TickSchedule:
    """Call `next_interval` with each tick of the timer."""

    def __init__(self, guard: RaftGuard, timing: Timing) -> None:
        """Begin as a busy replica."""
        self._guard = guard
        self._timing = timing
        self._last_index = -1
        self._busy_at = 0.0
        self._due_at = inf
        self.is_idle = False

    def is_late(self, now: float) -> bool:
        """Return whether the event loop has stalled, so that this tick is a heartbeat late."""
        return now - self._due_at > self._timing.heartbeat

    def next_interval(self, now: float) -> float:
        """Return the seconds until the next tick."""
        interval = self._interval(now)
        self._due_at = now + interval
        return interval

    def _interval(self, now: float) -> float:
        guard, timing = self._guard, self._timing
        if guard.journal.last_index != self._last_index or not self._is_healthy():
            self._last_index, self._busy_at = guard.journal.last_index, now
        self.is_idle = now - self._busy_at >= IDLE_SECONDS
        if not self.is_idle:
            return timing.heartbeat / 2
        if guard.core.is_leader:
            sent_at = min([peer.sent_at for peer in guard.peers.values()], default=now)
            # Heartbeats that are due leave right after this tick.
            left = sent_at + timing.heartbeat - now
            return (left if left > 0 else timing.heartbeat) + _ROUNDING_SECONDS
        left = min(timing.gossip, guard.election.deadline - now)
        return max(timing.heartbeat / 2, left + _ROUNDING_SECONDS)

    def _is_healthy(self) -> bool:
        guard = self._guard
        return (
            guard.core.leader is not None
            and guard.core.applied_index == guard.journal.last_index
            and all(peer.connected for peer in guard.peers.values())
        )
