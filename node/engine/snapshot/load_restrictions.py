"""Loads agents' budgets, trading limits, kill switches and rate limits."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records, terms
from quorumbook.node.engine.accounts.heartbeats import heartbeats_of
from quorumbook.node.engine.records.account import SubaccountLink
from quorumbook.node.engine.records.agent import ENTRIES, Agent, Approval
from quorumbook.node.engine.records.fields import i32_at, scope_of, subject_of
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.restrictions import Heartbeat, KillSwitch, TradingLimits
from quorumbook.node.engine.records.withdrawal import Withdrawal
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.ledger import change_exposure, change_open
from quorumbook.node.engine.state.owner_agents import add_agent, add_approval
from quorumbook.node.engine.state.state import State


def load_account_settings(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record."""
    if kind == records.KINSHIP:
        load_subaccount_link(state, value, offset)
    elif kind == records.CONDUCT:
        load_account_restrictions(state, value, offset)
    elif kind == records.WITHDRAWAL:
        load_withdrawal(state, value, offset)
    elif kind == records.AGENT:
        load_agent(state, value, offset)
    elif kind == records.APPROVAL:
        load_approval(state, value, offset)
    elif kind == records.WALLET:
        load_wallet(state, value, offset)
    elif kind == records.BOUNDS:
        load_trading_limits(state, value, offset)
    else:
        load_kill_switch(state, value, offset)


def load_subaccount_link(state: State, value: bytes, offset: i64) -> None:
    """Load a KINSHIP record."""
    account = state.account(i32_at(value, offset + records.KINSHIP_ACCOUNT))
    if account is None:
        raise SnapshotError("a record's account is missing")
    owner = i32_at(value, offset + records.KINSHIP_OWNER)
    subaccount_link = SubaccountLink(
        account, owner, i32_at(value, offset + records.KINSHIP_ORDINAL)
    )
    subaccount_link.subaccounts = i32_at(value, offset + records.KINSHIP_SUBACCOUNTS)
    subaccount_link.last_transfer = read_i64_le(value, offset + records.KINSHIP_LAST_TRANSFER)
    state.add_subaccount_link(subaccount_link)


def load_withdrawal(state: State, value: bytes, offset: i64) -> None:
    """Load a WITHDRAWAL record."""
    account = state.account(i32_at(value, offset + records.WITHDRAWAL_ACCOUNT))
    if account is None:
        raise SnapshotError("a record's account is missing")
    state.registers.withdrawals.add(
        Withdrawal(
            read_i64_le(value, offset + records.WITHDRAWAL_ID),
            account,
            read_i64_le(value, offset + records.WITHDRAWAL_AMOUNT),
        )
    )


def load_account_restrictions(state: State, value: bytes, offset: i64) -> None:
    """Load a CONDUCT record."""
    number = read_i64_le(value, offset + records.CONDUCT_NUMBER)
    subject = subject_of(number)
    if scope_of(number) == terms.SCOPE_ACCOUNT:
        account = state.account(subject)
        if account is None:
            raise SnapshotError("a conduct's account is missing")
        restrictions = state.restrictions_of_account(account)
    else:
        key = state.key(subject)
        if key is None:
            raise SnapshotError("a conduct's key is missing")
        restrictions = state.restrictions_of_key(key)
    restrictions.watermark = read_i64_le(value, offset + records.CONDUCT_WATERMARK)
    restrictions.reason = i32_at(value, offset + records.CONDUCT_REASON)
    restrictions.rate_factor = 1 + i32_at(value, offset + records.CONDUCT_EXTRA_RATE)
    if restrictions.rate_factor > 1:
        state.registers.rate_factors[subject] = restrictions.rate_factor
    restrictions.rate_bucket.owed = read_i64_le(value, offset + records.CONDUCT_OWED)
    restrictions.rate_bucket.since_ns = read_i64_le(value, offset + records.CONDUCT_OWED_SINCE)
    restrictions.quota_bucket.owed = read_i64_le(value, offset + records.CONDUCT_DRAWN)
    restrictions.quota_bucket.since_ns = read_i64_le(value, offset + records.CONDUCT_DRAWN_SINCE)


def load_agent(state: State, value: bytes, offset: i64) -> None:
    """Load an AGENT record."""
    key = state.key(i32_at(value, offset + records.AGENT_KEY))
    granter = state.key(i32_at(value, offset + records.AGENT_GRANTER))
    if key is None or state.owner(key.account) is None:
        raise SnapshotError("an agent's key or account is missing")
    if granter is None and i32_at(value, offset + records.AGENT_GRANTER) != 0:
        raise SnapshotError("the key that has granted an agent is missing")
    agent = Agent(key.number)
    agent.times_in_force = i32_at(value, offset + records.AGENT_TIMES_IN_FORCE)
    agent.order_value = read_i64_le(value, offset + records.AGENT_ORDER_VALUE)
    agent.spend = read_i64_le(value, offset + records.AGENT_SPEND)
    agent.spending.window_ns = read_i64_le(value, offset + records.AGENT_WINDOW)
    agent.exposure = read_i64_le(value, offset + records.AGENT_EXPOSURE)
    agent.expiry_ns = read_i64_le(value, offset + records.AGENT_EXPIRY)
    agent.rate = i32_at(value, offset + records.AGENT_RATE)
    agent.granter = granter
    number: i64 = 0
    while number < ENTRIES:
        agent.allowed[number] = i32_at(value, offset + records.AGENT_ALLOWED + 4 * number)
        number += 1
    agent.spending.read(value, offset + records.AGENT_NEWEST)
    add_agent(state, key, agent)


def load_approval(state: State, value: bytes, offset: i64) -> None:
    """Load an APPROVAL record."""
    key = state.key(i32_at(value, offset + records.APPROVAL_KEY))
    broker = state.key(i32_at(value, offset + records.APPROVAL_BROKER))
    if key is None or key.agent is None or broker is None:
        raise SnapshotError("an approval's budget or broker is missing")
    slot = i32_at(value, offset + records.APPROVAL_SLOT)
    approval = Approval(key, broker, slot, i32_at(value, offset + records.APPROVAL_OWN_ACCOUNT))
    approval.rights = i32_at(value, offset + records.APPROVAL_RIGHTS)
    approval.ended = i32_at(value, offset + records.APPROVAL_ENDED)
    approval.nonce = read_i64_le(value, offset + records.APPROVAL_NONCE)
    approval.deposited = read_i64_le(value, offset + records.APPROVAL_DEPOSITED)
    approval.returned = read_i64_le(value, offset + records.APPROVAL_RETURNED)
    add_approval(state, approval)


def load_wallet(state: State, value: bytes, offset: i64) -> None:
    """Load a WALLET record; the keys that it has registered join it when all is there."""
    account = state.account(read_i64_le(value, offset + records.WALLET_ACCOUNT))
    if account is None:
        raise SnapshotError("a wallet's account is missing")
    state.wallet_of(account).nonce = read_i64_le(value, offset + records.WALLET_NONCE)


def seat_keys(state: State) -> bool:
    """Add each registered key to its wallet; return whether all wallets exist."""
    for key in state.keys:
        if key is None or key.rights == 0:
            continue
        owner = state.owner(key.account)
        if owner is None or owner.wallet is None:
            return False
        owner.wallet.keys.append(key)
    return True


def load_trading_limits(state: State, value: bytes, offset: i64) -> None:
    """Load a BOUNDS record."""
    bounds = TradingLimits(read_i64_le(value, offset + records.BOUNDS_NUMBER))
    bounds.reduce_only = read_i64_le(value, offset + records.BOUNDS_REDUCE_ONLY)
    bounds.open_orders = i32_at(value, offset + records.BOUNDS_OPEN_ORDERS)
    bounds.positions = i32_at(value, offset + records.BOUNDS_POSITIONS)
    bounds.order_lots = read_i64_le(value, offset + records.BOUNDS_ORDER_LOTS)
    bounds.order_value = read_i64_le(value, offset + records.BOUNDS_ORDER_VALUE)
    bounds.position_lots = read_i64_le(value, offset + records.BOUNDS_POSITION_LOTS)
    if not state.add_trading_limits(bounds):
        raise SnapshotError("the account or market of bounds is missing")


def load_kill_switch(state: State, value: bytes, offset: i64) -> None:
    """Load a STOP record."""
    stop = KillSwitch(read_i64_le(value, offset + records.STOP_NUMBER))
    stop.reason = i32_at(value, offset + records.STOP_REASON)
    stop.by = i32_at(value, offset + records.STOP_BY)
    stop.reference = read_i64_le(value, offset + records.STOP_REFERENCE)
    stop.job = read_i64_le(value, offset + records.STOP_SWEEP)
    if not state.add_kill_switch(stop):
        raise SnapshotError("what is stopped is missing")


def load_heartbeats(state: State, number: i64, value: bytes) -> None:
    """Load an account's page of HEARTBEAT records."""
    account = state.account(number)
    if account is None:
        raise SnapshotError("a heartbeat's account is missing")
    heartbeats = heartbeats_of(state, account)
    state.pages.touch(heartbeats)
    for offset in range(0, len(value), records.HEARTBEAT_SIZE):
        beat = Heartbeat(read_i64_le(value, offset + records.HEARTBEAT_NUMBER))
        beat.due_ns = read_i64_le(value, offset + records.HEARTBEAT_DUE)
        beat.watermark = read_i64_le(value, offset + records.HEARTBEAT_WATERMARK)
        beat.job = read_i64_le(value, offset + records.HEARTBEAT_JOB)
        heartbeats.by_number[beat.number] = beat


def seat_order(state: State, order: Order, key_number: i64) -> bool:
    """Count a resting order into its position and its key; return whether the key is there."""
    key = state.key(key_number)
    order.entered_by = key
    change_open(order, order.leaves)
    if key is not None:
        key.append(order)
        change_exposure(order, order.cash_locked)
    return key is not None
