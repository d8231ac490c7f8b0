"""A newcomer's first minute on a phone: the simple ticket, live markets and the portfolio."""

import re
import time
from contextlib import closing

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.live_prices import LivePrice, write_live_price
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.limits import Limit
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_front_page import HOUR_NS, open_period
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import operate
from tests.cluster.services.web.test_page_on_a_phone import buy, open_ticket, venue
from tests.cluster.services.web.test_page_trading import assert_accessible, new_market, phone
from tests.support.waiting import wait_until

__all__ = ["chromium", "phone", "venue"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
TAP_AS_THE_PRICE_CHANGES = """line => new MutationObserver(() => {
  if (line.textContent.includes('82'))
    queueMicrotask(() => document.querySelector('.send').click());
}).observe(line, { subtree: true, characterData: true })"""


def test_ticket_is_simple_until_a_trader_opens_it_and_back_keeps_the_draft(phone: Visitor) -> None:
    page = phone.page
    open_ticket(phone, "Simple?")
    controls = page.locator("#ticket :is(input, button):not(.close)")
    expect(controls).to_have_count(5)  # Two sides, the amount, the button and "More options".
    expect(page.locator(".payout dd")).to_have_text("$200.00")
    expect(page.locator(".worst")).to_have_text("Worst price 52¢ · Fee $0.00")
    assert_accessible(page)

    page.get_by_role("button", name="More options").click()
    page.locator("#ticket").get_by_text("Limit", exact=True).click()
    page.get_by_label("Limit price").fill("31")
    page.get_by_label("Amount", exact=True).fill("62")
    page.get_by_role("button", name="Close").click()
    page.get_by_role("link", name="Portfolio").click()
    page.go_back()
    page.get_by_role("button", name="Buy YES 50¢").click()
    expect(page.get_by_label("Limit price")).to_have_value("31")
    expect(page.get_by_label("Amount", exact=True)).to_have_value("62")

    open_ticket(phone, "Remembered?")
    page.get_by_label("Worst price").fill("90")
    page.locator("#ticket").get_by_text("Shares", exact=True).click()
    page.get_by_role("button", name="Fewer options").click()
    expect(page.get_by_label("Amount", exact=True)).to_be_empty()  # Shares never become dollars.
    page.get_by_label("Amount", exact=True).fill("10")
    expect(page.locator(".worst")).to_contain_text("52¢")


def test_bet_is_one_row_and_the_first_screens_show_what_matters(phone: Visitor) -> None:
    page, (market, path) = phone.page, new_market(phone.venue, "Three fills?")
    maker = phone.venue.trader()
    for price in ("0.51", "0.5", "0.49"):
        offer(maker, market, "no", price, "70")
    page.goto(f"{path}&side=yes")
    buy(page)
    expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()

    page.goto("/")
    for part in (".brand span", "nav", ".card"):
        expect(page.locator(part).first).to_be_in_viewport(ratio=1)
    page.get_by_role("link", name="Portfolio").click()
    expect(page.get_by_role("row", name="Three fills?")).to_be_in_viewport(ratio=1)
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_role("row", name="Bought")).to_contain_text(["Bought 200.19 YES at 50¢"])


@pytest.mark.parametrize(("maker_pays", "result"), [("0.44", "✓"), ("0.56", "✓"), ("0.2", "✕")])
def test_default_bet_survives_a_usual_move_during_the_delay_but_no_jump(
    phone: Visitor, maker_pays: str, result: str
) -> None:
    page, venue, maker = phone.page, phone.venue, phone.venue.trader()
    name, end_ns = f"coin{maker_pays[2:]}", time.time_ns() + 300 * 10**9
    _, market = open_period(venue, name, 0, period_end=str(end_ns))
    operate(venue, lambda admin: admin.set_taker_delay(market, 4 * 10**9))
    wait_until(lambda: venue.reader("GET", f"/v1/markets/{market}").json["taker_delay_ms"], 120)
    offer(maker, market, "no", "0.5")
    page.goto(f"/series/{name}?side=yes")

    buy(page)
    expect(page.locator(".cash")).to_contain_text("$900.00")  # The order waits.
    maker("DELETE", "/v1/orders")
    offer(maker, market, "no", maker_pays)

    expect(page.locator("#ticket .answer h3")).to_contain_text(result)


def test_delayed_bet_names_its_least_win_and_fills_within_a_size_limit(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    market, path = new_market(venue, "Limited?")
    operate(venue, lambda admin: admin.set_taker_delay(market, 10**9))
    operate(venue, lambda admin: admin.configure(Limit.LOTS_PER_ORDER, 50_000))
    wait_until(lambda: venue.reader("GET", f"/v1/markets/{market}").json["taker_delay_ms"], 120)
    offer(venue.trader(), market, "no", "0.5")
    page.goto(f"{path}&side=yes")
    expect(page.locator(".payout")).to_contain_text("At least $181.81")
    buy(page)
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()


def test_price_that_moves_under_the_finger_is_not_accepted(phone: Visitor) -> None:
    page, market = phone.page, open_ticket(phone, "Under the finger?")
    page.locator(".worst").evaluate(TAP_AS_THE_PRICE_CHANGES)
    with page.expect_request("**/v1/orders") as order:
        offer(phone.venue.trader(), market, "no", "0.2")
        offer(phone.venue.trader(), market, "yes", "0.5")
    assert '"price":"0.52"' in str(order.value.post_data)


def test_price_market_draws_the_coin_and_names_local_times(
    chromium: Chromium, venue: Venue
) -> None:
    start_ns = time.time_ns() // HOUR_NS * HOUR_NS
    hour = start_ns // HOUR_NS % 24
    title = f"Lead up or down, {hour:02}:00 to {(hour + 2) % 24:02}:00 UTC?"
    open_period(
        venue, "lead", 0, title, period_start=str(start_ns), period_end=str(start_ns + 2 * HOUR_NS)
    )
    catalogue = CatalogueAccess(history_address(venue.terminal.data))
    with closing(catalogue), catalogue.writing() as transaction:
        for seconds, value in ((30, "97100"), (20, "97150")):
            at_ns = time.time_ns() - seconds * 10**9
            write_live_price(transaction, LivePrice("lead", value, at_ns, at_ns))
    visitor = Visitor(chromium, venue, venue.wallet(), timezone_id="Asia/Kolkata", locale="en-GB")
    page = visitor.page

    page.goto("/series/lead")

    expect(
        page.get_by_role("img", name=re.compile("Price: from 97,100.* to 97,150"))
    ).to_be_visible()
    first, last = ((hour + offset) % 24 for offset in (5, 7))
    expect(page.get_by_role("heading", level=1)).to_have_text(
        re.compile(rf"{first}:30.*{last}:30\?")
    )
    visitor.leave()


def test_limit_sale_keeps_its_price_through_a_reload(phone: Visitor) -> None:
    page = phone.page
    open_ticket(phone, "Reloaded?")
    buy(page)
    page.get_by_role("button", name="New order").click()
    page.get_by_role("button", name="More options").click()
    for choice in ("Sell", "Limit"):
        page.locator("#ticket").get_by_text(choice, exact=True).click()
    page.get_by_label("Amount", exact=True).fill("50")
    page.get_by_label("Limit price").fill("80")

    page.reload()

    expect(page.get_by_role("button", name="Sell YES for $40.00")).to_be_enabled()
