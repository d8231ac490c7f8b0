"""When the leader proposes a log entry, and how large the entry is."""

from pathlib import Path
from time import monotonic_ns

import pytest

from quorumbook.node.consensus.log_entry import entry_stamp_ns
from quorumbook.node.domain.entries import ENTRY_COUNT
from quorumbook.node.engine.venue import Venue
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.telemetry.stages import StageClock
from tests.support.node.parts import idle_proposer
from tests.support.node.small_venue import (
    GENESIS_HASH,
    machine_of,
    populated_venue,
)
from tests.support.signed_writes import SigningVenue


@pytest.fixture
def venue() -> Venue:
    """A venue with two markets, two accounts and three resting orders."""
    return populated_venue()


def test_proposed_entry_holds_the_timestamp_and_the_queued_commands(
    venue: Venue, tmp_path: Path
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    proposer = idle_proposer(machine_of(venue, store)[0], monotonic_ns)
    waiting: list[tuple[list[bytes], int]] = [([b"r" * 56, b"r" * 112], 3)]
    proposer.take = lambda _most: waiting.pop() if waiting else None
    proposer.waiting = lambda: len(waiting)
    proposer.stamp = lambda: 77
    had_entry = proposer.has_entry()
    entry = proposer.take_entry(1_000)
    store.close()

    assert had_entry
    assert not proposer.has_entry()
    assert entry is not None
    assert entry_stamp_ns(entry) == 77
    assert int.from_bytes(entry[ENTRY_COUNT : ENTRY_COUNT + 4], "little") == 3
    assert proposer.take_entry(1_000) is None


def test_entry_size_is_reduced_temporarily_after_a_slow_entry(venue: Venue, tmp_path: Path) -> None:
    """Otherwise expensive commands could repeatedly delay the leader's heartbeats."""
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    machine = machine_of(venue, store)[0]
    now = [1]
    machine.stages = StageClock(lambda: now[0])
    proposer = idle_proposer(machine, lambda: now[0])
    asked: list[int] = []
    proposer.take = asked.append
    for size, took_ns, later_ns in (
        (200_000, 49_000_000, 0),
        (200_000, 200_000_000, 0),
        (2_000, 200_000_000, 0),
        (20_000, 100_000_000, 0),
        (10, 0, 10_000_000_000),
    ):
        machine.stages.committed(0, 1, size)
        now[0] += took_ns
        machine.stages.applied()
        now[0] += later_ns
        proposer.take_entry(256_024)
    store.close()

    assert asked == [256_000, 19_976, 19_976, 4_072, 256_000]


@pytest.mark.parametrize(
    ("commit_ms", "waiting", "in_flight", "later_ms", "is_proposed"),
    [
        (1, 5, 1, 1, False),
        (1, 5, 0, 1, True),
        (1, 64, 1, 1, True),
        (1, 5, 1, 10, True),
        (20, 5, 1, 1, True),
    ],
)
def test_few_commands_wait_only_for_a_commit_that_is_near(
    venue: Venue,
    tmp_path: Path,
    commit_ms: int,
    waiting: int,
    in_flight: int,
    later_ms: int,
    *,
    is_proposed: bool,
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    machine, now = machine_of(venue, store)[0], [1]
    store.close()
    machine.stages = StageClock(lambda: now[0])
    proposer = idle_proposer(machine, lambda: now[0])
    proposer.take = lambda _most: ([], 0)
    proposer.take_entry(1_000)
    now[0] += commit_ms * 1_000_000
    machine.stages.committed(0, 0, 24)
    proposer.take_entry(1_000)

    now[0] += later_ms * 1_000_000
    proposer.waiting, proposer.in_flight = lambda: waiting, lambda: in_flight

    assert proposer.has_entry() == is_proposed


@pytest.mark.parametrize(
    ("per_second", "waiting", "later_ms", "is_proposed"),
    [
        (5_000, 100, 1, True),
        (20_000, 100, 1, False),
        (20_000, 1_024, 1, True),
        (20_000, 1, 50, True),
    ],
)
def test_commands_share_one_entry_in_flight_under_heavy_load(
    venue: Venue, tmp_path: Path, per_second: int, waiting: int, later_ms: int, *, is_proposed: bool
) -> None:
    store, now = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH), [1]
    proposer = idle_proposer(machine_of(venue, store)[0], lambda: now[0])
    store.close()
    proposer.take = lambda _most: ([], per_second // 200)
    for _ in range(200):
        now[0] += 5_000_000
        proposer.take_entry(1_000)

    now[0] += later_ms * 1_000_000
    proposer.waiting, proposer.in_flight = lambda: waiting, lambda: 1

    assert proposer.has_entry() == is_proposed


@pytest.mark.parametrize(
    ("writes", "round_trip_ms", "in_flight", "later_ms", "is_proposed"),
    [
        (1, 1, 1, 0, True),
        (5, 1, 1, 5, False),
        (1, 8, 1, 0, True),
        (1, 8, 2, 0, False),
        (5, 8, 1, 2, False),
        (5, 8, 1, 3, True),
        (5, 8, 3, 3, True),
        (100, 8, 1, 5, False),
    ],
)
def test_many_signed_writes_wait_for_a_near_commit_or_for_a_third_of_a_distant_one(
    tmp_path: Path,
    writes: int,
    round_trip_ms: int,
    in_flight: int,
    later_ms: int,
    *,
    is_proposed: bool,
) -> None:
    """The last load has 40,000 commands a second, which always share one entry in flight."""
    store, now = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH), [1]
    machine = machine_of(SigningVenue().require_signatures().venue, store)[0]
    machine.stages.least_quorum_ns = 9_000_000
    proposer = idle_proposer(machine, lambda: now[0])
    for _ in range(3):
        proposer.spacing.note_round_trip(round_trip_ms * 1_000_000)
    store.close()
    proposer.take = lambda _most: ([b"w" * 192] * writes, 2 * writes)
    for _ in range(200):
        now[0] += 5_000_000
        proposer.take_entry(1_000)

    now[0] += later_ms * 1_000_000
    proposer.waiting, proposer.in_flight = lambda: 100, lambda: in_flight

    assert proposer.has_entry() == is_proposed


def test_empty_entries_are_proposed_while_background_jobs_are_pending(
    venue: Venue, tmp_path: Path
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    machine, _, _ = machine_of(venue, store)
    proposer = idle_proposer(machine, monotonic_ns)
    proposer.stamp = lambda: 9
    flying = [0]
    proposer.in_flight = lambda: flying[0]
    before = proposer.take_entry(1_000)
    venue.state.jobs.add(1, 1, 0)
    flying[0] = 1
    had_entry = proposer.has_entry()
    during = proposer.take_entry(1_000)
    flying[0] = 0
    has_entry = proposer.has_entry()
    empty = proposer.take_entry(1_000)
    store.close()

    assert (had_entry, has_entry) == (False, True)
    assert before is None
    assert during is None
    assert empty is not None
    assert int.from_bytes(empty[ENTRY_COUNT : ENTRY_COUNT + 4], "little") == 0
