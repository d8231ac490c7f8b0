"""Who leads: silence of the leader, pre-votes, votes, check-quorum and handing leadership over.

Section numbers are those of the Raft thesis: Diego Ongaro, "Consensus: Bridging Theory and
Practice", 2014.
"""

from collections.abc import Callable
from random import Random
from typing import Final, NamedTuple

from quorumbook.node.consensus.peers.outbound import Outbound
from quorumbook.node.consensus.peers.peer_messages import (
    DoubtfulVote,
    NewerTerm,
    PreVote,
    PreVoteRequest,
    TimeoutNow,
    Vote,
    VoteRequest,
)
from quorumbook.node.consensus.raft.election_backoff import ElectionBackoff
from quorumbook.node.consensus.raft.peer_progress import NEVER, Progress
from quorumbook.node.consensus.raft.raft_core import CANDIDATE, RaftCore
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.raft.voters import Voters

_EXCUSED_HEARTBEATS: Final = 3
_STAYING_SECONDS: Final = 3_600.0
"""For so long, the winner of a slow election does not hand over because of its clock.

The successor's election would be as slow, and over a slow link all other clocks seem to be behind.
"""


class ElectionChecks(NamedTuple):
    """What the other parts know about this node and its peers."""

    may_vote: Callable[[], bool]
    may_campaign: Callable[[], bool]
    is_in_doubt: Callable[[], bool]
    is_leaving: Callable[[int], bool]
    is_second_choice: Callable[[], bool]
    """Whether others should lead, as long as one of them can: perhaps only this node's log has
    everything that was acknowledged."""
    has_long_backlog: Callable[[], bool]
    """Whether this node is the second choice because it must apply entries for long."""


class Election:
    """Starts elections and answers vote requests (section 3.4).

    A node asks with a pre-vote first, so that an isolated node does not increase the term (section
    9.6).

    A node whose journal was truncated is *in doubt*: it may have acknowledged entries that neither
    it nor a candidate has now, so its vote is no part of a majority. If too many nodes are in
    doubt, a candidate still wins with the votes of all voters, because then no disk has a more
    complete log.

    Slow disks and links delay an election, and do not prevent it. The timeout starts when this
    node's own vote is on its disk, and `ElectionBackoff` makes it longer after each failure.
    """

    def __init__(
        self,
        core: RaftCore,
        outbound: Outbound,
        timing: Timing,
        now: Callable[[], float],
        random: Random,
        voters: Voters,
        checks: ElectionChecks,
    ) -> None:
        """Elect for `core` among `voters`."""
        self._core = core
        self._outbound = outbound
        self._timing = timing
        self._now = now
        self._random = random
        self._voters: Voters = voters
        self._contact_at = NEVER
        self._answered_at = NEVER
        """When the leader's last message, or a part of one, got an answer."""
        self._slow_until = NEVER
        """Until when the link from the leader counts as slow."""
        self._pre_votes: dict[int, bool] = {}
        """Who has granted a pre-vote, and whether that node is in doubt. `_votes` is the same."""
        self._pre_term = 0
        """The term for which pre-votes are counted, or 0 for none."""
        self._votes: dict[int, bool] = {}
        """Each campaign starts it empty, so it counts a voter once, and only for its own term."""
        self.may_vote = checks.may_vote
        self.may_campaign = checks.may_campaign
        self.is_in_doubt = checks.is_in_doubt
        self.is_leaving = checks.is_leaving
        self.is_second_choice = checks.is_second_choice
        self.has_long_backlog = checks.has_long_backlog
        self._defer_until = now() + timing.wrong_clock_delay
        self.transferring_to: int | None = None
        self._transfer_until = NEVER
        self._excused_until = NEVER
        """Until when silence is blamed on this node's own stall."""
        self._may_excuse = False
        self._backoff = ElectionBackoff(timing)
        self._won_at = self._first_answers_due = NEVER
        """Until when the winner of a long election waits for its followers' first answers."""
        self._campaigned_at = self._stays_until = NEVER
        self._gave_way_to = 0
        self.campaigns = 0
        self._patience = 0.0
        """Time without a leader before an election; another random time after each attempt."""
        self.deadline = 0.0
        """When a follower asks for pre-votes, and a candidate gives up. It is never later than
        `Timing.longest_election` after a candidate's requests have left: see `RecoveryMode`."""
        self._wait()

    def _wait(self) -> None:
        timing = self._timing
        self._patience = self._random.uniform(timing.election_least, timing.election_most)
        self.deadline = self._now() + self._patience

    def _record_vote(self) -> None:
        self._gave_way_to = 0
        self._backoff.record_vote()
        self.deadline = self._now() + self._patience * self._backoff.factor

    def record_leader_contact(self) -> None:
        """Record that the leader of the current term is alive."""
        self._answered_at = self._now()
        self._postpone(self._answered_at)

    def record_part_from_leader(self) -> bool:
        """Record that more of a message has arrived; return whether the leader must be told.

        That is when two heartbeats are overdue, which shows that the link is slow.
        """
        now = self._now()
        is_overdue = now - self._answered_at >= 2 * self._timing.heartbeat
        if is_overdue:
            self._answered_at = now
            self._slow_until = now + self._timing.slow_link_memory
        self._postpone(now)
        return is_overdue

    def _postpone(self, now: float) -> None:
        self._contact_at = now
        self._may_excuse = True
        self._defer_until = now + self._timing.wrong_clock_delay
        self._pre_term = 0
        self._backoff.reset()
        self.deadline = now + self._patience + self._grace(self._slow_until, now)

    def _grace(self, slow_until: float, now: float) -> float:
        return self._timing.slow_link_grace if now < slow_until else 0.0

    def record_own_stall(self) -> None:
        """Give the peers time to be heard, because this node's event loop has not run for a while.

        Timers run before sockets are read. So a stalled follower has not seen the heartbeats that
        wait for it, and a stalled leader has not sent any that could be answered. Only one stall
        counts until the peers are heard again, so that a node which stalls often still acts.
        """
        if self._may_excuse:
            self._may_excuse = False
            # Followers that have stalled together must still campaign at different times.
            jitter = self._patience - self._timing.election_least
            wait = _EXCUSED_HEARTBEATS * self._timing.heartbeat + jitter
            self._excused_until = self._now() + wait

    def record_lost_connection(self, peer: int) -> None:
        """Count a leader whose connection has closed as silent already: its process may have ended.

        The random part of the wait stays, so that two followers seldom start at once. If only this
        connection was lost, the other followers still hear the leader and give no pre-vote.
        """
        if peer != self._core.leader:
            return
        self._slow_until = self._excused_until = NEVER
        self._may_excuse = False
        silent_since = self._now() - self._timing.election_least
        self._contact_at = min(self._contact_at, silent_since)
        self.deadline = min(self.deadline, silent_since + self._patience)

    def forget_votes_of(self, peer: int) -> None:
        """Count no vote from a connection that has ended: the voter may have lost its disk."""
        self._votes.pop(peer, None)
        if self._core.leader is None and peer in {self._core.journal.vote, self._gave_way_to}:
            # The candidate that this node waits for may be gone, so the long wait ends.
            self.deadline = min(self.deadline, self._now() + self._patience)

    def ask_newly_connected(self, peer: int) -> None:
        """Ask a voter that has missed the start of a long election. It may be a quick one."""
        if self._is_in_long_election and peer in self._voters.numbers:
            self._ask_for_vote(peer)

    @property
    def has_active_leader(self) -> bool:
        """Return whether a leader was active recently, possibly this node itself."""
        return self._core.is_leader or self._now() - self._contact_at < self._timing.silence_timeout

    def heartbeat(self) -> None:
        """Check the time: start an election, or give up the leadership."""
        now = self._now()
        if self._core.is_leader:
            self._wait()
            self._contact_at = now
            self._check_quorum(now)
        elif self._backoff.has_voted and not self._core.journal.term_is_durable:
            # Its vote and its requests have not left yet, so nobody could have answered.
            self.deadline = max(self.deadline, now + self._patience * self._backoff.factor)
        elif now >= max(self.deadline, self._excused_until):
            self._time_out(now)

    def _time_out(self, now: float) -> None:
        self._wait()
        if self._core.state == CANDIDATE:
            self._core.step_down()  # Votes that arrive later than this no longer count.
        defers = now < self._defer_until and self.is_second_choice()
        if self._may_stand() and not defers:
            self._ask_for_pre_votes()

    @property
    def _is_in_long_election(self) -> bool:
        return self._core.state == CANDIDATE and self._backoff.factor > 1

    def _may_stand(self) -> bool:
        return self._voters.include_this_node and self.may_vote() and self.may_campaign()

    def _electors(self) -> list[Progress]:
        """Return who is asked for a vote, and whose vote counts: no learner."""
        return self._voters.others

    def _is_elected_by(self, votes: dict[int, bool]) -> bool:
        """Return whether a majority that is not in doubt has voted for this node, or everybody."""
        electors = [elector.peer for elector in self._electors()]
        voted = [peer for peer in electors if peer in votes]
        sound = [peer for peer in voted if not votes[peer]]
        if len(voted) == len(electors):
            return self._voters.is_majority(voted)
        if self.is_in_doubt():
            return len(sound) >= self._voters.majority
        return self._voters.is_majority(sound)

    def _grant(self, peer: int, term: int, *, is_pre_vote: bool) -> None:
        """Send a vote or pre-vote, once the journal has made it durable."""
        if not self.is_in_doubt():
            self._outbound.send_when_durable(
                peer, PreVote(term, granted=True) if is_pre_vote else Vote(term)
            )
        else:
            self._outbound.send_when_durable(peer, DoubtfulVote(term, is_pre_vote))

    def receive_doubtful_vote(self, peer: int, message: DoubtfulVote) -> None:
        """Count the vote or pre-vote of a node that is in doubt."""
        if message.is_pre_vote:
            self._count_pre_vote(peer, message.term, is_doubtful=True)
        else:
            self._count_vote(peer, message.term, is_doubtful=True)

    def _check_quorum(self, now: float) -> None:
        """Step down if no majority has answered for an election timeout (section 6.2)."""
        if now < self._first_answers_due and self._voters.is_majority(
            [voter.peer for voter in self._voters.others if voter.last_answer_at > self._won_at]
        ):
            self._first_answers_due = NEVER  # They have come, so silence is a fault from now on.
        least = now - self._timing.election_most
        heard = [
            voter.peer
            for voter in self._voters.others
            if voter.last_answer_at + self._grace(voter.slow_until, now) > least
        ]
        if not self._voters.is_majority(heard):
            if now >= max(self._excused_until, self._first_answers_due):
                self._core.step_down()
            return
        self._may_excuse = True
        if self.transferring_to is not None:
            self._continue_transfer(now)
        elif now >= self._defer_until and self._should_hand_over(now):
            # Clients are not served meanwhile.
            self._defer_until = now + self._timing.wrong_clock_delay
            self.transfer(None)

    def _should_hand_over(self, now: float) -> bool:
        return self.has_long_backlog() if now < self._stays_until else self.is_second_choice()

    # Pre-votes.

    def _ask_for_pre_votes(self) -> None:
        journal = self._core.journal
        self._pre_term = self._core.term + 1
        self._pre_votes = {}
        self._backoff.record_asking(self._now())
        message = PreVoteRequest(self._pre_term, journal.last_index, journal.last_term)
        for progress in self._electors():
            if progress.connected:
                self._outbound.send_when_durable(progress.peer, message)

    def receive_pre_vote_request(self, peer: int, message: PreVoteRequest) -> None:
        """Answer whether `peer` would get our vote. It does not while we hear a leader.

        Section 4.2.3 applies that rule to votes. Here it holds for pre-votes only (section 9.6), so
        a transfer of the leadership needs no exception.

        The candidate of a long election refuses too, or faster nodes would never let it finish.
        """
        journal = self._core.journal
        fresh = (message.last_term, message.last_index) >= (journal.last_term, journal.last_index)
        silent = self._now() - self._contact_at >= self._timing.election_least
        term = self._core.term
        granted = (
            message.term > term
            and fresh
            and silent
            and self.may_vote()
            and not self._core.is_leader
            and not self._is_in_long_election
            and not self._insists_against(peer, message)
        )
        if granted:
            self._give_way(peer)
            self._grant(peer, message.term, is_pre_vote=True)
        else:
            self._outbound.send_when_durable(peer, PreVote(message.term, granted=False))
        if message.term <= term:
            self._outbound.send_when_durable(peer, NewerTerm(term))

    def _insists_against(self, peer: int, message: PreVoteRequest) -> bool:
        journal = self._core.journal
        return (
            self._backoff.insists(self._now())
            and self._pre_term == self._core.term + 1
            and self._core.number < peer
            and (message.last_term, message.last_index) == (journal.last_term, journal.last_index)
        )

    def _give_way(self, peer: int) -> None:
        seconds = self._backoff.give_way()
        if seconds:
            assert self._core.state != CANDIDATE, "a candidate's deadline is never put off"
            self._pre_term, self._gave_way_to = 0, peer
            self.deadline = max(self.deadline, self._now() + seconds)

    def receive_pre_vote(self, peer: int, message: PreVote) -> None:
        """Count a pre-vote, and campaign with a quorum of them."""
        if message.granted:
            self._count_pre_vote(peer, message.term, is_doubtful=False)

    def _count_pre_vote(self, peer: int, term: int, *, is_doubtful: bool) -> None:
        if term != self._pre_term or term != self._core.term + 1:
            return
        self._pre_votes[peer] = is_doubtful
        if self._is_elected_by(self._pre_votes) and self._may_stand():
            self._campaign()

    # Votes.

    def _campaign(self) -> None:
        assert self._voters.include_this_node, "only a voter campaigns"
        self._pre_term = 0
        self.campaigns += 1
        self._campaigned_at = self._now()
        self._wait()
        term = self._core.term
        self._core.campaign()
        if self._core.term == term:
            return  # Nobody is connected.
        assert (self._core.term, self._core.state) == (term + 1, CANDIDATE), "in the next term"
        assert self._core.journal.vote == self._core.number, "a candidate votes for itself"
        self._record_vote()
        self._votes = {}
        for progress in self._electors():
            self._ask_for_vote(progress.peer)

    def _ask_for_vote(self, peer: int) -> None:
        journal = self._core.journal
        message = VoteRequest(self._core.term, journal.last_index, journal.last_term)
        self._outbound.send_when_durable(peer, message)

    def receive_vote_request(self, peer: int, message: VoteRequest) -> None:
        """Vote for `peer` if our own state allows it, and Raft does (sections 3.4 and 3.6.1).

        The vote is sent when it is on the disk (section 3.8).
        """
        term = self._core.term
        if message.term < term:
            self._outbound.send_when_durable(peer, NewerTerm(term))
        elif self.may_vote():
            self._vote_if_allowed(peer, message)
        elif message.term > term:
            self._core.enter_term(message.term)

    def _vote_if_allowed(self, peer: int, message: VoteRequest) -> None:
        journal = self._core.journal
        before = (journal.term, journal.vote)
        self._core.receive_vote_request(peer, message.term, message.last_index, message.last_term)
        assert journal.term == message.term, "a vote request brings its term"
        if journal.vote != 0 and (journal.term, journal.vote) != before:
            ours = (journal.last_term, journal.last_index)
            assert (message.last_term, message.last_index) >= ours, "no vote for a shorter log"

    def send_vote(self, peer: int, term: int) -> None:
        """Send the vote that the core has just given to `peer`."""
        journal = self._core.journal
        assert (journal.term, journal.vote) == (term, peer), "a vote is recorded before it leaves"
        assert not self._core.is_leader, "a leader gives no vote"
        self._wait()
        self._record_vote()
        self._grant(peer, term, is_pre_vote=False)

    def receive_vote(self, progress: Progress, message: Vote) -> None:
        """Count a vote, once for each peer and term."""
        self._count_vote(progress.peer, message.term, is_doubtful=False)

    def _count_vote(self, peer: int, term: int, *, is_doubtful: bool) -> None:
        if self._core.state != CANDIDATE or term != self._core.term:
            return
        self._votes[peer] = is_doubtful
        if self._is_elected_by(self._votes):
            self._win()

    def _win(self) -> None:
        # The first answers to the new leader need as long as the votes did.
        self._first_answers_due = self._now() + self._timing.election_most * self._backoff.factor
        was_slow = self._now() - self._campaigned_at > self._timing.election_most
        self._stays_until = self._now() + _STAYING_SECONDS if was_slow else NEVER
        self._backoff.reset()
        self._core.win_election()
        self._won_at = self._now()  # After the term's start, which counts as everybody's answer.

    # Handing over.

    def transfer(self, peer: int | None) -> bool:
        """Start to transfer the leadership to `peer`, or to the most up-to-date voter that stays.

        Return whether a node can take it. As in section 3.10, the leader proposes nothing more,
        sends `TimeoutNow` once that node has its log, and gives up after an election timeout.
        """
        candidates = [
            progress
            for progress in self._voters.others
            if progress.connected and not progress.recovering and peer in {None, progress.peer}
        ]
        if not self._core.is_leader or not candidates:
            return False
        staying = [progress for progress in candidates if not self.is_leaving(progress.peer)]
        best = max(
            staying or candidates, key=lambda candidate: (candidate.match_index, -candidate.peer)
        )
        self.transferring_to = best.peer
        now = self._now()
        self._transfer_until = now + self._timing.election_most
        self._continue_transfer(now)
        return True

    def _continue_transfer(self, now: float) -> None:
        if self.transferring_to is None:
            return
        if now >= self._transfer_until:
            self.transferring_to = None
            return
        last = self._core.journal.last_index
        for progress in self._voters.others:
            if progress.peer == self.transferring_to and progress.match_index == last:
                self._outbound.send_now(progress.peer, TimeoutNow(self._core.term))

    def receive_timeout_now(self, peer: int, message: TimeoutNow) -> None:
        """Start an election at once, because the leader asks for it."""
        asked = message.term == self._core.term and peer == self._core.leader
        if asked and self._may_stand() and not self.is_second_choice():
            self._campaign()
