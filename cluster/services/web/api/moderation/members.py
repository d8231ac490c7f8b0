"""Operations with which moderators look after members."""

from functools import partial
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.member_tables import MemberState
from quorumbook.cluster.runtime.catalogue.moderation_tables import Role
from quorumbook.cluster.services.web.api.moderation.requests import (
    ModerationRequest,
    outcome_of,
    request_id_of,
    require_founder,
    require_moderator,
)
from quorumbook.cluster.services.web.api.routes.devices import NewLink
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.http.lists import Page, PageQuery, paginate
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.cluster.services.web.users.members import changes, listing
from quorumbook.cluster.services.web.users.members.changes import Change, Target
from quorumbook.cluster.services.web.users.members.dismissal import unsettled_in
from quorumbook.cluster.services.web.views.amounts import (
    MONEY_PLACES,
    Amount,
    AmountError,
    money_text,
    read_amount,
)

operations: Final = Operations("Moderators")


class MembersQuery(PageQuery, frozen=True):
    """Which page. `search` is a part of a name, or an account such as `8` or `Account 8`."""

    search: Annotated[str, Meta(max_length=100)] = ""


class MemberView(msgspec.Struct, frozen=True):
    """A member with their agents. `cash` includes what orders have locked; `profit` is realized."""

    account: int
    name: str | None
    role: Role
    state: MemberState
    invitation: str | None
    joined_at: int
    cash: str
    profit: str


class TradingPartner(msgspec.Struct, frozen=True):
    """`partner` had the other side of `percent` of the shares in an account's largest fills."""

    account: int
    partner: int
    name: str | None
    percent: int


class TradingPartners(msgspec.Struct, frozen=True):
    """One for each member who has traded with another in the last 30 days."""

    data: list[TradingPartner]


class MemberChange(msgspec.Struct, forbid_unknown_fields=True):
    """What to do. Only `give` has an amount."""

    action: Change
    amount: Amount = "0"


class NewSeason(msgspec.Struct, forbid_unknown_fields=True):
    """With `top_up`, every member whose cash and shares are worth less is raised to the grant."""

    name: Annotated[str, Meta(max_length=200)]
    top_up: bool = False


@operations.get("/v1/moderation/members", Access.TRADE, for_play_money=True)
async def list_members(call: Call, query: MembersQuery) -> Page[MemberView]:
    """List the members, the newest first."""
    await require_moderator(call)
    found = await call.services.play.read(
        lambda one: listing.list_members(one, query.search, query.cursor, query.limit + 1)
    )
    return paginate(found, query, lambda one: one.account, _view)


@operations.get("/v1/moderation/partners", Access.TRADE, for_play_money=True)
async def list_trading_partners(call: Call, query: MembersQuery) -> TradingPartners:
    """List with whom the members of a page trade most."""
    shown = [one.account for one in (await list_members(call, query)).data]
    found = await call.services.play.partners(shown)
    return TradingPartners(
        [
            TradingPartner(account, one.account, one.name or None, one.percent)
            for account, one in found.items()
        ]
    )


@operations.post("/v1/moderation/members/{account:int}", for_play_money=True)
async def change_member(call: Call, body: MemberChange) -> ModerationRequest:
    """Ban a member, give play money, or appoint a moderator.

    Only a founder may `appoint`, `dismiss` and `forget`, or do anything to a moderator. In 30 days,
    a moderator may give five grants in all, and a member may get one grant from moderators.
    """
    services, by = call.services, await require_moderator(call)
    member, request_id = await _target(call), request_id_of(call, by)
    try:
        amount = read_amount(body.amount, MONEY_PLACES)
    except AmountError as error:
        raise invalid("amount", str(error)) from error
    unsettled = unsettled_in(await services.exchange.client.queries.markets(archived=False))
    request = await services.play.write(
        lambda one: changes.change_member(
            one, by, body.action, member, unsettled, amount=amount, request_id=request_id
        )
    )
    await services.leaderboard.forget()
    await services.permissions.refresh()
    return await outcome_of(call, request.id)


@operations.post("/v1/moderation/requests/{id}/take-back", for_play_money=True)
async def take_gift_back(call: Call) -> ModerationRequest:
    """Take a gift back. The member's orders are cancelled if the free cash is not enough."""
    by = await require_moderator(call)
    request = await call.services.play.write(
        lambda one: changes.take_gift_back(one, by, call.path["id"], request_id_of(call, by))
    )
    return await outcome_of(call, request.id)


@operations.post("/v1/moderation/members/{account:int}/recovery", for_play_money=True)
async def create_recovery_link(call: Call) -> NewLink:
    """Make a link for a member who has lost a device. Needs a founder.

    It works once, within a day. Its use ends the member's other devices, logins and API keys.
    """
    by = await require_founder(call)
    add = partial(changes.add_recovery_link, by=by, member=await _target(call))
    return NewLink(*await call.services.play.write(add))


@operations.post("/v1/moderation/seasons", for_play_money=True)
async def begin_season(call: Call, body: NewSeason) -> ModerationRequest:
    """Begin a leaderboard season, and end the last. Needs a founder."""
    by = await require_founder(call)
    try:
        request = await call.services.play.write(
            lambda one: changes.start_season(
                one, by, body.name, top_up=body.top_up, request_id=request_id_of(call, by)
            )
        )
    except ValueError as error:
        raise invalid("name", str(error)) from error
    return await outcome_of(call, request.id)


async def _target(call: Call) -> Target:
    owners, account = call.services.owners, call.path["account"]
    await owners.current()
    return Target(account, owners.last_address_of(account))


def _view(one: listing.Member) -> MemberView:
    return MemberView(
        one.account,
        one.name or None,
        one.role,
        one.state,
        one.invitation or None,
        one.joined_at,
        money_text(one.cash),
        money_text(one.profit),
    )
