"""What an event's card on another site shows. Each viewer asks for it every few seconds."""

import asyncio
from contextlib import suppress
from typing import Final

import msgspec

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.refunds import refunds_of
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_EVENT
from quorumbook.cluster.services.web.api.routes.public import event_of_link, show_event
from quorumbook.cluster.services.web.api.routes.scores import Score, current_scores
from quorumbook.cluster.services.web.api.routes.series import current_period
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Cache, Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.cards import Card, CardMarket, card_of
from quorumbook.cluster.services.web.views.order_views import Number

operations = Operations("Markets")
_SCORE_SECONDS: Final = 1.0


class EmbedQuery(msgspec.Struct, frozen=True):
    """One market or line that the embed is about. In a series, its period is then shown."""

    market: Number | None = None


class Embed(msgspec.Struct, frozen=True):
    """A card, with all else that is needed to show it."""

    card: Card
    play_currency: str
    """Empty if the money is USDC."""
    refunded: list[int]
    """The markets whose bets were refunded, whatever their result."""
    market: CardMarket | None = None
    """The one that was asked for."""
    score: Score | None = None
    """Of a match that has begun, until an hour after its end."""


@operations.get("/v1/embeds/events/{event}", for_play_money=True, cache=Cache(is_embed=True))
async def get_event_embed(call: Call, query: EmbedQuery) -> Embed:
    """Get an event for an embed. Blocked countries cannot.

    The event of a match's lines gives the card of the match.
    """
    number = await call.services.find(Kind.EVENT, call.path["event"])
    return await _embed(call.services, number, query.market or 0)


@operations.get("/v1/embeds/series/{name}", for_play_money=True, cache=Cache(is_embed=True))
async def get_series_embed(call: Call, query: EmbedQuery) -> Embed:
    """Get the same for a series' current period."""
    number = await current_period(call.services, call.path["name"])
    return await _embed(call.services, number, query.market or 0)


async def _embed(services: Services, number: int, market: int) -> Embed:
    if not number:
        raise not_found("event")
    number = await event_of_link(services, number, market)
    event = await show_event(services, services.markets.events[number])
    chosen = [one for one in (*event.markets, *event.lines) if one.id == market]
    if market and not chosen:
        raise not_found("market")
    card, currency = card_of(event), services.owners.play_currency
    shown = msgspec.convert(chosen, list[CardMarket], from_attributes=True)
    decided = [one.id for one in (*card.markets, *card.match_markets, *shown) if one.result]
    refunded = {}
    if currency and decided:
        refunded = await services.play.read(lambda own: refunds_of(own, b"", decided))
    score = await _score(services, number) if MATCH_EVENT.fullmatch(event.log_name) else None
    return Embed(card, currency, sorted(refunded), next(iter(shown), None), score)


async def _score(services: Services, event: int) -> Score | None:
    """Return a match's score. The card is shown without it while the database is down."""
    with suppress(DatabaseError, TimeoutError):
        async with asyncio.timeout(_SCORE_SECONDS):
            return next((one for one in await current_scores(services) if one.event == event), None)
    return None
