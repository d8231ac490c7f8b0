"""Vault rules that a scenario transcript cannot express."""

from typing import Any

import pytest

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import EntryKind, MarketState, Role, Scope
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY, PRICE_SCALE
from quorumbook.node.engine.settlement.gas_budget import LANE_GAS, LEAST_GAS_A_BYTE, MOST_BYTES
from quorumbook.node.engine.settlement.position_changes import MOST_VALUE
from quorumbook.node.engine.snapshot.encoder import digests
from quorumbook.node.engine.snapshot.format import NewerRulesError, SnapshotError
from quorumbook.node.engine.venue import restore
from tests.node.engine.test_snapshots import altered
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.vault import BatchSign, InboxSeen, VaultSeen
from tests.support.engine.vault_venue import REPLICAS, BoundVenue
from tests.support.engine.venue_driver import (
    SECOND_NS,
    SHARE,
    USDC,
    Applied,
    address_of,
    genesis,
    key_of,
)
from tests.support.reference_model.vault_contract import Entry

CASH = 10**9
VAULTS = pytest.mark.parametrize("version", [1, DEFAULT_VERSION])
"""The first vault takes batches of a limited size. The newest takes one at a time, in pieces."""


def bound(
    accounts: int = 2,
    markets: int = 1,
    *,
    exclusive: bool = False,
    rules: int = NEWEST_RULES,
    version: int = DEFAULT_VERSION,
    **limits: int,
) -> Any:
    """Return a venue with a vault and funded accounts. Account 1 receives the fees."""
    venue = BoundVenue(genesis(0, rules, **limits))
    for number in range(1, accounts + 1):
        venue.execute(c.AccountOpen(address_of(number), key_of(number)))
    venue.bind(address_of(1), version)
    for number in range(1, accounts + 1):
        venue.deposit(address_of(number), CASH)
    venue.execute(c.EventCreate(exclusive=int(exclusive)))
    for _ in range(markets):
        venue.execute(c.MarketCreate(1, 1, 0, 0))
    for number in range(1, markets + 1):
        venue.execute(c.MarketOpen(number))
    return venue


def trade(venue: BoundVenue, lots: int = 10, market: int = 1, name: int = 1) -> None:
    """Let account 1 buy YES from account 2 at 0.50."""
    venue.execute(c.Place(1, market, 1, 5_000, lots, name))
    venue.execute(c.Place(2, market, 3, 5_000, lots, name))


def fall_behind(venue: Any) -> None:
    """Trade in market 1 until orders are rejected. Each fill must seal a batch or a piece."""
    for name in range(1_000, 2_000):
        if venue.venue.state.vault.is_behind:
            return
        trade(venue, 1, name=name)
    raise AssertionError("settlement keeps up")


def wait(venue: BoundVenue, seconds: int = 61) -> Applied:
    """Let time pass."""
    return venue.run_until(venue.venue.stamp_ns + seconds * SECOND_NS)


def kinds(applied: Applied) -> list[EventType]:
    """Return the types of the emitted events."""
    return [event.kind for event in applied.events]


def test_reports_of_a_revoked_replica_no_longer_count() -> None:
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


def test_replica_reports_count_again_after_its_kill_switch_is_lifted() -> None:
    """Earlier reports count at once, because the settler does not send them again."""
    venue = bound()
    number = venue.venue.key_by_public(REPLICAS[0]).number
    entry = venue.vault.deposit(address_of(2), 5)
    venue.execute(InboxSeen(*entry), venue.replicas[0])
    venue.execute(a.Stop(0, Scope.KEY, number))
    assert venue.execute(InboxSeen(*entry), venue.replicas[1]).result == 2
    _, applied = venue.try_execute(a.StopLift(0, Scope.KEY, number))
    assert EventType.INBOX_CONSUMED in kinds(applied)


def test_inbox_dispute_event_does_not_depend_on_the_order_of_reports() -> None:
    """A snapshot does not store the order, and a restored venue must emit the same event."""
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


def test_conversion_fee_is_credited_to_the_fee_owner_in_the_vault() -> None:
    # The driver compares the venue's ledger with the vault's after each batch.
    venue = bound(markets=3, exclusive=True, conversion_fee_bps=50)
    trade(venue, 100)
    before = venue.venue.account(1).cash_free
    assert venue.execute(life.Convert(2, 1, 100, (0,))).result == -5_000
    applied = wait(venue)

    assert EventType.BATCH_CUT in kinds(applied)
    assert venue.venue.account(1).cash_free == before + 5_000


def test_replica_can_repeat_or_correct_an_inbox_report() -> None:
    """The replica's last report counts. Repeating a report does not count as a second dispute."""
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
def test_invalid_inbox_entry_is_not_applied_even_with_a_majority(change: dict[str, Any]) -> None:
    """The dispute event blames no replica, and trading continues."""
    venue = bound()
    entry = Entry(3, EntryKind.DEPOSITED, 2, address_of(2), (5).to_bytes(32, "big"), bytes(32))
    venue.execute(InboxSeen(*entry._replace(**change)), venue.replicas[0])
    _, applied = venue.try_execute(InboxSeen(*entry._replace(**change)), venue.replicas[1])
    (alarm,) = [one for one in applied.events if one.kind == EventType.INBOX_DISPUTED]
    assert alarm.body[12:16] == bytes(4)
    assert venue.venue.state.vault.inbox_cursor == 2
    trade(venue)


def test_deposit_to_a_subaccount_address_is_not_credited_to_the_subaccount() -> None:
    """Anyone can send money to such an address. That must not prevent opening subaccounts."""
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


def test_binding_a_key_revokes_the_old_one_even_if_another_account_has_the_new_one() -> None:
    """Otherwise a thief could keep a stolen key valid by binding the owner's new key first."""
    venue = bound()
    stolen, fresh = b"stolen".ljust(32, b"."), b"fresh".ljust(32, b".")
    for _ in range(2):
        venue.report_entry(venue.vault.bind_key(address_of(1), stolen))
    thief = venue.open_session(stolen)
    venue.execute(c.CancelAll(1), thief)
    venue.report_entry(venue.vault.bind_key(address_of(2), fresh))
    venue.report_entry(venue.vault.bind_key(address_of(1), fresh))
    assert venue.try_execute(c.CancelAll(1), thief)[0].code == Code.UNKNOWN_SESSION


def test_conversions_and_outcome_merges_update_the_pools_sets_in_the_vault() -> None:
    venue = bound(markets=3, exclusive=True)
    for market in (1, 2, 3):
        trade(venue, 10, market, market)
    venue.execute(life.Convert(2, 1, 4, (0, 1)))
    venue.execute(life.Convert(2, 1, 4, (2,)))
    wait(venue)
    assert venue.vault.pools[1].sets == 8
    venue.report()
    venue.execute(life.MergeOutcomes(1, 1, 10))
    wait(venue)
    assert venue.vault.pools[1].sets == -2


def test_new_pool_includes_outcomes_that_are_already_resolved() -> None:
    venue = bound(markets=3, exclusive=True)
    venue.execute(life.MarketTimes(2, 0, 10**12))
    venue.execute(c.MarketClose(1))
    venue.execute(c.MarketResolve(1, 0))
    trade(venue, 10, 2)
    wait(venue)
    assert venue.vault.prices == {1: 0}
    assert venue.vault.pools[1].resolve_by == 1_000


def test_batch_filled_by_a_timer_is_sealed_before_the_payouts() -> None:
    venue = bound(version=1, batch_gas=1, challenge_seconds=5)
    trade(venue)
    venue.execute(c.MarketClose(1))
    venue.execute(life.Propose(1, PRICE_SCALE))
    applied = wait(venue, 6)
    assert kinds(applied).index(EventType.BATCH_CUT) < kinds(applied).index(EventType.REDEEMED)
    assert venue.vault.prices == {1: PRICE_SCALE}


@VAULTS
def test_batch_is_sealed_before_a_position_change_overflows_64_bits(version: int) -> None:
    """Repeated trades add up in one position change, and sealing sums all position changes."""
    most_lanes = MOST_BYTES * LEAST_GAS_A_BYTE // LANE_GAS
    assert most_lanes * (MOST_VALUE + MAX_LOTS * PRICE_SCALE) + 2 * MAX_SUPPLY < 1 << 63
    venue = bound(version=version)
    trade(venue)
    vault, far = venue.venue.state.vault, MOST_VALUE
    # As if account 1 had lost this much here, and won it from account 2 in other markets.
    for holder, won in zip(vault.accounts[1:], (far, -far), strict=True):
        holder.lanes[1].value -= won
        holder.cash += won
        venue.vault.balances[0][holder.number] += won
    trade(venue, name=2)
    assert (venue.vault.sequence, len(venue.pieces(1))) == ((1, 0) if version == 1 else (0, 1))
    assert venue.cash(1) == (CASH - 100_000, 0)


@VAULTS
def test_timer_postpones_a_batch_while_too_many_are_pending(version: int) -> None:
    venue = bound(version=version, batches_pending=1)
    trade(venue)
    wait(venue)
    trade(venue, name=2)
    wait(venue)
    assert venue.vault.sequence == 1
    venue.report()
    wait(venue)
    assert venue.vault.sequence == 2


@VAULTS
def test_no_batch_is_sealed_without_changes(version: int) -> None:
    # A rejected withdrawal leaves the batch timer running.
    venue = bound(version=version)
    venue.execute(a.WithdrawRequest(2, USDC))
    venue.execute(a.WithdrawReject(1))
    assert EventType.BATCH_CUT not in kinds(wait(venue))


def test_batch_keeps_one_signature_per_key_and_replaces_those_of_revoked_keys() -> None:
    """A batch therefore never has more signatures than there are replicas."""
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


def test_replica_keys_are_limited_to_the_vaults_32_signers() -> None:
    venue = bound()
    for number in range(29):
        venue.execute(c.KeyGrant(number.to_bytes(32, "big"), Role.REPLICA))
    assert (
        venue.try_execute(c.KeyGrant(bytes(31) + b"x", Role.REPLICA))[0].code == Code.TOO_MANY_KEYS
    )


def test_finalized_settlement_batches_are_deleted_incrementally() -> None:
    """The last final batch is kept, because it records how much of the log is final."""
    venue = bound(batch_seconds=1)
    for number in range(1, 101):
        trade(venue, 1, name=number)
        wait(venue, 1)
        for session in venue.replicas[:2]:
            venue.execute(VaultSeen(number, 0, 0), session)
    vault = venue.venue.state.vault
    for session in venue.replicas[:2]:
        venue.execute(VaultSeen(100, 100, 100), session)
    assert (vault.final, vault.oldest, len(vault.batches)) == (100, 65, 36)
    venue.execute(VaultSeen(100, 100, 100), venue.replicas[0])
    assert list(vault.batches) == [100]


def test_owner_with_subaccounts_is_paid_once_per_market() -> None:
    """The vault sees one position for all of an owner's accounts."""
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
    """Return a venue with every kind of vault record."""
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


def test_altered_vault_snapshot_is_refused_or_has_a_different_digest() -> None:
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
        except SnapshotError, NewerRulesError:
            refused += 1
            continue
        assert found.tree.digests() != same
    assert refused > 100


@VAULTS
def test_auction_blocked_by_pending_batches_does_not_block_other_jobs(version: int) -> None:
    venue = bound(
        version=version,
        accounts=5,
        markets=2,
        batches_pending=1,
        batch_gas=1,
        sweep_items_per_group=16,
    )
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(2, 1, 0, 0))
    venue.execute(life.AuctionCall(3))
    numbers = range(1, 41 if version == 1 else 601)  # 512 pieces fill twice the limit.
    venue.apply_commands(c.buy_yes(3, 3, 6_000, SHARE, number) for number in numbers)
    venue.apply_commands(c.buy_no(4, 3, 6_000, SHARE, number) for number in numbers)
    venue.execute(c.buy_yes(5, 1, 1_000, 100, 1))
    venue.execute(c.MarketOpen(3))
    while venue.venue.work_pending:
        venue.apply_records([])
    assert venue.state_of(3) == MarketState.AUCTION
    assert venue.try_execute(c.MarketOpen(3))[0].code == Code.SETTLEMENT_BEHIND
    venue.execute(a.Stop(0, 2, 5))
    assert venue.cash(5) == (1_000_000_000, 0)


@VAULTS
def test_payouts_blocked_by_pending_batches_do_not_block_other_jobs(version: int) -> None:
    venue = bound(version=version, markets=2, batches_pending=2, batch_gas=1, challenge_seconds=1)
    venue.execute(c.Place(1, 2, 1, 5_000, 10, 9))
    fall_behind(venue)
    venue.execute(c.Configure(Limit.BATCHES_PENDING, 1))  # Payouts stop at twice the limit.
    for market in (1, 2):
        venue.execute(c.MarketClose(market))
        venue.execute(life.Propose(market, 10_000))
        venue.apply_group(c.group([], venue.venue.stamp_ns + 2 * SECOND_NS))
    assert not venue.venue.work_pending
    assert [venue.state_of(market) for market in (1, 2)] == 2 * [MarketState.RESOLVED]
    assert not venue.queue(2)
    assert any(venue.shares(1, 1))
