"""A whole evening on the sports page of the reference exchange, with a phone and a wallet app."""

import json
import re
from collections.abc import Iterator
from typing import Final

import pytest
from playwright.sync_api import Page, Route, expect

from quorumbook.cluster.services.web.server import PAGES
from tests.cluster.services.web.parlays.conftest import Bookmaker, running_bookmaker
from tests.cluster.services.web.parlays.test_page import phone_of
from tests.cluster.services.web.test_page import PATIENCE_MS, chromium
from tests.cluster.services.web.test_page_journeys import SIGN, Open, give, inspect, open_phone, tap
from tests.cluster.services.web.test_page_without_eth import USDC
from tests.support.reference.exchange import ReferenceExchange
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.wallet_app import WalletApp

__all__ = ["chromium", "open_phone"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(1_200)]
BETS: Final = (3, 4, 5, 6, 7, 8)
PARLAY: Final = (1, 2)
LIVE: Final = 11
TAPS: Final = 43
"""From the sports page to the withdrawal."""
ROWS_ON_SCREEN: Final = """() => [...document.querySelectorAll('.matches > li')].filter(
  (row) => row.getBoundingClientRect().bottom <= document.querySelector('nav').offsetTop).length"""


@pytest.fixture(scope="module", autouse=True)
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bookmaker]:
    """Start it before the browser's event loop."""
    with running_bookmaker(tmp_path_factory) as running:
        yield running


@pytest.fixture
def exchange(site: Bookmaker) -> ReferenceExchange:
    return site.exchange


def pick(page: Page, match: int) -> None:
    page.get_by_role("button", name=re.compile(rf"^Owls {match} ")).click()


def trade(page: Page, button: str, result: str) -> None:
    """Send the ticket's order. The maker renews its quotes, so the book may be empty just then."""
    answer = page.locator("#ticket .answer")
    for _ in range(5):
        tap(page, button)
        title = answer.locator("h3").inner_text()
        if result in title:
            return
        assert re.search("Not filled|Cancelled during the delay", title), title
        answer.locator("button.main").click()
        page.evaluate("sessionStorage.taps -= 2")
    pytest.fail(f"no order had the result {result}")


def test_evening_of_bets_sales_and_a_win_needs_one_deposit_and_one_limit(
    site: Bookmaker, open_phone: Open
) -> None:
    wallet = WalletApp(site.exchange.chain_url)
    give(site.exchange, wallet.address)
    page = open_phone("/sports", wallet)
    pick(page, BETS[0])
    tap(page, "Your bet")
    page.get_by_role("button", name="10", exact=True).click()
    tap(page, "Connect a wallet to trade")
    page.locator("money-panel").get_by_role("button", name="Max").click()
    tap(page, "Deposit $100.00")
    tap(page, "Approve in your wallet")
    for match in BETS:
        if match != BETS[0]:
            pick(page, match)
            tap(page, "Your bet")
        trade(page, f"Buy Owls {match} for $10.00", "✓ Bought")
        tap(page, "Done")
    for match in PARLAY:
        pick(page, match)
    tap(page, "Your parlay (2)")
    tap(page, "Place parlay for $10.00")
    page.get_by_role("link", name="Your parlays").click()
    expect(page.locator(".totals div", has_text="Stake")).to_contain_text(
        re.compile(r"\$(69\.9|70\.0)")
    )

    for match in BETS[:3]:
        row = page.get_by_role("row", name=f"Owls {match}")
        row.get_by_role("link", name="Sell", exact=True).click()
        trade(page, f"Sell Owls {match} for", "✓ Sold")
        page.go_back()
        expect(page.locator("#ticket")).to_be_hidden()
        page.go_back()
    for match in (*BETS[4:], PARLAY[0]):
        site.league.finish(match, home_wins=False)
    expect(page.locator(".positions tbody tr")).to_have_count(1, timeout=4 * PATIENCE_MS)
    site.league.finish(BETS[3], home_wins=True)
    banner = page.locator("win-banner, last-visit").get_by_text(f"You won with Owls {BETS[3]}")
    expect(banner).to_be_visible(timeout=4 * PATIENCE_MS)
    expect(page.get_by_role("button", name="Cash out for")).to_be_hidden()
    inspect(page, "won")

    cash = round(float(page.request.get("/v1/balances").json()["cash"]) * USDC)
    expect(page.locator(".cash")).to_contain_text(f"${cash // USDC}.")
    profit = page.locator(".totals div", has_text="Profit").locator("dd")

    def shown_loss() -> float:
        return float(re.sub(r"[^\d.]", "", profit.inner_text()) or 0)

    wait_until(lambda: abs(100 - shown_loss() - cash / USDC) < 0.05, 120)
    page.get_by_role("tab", name="Withdraw").click()
    tap(page, "Max")
    tap(page, "Withdraw $")
    arrived = page.get_by_role("heading", name="Arrived in your wallet")
    expect(arrived).to_be_visible(timeout=3 * PATIENCE_MS)

    assert site.exchange.chain.usdc_of(wallet.address) == cash
    assert float(page.request.get("/v1/balances").json()["cash"]) == 0
    assert wallet.approved == ["personal_sign", SIGN, SIGN]  # The login, the deposit and the limit.
    assert int(page.evaluate("sessionStorage.taps")) == TAPS


def look(page: Page, name: str) -> None:
    """Inspect a screen on a desktop, and then on the phone."""
    for width in (1_280, 390):
        page.set_viewport_size({"width": width, "height": 780})
        inspect(page, name)


def test_sports_page_has_live_matches_first_and_keeps_the_odds_and_the_place(
    site: Bookmaker, open_phone: Open
) -> None:
    site.league.start(LIVE)
    site.league.games[LIVE - 1]["score"] = [2, 1]
    visitor = Browser(site.url)

    def first_match() -> str:
        return str(visitor("GET", "/v1/cards?sports=true&sort=starts").json["data"][0]["name"])

    wait_until(lambda: first_match().startswith(f"Owls {LIVE} "), 120)
    page = open_phone("/parlay")
    expect(page).to_have_url(f"{site.url}/sports")
    rows = page.locator(".matches > li")
    expect(rows.first).to_contain_text(re.compile(r"2\s.\s1\s+Live"))
    assert page.evaluate(ROWS_ON_SCREEN) >= 5
    expect(page.get_by_role("navigation").get_by_role("link")).to_have_text(
        ["Events", "Sports", "Search", "Portfolio"]
    )
    look(page, "sports")
    for name, written in (("American", r"[+\u2212]\d{3}"), ("Decimal", r"\d\.\d\d")):
        page.get_by_label("Format of odds").select_option(label=name)
        page.reload()
        expect(rows.last.locator("button b").first).to_have_text(re.compile(f"^{written}$"))

    rows.last.scroll_into_view_if_needed()
    place = page.evaluate("scrollY")
    assert place > 0
    rows.last.get_by_role("link").click()
    page.locator(".match .picks button").first.click()
    expect(page.get_by_label("Amount", exact=True)).to_be_visible()
    page.go_back()
    expect(page.get_by_label("Amount", exact=True)).to_be_hidden()
    assert "/events/" in page.url
    page.go_back()
    wait_until(lambda: page.evaluate("scrollY") == place)

    page.get_by_role("link", name="Search").click()
    page.keyboard.type("fox 9 vs badgers")
    expect(page.locator(".card").first).to_contain_text("Owls 9")
    expect(page.get_by_text("These events have some.")).to_be_visible()
    look(page, "search")


def test_deposit_names_its_wait_and_a_match_that_starts_earlier(
    site: Bookmaker, open_phone: Open
) -> None:
    def with_slow_deposits(route: Route) -> None:
        status = route.fetch().json()
        status["vault"] |= {"deposit_seconds": 7_200, "fast_deposits": False}
        route.fulfill(json=status)

    wallet = WalletApp(site.exchange.chain_url)
    give(site.exchange, wallet.address)
    page = open_phone("/licenses.txt", wallet)
    page.route("**/v1/status*", with_slow_deposits)
    page.goto(f"/sports?amount=10&legs={site.market_of[9]}-yes")
    tap(page, "Connect a wallet to trade")
    expect(page.locator("#ticket")).to_contain_text("takes about 120 minutes")
    expect(page.locator("#ticket .warning")).to_contain_text("before your money arrives")
    expect(page.locator("money-panel .quick button")).to_have_text(["10", "30", "100", "Max"])
    inspect(page, "deposit-wait")
    assert wallet.approved == ["personal_sign"]

    page.go_back()
    page.locator(".top").get_by_role("button", name="Deposit").click()
    dialog = page.locator("dialog[open]")
    dialog.get_by_role("button", name="50").click()
    expect(dialog.locator(".warning")).to_contain_text("before your money arrives")
    look(page, "deposit-dialog")
    with site.stopped("settler", 1), site.stopped("settler", 2), site.stopped("settler", 3):
        tap(page, "Deposit $50.00")
        expect(page.locator(".top .deposit")).to_contain_text("+$50.00 pending")
        page.go_back()
        expect(dialog).to_be_hidden()
        look(page, "pending")
    expect(page.locator(".top .deposit")).to_have_text("Deposit", timeout=3 * PATIENCE_MS)
    expect(page.locator(".cash")).to_contain_text("$50.00")


def test_visitor_without_a_wallet_gets_a_qr_code_or_wallet_apps(
    site: Bookmaker, open_phone: Open
) -> None:
    legs = f"legs={site.market_of[9]}-yes"
    page = open_phone(f"/sports?amount=500&{legs}")
    expect(page.locator("#ticket .warning")).to_contain_text("can be filled now")
    inspect(page, "partly")
    tap(page, "Connect a wallet to trade")
    link = page.get_by_role("link", name="Open in MetaMask")
    expect(link).to_have_attribute("href", re.compile(legs))
    page.set_viewport_size({"width": 1_280, "height": 780})
    expect(page.get_by_role("img", name="QR code of this page")).to_be_visible()
    look(page, "no-wallet")


@pytest.mark.parametrize("tag", ["en", "es", "pt", "ko"])
def test_matches_portfolio_and_rules_are_in_each_language(
    site: Bookmaker, open_phone: Open, tag: str
) -> None:
    file = PAGES.parent / f"languages/{tag}.json"
    texts = json.loads(file.read_text()) if tag != "en" else {}
    user, market, final = site.user(), site.market_of[10], "A payout is final."
    bet = {"market": market, "side": "buy", "outcome": "yes", "price": "0.7", "shares": "5"}
    assert user("POST", "/v1/orders", bet).status == 200
    assert user("POST", "/v1/parlays", site.bet(2, 9)).status == 200
    page = phone_of(user, open_phone)
    page.goto(f"/sports?lang={tag}")
    expect(page.locator("h1")).to_have_text(texts.get("Sports", "Sports"))
    pick(page, 9)
    look(page, f"sports-{tag}")
    page.goto("/portfolio")
    expect(page.locator(".totals dt").first).to_have_text(texts.get("Stake", "Stake"))
    expect(page.locator(".positions .worth")).to_contain_text("$")
    look(page, f"portfolio-{tag}")

    def with_other_rules(route: Route) -> None:
        route.fulfill(body=route.fetch().text().replace("its match 10 ", "its match 12 "))

    page.goto(f"/events/{user('GET', f'/v1/markets/{market}').json['event']}")
    rules = page.locator("#rules > .text")
    expect(rules).to_contain_text(texts.get(final, final))
    if texts:
        expect(rules).not_to_contain_text(re.compile(r"\b(the|is|If)\b"))
        page.locator("#rules summary").click()
        expect(page.locator("#rules [lang=en]")).to_contain_text(final)
        inspect(page, f"rules-{tag}")
        page.route("**/v1/events/*", with_other_rules)
        page.reload()
        expect(page.locator("#rules > [data-checked]")).to_contain_text("shows its match 12 as")
        expect(page.locator("#rules summary")).to_have_count(0)
