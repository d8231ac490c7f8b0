"""The page through a lost signal, sleep, an ended login, a wrong clock and an upgrade."""

import re
import time
from collections.abc import Iterator
from functools import partial
from typing import Final

import pytest
from playwright.sync_api import Page, Route, expect

from quorumbook.cluster.operations.deploy.kinds import Kind
from tests.cluster.services.web.conftest import Venue, Venues
from tests.cluster.services.web.test_front_page import open_period
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import operate
from tests.cluster.services.web.test_page_trading import assert_accessible, new_market, phone

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "phone"]
SHIFT_CLOCK: Final = "(ms => { const now = Date.now; Date.now = () => now() + ms; })"
AGE_ORDERS: Final = """sessionStorage.sentOrders = JSON.stringify(
  JSON.parse(sessionStorage.sentOrders)
    .map((sent) => ({ ...sent, lastSentAt: sent.lastSentAt - 60e3 })))"""
BLOCK_STORAGE: Final = """for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
  Object.defineProperty(window, name, { get() { throw new DOMException('Denied'); } });"""
HANG_PREVIEWS: Final = """() => {
  const send = fetch;
  window.fetch = (path, more) => (/preview/.test(path) ? new Promise(() => {}) : send(path, more));
}"""
SOCKETS: Final = """{
  const sockets = [];
  window.WebSocket = class extends WebSocket {
    constructor(url) { super(url); sockets.push(this); }
  };
  window.silence = () => sockets.forEach((one) => (one.onmessage = one.onclose = null));
}"""


@pytest.fixture(scope="module")
def venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Start an exchange: so many events would push those of other tests off the front page."""
    own = Venues(tmp_path_factory)
    yield own(Kind.TRIAL)
    own.stop()


def open_ticket(phone: Visitor, name: str) -> int:
    """Open the sheet of a new market that offers YES at 50 cents."""
    market, path = new_market(phone.venue, name)
    offer(phone.venue.trader(), market, "no", "0.5")
    phone.page.goto(f"{path}&side=yes")
    expect(phone.page.get_by_role("button", name="Buy YES for $100.00")).to_be_enabled()
    return market


def buy(page: Page) -> None:
    page.get_by_role("button", name="Buy YES for $100.00").click()


def lose_answer(route: Route) -> None:
    route.fetch()
    route.abort()


def record_orders(page: Page) -> list[str]:
    """Return a list that gets the address of each order that is sent from now on."""
    sent: list[str] = []
    page.on("request", lambda one: sent.append(one.url) if one.url.endswith("/orders") else None)
    return sent


def test_lost_order_is_reported_after_a_reload_and_never_sent_again(phone: Visitor) -> None:
    page = phone.page
    open_ticket(phone, "Lost on its way?")
    sent = record_orders(page)
    page.route("**/v1/orders", lambda route: route.abort(), times=1)
    buy(page)
    expect(page.get_by_role("heading", name="We don")).to_be_visible()

    page.evaluate(AGE_ORDERS)
    page.reload()

    expect(page.locator(".notices")).to_contain_text(re.compile("Not placed.*Lost on", re.DOTALL))
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()
    assert len(sent) == 1
    assert_accessible(page)


def test_new_tap_repeats_an_order_and_it_runs_once(phone: Visitor) -> None:
    page = phone.page
    open_ticket(phone, "Tapped twice?")
    page.route("**/v1/placed-order?*", lambda route: route.abort())
    page.route("**/v1/orders", lose_answer, times=1)
    buy(page)
    page.get_by_role("button", name="Send again").click()
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()
    expect(page.locator(".cash")).to_contain_text("$900.00")


def test_refused_order_is_not_repeated_after_sleep(phone: Visitor) -> None:
    page = phone.page
    open_ticket(phone, "Asleep in a queue?")
    sent = record_orders(page)

    def sleep_and_refuse(route: Route) -> None:
        page.evaluate(f"{SHIFT_CLOCK}(3600e3)")
        route.fulfill(status=429, body="Too many requests")

    page.route("**/v1/orders", sleep_and_refuse, times=1)
    buy(page)
    expect(page.get_by_role("heading", name="✕ Not placed")).to_be_visible()
    assert len(sent) == 1


@pytest.mark.parametrize(("deadline", "code"), [("1", "request_too_late"), ("x", "field_invalid")])
def test_server_rejects_a_write_after_its_deadline(venue: Venue, deadline: str, code: str) -> None:
    order = {
        "market": venue.market,
        "side": "buy",
        "outcome": "yes",
        "price": "0.01",
        "shares": "1",
    }
    answer = venue.trader()("POST", "/v1/orders", order, X_Not_After=deadline)
    assert (answer.status, answer.json["code"]) == (422, code)


def test_order_keeps_the_price_of_the_sums_that_are_shown(phone: Visitor) -> None:
    page, market = phone.page, open_ticket(phone, "Jumps?")
    page.evaluate(HANG_PREVIEWS)
    other = phone.venue.trader()
    offer(phone.venue.trader(), market, "no", "0.2")
    offer(other, market, "yes", "0.5")
    expect(page.locator(".sides .yes")).to_contain_text("80¢")
    expect(page.locator(".worst")).to_contain_text("82¢")
    expect(page.locator(".payout dd")).to_have_text("$125.00")
    page.wait_for_timeout(400)  # A new worst price counts only once it could be read.
    buy(page)
    expect(page.get_by_role("heading", name="✓ Bought 125 YES")).to_be_visible()


def test_withdrawal_without_an_answer_is_not_offered_again(phone: Visitor) -> None:
    page = phone.page
    page.get_by_role("button", name="Log out").click()
    page.get_by_role("button", name="Connect wallet").first.click()
    phone.choose_wallet("Test wallet")
    page.get_by_role("tab", name="Withdraw").click()
    page.route(
        "**/v1/withdrawals",
        lambda route: lose_answer(route) if route.request.method == "POST" else route.continue_(),
    )
    page.get_by_role("button", name="Withdraw $200.00").click()
    expect(page.get_by_text("may have gone through")).to_be_visible()
    expect(page.get_by_label("Amount in USDC")).to_be_empty()
    expect(page.locator(".cash")).to_contain_text("$800.00")


def test_result_of_an_order_outlasts_its_market(phone: Visitor) -> None:
    page, market = phone.page, open_ticket(phone, "Closes at once?")
    buy(page)
    expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()
    operate(phone.venue, lambda admin: admin.close_market(market))
    expect(page.locator(".notices")).to_contain_text("✓ Bought 200 YES")


def test_result_of_an_order_outlasts_its_period(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    (_, market), _ = open_period(venue, "cobalt", 0), open_period(venue, "cobalt", 1)
    offer(venue.trader(), market, "no", "0.5")
    page.goto("/series/cobalt?side=yes")
    buy(page)
    expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()
    operate(venue, lambda admin: admin.close_market(market))
    expect(page.locator(".outcome")).to_contain_text("cobalt 0?")
    expect(page.locator(".notices")).to_contain_text("✓ Bought")


def test_order_works_without_storage_with_a_wrong_clock_and_on_a_new_network(
    phone: Visitor,
) -> None:
    page = phone.page
    page.add_init_script(f"{BLOCK_STORAGE}{SOCKETS};{SHIFT_CLOCK}(-86400e3)")
    market = open_ticket(phone, "All at once?")
    page.evaluate("silence()")
    offer(phone.venue.trader(), market, "no", "0.6")
    expect(page.locator(".worst")).to_contain_text("42¢")

    began_ms = time.time() * 1_000
    with page.expect_request("**/v1/orders") as order:
        buy(page)
    expect(page.get_by_role("heading", name="✓ Bought 250 YES")).to_be_visible()
    assert int(order.value.headers["x-not-after"]) > began_ms


def test_ended_login_is_shown_and_can_be_renewed(phone: Visitor) -> None:
    page = phone.page
    token = page.request.get("/v1/session").json()["csrf_token"]
    assert page.request.post("/v1/logout", data={}, headers={"X-CSRF-Token": token}).ok

    expect(page.locator(".notices")).to_contain_text("Your login has ended")
    expect(page.locator(".cash")).to_have_count(0)
    assert_accessible(page)
    page.get_by_role("button", name="Continue").click()
    phone.choose_wallet("Signer")
    expect(page.locator(".cash")).to_contain_text("$1,000.00")
    expect(page.locator(".notices .panel")).to_have_count(0)


def fail_with(status: int, route: Route) -> None:
    """Answer as a proxy does, or with 0 not at all."""
    if status:
        route.fulfill(status=status, body="<h1>Error</h1>", headers={"Retry-After": "1"})
    else:
        route.abort()


def test_page_loads_without_a_tap_after_failed_reads(phone: Visitor) -> None:
    page = phone.page
    for path in ("**/v1/session", "**/v1/cards?*"):
        for status in (429, 502, 0):
            page.route(path, partial(fail_with, status), times=1)
    page.goto("/")
    page.evaluate("window.isFirstLoad = true")

    expect(page.locator(".card").first).to_be_visible()
    expect(page.locator(".cash")).to_contain_text("$1,000.00")
    assert page.evaluate("window.isFirstLoad")


def test_part_that_an_upgrade_has_removed_offers_a_reload(phone: Visitor) -> None:
    page = phone.page
    page.route("**/assets/operator-page-*", partial(fail_with, 404), times=1)
    page.goto("/operator")
    expect(page.locator(".notices")).to_contain_text("A part of this page did not load")
    page.get_by_role("button", name="Reload").click()
    expect(page.locator("operator-page")).to_be_attached()
    missing = phone.venue.reader("GET", "/assets/main-AAAAAAAA.js")
    assert (missing.status, missing.headers["cache-control"]) == (404, "no-store")
