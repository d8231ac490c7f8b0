"""Settlers with a simulated exchange and a faulty chain: what settles, and which alarms fire."""

import asyncio
from pathlib import Path
from random import Random

import msgspec
import pytest

from quorumbook.cluster.runtime.chain.vault_chain import (
    Batch,
    ChainError,
    Depth,
    GasTooExpensiveError,
    Progress,
)
from quorumbook.cluster.services.settlement.alarms import (
    DissentAlarm,
    ForeignBatchAlarm,
    OtherBatchAlarm,
)
from quorumbook.cluster.services.settlement.ledger.saved_ledger import load, save
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault, reconcile_venue
from quorumbook.cluster.services.settlement.settler.batch_verifier import BatchVerifier
from quorumbook.cluster.services.settlement.settler.metrics import SettlerMetrics
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from tests.support.reference_model.settlement import SettlementWorld, begun_world

pytestmark = pytest.mark.integration


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_deposits_are_credited_and_a_sealed_batch_settles_once(world: SettlementWorld) -> None:
    assert world.venue.ledger.inbox_count == 2
    world.run(20)

    assert world.is_consistent()
    assert world.venue.settled() == (1, 1, 1)
    assert world.alarms() == set()
    assert sum(node.sent for node in world.nodes) == 1


def test_settler_is_not_ready_before_the_chain_has_answered(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """An upgrade goes on at the first `ok`, and a provider may need seconds to fail."""
    world = SettlementWorld()
    monkeypatch.setattr(world.nodes[0], "proposed_keys", lambda: asyncio.sleep(10))
    trouble = SettlerMetrics(world.settlers[0]).trouble
    world.run(5)
    assert trouble() == "starting: the chain has not answered yet"
    world.run(10)
    assert not trouble()


def test_restarted_settler_rebuilds_its_ledger(world: SettlementWorld) -> None:
    for number in range(12):
        world.venue.seal_batch()
        world.deposit(number % 4 + 1, 10_000)
        world.run(0.5)
        world.start(number % 3)
        world.run(1.5)
    world.run(40)

    assert world.is_consistent()
    assert world.venue.settled()[2] == 13
    assert world.alarms() == set()


def test_two_of_three_settlers_are_enough_to_settle(world: SettlementWorld) -> None:
    world.loops[0].kill()
    for _ in range(3):
        world.run(50)
        assert world.is_consistent()
        world.venue.seal_batch()


def test_one_of_three_settlers_cannot_settle(world: SettlementWorld) -> None:
    world.loops[0].kill()
    world.loops[1].kill()
    world.run(60)

    assert world.chain.vault.ledger.sequence == 0


def test_settler_with_an_unknown_key_keeps_its_alarm_while_no_batch_waits(
    world: SettlementWorld,
) -> None:
    world.run(60)
    right, world.signers[1] = world.signers[1], KeySigner(bytes([7]) * 32)
    world.start(1)
    world.run(5)
    assert world.alarms() == {"no_signer"}

    world.venue.seal_batch()
    world.run(120)
    assert world.venue.settled() == (2, 2, 2)
    assert world.alarms() == {"no_signer"}

    world.signers[1] = right
    world.start(1)
    world.run(5)
    assert world.alarms() == set()


def test_unresponsive_rpc_nodes_delay_settlement_without_an_alarm(world: SettlementWorld) -> None:
    for node in world.nodes:
        node.weather.silent = 0.7
    world.run(600)

    assert world.is_consistent()
    assert world.alarms() == set()
    assert all(settler.troubles["watch"] for settler in world.settlers)


def test_expensive_gas_is_reported_with_its_price_and_not_as_a_missing_answer(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refuse(*_: object) -> bytes:
        raise GasTooExpensiveError("gas costs 9 wei")

    for node in world.nodes:
        monkeypatch.setattr(node, "settle", refuse)
    troubles = set()
    for _ in range(200):
        world.run(0.5)
        troubles |= {SettlerMetrics(settler).trouble() for settler in world.settlers}

    assert troubles - {""} == {"gas costs 9 wei"}
    assert [settler.troubles["send"] for settler in world.settlers] == [0, 0, 0]

    monkeypatch.undo()
    world.run(120)

    assert world.is_consistent()
    assert [SettlerMetrics(settler).trouble() for settler in world.settlers] == ["", "", ""]


def test_single_inconsistent_rpc_response_raises_no_alarm(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    """An RPC node that is writing a block may mix the state of two blocks."""
    world.run(20)
    truth = world.nodes[0].progress
    wrong = [bytes(32)]

    async def mixed(depth: Depth) -> Progress:
        known = await truth(depth)
        return msgspec.structs.replace(known, last_batch=wrong.pop()) if wrong else known

    monkeypatch.setattr(world.nodes[0], "progress", mixed)
    raised = set()
    for _ in range(40):
        world.run(0.05)
        raised |= world.alarms()

    assert not wrong
    assert raised == set()


@pytest.mark.parametrize(
    "looks",
    [
        [ForeignBatchAlarm(2, 1), ChainError("silence"), ForeignBatchAlarm(2, 1)],
        [DissentAlarm(2, [3]), None],
    ],
)
def test_alarm_is_not_hidden_by_an_rpc_failure_or_a_settled_batch(
    world: SettlementWorld, looks: list[Exception | None]
) -> None:
    settler = world.settlers[0]
    alarm, left = looks[0], list(looks)

    async def step() -> None:
        if (outcome := left.pop(0)) is not None:
            raise outcome

    while "watch" not in settler.alarms and left:
        asyncio.run(settler._try("watch", step))

    assert str(settler.alarms.get("watch")) == str(alarm)


def test_rpc_node_that_inflates_deposits_creates_no_money(world: SettlementWorld) -> None:
    world.nodes[0].weather.lies = True
    world.deposit(3, 777)
    world.run(15)
    world.venue.seal_batch()
    world.run(60)

    assert world.is_consistent()
    totals = world.venue.ledger.totals
    assert totals.cash + totals.pending == 1_500_777
    assert "other_history" in world.alarms()


def test_overflowing_fake_deposit_raises_an_alarm_instead_of_a_crash() -> None:
    world = SettlementWorld()
    world.nodes[0].weather.lies = True
    world.deposit(1, 2**62)
    world.run(15)
    world.venue.seal_batch()
    world.run(30)

    assert world.is_consistent()
    assert "other_history" in world.alarms()


def test_settler_corrects_its_inbox_report_when_the_chain_data_changes() -> None:
    """Otherwise two settlers that disagree would block each other until the next deposit."""
    world = SettlementWorld()
    world.loops[2].kill()
    world.nodes[0].weather.lies = True
    world.deposit(1, 777)
    world.run(15)
    assert world.venue.ledger.inbox_count == 0
    world.nodes[0].weather.lies = False
    world.run(15)

    assert world.venue.ledger.inbox_count == 1


def test_deposits_to_another_vault_are_not_credited() -> None:
    """Inbox entries do not name their vault, so the settlers must check it."""
    world = SettlementWorld()
    world.venue.bound = world.venue.bound[0], b"o" * 20
    world.deposit(1, 1_000_000)
    world.run(20)

    assert world.venue.reported == {0: {}, 1: {}, 2: {}}
    assert world.alarms() == {"wrong_vault"}


def test_deposits_are_not_credited_when_the_fee_owner_differs() -> None:
    """The fee owner's first deposit would block the inbox permanently."""
    world = SettlementWorld()
    world.venue.ledger.owners[0] = b"o" * 20
    world.deposit(1, 1_000_000)
    world.run(20)

    assert world.venue.reported == {0: {}, 1: {}, 2: {}}
    assert world.alarms() == {"wrong_owner"}


def test_unknown_batches_on_chain_raise_an_alarm_before_the_exchange_creates_its_next_batch(
    world: SettlementWorld,
) -> None:
    """A thief may wait for a quiet hour and settle many batches at once."""
    world.run(40)
    for _ in range(3):
        world.steal()
        world.run(1)
    assert world.alarms() == {"foreign_batch"}

    world.venue.seal_batch()
    world.run(60)
    assert world.venue.settled() == (1, 1, 1)


def test_unknown_batch_alarm_stays_on_after_the_exchange_creates_a_batch_with_that_number(
    world: SettlementWorld,
) -> None:
    # The alarm must not change to one that blames a diverged node.
    world.run(40)
    world.steal()
    world.run(3)
    assert world.alarms() == {"foreign_batch"}
    world.venue.seal_batch()
    for _ in range(40):
        world.run(0.5)
        assert world.alarms() == {"foreign_batch"}

    assert world.venue.settled() == (1, 1, 1)


def test_unknown_batch_alarm_clears_when_a_reorg_removes_the_batch(world: SettlementWorld) -> None:
    world.run(40)
    world.steal()
    world.run(1)
    assert world.alarms() == {"foreign_batch"}
    assert world.chain.reorganise(lost=1.0) == 1
    world.venue.seal_batch()
    world.run(60)

    assert world.alarms() == set()
    assert world.is_consistent()


def test_flood_of_inbox_entries_is_processed_quickly() -> None:
    """Exit requests queue after those entries, and allow a freeze after three days."""
    world = SettlementWorld()
    for _ in range(4_000):
        world.deposit(1, 1)
    world.run(15)

    assert world.venue.ledger.inbox_count == 4_000


def test_settler_keeps_its_ledger_while_its_rpc_node_lies() -> None:
    """The settler keeps working on verified batches, and does not reread the history afterwards."""
    world = SettlementWorld()
    world.deposit(1, 1_000_000)
    world.run(6)
    world.venue.seal_batch()
    world.run(20)
    ledger = world.settlers[0].verifier.ledger
    world.nodes[0].weather.lies = True
    world.deposit(2, 777)
    world.run(15)
    world.venue.seal_batch()
    world.run(15)
    assert {alarm.name for alarm in world.settlers[0].alarms.values()} == {
        "other_history",
        "providers_differ",
    }
    assert world.settlers[0].verifier.verified
    world.nodes[0].weather.lies = False
    world.run(40)

    assert world.alarms() == set()
    assert world.settlers[0].verifier.ledger is ledger
    assert world.is_consistent()


def test_reconcile_finds_a_one_micro_usdc_difference_in_either_ledger(
    world: SettlementWorld,
) -> None:
    world.run(20)
    world.deposit(5, 1_000)
    world.venue.seal_batch()
    world.run(1)
    node, exchange, books = world.nodes[0], world.exchanges[0], world.venue.books()
    node.weather.delay_s = 0
    assert asyncio.run(reconcile_vault(node)) == []
    assert asyncio.run(reconcile_venue(node, exchange)) == []

    wrong = books.holders[1]._replace(cash=books.holders[1].cash - 1)
    exchange.false_books = VenueBooks([wrong], [])
    found = asyncio.run(reconcile_venue(node, exchange))
    assert (found[0].account, found[0].by_batches - found[0].found) == (2, 1)
    assert len(found) == 2  # and accounts are missing
    world.chain.vault.ledger.balances.change(0, 3, 1)
    (extra,) = asyncio.run(reconcile_vault(node))
    assert (extra.where, extra.account, extra.found - extra.by_batches) == ("vault", 3, 1)


def test_batch_that_settles_during_reconcile_is_not_a_difference(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    world.run(40)
    world.venue.seal_batch()
    node = world.nodes[0]
    node.weather.delay_s = 0
    read = node.batches

    async def read_slowly(first: int, last: int) -> list[Batch]:
        found = await read(first, last)
        await asyncio.to_thread(world.run, 30)  # Its event loop cannot run inside this task.
        return found

    monkeypatch.setattr(node, "batches", read_slowly)
    assert world.chain.vault.ledger.sequence == 1
    assert asyncio.run(reconcile_vault(node)) == []
    assert world.chain.vault.ledger.sequence == 2


@pytest.mark.parametrize("seed", range(12))
def test_vault_matches_the_exchange_after_random_faults(seed: int) -> None:
    """The faults are reorgs, restarts, timeouts, dropped transactions and stale responses."""
    world, chance = SettlementWorld(replicas=(3, 5)[seed % 2], seed=seed), Random(seed)
    world.run(1)
    for _ in range(40):
        action = chance.randrange(8)
        if action < 3:
            world.deposit(chance.randint(1, 6), chance.randint(1, 10**6))
        elif action == 3:
            world.chain.reorganise()
        elif action == 4:
            world.start(chance.randrange(len(world.settlers)))
        elif action == 5:
            weather = chance.choice(world.nodes).weather
            weather.silent, weather.dropped = chance.random() / 2, chance.random() / 2
            weather.behind_s = chance.choice((0.0, 2.0))
        elif len(world.venue.ledger.owners) > 1:
            world.venue.seal_batch()
        world.run(chance.random() * 3)
    for node in world.nodes:
        node.weather = type(node.weather)()
    world.run(150)

    assert world.alarms() == set()
    assert world.is_consistent()


def test_saved_ledger_is_used_only_if_the_chain_has_its_last_batch(tmp_path: Path) -> None:
    """A ledger that is damaged, or is from another vault or history, is not used."""
    world, file = SettlementWorld(), tmp_path / "ledger"
    world.deposit(1, 10**6)
    world.run(6)
    for _ in range(3):
        world.venue.seal_batch()
    world.run(30)
    node, exchange = world.nodes[0], world.exchanges[0]
    node.weather.delay_s = 0

    async def follow() -> int:
        judge, before = BatchVerifier(node, exchange, file), node.batches_read
        state = await exchange.state()
        assert state is not None
        await judge.follow(state)
        assert judge.ledger is not None
        assert judge.ledger.contents() == world.venue.ledger.contents()
        save(judge.ledger, file)
        return node.batches_read - before

    assert asyncio.run(follow()) == 3
    assert asyncio.run(follow()) == 1  # Reads only the last batch, to check it.
    file.write_bytes(file.read_bytes()[:-1])
    assert asyncio.run(follow()) == 3
    terms = msgspec.structs.replace(world.chain.terms, vault=b"o" * 20)
    assert load(terms, file) is None
    world.chain.vault.batches[-1] = msgspec.structs.replace(
        world.chain.vault.batches[-1], digest=b"?" * 32
    )
    with pytest.raises(OtherBatchAlarm):
        asyncio.run(follow())
