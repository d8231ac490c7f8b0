"""A node whose journal was cut short helps to elect nobody who lacks acknowledged entries."""

import asyncio
import os
from pathlib import Path

import pytest

from quorumbook.node.consensus.peers.peer_messages import (
    Appended,
    DoubtfulVote,
    Gossip,
    PreVote,
    PreVoteRequest,
    Vote,
    VoteRequest,
)
from quorumbook.node.consensus.raft.raft_guard import NO_DIGEST
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.consensus.guard_harness import GuardHarness, append, entries
from tests.support.consensus.three_replicas import ThreeReplicas, run
from tests.support.waiting import eventually


def harness_of(nodes: int = 3, *, is_truncated: bool) -> GuardHarness:
    """Return node 1, which has heard which rules its peers support."""
    harness = GuardHarness(nodes, recovering=is_truncated, is_only_truncated=is_truncated)
    for peer in harness.peers:
        harness.guard.receive(peer, Gossip(NEWEST_RULES, 0, int(harness.now * 1e9), 0, NO_DIGEST))
    return harness


def wins_with(harness: GuardHarness, sound: list[int], doubtful: list[int]) -> bool:
    """Return whether node 1 becomes the leader with the pre-votes and votes of these peers."""
    harness.advance_time(1.0)
    harness.sync()
    term = harness.take_sent(PreVoteRequest)[0][1].term
    for is_pre_vote in (True, False):
        for peer in sound:
            harness.guard.receive(peer, PreVote(term, granted=True) if is_pre_vote else Vote(term))
        for peer in doubtful:
            harness.guard.receive(peer, DoubtfulVote(term, is_pre_vote))
        harness.sync()
    return harness.core.is_leader


@pytest.mark.parametrize(
    ("nodes", "is_truncated", "sound", "doubtful", "wins"),
    [
        (3, False, [2], [], True),
        (3, False, [], [2], False),
        (3, False, [], [2, 3], True),
        (3, True, [2], [], False),
        (3, True, [2], [3], True),
        (3, True, [], [2, 3], True),
        (5, False, [2], [3, 4], False),
        (5, False, [2], [3, 4, 5], True),
        (5, True, [2, 3], [4], False),
        (5, True, [2, 3, 4], [], True),
    ],
)
def test_leader_needs_a_majority_that_is_not_in_doubt_or_all_votes(
    *, nodes: int, is_truncated: bool, sound: list[int], doubtful: list[int], wins: bool
) -> None:
    assert wins_with(harness_of(nodes, is_truncated=is_truncated), sound, doubtful) == wins


def test_truncated_node_marks_its_vote_as_doubtful() -> None:
    harness = harness_of(is_truncated=True)

    harness.guard.receive(2, VoteRequest(1, 9, 1))
    harness.sync()

    assert harness.take_sent(DoubtfulVote) == [(2, DoubtfulVote(1, is_pre_vote=False))]
    assert harness.take_sent(Vote) == []


def test_truncated_node_has_caught_up_once_it_stores_an_entry_of_a_later_term() -> None:
    harness = harness_of(is_truncated=True)
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.sync()
    harness.advance_time(0.01)
    assert harness.guard.recovery.active

    harness.guard.receive(2, append(1, 1, 0, entries(2, 1)))
    harness.advance_time(0.01)
    assert harness.guard.recovery.active
    harness.sync()
    harness.advance_time(0.01)

    assert not harness.guard.recovery.active
    assert not any(answer.recovering for _peer, answer in harness.take_sent(Appended))


def truncate(cluster: ThreeReplicas, node: int, before: bytes) -> None:
    """Cut a stopped node's journal in the record that has the text `before`."""
    segment = max((cluster.root / str(node) / "journal").glob("segment-*"))
    os.truncate(segment, segment.read_bytes().index(before))


@pytest.mark.integration
def test_entries_of_two_nodes_survive_the_truncation_of_one(tmp_path: Path) -> None:
    """The damaged node and the lagging one start first. Together, they must elect nobody."""

    async def scenario(cluster: ThreeReplicas) -> None:
        complete = (await cluster.leader()).replica.node
        damaged, lagging = (node for node in (1, 2, 3) if node != complete)
        await cluster.stop(lagging)
        await cluster.commit(b"acknowledged")
        await cluster.wait_until_equal()
        digest = cluster.machines[complete].digest()
        for node in (damaged, complete):
            await cluster.stop(node)
        truncate(cluster, damaged, b"acknowledged")

        pair = [await cluster.start(damaged), await cluster.start(lagging)]
        assert pair[0].journal_loss is not None
        await eventually(lambda: bool(pair[0].connected_peers))
        await asyncio.sleep(1.0)  # Several election timeouts.
        assert [one.stats.campaigns for one in pair] == [0, 0]

        await cluster.start(complete)
        await eventually(lambda: {one.digest() for one in cluster.machines.values()} == {digest})
        await eventually(lambda: not pair[0].recovering)

    run(scenario, tmp_path)


@pytest.mark.integration
def test_all_nodes_elect_the_most_complete_log_when_all_are_in_doubt(tmp_path: Path) -> None:
    async def scenario(cluster: ThreeReplicas) -> None:
        await cluster.commit(b"on one disk")
        await cluster.wait_until_equal()
        digest = cluster.machines[2].digest()
        await cluster.commit(b"on no disk")
        await cluster.wait_until_equal()
        for node in (1, 2, 3):
            await cluster.stop(node)
        for node, before in ((1, b"on one disk"), (2, b"on no disk"), (3, b"on one disk")):
            truncate(cluster, node, before)

        replicas = [await cluster.start(node) for node in (1, 2, 3)]

        assert all(one.recovering for one in replicas)
        await eventually(lambda: not any(one.recovering for one in replicas))
        await eventually(lambda: {one.digest() for one in cluster.machines.values()} == {digest})

    run(scenario, tmp_path)
