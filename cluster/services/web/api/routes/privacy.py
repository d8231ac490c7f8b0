"""What others may see of an account."""

from functools import partial
from typing import Final

import msgspec

from quorumbook.cluster.runtime.catalogue.public_accounts import is_public, set_public
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations

operations: Final = Operations("Account")


class Privacy(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What everybody may read who knows the wallet's address."""

    public_positions: bool


@operations.get("/v1/privacy", Access.READ, for_play_money=True)
async def get_privacy(call: Call) -> Privacy:
    """Get whether the wallet's positions are public."""
    return Privacy(await call.services.store.read(partial(is_public, await _wallet(call))))


@operations.put("/v1/privacy", for_play_money=True)
async def set_privacy(call: Call, body: Privacy) -> Privacy:
    """Make the wallet's positions public, or private again.

    Everybody can then read them, with their cost and profit, in Polymarket's Data API. Programs
    for Polymarket need that. Cash, orders, activity and subaccounts stay private.
    """
    address = await _wallet(call)
    await call.services.store.write(partial(set_public, address, public=body.public_positions))
    return body


async def _wallet(call: Call) -> bytes:
    record = await call.services.exchange.client.queries.account(call.account)
    assert record is not None  # No account is ever closed.
    return record.address
