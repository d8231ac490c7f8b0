"""Reads the terms of an approval from the two commands that set one."""

from __future__ import annotations

from typing import Final

from blake3 import blake3
from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.accounts.agents import RATE_MAX
from quorumbook.node.engine.accounts.wallet_keys import key_in, owner_in
from quorumbook.node.engine.records.agent import ENTRIES, Agent
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.state import State

COMMITMENT_DOMAIN: Final = b"quorumbook approval"
EVERY_TIME_IN_FORCE: Final = 0xFFFF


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
