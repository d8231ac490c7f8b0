"""Taps the default bet on each kind of market of a running demo, and counts the whole fills.

`ARGS="http://localhost:PORT --visitors 4"` names the demo, and how many visitors bet.
"""

import argparse
import shutil
from typing import Final

from playwright.sync_api import Browser, Page, sync_playwright

from tests.support.web.chromium import FLAGS

KINDS: Final = {
    "bitcoin": ".card:has-text('Bitcoin')",
    "ether": ".card:has-text('Ether up')",
    "live-match": ".card:has(.on-air)",
    "coming-match": ".card:has-text('Harbour City')",
    "several-answers": ".card:has(.leading)",
    "yes-or-no": ".card:has(.both):not(:has(.period))",
}
_BETS: Final = 10
"""A test wallet has the money for this many."""
_READING_MS: Final = 1_000


def place_default_bets(browser: Browser, url: str, kind: str) -> list[str]:
    """Return the results of a new visitor's bets. The first one also makes a test wallet."""
    with browser.new_context() as context:
        page = context.new_page()
        page.set_default_timeout(180_000)
        page.goto(url)
        return [_bet(page, KINDS[kind], number) for number in range(_BETS)]


def _bet(page: Page, cards: str, number: int) -> str:
    buttons = page.locator(cards).first.locator(".button")
    buttons.first.wait_for()
    buttons.nth(number % buttons.count()).click()
    page.wait_for_timeout(_READING_MS)
    page.locator("#ticket .send").click()
    page.locator("#ticket .answer h3").wait_for()
    result = " ".join(page.locator("#ticket .answer").inner_text().split())
    page.get_by_role("link", name="Events", exact=True).click()
    return result


def main() -> None:
    """Print the count for each kind, and each bet that did not fill whole."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url")
    parser.add_argument("--visitors", type=int, default=1, help="each places ten bets")
    parser.add_argument("--kinds", nargs="+", choices=KINDS, default=[*KINDS])
    options = parser.parse_args()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        for kind in options.kinds:
            visits = [
                place_default_bets(browser, options.url, kind) for _ in range(options.visitors)
            ]
            failed = [
                f"  bet {number}: {one}"
                for results in visits
                for number, one in enumerate(results, 1)
                if not one.startswith("✓")
            ]
            count = _BETS * len(visits)
            print(
                f"{kind}: {count - len(failed)} of {count} filled whole",
                *failed,
                sep="\n",
                flush=True,
            )
