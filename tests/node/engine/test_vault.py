"""The vault's rules one by one, where a transcript would not show what is meant."""

from typing import Any

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import EntryKind, MarketState, Role, Scope
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY, PRICE_SCALE
from quorumbook.node.engine.settlement.gas_budget import LANE_GAS, LEAST_GAS_A_BYTE, MOST_BYTES
from quorumbook.node.engine.settlement.position_changes import MOST_VALUE
from quorumbook.node.engine.snapshot.checkpoint import digests
from quorumbook.node.engine.snapshot.format import NewerRulesError, SnapshotError
from quorumbook.node.engine.venue import restore
from tests.node.engine.test_snapshots import altered
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.vault import BatchSign, InboxSeen, VaultSeen
from tests.support.engine.vault_venue import REPLICAS, BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, Applied, address_of, genesis, key_of
from tests.support.reference_model.vault_contract import Entry

CASH = 10**9


def bound(accounts: int = 2, markets: int = 1, *, exclusive: bool = False, **limits: int) -> Any:
    """Return a venue with a vault, whose account 1 gets the fees and all have money."""
    venue = BoundVenue(genesis(**limits))
    for number in range(1, accounts + 1):
        venue.execute(c.AccountOpen(address_of(number), key_of(number)))
    venue.bind(address_of(1))
    for number in range(1, accounts + 1):
        venue.deposit(address_of(number), CASH)
    venue.execute(c.EventCreate(exclusive=int(exclusive)))
    for _ in range(markets):
        venue.execute(c.MarketCreate(1, 1, 0, 0))
    for number in range(1, markets + 1):
        venue.execute(c.MarketOpen(number))
    return venue


def trade(venue: BoundVenue, lots: int = 10, market: int = 1, name: int = 1) -> None:
    """Let account 1 buy YES of account 2 at one half."""
    venue.execute(c.Place(1, market, 1, 5_000, lots, name))
    venue.execute(c.Place(2, market, 3, 5_000, lots, name))


def wait(venue: BoundVenue, seconds: int = 61) -> Applied:
    """Let time pass."""
    return venue.apply_group(c.group([], venue.venue.stamp_ns + seconds * SECOND_NS))


def kinds(applied: Applied) -> list[EventType]:
    """Return what happened."""
    return [event.kind for event in applied.events]


def test_a_revoked_replica_no_longer_counts() -> None:
    """What it has said is gone, and what the others agree on is taken at once."""
    venue = bound()
    vault = venue.venue.state.vault
    entry = venue.vault.deposit(address_of(2), 5)
    venue.try_execute(InboxSeen(*entry._replace(value=bytes(32))), venue.replicas[0])
    venue.try_execute(InboxSeen(*entry), venue.replicas[1])
    venue.execute(VaultSeen(0, 0, 0), venue.replicas[0])
    venue.execute(VaultSeen(0, 0, 0), venue.replicas[2])
    assert vault.inbox_cursor == 2
    _, applied = venue.try_execute(c.KeyRevoke(REPLICAS[2]))
    assert EventType.INBOX_CONSUMED not in kinds(applied)
    _, applied = venue.try_execute(c.KeyRevoke(REPLICAS[0]))
    assert EventType.INBOX_CONSUMED in kinds(applied)
    assert list(vault.witnesses) == [venue.venue.key_by_public(REPLICAS[1]).number]


def test_a_replica_whose_stop_is_lifted_is_heard_again() -> None:
    """What it had said counts at once: its settler does not say it twice."""
    venue = bound()
    number = venue.venue.key_by_public(REPLICAS[0]).number
    entry = venue.vault.deposit(address_of(2), 5)
    venue.execute(InboxSeen(*entry), venue.replicas[0])
    venue.execute(a.Stop(0, Scope.KEY, number))
    assert venue.execute(InboxSeen(*entry), venue.replicas[1]).result == 2
    _, applied = venue.try_execute(a.StopLift(0, Scope.KEY, number))
    assert EventType.INBOX_CONSUMED in kinds(applied)


def test_who_spoke_first_does_not_show_in_an_alarm() -> None:
    """A venue restored from a snapshot does not know it, and must say what the others say."""
    venue: Any = BoundVenue(genesis())
    venue.bind(address_of(1))
    entry = venue.vault.deposit(address_of(2), 5)
    venue.execute(InboxSeen(*entry), venue.replicas[2])
    venue.execute(InboxSeen(*entry._replace(value=bytes(32))), venue.replicas[0])
    restored = restore(venue.genesis, venue.checkpoint().values.items())
    _, applied = venue.try_execute(InboxSeen(*entry._replace(account=7)), venue.replicas[1])
    restored.apply(*venue.log[-1])

    assert [event.kind for event in applied.events] == [EventType.INBOX_DISPUTED]
    assert restored.events == venue.venue.events


def test_a_conversion_s_fee_is_the_fee_owner_s_on_the_chain_too() -> None:
    """The vault's ledger, which is compared after each batch, moves it like any other fee."""
    venue = bound(markets=3, exclusive=True, conversion_fee_bps=50)
    trade(venue, 100)
    before = venue.venue.account(1).cash_free
    assert venue.execute(life.Convert(2, 1, 100, (0,))).result == -5_000
    applied = wait(venue)

    assert EventType.BATCH_CUT in kinds(applied)
    assert venue.venue.account(1).cash_free == before + 5_000


def test_a_replica_may_say_the_same_again_or_better() -> None:
    """Its last word counts, and the same word makes no second alarm."""
    venue = bound()
    vault = venue.venue.state.vault
    entry = venue.vault.deposit(address_of(2), 5)
    wrong = InboxSeen(*entry._replace(value=bytes(32)))
    venue.execute(VaultSeen(0, 0, 0), venue.replicas[2])
    venue.execute(InboxSeen(*entry), venue.replicas[0])
    for _ in range(2):
        venue.execute(wrong, venue.replicas[1])
    assert vault.disputes == 1
    assert venue.execute(InboxSeen(*entry), venue.replicas[1]).result == 3
    reply, _ = venue.try_execute(InboxSeen(*entry), venue.replicas[2])
    assert (reply.code, reply.result) == (Code.INBOX_INDEX_INVALID, 3)


@pytest.mark.parametrize(
    "change",
    [
        {"kind": EntryKind.KEY_BOUND, "account": 7},
        {"kind": EntryKind.EXIT_REQUESTED, "owner": bytes(20)},
        {"kind": EntryKind.RETURNED, "value": (1).to_bytes(32, "big")},
        {"value": (1 << 200).to_bytes(32, "big")},
        {"value": (1 << 63).to_bytes(32, "big")},
        {"value": (10**18).to_bytes(32, "big")},
        {"value": bytes(32)},
        {"owner": bytes(20)},
        {"account": 9, "owner": bytes(20)},
        {"account": 3},
    ],
)
def test_what_cannot_be_waits_though_most_say_so(change: dict[str, Any]) -> None:
    """Nothing is credited, the alarm names nobody else, and trading goes on."""
    venue = bound()
    entry = Entry(3, EntryKind.DEPOSITED, 2, address_of(2), (5).to_bytes(32, "big"), bytes(32))
    venue.execute(InboxSeen(*entry._replace(**change)), venue.replicas[0])
    _, applied = venue.try_execute(InboxSeen(*entry._replace(**change)), venue.replicas[1])
    (alarm,) = [one for one in applied.events if one.kind == EventType.INBOX_DISPUTED]
    assert alarm.body[12:16] == bytes(4)
    assert venue.venue.state.vault.inbox_cursor == 2
    trade(venue)


def test_a_deposit_for_a_subaccounts_address_is_not_the_subaccounts() -> None:
    """Anybody can send money there, which nobody can sign for; owners go on opening others."""
    venue = bound()
    side = venue.execute(a.SubaccountOpen(2)).result
    address = venue.venue.account(side).address
    venue.deposit(address, 500)
    assert venue.cash(side) == (0, 0)
    assert venue.cash(len(venue.venue.state.accounts) - 1) == (500, 0)
    twin = bound()
    to_come = twin.venue.account(twin.execute(a.SubaccountOpen(1)).result).address
    following = bound()
    following.deposit(to_come, 500)
    assert following.execute(a.SubaccountOpen(1)).code == Code.OK
    assert following.restored().checkpoint() == following.checkpoint()


def test_a_stolen_key_ends_though_its_thief_has_named_the_next_one_first() -> None:
    """Whoever binds a key wants the one before to end, also where the new one is taken."""
    venue = bound()
    stolen, fresh = b"stolen".ljust(32, b"."), b"fresh".ljust(32, b".")
    for _ in range(2):
        venue.report_entry(venue.vault.bind_key(address_of(1), stolen))
    thief = venue.open_session(stolen)
    venue.execute(c.CancelAll(1), thief)
    venue.report_entry(venue.vault.bind_key(address_of(2), fresh))
    venue.report_entry(venue.vault.bind_key(address_of(1), fresh))
    assert venue.try_execute(c.CancelAll(1), thief)[0].code == Code.UNKNOWN_SESSION


def test_conversions_are_sets_in_every_market_of_a_pool() -> None:
    """NO of all outcomes but one, and then YES of all: the vault has the same collateral."""
    venue = bound(markets=3, exclusive=True)
    for market in (1, 2, 3):
        trade(venue, 10, market, market)
    venue.execute(life.Convert(2, 1, 4, (0, 1)))
    venue.execute(life.Convert(2, 1, 4, (2,)))
    wait(venue)
    assert venue.vault.pools[1].sets == 8
    venue.execute(life.MergeOutcomes(1, 1, 10))
    wait(venue)
    assert venue.vault.pools[1].sets == -2


def test_a_pool_that_begins_late_has_the_prices_that_are_known() -> None:
    """An outcome may have lost before anybody trades in another."""
    venue = bound(markets=3, exclusive=True)
    venue.execute(life.MarketTimes(2, 0, 10**12))
    venue.execute(c.MarketClose(1))
    venue.execute(c.MarketResolve(1, 0))
    trade(venue, 10, 2)
    wait(venue)
    assert venue.vault.prices == {1: 0}
    assert venue.vault.pools[1].resolve_by == 1_000


def test_what_happens_on_time_can_fill_a_batch() -> None:
    """Then it is cut before the next thing happens."""
    venue = bound(batch_gas=1, challenge_seconds=5)
    trade(venue)
    venue.execute(c.MarketClose(1))
    venue.execute(life.Propose(1, PRICE_SCALE))
    applied = wait(venue, 6)
    assert kinds(applied).index(EventType.BATCH_CUT) < kinds(applied).index(EventType.REDEEMED)
    assert venue.vault.prices == {1: PRICE_SCALE}


def test_a_lane_is_cut_before_its_value_leaves_64_bits() -> None:
    """Money that goes round and round adds up in one market's lane, and a cut adds up lanes."""
    most_lanes = MOST_BYTES * LEAST_GAS_A_BYTE // LANE_GAS
    assert most_lanes * (MOST_VALUE + MAX_LOTS * PRICE_SCALE) + 2 * MAX_SUPPLY < 1 << 63
    venue = bound()
    trade(venue)
    vault, far = venue.venue.state.vault, MOST_VALUE
    # As if the first had lost as much here as it had won of the second in other markets.
    for holder, won in zip(vault.accounts[1:], (far, -far), strict=True):
        holder.lanes[1].value -= won
        holder.cash += won
        venue.vault.balances[0][holder.number] += won
    trade(venue, name=2)
    assert venue.vault.sequence == 1
    assert venue.cash(1) == (CASH - 100_000, 0)


def test_time_does_not_cut_while_too_much_waits_for_the_chain() -> None:
    """It comes back to it later, so nothing is forgotten."""
    venue = bound(batches_pending=1)
    trade(venue)
    wait(venue)
    trade(venue, name=2)
    wait(venue)
    assert venue.vault.sequence == 1
    venue.report()
    wait(venue)
    assert venue.vault.sequence == 2


def test_nothing_is_cut_when_nothing_is_left_to_carry() -> None:
    """A request that was rejected leaves a timer, and no batch."""
    venue = bound()
    venue.execute(a.WithdrawRequest(2, 5))
    venue.execute(a.WithdrawReject(1))
    assert EventType.BATCH_CUT not in kinds(wait(venue))


def test_a_signature_takes_the_place_of_the_same_key_or_of_a_revoked_one() -> None:
    """So a batch has no more of them than there are replicas."""
    venue = bound()
    trade(venue)
    wait(venue)
    signatures = venue.venue.state.vault.batches[1].signatures
    for session in (*venue.replicas, *venue.replicas):
        venue.execute(BatchSign(1), session)
    assert len(signatures) == 3
    venue.execute(c.KeyRevoke(REPLICAS[0]))
    venue.execute(c.KeyGrant(b"another replica".ljust(32, b"."), Role.REPLICA))
    assert venue.execute(
        BatchSign(1), venue.open_session(b"another replica".ljust(32, b"."))
    ).result
    assert len(signatures) == 3
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_only_so_many_replicas_can_be() -> None:
    """As many as a vault counts signers."""
    venue = bound()
    for number in range(29):
        venue.execute(c.KeyGrant(number.to_bytes(32, "big"), Role.REPLICA))
    assert (
        venue.try_execute(c.KeyGrant(bytes(31) + b"x", Role.REPLICA))[0].code == Code.TOO_MANY_KEYS
    )


def test_batches_that_are_final_are_forgotten_some_at_a_time() -> None:
    """However many became final at once. The last one stays, to say what is final in the log."""
    venue = bound(batch_gas=1)
    for number in range(1, 101):
        trade(venue, 1, name=number)
    vault = venue.venue.state.vault
    for session in venue.replicas[:2]:
        venue.execute(VaultSeen(100, 100, 100), session)
    assert (vault.final, vault.oldest, len(vault.batches)) == (100, 65, 36)
    venue.execute(VaultSeen(100, 100, 100), venue.replicas[0])
    assert list(vault.batches) == [100]


def test_an_owner_with_several_accounts_is_paid_once() -> None:
    """What they have of a market is one position to the vault, whichever the venue pays first."""
    venue = bound()
    side = venue.execute(a.SubaccountOpen(1)).result
    venue.execute(a.Transfer(1, side, 10**8, 1))
    for account, name in ((1, 1), (side, 2)):
        venue.execute(c.Place(account, 1, 1, 5_000, 10, name))
        venue.execute(c.Place(2, 1, 3, 5_000, 10, name))
    venue.execute(c.MarketClose(1))
    venue.execute(c.MarketResolve(1, 10_000))
    wait(venue)
    assert venue.vault.balances[0][1] == CASH + 100_000


def busy_venue() -> Any:
    """Return a venue in which everything that a vault has is there."""
    venue = bound(markets=3, exclusive=True, batch_seconds=30, sweep_items_per_group=16)
    trade(venue)
    venue.execute(a.SubaccountOpen(2))
    wait(venue)
    for session in venue.replicas[:2]:
        venue.execute(BatchSign(1), session)
        venue.execute(VaultSeen(1, 1, 0), session)
    trade(venue, 3, 2, 2)
    for market in (2, 3):
        venue.execute(c.MarketClose(market))
    venue.execute(c.MarketResolve(2, 0))
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(2, 1, 0, 0))
    venue.execute(c.MarketOpen(4))
    trade(venue, 3, 4, 4)
    venue.execute(c.Configure(0, 16))
    orders = [c.Place(1, 1, 1, 10, 1, 100 + number) for number in range(40)]
    venue.apply_commands(orders)
    venue.report_entry(venue.vault.request_exit(address_of(1)))
    venue.execute(InboxSeen(*venue.vault.deposit(address_of(2), 5)), venue.replicas[0])
    assert venue.venue.work_pending
    return venue


def test_an_altered_snapshot_of_a_vault_is_refused_or_has_another_digest() -> None:
    """Whatever a field says, and whichever page is missing: no other error, and no silence."""
    venue = busy_venue()
    pages = venue.checkpoint()
    same = digests(pages.values.items())
    assert restore(venue.genesis, pages.values.items()).tree.digests() == same
    refused = 0
    for other in altered(pages):
        if other == pages.values:
            continue
        try:
            found = restore(venue.genesis, other.items())
        except (SnapshotError, NewerRulesError):
            refused += 1
            continue
        assert found.tree.digests() != same
    assert refused > 100


def test_a_call_waits_for_the_chain_and_keeps_nothing_else_waiting() -> None:
    """Far behind it, the market is in its call again, and what is stopped elsewhere is swept."""
    venue = bound(accounts=5, markets=2, batches_pending=1, batch_gas=1, sweep_items_per_group=16)
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(2, 1, 0, 0))
    venue.execute(life.AuctionCall(3))
    for number in range(1, 41):
        venue.apply_commands([c.buy_yes(3, 3, 6_000, 1, number), c.buy_no(4, 3, 6_000, 1, number)])
    venue.execute(c.buy_yes(5, 1, 1_000, 100, 1))
    venue.execute(c.MarketOpen(3))
    while venue.venue.work_pending:
        venue.apply_records([])
    assert venue.state_of(3) == MarketState.AUCTION
    assert venue.try_execute(c.MarketOpen(3))[0].code == Code.SETTLEMENT_BEHIND
    venue.execute(a.Stop(0, 2, 5))
    assert venue.cash(5) == (1_000_000_000, 0)


def test_payouts_that_wait_for_the_chain_keep_nothing_else_waiting() -> None:
    """Another market closes, is resolved, and waits with them; no leader is kept busy."""
    venue = bound(markets=2, batches_pending=1, batch_gas=1, challenge_seconds=1)
    venue.execute(c.Place(1, 2, 1, 5_000, 10, 9))
    trade(venue)
    trade(venue, name=2)
    for market in (1, 2):
        venue.execute(c.MarketClose(market))
        venue.execute(life.Propose(market, 10_000))
        venue.apply_group(c.group([], venue.venue.stamp_ns + 2 * SECOND_NS))
    assert not venue.venue.work_pending
    assert [venue.state_of(market) for market in (1, 2)] == 2 * [MarketState.RESOLVED]
    assert not venue.queue(2)
