"""Operations of an exchange with play money."""

import asyncio
from contextlib import suppress
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.play_tables import read_settings
from quorumbook.cluster.runtime.catalogue.refunds import refunded_totals, refunds_of, refunds_since
from quorumbook.cluster.runtime.catalogue.seasons import all_seasons
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Cache,
    Call,
    Operations,
    require_wallet,
)
from quorumbook.cluster.services.web.api.trading.acting import require_admission
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.views.amounts import money_text

operations: Final = Operations("Play money")
GRANT_SECONDS: Final = 5.0
_LOOK_SECONDS: Final = 0.2
_OWN_REFUNDS: Final = 50


class SeasonView(msgspec.Struct, frozen=True):
    """A season of the leaderboard. `ended_at` is null while it runs."""

    id: int
    name: str
    began_at: int
    ended_at: int | None


class Seasons(msgspec.Struct, frozen=True):
    """All seasons, the newest first."""

    data: list[SeasonView]


class PlayTerms(msgspec.Struct, frozen=True):
    """Each new user gets the `grant` once, in `currency`. The newest season is first.

    Strangers can read this, so an invitation-only exchange lists no seasons here.
    """

    currency: str
    grant: str
    invitation_only: bool
    seasons: list[SeasonView]


class JoinRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The code of an invitation, or its link."""

    invitation: Annotated[str, Meta(max_length=500)] = ""


class Joined(msgspec.Struct, frozen=True):
    """The account, once it has had its grant. While that is on its way, it is null: ask again."""

    account: int | None
    status: str = "accepted"


class RefundsQuery(msgspec.Struct, frozen=True):
    """Up to 100 markets, with commas between them."""

    markets: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10}){0,99}$")]


class Refund(msgspec.Struct, frozen=True):
    """The caller's loss, which is returned. Below 0, a gain: it is taken back from the cash."""

    market: int
    amount: str


class Refunds(msgspec.Struct, frozen=True):
    """Those of the markets that were refunded."""

    data: list[Refund]


class OwnRefundsQuery(msgspec.Struct, frozen=True):
    """`from` is the earliest time."""

    since: Annotated[int, Meta(ge=0, le=1 << 53)] = msgspec.field(default=0, name="from")


class OwnRefund(Refund, frozen=True):
    """A refund. Those of one cancellation have the same `time`, and are paid as one sum."""

    time: int


class OwnRefunds(msgspec.Struct, frozen=True):
    """The newest refund is first. `total` is the sum of all refunds of the account."""

    data: list[OwnRefund]
    total: str = "0"


@operations.get("/v1/play", for_strangers=True, for_play_money=True, cache=Cache())
async def get_play_terms(call: Call) -> PlayTerms:
    """Get the currency, the grant and the seasons. Needs play money."""
    currency = await require_play_money(call.services)
    settings = await call.services.play.read(read_settings)
    seasons = [] if settings.invitation_only else (await list_seasons(call)).data
    return PlayTerms(currency, money_text(settings.grant), settings.invitation_only, seasons)


@operations.get("/v1/play/seasons", for_play_money=True, cache=Cache())
async def list_seasons(call: Call) -> Seasons:
    """List the leaderboard's seasons."""
    await require_play_money(call.services)
    return Seasons(
        [
            SeasonView(season.number, season.name, season.began_at, season.ended_at or None)
            for season in await call.services.play.read(all_seasons)
        ]
    )


@operations.post("/v1/play/join", for_strangers=True, for_play_money=True)
async def join(call: Call, body: JoinRequest) -> Joined:
    """Open an account with its grant of play money. Needs a wallet's login.

    A wallet gets one grant, however often it asks. The answer waits up to five seconds for it.
    """
    require_wallet(call.caller)
    await require_admission(call, "join")
    services, address = call.services, call.caller.address
    await require_play_money(services)
    account = await _granted_account(services, address)
    if account is None:
        await services.play.join(address, body.invitation.strip(), call.peer)
        with suppress(TimeoutError):
            async with asyncio.timeout(GRANT_SECONDS):
                while account is None:
                    await asyncio.sleep(_LOOK_SECONDS)
                    account = await _granted_account(services, address)
    return Joined(account)


@operations.get("/v1/play/refunds", knows_caller=True, for_play_money=True)
async def list_refunds(call: Call, query: RefundsQuery) -> Refunds:
    """List which of some markets were cancelled with a refund. Without a login, amounts are 0."""
    services, markets = call.services, [*map(int, query.markets.split(","))]
    await require_play_money(services)
    address = services.owners.last_address_of(call.caller.account)
    found = await services.play.read(lambda one: refunds_of(one, address, markets))
    return Refunds([Refund(market, money_text(amount)) for market, amount in found.items()])


@operations.get("/v1/play/refunds/me", Access.READ, for_play_money=True)
async def list_own_refunds(call: Call, query: OwnRefundsQuery) -> OwnRefunds:
    """List the last 50 refunded markets in which the account has traded."""
    services = call.services
    await require_play_money(services)
    address = services.owners.last_address_of(call.account)
    found = await services.play.read(
        lambda one: refunds_since(one, address, query.since, _OWN_REFUNDS)
    )
    totals = await services.play.read(lambda one: refunded_totals(one, [address]))
    refunds = [OwnRefund(market, money_text(amount), at) for market, amount, at in found]
    return OwnRefunds(refunds, money_text(-totals.get(address, (0, 0))[0]))


async def require_play_money(services: Services) -> str:
    """Return the name of the play money. Raises Problem if the money may be real."""
    currency = await services.play_currency()
    if not currency:
        raise Problem(404, "not_found", "this exchange has no play money")
    return currency


async def _granted_account(services: Services, address: bytes) -> int | None:
    """Return a wallet's account if it ever had money, by the same test as the granter's."""
    number = await services.owners.account_of(address)
    record = await services.exchange.client.queries.account(number) if number else None
    return number if record and record.stream_sequence else None
