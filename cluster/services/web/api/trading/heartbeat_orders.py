"""Puts orders under the heartbeats of the caller's API key."""

from typing import TYPE_CHECKING

import msgspec

from quorumbook.client import RejectedError
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, problem_of
from quorumbook.cluster.services.web.views.meaning import OrderTerms
from quorumbook.cluster.services.web.views.order_tags import endless_expiry
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import TimeInForce

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.api.serving.operations import Call


def under_heartbeats(call: Call, order: OrderTerms) -> OrderTerms:
    """Return an order that stays only while heartbeats come. Raises Problem.

    It ends even if no heartbeat ever comes, or if they go to another web process.
    """
    force = order.time_in_force
    if order.expiry_ns or force not in {TimeInForce.GTC, TimeInForce.POST_ONLY}:
        raise invalid("heartbeat", "heartbeats are for gtc and post_only orders without expires_at")
    force = TimeInForce.GTD if force is TimeInForce.GTC else force
    expiry_ns = endless_expiry(_key(call))
    call.needs_deadline = True
    return msgspec.structs.replace(order, time_in_force=force, expiry_ns=expiry_ns)


async def require_deadline(call: Call) -> None:
    """Call `Heartbeats.require_deadline` for the caller's key. Raises ClientError, Problem."""
    await call.services.heartbeats.require_deadline(call.caller.key, call.account)


async def take_heartbeat(call: Call) -> bool:
    """Call `Heartbeats.take` for the caller's key. Raises ClientError, Problem."""
    try:
        return await call.services.heartbeats.take(_key(call), call.account)
    except RejectedError as error:
        if error.code is not Code.APPROVAL_MISSING:  # Without an approval there are no orders.
            problem = problem_of(error)
            problem.message = f"this heartbeat has not kept all your orders: {problem.message}"
            raise problem from error
    return True


def _key(call: Call) -> str:
    if not call.caller.key:
        raise Problem(403, "api_key_required", "heartbeats belong to an API key: sign with one")
    return call.caller.key
