"""Opens accounts and subaccounts, credits deposits, and transfers money between them.

Also tells which key may act for which account.
"""

from typing import Final

from blake3 import blake3
from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY, NANOSECONDS_PER_SECOND
from quorumbook.node.engine.accounts.keys import grant
from quorumbook.node.engine.records.account import Account, SubaccountLink
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.kill_switch import (
    check_withdrawal_allowed as withdrawing_check_leaving,
)
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.transfers import move_cash

ADDRESS_DOMAIN: Final = b"quorumbook subaccount"
NUMBERS_AHEAD_NS: Final = 3_600 * NANOSECONDS_PER_SECOND
"""How far a transfer's number may be ahead of the log's time, or one key could use them all up."""


def acts_for(state: State, key: Key, number: i64) -> bool:
    """Return whether a key may send commands for an account that is not its own.

    Keys of brokers and operators may for any account, a trader's key for its subaccounts, an
    agent's key for none.
    """
    if key.role != terms.TRADER:
        return key.role == terms.BROKER or key.role == terms.OPERATOR
    account = state.account(number)
    if account is None or key.agent is not None:
        return False
    subaccount_link = account.subaccount_link
    return (
        subaccount_link is not None
        and subaccount_link.owner != 0
        and subaccount_link.owner == key.account
    )


def subaccount_address(owner: Account, ordinal: i64) -> bytes:
    """Return the address of an owner's subaccount, which nobody can sign for.

    The first 20 bytes of blake3("quorumbook subaccount", the owner's address, the ordinal as i64).
    """
    number: int = ordinal
    hasher = blake3(ADDRESS_DOMAIN)
    hasher.update(owner.address)
    hasher.update(number.to_bytes(8, "little"))
    return hasher.digest()[:ADDRESS_SIZE]


def open_subaccount(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Open the owner's next subaccount. The owner's keys can use it from then on."""
    word = read_i64_le(frame, offset + layout.ACCOUNT)
    mode = (word >> 32) & 0xFFFFFFFF
    owner = state.account(word & 0xFFFFFFFF)
    if owner is None:
        return Code.UNKNOWN_ACCOUNT
    code = check_subaccount(state, owner, mode)
    if code is Code.OK:
        result.value = add_subaccount(state, owner, mode).number
    return code


def check_subaccount(state: State, owner: Account, mode: i64) -> Code:
    """Check that an owner may open another subaccount."""
    # An account with an active kill switch opens no subaccounts.
    code = withdrawing_check_leaving(state, owner)
    if code is not Code.OK:
        return code
    subaccount_link = owner.subaccount_link
    ordinal: i64 = 1 if subaccount_link is None else subaccount_link.subaccounts + 1
    most: i64 = state.limits[limits.ACCOUNTS]
    if state.treasury.accounts >= most:
        return Code.TOO_MANY_ACCOUNTS
    if mode != terms.NET and mode != terms.HOLD:
        return Code.MODE_INVALID
    if subaccount_link is not None and subaccount_link.owner != 0:
        return Code.SUBACCOUNT_OF_SUBACCOUNT
    most_here: i64 = state.limits[limits.SUBACCOUNTS_PER_OWNER]
    if ordinal > most_here:
        return Code.TOO_MANY_SUBACCOUNTS
    # With a vault, anybody may already have deposited for this address.
    if subaccount_address(owner, ordinal) in state.accounts_by_address and state.vault is None:
        return Code.ACCOUNT_EXISTS
    return Code.OK


def add_subaccount(state: State, owner: Account, mode: i64) -> Account:
    """Open the owner's next subaccount, after `check_subaccount`."""
    subaccount_link = owner.subaccount_link
    if subaccount_link is None:
        subaccount_link = SubaccountLink(owner, 0, 0)
        state.add_subaccount_link(subaccount_link)
    state.touch(subaccount_link.page)
    ordinal = subaccount_link.subaccounts + 1
    subaccount_link.subaccounts = ordinal
    account = add_account(state, mode, subaccount_address(owner, ordinal))
    own = SubaccountLink(account, owner.number, ordinal)
    state.add_subaccount_link(own)
    state.writer.subaccount_opened(own)
    return account


def may_receive(state: State, key: Key, frame: bytes, offset: i64) -> bool:
    """Return whether `key` may also use the account that receives a transfer.

    A key that is restricted to one subaccount moves no money to or from the others.
    """
    to = (read_i64_le(frame, offset + layout.ACCOUNT) >> 32) & 0xFFFFFFFF
    return to == key.account or acts_for(state, key, to)


def transfer(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Move free cash between two accounts of one owner, once.

    The owner numbers its transfers in ascending order, so a repeated one is recognised by its
    number.
    """
    word = read_i64_le(frame, offset + layout.ACCOUNT)
    amount = read_i64_le(frame, offset + layout.TRANSFER_AMOUNT)
    number = read_i64_le(frame, offset + layout.TRANSFER_ID)
    to = (word >> 32) & 0xFFFFFFFF
    if not may_receive(state, key, frame, offset):
        return Code.NOT_PERMITTED
    giver = state.account(word & 0xFFFFFFFF)
    taker = state.account(to)
    if giver is None or taker is None:
        return Code.UNKNOWN_ACCOUNT
    code = withdrawing_check_leaving(state, giver)
    if code is not Code.OK:
        return code
    if amount < 1 or amount > MAX_SUPPLY:
        return Code.AMOUNT_OUT_OF_RANGE
    code = check_transfer(state, giver, taker, number)
    if code is not Code.OK:
        return code
    if giver.cash_free < amount:
        return Code.INSUFFICIENT_FUNDS
    note_transfer(state, giver, number)
    move_cash(state, giver, taker, amount, number)
    result.value = number
    return Code.OK


def check_transfer(state: State, giver: Account, taker: Account, number: i64) -> Code:
    """Check that both accounts have the same owner and that the transfer was not made before."""
    owner = state.owner(giver.number)
    if owner is None or owner is not state.owner(taker.number):
        return Code.OWNERS_DIFFER
    if number < 1 or number > state.stamp_ns + NUMBERS_AHEAD_NS:
        return Code.TRANSFER_ID_INVALID
    subaccount_link = owner.subaccount_link
    if subaccount_link is not None and number <= subaccount_link.last_transfer:
        return Code.TRANSFER_ALREADY_DONE
    if giver is taker:
        return Code.TRANSFER_TO_ITSELF
    return Code.OK


def note_transfer(state: State, giver: Account, number: i64) -> None:
    """Store the number of the owner's last transfer."""
    owner = state.owner(giver.number)
    assert owner is not None
    subaccount_link = owner.subaccount_link
    require(subaccount_link is not None, "a transfer within an owner's only account")
    assert subaccount_link is not None
    state.touch(subaccount_link.page)
    subaccount_link.last_transfer = number


def open_account(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Open an account for an address, with the key that trades for it."""
    mode = read_i64_le(frame, offset + layout.ACCOUNT_OPEN_MODE) & 0xFFFFFFFF
    start = offset + layout.ACCOUNT_OPEN_ADDRESS
    address = frame[start : start + ADDRESS_SIZE]
    start = offset + layout.ACCOUNT_OPEN_PUBLIC_KEY
    public_key = frame[start : start + PUBLIC_KEY_SIZE]
    if public_key in state.keys_by_public:
        return Code.KEY_EXISTS
    most_keys: i64 = state.limits[limits.KEYS]
    if len(state.keys_by_public) >= most_keys:
        return Code.TOO_MANY_KEYS
    if address in state.accounts_by_address:
        return Code.ACCOUNT_EXISTS
    most: i64 = state.limits[limits.ACCOUNTS]
    if state.treasury.accounts >= most:
        return Code.TOO_MANY_ACCOUNTS
    if mode != terms.NET and mode != terms.HOLD:
        return Code.MODE_INVALID
    account = add_account(state, mode, address)
    grant(state, terms.TRADER, account.number, public_key)
    result.value = account.number
    return Code.OK


def check_address(state: State, address: bytes, new_accounts: i64) -> Code:
    """Check that an address has an account, or that so many can be opened before it deposits.

    Without a vault, an account is opened together with its key, so it must exist already.
    """
    if address in state.accounts_by_address:
        return Code.OK
    if state.vault is None:
        return Code.UNKNOWN_ACCOUNT
    has_room = state.treasury.accounts + new_accounts <= state.limits[limits.ACCOUNTS]
    return Code.OK if has_room else Code.TOO_MANY_ACCOUNTS


def account_for(state: State, address: bytes) -> Account:
    """Return the account of an address; open it, without a key, if there is none."""
    return state.accounts_by_address.get(address) or add_account(state, terms.NET, address)


def add_account(state: State, mode: i64, address: bytes) -> Account:
    """Open the next account, and announce it."""
    state.touch(state.treasury_page)
    state.treasury.accounts += 1
    account = Account(state.treasury.accounts, mode, address)
    state.add_account(account)
    state.writer.account_opened(account)
    return account


def deposit(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Credit the deposit after the last one. The cursor makes a repeated deposit harmless."""
    number = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    amount = read_i64_le(frame, offset + layout.DEPOSIT_AMOUNT)
    cursor = read_i64_le(frame, offset + layout.DEPOSIT_CURSOR)
    treasury = state.treasury
    account = state.account(number)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    most: i64 = state.limits[limits.DEPOSIT_AMOUNT]
    if amount < 1 or amount > most:
        return Code.AMOUNT_OUT_OF_RANGE
    if cursor <= treasury.deposit_cursor:
        return Code.DEPOSIT_ALREADY_CREDITED
    if cursor > treasury.deposit_cursor + 1:
        return Code.DEPOSIT_GAP
    if amount > MAX_SUPPLY - treasury.deposits:
        return Code.SUPPLY_EXCEEDED
    state.touch(state.treasury_page)
    state.touch(account.page)
    treasury.deposit_cursor = cursor
    ledger.credit(account, amount, treasury)
    state.writer.deposited(account, amount, treasury)
    result.value = cursor
    return Code.OK
