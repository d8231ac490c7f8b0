"""The leader makes small entries only while large ones would be slow."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.domain.limits import CHECKPOINT_BYTES
from quorumbook.node.domain.records import RECENT_IDS
from quorumbook.node.engine.records.pages import Page
from quorumbook.node.engine.venue import Venue
from quorumbook.node.entry_size import DOUBLING_NS, MANY_PAGES, SNAPSHOT_BYTES, EntrySize
from quorumbook.node.storage.event_journal import EventJournal
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.telemetry.stages import StageClock
from tests.support.node.parts import eager_snapshotter
from tests.support.node.small_venue import lone_machine

FULL = 256_000


class Leader:
    """A machine whose clocks are moved by hand."""

    def __init__(self, store: SnapshotStore) -> None:
        self.now_ns = self.used_ns = 1
        self.venue = Venue(Genesis(bytes(16), 0, bytes(32), default_limits(), NEWEST_RULES))
        self.snapshotter = eager_snapshotter(store, print, print, lambda: self.now_ns)
        self.stages = StageClock(lambda: self.now_ns, lambda: self.used_ns)
        machine = lone_machine(self.venue, EventJournal(0, 1 << 20), self.snapshotter, self.stages)
        self.size = EntrySize(machine, lambda: self.now_ns)

    def after(self, size: int, used_ms: int, waited_ms: int = 0) -> int:
        """Return the size that follows such an entry."""
        self.stages.committed(0, 1, size)
        self.used_ns += used_ms * 1_000_000
        self.now_ns += (used_ms + waited_ms) * 1_000_000
        self.stages.applied()
        return self.size.next(FULL, 0)


@pytest.fixture
def leader(tmp_path: Path) -> Iterator[Leader]:
    """Return one with an empty state."""
    with closing(SnapshotStore(tmp_path)) as store:
        yield Leader(store)


def test_waiting_for_a_core_reduces_nothing(leader: Leader) -> None:
    assert leader.after(FULL, 10, waited_ms=500) == FULL


def test_groups_stay_short_while_the_leader_gets_a_sixth_of_a_core(leader: Leader) -> None:
    size, elapsed_ms = FULL, []
    for _ in range(100):
        used_ms = 40 * size // FULL
        elapsed_ms.append(6 * used_ms)
        size = leader.after(size, used_ms, waited_ms=5 * used_ms)

    assert elapsed_ms[0] == 240
    assert max(elapsed_ms[30:]) <= 100


def test_size_is_back_a_second_after_one_slow_group(leader: Leader) -> None:
    sizes = [leader.after(FULL, 200), *(leader.after(5_000, 1, 249) for _ in range(4))]
    assert sizes == [25_600, 51_200, 102_400, 204_800, FULL]


def test_reduced_size_outlasts_the_small_groups_of_backpressure(leader: Leader) -> None:
    reduced = leader.after(FULL, 200)

    assert leader.size.next(4_096, 0) == 4_096
    assert leader.size.next(FULL, 0) == reduced


def test_lasting_expensive_commands_keep_groups_short(leader: Leader) -> None:
    size = FULL
    for _ in range(500):
        size = leader.after(size, size // 1_000)
        assert size // 1_000 <= 41


def test_groups_are_small_before_and_during_a_large_snapshot(leader: Leader) -> None:
    state = leader.venue.state
    state.bytes_since_snapshot = state.limits[CHECKPOINT_BYTES] - 2 * FULL
    assert leader.size.next(FULL, 3) == FULL
    for number in range(MANY_PAGES):
        state.touch(Page(RECENT_IDS, number))
    assert [leader.size.next(FULL, in_flight) for in_flight in (1, 2)] == [FULL, SNAPSHOT_BYTES]

    async def encode() -> None:
        leader.snapshotter.begin(leader.venue.freeze(), lambda _done: pytest.fail("no slice runs"))
        leader.now_ns += 100 * DOUBLING_NS
        assert leader.size.next(FULL, 0) == SNAPSHOT_BYTES
        leader.snapshotter.abandon()

    asyncio.run(encode())
    leader.now_ns += 4 * DOUBLING_NS
    assert leader.size.next(FULL, 0) == FULL
