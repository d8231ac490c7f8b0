"""The end of an approval: its orders are cancelled, and the cash of its own subaccount returns.

Its key is not revoked, so the owner can renew it, and what it has spent still counts then.
"""

from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.records.account import Account, owner_of
from quorumbook.node.engine.records.agent import Approval
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import KEY_EXPIRY
from quorumbook.node.engine.risk.kill_switch import check_withdrawal_allowed
from quorumbook.node.engine.risk.order_purge import purge_key
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.transfers import move_cash


def end(state: State, approval: Approval) -> None:
    """End an approval now, unless it has ended before, and return its free cash."""
    key = approval.key
    if approval.ended == 0:
        agent = key.agent
        assert agent is not None
        state.touch(agent.page)
        state.touch(approval.page)
        agent.expiry_ns = min(agent.expiry_ns, state.stamp_ns)
        approval.ended = 1
        state.timers.set(KEY_EXPIRY, key.number, 0)
        state.writer.approval_changed(approval)
        if key.has_orders:
            purge_key(state, key, terms.CLOSE_BY_KEY_STOP)
    return_cash_of(state, key)


def return_cash_of(state: State, key: Key | None) -> None:
    """Return the free cash of a key's subaccount, if the key is that of an ended approval."""
    if key is not None and key.approval is not None:
        account = state.account(key.account)
        assert account is not None
        return_cash(state, account)


def return_cash(state: State, account: Account) -> None:
    """Move the free cash of an ended approval's own subaccount to its owner.

    An exit collects the cash itself, and an operator's kill switch holds it back.
    """
    approval = account.own_approval
    if approval is None or approval.ended == 0 or account.is_exiting:
        return
    if check_withdrawal_allowed(state, account) is Code.ACCOUNT_STOPPED:
        return
    owner = owner_of(account)
    assert owner is not None
    state.touch(approval.page)
    approval.returned = min(approval.returned + account.cash_free, MAX_SUPPLY)
    move_cash(state, account, owner, account.cash_free)
