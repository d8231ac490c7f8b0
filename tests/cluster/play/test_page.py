"""The page of an exchange with play money, on a phone in Chromium."""

import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Locator, expect

from tests.cluster.web.test_page import PATIENCE_MS, chromium
from tests.support.terminal import settle
from tests.support.web.passkeys import Authenticator, on_localhost
from tests.support.web.play_exchange import PlayExchange, play_exchange

__all__ = ["chromium"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]

WIDTH = 390
REAL_MONEY = re.compile(r"[$¢]|USDC|[Dd]eposit\b")
STORED = "Only this browser has your account."


class Phone:
    """A stranger's phone. It counts taps; a passkey's prompt is one more."""

    def __init__(
        self, browser: Chromium, url: str, *, has_prf: bool = True, **options: Any
    ) -> None:
        options |= {"viewport": {"width": WIDTH, "height": 844}, "has_touch": True}
        self.context = browser.new_context(base_url=on_localhost(url), is_mobile=True, **options)
        self.page = self.context.new_page()
        self.page.set_default_timeout(PATIENCE_MS)
        expect.set_options(timeout=PATIENCE_MS)
        self.device = Authenticator(self.page, has_prf=has_prf)
        self.page.add_init_script(COUNT_PROMPTS)
        self.errors: list[str] = []
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        self._taps = 0

    @property
    def taps(self) -> int:
        return self._taps + int(self.page.evaluate("window.prompts"))

    def tap(self, target: Locator | str) -> None:
        self._taps += 1
        (self.page.get_by_role("button", name=target) if isinstance(target, str) else target).tap()

    def open_order(self, link: str = "/") -> None:
        self.page.goto(link)
        card = self.page.locator(".card", has_text="Will it snow on Friday?")
        self.tap(card.get_by_role("link", name="YES"))
        expect(self.page.get_by_role("button", name="Buy YES with play money")).to_be_enabled()

    def expect_bet(self) -> None:
        expect(self.page.get_by_role("heading", name="✓ Bought")).to_be_visible()

    def check(self, step: str) -> None:
        """Fail if the screen is too wide, names real money, or is not accessible."""
        self.page.wait_for_function(f"document.documentElement.scrollWidth <= {WIDTH}")
        fields = self.page.evaluate("[...document.querySelectorAll('input')].map(one => one.value)")
        text = " ".join([self.page.locator("body").inner_text(), *fields])
        assert REAL_MONEY.findall(text) == [], (step, text)
        assert "Play money." in text, step
        assert Axe().run(self.page).response["violations"] == [], step

    def close(self) -> None:
        self.context.close()
        assert self.errors == []


COUNT_PROMPTS = """{
  window.prompts = 0;
  for (const name of ['create', 'get']) {
    const ask = navigator.credentials[name].bind(navigator.credentials);
    navigator.credentials[name] = (options) => (window.prompts++, ask(options));
  }
}"""
NewPhone = Callable[..., Phone]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("play"), markets=True) as running:
        reader = running.visitor()
        settle(lambda: bool(reader("GET", "/v1/markets/1/book").json["asks"]))
        yield running


@pytest.fixture
def new_phone(exchange: PlayExchange, chromium: Chromium) -> Iterator[NewPhone]:
    with ExitStack() as ending:

        def make(**options: Any) -> Phone:
            phone = Phone(chromium, exchange.url, **options)
            ending.callback(phone.close)
            return phone

        yield make


def play(exchange: PlayExchange, *words: str) -> Any:
    """Run a command in another thread: Playwright's event loop runs in this one."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(exchange.terminal, "play", *words).result()


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_stranger_with_a_link_places_a_first_bet_in_at_most_five_taps(
    exchange: PlayExchange, new_phone: NewPhone, theme: str
) -> None:
    phone = new_phone(color_scheme=theme)
    page = phone.page

    phone.open_order(on_localhost(play(exchange, "invite")["links"][0]))
    phone.check("order")
    phone.tap("Buy YES with play money")
    phone.expect_bet()

    assert phone.taps == 3
    assert len(phone.device.passkeys()) == 1
    phone.check("bet")
    for path, sign in (
        ("/portfolio", "no withdrawals"),
        ("/", "Will we ship in May?"),
        ("/events/1", "Recent trades"),
        ("/leaderboard", "Public name"),
        ("/agents", "acorns"),
    ):
        page.goto(path)
        expect(page.locator(".cash")).to_contain_text("acorns 900.00")
        expect(page.locator("main")).to_contain_text(sign)
        expect(page.get_by_text(STORED)).to_have_count(0)
        phone.check(path)


def test_device_without_passkey_secrets_keeps_a_key_and_says_so(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    play(exchange, "set", "--everybody")
    phone = new_phone(has_prf=False)
    page = phone.page

    phone.open_order("/?invitation=OUTDATED")
    phone.tap("Buy YES with play money")
    phone.expect_bet()

    assert phone.taps <= 5
    page.goto("/portfolio")
    expect(page.get_by_text(STORED)).to_be_visible()
    expect(page.get_by_text("your account is lost")).to_be_visible()
    phone.check("stored")
    phone.tap("Log out")
    phone.tap(page.locator(".top").get_by_role("button", name="Join"))
    phone.tap("Log in with this browser")
    expect(page.locator(".cash")).to_contain_text("acorns 900.00")


def test_visitor_whose_login_has_ended_gets_no_second_account(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    phone = new_phone()
    phone.open_order(on_localhost(play(exchange, "invite")["links"][0]))
    phone.tap("Buy YES with play money")
    phone.expect_bet()
    phone.context.clear_cookies()

    phone.open_order()
    phone.tap("Buy YES with play money")

    phone.expect_bet()
    expect(phone.page.locator(".cash")).to_contain_text("acorns 800.00")
    assert len(phone.device.passkeys()) == 1


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_visitor_without_a_link_is_asked_for_a_code(
    exchange: PlayExchange, new_phone: NewPhone, theme: str
) -> None:
    (code,) = play(exchange, "invite")["codes"]
    phone = new_phone(color_scheme=theme)
    field, alert = phone.page.get_by_label("Invitation code"), phone.page.locator("dialog .note")
    phone.open_order()
    phone.tap("Buy YES with play money")
    expect(field).to_be_visible()
    phone.check("invitation")

    field.fill("AAAAA-AAAAA")
    phone.tap("Sign up with a passkey")
    expect(alert.filter(visible=True)).to_have_text("There is no invitation with this code.")
    phone.check("wrong code")
    field.fill(code.lower())
    phone.tap("Get your play money")

    expect(field).to_be_hidden()
    phone.tap("Buy YES for 100.00 acorns")
    phone.expect_bet()


def test_visitor_who_refuses_the_passkey_can_join_without_one(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    play(exchange, "set", "--everybody")
    phone = new_phone()
    phone.device.confirm(does=False)
    phone.open_order()

    phone.tap("Buy YES with play money")
    expect(phone.page.get_by_text("The passkey was not confirmed.")).to_be_visible()
    phone.tap("Sign up without a passkey")
    phone.tap("Buy YES for 100.00 acorns")

    phone.expect_bet()
    assert phone.taps == 5


def test_leaderboard_shows_the_season_that_runs_and_offers_the_others(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    play(exchange, "set", "--everybody")
    alice, phone = exchange.user(), new_phone()
    alice("PUT", "/v1/leaderboard/me", {"name": "Alice"})
    play(exchange, "season", "Spring")
    order = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.9", "shares": "100"}
    settle(lambda: bool(alice("GET", "/v1/markets/2/book").json["asks"]))
    assert alice("POST", "/v1/orders", order).status == 200
    settle(lambda: alice("GET", "/v1/leaderboard").json["data"][0]["volume"] != "0")
    play(exchange, "season", "Summer")
    settle(lambda: len(alice("GET", "/v1/play?max_age=5").json["seasons"]) == 2)

    phone.page.goto("/leaderboard")
    seasons, row = phone.page.get_by_label("Season"), phone.page.get_by_role("row", name="Alice")
    expect(seasons).to_have_value("2")
    expect(row.get_by_role("cell").last).to_have_text("0.00")
    seasons.select_option("1")
    expect(row.get_by_role("cell").last).to_have_text(re.compile(r"^7\d\.\d\d$"))
    phone.check("seasons")
