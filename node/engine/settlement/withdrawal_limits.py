"""Limits what withdrawals may cost the operator, who pays the gas for each one.

Since rules 4 a request has a minimum and may have a fee, and an owner has a number of requests a
day. The venue itself opens the withdrawals of an exit, so none of this applies to them.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.domain.withdrawal_terms import (
    FIRST_RULES,
    MOST_FEE,
    MOST_MINIMUM,
    MOST_PER_DAY,
)
from quorumbook.node.engine.records.account import Account, owner_of, subaccounts_of
from quorumbook.node.engine.records.withdrawal import WithdrawalCount, WithdrawalTerms
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

DAY_NS: Final[i64] = 86_400 * NANOSECONDS_PER_SECOND


def terms_in_force(state: State) -> WithdrawalTerms:
    """Return the terms of a new request."""
    if state.rules_version < FIRST_RULES:
        return WithdrawalTerms(0, 0, 0)
    return state.registers.withdrawals.terms


def set_withdrawal_terms(state: State, frame: bytes, offset: i64) -> Code:
    """Set the terms of later requests."""
    minimum = read_i64_le(frame, offset + layout.WITHDRAWAL_TERMS_SET_MINIMUM)
    fee = read_i64_le(frame, offset + layout.WITHDRAWAL_TERMS_SET_FEE)
    per_day = read_i64_le(frame, offset + layout.WITHDRAWAL_TERMS_SET_PER_DAY)
    if not (0 <= minimum <= MOST_MINIMUM and 0 <= fee <= MOST_FEE and 0 <= per_day <= MOST_PER_DAY):
        return Code.LIMIT_OUT_OF_RANGE
    terms = WithdrawalTerms(minimum, fee, per_day)
    state.registers.withdrawals.set_terms(terms)
    state.writer.withdrawal_terms_changed(terms)
    return Code.OK


def is_too_small(state: State, account: Account, amount: i64, result: CommandResult) -> bool:
    """Return whether an amount is too small; `result` is then the smallest one that is allowed."""
    terms = terms_in_force(state)
    least = max(terms.fee + 1, min(terms.minimum, cash_of_owner(top_account(account))))
    if amount < least:
        result.value = least
    return amount < least


def is_day_used_up(state: State, account: Account, result: CommandResult) -> bool:
    """Return whether an account's owner must wait for the next day; `result` is then the ns."""
    made = state.registers.withdrawals.requests_on(top_account(account).number, today(state))
    is_used_up = 0 < terms_in_force(state).per_day <= made
    if is_used_up:
        result.value = DAY_NS - state.stamp_ns % DAY_NS
    return is_used_up


def top_account(account: Account) -> Account:
    """Return the parent of a subaccount, or else the account itself."""
    parent = owner_of(account)
    return account if parent is None else parent


def cash_of_owner(owner: Account) -> i64:
    """Return the free and locked cash of all accounts of an owner.

    If less counted, an order or a transfer could make any amount the whole balance.
    """
    cash = owner.cash_free + owner.cash_locked
    for account in subaccounts_of(owner):
        cash += account.cash_free + account.cash_locked
    return cash


def count_request(state: State, account: Account) -> None:
    """Count a request towards its owner's daily limit, if there is one."""
    if terms_in_force(state).per_day > 0:
        withdrawals = state.registers.withdrawals
        owner = top_account(account).number
        before = withdrawals.requests_on(owner, today(state))
        withdrawals.set_count(WithdrawalCount(owner, today(state), before + 1))


def today(state: State) -> i64:
    """Return the days since 1970."""
    return state.stamp_ns // DAY_NS  # Rounds down.
