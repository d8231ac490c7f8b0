"""Limits how many commands per second an owner or an agent may send."""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import Account, owner_of
from quorumbook.node.engine.records.agent import Agent
from quorumbook.node.engine.records.restrictions import Restrictions
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.token_bucket import TOKEN, RateLimit
from quorumbook.node.engine.risk.command_kinds import (
    is_blocked_by_kill_switch,
    is_cancel,
    is_emergency_command,
    is_rate_limit_exempt,
)
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

MOST_BURST: Final = 1_000_000_000
"""In billionths of a token, this still fits into 64 bits."""


def is_over_rate_limit(
    state: State, restrictions: Restrictions | None, rate_limit: RateLimit, cost: i64
) -> bool:
    """Return whether a command costs more tokens than are available now.

    Without a restrictions record, no tokens are in use.
    """
    return (
        restrictions is not None
        and restrictions.rate_bucket.wait_ns(state.stamp_ns, rate_limit, cost) > 0
    )


def is_rate_limited(key: Key, kind: i64) -> bool:
    """Return whether a command costs tokens.

    Commands of operators, emergency commands, heartbeats and the house's answers are free. So are
    cancels by an agent or a blocked key, and commands without effect: the tokens are the owner's.
    """
    if key.role == terms.OPERATOR or is_emergency_command(kind):
        return False
    if kind >= layout.PARLAY_ACCEPT and is_rate_limit_exempt(kind):
        return False
    if key.is_stopped() and is_blocked_by_kill_switch(key, kind):
        return False
    return not is_cancel(kind) or (key.agent is None and not key.is_stopped())


def apply_rate_limit(
    state: State, kind: i64, items: i64, number: i64, result: CommandResult
) -> Code:
    """Charge a command's tokens to the account; if there are too few, `result` is the time to wait.

    Exempt commands use at most the tokens that are available.
    """
    account = state.account(number)
    if account is None:
        return Code.OK
    cost = items * cost_of(state, kind)
    restrictions = state.restrictions_of_account(payer_of(state, account))
    rate_limit = account_rate_limit(state, restrictions.rate_factor)
    if is_rate_limit_exempt(kind):
        room = max(rate_limit.burst, cost) - restrictions.rate_bucket.used_at(
            state.stamp_ns, rate_limit
        )
        cost = min(cost, max(room, 0))
    else:
        wait_ns = restrictions.rate_bucket.wait_ns(state.stamp_ns, rate_limit, cost)
        if wait_ns > 0:
            result.value = wait_ns
            return Code.RATE_EXCEEDED
    state.touch(restrictions.page)
    restrictions.rate_bucket.consume(state.stamp_ns, rate_limit, cost)
    return Code.OK


def payer_of(state: State, account: Account) -> Account:
    """Return the account whose tokens a command uses: since rules 6, that of the owner."""
    owner = owner_of(account)
    return account if owner is None or state.rules_version < since.LIMITS_BY_OWNER else owner


def account_rate_limit(state: State, factor: i64) -> RateLimit:
    """Return the rate limit of an owner with this factor.

    Its most expensive command is a quote, or what the limits say.
    """
    costs = state.limits
    quote = layout.QUOTE_LEGS * costs[limits.RATE_COST_PLACE]
    # Two at a time: for three, compiled code creates objects.
    single = max(costs[limits.RATE_COST_AMEND], costs[limits.RATE_COST_CANCEL])
    burst = min(costs[limits.RATE_BURST] * factor, MOST_BURST) * TOKEN
    return RateLimit(costs[limits.RATE_REFILL] * factor, burst, max(quote, single) * TOKEN)


def agent_rate_limit(agent: Agent) -> RateLimit:
    """Return the rate limit of an agent: a burst of one second's orders, or one quote."""
    return RateLimit(agent.rate, agent.rate * TOKEN, layout.QUOTE_LEGS * TOKEN)


def cost_of(state: State, kind: i64) -> i64:
    """Return the cost of a command, in billionths of a token."""
    if is_rate_limit_exempt(kind):
        return state.limits[limits.RATE_COST_CANCEL] * TOKEN
    if kind == layout.REDUCE or kind == layout.AMEND or kind == layout.AMEND_WITH_EXPIRY:
        return state.limits[limits.RATE_COST_AMEND] * TOKEN
    if kind == layout.ORDER_GROUP_SET or kind == layout.ORDER_GROUP_RESET:
        return state.limits[limits.RATE_COST_AMEND] * TOKEN
    return state.limits[limits.RATE_COST_PLACE] * TOKEN
