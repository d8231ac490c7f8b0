"""`up --site`, from a founder's files to the page in a browser."""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect, sync_playwright

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.cluster.services.web.test_page import PATIENCE_MS
from tests.cluster.services.web.test_site import SVG, write
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.chromium import FLAGS

pytestmark = pytest.mark.slow

SITE: Final = """
name = "Acme <i>Bets</i>"
headline = "What will we <b>ship</b>?"
logo = "logo.svg"
dark_logo = "dark.svg"
color = "#ffd400"
yes_color = "#3c3"
no_color = "f00"
translations = "texts.json"
links = { "House <rules>" = "https://acme.example/rules" }
"""
MARKETS: Final = """
[[series]]
name = "btc"
title = "Bitcoin up or down at {end}?"
period = "20s"
rule = "up or down"
challenge = "1s"
source = { simulated = "BTC", around = 100000 }
"""


@pytest.fixture
def terminal(tmp_path: Path) -> Iterator[Terminal]:
    """Return the commands of a cluster, which is stopped afterwards."""
    commands = Terminal(tmp_path / "cluster")
    yield commands
    if commands.data.exists():
        stop_all(commands.deployment)


@pytest.mark.skipif(not shutil.which("chromium"), reason="needs Debian's package chromium")
def test_founders_site_is_shown_installable_and_changed_without_a_rebuild(
    terminal: Terminal, tmp_path: Path
) -> None:
    write(tmp_path, SVG.format("navy"), "logo.svg")
    write(tmp_path, SVG.format("white"), "dark.svg")
    write(tmp_path, '{"fr": {"Events": "<b>Paris</b>"}}', "texts.json")
    up = ("up", "--detach", "--site", str(write(tmp_path, SITE)))
    new = ("--profile", "dev", "--chain", "none", "--base-port", str(free_base_port()))
    markets = write(tmp_path, MARKETS, "markets.toml")
    url = terminal(*up, *new, "--markets", str(markets))["web"][0]["url"]
    expect.set_options(timeout=PATIENCE_MS)
    # Browsers install nothing from a private window, which a context without a profile is.
    with (
        sync_playwright() as playwright,
        playwright.chromium.launch_persistent_context(
            tmp_path / "profile",
            executable_path=shutil.which("chromium"),
            args=FLAGS,
            viewport={"width": 390, "height": 800},
        ) as context,
    ):
        page = context.new_page()
        page.goto(url)
        expect(page).to_have_title("Acme <i>Bets</i>")
        expect(page.get_by_role("heading", level=1)).to_have_text("What will we <b>ship</b>?")
        link = page.get_by_role("contentinfo").get_by_role("link", name="House <rules>")
        expect(link).to_have_attribute("href", "https://acme.example/rules")
        expect(page.locator(".top .main")).to_have_css("background-color", "rgb(255, 212, 0)")
        expect(page.locator(".card")).to_contain_text(re.compile(r"Price now\s+[\d,.]+\s+[▲▼]"))
        expect(page.get_by_role("link", name=re.compile("^Down"))).to_be_visible()
        for scheme, logo in (("dark", "/dark-logo.png"), ("light", "/logo.png")):
            page.emulate_media(color_scheme=scheme)  # type: ignore[arg-type]
            expect(page.locator(".brand img")).to_have_attribute("src", logo)
            expect(page.locator(".brand img")).to_have_js_property("naturalHeight", 96)
            assert Axe().run(page).response["violations"] == []
        obstacles = context.new_cdp_session(page).send("Page.getInstallabilityErrors")
        assert obstacles == {"installabilityErrors": []}
        page.get_by_label("Language").select_option(label="français")
        expect(page.get_by_role("link", name="<b>Paris</b>")).to_be_visible()

    write(tmp_path, 'name = "Beta"')
    terminal(*up)
    visitor = Browser(url)
    wait_until(lambda: visitor("GET", "/manifest.json").json["name"] == "Beta")
    assert b'og:site_name" content="Beta"' in visitor("GET", "/").content
    challenge = visitor("POST", "/v1/login/challenge", {"address": "0x" + "11" * 20})
    assert "Log in to Beta." in challenge.json["message"]
