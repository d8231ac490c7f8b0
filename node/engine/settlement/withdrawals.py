"""Withdrawals: the money is locked with the request, and leaves or returns with the answer.

So does the fee: a request that is not paid costs nothing.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.vault_account import NOT_EXITING, accounts_of, vault_account_of
from quorumbook.node.engine.records.withdrawal import Withdrawal
from quorumbook.node.engine.risk.kill_switch import check_withdrawal_allowed
from quorumbook.node.engine.settlement.position_changes import schedule_batch
from quorumbook.node.engine.settlement.withdrawal_limits import (
    count_request,
    is_day_used_up,
    is_too_small,
    terms_in_force,
)
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def request_withdrawal(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Lock free cash for withdrawal; `result` is the id of the request."""
    account = state.account(read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF)
    amount = read_i64_le(frame, offset + layout.WITHDRAW_REQUEST_AMOUNT)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    code = check_withdrawal_allowed(state, account)
    if code is not Code.OK:
        return code
    if amount < 1 or amount > MAX_SUPPLY:
        return Code.AMOUNT_OUT_OF_RANGE
    most: i64 = state.limits[limits.WITHDRAWALS_PER_ACCOUNT]
    if count_requests(account) >= most:
        return Code.TOO_MANY_WITHDRAWALS
    if is_too_small(state, account, amount, result):
        return Code.WITHDRAWAL_TOO_SMALL
    if is_day_used_up(state, account, result):
        return Code.WITHDRAWAL_RATE_EXCEEDED
    if account.cash_free < amount:
        return Code.INSUFFICIENT_FUNDS
    count_request(state, account)
    fee = terms_in_force(state).fee
    result.value = open_withdrawal(state, account, amount - fee, fee).id
    return Code.OK


def count_requests(account: Account) -> i64:
    """Return how many requests are open besides a new one of the account.

    With a vault, all accounts of the owner count, because they share one queue.
    """
    vault_account = vault_account_of(account)
    if vault_account is None:
        return account.withdrawal_count
    count: i64 = 0
    for member in accounts_of(vault_account):
        count += member.withdrawal_count
    return count


def open_withdrawal(state: State, account: Account, amount: i64, fee: i64 = 0) -> Withdrawal:
    """Lock free cash until it is paid or returned; with a vault, the next batches pay it."""
    state.touch(account.page)
    state.touch(state.treasury_page)
    state.treasury.withdrawals += 1
    ledger.lock_withdrawal(account, amount + fee, state.treasury)
    withdrawal = Withdrawal(state.treasury.withdrawals, account, amount)
    state.registers.withdrawals.add(withdrawal)
    if fee > 0:
        state.registers.withdrawals.add_fee(withdrawal, fee)
    state.writer.withdrawal(withdrawal, terms.REQUESTED)
    if state.vault is not None:
        schedule_batch(state)
    return withdrawal


def confirm_withdrawal(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Complete a request that was paid outside the venue."""
    withdrawal = state.registers.withdrawals.get(read_i64_le(frame, offset + layout.WITHDRAW_ID))
    if withdrawal is None:
        return Code.UNKNOWN_WITHDRAWAL
    state.touch(withdrawal.account.page)
    state.touch(state.treasury_page)
    if withdrawal.fee > 0:
        collect_fee(state, withdrawal)
    ledger.pay_withdrawal(withdrawal.amount, state.treasury)
    close_withdrawal(state, withdrawal, terms.CONFIRMED)
    result.value = withdrawal.id
    return Code.OK


def collect_fee(state: State, withdrawal: Withdrawal) -> None:
    """Credit the fee of a request that is about to be paid. With a vault, its batch must know."""
    account = state.treasury.fee_account
    state.touch(state.treasury_page)
    if account is not None:
        state.touch(account.page)
    ledger.pay_withdrawal_fee(withdrawal.fee, state.treasury)
    if account is not None:
        state.writer.fees_received(account, 0, 0, withdrawal.fee)


def reject_withdrawal(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Reject a request and return its money. An exit from the vault cannot be rejected."""
    withdrawal = state.registers.withdrawals.get(read_i64_le(frame, offset + layout.WITHDRAW_ID))
    if withdrawal is None:
        return Code.UNKNOWN_WITHDRAWAL
    vault_account = vault_account_of(withdrawal.account)
    if vault_account is not None and vault_account.exit_state != NOT_EXITING:
        return Code.ACCOUNT_LEAVING
    give_back(state, withdrawal)
    result.value = withdrawal.id
    return Code.OK


def give_back(state: State, withdrawal: Withdrawal) -> None:
    """Return the money of a request to its account."""
    state.touch(withdrawal.account.page)
    state.touch(state.treasury_page)
    ledger.unlock_withdrawal(withdrawal.account, withdrawal.amount + withdrawal.fee, state.treasury)
    close_withdrawal(state, withdrawal, terms.REJECTED)


def close_withdrawal(state: State, withdrawal: Withdrawal, to: i64) -> None:
    """Delete a request and report its result."""
    state.registers.withdrawals.remove(withdrawal)
    state.writer.withdrawal(withdrawal, to)
