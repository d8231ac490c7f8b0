"""Heartbeats: a key's orders are cancelled when its program stops."""

import uuid
from typing import Final

import msgspec

from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.api.trading.heartbeat_orders import take_heartbeat

operations: Final = Operations("Polymarket: heartbeats", takes_budget_keys=True)


class LastHeartbeat(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Any ID is taken: a program that has lost an answer must not lose its orders for that."""

    heartbeat_id: str | None = None


class NextHeartbeat(msgspec.Struct, frozen=True):
    """The ID that clients send with their next heartbeat."""

    heartbeat_id: str
    status: str = "ok"


@operations.post("/polymarket/v1/heartbeats", Access.READ, Weight.CANCEL)
async def post_heartbeat(call: Call, body: LastHeartbeat) -> NextHeartbeat:
    """Keep the orders of this key open for 10 more seconds. Then they are cancelled."""
    del body
    return await post_plain_heartbeat(call)


@operations.post("/polymarket/heartbeats", Access.READ, Weight.CANCEL)
async def post_plain_heartbeat(call: Call) -> NextHeartbeat:
    """Do the same without a body, as Polymarket's reference has it."""
    await take_heartbeat(call)
    return NextHeartbeat(str(uuid.uuid4()))
