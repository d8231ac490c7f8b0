"""The short form of an event, for lists that many people look at."""

from itertools import chain
from typing import Final

import msgspec

from quorumbook.cluster.runtime.catalogue.tables import FinalScore
from quorumbook.cluster.services.web.views.about import MatchLine, SeriesPeriod, ValueRange
from quorumbook.cluster.services.web.views.choices import KindName, StageName, StateName
from quorumbook.cluster.services.web.views.market_views import EventView, Proposal
from quorumbook.cluster.services.web.views.odds import likeliest_first, most_open_first

MARKETS_SHOWN: Final = 2


class CardMarket(msgspec.Struct, frozen=True):
    """Some fields of a market."""

    id: int
    name: str
    state: StateName
    stage: StageName | None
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
    line: MatchLine | None = None
    range: ValueRange | None = None
    final_score: FinalScore | None = None
    final_value: str | None = None
    match_event: int | None = None


class Card(msgspec.Struct, frozen=True):
    """An event without its texts. `markets` has the two likeliest of its `market_count`.

    For a match that can end in a draw, `match_markets` has home, draw and away, in this order.
    `lines` are a match's spread, total and maps. Of a series' strikes, it has the two most open.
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
    lines: tuple[CardMarket, ...] = ()


def card_of(event: EventView) -> Card:
    """Return an event's card. Without a picture of its own, it has that of a market."""
    named = [market for market in event.markets if market.log_name]
    has_strikes = event.series and event.kind == "independent"
    likeliest = (most_open_first if has_strikes else likeliest_first)(named)[:MARKETS_SHOWN]
    changes = chain(
        event.text_changes, *(one.text_changes for one in (*event.markets, *event.lines))
    )
    noted = (note.added_at for market in (*event.markets, *event.lines) for note in market.notes)
    return Card(
        id=event.id,
        name=event.name,
        slug=event.slug,
        category=event.category,
        picture=event.picture or next((one.picture for one in event.markets if one.picture), None),
        volume=event.volume,
        closes_at=event.closes_at,
        series=event.series,
        last_edit=max(chain((one.changed_at for one in changes), noted), default=0),
        market_count=len(named),
        markets=msgspec.convert(likeliest, list[CardMarket], from_attributes=True),
        match_markets=msgspec.convert(
            event.markets if _is_match(event) else (), tuple[CardMarket, ...], from_attributes=True
        ),
        lines=msgspec.convert(event.lines, tuple[CardMarket, ...], from_attributes=True),
    )


def _is_match(event: EventView) -> bool:
    match [one.name for one in event.markets]:
        case [home, "Draw", away]:
            return event.kind != "independent" and event.name.startswith(f"{home} v {away}")
    return False
