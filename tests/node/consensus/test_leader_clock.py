"""Log time: what a majority of clocks say, never back, and reported where it differs."""

import pytest
from structlog.testing import capture_logs

from quorumbook.node.consensus.clock_watch import ClockWatch
from quorumbook.node.consensus.log_group import build_group, group_stamp_ns
from quorumbook.node.consensus.raft.leader_clock import LeaderClock

SECOND = 1_000_000_000
NOON = 1_700_000_000 * SECOND
HOUR = 3_600 * SECOND
DAY = 24 * HOUR


class Hands:
    """Clocks moved by hand: this node's, and those of its peers, which gossip every 0.1 s."""

    def __init__(self, nodes: int = 3) -> None:
        """Noon everywhere, and nobody heard yet."""
        self.now = 5 * SECOND
        self.offsets = dict.fromkeys(range(1, nodes + 1), 0)
        """How far each clock is ahead of noon and what has passed since; ours is the first."""
        self.silent: set[int] = set()
        self.clock = LeaderClock(lambda: self.wall(1), lambda: self.now, nodes)

    def wall(self, node: int) -> int:
        """Return what a node's wall clock shows."""
        return NOON + self.now - 5 * SECOND + self.offsets[node]

    def pass_time(self, ns: int) -> None:
        """Let time pass, and hear the peers that are not silent."""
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
        """How far a stamp made now is ahead of noon and what has passed since."""
        return self.clock.next_stamp_ns() - (NOON + self.now - 5 * SECOND)


def test_stamps_follow_the_clock_while_all_is_well() -> None:
    """A stamp is the time, to the nanosecond, when all clocks agree."""
    hands = Hands()
    assert hands.clock.next_stamp_ns() == NOON
    hands.pass_time(SECOND)
    assert hands.clock.next_stamp_ns() == NOON + SECOND


@pytest.mark.parametrize("jump", [DAY, HOUR, -DAY, 3 * SECOND])
@pytest.mark.parametrize("node", [1, 2])
def test_one_wrong_clock_never_moves_the_stamp(node: int, jump: int) -> None:
    """Neither the leader's own nor a peer's."""
    hands = Hands()
    hands.pass_time(SECOND)
    assert hands.ahead == 0
    hands.move(jump, node)
    for _ in range(50):
        hands.pass_time(SECOND // 10)
        assert hands.ahead == 0


@pytest.mark.parametrize("nodes", [3, 5])
@pytest.mark.parametrize("slept", [DAY, HOUR, 30 * SECOND])
def test_time_follows_when_all_machines_have_slept(nodes: int, slept: int) -> None:
    """Steady clocks stand still meanwhile, wall clocks do not: one exchange makes it good."""
    hands = Hands(nodes)
    hands.pass_time(SECOND)
    assert hands.ahead == 0
    hands.move(slept)
    assert hands.ahead == 0  # Nobody else has said so yet.
    hands.pass_time(SECOND // 10)
    assert hands.ahead == slept
    assert hands.clock.take_jump_ns() == slept
    assert hands.clock.take_jump_ns() == 0


@pytest.mark.parametrize(("nodes", "corrected"), [(3, 2), (5, 3)])
def test_a_majority_decides_when_time_has_come(nodes: int, corrected: int) -> None:
    """Clocks that were all slow are corrected one after the other."""
    hands = Hands(nodes)
    hands.pass_time(SECOND)
    assert hands.ahead == 0
    for node in range(1, nodes + 1):
        hands.move(HOUR, node)
        hands.pass_time(SECOND // 10)
        assert hands.ahead == (HOUR if node >= corrected else 0)


def test_time_that_is_ahead_goes_on_at_half_speed() -> None:
    """Clocks that were an hour fast are set back: the log waits for them without standing still."""
    hands = Hands()
    hands.move(HOUR)
    hands.pass_time(SECOND)
    assert hands.ahead == HOUR
    hands.move(-HOUR)
    hands.pass_time(SECOND // 10)
    before = hands.clock.next_stamp_ns()
    for _ in range(20):
        hands.pass_time(SECOND)
        stamp = hands.clock.next_stamp_ns()
        assert stamp - before == SECOND // 2
        before = stamp
    hands.pass_time(2 * HOUR)
    assert hands.ahead == 0


def test_between_two_clocks_that_disagree_nothing_is_corrected() -> None:
    """The third node is down: one of the two is wrong, and nobody knows which."""
    hands = Hands()
    hands.pass_time(SECOND)
    assert hands.ahead == 0
    hands.silent = {3}
    for offset in (HOUR, -HOUR):
        hands.offsets[2] = offset
        hands.pass_time(5 * SECOND)
        assert hands.ahead == 0
    hands.silent = set()
    hands.pass_time(SECOND)
    assert hands.ahead == 0


def test_without_a_majority_time_goes_on_steadily() -> None:
    """A leader that hears nobody cannot commit anything, whatever its clock says."""
    hands = Hands()
    hands.pass_time(SECOND)
    assert hands.ahead == 0
    hands.silent = {2, 3}
    hands.pass_time(3 * SECOND)
    hands.move(DAY, 1)
    assert hands.ahead == 0


def test_a_follower_goes_on_where_the_leader_was() -> None:
    """Taking over, the stamp is the old leader's plus what passed since its last message."""
    hands = Hands()
    hands.clock.update_from_leader(NOON - 7 * SECOND)
    hands.now += SECOND
    assert hands.clock.next_stamp_ns() == NOON - 6 * SECOND


def test_a_stamp_is_never_below_one_in_the_log() -> None:
    """Also when every clock went back while the process was down."""
    hands = Hands()
    hands.clock.not_before(NOON + DAY)
    assert hands.clock.next_stamp_ns() == NOON + DAY
    hands.pass_time(SECOND)
    assert hands.clock.next_stamp_ns() >= NOON + DAY


@pytest.mark.parametrize("offset", [DAY, -DAY])
def test_of_two_clocks_the_one_that_is_wrong_does_not_move_the_log(offset: int) -> None:
    """A new process between a right clock and one that is a day off goes by the log."""
    hands = Hands()
    hands.clock.not_before(NOON - SECOND)
    hands.clock.update_from_peer(2, NOON + offset)
    assert NOON - SECOND <= hands.clock.next_stamp_ns() <= NOON


def test_a_new_process_does_not_lead_by_its_own_clock_alone() -> None:
    """It waits for the clocks of a quorum, or for a leader."""
    hands = Hands()
    assert not hands.clock.has_peer_clocks
    hands.clock.update_from_leader(NOON)
    assert hands.clock.has_peer_clocks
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
def test_only_a_clock_far_from_the_median_is_off(*, peers: dict[int, int], off: bool) -> None:
    """The one in the middle never is; of two that disagree neither is blamed."""
    hands = Hands()
    hands.offsets |= peers
    hands.silent = {2, 3} - set(peers)
    hands.pass_time(SECOND)
    assert hands.clock.differs_from_quorum is off


def test_a_wall_clock_that_jumps_is_off_at_once() -> None:
    """The peers' clocks are kept against the monotonic one, not against ours."""
    hands = Hands()
    hands.pass_time(SECOND)
    assert not hands.clock.differs_from_quorum
    hands.move(DAY, 1)
    assert hands.clock.differs_from_quorum


def test_a_peer_not_heard_lately_does_not_count() -> None:
    """Its clock may have been set since."""
    hands = Hands()
    hands.move(2 * SECOND, 2, 3)
    hands.pass_time(SECOND)
    assert hands.clock.differs_from_quorum
    hands.silent = {2, 3}
    hands.pass_time(3 * SECOND)
    assert not hands.clock.differs_from_quorum


def watch(hands: Hands, seconds: int) -> list[str]:
    """Lead for so long, look once a second, and return what was logged."""
    watching = ClockWatch(hands.clock)
    with capture_logs() as logged:
        for _ in range(seconds):
            hands.pass_time(SECOND)
            hands.clock.next_stamp_ns()
            watching.check()
    return [line["event"] for line in logged if line["log_level"] == "warning"]


def test_a_jump_and_a_lasting_difference_are_reported() -> None:
    """Nothing while all is well; once for a jump; every ten minutes while log time is off."""
    hands = Hands()
    assert watch(hands, 10) == []
    hands.move(HOUR)
    assert watch(hands, 10) == ["log_time_jumped"]
    assert hands.clock.log_offset_ns == 0
    hands.move(-HOUR)
    assert watch(hands, 10) == ["log_time_off"]
    assert HOUR - 6 * SECOND < hands.clock.log_offset_ns < HOUR
    assert watch(hands, 1_300) == ["log_time_off"] * 3


def test_a_follower_compares_the_leaders_time_with_its_own_clock() -> None:
    """So every node reports a wrong log time, whoever leads."""
    hands = Hands()
    assert hands.clock.log_time_ns == NOON
    assert hands.clock.log_offset_ns == 0
    hands.clock.update_from_leader(NOON - HOUR)
    hands.now += SECOND
    assert hands.clock.log_time_ns == NOON - HOUR + SECOND
    assert hands.clock.log_offset_ns == -HOUR


def test_a_group_carries_its_stamp_and_lengths() -> None:
    """The header is the one that the engine reads; the trailer is outside the length."""
    group = build_group([b"r" * 40, b"s" * 8], 2, NOON, shard=3, trailer=b"trace")
    assert len(group) == 24 + 48 + 5
    assert int.from_bytes(group[:4], "little") == 72
    assert group_stamp_ns(group) == NOON
    with pytest.raises(ValueError, match="at most"):
        build_group([bytes(8 << 20)], 1, NOON)
