"""The agents of one owner: which exist, which belong to a key, and which can be deleted."""

from mypy_extensions import i64

from quorumbook.node.engine.records.agent import Agent, Approval
from quorumbook.node.engine.records.session import Key, Session
from quorumbook.node.engine.state.state import State


def agents_of(state: State, number: i64) -> list[Key]:
    """Return the agents of an account's owner, for all its accounts, by number."""
    owner = state.owner(number)
    if owner is None or owner.agents is None:
        return []
    return owner.agents


def add_agent(state: State, key: Key, agent: Agent) -> None:
    """Give a budget to an existing account's key that is newer than all its owner's agents."""
    agent.page = state.registers.agents.put(key.number, agent)
    key.agent = agent
    owner = state.owner(key.account)
    assert owner is not None
    if owner.agents is None:
        owner.agents = []
    owner.agents.append(key)


def add_approval(state: State, approval: Approval) -> None:
    """Index an approval whose key has its budget."""
    key = approval.key
    approval.page = state.registers.approvals.put(key.number, approval)
    key.approval = approval
    approval.broker.approval_count += 1
    account = state.account(key.account)
    assert account is not None
    if account.approvals is None:
        account.approvals = []
    account.approvals.append(approval)
    if approval.own_account != 0:
        account.own_approval = approval


def drop_approval(state: State, approval: Approval) -> None:
    """Remove an approval from every index."""
    key = approval.key
    state.registers.approvals.drop(key.number)
    key.approval = None
    approval.broker.approval_count -= 1
    account = state.account(key.account)
    assert account is not None
    assert account.approvals is not None
    account.approvals.remove(approval)
    if approval.own_account != 0:
        account.own_approval = None


def granted_by(state: State, granter: Key) -> list[Key]:
    """Return the agents that are blocked or revoked together with an owner's key."""
    granted: list[Key] = []
    for key in agents_of(state, granter.account):
        agent = key.agent
        if agent is not None and agent.granter is granter:
            granted.append(key)
    return granted


def sessions_of(agents: list[Key]) -> list[Session]:
    """Return the sessions of all these agents."""
    sessions: list[Session] = []
    for key in agents:
        sessions.extend(key.sessions)
    return sessions


def first_over(state: State, agents: list[Key]) -> Key | None:
    """Return the oldest agent whose slot can be reused, or None."""
    for key in agents:
        if has_ended(state, key):
            return key
    return None


def count_kept(state: State, agents: list[Key]) -> i64:
    """Return how many agents keep their place."""
    kept: i64 = 0
    for key in agents:
        if not has_ended(state, key):
            kept += 1
    return kept


def has_ended(state: State, key: Key) -> bool:
    """Return whether an agent has expired or is revoked, and nothing refers to its key any more.

    An open order or a kill switch refers to it: until they are gone, the key must be known. So
    must an approval whose own subaccount still has something to return.
    """
    agent = key.agent
    assert agent is not None
    if key.revoked == 0 and agent.expiry_ns > state.stamp_ns:
        return False
    approval = key.approval
    if approval is not None and approval.own_account != 0:
        account = state.account(key.account)
        assert account is not None
        if account.cash_free > 0 or account.held_count > 0:
            return False
    return not key.has_orders and key.kill_switch is None
