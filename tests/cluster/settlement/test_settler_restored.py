"""Settlers of replicas that had diverged, and were restored."""

import asyncio

import pytest

from quorumbook.cluster.settlement.alarms import BatchRefusedAlarm
from quorumbook.cluster.settlement.settler.batch_verifier import BatchVerifier
from tests.support.reference_model.settlement import SettlementWorld, begun_world


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_a_diverged_replica_is_told_so_and_stops_nobody(world: SettlementWorld) -> None:
    """Its signature is for something else: it alarms, the others name it, batches settle."""
    world.exchanges[1].diverged = True
    world.run(2)
    assert "dissent" in world.alarms()
    world.run(60)

    assert world.is_consistent()
    assert {alarm.name for alarm in world.settlers[1].alarms.values()} & {"other_batch", "outvoted"}
    signed = world.settlers[1].signer.signed
    world.venue.seal_batch()
    world.run(60)
    assert world.is_consistent()
    assert world.settlers[1].signer.signed == signed


def test_a_replica_that_was_restored_signs_again(world: SettlementWorld) -> None:
    """Its alarm ends with its cause, and nobody has to start its settler again."""
    world.exchanges[1].diverged = True
    for _ in range(2):
        world.run(30)
        world.venue.seal_batch()
    world.run(30)
    assert "other_batch" in world.alarms()
    world.exchanges[1].diverged = False
    world.run(60)
    assert world.alarms() == set()

    world.loops[0].kill()
    world.venue.seal_batch()
    world.run(100)
    assert world.is_consistent()


def test_a_restored_replica_signs_the_batch_that_waits_for_it(world: SettlementWorld) -> None:
    """It had signed another one of that number, which does not count as done."""
    world.run(40)
    world.loops[0].kill()
    world.exchanges[1].diverged = True
    world.venue.seal_batch()
    world.run(60)
    assert world.chain.vault.ledger.sequence == 1
    world.exchanges[1].diverged = False
    world.run(200)

    assert world.is_consistent()


def test_a_restored_replica_may_have_seen_less_of_the_inbox(world: SettlementWorld) -> None:
    """What the vault would have refused had named entries that the batch in its place does not."""
    world.run(40)
    for loop in world.loops[1:]:
        loop.kill()
    world.venue.seal_batch()
    world.deposit(1, 777)
    world.run(6)
    whole, entry = world.venue.batches[2], world.chain.vault.entries[-1]
    record = whole.record._replace(inbox_cursor=entry.index, inbox_hash=entry.hash)
    judge = BatchVerifier(world.nodes[0], world.exchanges[0])
    world.nodes[0].weather.delay_s = 0

    async def follow() -> None:
        state = await world.exchanges[0].state()
        assert state is not None
        await judge.follow(state)

    world.venue.batches[2] = whole._replace(record=record, payload=b"?")
    with pytest.raises(BatchRefusedAlarm):
        asyncio.run(follow())
    world.venue.batches[2] = whole
    asyncio.run(follow())
    asyncio.run(follow())

    assert judge.sequence == 2


def test_a_replica_that_was_away_while_others_settled_signs_again(world: SettlementWorld) -> None:
    """What the vault has settled since, and its old ledger refuses, is no batch to alarm of."""
    world.run(40)
    world.exchanges[1].diverged = True
    world.venue.seal_batch()
    world.run(20)
    world.exchanges[1].away = True
    for _ in range(4):
        world.venue.seal_batch()
        world.run(30)
    world.exchanges[1].diverged = world.exchanges[1].away = False
    world.run(300)
    assert world.alarms() == set()

    world.loops[0].kill()
    world.venue.seal_batch()
    world.run(100)
    assert world.is_consistent()
