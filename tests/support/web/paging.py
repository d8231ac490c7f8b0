"""Makes a short list as long for the page as one that needs many requests."""

import re

from playwright.sync_api import Route


def one_at_a_time(route: Route) -> None:
    """Let the server answer a request for a list with a single entry."""
    route.continue_(url=re.sub(r"limit=\d+", "limit=1", route.request.url))
