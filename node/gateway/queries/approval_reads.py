"""The approvals of an account, with what is used of their budgets."""

from struct import Struct
from typing import Final

from quorumbook.node.domain import rights
from quorumbook.node.engine.records.agent import ENTRIES, Approval
from quorumbook.node.engine.state.owner_agents import agents_of
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult

_APPROVED: Final = Struct("<2i32s4i4q8i4q")


def find_approvals(
    state: State, number: int, now_ns: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return the approvals of an account and of its subaccounts, after the key `cursor`."""
    owner = state.owner(number)
    if owner is None:
        return None
    listed = [
        key.approval
        for key in agents_of(state, number)
        if key.approval is not None
        and key.number > cursor
        and number in {owner.number, key.account}
    ]
    found = listed[: most_bytes // _APPROVED.size]
    after = found[-1].key.number if len(found) < len(listed) else 0
    content = b"".join(_record(one, now_ns) for one in found)
    return QueryResult(_APPROVED.size, len(found), content, after)


def _record(approval: Approval, now_ns: int) -> bytes:
    key, agent = approval.key, approval.key.agent
    assert agent is not None
    return _APPROVED.pack(
        *(key.number, key.account, approval.broker.public_key, approval.slot),
        *(approval.rights == rights.WITHDRAW, approval.own_account, agent.expiry_ns <= now_ns),
        *(agent.expiry_ns, agent.spending.window_ns, agent.order_value, agent.spend),
        *(agent.allowed[entry] for entry in range(ENTRIES)),
        *(agent.spending.total(now_ns), key.exposure + agent.offered),
        *(approval.deposited, approval.returned),
    )
