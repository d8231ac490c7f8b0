"""Finds the approvals that a caller may see, and ends them."""

from functools import partial

from quorumbook.client import RejectedError
from quorumbook.client.record_types.owner_records import ApprovalRecord
from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.node.domain.codes import Code


async def approvals_of(call: Call) -> list[ApprovalRecord]:
    """Return the approvals of the caller's account; for a key with a budget, only its own."""
    services, slot = call.services, call.caller.slot
    found = await services.exchange.client.queries.approvals(call.account)
    if slot:
        return [one for one in found if (one.slot, one.broker) == (slot, services.broker)]
    return [one for one in found if one.slot or one.account == call.account]


async def approval_in(call: Call, slot: int) -> ApprovalRecord:
    """Return the approval in a slot, if possible that of this server. Raises Problem."""
    found = [one for one in await approvals_of(call) if one.slot == slot]
    if not found:
        raise not_found("approval")
    return max(found, key=lambda one: (one.broker == call.services.broker, one.key))


async def end_slot(call: Call, slot: int) -> None:
    """End the approval in a slot, and those that replaced brokers' keys have in it."""
    exchange = call.services.exchange
    end = exchange.client.accounts.end_approval
    for one in await approvals_of(call):
        if one.slot != slot:
            continue
        try:
            await exchange.trade(partial(end, one.key, account=one.account))
        except RejectedError as error:
            if error.code is not Code.APPROVAL_MISSING:  # It belongs to a broker that still works.
                raise
