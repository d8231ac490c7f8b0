"""The catalogue of real faults and the order in which they are drawn."""

from collections import Counter
from types import SimpleNamespace
from typing import cast

import pytest

from quorumbook.chaos.real import faults
from quorumbook.chaos.real.capabilities import Capabilities
from quorumbook.chaos.real.catalogue import CATALOGUE
from quorumbook.chaos.real.cluster_nodes import ClusterNodes, UnsuitableError
from quorumbook.chaos.real.node_process import NodeFailedError, NodeProcess
from quorumbook.chaos.real.schedule import Drawn, Schedule

KINDS = tuple(CATALOGUE.values())
ONCE = tuple(kind for kind in KINDS if kind.name != "kill-leader")
"""Those of which a cycle has one draw."""


def drawn(seed: str, count: int) -> list[tuple[str, float, float, bool, float]]:
    """Draw so many faults."""
    schedule = Schedule(seed, KINDS)
    found = []
    for _ in range(count):
        one = schedule.draw()
        assert one is not None
        found.append((one.kind.name, one.seconds, one.gap_seconds, one.alone, one.random.random()))
    return found


def next_of(schedule: Schedule) -> Drawn:
    """Draw the next fault."""
    found = schedule.draw()
    assert found is not None
    return found


def test_catalogue_has_many_described_faults_in_every_category() -> None:
    assert set(faults.__all__) >= {"clients", "damage", "disks", "network", "processes"}
    assert len(KINDS) >= 45
    assert {kind.lane for kind in KINDS} == {"nodes", "network", "disk", "clients"}
    assert all(kind.promise.endswith(".") for kind in KINDS)


def test_faults_that_need_root_are_skipped_with_a_reason() -> None:
    capabilities = Capabilities(rootless=True)
    lacking = {kind.name: capabilities.missing_reason(kind.needs) for kind in KINDS}

    assert sum(not why for why in lacking.values()) >= 20
    assert lacking["partition-minority"].startswith(("asked to run without root", "needs root"))
    assert lacking["kill-leader"] == ""


def test_schedule_draws_every_fault_kind_before_repeating() -> None:
    schedule = Schedule("7", KINDS)
    cycle = [schedule.draw() for _ in range(len(KINDS) + 2)]

    counted = Counter(one.kind.name for one in cycle if one is not None)
    assert set(counted) == set(CATALOGUE)
    assert counted.pop("kill-leader") == 3
    assert set(counted.values()) == {1}


def test_same_seed_gives_the_same_schedule() -> None:
    assert drawn("11", 120) == drawn("11", 120)
    assert drawn("11", 120) != drawn("12", 120)


def test_fault_schedule_postpones_a_fault_kind_that_is_still_active() -> None:
    schedule = Schedule("3", KINDS[:2])
    first = schedule.draw()
    assert first is not None
    second = schedule.draw(frozenset({first.kind.name}))
    assert second is not None
    assert second.kind.name != first.kind.name
    assert schedule.draw(frozenset({first.kind.name, second.kind.name})) is None


def test_fault_that_cannot_be_injected_now_is_retried_after_all_others() -> None:
    schedule = Schedule("5", ONCE[:5])
    cycle = [next_of(schedule) for _ in range(5)]
    schedule = Schedule("5", ONCE[:5])
    schedule.put_back(next_of(schedule))

    names = [next_of(schedule).kind.name for _ in range(5)]
    assert names == [*(one.kind.name for one in cycle[1:]), cycle[0].kind.name]


def test_fault_that_cannot_be_injected_now_is_retried_only_once_per_cycle() -> None:
    schedule = Schedule("5", ONCE[:4])
    never = ONCE[0].name
    counted: Counter[str] = Counter()
    for _ in range(5 * 10):
        one = next_of(schedule)
        counted[one.kind.name] += 1
        if one.kind.name == never:
            schedule.put_back(one)

    assert counted.pop(never) == 20
    assert set(counted.values()) == {10}


def test_damage_lock_is_released_when_the_fault_was_unsuitable() -> None:
    """The lock stays held when the fault failed."""
    cluster = ClusterNodes(
        cast("NodeProcess", SimpleNamespace(number=number, pid=0)) for number in (1, 2, 3)
    )
    (number,) = cluster.damageable

    def damage(error: Exception) -> None:
        with pytest.raises(type(error)), cluster.damaging(number):
            raise error

    damage(UnsuitableError("nothing to damage"))
    damage(NodeFailedError("not rebuilt"))
    with pytest.raises(UnsuitableError), cluster.damaging(number):
        pass
