"""The operator's page, and the login that opens it."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import WIDTHS, Visitor, chromium
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.slow

__all__ = ["chromium"]


def type_in(terminal: Terminal, *words: str) -> Any:
    """Run a command in a thread of its own: Playwright's event loop runs in this one."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(terminal, *words).result()


def test_operator_page_lists_pending_decisions_with_working_commands(
    chromium: Chromium, venue: Venue
) -> None:
    """The page is read-only: it shows the commands to run."""
    visitor = Visitor(chromium, venue, venue.wallet(), bypass_csp=True)
    page = visitor.page
    market = venue.open_market("Storm on Friday")
    type_in(venue.terminal, "market", "close", str(market))

    page.goto("/operator")
    expect(page.get_by_text("quorumbook web login")).to_be_visible()
    page.goto(type_in(venue.terminal, "web", "login")["url"])
    expect(page.get_by_role("heading", name="Trading is up.")).to_be_visible()
    expect(page.get_by_text("are missing here until prometheus is set")).to_be_visible()
    latency = page.locator(".totals div", has_text="Typical answer")
    expect(latency).to_contain_text(" ms")  # Although nobody trades.
    nodes = page.get_by_role("table").first.get_by_role("row")
    expect(nodes).to_have_count(4)
    expect(nodes.filter(has_text="leader")).to_have_count(1)
    expect(page.get_by_text(f"quorumbook resolution propose {market} 1")).to_be_visible()

    type_in(venue.terminal, "config", "limit", "challenge_seconds", "600")
    type_in(venue.terminal, "pause", "cancel-only", "--market", str(market))
    try:
        propose = page.get_by_text(f"quorumbook resolution propose {market} 1")
        expect(propose).to_be_visible()
        end = page.get_by_text(f"quorumbook pause none --market {market}")
        expect(end).to_be_visible()
        page.set_viewport_size({"width": WIDTHS[0], "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") == WIDTHS[0]
        assert Axe().run(page).response["violations"] == []
        for command in (propose, end):
            type_in(venue.terminal, *command.inner_text().split()[1:])
    finally:
        type_in(venue.terminal, "config", "limit", "challenge_seconds", "0")

    page.goto(f"/events/{venue.event}?market={market}")
    page.get_by_text("This market").click()
    page.get_by_label("Rules").fill("<b>Gusts</b> above 100 km/h")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Saved.")).to_be_visible()
    assert Browser(venue.url)("GET", f"/v1/markets/{market}").json["rules"].startswith("<b>Gusts")
    assert Axe().run(page).response["violations"] == []
    page.get_by_role("button", name="Log out").click()
    expect(page.get_by_role("button", name="Connect wallet")).to_be_visible()
    page.goto("/operator")
    expect(page.get_by_text("quorumbook web login")).to_be_visible()
    visitor.leave()


def test_market_source_is_not_linked_to_the_url_of_its_event(
    chromium: Chromium, venue: Venue
) -> None:
    """The event's URL may belong to a different site."""
    event = str(type_in(venue.terminal, "event", "create", "Tides", "--independent")["event"])
    market = str(
        type_in(venue.terminal, "market", "create", event, "High tide", "--open")["market"]
    )
    describe = ("web", "describe")
    type_in(venue.terminal, *describe, "event", event, "--source-url", "https://agency.example")
    type_in(venue.terminal, *describe, "market", market, "--source", "Harbour office")
    reader = Browser(venue.url)
    wait_until(
        lambda: reader("GET", f"/v1/markets/{market}").json.get("source") == "Harbour office"
    )
    visitor = Visitor(chromium, venue, venue.wallet())
    visitor.page.goto(f"/events/{event}")
    expect(visitor.page.get_by_text("Harbour office")).to_be_visible()
    expect(visitor.page.get_by_role("link", name="Harbour office")).to_have_count(0)
    visitor.leave()
