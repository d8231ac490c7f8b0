"""The leader proposes no faster than a majority applies."""

from quorumbook.node.consensus.backpressure import SLOW_ENTRY_BYTES, Backpressure
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.peers.peer_messages import Gossip
from quorumbook.node.consensus.raft.raft_core import COMMANDS
from quorumbook.node.consensus.raft.raft_guard import NO_DIGEST
from quorumbook.node.consensus.raft.timing import Timing
from tests.support.consensus.guard_harness import GuardHarness, accepted

FULL_SPEED = Timing().entry_bytes


class Leader(GuardHarness):
    """A leader whose followers store every entry at once, and apply them when the test says so."""

    def __init__(self, nodes: int = 3, *, is_signed: bool = False) -> None:
        super().__init__(nodes)
        self.win_election()
        self.is_signed = is_signed
        self.answering = list(self.peers)
        self.backpressure = Backpressure(self.core, self.guard.voters, Timing())

    def commit(self, work: float = 0.001) -> int:
        """Commit an entry that takes `work` seconds to apply, and return its index."""
        index = self.core.propose(COMMANDS + build_entry([], 0, int(self.now * 1e9)))
        self.sync()
        self.wait(work)
        self.backpressure.add_work(work)
        self.limit()
        return index

    def wait(self, seconds: float) -> None:
        """Let time pass, after which the followers acknowledge the whole log."""
        self.now += seconds
        for peer in self.answering:
            self.guard.receive(peer, accepted(self, peer, self.journal.last_index))
        self.sync()

    def hear(self, peer: int, applied_index: int) -> None:
        """Receive a follower's report."""
        self.guard.receive(peer, Gossip(1, 0, int(self.now * 1e9), applied_index, NO_DIGEST))

    def limit(self) -> int:
        """Return the size of the group that may be proposed after a heartbeat."""
        self.backpressure.update(self.now, int(self.now * 1e9), must_be_in_time=self.is_signed)
        return self.backpressure.entry_bytes(self.now)


def test_one_follower_of_two_that_keeps_up_allows_full_speed() -> None:
    leader = Leader(is_signed=True)

    for _ in range(50):
        leader.hear(2, leader.commit(work=0.1))
        assert leader.limit() == FULL_SPEED
    assert leader.backpressure.limited_seconds == 0


def test_leader_slows_down_until_a_majority_has_applied_its_work() -> None:
    leader = Leader(nodes=5)
    indexes = [leader.commit(work=0.15) for _ in range(4)]
    assert leader.limit() == SLOW_ENTRY_BYTES

    leader.hear(2, indexes[-1])
    leader.hear(3, indexes[0])
    assert leader.limit() == SLOW_ENTRY_BYTES
    leader.hear(3, indexes[1])
    assert leader.limit() == FULL_SPEED
    assert leader.backpressure.limited_seconds > 0


def test_slow_leader_proposes_one_small_group_for_each_heartbeat() -> None:
    leader = Leader()
    leader.commit(work=1.0)

    leader.backpressure.note_proposal(leader.now)
    assert leader.limit() == 0
    leader.wait(Timing().heartbeat * 1.01)
    assert leader.limit() == SLOW_ENTRY_BYTES


def test_signed_exchange_pauses_instead_of_slowing_down() -> None:
    leader = Leader(is_signed=True)
    index = leader.commit(work=0.3)
    leader.wait(1.0)
    assert leader.limit() == 0

    leader.hear(2, index)

    assert leader.limit() == FULL_SPEED


def test_old_entries_do_not_stop_an_exchange_without_signatures() -> None:
    leader = Leader()
    leader.commit()
    leader.wait(60)

    assert leader.limit() == FULL_SPEED


def test_signed_exchange_pauses_while_one_follower_replays_and_the_other_is_cut_off() -> None:
    """An entry of that time would be late on both, and would need administrators."""
    leader = Leader(is_signed=True)
    index = leader.commit()
    leader.hear(3, index)
    leader.wait(60)
    assert leader.limit() == FULL_SPEED  # Node 2 replays, and node 3 is up to date.

    leader.answering = [2]
    leader.wait(0.1)
    assert leader.limit() == 0

    leader.hear(2, index)
    assert leader.limit() == FULL_SPEED


def test_restarted_follower_must_report_again() -> None:
    leader = Leader(is_signed=True)
    leader.hear(2, leader.commit())
    leader.wait(60)
    assert leader.limit() == FULL_SPEED

    leader.guard.connect(2)

    assert leader.limit() == 0


def test_deposed_leader_forgets_its_backlog() -> None:
    leader = Leader(is_signed=True)
    leader.commit(work=3.0)
    assert leader.limit() == 0

    leader.core.step_down()

    assert leader.limit() == FULL_SPEED
