"""Puts orders under the heartbeats of the caller's API key."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec

from quorumbook.cluster.catalogue.store import now_ms
from quorumbook.cluster.web.heartbeats import FIRST_RULES, expiry_after
from quorumbook.cluster.web.http.problems import Problem, invalid
from quorumbook.cluster.web.views.meaning import OrderTerms
from quorumbook.node.domain.terms import TimeInForce

if TYPE_CHECKING:
    from quorumbook.cluster.web.serving.operations import Call


def under_heartbeats(call: Call, order: OrderTerms) -> OrderTerms:
    """Return an order with a near expiry, which heartbeats renew. Raises Problem.

    So it ends even if no heartbeat ever comes, or if they go to another web process.
    """
    force = order.time_in_force
    if order.expiry_ns or force not in {TimeInForce.GTC, TimeInForce.POST_ONLY}:
        raise invalid("heartbeat", "heartbeats are for gtc and post_only orders without expires_at")
    force = TimeInForce.GTD if force is TimeInForce.GTC else force
    expiry_ns = expiry_after(_key(call), now_ms())
    return msgspec.structs.replace(order, time_in_force=force, expiry_ns=expiry_ns)


async def take_heartbeat(call: Call) -> None:
    """Keep the orders of the caller's key open for another timeout. Raises ClientError, Problem."""
    await require_rules(call, FIRST_RULES, "heartbeats")
    await call.services.heartbeats.take(_key(call), call.account)


async def require_rules(call: Call, rules: int, what: str) -> None:
    """Raise Problem if the exchange has older trading rules."""
    if not await call.services.exchange.has_rules(rules):
        message = f"{what} need rules {rules}: the operator runs `quorumbook config rules {rules}`"
        raise Problem(409, "rules_too_old", message)


def _key(call: Call) -> str:
    if not call.caller.key:
        raise Problem(403, "api_key_required", "heartbeats belong to an API key: sign with one")
    return call.caller.key
