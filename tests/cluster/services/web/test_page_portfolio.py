"""What a bet is worth and what has happened to it, as the page tells it on a phone."""

import re
import secrets
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook import Client, SyncClient
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_front_page import open_period, resolve_yes
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import Match, operate
from tests.cluster.services.web.test_page_journeys import inspect, tap
from tests.cluster.services.web.test_page_trading import PHONE, new_market, phone
from tests.cluster.services.web.test_page_under_load import log_in_twice
from tests.support.web.browser import Wallet
from tests.support.web.taps import tap_three_times

__all__ = ["chromium", "phone"]
pytestmark = [pytest.mark.slow, pytest.mark.integration]


def open_race(venue: Venue) -> list[int]:
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        event = operator.admin.create_event(f"Race {secrets.token_hex(3)}", exclusive=True).result
        markets = [operator.admin.create_market(event, name).result for name in "ABC"]
        for market in markets:
            operator.admin.open_market(market)
    return markets


def test_totals_know_exclusive_answers_and_follow_an_offer_without_a_bid(
    chromium: Chromium, venue: Venue
) -> None:
    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop runs in this one.
        markets = thread.submit(open_race, venue).result()
    (visitor, owner), other = log_in_twice(chromium, venue), venue.trader()
    for market in markets:
        venue.await_open(market)
        offer(other, market, "yes", "0.35", "100")
        offer(owner, market, "no", "0.65", "100")
    visitor.page.get_by_role("link", name="Portfolio").click()

    def shows(name: str, amount: str) -> None:
        expect(visitor.page.locator(".totals div", has_text=name)).to_contain_text(amount)

    shows("Stake", "$195.00")
    shows("To win", "$200.00")
    shows("All together", "$1,000.00")
    offer(other, markets[0], "yes", "0.99", "100")  # NO is on offer at a cent.
    shows("All together", "$936.00")
    shows("Profit", "\N{MINUS SIGN}$64.00")
    visitor.leave()


def test_taps_on_buy_bet_once_and_the_event_tells_holdings_and_results(phone: Visitor) -> None:
    page, match = phone.page, Match(phone.venue, "Leeds v Derby")
    offer(other := phone.venue.trader(), match.away, "no", "0.75", "1000")
    offer(other, match.away, "yes", "0.2")
    page.goto(f"/events/{match.event}?market={match.away}&side=yes")
    bought = page.get_by_role("heading", name="✓ Bought 400 YES")
    tap_three_times(page.get_by_role("button", name="Buy Away for $100.00"), bought)
    assert len(page.request.get("/v1/fills").json()["data"]) == 1

    page.goto(f"/events/{match.event}?market={match.home}")
    expect(page.get_by_text("You hold 400 Away")).to_be_visible()
    page.evaluate("() => { navigator.share = async ({ url }) => (window.shared = url); }")
    tap(page, "Buy NO of Away")
    page.get_by_label("Amount", exact=True).fill("80")
    expect(page.locator("#ticket")).to_contain_text("Buying NO sells your 100 YES.")
    inspect(page, "opposite")
    tap(page, "Buy NO on Away for $80.00")
    expect(page.locator(".answer")).to_contain_text("sold your 100 YES, and $100.00 went into")
    tap(page, "Close")
    page.get_by_role("button", name="Share", exact=True).click()
    assert page.evaluate("shared").endswith(f"?market={match.away}&side=no")
    page.get_by_text("You hold 300 Away").scroll_into_view_if_needed()
    inspect(page, "holdings")

    match.close()
    operate(phone.venue, lambda admin: admin.resolve_event(match.event, match.home))
    expect(page.locator(".outcome")).to_contain_text("Your $75.00 on Away lost.")
    page.locator(".outcome").scroll_into_view_if_needed()
    inspect(page, "lost")
    page.evaluate("localStorage.odds = 'decimal'")
    page.goto("/portfolio")
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_role("row", name="Lost 300 YES Away")).to_contain_text("Stake $75.00")
    expect(page.get_by_role("row", name="100 YES and 100 NO became cash")).to_be_visible()
    page.get_by_role("row", name="Bought 400 YES at 4.00").scroll_into_view_if_needed()
    inspect(page, "history")


def test_limit_order_has_one_cost_and_its_fills_and_locked_shares_show(phone: Visitor) -> None:
    page, other = phone.page, phone.venue.trader()
    market, path = new_market(phone.venue, "Frost?", taker_fee_bps=400)
    offer(other, market, "yes", "0.3")

    def enter_limit(amount: str, price: str) -> None:
        page.get_by_role("radio", name="Limit").check()
        page.get_by_label("Amount", exact=True).fill(amount)
        page.get_by_label("Limit price").fill(price)

    page.goto(f"{path}&side=yes")
    tap(page, "More options")
    enter_limit("50", "40")
    expect(page.locator(".worst")).to_contain_text("Fee up to $1.17")
    inspect(page, "limit-order")
    tap(page, "Buy YES for $50.00")
    expect(page.locator(".cash")).to_contain_text("$950.00")
    tap(page, "Close")
    expect(page.get_by_role("row", name="Buy 122.07 YES")).to_contain_text("$50.00")

    offer(other, market, "no", "0.6", "47")
    notice = "Your order bought 47 YES at 40¢. The other 75.07 wait in the book."
    expect(page.locator(".notices")).to_contain_text(notice)
    page.get_by_text("47 filled, 75.07 left").scroll_into_view_if_needed()
    inspect(page, "partial-fill")

    tap(page, "Buy YES")
    enter_limit("5", "10")  # This draft is never sent.
    tap(page, "Close")
    page.get_by_role("link", name="Portfolio").click()
    page.get_by_role("link", name="Sell", exact=True).click()
    expect(page.locator(".send")).to_contain_text("Sell YES for about")
    expect(page.get_by_role("radio", name="Market")).to_be_checked()
    enter_limit("47", "70")
    tap(page, "Sell YES for")
    expect(page.get_by_role("heading", name="Your order is in the book")).to_be_visible()
    tap(page, "Close")

    page.get_by_role("button", name="Sell", exact=True).click()
    expect(page.locator(".send")).to_have_text("An open order holds your shares")
    inspect(page, "locked")
    locking = page.locator("#ticket").get_by_role("row", name="Sell 47 YES at 70¢")
    locking.get_by_role("button", name="Cancel").click()
    expect(page.locator(".send")).to_contain_text("Sell YES for about")


def test_new_wallet_has_an_empty_history_and_amounts_follow_the_chosen_language(
    chromium: Chromium, venue: Venue
) -> None:
    wallet = Wallet(secrets.token_bytes(32))
    visitor = Visitor(chromium, venue, wallet, viewport=PHONE, locale="en-US", bypass_csp=True)
    page = visitor.page
    page.goto("/portfolio")
    tap(page, "Connect wallet")
    visitor.choose_wallet("Signer")
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_text("Nothing yet.")).to_be_visible()

    page.goto("/portfolio?lang=pt")
    for written in ("1.000", "1,000", "0,001", "0.0000001"):
        page.locator("#usdc").fill("1.000,5")
        expect(page.locator(".money .main")).to_have_text("Depositar US$ 1.000,50")
        page.locator("#usdc").fill(written)
        expect(page.locator(".money .main:disabled")).to_contain_text("1234,50")
    visitor.leave()


def test_ended_period_is_readable_and_its_chart_does_not_deny_trades(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    event, market = open_period(venue, f"zinc{secrets.token_hex(3)}", -30)
    for outcome in ("yes", "no"):
        offer(venue.trader(), market, outcome, "0.5")
    resolve_yes(venue, market)
    phone.hold("/v1/candles")
    page.route_web_socket("**/v1/stream", lambda _: None)  # It would bring the last trades.
    page.goto(f"/events/{event}")
    expect(page.locator("event-chart .bars")).to_be_visible()
    phone.release()
    expect(page.locator("event-chart .bars")).to_be_hidden()
    price = page.locator(".panel .period dd", has_text=re.compile("97,123.50"))
    assert price.evaluate(
        "price => price.offsetHeight < 2 * parseFloat(getComputedStyle(price).fontSize)"
    )
    price.scroll_into_view_if_needed()
    inspect(page, "ended-period")
