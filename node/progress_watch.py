"""Notices that a node does no work: it replays, its disk hangs, or trading stands still.

Liveness stays separate: /livez and the watchdog only ask whether the event loop runs. So a fault
that all nodes share causes no restarts.
"""

import asyncio
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.node.consensus.raft.peer_progress import NEVER
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.telemetry.readings import ProgressReading

LOOK_SECONDS: Final = 0.25
PAUSE_SECONDS: Final = 2.0
"""A pause is long if it lasts so much longer than an election timeout. A failover is shorter."""
HUNG_DISK_SECONDS: Final = 2.0
_FIRST_LOOK_SECONDS: Final = 0.02
"""A node that starts should be ready as soon as it can."""
_DISK_DOUBT_SECONDS: Final = 5.0
"""A disk counts as hung for so long afterwards, so that one whose every sync is slow stays so."""
_HAND_OVER_EVERY_SECONDS: Final = 10.0
_CURRENT_HEARTBEATS: Final = 4

log = structlog.get_logger("consensus")


class ProgressWatch:
    """Samples the replica four times a second, so that it costs commands nothing.

    A leader works if it applies entries, or would propose one at once. A follower works if its
    state is current, and the entries in its log get committed.
    """

    def __init__(
        self,
        replica: Replica,
        timing: Timing,
        now: Callable[[], float],
        on_resumed: Callable[[], None],
    ) -> None:
        """Watch `replica` after `start`. `now` is its monotonic clock, in seconds."""
        self._replica = replica
        self._now = now
        self.long_seconds: Final = PAUSE_SECONDS + timing.election_most
        self._current_seconds = max(1.0, _CURRENT_HEARTBEATS * timing.heartbeat)
        self.on_resumed = on_resumed
        """Is called when a leader works again after a long pause."""
        self._worked_at = now()
        self._has_worked = False
        self._applied_index = replica.applied_index
        self._paused_at = self._disk_hung_at = self._handed_over_at = NEVER
        self._flushes = -1
        self._flush_seconds = 0.0
        self._timer: asyncio.TimerHandle | None = None

    def start(self) -> None:
        """Look now, and then regularly until `stop`."""
        is_starting = not self._has_worked and self._now() - self._worked_at < self.long_seconds
        seconds = _FIRST_LOOK_SECONDS if is_starting else LOOK_SECONDS
        self._timer = asyncio.get_running_loop().call_later(seconds, self.start)
        self._look_at_log()
        self._look_at_disk(seconds)

    def stop(self) -> None:
        """Look no more."""
        if self._timer is not None:
            self._timer.cancel()

    @property
    def is_paused(self) -> bool:
        """Whether the node has not worked for long, or not since its start."""
        return not self._has_worked or self._now() - self._worked_at > self.long_seconds

    def begin_to_lead(self) -> bool:
        """Note that the node has become the leader. Return whether a long pause ends with that."""
        was_paused = self.is_paused or self._now() - self._paused_at < self.long_seconds
        self._worked_at, self._has_worked = self._now(), True
        return was_paused

    def hand_over(self) -> bool:
        """Start to hand the leadership to a voter that has no log to replay, if there is one."""
        replica = self._replica
        current = [
            one
            for one in replica.guard.voters.others
            if not replica.backpressure.is_behind(one, replica.clock.log_time_ns)
            and not replica.guard.election.is_leaving(one.peer)
        ]
        current.sort(key=lambda one: (-one.match_index, one.peer))
        return any(replica.transfer_leadership(one.peer) for one in current)

    def reading(self) -> ProgressReading:
        """Return what keeps the node from its work. May be called in any thread."""
        seconds = self._now() - self._worked_at if self.is_paused else 0.0
        return ProgressReading(self._trouble(), seconds)

    def _trouble(self) -> str:
        replica = self._replica
        if self._now() - self._disk_hung_at < _DISK_DOUBT_SECONDS:
            return f"the disk needs over {HUNG_DISK_SECONDS:.0f} s for a sync"
        if replica.recovering:
            return "recovering lost data"
        if not self.is_paused:
            return ""
        committed = max(replica.commit_index, replica.guard.leader_commit[1])
        if replica.applied_index < committed:
            return f"catching up: entry {replica.applied_index} of {committed}"
        return "trading stands still" if self._has_worked else "starting"

    def _look_at_log(self) -> None:
        replica, now, was_paused = self._replica, self._now(), self.is_paused
        has_applied = replica.applied_index > self._applied_index
        self._applied_index = replica.applied_index
        is_idle = replica.applied_index == replica.last_index
        if replica.ready:
            works = has_applied or (is_idle and replica.backpressure.entry_bytes(now) > 0)
        else:
            works = (has_applied or is_idle) and replica.is_state_newer_than(self._current_seconds)
        if was_paused:
            self._paused_at = now
        if works:
            self._worked_at, self._has_worked = now, True
            if was_paused and replica.ready:
                self.on_resumed()

    def _look_at_disk(self, seconds: float) -> None:
        replica, now = self._replica, self._now()
        is_same_flush = replica.journal.flushing and replica.stats.flushes == self._flushes
        self._flushes = replica.stats.flushes
        # Looks are counted instead of time, because a frozen process says nothing about its disk.
        self._flush_seconds = self._flush_seconds + seconds if is_same_flush else 0.0
        if self._flush_seconds < HUNG_DISK_SECONDS:
            return
        self._disk_hung_at = now
        # If the others' disks hang too, an election would only add to the pause.
        others_store = replica.is_leader and replica.commit_index > replica.journal.synced_index
        is_due = now >= self._handed_over_at + _HAND_OVER_EVERY_SECONDS
        if others_store and is_due and self.hand_over():
            self._handed_over_at = now
            log.warning("leader_disk_hung", seconds=round(self._flush_seconds))
