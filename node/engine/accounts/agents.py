"""Agents: an owner gives a key a budget. The agent may reduce it, and either may end it.

Spend counts fills, and what open orders could still cost. Counted at entry, a quote that moves
would use up the budget without buying. A sale counts at the larger of price and 1 - price, because
whoever sells at 0.01 may give away 0.99.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY, NANOSECONDS_PER_SECOND
from quorumbook.node.engine.accounts import keys
from quorumbook.node.engine.accounts.ended_approvals import end
from quorumbook.node.engine.accounts.sessions import delete_key
from quorumbook.node.engine.records.agent import ENTRIES, Agent
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.work_quotas import charge_key_replacement
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.owner_agents import (
    add_agent,
    agents_of,
    count_kept,
    drop_approval,
    first_over,
)
from quorumbook.node.engine.state.state import State

RATE_MAX: Final = 1_000_000
WINDOW_MAX_NS: Final = 366 * 24 * 3_600 * NANOSECONDS_PER_SECOND


def set_agent(state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Make a key an agent, or change its budget; `result` is the key's number."""
    number = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    start = offset + layout.AGENT_SET_PUBLIC_KEY
    public_key = frame[start : start + PUBLIC_KEY_SIZE]
    key = state.keys_by_public.get(public_key)
    wanted = read_agent(frame, offset)
    wanted.granter = granter_of(sender, key)
    code = check_agent_key(state, sender, key, number, wanted)
    if code is not Code.OK:
        return code
    if not is_sound(state, wanted):
        return Code.AGENT_TERMS_INVALID
    if state.account(number) is None:
        return Code.UNKNOWN_ACCOUNT
    if key is None:
        most: i64 = state.limits[limits.AGENTS_PER_ACCOUNT]
        if count_kept(state, agents_of(state, number)) >= most:
            return Code.TOO_MANY_AGENTS
        result.value = make_room(state, number, sender.role != terms.OPERATOR)
        if result.value > 0:
            return Code.RATE_EXCEEDED
        granted = keys.grant(state, terms.TRADER, number, public_key)
        key = state.keys[granted]
        assert key is not None
        wanted.key = granted
        wanted.spending.empty(state.stamp_ns)
        add_agent(state, key, wanted)
    else:
        change(state, key, wanted)
    state.writer.agent_changed(key, wanted)
    result.value = key.number
    return Code.OK


def granter_of(sender: Key, key: Key | None) -> Key | None:
    """Return the owner's key that granted the budget, or None if an operator did.

    The agent is blocked when that key is. If an operator changes the budget, or the agent reduces
    its own, the granting key stays the same.
    """
    if sender.role == terms.TRADER and sender.agent is None:
        return sender
    if key is None or key.agent is None:
        return None
    return key.agent.granter


def has_all_keys(state: State) -> bool:
    """Return whether the venue has reached its limit of keys."""
    most: i64 = state.limits[limits.KEYS]
    return len(state.keys_by_public) >= most


def has_key_for(state: State, account: i64) -> bool:
    """Return whether the venue has a free key for an agent, or an ended agent can give one."""
    return not has_all_keys(state) or first_over(state, agents_of(state, account)) is not None


def make_room(state: State, account: i64, charges: bool) -> i64:
    """Delete an ended agent if a new one needs its place; return 0, or the time to wait in ns."""
    agents = agents_of(state, account)
    most: i64 = state.limits[limits.AGENTS_PER_ACCOUNT]
    if len(agents) < most and not has_all_keys(state):
        return 0
    wait_ns: i64 = charge_key_replacement(state, account) if charges else 0
    if wait_ns == 0:
        delete_ended_agent(state, agents)
    return wait_ns


def delete_ended_agent(state: State, agents: list[Key]) -> None:
    """Delete the oldest of an owner's ended agents, with its sessions, to make room for another."""
    key = first_over(state, agents)
    require(key is not None, "no agent gives its place back")
    assert key is not None
    if key.approval is not None:
        end(state, key.approval)
        drop_approval(state, key.approval)
    if key.revoked == 0:
        keys.revoke(state, key)
    state.registers.agents.drop(key.number)
    agents.remove(key)
    delete_key(state, key)


def read_agent(frame: bytes, offset: i64) -> Agent:
    """Return the budget in a frame, not yet assigned to a key."""
    agent = Agent(0)
    agent.order_value = read_i64_le(frame, offset + layout.AGENT_SET_ORDER_VALUE)
    agent.spend = read_i64_le(frame, offset + layout.AGENT_SET_SPEND)
    agent.spending.window_ns = read_i64_le(frame, offset + layout.AGENT_SET_WINDOW)
    agent.exposure = read_i64_le(frame, offset + layout.AGENT_SET_EXPOSURE)
    agent.expiry_ns = read_i64_le(frame, offset + layout.AGENT_SET_EXPIRY)
    agent.rate = i32_at(frame, offset + layout.AGENT_SET_RATE)
    agent.times_in_force = i32_at(frame, offset + layout.AGENT_SET_TIMES_IN_FORCE)
    entry: i64 = 0
    while entry < ENTRIES:
        agent.allowed[entry] = i32_at(frame, offset + layout.AGENT_SET_ALLOWED + 4 * entry)
        entry += 1
    return agent


def check_agent_key(
    state: State, sender: Key, key: Key | None, account: i64, wanted: Agent
) -> Code:
    """Check that the sender may make this key an agent, or change its budget."""
    if key is None:
        if sender.agent is not None:
            return Code.AGENT_ACTION_NOT_ALLOWED
        return Code.OK if has_key_for(state, account) else Code.TOO_MANY_KEYS
    if key.revoked != 0:
        return Code.KEY_REVOKED
    agent = key.agent
    if agent is None or key.account != account or key.approval is not None:
        return Code.KEY_EXISTS
    if sender.agent is None:
        return Code.OK
    if key is not sender:
        return Code.AGENT_ACTION_NOT_ALLOWED
    return Code.OK if is_tighter(state, agent, wanted) else Code.AGENT_MAY_ONLY_TIGHTEN


def is_sound(state: State, agent: Agent) -> bool:
    """Return whether every field of a budget is in its range."""
    least = min(agent.order_value, agent.spend, agent.exposure)
    if least < 0 or max(agent.order_value, agent.spend, agent.exposure) > MAX_SUPPLY:
        return False
    window_ns = agent.spending.window_ns
    if window_ns < NANOSECONDS_PER_SECOND or window_ns > WINDOW_MAX_NS:
        return False
    if agent.rate < 1 or agent.rate > RATE_MAX:
        return False
    entry: i64 = 0
    while entry < ENTRIES:
        if agent.allowed[entry] < 0:
            return False
        entry += 1
    return agent.expiry_ns > state.stamp_ns and 0 < agent.times_in_force < 1 << 16


def is_tighter(state: State, old: Agent, new: Agent) -> bool:
    """Return whether the new budget allows nothing that the old one does not."""
    if new.order_value > old.order_value or new.spend > old.spend or new.exposure > old.exposure:
        return False
    if new.expiry_ns > old.expiry_ns or new.rate > old.rate:
        return False
    if new.spending.window_ns != old.spending.window_ns:
        return False
    if new.times_in_force & ~old.times_in_force != 0:
        return False
    if has_no_entries(old):
        return True
    if has_no_entries(new):
        return False
    entry: i64 = 0
    while entry < ENTRIES:
        if not is_within(state, new.allowed[entry], old):
            return False
        entry += 1
    return True


def has_no_entries(agent: Agent) -> bool:
    """Return whether the list of markets is empty, which allows all."""
    entry: i64 = 0
    while entry < ENTRIES:
        if agent.allowed[entry] != 0:
            return False
        entry += 1
    return True


def is_within(state: State, what: i64, old: Agent) -> bool:
    """Return whether an entry allows nothing that the old list does not."""
    market = state.market(what)
    by_event: i64 = 0 if market is None else market.event.number | layout.EVENT_ENTRY
    entry: i64 = 0
    while entry < ENTRIES:
        known = old.allowed[entry]
        if what == known or (by_event != 0 and by_event == known):
            return True
        entry += 1
    return what == 0


def change(state: State, key: Key, wanted: Agent) -> None:
    """Give a key another budget. The amount that it has spent still counts."""
    agent = key.agent
    assert agent is not None
    state.touch(agent.page)
    agent.order_value = wanted.order_value
    agent.spend = wanted.spend
    if agent.spending.window_ns != wanted.spending.window_ns:
        agent.spending.set_window(state.stamp_ns, wanted.spending.window_ns)
    agent.exposure = wanted.exposure
    agent.expiry_ns = wanted.expiry_ns
    agent.rate = wanted.rate
    agent.granter = wanted.granter
    agent.times_in_force = wanted.times_in_force
    entry: i64 = 0
    while entry < ENTRIES:
        agent.allowed[entry] = wanted.allowed[entry]
        entry += 1


def revoke_agent(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Revoke an agent's key permanently. Its orders stay. An agent may revoke itself."""
    number = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    start = offset + layout.AGENT_REVOKE_PUBLIC_KEY
    key = state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])
    if key is not None and key.revoked != 0:
        return Code.KEY_REVOKED
    if sender.agent is not None and key is not sender:
        return Code.AGENT_ACTION_NOT_ALLOWED
    if key is None or key.agent is None or key.account != number:
        return Code.UNKNOWN_AGENT
    keys.revoke(state, key)
    result.value = key.number
    return Code.OK
