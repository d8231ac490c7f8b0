"""Slows the leader down to the rate at which a majority of the nodes can apply the log.

A follower acknowledges an entry when it is on its disk, and applies it afterwards. So commits alone
do not stop a fast leader from running far ahead of slow followers. That has two costs. A follower
must apply its backlog before it can take over as the leader. And once commands are signed, an entry
that too many nodes apply over five seconds late stops settlement until administrators accept it.

Followers report their applied index in their gossip, ten times a second.
"""

from collections import deque
from typing import Final

from quorumbook.node.consensus.log_entry import EMPTY_ENTRY_SIZE, entry_stamp_ns
from quorumbook.node.consensus.raft.peer_progress import NEVER, Progress
from quorumbook.node.consensus.raft.raft_core import COMMANDS, RaftCore
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.raft.voters import Voters

WORK_AHEAD_SECONDS: Final = 0.4
"""How much of the leader's own time for applying a majority may be behind before it slows down.

Reports are up to a tenth of a second old, so followers that keep up stay well below this.
"""
SIGNED_WORK_AHEAD_SECONDS: Final = 0.25
"""The same once commands are signed, when the leader pauses instead.

A follower that is ten times slower than the leader works this off within five seconds, together
with the entries that are in flight.
"""
OLDEST_ENTRY_NS: Final = 2_000_000_000
"""A follower is behind if it has not applied a committed entry of this age."""
SLOW_ENTRY_BYTES: Final = 4_096
"""While it slows down, the leader proposes one entry of this size for each heartbeat."""
_SILENT_HEARTBEATS: Final = 3
_MARKS_KEPT: Final = 4_096
_ENTRIES_SEARCHED: Final = 16
"""Entries without a timestamp, which begin a term or list the members, are rarely neighbours."""


class Backpressure:
    """Decides whether the leader proposes at full speed, slowly, or not at all.

    Report the time spent on applying with `add_work`, call `update` with every heartbeat, and ask
    `entry_bytes` before each proposal.
    """

    def __init__(self, core: RaftCore, voters: Voters, timing: Timing) -> None:
        """Begin at full speed."""
        self._core = core
        self._voters = voters
        self._timing = timing
        self._work = 0.0
        """Seconds that this node has spent on applying entries."""
        self._work_of_majority = 0.0
        """The value of `_work` at the last entry that a majority is known to have applied."""
        self._marks: deque[tuple[int, float]] = deque(maxlen=_MARKS_KEPT)
        """Applied indexes that a majority has not reached yet, each with the value of `_work`."""
        self._must_be_in_time = self._lacks_majority = False
        self._proposed_at = NEVER
        self._updated_at = NEVER
        self.limited_seconds = 0.0
        """For how long proposals were slowed down or paused, since the start."""

    @property
    def _is_slow(self) -> bool:
        most = SIGNED_WORK_AHEAD_SECONDS if self._must_be_in_time else WORK_AHEAD_SECONDS
        return self._work - self._work_of_majority > most

    @property
    def _is_paused(self) -> bool:
        # Even small entries can be expensive, so slowing down would not keep entries in time.
        return self._must_be_in_time and (self._lacks_majority or self._is_slow)

    def add_work(self, seconds: float) -> None:
        """Count time that this node has spent on applying entries as the leader."""
        if self._core.is_leader:
            self._work += seconds

    def entry_bytes(self, now: float) -> int:
        """Return the largest size of an entry that may be proposed now, or 0 for none."""
        if self._is_paused:
            return 0
        if not self._is_slow:
            return self._timing.entry_bytes
        is_due = now - self._proposed_at >= self._timing.heartbeat
        return min(SLOW_ENTRY_BYTES, self._timing.entry_bytes) if is_due else 0

    def note_proposal(self, now: float) -> None:
        """Record that an entry was proposed."""
        self._proposed_at = now

    def update(self, now: float, log_time_ns: int, *, must_be_in_time: bool) -> None:
        """Take the followers' newest reports into account.

        If entries `must_be_in_time`, the leader pauses while no majority could apply a new one
        soon. Otherwise a follower's long replay only slows trading down.
        """
        if self._is_paused or self._is_slow:
            self.limited_seconds += now - self._updated_at
        self._updated_at, self._must_be_in_time = now, must_be_in_time
        if not self._core.is_leader:
            self._marks.clear()
            self._work_of_majority, self._lacks_majority = self._work, False
            return
        self._marks.append((self._core.applied_index, self._work))
        applied = self._applied_by_majority()
        while self._marks and self._marks[0][0] <= applied:
            self._work_of_majority = self._marks.popleft()[1]
        self._lacks_majority = must_be_in_time and not self._majority_keeps_up(now, log_time_ns)

    def _applied_by_majority(self) -> int:
        indexes = [
            self._core.applied_index,
            *(follower.applied_index for follower in self._voters.others),
        ]
        return sorted(indexes, reverse=True)[self._voters.majority - 1]

    def _majority_keeps_up(self, now: float, log_time_ns: int) -> bool:
        # Silence is measured from the newest answer. If all are silent, the leader itself may have
        # stalled, and nothing is committed anyway.
        newest = max([follower.last_answer_at for follower in self._voters.others], default=now)
        heard_since = newest - _SILENT_HEARTBEATS * self._timing.heartbeat
        return self._voters.is_majority(
            [
                follower.peer
                for follower in self._voters.others
                if follower.connected
                and (follower.last_answer_at >= heard_since or now < follower.slow_until)
                and not self.is_behind(follower, log_time_ns)
            ]
        )

    def is_behind(self, follower: Progress, log_time_ns: int) -> bool:
        """Return whether the follower still has to apply a committed entry that is old."""
        journal, first = self._core.journal, follower.applied_index + 1
        if first <= journal.base_index:
            return first <= self._core.commit_index
        for index in range(first, min(first + _ENTRIES_SEARCHED, self._core.commit_index + 1)):
            head = journal.entries[index - journal.base_index][0][: 1 + EMPTY_ENTRY_SIZE]
            if head[:1] == COMMANDS:
                return log_time_ns - entry_stamp_ns(head[1:]) > OLDEST_ENTRY_NS
        return False
