"""Says which commands cancel, add risk or move money: checks treat them differently.

A new command for an account is restricted until it is listed here: it may add risk, and agents
cannot send it.
"""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.engine.records.session import Key


def is_emergency_command(kind: i64) -> bool:
    """Return whether a command activates a kill switch or takes rights from an agent."""
    return kind == layout.STOP or kind == layout.AGENT_REVOKE or limits_approval(kind)


def limits_approval(kind: i64) -> bool:
    """Return whether a command ends or tightens an approval."""
    return kind == layout.APPROVAL_END or kind == layout.APPROVAL_TIGHTEN


def is_cancel(kind: i64) -> bool:
    """Return whether a command does nothing but close orders."""
    return kind == layout.CANCEL or kind == layout.CANCEL_ALL or kind == layout.ORDER_GROUP_TRIGGER


def only_takes_out(kind: i64) -> bool:
    """Return whether a command cancels or reduces orders, which a broker may without approval."""
    return kind == layout.CANCEL or kind == layout.CANCEL_ALL or kind == layout.REDUCE


def is_rate_limit_exempt(kind: i64) -> bool:
    """Return whether a command is accepted above the rate limit.

    That is true of cancels and renewals of the dead man's switch. Without a renewal, all orders of
    the client would be cancelled. It is also true of the house's answers, which bettors cause.
    """
    if kind >= layout.PARLAY_ACCEPT:
        return kind <= layout.PARLAY_DECLINE or kind == layout.KEEP_ALIVE
    return is_cancel(kind) or kind == layout.DEADLINE_SET


def is_blocked_by_kill_switch(key: Key, kind: i64) -> bool:
    """Return whether a command has no effect because of the key's kill switch.

    An operator's blocked key may only lift its own: otherwise it could cancel the orders of
    everybody.
    """
    if key.role == terms.OPERATOR:
        return kind != layout.STOP_LIFT
    return may_add_risk(kind) or is_owner_privilege(kind)


def is_owner_privilege(kind: i64) -> bool:
    """Return whether a command moves money, or decides over others' keys or orders."""
    if kind == layout.SUBACCOUNT_OPEN or kind == layout.TRANSFER:
        return True
    if kind == layout.AGENT_REVOKE or kind == layout.DEADLINE_SET or limits_approval(kind):
        return True
    return (
        kind == layout.WITHDRAW_REQUEST or kind == layout.AGENT_SET or kind == layout.PARLAY_DECLINE
    )


def may_add_risk(kind: i64) -> bool:
    """Return whether a command may add to an account's risk. Other commands are never blocked."""
    if layout.SUBACCOUNT_OPEN <= kind <= layout.ON_DISCONNECT:
        return kind == layout.CONVERT
    if only_takes_out(kind) or kind == layout.ORDER_GROUP_TRIGGER or limits_approval(kind):
        return False
    if kind == layout.KEEP_ALIVE or kind == layout.PARLAY_DECLINE:
        return False
    return kind != layout.MERGE_SETS and kind != layout.REDEEM


def is_forbidden_for_agent(key: Key, kind: i64, rules: i64) -> bool:
    """Return whether only the owner may send a command.

    These are commands about money, complete sets and the dead man's switch, and those that lift a
    block. Whether an approval may reset an order group depends on that group.
    """
    if kind == layout.SPLIT or kind == layout.DEADLINE_SET or kind == layout.STOP_LIFT:
        return True
    if kind == layout.ORDER_GROUP_RESET:
        return key.approval is None or rules < since.APPROVALS_RESET_OWN_GROUPS
    if kind > layout.ON_DISCONNECT:
        is_bet = kind == layout.PARLAY_PLACE or kind == layout.PARLAY_CASH_OUT
        return not is_bet and kind != layout.KEEP_ALIVE
    return layout.SUBACCOUNT_OPEN <= kind <= layout.WITHDRAW_REQUEST
