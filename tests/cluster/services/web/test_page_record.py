"""History and "Since your last visit" show one record, and a key leads to a first order."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Chromium, Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import Match, operate
from tests.cluster.services.web.test_page_on_a_phone import venue
from tests.cluster.services.web.test_page_trading import PHONE, assert_accessible, new_market, phone
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.phone_view import look, look_in_two_languages
from tests.support.web.reloading import json_after_reload

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "phone", "venue"]


def leave(page: Page) -> None:
    """Leave the site once it has noted how far the record was seen."""
    page.wait_for_function("Object.keys(localStorage).some(one => one.startsWith('record seen'))")
    page.goto("/licenses.txt")


def await_record(page: Page, kind: str, count: int) -> None:
    def rows() -> list[Any]:
        return page.request.get("/v1/activity?kind=everything").json().get("data", [])

    wait_until(lambda: sum(row["kind"] == kind for row in rows()) == count)


def test_fills_and_the_end_of_an_order_are_announced_once_and_stay_in_the_history(
    phone: Visitor,
) -> None:
    page, venue = phone.page, phone.venue
    market, path = new_market(venue, "While away?")
    page.goto(f"{path}&side=yes")
    page.get_by_role("button", name="More options").click()
    page.locator("#ticket").get_by_text("Limit", exact=True).click()
    page.get_by_label("Limit price").fill("20")
    page.get_by_label("Amount", exact=True).fill("20")
    page.locator(".send").click()
    expect(page.get_by_role("heading", name="Your order is in the book")).to_be_visible()
    page.goto(path)
    page.get_by_role("button", name="Edit").click()
    page.get_by_role("dialog").get_by_label("Limit price").fill("40")
    look(page, "order-change")
    page.get_by_role("button", name="Buy YES for up to $40.00").click()
    expect(page.locator("open-orders")).to_contain_text("Buy 100 YES at 40¢")
    leave(page)

    for count, shares in enumerate(("10", "20"), 1):
        offer(venue.trader(), market, "no", "0.6", shares)
        await_record(page, "fill", count)
    operate(venue, lambda admin: admin.close_market(market))
    await_record(page, "order_ended", 1)

    page.goto("/portfolio")
    ended = "The order to buy 70 YES at 40¢ was cancelled. The market closed."
    expect(page.locator(".last-visit li")).to_contain_text([ended, "Bought 30 YES at 40¢"])
    page.get_by_role("tab", name="History").click()
    rows = [ended, "Bought 20 YES at 40¢", "Bought 10 YES at 40¢", "Deposit"]
    expect(page.locator("tbody tr")).to_contain_text(rows)
    assert_accessible(page)
    look_in_two_languages(page, "record")
    again = json_after_reload(page, "/v1/activity.*from=")
    assert [row["kind"] for row in again["data"]] == ["order_ended"]
    expect(page.locator("tbody tr")).to_contain_text(rows)
    expect(page.locator(".last-visit")).to_have_count(0)


def test_owner_reads_and_sells_the_bets_of_an_agent_under_its_name(
    chromium: Chromium, venue: Venue
) -> None:
    wallet, owner = venue.wallet(), Browser(venue.url)
    visitor = Visitor(chromium, venue, wallet, viewport=PHONE)
    page = visitor.page
    page.goto("/portfolio")
    visitor.log_in()
    market, _ = new_market(venue, "By proxy?")
    offer(venue.trader(), market, "no", "0.5")
    offer(venue.trader(), market, "yes", "0.4")
    leave(page)
    owner.log_in(wallet)
    slot = approve(owner, wallet, slot="new", deposit="40", budget="100").json["slot"]
    key = {"label": "Scout", "scopes": ["read", "trade"], "slot": slot}
    assert owner("POST", "/v1/api-keys", key).status == 200
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.5", "shares": "20"}
    assert owner("POST", "/v1/orders", order, X_Agent=str(slot)).json["filled"] == "20"
    await_record(page, "fill", 1)

    page.goto("/agents")
    expect(page.locator(".last-visit li").first).to_contain_text("Scout: Bought 20 YES at 50¢")
    expect(page.locator(".agent .bets")).to_contain_text(re.compile(r"20 YES\s+By proxy"))
    look_in_two_languages(page, "agent-bets")
    page.get_by_role("button", name="Sell", exact=True).click()
    expect(page.get_by_role("dialog")).to_contain_text("About $8.00 goes into the agent")
    page.get_by_role("button", name="Sell the shares").click()
    expect(page.locator(".agent")).to_contain_text("✓ Sold 20 YES")

    await_record(page, "fill", 2)
    page.goto("/portfolio")
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_role("row", name="Scout: Sold 20 YES")).to_contain_text(
        "Stake $10.00 · Profit \N{MINUS SIGN}$2.00"
    )
    visitor.leave()


def test_lines_beside_a_new_key_place_an_order(phone: Visitor) -> None:
    page = phone.page
    page.goto("/account")
    expect(page.get_by_role("link", name="API reference")).to_have_attribute("href", "/docs")
    page.get_by_role("button", name="New API key").click()
    page.get_by_label("Name of the key").fill("First")
    page.get_by_label("Allow it to trade").check()
    page.get_by_role("button", name="Make the key").click()
    _, install, *lines = page.locator("#first-program").inner_text().splitlines()
    look(page, "first-program")

    assert page.request.get(install.split(" @ ")[1].rstrip('"')).ok
    path = str(Path(sys.executable).parent)  # This Python has the client already.
    done = subprocess.run(
        ["/bin/bash", "-ec", "\n".join(lines)], env={"PATH": path}, capture_output=True, check=False
    )

    assert done.returncode == 0, done.stderr
    (order,) = page.request.get("/v1/orders").json()["data"]
    assert (order["side"], order["shares"]) == ("buy", "100")


def test_bets_on_several_answers_get_one_notice_which_names_the_win(phone: Visitor) -> None:
    page, match = phone.page, Match(phone.venue, "Graz v Linz")
    for market in (match.home, match.draw, match.away):
        offer(phone.venue.trader(), market, "no", "0.6")
        page.goto(f"/events/{match.event}?market={market}&side=yes&amount=4")
        page.get_by_role("button", name="for $4.00").click()
        expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()
    page.get_by_role("button", name="Close").click()

    match.close()
    operate(phone.venue, lambda admin: admin.resolve_event(match.event, match.away))

    notice = page.locator(".notices .panel")
    expect(notice).to_contain_text([re.compile("You won with Away.*did not win: 2", re.DOTALL)])
    expect(notice).to_have_count(1)
