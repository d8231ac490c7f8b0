"""With `spare_delay`, lone entries go first to the followers that a majority needs."""

import pytest

from quorumbook.node.consensus.peers.peer_messages import Append
from quorumbook.node.consensus.raft.spare_followers import MOST_ENTRIES, SHORT_BYTES
from quorumbook.node.consensus.raft.timing import Timing
from tests.node.consensus.lone_entries import lone_latencies_ms
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted


def leader(nodes: int = 3, delay: float = 0.005) -> GuardHarness:
    """Return a leader whose followers have everything."""
    harness = GuardHarness(nodes, timing=Timing(spare_delay=delay))
    harness.win_election()
    harness.sync()
    acknowledge(harness, *harness.peers)
    harness.sent.clear()
    return harness


def acknowledge(harness: GuardHarness, *peers: int) -> None:
    """Let `peers` acknowledge the whole log."""
    for peer in peers:
        harness.guard.receive(peer, accepted(harness, peer, harness.journal.last_index))
    harness.sync()


def receivers(harness: GuardHarness) -> dict[int, int]:
    """Return how many entries each peer was sent since the last call."""
    return {peer: len(message.entries) for peer, message in harness.take_sent(Append)}


def propose(harness: GuardHarness, group: bytes = GROUP) -> dict[int, int]:
    """Append an entry, and return who is sent how many."""
    harness.core.propose(group)
    harness.sync()
    return receivers(harness)


def test_all_followers_get_an_entry_at_once_by_default() -> None:
    harness = leader(delay=Timing().spare_delay)

    assert propose(harness) == {2: 1, 3: 1}
    assert not harness.guard.has_waiting_entries


@pytest.mark.parametrize(("nodes", "first", "spare"), [(3, [2], [3]), (5, [2, 3], [4, 5])])
def test_a_majority_commits_lone_entries_and_the_others_get_a_batch(
    nodes: int, first: list[int], spare: list[int]
) -> None:
    harness = leader(nodes)
    for _ in range(3):
        assert propose(harness) == dict.fromkeys(first, 1)
        acknowledge(harness, *first[1:])
        assert harness.core.commit_index < harness.journal.last_index
        acknowledge(harness, first[0])
        assert harness.core.commit_index == harness.journal.last_index
    assert harness.guard.has_waiting_entries

    harness.guard.send_waiting_entries()

    assert receivers(harness) == dict.fromkeys(spare, 3)
    assert not harness.guard.has_waiting_entries


def test_follower_that_stalls_is_replaced_after_one_entry() -> None:
    harness = leader()
    assert propose(harness) == {2: 1}
    harness.guard.send_waiting_entries()
    assert receivers(harness) == {3: 1}
    acknowledge(harness, 3)

    assert harness.core.commit_index == harness.journal.last_index
    assert propose(harness) == {3: 1}


def test_follower_that_disconnects_is_replaced_at_once() -> None:
    harness = leader()
    propose(harness)
    harness.guard.disconnect(2)
    harness.guard.advance()

    assert receivers(harness) == {3: 1}


def test_nothing_waits_under_load() -> None:
    assert propose(leader(), GROUP + bytes(SHORT_BYTES)) == {2: 1, 3: 1}
    harness = leader()
    propose(harness)
    assert propose(harness) == {2: 1, 3: 2}


def test_only_a_few_entries_wait() -> None:
    harness = leader()
    for _ in range(MOST_ENTRIES):
        assert propose(harness) == {2: 1}
        acknowledge(harness, 2)

    assert propose(harness) == {2: 1, 3: MOST_ENTRIES + 1}


def test_learner_neither_waits_nor_stands_in_for_a_voter() -> None:
    harness = leader(4)
    harness.guard.voters.replace([1, 3, 4])

    assert propose(harness) == {2: 1, 3: 1}


def test_new_voters_raise_the_number_of_followers_that_come_first() -> None:
    harness = leader(5)
    harness.guard.voters.replace([1, 2, 3])
    assert propose(harness) == {2: 1, 4: 1, 5: 1}
    harness.guard.voters.replace([1, 2, 3, 4])
    harness.guard.advance()

    assert receivers(harness) == {3: 1}


@pytest.mark.integration
def test_stalled_follower_delays_an_entry_by_the_setting_and_not_until_a_heartbeat() -> None:
    """The time is simulated."""
    latencies = lone_latencies_ms(0.005, stalls=True, entries=60)

    assert 5 < max(latencies) < 12
