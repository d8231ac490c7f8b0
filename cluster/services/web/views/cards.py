"""The short form of an event, for lists that many people look at."""

from itertools import chain
from typing import Final

import msgspec

from quorumbook.cluster.services.web.views.about import SeriesPeriod
from quorumbook.cluster.services.web.views.choices import KindName, StateName
from quorumbook.cluster.services.web.views.market_views import EventView, Proposal
from quorumbook.cluster.services.web.views.odds import likeliest_first

MARKETS_SHOWN: Final = 2


class CardMarket(msgspec.Struct, frozen=True):
    """Some fields of a market."""

    id: int
    name: str
    state: StateName
    bid: str | None
    ask: str | None
    last_price: str | None
    volume: str
    change_24h: str | None
    starts_at: int | None
    result: str | None
    picture: str | None
    series: SeriesPeriod | None
    price_to_beat: str | None
    up_or_down: bool = False
    sides: tuple[str, ...] = ()
    postponed: bool = False
    proposal: Proposal | None = None
    event_kind: KindName = "independent"


class Card(msgspec.Struct, frozen=True):
    """An event without its texts. `markets` has the two likeliest of its `market_count`.

    For a match that can end in a draw, `match_markets` has home, draw and away, in this order.
    `last_edit` is when a text of the event or of one of its markets was last edited, or 0.
    """

    id: int
    name: str
    slug: str
    category: str
    picture: str | None
    volume: str
    closes_at: int | None
    series: SeriesPeriod | None
    market_count: int
    markets: list[CardMarket]
    match_markets: tuple[CardMarket, ...] = ()
    last_edit: int = 0


def card_of(event: EventView) -> Card:
    """Return an event's card. Without a picture of its own, it has that of a market."""
    likeliest = likeliest_first(event.markets)[:MARKETS_SHOWN]
    changes = chain(event.text_changes, *(one.text_changes for one in event.markets))
    return Card(
        id=event.id,
        name=event.name,
        slug=event.slug,
        category=event.category,
        picture=event.picture or next((one.picture for one in event.markets if one.picture), None),
        volume=event.volume,
        closes_at=event.closes_at,
        series=event.series,
        last_edit=max((one.changed_at for one in changes), default=0),
        market_count=len(event.markets),
        markets=msgspec.convert(likeliest, list[CardMarket], from_attributes=True),
        match_markets=msgspec.convert(
            event.markets if _is_match(event) else (), tuple[CardMarket, ...], from_attributes=True
        ),
    )


def _is_match(event: EventView) -> bool:
    match [one.name for one in event.markets]:
        case [home, "Draw", away]:
            return event.kind != "independent" and event.name.startswith(f"{home} v {away}")
    return False
