"""Batches reach the chain despite lost transactions, and late batches are reported."""

import asyncio

import pytest

from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from tests.support.reference_model.settlement import SettlementWorld, begun_world

pytestmark = pytest.mark.integration


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_lost_or_stuck_transaction_is_resent(world: SettlementWorld) -> None:
    for node in world.nodes:
        node.weather.dropped = 0.5
        node.weather.stuck_s = 100
    for _ in range(4):
        world.venue.seal_batch()
    world.run(900)

    assert world.is_consistent()
    assert world.chain.vault.ledger.sequence == 5


def test_batch_not_on_chain_after_ten_minutes_is_logged(
    world: SettlementWorld, capsys: pytest.CaptureFixture[str]
) -> None:
    """The cause may be lost transactions or RPC nodes that never respond."""
    for node in world.nodes:
        node.weather.dropped = 1.0
    world.run(590)
    assert world.settlers[0].submitter.late.seconds > 500
    assert "batch_not_on_chain" not in capsys.readouterr().out
    world.run(60)
    assert "batch_not_on_chain" in capsys.readouterr().out

    for node in world.nodes:
        node.weather.dropped = 0
    world.run(100)
    assert [settler.submitter.late.seconds for settler in world.settlers] == [0, 0, 0]
    for node in world.nodes:
        node.weather.silent = 1.0
    world.venue.seal_batch()
    for exchange, signer in zip(world.exchanges, world.signers, strict=True):
        asyncio.run(exchange.sign_batch(2, bytes(32), signer.address))
    world.start(0)  # It has never seen the chain.
    world.run(800)
    assert [settler.submitter.late.seconds > 600 for settler in world.settlers] == [True] * 3
    assert "batch_not_on_chain" in capsys.readouterr().out


def test_refused_batch_alarm_stays_on_during_the_turns_of_other_settlers(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    """If only the sending settler raised the alarm, a one-minute alert rule would miss it."""

    async def refuse(*_batch: object) -> bytes:
        raise RefusedError("no transaction can be so large")

    for node in world.nodes:
        monkeypatch.setattr(node, "settle", refuse)
    world.run(60)
    for _ in range(120):
        world.run(1)
        assert world.alarms() == {"vault_refuses"}
    monkeypatch.undo()
    world.run(100)

    assert world.alarms() == set()
    assert world.is_consistent()


def test_batches_lost_in_a_reorg_are_resent_at_once(world: SettlementWorld) -> None:
    world.venue.seal_batch()
    world.run(2.5)
    assert world.chain.vault.ledger.sequence == 2
    assert world.chain.reorganise(lost=1.0) == 2
    world.run(5)

    assert world.is_consistent()
