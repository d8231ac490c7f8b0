"""Builds the next batch from what has changed since the last one.

A timer starts it. A batch that is full is sealed at once, between two fills, payouts or commands,
so one log entry may seal several. With version 3 of the vault, what is full becomes a piece, and
only the timer closes the batch.
"""

from typing import Final

from librt.strings import BytesWriter
from mypy_extensions import i64

from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import BATCH_SECONDS, BATCHES_PENDING
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.records.market import BEGUN, PRICED
from quorumbook.node.engine.records.timer import BATCH_SEAL
from quorumbook.node.engine.records.vault import FEE_HOLDER, Vault
from quorumbook.node.engine.records.vault_account import (
    IDLE,
    NOT_EXITING,
    PAID,
    PositionChange,
    VaultAccount,
    vault_account_of,
)
from quorumbook.node.engine.records.vault_batch import Batch, PayloadPage
from quorumbook.node.engine.records.withdrawal import Withdrawal
from quorumbook.node.engine.risk.kill_switch import check_withdrawal_allowed
from quorumbook.node.engine.settlement.batch_payload import (
    BYTES_OF_COUNT,
    BYTES_OF_DATE,
    by_market,
    number_of_account,
    pools_only,
    shorter,
    write_cash,
    write_fallbacks,
    write_new_dates,
    write_payouts,
    write_pools,
    write_positions,
    write_prices,
    write_withdrawals,
)
from quorumbook.node.engine.settlement.exits import (
    answer_exit_again,
    withdraw_fees,
    withdraw_if_exiting,
)
from quorumbook.node.engine.settlement.fallback_prices import fallback_prices, open_markets
from quorumbook.node.engine.settlement.gas_budget import (
    BYTES_OF_PAYMENT,
    CHANGES_GAS,
    MOST_BYTES,
    MOST_REQUESTS,
    MOST_REQUESTS_RULES_2,
    MOST_WITHDRAWALS,
    POOL_GAS,
    most_payments,
)
from quorumbook.node.engine.settlement.pieces import (
    BYTES_OF_ENTRY,
    BYTES_OF_PRICE,
    PAYMENTS_A_BATCH,
    add_piece,
    has_pieces,
)
from quorumbook.node.engine.settlement.position_changes import (
    remove_position_change,
    schedule_batch,
    update_backlog,
)
from quorumbook.node.engine.settlement.withdrawals import collect_fee, give_back, open_withdrawal
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State

NEXT_PAYOUT_NS: Final[i64] = 10 * NANOSECONDS_PER_SECOND
"""Time to the next batch when at least as many withdrawals wait as one batch can pay."""


def seal_batch_on_timer(state: State) -> None:
    """Seal the next batch, unless too many wait for the chain: then try again later."""
    vault = state.vault
    assert vault is not None
    most: i64 = state.limits[BATCHES_PENDING]
    has_room = vault.sequence - vault.final < most
    if has_pieces(state, vault):
        # Otherwise `resume_batches` sets the timer. A slow chain makes batches longer, not more.
        if has_room and vault.posted == vault.sequence and has_changes(state, vault):
            close_batch(state, vault)
    elif not has_room:
        schedule_batch(state)
    elif has_changes(state, vault):
        close_batch(state, vault)


def has_changes(state: State, vault: Vault) -> bool:
    """Return whether anything waits for the next batch."""
    changes = vault.lanes_changed + len(vault.priced) + len(vault.postponed) + len(vault.revalued)
    return changes + len(state.registers.withdrawals.open) > 0 or vault.sequence + 1 in vault.pieces


def resume_batches(state: State, vault: Vault) -> None:
    """Set the timer again if it has run out while the last batch was not posted, or not final."""
    if not has_changes(state, vault):
        return
    seconds: i64 = state.limits[BATCH_SECONDS]
    pause_ns = seconds * NANOSECONDS_PER_SECOND
    if len(state.registers.withdrawals.open) >= MOST_WITHDRAWALS:
        pause_ns = min(pause_ns, NEXT_PAYOUT_NS)
    due_ns = max(state.stamp_ns + 1, vault.batches[vault.sequence].stamp_ns + pause_ns)
    timer = state.timers.get(BATCH_SEAL, 0)
    if timer is None or timer.due_ns > due_ns:
        state.timers.set(BATCH_SEAL, 0, due_ns)


def seal_batch(state: State) -> None:
    """Seal the changes since the last batch or piece, because no more fit."""
    vault = state.vault
    assert vault is not None
    if not has_pieces(state, vault):
        close_batch(state, vault)
        return
    state.touch(vault.page)
    state.batch_due = False
    lanes = vault.lanes_changed
    payload = build_payload(state, vault, pays=False)
    require(len(payload) <= MOST_BYTES, "a piece is too large for an answer")
    add_piece(state, vault, payload, lanes)
    update_backlog(state)
    schedule_batch(state)


def close_batch(state: State, vault: Vault) -> None:
    """Build a batch of everything that came before in the log."""
    state.touch(vault.page)
    if (
        state.rules_version >= since.FULL_GAS_ESTIMATE
        and vault.gas > CHANGES_GAS
        and len(vault.beginning) > 0
    ):
        begin_pools_first(state, vault)
    state.batch_due = False
    payload = build_payload(state, vault, pays=True)
    state.timers.set(BATCH_SEAL, 0, 0)
    add_batch(state, vault, payload)
    waiting: i64 = len(state.registers.withdrawals.open)
    if waiting >= MOST_WITHDRAWALS:
        # Otherwise a long queue could delay exiting owners until anybody may freeze the vault.
        state.timers.set(BATCH_SEAL, 0, state.stamp_ns + NEXT_PAYOUT_NS)
    elif waiting > 0:
        schedule_batch(state)


def add_batch(state: State, vault: Vault, payload: bytes) -> None:
    """Add the next batch, with this payload, and publish it."""
    require(len(payload) <= MOST_BYTES, "a batch is too large for the chain")
    vault.sequence += 1
    batch = Batch(vault.sequence, state.log_index, state.stamp_ns)
    batch.inbox_cursor = vault.inbox_cursor
    batch.inbox_hash = vault.inbox_hash
    # The digest before this log entry, because the entry's own digest is not known yet.
    batch.state_digest = state.chain_digest
    batch.payload = PayloadPage(batch.sequence, payload)
    batch.payload_size = len(payload)
    state.pages.touch(batch.payload)
    vault.add_batch(batch)
    update_backlog(state)
    state.writer.batch_cut(batch)


def begin_pools_first(state: State, vault: Vault) -> None:
    """Let a batch of their own begin the pools, because all changes together are too many for one.

    A conversion may begin the pool of a wide event and change a position in each of its markets.
    """
    for first in vault.beginning:
        vault.gas -= POOL_GAS * (len(first.pool()) + 1)
    payload = pools_only(vault.beginning, state)
    mark_begun(state, vault)
    add_batch(state, vault, payload)


def mark_begun(state: State, vault: Vault) -> None:
    """Note that a batch begins the pools that were new."""
    for first in vault.beginning:
        for market in first.pool():
            pooled = market.pooled
            assert pooled is not None
            state.touch(pooled.page)
            pooled.state = BEGUN
    vault.beginning = []


def build_payload(state: State, vault: Vault, *, pays: bool) -> bytes:
    """Return the payload of all changes, and start to collect the next ones.

    It has withdrawals if it `pays`.
    """
    out = BytesWriter()
    gas = vault.gas
    postponed = vault.postponed
    fallbacks = collect_fallbacks(state, vault)
    of_fallbacks: i64 = 0
    if len(fallbacks) > 0:
        of_fallbacks = BYTES_OF_COUNT + BYTES_OF_PRICE * len(fallbacks)
    holders = collect_cash_changes(state, vault)
    changes = by_market(holders)
    write_pools(out, vault.beginning, state)
    locked = write_positions(out, changes)
    write_prices(out, vault.priced)
    write_payouts(out, changes)
    most_paid: i64 = 0
    has_fees = pays and state.registers.withdrawals.with_fee > 0
    if has_fees:
        most_paid = room_with_fees(state, vault, len(out) + of_fallbacks, len(holders))
        holders = charge_withdrawal_fees(state, vault, holders, most_paid)
    write_cash(out, holders, locked)
    for vault_account in holders:
        state.touch(vault_account.page)
        vault_account.cash += vault_account.cash_change
        vault_account.cash_change = 0
        for position_change in vault_account.changed:
            bring_up_to_date(state, vault, position_change)
        vault_account.changed = []
    delete_changes(state, vault)
    size: i64 = len(out) + BYTES_OF_DATE * len(postponed) + 2 * BYTES_OF_COUNT + of_fallbacks
    amounts: dict[int, int] = {}
    if pays:
        if not has_fees:
            most_paid = room_for_payments(state, vault, gas, size)
        amounts = pay_withdrawals(state, most_paid)
    write_withdrawals(out, amounts)
    write_new_dates(out, postponed, state, is_last=len(fallbacks) == 0)
    write_fallbacks(out, fallbacks)
    return out.getvalue()


def room_for_payments(state: State, vault: Vault, gas: i64, size: i64) -> i64:
    """Return how many vault accounts a batch can pay besides changes of so much gas and bytes."""
    if has_pieces(state, vault):
        return min(PAYMENTS_A_BATCH, (MOST_BYTES - size) // BYTES_OF_PAYMENT)  # Rounds down.
    if state.rules_version >= since.FULL_GAS_ESTIMATE:
        return most_payments(gas, size)
    return MOST_WITHDRAWALS


def room_with_fees(state: State, vault: Vault, written: i64, holders: i64) -> i64:
    """Return how many vault accounts a batch can pay if each payment also changes their cash.

    It has `written` bytes besides dates and the cash changes of `holders` accounts and of the fee
    account. A fee needs hardly any gas, because the payment changes the same storage slot.
    """
    dates: i64 = len(vault.postponed)
    size = written + BYTES_OF_ENTRY * (holders + 1) + BYTES_OF_DATE * dates + 3 * BYTES_OF_COUNT
    of_bytes = (MOST_BYTES - size) // (BYTES_OF_PAYMENT + BYTES_OF_ENTRY)  # Rounds down.
    return min(of_bytes, room_for_payments(state, vault, vault.gas, size))


def charge_withdrawal_fees(
    state: State, vault: Vault, holders: list[VaultAccount], most: i64
) -> list[VaultAccount]:
    """Move the fees of the requests that this batch will pay; return `holders` with their payers.

    Fee and payment are in one batch, so that a withdrawal of everything leaves no cash behind.
    """
    house = vault.accounts[FEE_HOLDER]
    assert house is not None
    changed: dict[int, VaultAccount] = {holder.number: holder for holder in holders}
    changed[house.number] = house
    for request in first_in_line(state, most):
        vault_account = vault_account_of(request.account)
        assert vault_account is not None
        if request.fee > 0 and may_be_paid(state, vault_account, request):
            collect_fee(state, request)
            vault_account.cash_change -= request.fee
            house.cash_change += request.fee
            changed[vault_account.number] = vault_account
    withdraw_fees(state, house)
    return [changed[number] for number in sorted(changed)]


def collect_fallbacks(state: State, vault: Vault) -> dict[int, int]:
    """Return the fallback prices that differ from the last ones in a piece, by market."""
    changed: dict[int, int] = {}
    for first in vault.revalued:
        period = vault.fallback_of(first)
        state.touch(period.page)
        period.is_due = False
        markets = open_markets(first)
        prices = fallback_prices(vault, markets)
        for place in range(len(markets)):
            fallback = vault.fallback_of(markets[place])
            if fallback.published != prices[place]:
                state.touch(fallback.page)
                fallback.published = prices[place]
                changed[fallback.market] = prices[place]
    vault.revalued = []
    return changed


def collect_cash_changes(state: State, vault: Vault) -> list[VaultAccount]:
    """Return the vault accounts with changes in ascending order, each with its cash change."""
    if vault.fees != 0:
        house = vault.accounts[FEE_HOLDER]
        assert house is not None
        house.cash_change = vault.fees
        if len(house.changed) == 0:
            vault.changed.append(house)
        withdraw_fees(state, house)
    for vault_account in vault.changed:
        for position_change in vault_account.changed:
            # The vault does not count the collateral of shorts as cash, though a position change
            # counts NO as such.
            vault_account.cash_change += position_change.value - PRICE_SCALE * shorter(
                position_change
            )
    return sorted(vault.changed, key=number_of_account)


def bring_up_to_date(state: State, vault: Vault, position_change: PositionChange) -> None:
    """Set a position change to the state that the vault will have after the batch."""
    state.touch(position_change.page)
    if position_change.before != 0:
        position_change.slot.used -= 1
    position_change.before += position_change.change
    position_change.change = 0
    position_change.value = 0
    if position_change.state == PAID:
        vault_account = position_change.vault_account
        price = position_change.market.price
        worth = (
            price * position_change.before
            if position_change.before > 0
            else (price - PRICE_SCALE) * position_change.before
        )
        state.touch(vault_account.page)
        vault_account.cash += worth
        position_change.before = 0
    position_change.state = IDLE
    if position_change.before == 0:
        remove_position_change(vault, position_change)
    else:
        position_change.slot.used += 1


def delete_changes(state: State, vault: Vault) -> None:
    """Clear the contents of the next batch."""
    mark_begun(state, vault)
    for first in vault.postponed:
        pooled = first.pooled
        assert pooled is not None
        state.touch(pooled.page)
        pooled.is_postponed = False
    for market in vault.priced:
        pooled = market.pooled
        assert pooled is not None
        state.touch(pooled.page)
        pooled.state = PRICED
    vault.changed = []
    vault.lanes_changed = 0
    vault.markets_changed = {}
    vault.pools_changed = {}
    vault.priced = []
    vault.postponed = []
    vault.fees = 0
    vault.gas = 0


def first_in_line(state: State, most: i64) -> list[Withdrawal]:
    """Return the withdrawals to pay next.

    These are all requests of the `most` vault accounts that have the oldest ones.
    """
    answered: list[Withdrawal] = []
    holders: dict[int, bool] = {}
    seen: i64 = 0
    most_seen: i64 = (
        MOST_REQUESTS_RULES_2
        if state.rules_version >= since.MORE_WITHDRAWALS_PER_BATCH
        else MOST_REQUESTS
    )
    for request in state.registers.withdrawals.open.values():
        if seen == most_seen:
            break
        seen += 1
        vault_account = vault_account_of(request.account)
        assert vault_account is not None
        if vault_account.number not in holders:
            if len(holders) >= most:
                continue
            holders[vault_account.number] = True
        answered.append(request)
    return answered


def may_be_paid(state: State, vault_account: VaultAccount, request: Withdrawal) -> bool:
    """Return whether no operator's kill switch or halt blocks a request. None blocks an exit."""
    is_exiting = vault_account.exit_state != NOT_EXITING
    return is_exiting or check_withdrawal_allowed(state, request.account) is Code.OK


def pay_withdrawals(state: State, most: i64) -> dict[int, int]:
    """Pay withdrawals of `most` vault accounts; return the amount for each.

    The money of a request that may not be paid any more is returned to its account.
    """
    amounts: dict[int, int] = {}
    requests = first_in_line(state, most)
    for request in requests:
        vault_account = vault_account_of(request.account)
        assert vault_account is not None
        if vault_account.exit_state != NOT_EXITING and request.account.cash_free > 0:
            # Cash that became free after the request. Otherwise, some might always stay in the
            # vault.
            requests.append(open_withdrawal(state, request.account, request.account.cash_free))
        if not may_be_paid(state, vault_account, request):
            give_back(state, request)
            continue
        state.touch(vault_account.page)
        state.touch(request.account.page)
        state.touch(state.treasury_page)
        ledger.pay_withdrawal(request.amount, state.treasury)
        vault_account.cash -= request.amount
        require(vault_account.cash >= 0, "the vault is to pay more than it has of an account")
        amount: i64 = amounts.get(vault_account.number, 0)
        amounts[vault_account.number] = amount + request.amount
        state.registers.withdrawals.remove(request)
        state.writer.withdrawal(request, terms.CONFIRMED)
        withdraw_if_exiting(state, request.account)
    for request in requests:  # Only now is it known what the batch leaves of each account.
        vault_account = vault_account_of(request.account)
        assert vault_account is not None
        answer_exit_again(state, vault_account)
    return amounts
