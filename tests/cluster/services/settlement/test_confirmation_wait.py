"""Settlers in a simulated world sign only what their own node calls confirmed."""

import pytest

from quorumbook.client.record_types.confirmation_records import ConfirmationRecord
from quorumbook.cluster.services.settlement.settler.confirmation_wait import (
    ALARM_S,
    OTHER_REPLICA_ALARM_S,
)
from tests.support.reference_model.settlement import ModelExchange, SettlementWorld, begun_world

pytestmark = pytest.mark.integration


def confirm(monkeypatch: pytest.MonkeyPatch, stated: int, confirmed: int) -> None:
    """Let all nodes answer with these indexes. Batch N is sealed at index 10 N."""

    async def confirmation(_exchange: ModelExchange) -> ConfirmationRecord:
        counts = {"replicas": 3, "needed": 3, "slowest_key": 7}
        return ConfirmationRecord(
            required=True, stated_index=stated, confirmed_index=confirmed, **counts
        )

    monkeypatch.setattr(ModelExchange, "confirmation", confirmation)


def signed(world: SettlementWorld) -> list[int]:
    return [settler.signer.signed for settler in world.settlers]


def test_batch_waits_for_ever_and_settles_once_it_is_confirmed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    confirm(monkeypatch, 10, 9)
    world = begun_world()
    world.run(180)  # A slow reboot of the other replica's machine.
    assert world.alarms() == set()
    world.run(OTHER_REPLICA_ALARM_S)
    assert (signed(world), world.alarms()) == ([0, 0, 0], {"unconfirmed"})
    assert "the replica with key 7 has not" in str(world.settlers[0].alarms["confirm"])

    confirm(monkeypatch, 10, 10)
    world.venue.seal_batch()
    world.run(ALARM_S / 2 + 5)

    assert world.venue.settled()[0] == 1
    assert (signed(world), world.alarms()) == ([1, 1, 1], set())


def test_alarm_names_the_settlers_own_node_if_that_has_not_stated(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    confirm(monkeypatch, 9, 9)
    world = begun_world()
    world.run(2 * ALARM_S)
    assert "this settler's node has not" in str(world.settlers[0].alarms["confirm"])


def test_batch_is_not_signed_if_the_node_got_another_one_meanwhile(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def confirmation(exchange: ModelExchange) -> ConfirmationRecord:
        exchange.diverged = not exchange.diverged
        return ConfirmationRecord(True, 3, 3, 7, 10, 10)

    monkeypatch.setattr(ModelExchange, "confirmation", confirmation)
    world = begun_world()
    world.run(20)
    assert signed(world) == [0, 0, 0]
