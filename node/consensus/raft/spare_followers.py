"""Followers that a majority does not need for the next entry, and that get entries in batches.

Only the time of sending changes. What counts as committed does not.

That saves processor time and syncs where nodes share a machine. Between machines it only costs,
because a commit no longer gets the faster of two answers.
"""

from typing import Final

from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.raft.peer_progress import Progress
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.voters import Voters

MOST_ENTRIES: Final = 16
"""That may wait for one follower."""
SHORT_BYTES: Final = 256
"""A longer entry has several commands, which shows that the cluster is busy."""


class SpareFollowers:
    """Chooses the voters whose entries may wait: those behind enough others.

    So a follower that stalls becomes spare as soon as another one has overtaken it.
    """

    def __init__(self, core: RaftCore, voters: Voters) -> None:
        """Choose among `voters`, as they change."""
        self._core = core
        self._journal: Journal = core.journal
        self._voters = voters

    def may_wait(self, progress: Progress) -> bool:
        """Return whether the peer has unsent entries, and they may wait."""
        last = self._journal.last_index
        if not 0 <= last - progress.next_index < MOST_ENTRIES or not _keeps_up(progress):
            return False
        if last > self._core.commit_index + 1 or len(self._journal.entries[-1][0]) > SHORT_BYTES:
            return False  # Under load, every follower gets everything at once.
        if progress.peer not in self._voters.numbers:
            return False  # A learner must show that it keeps up.
        ahead = 1 if self._voters.include_this_node else 0
        for other in self._voters.others:
            if _keeps_up(other) and _is_ahead(other, progress):
                ahead += 1
        return ahead >= self._voters.majority

    def waiting(self) -> list[Progress]:
        """Return the followers for which entries wait."""
        return [progress for progress in self._voters.others if self.may_wait(progress)]


def _keeps_up(progress: Progress) -> bool:
    return (
        progress.connected
        and not progress.probing
        and not progress.recovering
        and progress.transfer is None
    )


def _is_ahead(follower: Progress, other: Progress) -> bool:
    if follower.match_index != other.match_index:
        return follower.match_index > other.match_index
    return follower.peer < other.peer
