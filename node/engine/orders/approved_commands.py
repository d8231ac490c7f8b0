"""Checks a broker's command against the approval in the slot that the command names."""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import rights
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.orders.cancel import find_order
from quorumbook.node.engine.records.agent import Approval
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.command_kinds import is_forbidden_for_agent, only_takes_out
from quorumbook.node.engine.risk.pre_trade_checks import allows_market
from quorumbook.node.engine.state.state import State


def find_approval(state: State, broker: Key, number: i64, slot: i64) -> Approval | None:
    """Return the approval that an account has given a broker in a slot."""
    account = state.account(number)
    if account is None or account.approvals is None:
        return None
    for approval in account.approvals:
        if approval.slot == slot and approval.broker is broker:
            return approval
    return None


def check_in_force(state: State, approval: Approval) -> Code:
    """Check that an approval has not ended, and that no kill switch covers it."""
    key = approval.key
    agent = key.agent
    assert agent is not None
    granter = agent.granter
    # The timers that end them may run some entries late.
    if agent.expiry_ns <= state.stamp_ns:
        return Code.APPROVAL_ENDED
    if granter is not None and 0 < granter.expiry_ns <= state.stamp_ns:
        return Code.APPROVAL_ENDED
    return Code.KEY_STOPPED if key.is_stopped() else Code.OK


def check_approved(state: State, approval: Approval, kind: i64, frame: bytes, offset: i64) -> Code:
    """Check that an approval is in force and covers a command. The handler checks the budget."""
    if only_takes_out(kind):
        return Code.OK  # Also after its end, it can cancel what it has placed.
    code = check_in_force(state, approval)
    if code is not Code.OK:
        return code
    key = approval.key
    if kind == layout.WITHDRAW_REQUEST:
        return Code.OK if approval.rights == rights.WITHDRAW else Code.AGENT_ACTION_NOT_ALLOWED
    if kind == layout.SPLIT:
        market = state.market(i32_at(frame, offset + layout.MARKET))
        assert key.agent is not None
        is_allowed = market is None or allows_market(key.agent, market)
        return Code.OK if is_allowed else Code.AGENT_MARKET_NOT_ALLOWED
    if kind == layout.AMEND_WITH_EXPIRY:
        # Otherwise it could keep another key's order in the book, outside of any budget.
        order = find_order(state, frame, offset)
        return Code.OK if order is None or order.entered_by is key else Code.AGENT_NOT_ITS_ORDER
    is_forbidden = is_forbidden_for_agent(key, kind, state.rules_version)
    return Code.AGENT_ACTION_NOT_ALLOWED if is_forbidden else Code.OK
