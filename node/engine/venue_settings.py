"""Sets the venue's limits, fee account and rules version, by an operator's command."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import entries, limits, since
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.accounts.accounts import account_for, check_address
from quorumbook.node.engine.markets.archiving import begin_search
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.risk.rate_limits import payer_of
from quorumbook.node.engine.settlement.batch_confirmations import allows_limit
from quorumbook.node.engine.settlement.position_changes import update_backlog
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def name_fee_account(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Have fees go to an account from now on, with all that the treasury has kept of them."""
    number = read_i64_le(frame, offset + layout.FEE_ACCOUNT_NAME_ACCOUNT) & 0xFFFFFFFF
    account = state.account(number)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    state.touch(state.treasury_page)
    state.touch(account.page)
    kept = ledger.name_fee_account(account, state.treasury)
    if kept > 0:
        state.writer.fees_received(account, 0, 0, kept)
    result.value = number
    return Code.OK


def configure(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set one limit, from the next command on."""
    number = read_i64_le(frame, offset + layout.CONFIGURE_LIMIT) & 0xFFFFFFFF
    value = read_i64_le(frame, offset + layout.CONFIGURE_VALUE)
    if number >= limits.LIMIT_COUNT:
        return Code.UNKNOWN_LIMIT
    bounds = limits.LIMIT_RANGES[number]
    if value < bounds.least or value > bounds.most:
        return Code.LIMIT_OUT_OF_RANGE
    if not allows_limit(state, number, value):
        return Code.BATCH_TOO_LARGE
    state.limits[number] = value
    update_backlog(state)
    state.writer.configured(number, value)
    result.value = number
    return Code.OK


def set_late_limit(state: State, frame: bytes, offset: i64) -> Code:
    """Set the value of late fills and cancels that a node confirms by itself."""
    amount = read_i64_le(frame, offset + layout.LATE_LIMIT_SET_AMOUNT)
    if amount < 0 or amount > MAX_SUPPLY:
        return Code.AMOUNT_OUT_OF_RANGE
    state.registers.late_limit.set(amount)
    state.writer.late_limit_changed(amount)
    return Code.OK


def set_rules(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Switch to newer rules, from the next log entry on.

    The leader has made sure that every node knows them before the command entered the log.
    """
    version = read_i64_le(frame, offset + layout.RULES_SET_VERSION) & 0xFFFFFFFF
    if version > entries.NEWEST_RULES:
        state.unknown_rules = version  # This program must not go on: see `Machine`.
    if version <= state.next_rules or version > entries.NEWEST_RULES:
        return Code.RULES_INVALID
    if state.next_rules < since.ARCHIVED_MARKETS <= version:
        begin_search(state)
    state.next_rules = version
    state.writer.rules_changed(version)
    result.value = state.log_index
    return Code.OK


def set_rate_factor(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Multiply the rate limit of one owner; `result` is the owner's account."""
    start = offset + layout.RATE_SET_ADDRESS
    address = frame[start : start + ADDRESS_SIZE]
    factor = i32_at(frame, offset + layout.RATE_SET_FACTOR)
    if factor < 1 or factor > layout.MAX_RATE_FACTOR:
        return Code.LIMIT_OUT_OF_RANGE
    code = check_address(state, address, 1)
    if code is not Code.OK:
        return code
    owner = payer_of(state, account_for(state, address))
    restrictions = state.restrictions_of_account(owner)
    state.touch(restrictions.page)
    state.touch(owner.page)
    restrictions.rate_factor = factor
    state.registers.rate_factors[owner.number] = factor
    if factor == 1:
        del state.registers.rate_factors[owner.number]
    state.writer.rate_changed(owner, factor)
    result.value = owner.number
    return Code.OK
