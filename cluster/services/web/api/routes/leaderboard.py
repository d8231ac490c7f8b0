"""Operations of the leaderboard. Nobody appears on it without asking."""

from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.seasons import Season, all_seasons
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Cache,
    Call,
    Operations,
    require_wallet,
)
from quorumbook.cluster.services.web.api.trading.acting import is_stopped
from quorumbook.cluster.services.web.exchange.leader_names import name_refused
from quorumbook.cluster.services.web.transport.http.lists import Page, PageQuery
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.amounts import money_text

operations: Final = Operations("Leaderboard")


class LeadersQuery(PageQuery, frozen=True):
    """Which page, and what counts. `season` is from GET /v1/play/seasons; without it, all time."""

    sort: Literal["profit", "volume"] = "profit"
    season: Annotated[int, Meta(ge=1)] | None = None


class Leader(msgspec.Struct, frozen=True):
    """A trader's realized profit after fees, and the USDC traded. `name` is plain text."""

    rank: int
    name: str
    profit: str
    volume: str


class ChosenName(msgspec.Struct, forbid_unknown_fields=True):
    """A name on the leaderboard, of up to 24 characters."""

    name: Annotated[str, Meta(max_length=200)]


class Appearance(msgspec.Struct, frozen=True):
    """The name on the leaderboard; null for somebody who does not appear."""

    name: str | None


@operations.get("/v1/leaderboard", for_play_money=True, cache=Cache())
async def list_leaders(call: Call, query: LeadersQuery) -> Page[Leader]:
    """List the traders who have chosen to appear, the best first."""
    season = await _season(call, query.season) if query.season else None
    await call.services.history_lag.require_totals()
    ranked = await call.services.leaderboard.ranking(season)
    begin = query.cursor or 0
    end = begin + query.limit
    leaders = [
        Leader(rank, one.name, money_text(one.profit), money_text(one.volume))
        for rank, one in enumerate(ranked.between(query.sort, begin, end), begin + 1)
    ]
    return Page(leaders, str(end) if end < len(ranked) else None)


async def _season(call: Call, number: int) -> Season:
    services = call.services
    for season in await services.play.read(all_seasons) if await services.play_currency() else ():
        if season.number == number:
            return season
    raise not_found("season")


@operations.get("/v1/leaderboard/me", Access.READ, for_play_money=True)
async def get_appearance(call: Call) -> Appearance:
    """Get the own name on the leaderboard. Needs a wallet's login."""
    require_wallet(call.caller)
    return Appearance(await call.services.leaderboard.name_of(call.caller.address))


@operations.put("/v1/leaderboard/me", for_play_money=True)
async def join_leaderboard(call: Call, body: ChosenName) -> Appearance:
    """Appear on the leaderboard, or change the name. Needs a wallet's login.

    Everybody then sees the name, the realized profit and the volume, but not the address.
    """
    require_wallet(call.caller)
    _ = call.account  # Raises Problem before the first deposit.
    if await is_stopped(call):
        raise name_refused()
    return Appearance(await call.services.leaderboard.join(call.caller.address, body.name))


@operations.delete("/v1/leaderboard/me", for_play_money=True)
async def leave_leaderboard(call: Call) -> Appearance:
    """Leave the leaderboard, which deletes the name. Needs a wallet's login."""
    require_wallet(call.caller)
    await call.services.leaderboard.remove(address=call.caller.address)
    return Appearance(None)


@operations.post("/v1/operator/leaderboard/remove", Access.OPERATOR, for_play_money=True)
async def remove_leader(call: Call, body: ChosenName) -> Appearance:
    """Take a name off the leaderboard."""
    await call.services.leaderboard.remove(name=body.name)
    return Appearance(None)
