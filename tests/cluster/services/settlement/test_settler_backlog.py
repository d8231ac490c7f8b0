"""Settlers with their default intervals send waiting batches one after the other."""

from collections.abc import Iterator

import pytest

from quorumbook.cluster.runtime.chain.vault_chain import ChainError, Header, VaultSettings
from quorumbook.cluster.services.settlement.settler.batch_submitter import BatchSubmitter
from tests.benchmarks.settler_pace import default_world
from tests.support.reference_model.settlement import SettlementWorld

pytestmark = pytest.mark.integration

BACKLOG = 60
ENOUGH_S = 110
"""Virtual time for the backlog. One batch in each settler's time slot would need twice as long."""


@pytest.fixture(params=[1, 2])
def world(request: pytest.FixtureRequest) -> Iterator[SettlementWorld]:
    """Return three settlers with a backlog, on a chain whose blocks stay open to reorganisation."""
    world = default_world(request.param)
    world.chain.safe_s = world.chain.final_s = 30
    for _ in range(BACKLOG):
        world.venue.seal_batch()
    yield world
    for loop in world.loops:
        loop.release_pending()


def sent(world: SettlementWorld) -> list[int]:
    return [node.sent for node in world.nodes]


def run_to_batch(world: SettlementWorld, sequence: int) -> int:
    """Let time pass until the vault has a batch; return the settler that has sent most."""
    for _ in range(ENOUGH_S * 10):
        if world.chain.vault.ledger.sequence >= sequence:
            return sent(world).index(max(sent(world)))
        world.run(0.1)
    pytest.fail(f"batch {sequence} has not settled")


def test_one_settler_sends_the_backlog_and_each_batch_once(world: SettlementWorld) -> None:
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert sorted(sent(world)) == [0, 0, BACKLOG]
    assert world.alarms() == set()


def test_settlers_take_turns_again_after_the_backlog(world: SettlementWorld) -> None:
    world.run(ENOUGH_S)
    before = sent(world)
    for _ in range(3):
        world.venue.seal_batch()
        world.run(60)

    assert sent(world) == [count + 1 for count in before]


@pytest.mark.parametrize("dead", range(3))
def test_dead_settler_delays_settlement_by_at_most_one_turn(
    world: SettlementWorld, dead: int
) -> None:
    world.loops[dead].kill()
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert sum(sent(world)) == BACKLOG


def test_another_settler_continues_when_the_sender_dies(world: SettlementWorld) -> None:
    world.loops[run_to_batch(world, 10)].kill()
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert sum(sent(world)) == BACKLOG


def test_another_settler_continues_when_the_sender_has_no_gas(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def settle(_header: Header, _payload: bytes, _signatures: bytes) -> bytes:
        raise ChainError("no ETH")

    monkeypatch.setattr(world.nodes[run_to_batch(world, 10)], "settle", settle)
    world.run(ENOUGH_S)

    assert world.is_consistent()


@pytest.mark.parametrize("fault", [{"dropped": 1.0}, {"stuck_s": 40}, {"silent": 1.0}])
def test_another_settler_continues_when_transactions_do_not_arrive(
    world: SettlementWorld, fault: dict[str, float]
) -> None:
    node = world.nodes[run_to_batch(world, 10)]
    for name, value in fault.items():
        setattr(node.weather, name, value)
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert sum(sent(world)) <= BACKLOG + 3
    assert world.alarms() == set()


@pytest.mark.parametrize("lost", [0.0, 0.3, 1.0])
def test_batches_are_sent_again_after_a_reorganisation(world: SettlementWorld, lost: float) -> None:
    run_to_batch(world, 15)
    assert world.chain.reorganise(lost) >= 15
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert world.alarms() == set()


def test_only_one_of_two_senders_of_a_batch_continues(world: SettlementWorld) -> None:
    for node in world.nodes:
        node.weather.stuck_s = 18  # The next time slot begins before the first batch settles.
    run_to_batch(world, 1)
    assert sum(sent(world)) > 1
    for node in world.nodes:
        node.weather.stuck_s = 0
    world.run(ENOUGH_S)

    assert world.is_consistent()
    assert sum(sent(world)) <= BACKLOG + 3


def test_diverged_replica_raises_the_dissent_alarm_and_does_not_slow_settlement(
    world: SettlementWorld,
) -> None:
    world.exchanges[0].diverged = True
    run_to_batch(world, 20)
    assert "dissent" in world.alarms()
    world.run(ENOUGH_S)

    assert world.is_consistent()


def send_only_in_time_slots(submitter: BatchSubmitter, monkeypatch: pytest.MonkeyPatch) -> None:
    """Give a settler the rule of the last release: no head start, and no next batch at once."""

    def is_due(sequence: int, turn: int, terms: VaultSettings) -> bool:
        return (sequence + turn) % len(terms.signers) == submitter._rank(terms)

    async def succeeds(_transaction: bytes) -> bool:
        return False

    monkeypatch.setattr(submitter, "_is_due", is_due)
    monkeypatch.setattr(submitter, "_succeeds", succeeds)


@pytest.mark.parametrize("old", [1, 2])
def test_backlog_of_batches_settles_during_an_upgrade(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch, old: int
) -> None:
    for settler in world.settlers[:old]:
        send_only_in_time_slots(settler.submitter, monkeypatch)
    world.run(2 * ENOUGH_S)

    assert world.is_consistent()
    assert sum(sent(world)) <= BACKLOG * 1.25
    assert world.alarms() == set()
