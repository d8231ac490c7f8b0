"""Linearizable reads: a quorum confirms the leader after the request, or the read fails."""

from quorumbook.node.consensus.peers.peer_messages import Appended, NewerTerm, ReadProbe, ReadProbed
from tests.support.consensus.guard_harness import GuardHarness


def ready_leader(nodes: int = 3) -> GuardHarness:
    """Return a leader whose no-op is committed."""
    harness = GuardHarness(nodes)
    harness.win_election()
    harness.sync()
    last = harness.journal.last_index
    for peer in harness.peers:
        probe = harness.guard.peers[peer].probe
        reply = Appended(harness.core.term, probe, last + 1, accepted=True, recovering=False)
        harness.guard.receive(peer, reply)
    harness.sync()
    assert harness.core.commit_index == last
    return harness


def test_read_needs_a_quorum_from_a_probe_sent_after_the_request() -> None:
    harness = ready_leader()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    first = harness.take_sent(ReadProbe)[0][1].number
    harness.guard.read_index(lambda index: answers.append(-(index or 0)))
    harness.guard.advance()

    harness.guard.receive(2, ReadProbed(harness.core.term, first))
    assert answers == [harness.core.commit_index]
    harness.guard.receive(2, ReadProbed(harness.core.term, first + 1))
    assert answers == [harness.core.commit_index, -harness.core.commit_index]


def test_read_in_a_cluster_of_five_needs_two_distinct_followers() -> None:
    harness = ready_leader(5)
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    number = harness.take_sent(ReadProbe)[0][1].number

    harness.guard.receive(2, ReadProbed(harness.core.term, number))
    harness.guard.receive(2, ReadProbed(harness.core.term, number))
    assert not answers
    harness.guard.receive(5, ReadProbed(harness.core.term, number))
    assert answers == [harness.core.commit_index]


def test_concurrent_reads_share_one_probe_round() -> None:
    harness = ready_leader()
    answers: list[int | None] = []
    for _ in range(1000):
        harness.guard.read_index(answers.append)
    harness.guard.advance()
    probes = harness.take_sent(ReadProbe)
    assert len(probes) == 2
    harness.guard.receive(3, ReadProbed(harness.core.term, probes[0][1].number))
    assert answers == [harness.core.commit_index] * 1000


def test_pending_reads_fail_when_leadership_is_lost() -> None:
    harness = ready_leader()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()

    harness.guard.receive(2, NewerTerm(harness.core.term + 1))

    assert answers == [None]


def test_new_leader_refuses_reads_until_it_commits_in_its_term() -> None:
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    assert answers == [None]


def test_read_probe_from_an_old_term_is_answered_with_the_newer_term() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, NewerTerm(4))
    harness.guard.receive(3, ReadProbe(3, 1))
    harness.guard.receive(3, ReadProbe(4, 2))
    harness.sync()
    assert harness.take_sent(ReadProbed) == [(3, ReadProbed(4, 2))]
    assert harness.take_sent(NewerTerm) == [(3, NewerTerm(4))]
