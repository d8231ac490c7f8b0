"""The tags with which chats and search engines show a link to a page (Open Graph)."""

import asyncio
import re
from contextlib import suppress
from html import escape
from typing import Final
from urllib.parse import parse_qsl, quote

import msgspec

from quorumbook.client import ClientError
from quorumbook.cluster.runtime.catalogue.refunds import refunds_of
from quorumbook.cluster.services.web.api.routes.public import (
    about_event,
    event_of_link,
    show_market,
)
from quorumbook.cluster.services.web.api.routes.series import current_period
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.settings.site.appearance import Appearance
from quorumbook.cluster.services.web.settings.site.settings import DEFAULT_NAME
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.views.about import About, with_correction
from quorumbook.cluster.services.web.views.market_views import MarketView
from quorumbook.cluster.services.web.views.odds import odds_text

SITE: Final = DEFAULT_NAME
WAIT_SECONDS: Final = 2.0
"""The page must load while the cluster or the database is down."""
_DESCRIPTION_MAX: Final = 200
_MARKETS_MAX: Final = 64
"""A larger event has no odds in its preview: each visit of its page would pay for them."""
_NUMBER: Final = re.compile(r"[0-9]{1,9}")
_WORD_MAX: Final = 30
_QUESTION_MARKS: Final = ("?", "\uff1f", "\u061f")


async def preview_tags(
    services: Services, path: str, site: Appearance | None = None, query: str = ""
) -> str:
    """Return the title and the tags for a path. Addresses begin with the first of `urls`."""
    asked = dict(parse_qsl(query))
    market = int(asked["market"]) if _NUMBER.fullmatch(asked.get("market", "")) else 0
    site = site or Appearance(services.settings.site)
    about, odds, chosen = About("", site.name), "", ""
    with suppress(ClientError, TimeoutError):
        async with asyncio.timeout(WAIT_SECONDS):
            # Caches keep the page for everybody, so members get no more than strangers.
            if (event := await _event(services, path)) and not await services.privacy.is_closed():
                if shown := await _chosen_market(services, event, market):
                    chosen = f"?market={market}"
                event = await event_of_link(services, event, market)
                about = _about(services, event)
                if shown:
                    about = msgspec.structs.replace(about, title=f"{about.title}: {shown.name}")
                odds = await _odds(
                    services, [market] if shown else services.markets.of_event[event]
                )
    picture = about.picture or site.preview
    origin = origin_of(services.settings.url)
    title, description = about.title, about.description or site.description
    if services.owners.play_currency and asked.get("invitation"):
        title = f"You are invited to {site.name}"
    if currency := services.owners.play_currency:
        # Some chats show only the title.
        title, description = f"{title} (play money)", f"Played with {currency}. {description}"
    description = _shortened(f"{odds} {description}")
    properties = {
        "og:type": "website",
        "og:site_name": site.name,
        "og:title": title,
        "og:description": description,
        "og:url": f"{origin}/{quote(path)}{chosen}",
        "og:image": origin + picture,
    }
    card = "summary_large_image" if picture.startswith("/preview.") else "summary"
    tags = [
        f"<title>{escape(about.title)}</title>",
        *(
            f'<meta property="{key}" content="{escape(text)}" />'
            for key, text in properties.items()
        ),
        f'<meta name="description" content="{escape(description)}" />',
        f'<meta name="twitter:card" content="{card}" />',
        # The page must not show a dollar sign while it waits for the status.
        *([f'<meta name="play-money" content="{escape(currency)}" />'] if currency else []),
    ]
    return "\n  ".join(tags)


def _shortened(text: str) -> str:
    """Cut after a word, or anywhere in a script without spaces, such as Chinese."""
    text = " ".join(text.split())
    if len(text) <= _DESCRIPTION_MAX:
        return text
    space = text.rfind(" ", _DESCRIPTION_MAX - _WORD_MAX, _DESCRIPTION_MAX)
    return text[: space if space > 0 else _DESCRIPTION_MAX - 1] + "…"


async def _event(services: Services, path: str) -> int:
    """Return the number of the event that a path shows, or 0."""
    page, _, name = path.rstrip("/").partition("/")
    if page not in {"events", "series"} or not name:
        return 0
    find = current_period(services, name) if page == "series" else services.find(Kind.EVENT, name)
    return await find


def _about(services: Services, number: int) -> About:
    """Return the title, description and picture of an event."""
    known, catalogue = services.markets, services.catalogue
    event = about_event(services, known.events[number])
    markets = [known.markets[one] for one in known.of_event[number]]
    only = event
    if len(markets) == 1:
        only = with_correction(
            catalogue.about(Kind.MARKET, markets[0].number, markets[0].name), event
        )
    # As on the page: the title is whichever name is a question.
    return About(
        event.slug,
        event.title if event.title.endswith(_QUESTION_MARKS) else only.title,
        description=only.description or event.description,
        picture=event.picture or only.picture,
    )


async def _chosen_market(services: Services, event: int, market: int) -> MarketView | None:
    """Return the line, or the one of an event's independent markets, that a link is about."""
    await services.load(Kind.MARKET, [market] if market else [])
    if market not in services.markets.markets:
        return None
    shown = await show_market(services, market)
    if event not in {shown.event, shown.match_event} or shown.event_kind != "independent":
        return None
    return shown if shown.line or len(services.markets.of_event[shown.event]) > 1 else None


async def _odds(services: Services, numbers: list[int]) -> str:
    if len(numbers) > _MARKETS_MAX:
        return ""
    await services.past.changes(numbers)  # All at once.
    markets = await asyncio.gather(*(show_market(services, one) for one in numbers))
    if services.owners.play_currency and markets and all(one.result for one in markets):
        refunded = await services.play.read(lambda one: refunds_of(one, b"", numbers))
        if len(refunded) == len(markets):
            return "Cancelled. All bets were refunded."
    return odds_text(markets)
