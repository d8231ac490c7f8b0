"""Batches get to the chain whatever becomes of transactions, and who watches hears of late ones."""

import asyncio

import pytest

from quorumbook.cluster.settlement.chain.vault_chain import RefusedError
from tests.support.reference_model.settlement import SettlementWorld, begun_world


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_a_transaction_that_is_lost_or_stuck_is_sent_again(world: SettlementWorld) -> None:
    """Whatever becomes of transactions, each batch settles, once."""
    for node in world.nodes:
        node.weather.dropped = 0.5
        node.weather.stuck_s = 100
    for _ in range(4):
        world.venue.seal_batch()
    world.run(900)

    assert world.is_consistent()
    assert world.chain.vault.ledger.sequence == 5


def test_a_batch_that_gets_to_no_block_is_told_of_after_ten_minutes(
    world: SettlementWorld, capsys: pytest.CaptureFixture[str]
) -> None:
    """Whatever keeps it away: lost transactions, or chain nodes that never answer."""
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


def test_an_alarm_about_a_refused_batch_stays_while_others_have_their_turn(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Else it would be up a third of the time, and no rule that waits a minute would see it."""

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


def test_what_the_chain_forgets_is_sent_again_at_once(world: SettlementWorld) -> None:
    """Turns begin anew with it: nobody believes that their part is done."""
    world.venue.seal_batch()
    world.run(2.5)
    assert world.chain.vault.ledger.sequence == 2
    assert world.chain.reorganise(lost=1.0) == 2
    world.run(5)

    assert world.is_consistent()
