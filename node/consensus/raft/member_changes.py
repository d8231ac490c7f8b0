"""The leader's side of member changes: when a list may be appended, and which comes next.

Section numbers are those of the Raft thesis (see `election`). Voters change one at a time, as in
section 4.1, and never by joint consensus.
"""

from collections.abc import Callable
from typing import Final

from quorumbook.node.consensus.raft.election import Election
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.consensus.raft.peer_progress import NEVER, Progress
from quorumbook.node.consensus.raft.peer_rules import PeerRules
from quorumbook.node.consensus.raft.raft_core import MEMBERS, RaftCore
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.membership.member_list import MEMBER_RULES, Membership
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.membership.requests import (
    ChangeRefusedError,
    MemberRequest,
    Refusal,
    requested_list,
)
from quorumbook.node.membership.steps import next_list

CATCH_UP_ROUNDS: Final = 10
_TRANSFER_PAUSES: Final = 10
"""Election timeouts between two attempts to hand over: each may keep clients waiting for one."""


class MemberChanges:
    """Appends the lists that operators ask for, and the steps that carry them out.

    All that is wanted is in the newest list, so the next leader continues where this one stops.
    """

    def __init__(
        self,
        core: RaftCore,
        history: MemberHistory,
        peers: dict[int, Progress],
        election: Election,
        rules: PeerRules,
        timing: Timing,
        now: Callable[[], float],
    ) -> None:
        """Append to the log of `core`, whose lists are in `history`."""
        self._core = core
        self._history = history
        self._peers = peers
        self._election = election
        self._rules = rules
        self._timing = timing
        self._now = now
        self._round_ends = NEVER
        self._round_index = 0
        """The last entry at the start of this round of catching up."""
        self._transfer_at = NEVER
        self._transfers = 0

    def request(self, request: MemberRequest) -> Membership:
        """Append the list that `request` asks for, and return it. Raises ChangeRefusedError."""
        following = self.check(request)
        self._append(following, request.signed)
        return following

    def check(self, request: MemberRequest) -> Membership:
        """Return the list that `request` would append now. Raises ChangeRefusedError."""
        if self._rules.required() < MEMBER_RULES:
            raise ChangeRefusedError(
                Refusal.OLD_RULES,
                f"members can change under rules {MEMBER_RULES} or later: upgrade the cluster",
            )
        if not self._may_append():
            raise ChangeRefusedError(Refusal.BUSY, "another change is under way: ask again")
        following = requested_list(self._history.newest, request)
        if not self._majority_answers(following):
            raise ChangeRefusedError(
                Refusal.NO_MAJORITY, "a majority of the voters does not answer the leader"
            )
        return following

    def heartbeat(self) -> None:
        """Look at the learners, and take the next step if it is safe. For the leader only."""
        current = self._history.newest
        if current.version == 0:
            return
        self._count_round()
        if current.is_settled or not self._may_append():
            return
        peers = self._peers.values()
        silent_since = self._now() - self._timing.silent_voter
        caught_up = [member.peer for member in peers if self._has_caught_up(member)]
        silent = [member.peer for member in peers if member.last_answer_at < silent_since]
        following = next_list(current, self._core.number, caught_up, silent)
        if following is None or not self._majority_answers(following):
            return
        if self._core.number in following.voters:
            self._append(following)
        else:
            self._hand_over(following)

    # When a list may be appended.

    def _may_append(self) -> bool:
        return (
            self._has_committed_in_term()
            and self._last_list_is_committed()
            and self._election.transferring_to is None
        )

    def _has_committed_in_term(self) -> bool:
        """Until then, an earlier leader's list may still win, and differ from ours by two.

        Section 4.1 lacks this condition. The script `rival-lists` shows why it is needed.
        """
        core = self._core
        return core.journal.term_at(core.commit_index) == core.term

    def _last_list_is_committed(self) -> bool:
        """Only the majorities of neighbouring lists are sure to overlap (section 4.1)."""
        return self._history.newest_index <= self._core.commit_index

    def _majority_answers(self, following: Membership) -> bool:
        # A list counts at once: without a majority of it, nothing would be committed any more.
        voters = following.voters
        answering = [
            voter for voter in voters if voter == self._core.number or self._answers(voter)
        ]
        return len(answering) > len(voters) // 2

    def _answers(self, peer: int) -> bool:
        progress = self._peers[peer]
        return (
            progress.connected
            and progress.match_index > 0  # It has answered this leader, and has its disk.
            and self._now() - progress.last_answer_at <= self._timing.answered_within
        )

    def _append(self, following: Membership, signed: bytes = b"") -> None:
        before, after = set(self._history.newest.voters), set(following.voters)
        assert len(before ^ after) <= 1, f"the voters {before} cannot become {after} at once"
        assert self._core.number in after
        assert self._history.newest_index <= self._core.commit_index, "one change at a time"
        assert following.version == self._history.newest.version + 1, "each list has its version"
        index = self._core.propose(MEMBERS + following.encode() + signed)
        assert self._history.newest_index == index, "a list counts as soon as it is appended"

    def _hand_over(self, following: Membership) -> None:
        """Ask the voters that stay to lead, by turns: one may decline, if its clock is off.

        A leader never removes itself. This is the first of the two ways in section 4.2.2.
        """
        staying = [voter for voter in following.voters if voter in following.final_voters]
        able = [voter for voter in staying if self._answers(voter)]
        now = self._now()
        if not able or now < self._transfer_at:
            return
        self._transfer_at = now + _TRANSFER_PAUSES * self._timing.election_most
        self._election.transfer(able[self._transfers % len(able)])
        self._transfers += 1

    # Catching up.

    def _count_round(self) -> None:
        """Count the rounds in which each learner kept up.

        New nodes catch up in rounds before they vote (section 4.2.1). Here a round has a fixed
        length, and a slow learner is waited for until an operator cancels the change.
        """
        now = self._now()
        if now < self._round_ends:
            return
        for progress in self._peers.values():
            keeps_up = progress.match_index >= self._round_index and self._answers(progress.peer)
            progress.rounds_kept_up = progress.rounds_kept_up + 1 if keeps_up else 0
        self._round_ends = now + self._timing.catch_up / CATCH_UP_ROUNDS
        self._round_index = self._core.journal.last_index

    def _has_caught_up(self, progress: Progress) -> bool:
        return progress.rounds_kept_up >= CATCH_UP_ROUNDS and self._answers(progress.peer)

    def progress(self) -> dict[int, MemberProgress]:
        """Return how far each member of the newest list is. For the leader only."""
        last, now = self._core.journal.last_index, self._now()
        found = {}
        for member in self._history.newest.members:
            peer = self._peers.get(member.number)
            if peer is None:
                found[member.number] = _LEADER
                continue
            newest_rules = self._rules.newest(peer.peer)
            found[member.number] = MemberProgress(
                connected=peer.connected,
                behind=last - peer.match_index if peer.match_index else None,
                silent_seconds=now - peer.last_answer_at,
                recovering=peer.recovering,
                loading_snapshot=peer.transfer is not None,
                caught_up=member.votes or self._has_caught_up(peer),
                knows_rules=newest_rules == 0 or self._rules.may_take_part(peer.peer),
            )
        return found


_LEADER: Final = MemberProgress(
    connected=True,
    behind=0,
    silent_seconds=0.0,
    recovering=False,
    loading_snapshot=False,
    caught_up=True,
    knows_rules=True,
)
