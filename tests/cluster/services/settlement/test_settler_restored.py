"""Settlers of replicas that had diverged, and were restored."""

import asyncio

import pytest

from quorumbook.cluster.services.settlement.alarms import BatchRefusedAlarm
from quorumbook.cluster.services.settlement.settler.batch_verifier import BatchVerifier
from tests.support.reference_model.settlement import SettlementWorld, begun_world

pytestmark = pytest.mark.integration


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_diverged_replica_raises_an_alarm_and_does_not_block_settlement(
    world: SettlementWorld,
) -> None:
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


def test_restored_replica_signs_again_without_a_settler_restart(world: SettlementWorld) -> None:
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


def test_restored_replica_signs_the_pending_batch(world: SettlementWorld) -> None:
    """Before the restore, the replica signed a different batch with the same number."""
    world.run(40)
    world.loops[0].kill()
    world.exchanges[1].diverged = True
    world.venue.seal_batch()
    world.run(60)
    assert world.chain.vault.ledger.sequence == 1
    world.exchanges[1].diverged = False
    world.run(200)

    assert world.is_consistent()


def test_restored_batch_may_have_a_lower_inbox_cursor_than_the_refused_one(
    world: SettlementWorld,
) -> None:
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


def test_restored_replica_signs_again_after_missing_several_batches(world: SettlementWorld) -> None:
    """The replica's outdated ledger would refuse the missed batches.

    That must not raise an alarm.
    """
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
