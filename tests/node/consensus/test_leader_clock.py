"""Log time follows the majority of clocks and never goes back. Skew is reported."""

import pytest
from structlog.testing import capture_logs

from quorumbook.node.consensus.clock_watch import ClockWatch
from quorumbook.node.consensus.log_entry import build_entry, entry_stamp_ns
from quorumbook.node.consensus.raft.leader_clock import LeaderClock

SECOND = 1_000_000_000
NOON = 1_700_000_000 * SECOND
HOUR = 3_600 * SECOND
DAY = 24 * HOUR


class FakeClocks:
    """Simulated clocks of this node and its peers. The peers gossip every 0.1 s."""

    def __init__(self, nodes: int = 3) -> None:
        """Start all clocks at noon, before any gossip."""
        self.now = 5 * SECOND
        self.offsets = dict.fromkeys(range(1, nodes + 1), 0)
        """How far each clock is ahead of noon and what has passed since; ours is the first."""
        self.silent: set[int] = set()
        self.clock = LeaderClock(lambda: self.wall(1), lambda: self.now, nodes)

    def wall(self, node: int) -> int:
        """Return what a node's wall clock shows."""
        return NOON + self.now - 5 * SECOND + self.offsets[node]

    def pass_time(self, ns: int) -> None:
        """Advance time, and deliver the gossip of peers that are not silent."""
        while ns > 0:
            step = min(ns, SECOND // 10)
            ns -= step
            self.now += step
            for peer in set(self.offsets) - {1} - self.silent:
                self.clock.update_from_peer(peer, self.wall(peer))

    def move(self, ns: int, *nodes: int) -> None:
        """Move the wall clocks of `nodes`, or all of them."""
        for node in nodes or tuple(self.offsets):
            self.offsets[node] += ns

    @property
    def ahead(self) -> int:
        """How far a new timestamp is ahead of the true time."""
        return self.clock.next_stamp_ns() - (NOON + self.now - 5 * SECOND)


def test_timestamp_equals_wall_time_when_all_clocks_agree() -> None:
    clocks = FakeClocks()
    assert clocks.clock.next_stamp_ns() == NOON
    clocks.pass_time(SECOND)
    assert clocks.clock.next_stamp_ns() == NOON + SECOND


@pytest.mark.parametrize("jump", [DAY, HOUR, -DAY, 3 * SECOND])
@pytest.mark.parametrize("node", [1, 2])
def test_one_wrong_clock_does_not_move_the_timestamp(node: int, jump: int) -> None:
    clocks = FakeClocks()
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0
    clocks.move(jump, node)
    for _ in range(50):
        clocks.pass_time(SECOND // 10)
        assert clocks.ahead == 0


@pytest.mark.parametrize("nodes", [3, 5])
@pytest.mark.parametrize("slept", [DAY, HOUR, 30 * SECOND])
def test_log_time_catches_up_after_all_machines_were_suspended(nodes: int, slept: int) -> None:
    """Monotonic clocks stop during a suspend; wall clocks do not."""
    clocks = FakeClocks(nodes)
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0
    clocks.move(slept)
    assert clocks.ahead == 0  # No peer has reported the jump yet.
    clocks.pass_time(SECOND // 10)
    assert clocks.ahead == slept
    assert clocks.clock.take_jump_ns() == slept
    assert clocks.clock.take_jump_ns() == 0


@pytest.mark.parametrize(("nodes", "corrected"), [(3, 2), (5, 3)])
def test_log_time_jumps_forward_once_a_majority_of_clocks_has(nodes: int, corrected: int) -> None:
    clocks = FakeClocks(nodes)
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0
    for node in range(1, nodes + 1):
        clocks.move(HOUR, node)
        clocks.pass_time(SECOND // 10)
        assert clocks.ahead == (HOUR if node >= corrected else 0)


def test_log_time_ahead_of_the_clocks_advances_at_half_speed() -> None:
    clocks = FakeClocks()
    clocks.move(HOUR)
    clocks.pass_time(SECOND)
    assert clocks.ahead == HOUR
    clocks.move(-HOUR)
    clocks.pass_time(SECOND // 10)
    before = clocks.clock.next_stamp_ns()
    for _ in range(20):
        clocks.pass_time(SECOND)
        stamp = clocks.clock.next_stamp_ns()
        assert stamp - before == SECOND // 2
        before = stamp
    clocks.pass_time(2 * HOUR)
    assert clocks.ahead == 0


def test_two_disagreeing_clocks_do_not_correct_log_time() -> None:
    """The third node is down, so there is no way to know which clock is wrong."""
    clocks = FakeClocks()
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0
    clocks.silent = {3}
    for offset in (HOUR, -HOUR):
        clocks.offsets[2] = offset
        clocks.pass_time(5 * SECOND)
        assert clocks.ahead == 0
    clocks.silent = set()
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0


def test_log_time_ignores_the_wall_clock_without_a_majority() -> None:
    clocks = FakeClocks()
    clocks.pass_time(SECOND)
    assert clocks.ahead == 0
    clocks.silent = {2, 3}
    clocks.pass_time(3 * SECOND)
    clocks.move(DAY, 1)
    assert clocks.ahead == 0


def test_new_leader_continues_from_the_previous_leaders_time() -> None:
    clocks = FakeClocks()
    clocks.clock.update_from_leader(NOON - 7 * SECOND)
    clocks.now += SECOND
    assert clocks.clock.next_stamp_ns() == NOON - 6 * SECOND


def test_timestamp_is_never_earlier_than_the_log() -> None:
    clocks = FakeClocks()
    clocks.clock.not_before(NOON + DAY)
    assert clocks.clock.next_stamp_ns() == NOON + DAY
    clocks.pass_time(SECOND)
    assert clocks.clock.next_stamp_ns() >= NOON + DAY


@pytest.mark.parametrize("offset", [DAY, -DAY])
def test_one_wrong_clock_of_two_does_not_move_log_time_after_a_restart(offset: int) -> None:
    clocks = FakeClocks()
    clocks.clock.not_before(NOON - SECOND)
    clocks.clock.update_from_peer(2, NOON + offset)
    assert NOON - SECOND <= clocks.clock.next_stamp_ns() <= NOON


def test_new_process_needs_peer_clocks_unless_it_is_the_only_node() -> None:
    clocks = FakeClocks()
    assert not clocks.clock.has_peer_clocks
    clocks.clock.update_from_leader(NOON)
    assert clocks.clock.has_peer_clocks
    alone = LeaderClock(lambda: NOON, lambda: SECOND, 1)
    assert alone.has_peer_clocks


@pytest.mark.parametrize(
    ("peers", "off"),
    [
        ({2: 0, 3: 0}, False),
        ({2: 2 * SECOND, 3: 2 * SECOND}, True),
        ({2: -SECOND, 3: -SECOND}, True),
        ({2: 2 * SECOND, 3: 0}, False),
        ({2: 2 * SECOND, 3: -2 * SECOND}, False),
        ({2: 2 * SECOND}, False),
    ],
)
def test_clock_differs_from_the_quorum_only_when_far_from_the_median(
    *, peers: dict[int, int], off: bool
) -> None:
    clocks = FakeClocks()
    clocks.offsets |= peers
    clocks.silent = {2, 3} - set(peers)
    clocks.pass_time(SECOND)
    assert clocks.clock.differs_from_quorum is off


def test_wall_clock_jump_is_detected_immediately() -> None:
    """Peer clocks are tracked against the monotonic clock, which does not jump."""
    clocks = FakeClocks()
    clocks.pass_time(SECOND)
    assert not clocks.clock.differs_from_quorum
    clocks.move(DAY, 1)
    assert clocks.clock.differs_from_quorum


def test_stale_peer_clocks_are_ignored() -> None:
    clocks = FakeClocks()
    clocks.move(2 * SECOND, 2, 3)
    clocks.pass_time(SECOND)
    assert clocks.clock.differs_from_quorum
    clocks.silent = {2, 3}
    clocks.pass_time(3 * SECOND)
    assert not clocks.clock.differs_from_quorum


def watch(clocks: FakeClocks, seconds: int) -> list[str]:
    """Lead for `seconds`, check the clock every second, and return the logged warnings."""
    watching = ClockWatch(clocks.clock)
    with capture_logs() as logged:
        for _ in range(seconds):
            clocks.pass_time(SECOND)
            clocks.clock.next_stamp_ns()
            watching.check()
    return [line["event"] for line in logged if line["log_level"] == "warning"]


def test_time_jump_is_logged_once_and_lasting_skew_every_ten_minutes() -> None:
    clocks = FakeClocks()
    assert watch(clocks, 10) == []
    clocks.move(HOUR)
    assert watch(clocks, 10) == ["log_time_jumped"]
    assert clocks.clock.log_offset_ns == 0
    clocks.move(-HOUR)
    assert watch(clocks, 10) == ["log_time_off"]
    assert HOUR - 6 * SECOND < clocks.clock.log_offset_ns < HOUR
    assert watch(clocks, 1_300) == ["log_time_off"] * 3


def test_follower_measures_the_offset_of_log_time_from_its_own_clock() -> None:
    clocks = FakeClocks()
    assert clocks.clock.log_time_ns == NOON
    assert clocks.clock.log_offset_ns == 0
    clocks.clock.update_from_leader(NOON - HOUR)
    clocks.now += SECOND
    assert clocks.clock.log_time_ns == NOON - HOUR + SECOND
    assert clocks.clock.log_offset_ns == -HOUR


def test_entry_header_holds_the_timestamp_and_the_length_without_trailer() -> None:
    group = build_entry([b"r" * 40, b"s" * 8], 2, NOON, shard=3, trailer=b"trace")
    assert len(group) == 24 + 48 + 5
    assert int.from_bytes(group[:4], "little") == 72
    assert entry_stamp_ns(group) == NOON
    with pytest.raises(ValueError, match="at most"):
        build_entry([bytes(8 << 20)], 1, NOON)
