"""A leader that gets too little processor time hands over to a follower that gets enough."""

import pytest

from quorumbook.node.consensus.peers.peer_messages import Gossip, Stalled
from quorumbook.node.consensus.raft.raft_guard import NO_DIGEST
from quorumbook.node.consensus.starvation import Starvation
from tests.support.consensus.guard_harness import GuardHarness, append

INTERVAL = 0.015


class Node(GuardHarness):
    """A node whose timer and processor time the test sets."""

    def __init__(self, behind: tuple[int, ...] = ()) -> None:
        super().__init__()
        self.used_ns = self.queued_ns = 0
        self.starvation = Starvation(
            self.guard,
            lambda: self.used_ns,
            lambda: self.queued_ns,
            INTERVAL,
            lambda one: one.peer in behind,
        )

    def run(
        self, seconds: float, *, late: float, used: float, reports: dict[int, int] | None = None
    ) -> None:
        """Have each tick come `late`, after `used` seconds of processor time."""
        for _ in range(round(seconds / (INTERVAL + late))):
            self.now += INTERVAL + late
            self.used_ns += int(used * 1e9)
            for peer, thousandths in (reports or {}).items():
                self.guard.receive(peer, Stalled(thousandths))
            self.starvation.tick(self.now)


def leader(behind: tuple[int, ...] = ()) -> Node:
    node = Node(behind)
    node.win_election()
    return node


def test_starved_leader_hands_over_to_the_follower_with_most_processor_time() -> None:
    node = leader()

    node.run(4, late=0.08, used=0.005, reports={2: 50, 3: 10})

    assert node.guard.election.transferring_to == 3


def test_many_short_waits_for_a_processor_are_starvation_too() -> None:
    node = leader()

    for _ in range(200):
        node.queued_ns += 16_000_000
        node.run(0.02, late=0.005, used=0.004, reports={2: 10})

    assert node.guard.election.transferring_to == 2


def test_follower_that_would_decline_the_leadership_does_not_report() -> None:
    node = Node()
    node.guard.receive(2, Gossip(6, 0, int(node.now * 1e9), 0, NO_DIGEST))
    node.guard.receive(2, append(1, 1, 0, []))
    node.guard.election.is_second_choice = lambda: True

    node.run(4, late=0.0, used=0.001)

    assert node.take_sent(Stalled) == []


def test_follower_with_a_backlog_is_no_successor() -> None:
    node = leader(behind=(3,))

    node.run(4, late=0.08, used=0.005, reports={2: 50, 3: 10})

    assert node.guard.election.transferring_to == 2


@pytest.mark.parametrize(
    ("used", "reports"),
    [(0.095, {2: 0, 3: 0}), (0.005, {2: 500, 3: 700}), (0.005, {})],
    ids=["it is only busy", "all are starved", "nobody reports"],
)
def test_leader_stays_if_an_election_would_not_help(used: float, reports: dict[int, int]) -> None:
    node = leader()

    node.run(20, late=0.08, used=used, reports=reports)

    assert node.guard.election.transferring_to is None


def test_one_long_pause_is_no_starvation() -> None:
    node = leader()

    for seconds, late in ((3, 0.0), (5, 5.0), (3, 0.0)):
        node.run(seconds, late=late, used=0.001, reports={2: 0})

    assert node.guard.election.transferring_to is None


def test_follower_reports_to_its_leader() -> None:
    node = Node()
    node.guard.receive(2, append(1, 1, 0, []))

    node.run(4, late=0.0, used=0.001)

    assert (2, Stalled(0)) in node.take_sent(Stalled)


def test_node_that_was_starved_as_the_leader_does_not_offer_to_return_soon() -> None:
    node = leader()
    node.guard.receive(2, Gossip(6, 0, int(node.now * 1e9), 0, NO_DIGEST))
    node.run(4, late=0.08, used=0.005, reports={2: 0})
    node.guard.receive(2, append(node.core.term + 1, 1, 0, []))

    node.run(200, late=0.0, used=0.001)
    assert node.take_sent(Stalled) == []
    node.run(200, late=0.0, used=0.001)
    assert node.take_sent(Stalled) != []
