"""Approvals: an owner allows a broker to trade for an account, within a budget and until a time.

An approval is an agent whose key nobody can sign for. The broker's commands are executed in its
name. As with key registrations, the leader and the audit verify the wallet's signature.

The bytes of that key are a hash with the owner's nonce. If they were known in advance, anybody
could register them first and block the approval.
"""

from typing import Final

from blake3 import blake3
from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, rights, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.accounts import accounts, agents, keys, wallet_keys
from quorumbook.node.engine.accounts.agents import RATE_MAX
from quorumbook.node.engine.accounts.ended_approvals import end
from quorumbook.node.engine.accounts.wallet_keys import key_in, owner_in
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.agent import ENTRIES, Agent, Approval
from quorumbook.node.engine.records.fields import i32_at, write_pair
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import KEY_EXPIRY
from quorumbook.node.engine.risk.kill_switch import check_withdrawal_allowed
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.owner_agents import add_agent, add_approval, agents_of, count_kept
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.transfers import move_cash

KEY_DOMAIN: Final = b"quorumbook approval key"
COMMITMENT_DOMAIN: Final = b"quorumbook approval"
EVERY_TIME_IN_FORCE: Final = 0xFFFF


def approve(state: State, frame: bytes, offset: i64) -> Code:
    """Execute an approval by an owner's wallet. The answer is an event."""
    code = check_signed(state, frame, offset)
    result = CommandResult()
    if code is Code.OK:
        wallet_keys.take_nonce(state, frame, offset)
        owner = wallet_keys.owner_in(state, frame, offset)
        assert owner is not None
        code = put(state, owner, read_signed(state, frame, offset), result)
    key: i64 = result.value if code is Code.OK else 0
    state.writer.approval_answer(key, code.value, frame, offset)
    return code


def check_signed(state: State, frame: bytes, offset: i64) -> Code:
    """Check an approval by an owner's wallet. Its nonce makes it count once."""
    if not wallet_keys.is_for_this_venue(state, frame, offset):
        return Code.DOMAIN_INVALID
    owner = wallet_keys.owner_in(state, frame, offset)
    if owner is None:
        return Code.UNKNOWN_ACCOUNT
    wanted = read_signed(state, frame, offset)
    last: i64 = 0 if owner.wallet is None else owner.wallet.nonce
    if wanted.nonce <= last:
        return Code.NONCE_USED
    if is_unsigned(frame, offset) and not has_bound(state, owner, commitment_of(frame, offset)):
        return Code.APPROVAL_NOT_ON_CHAIN
    return check(state, owner, wanted)


def has_bound(state: State, owner: Account, public_key: bytes) -> bool:
    """Return whether these are the bytes that the owner's wallet has bound last on the chain."""
    vault_account = owner.vault_account
    key = None if vault_account is None else state.key(vault_account.key)
    return key is not None and key.revoked == 0 and key.public_key == public_key


def signed_key(state: State, frame: bytes, offset: i64) -> Key | None:
    """Return the key of a wallet's approval that was executed, and not replaced since."""
    owner = wallet_keys.owner_in(state, frame, offset)
    if owner is None or not wallet_keys.is_for_this_venue(state, frame, offset):
        return None
    wanted = read_signed(state, frame, offset)
    known = in_slot(state, owner, wanted)
    return known.key if known is not None and known.nonce == wanted.nonce else None


def set_approval(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Execute an approval by a key of the owner. It ends with that key at the latest."""
    wanted = read_set(state, frame, offset)
    if wanted.rights == rights.WITHDRAW and 0 < sender.rights < rights.WITHDRAW:
        return Code.NOT_PERMITTED
    owner = state.owner(wanted.account)
    assert owner is not None  # The sender acts for the account.
    known = in_slot(state, owner, wanted)
    if known is not None and wanted.nonce <= known.nonce:
        return Code.NONCE_USED
    wanted.budget.granter = sender
    code = check(state, owner, wanted)
    return put(state, owner, wanted, result) if code is Code.OK else code


def in_slot(state: State, owner: Account, wanted: ApprovalTerms) -> Approval | None:
    """Return the approval in a slot. Each account has a slot 0; the others are the owner's."""
    for key in agents_of(state, owner.number):
        approval = key.approval
        is_same = approval is not None and approval.broker is wanted.broker
        if approval is None or not is_same or approval.slot != wanted.slot:
            continue
        if wanted.slot != 0 or key.account == wanted.account:
            return approval
    return None


def check(state: State, owner: Account, wanted: ApprovalTerms) -> Code:
    """Check that an approval can be set."""
    if state.owner(wanted.account) is not owner:
        return Code.NOT_PERMITTED
    broker = wanted.broker
    if broker is None or broker.role != terms.BROKER or broker.revoked != 0:
        return Code.UNKNOWN_BROKER
    if not is_sound(state, owner, wanted):
        return Code.AGENT_TERMS_INVALID
    known = in_slot(state, owner, wanted)
    code = check_new(state, owner, wanted) if known is None else check_same_kind(known, wanted)
    if code is not Code.OK or wanted.amount == 0:
        return code
    if owner.is_exiting:
        return Code.ACCOUNT_LEAVING
    if owner.cash_free < wanted.amount:
        return Code.INSUFFICIENT_FUNDS
    return check_withdrawal_allowed(state, owner)


def is_sound(state: State, owner: Account, wanted: ApprovalTerms) -> bool:
    """Return whether every term is in its range, and fits the others."""
    if not agents.is_sound(state, wanted.budget) or not 0 <= wanted.slot <= layout.MAX_SLOT:
        return False
    if wanted.own_account == 0:
        return wanted.amount == 0 and rights.TRADE <= wanted.rights <= rights.WITHDRAW
    if wanted.own_account != 1 or wanted.slot == 0 or wanted.account != owner.number:
        return False
    return wanted.rights == rights.TRADE and 0 <= wanted.amount <= MAX_SUPPLY


def check_same_kind(known: Approval, wanted: ApprovalTerms) -> Code:
    """Check that new terms are for the account of the approval that they replace."""
    if known.own_account != wanted.own_account:
        return Code.APPROVAL_SLOT_TAKEN
    if known.own_account == 0 and known.key.account != wanted.account:
        return Code.APPROVAL_SLOT_TAKEN
    return Code.OK


def check_new(state: State, owner: Account, wanted: ApprovalTerms) -> Code:
    """Check that there is room for another approval, and for its subaccount."""
    if public_key_of(wanted) in state.keys_by_public:
        return Code.KEY_EXISTS
    if not agents.has_key_for(state, owner.number):
        return Code.TOO_MANY_KEYS
    most: i64 = state.limits[limits.AGENTS_PER_ACCOUNT]
    if count_kept(state, agents_of(state, owner.number)) >= most:
        return Code.TOO_MANY_AGENTS
    if wanted.own_account == 0:
        return Code.OK
    return accounts.check_subaccount(state, owner, terms.NET)


def public_key_of(wanted: ApprovalTerms) -> bytes:
    """Return the bytes of a new approval's key. With the nonce, nobody can take them first."""
    broker = wanted.broker
    assert broker is not None
    out = BytesWriter()
    out.write(KEY_DOMAIN)
    out.write(broker.public_key)
    write_pair(out, wanted.account, wanted.slot)
    write_i64_le(out, wanted.nonce)
    return blake3(out.getvalue()).digest()[:PUBLIC_KEY_SIZE]


def put(state: State, owner: Account, wanted: ApprovalTerms, result: CommandResult) -> Code:
    """Set an approval that was checked. What one in the same slot has spent still counts."""
    approval = in_slot(state, owner, wanted)
    if approval is None:
        result.value = agents.make_room(state, owner.number, True)
        if result.value > 0:
            return Code.RATE_EXCEEDED
        approval = create(state, owner, wanted)
    else:
        agents.change(state, approval.key, wanted.budget)
    key = approval.key
    state.touch(approval.page)
    approval.rights = wanted.rights
    approval.nonce = wanted.nonce
    approval.ended = 0
    if wanted.amount > 0:
        account = state.account(key.account)
        assert account is not None
        move_cash(state, owner, account, wanted.amount)
        approval.deposited = min(approval.deposited + wanted.amount, MAX_SUPPLY)
    announce(state, approval)
    result.value = key.number
    return Code.OK


def create(state: State, owner: Account, wanted: ApprovalTerms) -> Approval:
    """Create an approval with its key, and its subaccount if it has one."""
    account = wanted.account
    if wanted.own_account != 0:
        account = accounts.add_subaccount(state, owner, terms.NET).number
    key = state.keys[keys.grant(state, terms.TRADER, account, public_key_of(wanted))]
    assert key is not None
    assert wanted.broker is not None
    wanted.budget.key = key.number
    wanted.budget.spending.empty(state.stamp_ns)
    add_agent(state, key, wanted.budget)
    approval = Approval(key, wanted.broker, wanted.slot, wanted.own_account)
    add_approval(state, approval)
    return approval


def announce(state: State, approval: Approval) -> None:
    """Publish an approval's new budget, and have it end on time."""
    agent = approval.key.agent
    assert agent is not None
    state.timers.set(KEY_EXPIRY, approval.key.number, agent.expiry_ns)
    state.writer.approval_changed(approval)


def named(state: State, sender: Key, frame: bytes, offset: i64) -> Approval | None:
    """Return the approval that a command names, if the sender may end it.

    A broker may end its own, and those of a broker that was stopped or revoked: the web process
    with the next key can then return the cash of their subaccounts.
    """
    key = state.key(i32_at(frame, offset + layout.APPROVAL_END_KEY))
    if key is None or key.account != i32_at(frame, offset + layout.ACCOUNT):
        return None
    approval = key.approval
    if approval is None or sender.role != terms.BROKER or approval.broker is sender:
        return approval
    return None if approval.broker.counts_for_quorum else approval


def end_approval(state: State, sender: Key, frame: bytes, offset: i64) -> Code:
    """End an approval. Ending it again returns the cash that its subaccount has by then."""
    approval = named(state, sender, frame, offset)
    if approval is None:
        return Code.APPROVAL_MISSING
    end(state, approval)
    return Code.OK


def tighten(state: State, sender: Key, frame: bytes, offset: i64) -> Code:
    """Give an approval limits that allow nothing more. Its open orders stay."""
    approval = named(state, sender, frame, offset)
    if approval is None:
        return Code.APPROVAL_MISSING
    old = approval.key.agent
    assert old is not None
    if old.expiry_ns <= state.stamp_ns:
        return Code.APPROVAL_ENDED
    new = read_budget(frame, offset + layout.APPROVAL_TIGHTEN_ORDER_VALUE)
    new.expiry_ns = read_i64_le(frame, offset + layout.APPROVAL_TIGHTEN_EXPIRY)
    new.spending.window_ns = old.spending.window_ns
    new.granter = old.granter
    if not agents.is_sound(state, new):
        return Code.AGENT_TERMS_INVALID
    if not agents.is_tighter(state, old, new):
        return Code.AGENT_MAY_ONLY_TIGHTEN
    agents.change(state, approval.key, new)
    announce(state, approval)
    return Code.OK


class ApprovalTerms:
    """What an owner wants to approve. Nothing in it is checked."""

    def __init__(self, frame: bytes, slot_at: i64) -> None:
        """Read the fields from the slot on, which both commands have."""
        shift = slot_at - layout.APPROVE_SLOT
        self.slot: i64 = i32_at(frame, slot_at)
        self.own_account: i64 = i32_at(frame, shift + layout.APPROVE_OWN_ACCOUNT)
        self.amount: i64 = read_i64_le(frame, shift + layout.APPROVE_AMOUNT)
        self.budget: Agent = read_budget(frame, shift + layout.APPROVE_ORDER_VALUE)
        self.budget.spending.window_ns = read_i64_le(frame, shift + layout.APPROVE_WINDOW)
        self.account: i64 = 0
        self.broker: Key | None = None
        self.rights: i64 = 0
        self.nonce: i64 = 0


def read_budget(frame: bytes, order_value_at: i64) -> Agent:
    """Return a budget with the largest order, the spending and the markets of a command."""
    shift = order_value_at - layout.APPROVE_ORDER_VALUE
    budget = Agent(0)
    budget.order_value = read_i64_le(frame, order_value_at)
    budget.spend = read_i64_le(frame, shift + layout.APPROVE_SPEND)
    budget.exposure = MAX_SUPPLY
    budget.rate = RATE_MAX
    budget.times_in_force = EVERY_TIME_IN_FORCE
    entry: i64 = 0
    while entry < ENTRIES:
        budget.allowed[entry] = i32_at(frame, shift + layout.APPROVE_ALLOWED + 4 * entry)
        entry += 1
    return budget


def read_signed(state: State, frame: bytes, offset: i64) -> ApprovalTerms:
    """Return the terms of a BROKER_APPROVE whose owner has an account."""
    owner = owner_in(state, frame, offset)
    assert owner is not None
    wanted = ApprovalTerms(frame, offset + layout.APPROVE_SLOT)
    account = i32_at(frame, offset + layout.REGISTER_ACCOUNT)
    wanted.account = owner.number if account == 0 else account
    wanted.broker = key_in(state, frame, offset)
    wanted.rights = i32_at(frame, offset + layout.REGISTER_RIGHTS)
    wanted.nonce = read_i64_le(frame, offset + layout.REGISTER_NONCE)
    wanted.budget.expiry_ns = read_i64_le(frame, offset + layout.REGISTER_EXPIRY)
    return wanted


def read_set(state: State, frame: bytes, offset: i64) -> ApprovalTerms:
    """Return the terms of an APPROVAL_SET."""
    wanted = ApprovalTerms(frame, offset + layout.APPROVAL_SET_SLOT)
    start = offset + layout.APPROVAL_SET_BROKER
    wanted.account = i32_at(frame, offset + layout.ACCOUNT)
    wanted.broker = state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])
    wanted.rights = i32_at(frame, offset + layout.APPROVAL_SET_RIGHTS)
    wanted.nonce = read_i64_le(frame, offset + layout.APPROVAL_SET_NONCE)
    wanted.budget.expiry_ns = read_i64_le(frame, offset + layout.APPROVAL_SET_EXPIRY)
    return wanted


def is_unsigned(frame: bytes, offset: i64) -> bool:
    """Return whether a BROKER_APPROVE has no signature, so that the chain has to confirm it."""
    signature = frame[offset + layout.REGISTER_SIGNATURE : offset + layout.APPROVE_SLOT]
    return signature == b"\x00" * len(signature)


def commitment_of(frame: bytes, offset: i64) -> bytes:
    """Return the 32 bytes that a contract wallet binds on the chain, in place of a signature."""
    hasher = blake3(COMMITMENT_DOMAIN)
    hasher.update(frame[offset + layout.REGISTER_OWNER : offset + layout.APPROVE_SIZE])
    return hasher.digest()
