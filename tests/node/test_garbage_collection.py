"""The garbage collector of a node: short pauses, and no state that stays after its replacement."""

import asyncio
import gc
import weakref
from collections.abc import Iterator
from itertools import count, islice
from pathlib import Path

import pytest

from quorumbook.node.domain import terms
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.venue import Venue
from quorumbook.node.garbage_collection import (
    COMMANDS_A_COLLECTION,
    collect_only_young_objects,
    keeping_new_objects,
    replacing_state,
)
from quorumbook.node.machine import Machine
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.small_venue import (
    GENESIS,
    GENESIS_HASH,
    group_of,
    machine_of,
    opening,
    populate,
)


@pytest.fixture(autouse=True)
def _usual_collector_afterwards() -> Iterator[None]:
    thresholds = gc.get_threshold()
    yield
    gc.unfreeze()
    gc.set_threshold(*thresholds)
    gc.enable()


def count_orders() -> int:
    """Return how many orders this process has in memory."""
    gc.unfreeze()
    return sum(type(one) is Order for one in gc.get_objects())


@pytest.fixture
def machine(tmp_path: Path) -> Iterator[Machine]:
    """A machine with the collector of a node, and three resting orders."""
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    made, _, _ = machine_of(Venue(GENESIS), store)
    made.venue.apply(1, opening())
    made.venue.apply(2, group_of(populate, 1, 2))
    made.keeping_new_objects = keeping_new_objects
    made.replacing_state = replacing_state
    yield made
    store.close()


def place_orders(machine: Machine, groups: int, size: int) -> None:
    """Apply groups of `size` orders that rest."""
    names = count(100)

    def write(out: CommandFrames) -> None:
        for name in islice(names, size):
            out.place(1, 1, name, 1_000, terms.BUY_YES, terms.GTC, 100)

    for number in range(groups):
        machine.apply(3 + number, 1, group_of(write, 13 + number * size, 3 + number))
    assert sum(machine.venue.rejections) == 0


@pytest.mark.parametrize("size", [1, 60])
def test_few_orders_are_young_however_many_rest(machine: Machine, size: int) -> None:
    collect_only_young_objects()

    place_orders(machine, 4_500 // size, size)

    young = sum(type(one) is Order for one in gc.get_objects(0) + gc.get_objects(1))
    assert young < COMMANDS_A_COLLECTION
    assert count_orders() > 4 * COMMANDS_A_COLLECTION


def test_garbage_is_collected_before_the_orders_are_kept(machine: Machine) -> None:
    class Cycle:
        def __init__(self) -> None:
            self.itself = self

    collect_only_young_objects()
    garbage = weakref.ref(Cycle())
    assert garbage() is not None

    place_orders(machine, COMMANDS_A_COLLECTION // 50, 50)

    assert garbage() is None


@pytest.mark.parametrize("is_saving", [False, True])
def test_state_that_a_snapshot_replaces_is_freed(
    machine: Machine, tmp_path: Path, *, is_saving: bool
) -> None:
    async def replace() -> None:
        if is_saving:
            machine.apply(3, 1, group_of(lambda out: out.checkpoint(), 13, 3))
            assert machine._snapshotter.busy
        machine.restore_from(tmp_path)

    machine.reload = lambda: Venue(GENESIS)
    gc.collect()
    before = count_orders()
    collect_only_young_objects()

    asyncio.run(replace())

    assert gc.isenabled()
    assert count_orders() == before - 3
