"""Checks that a screen fits a phone in English, and in Portuguese, which has the longest words."""

import os
from pathlib import Path

from playwright.sync_api import Page, expect

SWITCH = """tag => {
  localStorage.language = tag;
  location.reload();
}"""


def look(page: Page, name: str) -> None:
    """Check the width, and save a picture if `QUORUMBOOK_SCREENSHOTS` names a folder."""
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        page.wait_for_timeout(2_000)  # Names and charts come after the page.
        page.screenshot(path=Path(folder) / f"{name}.png", full_page=True)
    page.wait_for_function("() => document.documentElement.scrollWidth <= innerWidth")


def look_in_two_languages(page: Page, name: str) -> None:
    """Do that in both languages. The page is loaded again, and is English at the end."""
    for shown, following in (("en", "pt"), ("pt", "en")):
        look(page, f"{name}-{shown}")
        with page.expect_event("load"):
            page.evaluate(SWITCH, following)
        expect(page.locator("html")).to_have_attribute("lang", following)
        expect(page.locator("h1").first).to_be_visible()
