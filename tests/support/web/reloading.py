"""Reads what a page fetches after a reload."""

import re

from playwright.sync_api import Page


def json_after_reload(page: Page, pattern: str):
    """Reload the page, and return the answer to its first request whose address has a pattern.

    On a slow machine the old document may still ask, and the browser keeps no body of that.
    """
    navigations = []
    page.once("framenavigated", lambda frame: navigations.append(frame))  # noqa: PLW0108 - Playwright cannot wrap a built-in
    with page.expect_request(lambda one: bool(navigations and re.search(pattern, one.url))) as new:
        page.reload()
    return new.value.response().json()
