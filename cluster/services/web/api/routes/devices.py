"""Operations that bring an account with play money to another device."""

from functools import partial
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.routes.play import require_play_money
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    Quota,
    require_wallet,
)
from quorumbook.cluster.services.web.users.members.links import LinkKind, add_device_link, find_link

operations: Final = Operations("Play money")


class NewLink(msgspec.Struct, frozen=True):
    """A link on this site that works once."""

    path: str
    expires_at: int


class LinkToken(msgspec.Struct, forbid_unknown_fields=True):
    """What follows the `#` of a link."""

    link: Annotated[str, Meta(max_length=200)]


class LinkOffer(msgspec.Struct, frozen=True):
    """What a link does, and to whose account."""

    kind: LinkKind
    account: int | None
    name: str | None


@operations.post("/v1/play/links", for_play_money=True)
async def create_device_link(call: Call) -> NewLink:
    """Make a link that adds a device to the account. Needs a wallet's login, and play money.

    The new device sends the token as `link` of POST /v1/login, within 15 minutes.
    """
    await require_play_money(call.services)
    require_wallet(call.caller)
    _ = call.account  # Raises Problem before the grant.
    call.use(Quota.ROWS)
    add = partial(add_device_link, address=call.caller.address, login=call.caller.session)
    return NewLink(*await call.services.play.write(add))


@operations.post("/v1/play/links/check", Access.PUBLIC, for_strangers=True, for_play_money=True)
async def check_link(call: Call, body: LinkToken) -> LinkOffer:
    """Get what a link does, without using it."""
    services = call.services
    await require_play_money(services)
    link = await services.play.read(partial(find_link, token=body.link))
    account = services.owners.last_account_of(link.address) or None
    return LinkOffer(link.kind, account, await services.leaderboard.name_of(link.address))
