"""Member changes at one guard: which list counts, and when the leader may append the next."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from quorumbook.node.consensus.errors import WireError
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    Gossip,
    KnownMembers,
    NewerTerm,
    PreVote,
    PreVoteRequest,
    ReadProbe,
    ReadProbed,
    TimeoutNow,
    Vote,
    VoteRequest,
    decode_message,
    encode_message,
)
from quorumbook.node.consensus.raft.gossip import NO_DIGEST
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.consensus.raft.raft_core import CANDIDATE, MEMBERS
from quorumbook.node.membership.member_list import (
    MEMBER_RULES,
    NO_MEMBERS,
    Address,
    Membership,
    Wanted,
)
from quorumbook.node.membership.requests import (
    Change,
    ChangeRefusedError,
    MemberRequest,
    Refusal,
    requested_list,
)
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted, append, entries


def at(number: int) -> Address:
    return Address(f"10.0.0.{number}", 7410, 7411, 7412)


THREE = Membership.founding({number: at(number) for number in (1, 2, 3)})
ADD = MemberRequest(Change.ADD, 0, (), at(4))
WITH_LEARNER = requested_list(THREE, ADD)
FOUR = WITH_LEARNER.successor(one._replace(votes=True) for one in WITH_LEARNER.members)


class Node(GuardHarness):
    """Node 1 under rules with member changes, with the nodes 2 to 4 connected."""

    def __init__(self, first: Membership = THREE) -> None:
        """Start with the list `first`."""
        super().__init__()
        self.guard.history.load(0, first.encode(), [])
        self.guard.follow_newest_list()
        self.guard.rules.required = lambda: MEMBER_RULES
        self.guard.connect(4)
        for peer in (2, 3, 4):
            self.guard.receive(peer, Gossip(MEMBER_RULES, 0, 10**10, 0, NO_DIGEST))

    @property
    def voters(self) -> set[int]:
        """Those that it counts."""
        return set(self.guard.voters.numbers)

    def acknowledge(self, *peers: int) -> None:
        """Have these peers store the whole log."""
        self.sync()
        for peer in peers:
            self.guard.receive(peer, accepted(self, peer, self.journal.last_index))
        self.sync()

    def run(self, seconds: float, *answering: int, until: Callable[[], object] = bool) -> None:
        """Lead for a while."""
        for _ in range(int(seconds * 10)):
            self.acknowledge(*answering)
            self.advance_time(0.1)
            if until():
                return

    def refusal_of(self, request: MemberRequest) -> Refusal:
        """Make a request that must be refused, and must append nothing."""
        last = self.journal.last_index
        with pytest.raises(ChangeRefusedError) as refused:
            self.guard.changes.request(request)
        assert self.journal.last_index == last
        return refused.value.refusal


def leader(first: Membership = THREE) -> Node:
    node = Node(first)
    node.win_election()
    node.acknowledge(2, 3)
    return node


def replacing(old: int) -> Node:
    node = leader()
    node.guard.changes.request(MemberRequest(Change.REPLACE, 0, (old,), at(4)))
    return node


def listed(membership: Membership, index: int, term: int) -> tuple[bytes, int, int]:
    return MEMBERS + membership.encode(), index, term


def test_no_list_is_appended_under_older_rules() -> None:
    node = leader()
    node.guard.rules.required = lambda: MEMBER_RULES - 1
    assert node.refusal_of(ADD) is Refusal.OLD_RULES


def test_new_leader_appends_no_list_before_it_has_committed_an_entry() -> None:
    node = Node()
    node.win_election()
    assert node.refusal_of(ADD) is Refusal.BUSY
    node.acknowledge(2)
    assert node.guard.changes.request(ADD).learners == (4,)


def test_no_list_is_appended_before_the_last_one_is_committed() -> None:
    node = leader()
    node.guard.changes.request(ADD)
    second = MemberRequest(Change.ADD, 1, (), at(5))
    assert node.refusal_of(second) is Refusal.BUSY
    node.acknowledge(2)
    assert node.refusal_of(ADD) is Refusal.STALE
    assert node.guard.changes.request(second).learners == (4, 5)


def test_no_list_is_appended_while_the_leader_hands_over_or_is_alone() -> None:
    node = leader()
    node.guard.disconnect(2)
    node.guard.disconnect(3)
    assert node.refusal_of(ADD) is Refusal.NO_MAJORITY
    node.guard.connect(2)
    assert node.guard.election.transfer(2)
    assert node.refusal_of(ADD) is Refusal.BUSY


def test_learner_gets_entries_but_commits_confirms_and_leads_nothing() -> None:
    node = leader(WITH_LEARNER)
    index = node.core.propose(GROUP)
    reads: list[int | None] = []
    node.guard.read_index(reads.append)
    node.acknowledge(4)
    assert 4 in [peer for peer, message in node.take_sent(Append) if message.entries]
    node.guard.receive(4, ReadProbed(*node.take_sent(ReadProbe)[0][1]))
    assert (node.core.commit_index, reads) == (index - 1, [])
    assert not node.guard.election.transfer(4)
    node.run(1, 4, until=lambda: not node.core.is_leader)
    assert not node.core.is_leader


def test_learner_is_not_asked_and_its_vote_does_not_count() -> None:
    node = Node(WITH_LEARNER)
    node.advance_time(1)
    node.sync()
    assert [peer for peer, _ in node.take_sent(PreVoteRequest)] == [2, 3]
    node.guard.receive(4, PreVote(1, granted=True))
    assert node.core.term == 0
    node.guard.receive(2, PreVote(1, granted=True))
    node.guard.receive(4, Vote(1))
    assert node.core.state == CANDIDATE


def test_learner_never_stands_for_election_but_votes_for_a_node_that_it_does_not_know() -> None:
    own, *others = THREE.members
    node = Node(THREE.successor([own._replace(votes=False), *others]))
    node.guard.receive(2, append(1, 1, 0, []))
    node.guard.receive(2, TimeoutNow(1))
    node.advance_time(1)
    node.sync()
    assert (node.core.term, node.take_sent(PreVoteRequest)) == (1, [])
    node.guard.receive(4, VoteRequest(2, 9, 1))
    node.sync()
    assert node.take_sent(Vote) == [(4, Vote(2))]


def test_joining_node_votes_only_once_it_has_an_entry() -> None:
    node = Node(NO_MEMBERS)
    node.guard.receive(2, VoteRequest(1, 9, 1))
    node.sync()
    assert node.take_sent(Vote) == []
    node.guard.receive(2, append(1, 1, 0, entries(2, 1)))
    node.guard.receive(3, VoteRequest(2, 9, 1))
    node.sync()
    assert node.take_sent(Vote) == [(3, Vote(2))]


def test_list_counts_from_its_append_until_its_cut() -> None:
    node = Node()
    node.guard.receive(2, append(1, 1, 0, [listed(WITH_LEARNER, 2, 1), listed(FOUR, 3, 1)], 2))
    assert (node.voters, node.guard.voters.majority) == ({1, 2, 3, 4}, 3)
    node.guard.receive(3, append(2, 2, 1, entries(3, 2)))
    assert (node.voters, set(node.guard.peers)) == ({1, 2, 3}, {2, 3, 4})


def test_start_uses_the_newest_list_and_a_snapshot_that_of_its_index() -> None:
    history = MemberHistory(THREE)
    log = [listed(WITH_LEARNER, 5, 1), *entries(6, 1), listed(FOUR, 7, 1)]
    history.load(0, b"", log)
    assert [history.at(index) for index in (4, 5, 6, 7)] == [THREE, *[WITH_LEARNER] * 2, FOUR]
    history.load(6, WITH_LEARNER.encode(), log)
    assert (history.at(6), history.newest) == (WITH_LEARNER, FOUR)
    history.cut(7)
    assert history.newest == WITH_LEARNER


def test_learner_votes_only_after_ten_seconds_without_a_lapse() -> None:
    node = replacing(3)
    node.run(8, 2, 3, 4)
    node.run(3, 2, 3)
    node.run(8, 2, 3, 4)
    assert node.voters == {1, 2, 3}
    assert not node.guard.changes.progress()[4].caught_up
    node.run(4, 2, 3, 4, until=lambda: 4 in node.voters)
    assert node.voters == {1, 2, 3, 4}
    node.acknowledge(2)
    assert node.core.commit_index < node.journal.last_index, "two of four are no majority"


def test_learner_that_answers_but_stays_behind_is_not_promoted() -> None:
    node = replacing(3)
    for _ in range(150):
        node.guard.receive(4, accepted(node, 4, node.core.propose(GROUP) // 2))
        node.run(0.1, 2, 3)
    assert node.voters == {1, 2, 3}


def test_removed_node_never_gets_its_removal_and_cannot_end_the_leadership() -> None:
    node = replacing(3)
    node.run(12, 2, 3, 4, until=lambda: 3 not in node.voters)
    removal, term = node.journal.last_index, node.core.term
    node.acknowledge(2, 4)
    assert (node.voters, node.core.commit_index) == ({1, 2, 4}, removal)
    sent = [entry[1] for peer, one in node.take_sent(Append) if peer == 3 for entry in one.entries]
    assert max(sent) == removal - 1
    node.guard.receive(3, NewerTerm(term + 1))
    node.guard.tell_members(node.guard.history.newest)
    assert dict(node.take_sent(KnownMembers))[3].committed.has_removed(3)
    node.guard.receive(3, VoteRequest(term + 2, 99, term + 1))
    node.guard.receive(3, append(term + 2, 1, 0, []))
    assert (node.core.is_leader, node.core.term) == (True, term)


def test_voter_stays_while_the_others_would_have_no_majority() -> None:
    """Four voters, of which 2 and 4 are silent: without 3, nothing could be committed."""
    members = [
        one._replace(wanted=Wanted.LEAVE) if one.number == 3 else one for one in FOUR.members
    ]
    node = Node(replace(FOUR, members=tuple(members)))
    node.advance_time(1)
    for message in (PreVote(1, granted=True), Vote(1)):
        for peer in (2, 3):
            node.guard.receive(peer, message)
    node.acknowledge(2, 3)
    node.guard.disconnect(2)
    node.advance_time(0.1)
    assert (node.core.is_leader, node.voters) == (True, {1, 2, 3, 4})
    node.run(0.1, 3, 4)
    assert node.voters == {1, 2, 4}


def test_leader_that_shall_leave_asks_each_staying_voter_in_turn() -> None:
    node = replacing(1)
    node.run(16, 2, 3, 4)
    assert list(dict(node.take_sent(TimeoutNow))) == [2, 3, 4]
    assert node.voters == {1, 2, 3, 4}


def test_read_that_waits_is_answered_once_fewer_voters_suffice() -> None:
    node = replacing(3)
    node.run(12, 2, 3, 4, until=lambda: 4 in node.voters)
    reads: list[int | None] = []
    node.guard.read_index(reads.append)
    node.acknowledge(2, 3, 4)
    node.guard.receive(2, ReadProbed(*node.take_sent(ReadProbe)[-1][1]))
    assert reads == []
    node.advance_time(0.1)
    assert len(reads) == 1
    assert reads[0] is not None


def test_damaged_list_from_a_peer_closes_the_connection() -> None:
    data = b"".join(encode_message(KnownMembers(FOUR)))
    assert decode_message(data) == KnownMembers(FOUR)
    with pytest.raises(WireError, match="member list"):
        decode_message(data[:-1])
