"""Hands the leadership over when the leader's process gets too little processor time.

Such a leader still sends its heartbeats, so nobody deposes it, but every order waits for it. The
causes are other programs on its machine, a container's processor quota, or an overloaded host.
"""

from collections import deque
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.node.consensus.peers.peer_messages import Stalled
from quorumbook.node.consensus.raft.peer_progress import NEVER, Progress
from quorumbook.node.consensus.raft.raft_guard import RaftGuard

STARVED_THOUSANDTHS: Final = 200
"""A leader that waits for a processor for this share of the time is starved."""
TIMES_BETTER: Final = 4
"""A successor must wait this many times less. If all are starved, an election gains nothing."""
SECONDS_MEASURED: Final = 3
"""Both must hold in each of the last so many seconds, so that one long pause changes nothing."""
RETRY_SECONDS: Final = 10.0
"""Between two attempts to hand over. Each keeps clients waiting for a moment."""
RETURN_SECONDS: Final = 300.0
"""A starved leader does not offer to take over again for this long.

If the load itself starves whichever node leads, the leadership would otherwise go round for ever.
"""
_TIMER_ERROR_SECONDS: Final = 0.002
"""Event loops round their timers to milliseconds."""

log = structlog.get_logger("consensus")


class Starvation:
    """Measures how long the event loop is kept from running, and acts on that as the leader.

    The loop was kept from running if its regular timer fires late, by more than the processor time
    that the loop has used meanwhile. So a leader that is merely busy does not count as starved.
    Timers do not show many short waits, so the kernel's figure for the time in its run queue counts
    too. It counts half, because every busy process that shares a core has some.
    """

    def __init__(
        self,
        guard: RaftGuard,
        processor_ns: Callable[[], int],
        queued_ns: Callable[[], int],
        interval: float,
        is_behind: Callable[[Progress], bool],
    ) -> None:
        """Expect a call of `tick` every `interval` seconds. Both clocks are the loop's own."""
        self._guard = guard
        self._processor_ns = processor_ns
        self._queued_ns = queued_ns
        self._queued_before_ns = queued_ns()
        self.interval = interval
        """The time after which the next call of `tick` is expected."""
        self._is_behind = is_behind
        self._last_tick: tuple[float, int] | None = None
        self._elapsed = self._stalled = 0.0
        self._history: deque[int] = deque(maxlen=SECONDS_MEASURED)
        """The stalled thousandths of each of the last seconds."""
        self._handed_over_at = NEVER

    def tick(self, now: float) -> None:
        """Measure the time since the last call. Once a second, report it or hand over."""
        used_ns = self._processor_ns()
        last, self._last_tick = self._last_tick, (now, used_ns)
        if last is None:
            return
        elapsed, used = now - last[0], (used_ns - last[1]) / 1e9
        self._elapsed += elapsed
        self._stalled += max(0.0, elapsed - self.interval - used - _TIMER_ERROR_SECONDS)
        if self._elapsed < 1:
            return
        before_ns, self._queued_before_ns = self._queued_before_ns, self._queued_ns()
        queued = (self._queued_before_ns - before_ns) / 1e9
        share = max(self._stalled, queued / 2) / self._elapsed
        self._history.append(int(1_000 * min(1.0, share)))
        self._elapsed = self._stalled = 0.0
        if len(self._history) < SECONDS_MEASURED:
            return
        if self._guard.core.is_leader:
            self._hand_over_if_starved(now)
        else:
            self._report(now)

    def _report(self, now: float) -> None:
        guard, leader = self._guard, self._guard.core.leader
        would_decline = guard.election.is_second_choice() or guard.recovery.active
        is_willing = now >= self._handed_over_at + RETURN_SECONDS and not would_decline
        if is_willing and leader is not None:
            guard.outbound.send_now(leader, Stalled(max(self._history)))

    def _hand_over_if_starved(self, now: float) -> None:
        own = min(self._history)
        if own < STARVED_THOUSANDTHS or now < self._handed_over_at + RETRY_SECONDS:
            return
        successors = [
            follower
            for follower in self._guard.voters.others
            if now - follower.stalled_reported_at < SECONDS_MEASURED
            and follower.stalled_thousandths * TIMES_BETTER <= own
            and not self._is_behind(follower)
        ]
        for successor in sorted(successors, key=lambda follower: follower.stalled_thousandths):
            if self._guard.election.transfer(successor.peer):
                self._handed_over_at = now
                log.warning("leader_starved", stalled_share=own / 1_000, successor=successor.peer)
                return
