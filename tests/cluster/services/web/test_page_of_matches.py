"""Matches on the trading page. `QUORUMBOOK_SCREENSHOTS` names a folder for pictures."""

import os
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect, sync_playwright

from quorumbook.cluster.services.web.settings.processes import find_web
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.markets.test_up_markets import started
from tests.support.sports import TOKEN, VARIABLES, Game, Provider, State, settings
from tests.support.web.chromium import FLAGS

pytestmark = pytest.mark.slow
TEAMS = ("Northern Lights Esports Academy", "Red Pandas")
PATIENCE_MS = 120_000


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[str, Provider]]:
    for variable in VARIABLES:
        monkeypatch.setenv(variable, TOKEN)
    games = Game(1, State(7_200)), Game(5_001, State(3_600, teams=TEAMS))
    provider, file = Provider(time.time(), *games, per_minute=500), tmp_path / "m.toml"
    with ExitStack() as ending:
        url, keys = ending.enter_context(providing(provider)), {"poll": "2s", "challenge": "20s"}
        file.write_text("".join(settings(one, url, **keys) for one in ("football", "esports")))
        terminal = ending.enter_context(started(tmp_path, file, "--web"))
        yield find_web(terminal.data)[0].url, provider


def look(page: Page, name: str) -> None:
    """Check that the page fits a phone and a desk."""
    for width in (390, 1_280):
        page.set_viewport_size({"width": width, "height": 844})
        page.wait_for_timeout(1_000)  # Charts follow the new size.
        if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
            page.screenshot(path=Path(folder) / f"match-{name}-{width}.png", full_page=True)
        page.wait_for_function("() => document.documentElement.scrollWidth <= innerWidth")


def await_text(page: Page, text: str) -> None:
    """Load the page again until it has a text."""
    deadline = time.monotonic() + PATIENCE_MS / 1_000
    while text not in page.locator("body").inner_text():
        assert time.monotonic() < deadline, text
        page.reload()
        page.wait_for_timeout(3_000)


def test_sides_have_the_names_of_the_teams(site: tuple[str, Provider]) -> None:
    url, provider = site
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        page = browser.new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.goto(url)
        provider.games[0] = provider.games[0].then(0, status="postponed")
        await_text(page, "Postponed")
        expect(page.locator(".card:has-text('Pandas') .picks .button")).to_contain_text(
            TEAMS, timeout=PATIENCE_MS
        )
        look(page, "cards")
        page.get_by_role("link", name=" v ".join(TEAMS)).click()
        expect(page.locator("order-ticket")).to_contain_text(TEAMS[1], timeout=PATIENCE_MS)
        look(page, "open")
        assert page.locator("#ticket").evaluate("one => one.scrollWidth <= one.clientWidth")
        provider.games[1] = provider.games[1].then(0, starts=0).played(0, 0, (0, 2))
        await_text(page, "Red Pandas won")
        look(page, "over")
