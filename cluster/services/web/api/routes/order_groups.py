"""Operations on order groups, which limit how much some orders fill within 15 seconds."""

from collections.abc import Awaitable, Callable
from typing import Final, Literal

import msgspec

from quorumbook.client import Reply
from quorumbook.client.commands.order_groups import OrderGroups
from quorumbook.client.record_types.records import OrderGroupRecord
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Kind, Operations
from quorumbook.cluster.services.web.api.trading.acting import act
from quorumbook.cluster.services.web.transport.http.callers import Weight
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.cluster.services.web.views.amounts import SHARES_PLACES, Amount, shares_text
from quorumbook.cluster.services.web.views.order_views import Done, read_units
from quorumbook.config import clocks
from quorumbook.node.domain.commands import OWNER_IN_PERSON
from quorumbook.node.domain.since import APPROVALS_RESET_OWN_GROUPS
from quorumbook.node.domain.terms import OrderGroupState

operations: Final = Operations("Order groups", takes_budget_keys=True)


class GroupLimit(msgspec.Struct, forbid_unknown_fields=True):
    """How many shares the orders of a group may fill together within 15 seconds."""

    shares: Amount


class OrderGroup(msgspec.Struct, frozen=True):
    """A group with its limit, and the shares that count toward it now."""

    group: int
    state: Literal["active", "triggered"]
    shares: str
    filled: str


@operations.get("/v1/order-groups", Access.READ, for_play_money=True)
async def list_order_groups(call: Call) -> Page[OrderGroup]:
    """List the account's order groups."""
    found = await call.services.exchange.client.queries.order_groups(call.account)
    return Page([_shown(one) for one in found if one.state != OrderGroupState.DELETED])


@operations.put("/v1/order-groups/{group:int}", for_play_money=True)
async def set_order_group(call: Call, body: GroupLimit) -> Done:
    """Create an order group, or change its limit.

    An order joins it with the field `group`. The fill that reaches the limit triggers the group:
    its orders are cancelled, and it takes no new ones until it is reset.
    """
    lots = read_units("shares", body.shares, SHARES_PLACES)
    if not lots:
        raise invalid("shares", "a limit is above 0; DELETE removes a group")
    return await _send(
        call, "limit", lambda groups, number: groups.limit(number, lots, account=call.account)
    )


@operations.delete("/v1/order-groups/{group:int}", for_play_money=True)
async def delete_order_group(call: Call) -> Done:
    """Delete an order group, and cancel its orders."""
    return await _send(
        call, "delete", lambda groups, number: groups.delete(number, account=call.account)
    )


@operations.post("/v1/order-groups/{group:int}/reset", shares_answer=True, for_play_money=True)
async def reset_order_group(call: Call) -> Done:
    """Let an order group fill up to its limit again. Cancelled orders do not come back.

    Under an approval, you can reset only a group that it has made, and only until anybody else
    triggers or lowers that group.
    """
    return await _send(
        call, "reset", lambda groups, number: groups.reset(number, account=call.account)
    )


@operations.post(
    "/v1/order-groups/{group:int}/trigger",
    weight=Weight.CANCEL,
    kind=Kind.CANCEL,
    for_play_money=True,
)
async def trigger_order_group(call: Call) -> Done:
    """Cancel the orders of a group. It takes no new ones until it is reset."""
    return await _send(
        call,
        "trigger",
        lambda groups, number: groups.trigger(number, account=call.account),
        is_cancel=True,
    )


async def _send(
    call: Call,
    verb: str,
    command: Callable[[OrderGroups, int], Awaitable[Reply]],
    *,
    is_cancel: bool = False,
) -> Done:
    number = named = call.path["group"]
    if call.caller.session and number < OWNER_IN_PERSON:
        # An API key without a budget has the page's approval, and must not undo what that does.
        status = await call.services.exchange.client.queries.status(linearizable=False)
        named += OWNER_IN_PERSON if status.rules_version >= APPROVALS_RESET_OWN_GROUPS else 0
    reply = await act(
        call,
        lambda orders: command(OrderGroups(orders.sender), named),
        f"{verb} order group {number}",
        is_cancel=is_cancel,
    )
    return Done(reply.log_index)


def _shown(record: OrderGroupRecord) -> OrderGroup:
    return OrderGroup(
        record.number,
        "active" if record.state == OrderGroupState.ACTIVE else "triggered",
        shares_text(record.limit),
        shares_text(record.filled(clocks.time_ns())),
    )
