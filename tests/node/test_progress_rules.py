"""Each rule of the progress watch, at its limit, with a scripted replica and a scripted clock.

`test_progress_watch.py` shows the same watch in whole clusters.
"""

import asyncio
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.progress_watch import LOOK_SECONDS, ProgressWatch
from quorumbook.node.telemetry.readings import ProgressReading

LONG_SECONDS = 2.5
WELL = ProgressReading()
HUNG = "the disk needs over 2 s for a sync"


def follower(peer: int, match_index: int = 5, *, is_behind: bool = False) -> SimpleNamespace:
    return SimpleNamespace(peer=peer, match_index=match_index, is_behind=is_behind)


class Node:
    """An idle leader with two followers. It is the watch's replica, clock and event loop."""

    def __init__(self) -> None:
        self.now, self.due_at = 100.0, float("inf")
        self.applied_index = self.commit_index = self.last_index = 5
        self.ready = self.is_leader = True
        self.recovering = False
        self.state_age, self.room = 0.0, 1
        self.clock = SimpleNamespace(log_time_ns=0)
        self.journal = SimpleNamespace(flushing=False, synced_index=5)
        self.stats = SimpleNamespace(flushes=0)
        self.backpressure = SimpleNamespace(
            entry_bytes=lambda _: self.room, is_behind=lambda one, _: one.is_behind
        )
        self.guard = SimpleNamespace(
            leader_commit=(9, 0),
            voters=SimpleNamespace(others=[follower(2), follower(3)]),
            election=SimpleNamespace(is_leaving=lambda _: False),
        )
        self.asked: list[int] = []
        self.accepts = True
        self.resumes = 0
        replica: Any = self
        self.watch = ProgressWatch(
            replica, Timing(election_most=0.5), lambda: self.now, self._count_resume
        )

    def _count_resume(self) -> None:
        self.resumes += 1

    def is_state_newer_than(self, seconds: float) -> bool:
        return self.state_age <= seconds

    def transfer_leadership(self, peer: int) -> bool:
        self.asked.append(peer)
        return self.accepts

    def call_later(self, seconds: float, _: Callable[[], None]) -> Node:
        self.due_at = self.now + seconds
        return self

    def cancel(self) -> None:
        self.due_at = float("inf")

    def run(self, seconds: float) -> ProgressReading:
        """Let time pass with all its looks, and return the reading."""
        end = self.now + seconds
        while self.due_at <= end:
            self.now = self.due_at
            self.watch.start()
        self.now = end
        return self.watch.reading()

    def hang_disk(self, *, others_store: bool) -> None:
        self.journal.flushing = True
        self.commit_index += others_store


@pytest.fixture
def new(monkeypatch: pytest.MonkeyPatch) -> Node:
    node = Node()
    monkeypatch.setattr(asyncio, "get_running_loop", lambda: node)
    return node


@pytest.fixture
def node(new: Node) -> Node:
    """A node that has worked for a while, and has just been looked at."""
    new.watch.begin_to_lead()
    new.watch.start()
    assert (new.run(10), new.resumes) == (WELL, 0)
    return new


def test_starting_node_is_looked_at_often_but_not_for_ever(new: Node) -> None:
    new.room = 0
    new.watch.stop()
    new.watch.start()
    assert new.due_at == new.now + 0.02
    assert new.watch.reading().trouble == "starting"
    new.now += LONG_SECONDS
    new.watch.start()
    assert new.due_at == new.now + LOOK_SECONDS
    new.room = 1
    assert (new.run(LOOK_SECONDS), new.resumes) == (WELL, 1)
    new.watch.stop()
    assert new.due_at == float("inf")


def test_standstill_is_reported_once_it_is_longer_than_a_failover(node: Node) -> None:
    node.room = 0
    assert node.run(LONG_SECONDS) == WELL
    assert node.run(0.5) == ProgressReading("trading stands still", 3.0)
    node.room = 1
    assert (node.run(1), node.resumes) == (WELL, 1)


def test_leader_works_as_long_as_it_applies_entries(node: Node) -> None:
    node.last_index = node.commit_index = 99
    for _ in range(5):
        node.applied_index += 1
        assert node.run(1) == WELL
    assert node.run(3).trouble == "catching up: entry 10 of 99"


@pytest.mark.parametrize(
    ("state_age", "last_index", "applies", "trouble"),
    [
        (1.0, 5, False, ""),
        (1.0, 99, True, ""),
        (1.1, 5, False, "trading stands still"),
        (1.1, 99, True, "trading stands still"),
        (0.0, 99, False, "trading stands still"),
    ],
)
def test_follower_works_if_its_state_is_current_and_its_entries_get_committed(
    node: Node, state_age: float, last_index: int, trouble: str, *, applies: bool
) -> None:
    node.ready, node.room, node.state_age, node.last_index = False, 0, state_age, last_index
    for _ in range(4):
        node.applied_index += applies
        node.run(1)
    assert node.watch.reading().trouble == trouble


def test_follower_names_what_it_lacks_and_resumes_nothing(node: Node) -> None:
    node.ready, node.state_age, node.guard.leader_commit = False, 9.0, (9, 70)
    assert node.run(3).trouble == "catching up: entry 5 of 70"
    node.recovering = True
    assert node.watch.reading().trouble == "recovering lost data"
    node.recovering, node.state_age = False, 0.0
    assert (node.run(1), node.resumes) == (WELL, 0)


@pytest.mark.parametrize(("seconds", "ends_pause"), [(2.25, True), (LONG_SECONDS, False)])
def test_new_leader_ends_a_pause_that_it_has_just_seen_as_a_follower(
    node: Node, seconds: float, *, ends_pause: bool
) -> None:
    node.ready, node.state_age = False, 9.0
    node.run(3)
    node.state_age = 0.0
    node.run(LOOK_SECONDS + seconds)
    assert node.watch.begin_to_lead() is ends_pause


def test_first_leader_ends_a_pause_and_works_from_then_on(new: Node) -> None:
    assert new.watch.begin_to_lead()
    assert (new.watch.reading(), new.watch.begin_to_lead()) == (WELL, False)


def test_disk_counts_as_hung_from_two_seconds_of_one_sync_until_five_seconds_later(
    node: Node,
) -> None:
    node.hang_disk(others_store=False)
    assert node.run(1.75) == WELL
    assert node.run(0.25).trouble == HUNG
    node.journal.flushing = False
    assert node.run(4.75).trouble == HUNG
    assert node.run(0.25) == WELL


def test_disk_that_always_syncs_but_gets_on_is_well(node: Node) -> None:
    node.hang_disk(others_store=True)
    for _ in range(5):
        node.stats.flushes += 1
        assert node.run(2) == WELL


@pytest.mark.parametrize(
    ("is_leader", "others_store", "asked"),
    [(True, True, [2]), (True, False, []), (False, True, [])],
)
def test_only_a_leader_whose_followers_store_entries_hands_over(
    node: Node, asked: list[int], *, is_leader: bool, others_store: bool
) -> None:
    node.is_leader = is_leader
    node.hang_disk(others_store=others_store)
    assert (node.run(2).trouble, node.asked) == (HUNG, asked)


def test_hand_over_is_repeated_after_ten_seconds_or_at_once_if_nobody_could_take_it(
    node: Node,
) -> None:
    node.accepts = False
    node.hang_disk(others_store=True)
    node.run(2)
    assert node.asked == [2, 3]
    node.accepts = True
    node.run(10)
    assert node.asked == [2, 3, 2]
    node.run(LOOK_SECONDS)
    assert node.asked == [2, 3, 2, 2]


def test_leadership_is_offered_to_the_longest_log_that_is_applied_and_stays(node: Node) -> None:
    node.accepts = False
    node.guard.voters.others = [
        follower(2, 4),
        follower(3),
        follower(4, is_behind=True),
        follower(5),
    ]
    node.guard.election.is_leaving = lambda peer: peer == 5
    assert (node.watch.hand_over(), node.asked) == (False, [3, 2])


def test_sync_that_runs_at_the_first_look_counts_from_then_on(new: Node) -> None:
    new.hang_disk(others_store=False)
    new.stats.flushes = 1
    new.watch.start()
    assert new.run(1.75) == WELL
    assert new.run(LOOK_SECONDS).trouble == HUNG
