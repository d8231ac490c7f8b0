"""Checks if a trader may send a command at all: agent's rights, rate limit, kill switches."""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.token_bucket import TOKEN
from quorumbook.node.engine.risk.command_kinds import (
    is_blocked_by_kill_switch,
    is_cancel,
    is_emergency_command,
    is_forbidden_for_agent,
    may_add_risk,
)
from quorumbook.node.engine.risk.rate_limits import (
    account_rate_limit,
    agent_rate_limit,
    apply_rate_limit,
    cost_of,
    is_over_rate_limit,
    is_rate_limited,
    payer_of,
)
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def needs_admission(state: State, key: Key) -> bool:
    """Return whether anything has to be checked; usually nothing does."""
    if key.agent is not None or key.kill_switch is not None or state.venue_stop is not None:
        return True
    return state.limits[limits.RATE_REFILL] != 0


def check_permission(
    state: State, key: Key, kind: i64, items: i64, account: i64, result: CommandResult
) -> Code:
    """Check whether `key` may send this command for an account, before the command's own terms.

    A command that enters several orders counts as that many.
    """
    if key.agent is not None:
        code = admit_agent(state, key, kind, items, result)
        if code is not Code.OK:
            return code
    if state.limits[limits.RATE_REFILL] != 0 and is_rate_limited(key, kind):
        code = apply_rate_limit(state, kind, items, account, result)
        if code is not Code.OK:
            return code
    if key.is_stopped() and is_blocked_by_kill_switch(key, kind):
        return Code.KEY_STOPPED
    if state.venue_stop is not None and may_add_risk(kind):
        return Code.VENUE_STOPPED
    return Code.OK


def preview_permission(state: State, key: Key, account: Account | None) -> Code:
    """Return whether an order of `key` for the account would be permitted now.

    No tokens are used.
    """
    if key.revoked != 0:
        return Code.KEY_REVOKED
    agent = key.agent
    if agent is not None:
        if agent.expiry_ns <= state.stamp_ns:
            return Code.AGENT_EXPIRED
        if is_over_rate_limit(state, key.restrictions, agent_rate_limit(agent), TOKEN):
            return Code.AGENT_RATE_EXCEEDED
    paced = state.limits[limits.RATE_REFILL] != 0 and is_rate_limited(key, layout.PLACE)
    restrictions = None if account is None else payer_of(state, account).restrictions
    factor: i64 = 1 if restrictions is None else restrictions.rate_factor
    if paced and is_over_rate_limit(
        state, restrictions, account_rate_limit(state, factor), cost_of(state, layout.PLACE)
    ):
        return Code.RATE_EXCEEDED
    if key.is_stopped():
        return Code.KEY_STOPPED
    return Code.OK if state.venue_stop is None else Code.VENUE_STOPPED


def admit_agent(state: State, key: Key, kind: i64, items: i64, result: CommandResult) -> Code:
    """Check that an agent is within its time, its actions and its rate, which spares cancels."""
    agent = key.agent
    assert agent is not None
    if agent.expiry_ns <= state.stamp_ns:
        return Code.AGENT_EXPIRED
    if is_forbidden_for_agent(key, kind, state.rules_version):
        return Code.AGENT_ACTION_NOT_ALLOWED
    if is_cancel(kind) or is_emergency_command(kind) or kind == layout.KEEP_ALIVE:
        return Code.OK
    cost = items * TOKEN
    rate_limit = agent_rate_limit(agent)
    restrictions = state.restrictions_of_key(key)
    wait_ns = restrictions.rate_bucket.wait_ns(state.stamp_ns, rate_limit, cost)
    if wait_ns > 0:
        result.value = wait_ns
        return Code.AGENT_RATE_EXCEEDED
    state.touch(restrictions.page)
    restrictions.rate_bucket.consume(state.stamp_ns, rate_limit, cost)
    return Code.OK
