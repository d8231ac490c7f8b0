"""Linearizable reads: confirmed by a quorum after they were asked, or refused."""

from quorumbook.node.consensus.peers.peer_messages import Appended, NewerTerm, ReadProbe, ReadProbed
from tests.support.consensus.guard_harness import GuardHarness


def leading(nodes: int = 3) -> GuardHarness:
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


def test_a_read_waits_for_a_quorum_asked_after_it() -> None:
    """An answer to an earlier round confirms nothing about a later question."""
    harness = leading()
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


def test_a_majority_of_five_is_needed() -> None:
    """One confirmation of four is not enough."""
    harness = leading(5)
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    number = harness.take_sent(ReadProbe)[0][1].number

    harness.guard.receive(2, ReadProbed(harness.core.term, number))
    harness.guard.receive(2, ReadProbed(harness.core.term, number))
    assert not answers
    harness.guard.receive(5, ReadProbed(harness.core.term, number))
    assert answers == [harness.core.commit_index]


def test_questions_of_one_pass_share_a_round() -> None:
    """A thousand readers cost one message to each peer."""
    harness = leading()
    answers: list[int | None] = []
    for _ in range(1000):
        harness.guard.read_index(answers.append)
    harness.guard.advance()
    probes = harness.take_sent(ReadProbe)
    assert len(probes) == 2
    harness.guard.receive(3, ReadProbed(harness.core.term, probes[0][1].number))
    assert answers == [harness.core.commit_index] * 1000


def test_a_deposed_leader_refuses_what_it_was_asked() -> None:
    """Whatever waits when leadership is lost is answered with None."""
    harness = leading()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()

    harness.guard.receive(2, NewerTerm(harness.core.term + 1))

    assert answers == [None]


def test_a_new_leader_refuses_until_an_entry_of_its_own_is_committed() -> None:
    """Before that it may not know everything that was acknowledged."""
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    assert answers == [None]


def test_a_follower_confirms_only_its_own_leader() -> None:
    """A probe of an old term is answered with the newer term instead."""
    harness = GuardHarness()
    harness.guard.receive(2, NewerTerm(4))
    harness.guard.receive(3, ReadProbe(3, 1))
    harness.guard.receive(3, ReadProbe(4, 2))
    harness.sync()
    assert harness.take_sent(ReadProbed) == [(3, ReadProbed(4, 2))]
    assert harness.take_sent(NewerTerm) == [(3, NewerTerm(4))]
