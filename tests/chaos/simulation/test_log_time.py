"""The invariant of log time detects jumps, and time that does not catch up."""

from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.invariants.consensus import MOST_SKEW_NS, LogTimeAdvances
from quorumbook.chaos.simulation.world import ViolationError
from quorumbook.node.consensus.log_entry import build_entry

SECOND = 1_000_000_000
HOUR = 3_600 * SECOND
EPOCH = 1_800_000_000 * SECOND


class Watched:
    """Time that is moved by hand, leaders, and the invariant that looks at their stamps."""

    def __init__(self) -> None:
        self.scheduler = SimpleNamespace(now_ns=SECOND)
        self.hosts: dict[int, Any] = {}
        cluster: Any = SimpleNamespace(
            scheduler=self.scheduler,
            setting=SimpleNamespace(epoch_ns=EPOCH),
            hosts=self.hosts,
            healed_at_ns=0,
            wall_ns=lambda: EPOCH + self.scheduler.now_ns,
        )
        self.invariant = LogTimeAdvances(cluster)
        self._applied = 0

    def stamp(self, ahead_ns: int, *, leader: int = 1, term: int = 1) -> None:
        """Have a leader stamp a group so far ahead of the true time."""
        host: Any = SimpleNamespace(
            number=leader, lives=1, node=SimpleNamespace(replica=SimpleNamespace(term=term))
        )
        self.invariant.stamped(host, EPOCH + self.scheduler.now_ns + ahead_ns)

    def end(self, ahead_ns: int) -> None:
        """End the run while a leader's time is so far ahead of the true time."""
        clock = SimpleNamespace(next_stamp_ns=lambda: EPOCH + self.scheduler.now_ns + ahead_ns)
        replica = SimpleNamespace(ready=True, clock=clock)
        self.hosts[1] = SimpleNamespace(number=1, node=SimpleNamespace(replica=replica))
        self.invariant.ended()

    def apply(self, stamp_ns: int) -> None:
        """Have a group with this stamp applied now."""
        self._applied += 1
        group = build_entry([], 0, stamp_ns)
        applied = Applied(self._applied, 1, group, b"", b"", b"", 1, self.scheduler.now_ns)
        host: Any = None
        self.invariant.applied(host, applied, first=True)

    def wait(self, ns: int) -> None:
        """Let time pass."""
        self.scheduler.now_ns += ns


@pytest.mark.parametrize("jump_ns", [24 * HOUR, HOUR, 3 * SECOND, -HOUR])
def test_log_time_that_follows_a_clock_jump_is_a_violation(jump_ns: int) -> None:
    watched = Watched()
    watched.stamp(0)
    watched.wait(SECOND // 10)
    with pytest.raises(ViolationError):
        watched.stamp(jump_ns)


@pytest.mark.parametrize("jump_ns", [24 * HOUR, HOUR, 3 * SECOND])
def test_time_jump_at_a_leader_change_is_a_violation(jump_ns: int) -> None:
    watched = Watched()
    watched.stamp(0)
    watched.wait(SECOND // 10)
    with pytest.raises(ViolationError, match="ahead of the true time"):
        watched.stamp(jump_ns, leader=2, term=2)


def test_log_time_that_stands_still_is_a_violation() -> None:
    watched = Watched()
    watched.stamp(0)
    watched.wait(SECOND)
    with pytest.raises(ViolationError, match="0 ns more while"):
        watched.stamp(-SECOND)


def test_gradual_corrections_and_small_clock_skews_are_accepted() -> None:
    watched = Watched()
    watched.stamp(2 * SECOND)
    watched.wait(4 * SECOND)
    watched.stamp(0)
    stamped_ns = EPOCH + watched.scheduler.now_ns
    watched.wait(HOUR)
    watched.apply(stamped_ns)
    watched.stamp(MOST_SKEW_NS, leader=2, term=2)
    watched.wait(SECOND)
    watched.stamp(-HOUR, leader=3, term=3)
    watched.wait(SECOND)
    watched.stamp(0, leader=3, term=3)


def test_log_time_that_never_catches_up_is_detected_at_the_end() -> None:
    watched = Watched()
    watched.end(-MOST_SKEW_NS)
    with pytest.raises(ViolationError, match="behind the true time"):
        watched.end(-HOUR)
    watched.scheduler.now_ns = SECOND // 4
    watched.end(-HOUR)


def test_log_time_may_not_go_back_or_lie_in_the_future() -> None:
    watched = Watched()
    watched.apply(EPOCH + SECOND)
    with pytest.raises(ViolationError, match="back in time"):
        watched.apply(EPOCH + SECOND - 1)
    with pytest.raises(ViolationError, match="ahead of the true time"):
        Watched().apply(EPOCH + HOUR)
