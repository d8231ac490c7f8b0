"""What an event's card on another site shows. Each viewer asks for it every few seconds."""

import msgspec

from quorumbook.cluster.runtime.catalogue.refunds import refunds_of
from quorumbook.cluster.services.web.catalogue import Kind
from quorumbook.cluster.services.web.http.problems import not_found
from quorumbook.cluster.services.web.routes.public import show_event
from quorumbook.cluster.services.web.routes.series import current_period
from quorumbook.cluster.services.web.services import Services
from quorumbook.cluster.services.web.serving.operations import Call, Operations
from quorumbook.cluster.services.web.views.cards import Card, card_of

operations = Operations("Markets")


class Embed(msgspec.Struct, frozen=True):
    """A card, with all else that is needed to show it."""

    card: Card
    play_currency: str
    """Empty if the money is USDC."""
    refunded: list[int]
    """The markets whose bets were refunded, whatever their result."""


@operations.get("/v1/embeds/events/{event}")
async def get_event_embed(call: Call) -> Embed:
    """Get an event for an embed. Blocked countries cannot."""
    return await _embed(call.services, await call.services.find(Kind.EVENT, call.path["event"]))


@operations.get("/v1/embeds/series/{name}")
async def get_series_embed(call: Call) -> Embed:
    """Get the same for a series' current period."""
    return await _embed(call.services, await current_period(call.services, call.path["name"]))


async def _embed(services: Services, number: int) -> Embed:
    if not number:
        raise not_found("event")
    event = await show_event(services, services.markets.events[number])
    card, currency = card_of(event), services.owners.play_currency
    decided = [market.id for market in (*card.markets, *card.match_markets) if market.result]
    refunded = {}
    if currency and decided:
        refunded = await services.play.read(lambda own: refunds_of(own, b"", decided))
    return Embed(card, currency, sorted(refunded))
