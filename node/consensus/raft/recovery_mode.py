"""A voter that has lost data, until it holds again everything that it may have acknowledged."""

from collections.abc import Callable

from quorumbook.node.consensus.peers.outbound import Outbound
from quorumbook.node.consensus.peers.peer_messages import RecoveryRequest, RecoveryResponse
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.timing import Timing


class RecoveryMode:
    """Keeps this node from voting, and from counting in quorums, until it has caught up.

    It asks the leader for a mark: the commit index after a quorum *without this node* has confirmed
    the leader. Once the log durably contains everything up to the mark, it has all acknowledged
    entries of the lost disk. The node asks only after all elections have ended that might count a
    vote of the lost disk. An ordinary election ends within its timeout. The candidate of a longer
    one drops that vote when this process connects to it. So if one of five voters stays silent,
    the node waits for the longest election.

    A node whose journal was only truncated still knows its term and vote. It has promised nothing
    in any later term, so there its acknowledgements count at once, and it has caught up as soon as
    it stores an entry of such a term: that leader's log had everything committed before. Its votes
    count only if all voters agree; see `Election`.
    """

    def __init__(
        self,
        core: RaftCore,
        outbound: Outbound,
        timing: Timing,
        now: Callable[[], float],
        *,
        active: bool,
        is_only_truncated: bool,
        are_old_votes_void: Callable[[], bool],
        on_recovered: Callable[[], None],
    ) -> None:
        """Start recovering if `active`.

        `are_old_votes_void` tells that no candidate of a long election can count a lost vote.
        """
        self._are_old_votes_void = are_old_votes_void
        self.active = active
        self._is_only_truncated = is_only_truncated
        self._term_at_start = core.term
        self.on_recovered = on_recovered
        self._core = core
        self._outbound = outbound
        self._timing = timing
        self._now = now
        started_at = now()
        self._ask_at = started_at + 2 * timing.election_most
        self._elections_end_at = self._ask_at + timing.longest_election
        self._nonce = self._nonce_before = int(started_at * 1e9)
        """From the clock, so that an answer to an earlier process does not count."""
        self._mark: tuple[int, int] | None = None

    @property
    def has_lost_votes(self) -> bool:
        """Whether this node may have forgotten a vote, so that it must not give any."""
        return self.active and not self._is_only_truncated

    @property
    def is_excluded(self) -> bool:
        """Whether the leader of the current term must not count this node in a quorum."""
        return self.active and (self.has_lost_votes or self._core.term <= self._term_at_start)

    def start_without_votes(self) -> None:
        """Start recovering, because this node turns out to have lost its votes."""
        self.active, self._is_only_truncated = True, False

    def heartbeat(self) -> None:
        """Ask the leader for a mark, and check whether it is reached."""
        if not self.active:
            return
        core, journal = self._core, self._core.journal
        if not self.is_excluded:
            synced = journal.synced_index
            if journal.holds(synced) and journal.term_at(synced) > self._term_at_start:
                self._finish()
            return
        now = self._now()
        if now < self._elections_end_at and not self._are_old_votes_void():
            # The log may have named another voter since this node has asked.
            self._mark, self._nonce_before = None, self._nonce
            return
        mark = self._mark
        if mark is not None and mark[0] == core.term:
            if core.commit_index >= mark[1] and journal.synced_index >= mark[1]:
                self._finish()
            return
        if now >= self._ask_at and core.leader is not None:
            self._ask_at = now + self._timing.election_most
            self._nonce += 1
            self._outbound.send_now(core.leader, RecoveryRequest(self._nonce))

    def note_new_voters(self) -> None:
        """Ask for a new mark: the old one may be from before a new voter's election has ended."""
        if self.active and self._now() < self._elections_end_at:
            self._mark, self._nonce_before = None, self._nonce

    def _finish(self) -> None:
        self.active = False
        self.on_recovered()

    def receive_answer(self, message: RecoveryResponse) -> None:
        """Store the mark from the leader of the current term.

        Any request of this process counts: on a slow link, it has asked again by then.
        """
        if self._nonce_before < message.nonce <= self._nonce and message.term == self._core.term:
            self._mark = (message.term, message.commit)
