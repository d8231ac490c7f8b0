"""The tags with which chats and search engines show a link to a page (Open Graph)."""

import asyncio
from contextlib import suppress
from html import escape
from textwrap import shorten
from typing import Final
from urllib.parse import quote

from quorumbook.client import ClientError
from quorumbook.cluster.web.catalogue import Kind
from quorumbook.cluster.web.routes.series import current_period
from quorumbook.cluster.web.services import Services
from quorumbook.cluster.web.settings import origin_of
from quorumbook.cluster.web.site.appearance import Appearance
from quorumbook.cluster.web.site.settings import DEFAULT_NAME
from quorumbook.cluster.web.views.about import About

SITE: Final = DEFAULT_NAME
WAIT_SECONDS: Final = 2.0
"""The page must load while the cluster or the database is down."""
_SHOWN_EVERYWHERE: Final = frozenset({"image/png", "image/jpeg", "image/gif"})
_DESCRIPTION_MAX: Final = 200


async def preview_tags(services: Services, path: str, site: Appearance | None = None) -> str:
    """Return the title and the tags for a path. Addresses begin with the first of `urls`."""
    site = site or Appearance(services.settings.site)
    about, picture = About("", site.name), site.preview
    with suppress(ClientError, TimeoutError):
        async with asyncio.timeout(WAIT_SECONDS):
            about = await _about(services, path) or about
            if about.picture and await _is_shown_everywhere(services, about.picture):
                picture = about.picture
    origin = origin_of(services.settings.url)
    title, description = about.title, about.description or site.description
    if currency := services.owners.play_currency:
        # Some chats show only the title.
        title, description = f"{title} (play money)", f"Played with {currency}. {description}"
    description = shorten(description, _DESCRIPTION_MAX)
    properties = {
        "og:type": "website",
        "og:site_name": site.name,
        "og:title": title,
        "og:description": description,
        "og:url": f"{origin}/{quote(path)}",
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


async def _about(services: Services, path: str) -> About | None:
    """Return the title, description and picture of the event that a path shows."""
    page, _, name = path.rstrip("/").partition("/")
    if page not in {"events", "series"} or not name:
        return None
    find = current_period(services, name) if page == "series" else services.find(Kind.EVENT, name)
    number = await find
    if not number:
        return None
    known, catalogue = services.markets, services.catalogue
    event = catalogue.about(Kind.EVENT, number, known.events[number].name)
    markets = [known.markets[one] for one in known.of_event[number]]
    only = event
    if len(markets) == 1:
        only = catalogue.about(Kind.MARKET, markets[0].number, markets[0].name)
    # As on the page: the title is whichever name is a question.
    return About(
        event.slug,
        event.title if event.title.endswith("?") else only.title,
        description=only.description or event.description,
        picture=event.picture or only.picture,
    )


async def _is_shown_everywhere(services: Services, address: str) -> bool:
    """Return False for WebP, which some chats leave out."""
    found = await services.catalogue.picture(address.rpartition("/")[2])
    return found is not None and found[0] in _SHOWN_EVERYWHERE
