"""The page Agents, the terms and the notice for blocked users, in Chromium."""

import asyncio
import json
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, expect

from quorumbook.client.agent.entries import instructions, mcp_servers
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, offer, visitor
from tests.cluster.services.web.test_page_wallets import SIGN, connect
from tests.support.agents.conversation import over_stdio
from tests.support.waiting import wait_until
from tests.support.web.restricted import restricted_web
from tests.support.web.web_process import program, status_of

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "visitor"]


def check_looks(page: Page, folder: Path, name: str) -> None:
    """Check a phone and a desktop, light and dark, and leave screenshots in `folder`."""
    for width in (390, 1440):
        page.set_viewport_size({"width": width, "height": 900})
        page.evaluate("scrollTo(0, 0)")
        for scheme in ("light", "dark"):
            page.emulate_media(color_scheme=scheme)
            page.screenshot(path=folder / f"{name}-{width}-{scheme}.png", full_page=True)
            if (width == 390) == (scheme == "dark"):
                found = Axe().run(page)
                assert found.violations_count == 0, found.generate_report()
        assert page.evaluate("document.documentElement.scrollWidth") <= width


def shown_entry(page: Page) -> Any:
    """Return the entry under `mcpServers` that the page shows."""
    return json.loads(page.locator("pre").inner_text())["mcpServers"]["quorumbook"]


def shown_key(page: Page) -> list[str]:
    """Return the id and the secret in it."""
    return str(shown_entry(page)["env"]["QUORUMBOOK_AGENT_KEY"]).split(":")


async def buy_twice(entry: Any, market: int) -> None:
    """Buy 20 shares, then try to buy more than the budget allows."""
    terms = {"market": market, "side": "buy", "outcome": "yes", "price": 0.5}
    async with over_stdio(entry) as agent:
        await agent.order(**terms, shares=20)
        assert "agent_spend_exceeded" in await agent.error("prepare_order", **terms, shares=50)


def test_key_from_the_page_trades_until_its_owner_stops_it(
    visitor: Visitor, tmp_path: Path
) -> None:
    venue, wallet, page = visitor.venue, connect(visitor), visitor.page
    market = venue.open_market("Thunder")
    offer(venue.trader(), market, "no", "0.5")
    page.get_by_role("button", name="Deposit $200.00").click()
    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    wallet.approved.clear()
    page.get_by_role("link", name="Agents", exact=True).click()
    page.get_by_label("Name", exact=True).fill("scout")
    page.get_by_label("Amount in USDC").fill("40")
    expect(page.get_by_label("Budget in USDC a day")).to_have_value("200")
    page.get_by_label("Budget in USDC a day").fill("30")
    page.get_by_role("button", name="Sign and give it $40.00").click()
    page.get_by_label("Python on the agent").fill(sys.executable)
    assert wallet.approved == [SIGN]
    entry, key = shown_entry(page), ":".join(shown_key(page))
    assert entry == mcp_servers(venue.url, key, real_money=False, confirm=False)["quorumbook"]
    page.get_by_label("Allow orders with real money").check()
    page.get_by_label("Ask me before each order").check()
    page.get_by_role("tab", name="OpenClaw").click()
    expect(page.locator("pre")).to_contain_text("openclaw")
    lines = page.locator("pre").inner_text().splitlines()
    printed = instructions(mcp_servers(venue.url, key, real_money=True, confirm=True))[-4:]
    assert (lines[0], json.loads(lines[1])) == (printed[0], json.loads(printed[1]))

    with ThreadPoolExecutor() as thread:  # Playwright has this thread's event loop.
        thread.submit(asyncio.run, buy_twice(entry, market)).result()
    card = page.get_by_role("article", name="scout")
    card.get_by_text("1 refused attempt").click()
    expect(card).to_contain_text("Tried to buy 50 YES at 50¢")
    expect(card).to_contain_text("That is above its budget.")
    expect(card.locator("dl div", has_text="Budget left")).to_contain_text("$20.00")
    check_looks(page, tmp_path, "agents")
    page.get_by_role("button", name="I have saved it").click()
    expect(page.locator("pre")).to_have_count(0)
    card.get_by_role("button", name="Stop").click()
    expect(page.get_by_role("link", name="Cash $190.00")).to_be_visible()

    card.get_by_role("button", name="Start again").click()
    page.get_by_role("button", name="Sign and give it $40.00").click()
    assert status_of(program(venue.url, *shown_key(page))) == 200
    assert status_of(program(venue.url, *key.split(":"))) == 401
    expect(page.get_by_role("article")).to_have_count(1)

    page.goto("/agents?lang=pt")
    page.locator("article summary").click()
    expect(page.locator("article details li")).to_contain_text("Tentou comprar 50")


def test_interrupted_agent_gets_its_key_later_and_loses_it_when_removed(visitor: Visitor) -> None:
    page = visitor.page
    page.goto("/agents")
    page.get_by_role("button", name="Connect a wallet to create an agent").click()
    visitor.choose_wallet("Test wallet")
    page.route("**/v1/api-keys", lambda route: route.abort(), times=1)
    page.get_by_label("Name", exact=True).fill("late")
    page.get_by_role("button", name="Sign and give it $50.00").click()
    expect(page.get_by_text("late has its cash.")).to_be_visible()
    page.reload()
    card = page.get_by_role("article", name="late")
    expect(card).to_contain_text("It has no key yet.")
    card.get_by_role("button", name="New key").click()
    agent = program(visitor.venue.url, *shown_key(page))
    assert agent("GET", "/v1/balances").json["cash"] == "50"
    card.get_by_role("button", name="Stop").click()
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()

    page.set_viewport_size({"width": 390, "height": 844})
    card.get_by_role("button", name="Remove").click()
    assert status_of(agent) == 200
    page.get_by_role("button", name="Remove the agent").click()
    expect(page.get_by_text("You have no agents yet.")).to_be_visible()
    wait_until(lambda: status_of(agent) == 401)


def test_account_lists_makes_and_revokes_keys_with_their_last_use(
    visitor: Visitor, tmp_path: Path
) -> None:
    venue, page = visitor.venue, visitor.page
    page.goto("/account")
    visitor.log_in()
    expect(page.get_by_text("You have no API keys.")).to_be_visible()
    page.get_by_role("button", name="New API key").click()
    page.get_by_label("Name of the key").fill("<b>sheet</b>")
    page.get_by_role("button", name="Make the key").click()
    reader = program(venue.url, *page.get_by_label("Key to copy").input_value().split(":"))
    row = page.get_by_role("listitem").filter(has_text="<b>sheet</b>")
    expect(row).to_contain_text(re.compile(r"Only reads.*Expires.*No use is recorded", re.DOTALL))
    check_looks(page, tmp_path, "keys")

    wait_until(lambda: reader("GET", "/v1/api-keys").json["data"][0]["last_used_at"])
    page.reload()
    expect(row).to_contain_text("Last used")
    row.get_by_role("button", name="Revoke").click()
    check_looks(page, tmp_path, "revoke")
    page.get_by_role("button", name="Revoke the key").click()

    expect(row).to_have_count(0)
    wait_until(lambda: status_of(reader) == 401)


def test_page_shows_the_terms_first_and_lets_a_blocked_user_sell(
    chromium: Chromium, venue: Venue, tmp_path: Path
) -> None:
    market, maker = venue.open_market("Frost"), venue.trader()
    offer(maker, market, "no", "0.5")
    offer(maker, market, "yes", "0.4")
    visitor = Visitor(chromium, venue, venue.wallet(), extra_http_headers={"X-Country": "NZ"})
    page = visitor.page
    with restricted_web(venue.terminal.data, tmp_path / "web") as web:
        page.goto(f"{web.url}/events/{venue.event}?market={market}")
        visitor.log_in()
        page.get_by_role("button", name="Read the terms to trade").click()
        expect(page.get_by_text("2. <b>Prices</b> can fall.")).to_be_visible()
        check_looks(page, tmp_path, "terms")
        page.get_by_role("button", name="I accept the terms").click()
        page.get_by_role("button", name="Buy YES for $100.00").click()
        expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()

        page.context.set_extra_http_headers({"X-Country": "US"})
        page.reload()
        expect(page.get_by_text("buy or deposit from your location")).to_be_visible()
        expect(page.get_by_role("button", name="You can only sell")).to_be_disabled()
        check_looks(page, tmp_path, "blocked")
        expect(page.get_by_text("You hold 200 YES")).to_be_visible()
        page.get_by_role("button", name="Sell", exact=True).click()
        page.get_by_role("button", name="Sell YES for about $80.00").click()
        expect(page.get_by_role("heading", name="✓ Sold 200 YES")).to_be_visible()

        page.context.set_extra_http_headers({"X-Country": "NZ"})
        page.context.clear_cookies()
        page.goto(web.url)
        page.get_by_role("button", name="Connect wallet").first.click()
        page.get_by_role("button", name="Test wallet").click()
        page.get_by_role("button", name="I accept the terms").click()
        expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()
        visitor.leave()
