"""Settlers between a venue and a chain of which anything may fail: what settles, and who alarms."""

import asyncio
from pathlib import Path
from random import Random

import msgspec
import pytest

from quorumbook.cluster.settlement.alarms import DissentAlarm, ForeignBatchAlarm, OtherBatchAlarm
from quorumbook.cluster.settlement.chain.vault_chain import Batch, ChainError, Depth, Progress
from quorumbook.cluster.settlement.ledger.saved_ledger import load, save
from quorumbook.cluster.settlement.reconciling import reconcile_vault, reconcile_venue
from quorumbook.cluster.settlement.settler.batch_verifier import BatchVerifier
from quorumbook.cluster.settlement.settler.venue_client import VenueBooks
from tests.support.reference_model.settlement import SettlementWorld, begun_world


@pytest.fixture
def world() -> SettlementWorld:
    """Return three settlers with something to settle."""
    return begun_world()


def test_what_owners_bring_is_credited_and_what_was_cut_settles(world: SettlementWorld) -> None:
    """Entries reach the venue once they are final, batches the chain, and receipts the venue."""
    assert world.venue.ledger.inbox_count == 2
    world.run(20)

    assert world.is_consistent()
    assert world.venue.settled() == (1, 1, 1)
    assert world.alarms() == set()
    assert sum(node.sent for node in world.nodes) == 1


def test_a_settler_goes_on_from_nothing(world: SettlementWorld) -> None:
    """Killed at any time, each makes its ledger anew: old batches from the chain, others not."""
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


def test_two_of_three_are_enough(world: SettlementWorld) -> None:
    """With one settler gone the others sign, wait for its turn to pass, and send."""
    world.loops[0].kill()
    for _ in range(3):
        world.run(50)
        assert world.is_consistent()
        world.venue.seal_batch()


def test_one_alone_settles_nothing(world: SettlementWorld) -> None:
    """A single signature moves nothing."""
    world.loops[0].kill()
    world.loops[1].kill()
    world.run(60)

    assert world.chain.vault.ledger.sequence == 0


def test_a_slow_chain_node_delays_and_never_alarms(world: SettlementWorld) -> None:
    """Silence is no divergence: everything settles once somebody answers."""
    for node in world.nodes:
        node.weather.silent = 0.7
    world.run(600)

    assert world.is_consistent()
    assert world.alarms() == set()
    assert all(settler.troubles["watch"] for settler in world.settlers)


def test_one_wrong_answer_wakes_nobody(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A chain node that writes a block may tell of two at once; the next look shows what is so."""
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
def test_neither_silence_nor_a_batch_that_settles_hides_an_alarm(
    world: SettlementWorld, looks: list[Exception | None]
) -> None:
    """A look without an answer counts for nothing, and what replicas have signed is so."""
    settler = world.settlers[0]
    alarm, left = looks[0], list(looks)

    async def step() -> None:
        if (outcome := left.pop(0)) is not None:
            raise outcome

    while "watch" not in settler.alarms and left:
        asyncio.run(settler._try("watch", step))

    assert str(settler.alarms.get("watch")) == str(alarm)


def test_a_lying_chain_node_creates_no_money(world: SettlementWorld) -> None:
    """One settler that sees larger deposits is alone with that, and says so."""
    world.nodes[0].weather.lies = True
    world.deposit(3, 777)
    world.run(15)
    world.venue.seal_batch()
    world.run(60)

    assert world.is_consistent()
    totals = world.venue.ledger.totals
    assert totals.cash + totals.pending == 1_500_777
    assert "other_history" in world.alarms()


def test_a_lie_that_no_ledger_could_hold_ends_no_settler() -> None:
    """It is another history like any other."""
    world = SettlementWorld()
    world.nodes[0].weather.lies = True
    world.deposit(1, 2**62)
    world.run(15)
    world.venue.seal_batch()
    world.run(30)

    assert world.is_consistent()
    assert "other_history" in world.alarms()


def test_what_was_said_of_an_entry_is_corrected_once_the_chain_says_something_else() -> None:
    """Else two who saw different things would wait for one another until the next deposit."""
    world = SettlementWorld()
    world.loops[2].kill()
    world.nodes[0].weather.lies = True
    world.deposit(1, 777)
    world.run(15)
    assert world.venue.ledger.inbox_count == 0
    world.nodes[0].weather.lies = False
    world.run(15)

    assert world.venue.ledger.inbox_count == 1


def test_nobody_is_credited_what_another_vault_holds() -> None:
    """Entries do not name their vault: settlers that watch the wrong one say nothing of it."""
    world = SettlementWorld()
    world.venue.bound = world.venue.bound[0], b"o" * 20
    world.deposit(1, 1_000_000)
    world.run(20)

    assert world.venue.reported == {0: {}, 1: {}, 2: {}}
    assert world.alarms() == {"wrong_vault"}


def test_nobody_is_credited_where_the_vault_has_another_owner_of_fees() -> None:
    """Its first deposit could never be taken, nor any entry behind it."""
    world = SettlementWorld()
    world.venue.ledger.owners[0] = b"o" * 20
    world.deposit(1, 1_000_000)
    world.run(20)

    assert world.venue.reported == {0: {}, 1: {}, 2: {}}
    assert world.alarms() == {"wrong_owner"}


def test_what_the_venue_never_cut_is_told_of_before_it_cuts_again(world: SettlementWorld) -> None:
    """Whoever has stolen a quorum may wait for a quiet hour, and settle many batches at once."""
    world.run(40)
    for _ in range(3):
        world.steal()
        world.run(1)
    assert world.alarms() == {"foreign_batch"}

    world.venue.seal_batch()
    world.run(60)
    assert world.venue.settled() == (1, 1, 1)


def test_a_foreign_batch_stays_one_when_the_venue_cuts_its_own_of_that_number(
    world: SettlementWorld,
) -> None:
    """Within a minute it does: who looks then must not read that a node has diverged."""
    world.run(40)
    world.steal()
    world.run(3)
    assert world.alarms() == {"foreign_batch"}
    world.venue.seal_batch()
    for _ in range(40):
        world.run(0.5)
        assert world.alarms() == {"foreign_batch"}

    assert world.venue.settled() == (1, 1, 1)


def test_a_foreign_batch_that_the_chain_forgets_is_none(world: SettlementWorld) -> None:
    """Nor is one that a chain node has made up: what settles then is the venue's own."""
    world.run(40)
    world.steal()
    world.run(1)
    assert world.alarms() == {"foreign_batch"}
    assert world.chain.reorganise(lost=1.0) == 1
    world.venue.seal_batch()
    world.run(60)

    assert world.alarms() == set()
    assert world.is_consistent()


def test_entries_are_taken_as_fast_as_anybody_can_pay_for_them() -> None:
    """Owners who ask to leave stand behind them, and may freeze the vault after three days."""
    world = SettlementWorld()
    for _ in range(4_000):
        world.deposit(1, 1)
    world.run(15)

    assert world.venue.ledger.inbox_count == 4_000


def test_a_lie_costs_a_settler_nothing_of_what_it_knows() -> None:
    """It goes on with batches that it has judged, and reads no history again afterwards."""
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
    assert {alarm.name for alarm in world.settlers[0].alarms.values()} == {"other_history"}
    assert world.settlers[0].verifier.verified
    world.nodes[0].weather.lies = False
    world.run(40)

    assert world.alarms() == set()
    assert world.settlers[0].verifier.ledger is ledger
    assert world.is_consistent()


def test_a_missing_micro_is_found_in_either_ledger(world: SettlementWorld) -> None:
    """Reconciling names the account and both amounts; where nothing is wrong, it names nobody."""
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


def test_what_settles_while_ledgers_are_compared_is_no_difference(
    world: SettlementWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The vault goes on while its history is read: all is compared again behind the new batch."""
    world.run(40)
    world.venue.seal_batch()
    node = world.nodes[0]
    node.weather.delay_s = 0
    read = node.batches

    async def read_slowly(first: int, last: int) -> list[Batch]:
        found = await read(first, last)
        world.run(30)
        return found

    monkeypatch.setattr(node, "batches", read_slowly)
    assert world.chain.vault.ledger.sequence == 1
    assert asyncio.run(reconcile_vault(node)) == []
    assert world.chain.vault.ledger.sequence == 2


@pytest.mark.parametrize("seed", range(12))
def test_everything_at_once_comes_to_the_same(seed: int) -> None:
    """Reorganisations, kills, silence, old answers: the vault has what the venue has."""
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


def test_a_saved_ledger_is_believed_only_if_the_chain_has_its_batch(tmp_path: Path) -> None:
    """It goes on from there; damaged, of another vault or of a lost history, it is made anew."""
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
    assert asyncio.run(follow()) == 1  # Only whether it is there.
    file.write_bytes(file.read_bytes()[:-1])
    assert asyncio.run(follow()) == 3
    terms = msgspec.structs.replace(world.chain.terms, vault=b"o" * 20)
    assert load(terms, file) is None
    world.chain.vault.batches[-1] = msgspec.structs.replace(
        world.chain.vault.batches[-1], digest=b"?" * 32
    )
    with pytest.raises(OtherBatchAlarm):
        asyncio.run(follow())
