"""A browser places parlays, cashes out, wins and withdraws, without the test wallet."""

import json
import re
from decimal import ROUND_DOWN, Decimal

import pytest
from playwright.sync_api import Page, Route, expect

from quorumbook.cluster.services.web.server import PAGES
from tests.cluster.services.web.parlays.conftest import Bookmaker
from tests.cluster.services.web.test_page import PATIENCE_MS, chromium
from tests.cluster.services.web.test_page_journeys import Open, give, inspect, open_phone, tap
from tests.cluster.services.web.test_page_on_a_phone import lose_answer
from tests.cluster.services.web.test_page_without_eth import USDC
from tests.support.reference.exchange import ReferenceExchange
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.paging import one_at_a_time
from tests.support.web.taps import tap_three_times
from tests.support.web.wallet_app import WalletApp

__all__ = ["chromium", "open_phone"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(900)]


@pytest.fixture
def exchange(site: Bookmaker) -> ReferenceExchange:
    return site.exchange


def phone_of(user: Browser, open_phone: Open) -> Page:
    page, (name, _, value) = open_phone("/licenses.txt"), user.cookie.partition("=")
    page.context.add_cookies([{"name": name, "value": value, "url": user.url}])
    return page


def link(site: Bookmaker, *matches: int) -> str:
    return f"/parlay?amount=10&legs={'.'.join(f'{site.market_of[one]}-yes' for one in matches)}"


def expect_lost_parlay(page: Page, match: int) -> None:
    page.goto("/portfolio")
    page.get_by_role("tab", name="History").click()
    lost = page.get_by_role("row", name="Your parlay did not win")
    expect(lost).to_contain_text(f"✕ Owls {match} (Owls")
    expect(lost).to_contain_text("Stake $10.00 · Profit \N{MINUS SIGN}$10.00")
    inspect(page, "parlay-lost")


def test_new_visitor_places_a_parlay_wins_and_withdraws(site: Bookmaker, open_phone: Open) -> None:
    wallet, (home, away, cancelled) = (
        WalletApp(site.exchange.chain_url),
        (site.unused.pop() for _ in range(3)),
    )
    give(site.exchange, wallet.address)
    loser = site.user()
    assert loser("POST", "/v1/parlays", site.bet(1, away)).status == 200
    event = loser("GET", f"/v1/markets/{site.market_of[home]}").json["event"]
    page = open_phone(f"/events/{event}?side=yes", wallet)
    page.get_by_role("link", name="Add to parlay").wait_for()
    inspect(page, "add-to-parlay")
    page.get_by_role("link", name="Add to parlay").click()
    for name in (f"Owls {away}", f"Foxes {away}", f"Owls {cancelled}", "Your parlay (3)"):
        tap(page, name)
    page.get_by_label("Amount").fill("10")
    for name in (
        "Connect a wallet to trade",
        "Deposit cash to trade",
        "Deposit $10.00",
        "Set a limit to trade",
        "Approve in your wallet",
    ):
        tap(page, name)
    shown = page.locator(".payout dd").inner_text()
    placed = page.get_by_role("heading", name="✓ Parlay placed", exact=True)
    tap_three_times(page.get_by_role("button", name="Place parlay for $10.00"), placed)
    expect(page.locator(".answer")).to_contain_text(f"$10.00 pays {shown} if all")
    inspect(page, "parlay-placed")
    page.get_by_role("link", name="Your parlays").click()
    page.get_by_role("button", name="Cash out for").wait_for()
    page.goto("about:blank")
    with page.expect_response("**/v1/withdrawal-terms"):  # The last request of its load.
        page.goto("/portfolio")  # From here on, the page is untouched.
    page.get_by_role("button", name="Cash out for").wait_for()
    page.wait_for_load_state("networkidle")
    (held,), asked = page.request.get("/v1/parlays").json()["data"], list[str]()
    page.on("request", lambda request: asked.append(request.url))

    site.league.finish(home, home_wins=True)
    site.league.finish(away, home_wins=False)
    site.league.cancel(cancelled)

    (dropped,) = (
        one["price"] for one in held["legs"] if one["market"] == site.market_of[cancelled]
    )
    won = (Decimal(held["payout"]) * Decimal(dropped)).quantize(Decimal("0.01"), ROUND_DOWN)
    expect(page.locator("win-banner")).to_contain_text(
        f"Your parlay paid ${won:.2f}", timeout=4 * PATIENCE_MS
    )
    expect(page.locator("own-parlays h3")).to_have_text(f"$10.00 paid ${won:.2f}")
    expect(page.locator(".legs li", has_text=f"Owls {cancelled}")).to_contain_text("Dropped out")
    expect(page.locator(".legs li", has_text=f"Owls {home}")).to_contain_text("Won")
    assert [
        one
        for one in asked
        if not re.search("max_age=|/assets/|/past-(parlays|bets)|/portfolio", one)
    ] == []
    expect(page.locator("own-parlays")).to_contain_text("Combined odds")
    inspect(page, "parlay-won")
    assert loser("GET", "/v1/past-parlays").json["data"][0]["state"] == "lost"
    expect_lost_parlay(phone_of(loser, open_phone), away)
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("30")
    tap(page, "Withdraw $30.00")
    arrived = page.get_by_role("heading", name="Arrived in your wallet")
    expect(arrived).to_be_visible(timeout=3 * PATIENCE_MS)
    assert 119 * USDC < site.exchange.chain.usdc_of(wallet.address) <= 120 * USDC


def test_open_parlays_beyond_one_answer_can_be_cashed_out(
    site: Bookmaker, open_phone: Open
) -> None:
    user = site.user()
    for _ in range(3):
        assert user("POST", "/v1/parlays", site.bet(1, 2)).status == 200
    page = phone_of(user, open_phone)
    page.route("**/v1/*parlays?limit=*", one_at_a_time)
    page.goto("/portfolio")

    expect(page.get_by_role("button", name="Cash out for")).to_have_count(3)


def test_lost_answer_is_looked_up_after_a_reload_and_the_parlay_is_cashed_out(
    site: Bookmaker, open_phone: Open
) -> None:
    page = phone_of(user := site.user(), open_phone)
    page.set_viewport_size({"width": 1280, "height": 780})
    page.goto(link(site, 1, 2))
    page.route("**/v1/placed-parlay?*", lambda route: route.abort())
    page.route("**/v1/parlays", lose_answer, times=1)
    tap(page, "Place parlay for $10.00")
    expect(page.get_by_role("heading", name="We don")).to_be_visible()
    page.reload()
    page.unroute("**/v1/placed-parlay?*")
    page.get_by_role("link", name="Your parlays").click()

    tap(page, "Cash out for")
    page.get_by_role("button", name="Keep it").wait_for()
    inspect(page, "cash-out")
    tap(page, "Confirm")

    expect(page.get_by_role("heading", name="✓ Cashed out")).to_be_visible()
    expect(page.locator("own-parlays article")).to_contain_text(["Cashed out"])
    assert len(user("GET", "/v1/past-parlays").json["data"]) == 1
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_role("row", name="Parlay")).to_contain_text(["cashed out", "placed"])


def test_slip_names_a_leg_whose_price_has_moved_or_is_gone(
    site: Bookmaker, open_phone: Open
) -> None:
    page, match = phone_of(site.user(), open_phone), site.unused.pop()
    name = f"Owls {match} (Owls {match} v Foxes {match}"

    def move_the_odds_first(route: Route) -> None:
        site.league.set_chance(match, 0.6)
        wait_until(lambda: site.price(match) > 0.6)
        route.continue_()

    page.goto(link(site, 1, match))
    pick = page.locator(".picks button", has_text=f"Owls {match}").locator("b")
    leg = page.locator(".legs li", has_text=f"Owls {match}").locator("> b")
    expect(leg).to_contain_text("¢")
    expect(pick).to_have_text(leg.inner_text())
    page.evaluate("() => { navigator.share = async ({ url }) => (window.shared = url); }")
    tap(page, "Share")
    legs = f"{site.market_of[1]}-yes.{site.market_of[match]}-yes"
    assert page.evaluate("shared") == f"{site.url}/sports?legs={legs}"
    page.route("**/v1/parlays", move_the_odds_first, times=1)
    tap(page, "Place parlay for $10.00")
    expect(page.locator(".answer")).to_contain_text(
        re.compile(f"{re.escape(name)}.*price has changed")
    )
    inspect(page, "parlay-refused")
    tap(page, "Back to your bet")
    page.get_by_label("Amount").fill("9000")
    expect(page.locator(".slip [role=status]")).to_contain_text("You can bet up to")
    site.league.start(match)
    expect(page.locator(".slip [role=status]")).to_contain_text(name)
    expect(page.locator(".send")).to_be_disabled()
    expect(pick).to_have_text("No parlay")
    expect(page.locator(".cash")).to_contain_text("$10,000.00")


def test_slip_and_portfolio_are_in_each_language(site: Bookmaker, open_phone: Open) -> None:
    page = phone_of(user := site.user(), open_phone)
    assert user("POST", "/v1/parlays", site.bet(1, 2)).status == 200
    for tag in ("es", "pt", "ko"):
        texts = json.loads((PAGES.parent / f"languages/{tag}.json").read_text())
        page.goto(f"{link(site, 1, 2)}&lang={tag}")
        page.locator(".send:enabled").wait_for()
        expect(page.locator(".payout")).to_contain_text(texts["If all win, you get"])
        inspect(page, f"slip-{tag}")
        tap(page, texts["Close"])
        inspect(page, f"matches-{tag}")
        page.goto("/portfolio")
        expect(page.locator(".legs")).to_contain_text(
            re.compile(f"Owls.*{texts['Undecided']}", re.DOTALL)
        )
        inspect(page, f"parlays-{tag}")
