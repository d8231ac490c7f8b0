"""The page of an exchange with play money, on a phone in Chromium."""

import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Locator, expect

from tests.cluster.services.web.test_page import PATIENCE_MS, chromium
from tests.support.waiting import wait_until
from tests.support.web.passkeys import Authenticator, on_localhost
from tests.support.web.play_exchange import PlayExchange, play_exchange

__all__ = ["chromium"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]

WIDTH = 390
REAL_MONEY = re.compile(r"[$¢]|USDC|[Dd]eposit\b")
STORED = "Only this browser has your key."
SIGN_UP = "Sign up with a passkey"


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

    def join(self, link: str) -> None:
        """Follow an invitation, before which the exchange shows nothing."""
        self.page.goto(link)
        self.tap(self.page.locator("main").get_by_role("button", name="Join"))
        self.tap(SIGN_UP)
        expect(self.page.locator(".cash")).to_contain_text("acorns 1,000.00")

    def bet_as_member(self) -> None:
        card = self.page.locator(".card", has_text="Will it snow on Friday?")
        self.tap(card.get_by_role("link", name="YES"))
        self.tap("Buy YES for 100.00 acorns")
        self.expect_bet()

    def expect_bet(self) -> None:
        expect(self.page.get_by_role("heading", name="✓ Bought")).to_be_visible()

    def first_bet(self, way: str = SIGN_UP) -> None:
        self.tap("Buy YES with play money")
        self.tap(way)
        self.expect_bet()

    def get(self, path: str) -> Any:
        return self.context.request.get(path, max_retries=3).json()

    def check_themes(self, picture: Path) -> None:
        """Check the screen in both themes, and save pictures of it."""
        for theme in ("light", "dark"):
            self.page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
            self.page.screenshot(path=f"{picture}-{theme}.png")
            self.check(picture.name)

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


COUNT_PROMPTS = """if (navigator.credentials) {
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
        wait_until(lambda: bool(reader("GET", "/v1/markets/1/book").json["asks"]))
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


def admit(exchange: PlayExchange, *, everybody: bool) -> None:
    """Choose who may join, and wait until the web process knows. The tests share one exchange."""
    play(exchange, "set", "--everybody" if everybody else "--invitation-only")
    visitor = exchange.visitor()
    wait_until(lambda: (visitor("GET", "/v1/events").status == 200) == everybody)


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_stranger_with_a_link_places_a_first_bet_in_six_taps(
    exchange: PlayExchange, new_phone: NewPhone, theme: str
) -> None:
    admit(exchange, everybody=False)
    phone = new_phone(color_scheme=theme)
    page = phone.page

    phone.join(on_localhost(play(exchange, "invite")["links"][0]))
    phone.check("questions")
    phone.bet_as_member()

    assert phone.taps == 6  # One more than on an open exchange, where the bet itself joins.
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
    admit(exchange, everybody=True)
    phone = new_phone(has_prf=False)
    page = phone.page

    phone.open_order("/?invitation=OUTDATED")
    phone.first_bet()

    assert phone.taps <= 5
    page.goto("/portfolio")
    expect(page.get_by_role("link", name=STORED)).to_be_visible()
    expect(page.get_by_text("you need a link from the founder")).to_be_visible()
    phone.check("stored")
    phone.tap("Log out")
    phone.tap(page.locator(".top").get_by_role("button", name="Log in"))
    phone.tap("Log in with this browser")
    expect(page.locator(".cash")).to_contain_text("acorns 900.00")


def test_visitor_whose_login_has_ended_gets_no_second_account(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    phone = new_phone()
    admit(exchange, everybody=True)
    phone.open_order()
    phone.first_bet()
    phone.context.clear_cookies()

    phone.open_order()
    phone.tap("Buy YES with play money")

    phone.expect_bet()
    expect(phone.page.locator(".cash")).to_contain_text("acorns 800.00")
    assert len(phone.device.passkeys()) == 1


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_visitor_without_a_link_is_asked_for_a_code(
    exchange: PlayExchange, new_phone: NewPhone, theme: str, tmp_path: Path
) -> None:
    admit(exchange, everybody=False)
    (code,) = play(exchange, "invite")["codes"]
    phone = new_phone(color_scheme=theme)
    field, alert = phone.page.get_by_label("Invitation code"), phone.page.locator("dialog .note")
    phone.page.goto("/events/1")
    expect(phone.page.get_by_role("heading", name="For members only")).to_be_visible()
    expect(phone.page.locator(".connection")).to_have_text("")
    phone.check_themes(tmp_path / "stranger")
    phone.tap(phone.page.locator("main").get_by_role("button", name="Join"))
    expect(field).to_be_visible()
    phone.check("invitation")

    field.fill("AAAAA-AAAAA")
    phone.tap("Sign up with a passkey")
    expect(alert.filter(visible=True)).to_have_text("There is no invitation with this code.")
    phone.check("wrong code")
    field.fill(code.lower())
    phone.tap("Get your play money")

    expect(field).to_be_hidden()
    phone.tap("Buy YES")
    phone.tap("Buy YES for 100.00 acorns")
    phone.expect_bet()


def test_joining_asks_for_a_name_and_refuses_one_in_the_pages_language(
    exchange: PlayExchange, new_phone: NewPhone, tmp_path: Path
) -> None:
    admit(exchange, everybody=True)
    exchange.user()("PUT", "/v1/leaderboard/me", {"name": "Taken"})
    phone = new_phone()
    page, field = phone.page, phone.page.locator("#member-name")
    page.goto("/?lang=pt")
    phone.tap(page.locator(".visitor .main"))
    field.fill("Taken")
    page.screenshot(path=tmp_path / "join.png")
    phone.tap(page.locator("join-dialog button.main"))

    alert = page.locator("dialog[open] [role=alert]")
    expect(alert).to_have_text("Outra pessoa tem este nome, ou um parecido.")
    field.fill("Moderator")
    phone.tap("Salvar")
    expect(alert).to_have_text(re.compile(r"^Este nome não pode ser usado\.[^(]+$"))
    field.fill("Bia")
    phone.tap("Salvar")

    expect(field).to_have_count(0)
    assert phone.get("/v1/leaderboard/me")["name"] == "Bia"


def test_search_field_follows_back(exchange: PlayExchange, new_phone: NewPhone) -> None:
    admit(exchange, everybody=True)
    phone = new_phone()
    page, field = phone.page, phone.page.get_by_label("Search events")
    page.goto("/")
    phone.tap(page.get_by_role("link", name="Search"))
    field.fill("ship")
    expect(page.locator(".card")).to_have_text([re.compile("Will we ship")])
    phone.tap(page.get_by_role("link", name="Events", exact=True))
    phone.tap(page.get_by_role("link", name="Search"))
    field.fill("snow - friday")
    expect(page.locator(".card")).to_have_text([re.compile("Will it snow")])
    expect(page.get_by_text("Nothing was found")).to_have_count(0)

    page.go_back()
    page.go_back()

    expect(page.locator(".card")).to_have_text([re.compile("Will we ship")])
    expect(field).to_have_value("ship")


def test_visitor_who_refuses_the_passkey_can_join_without_one(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    admit(exchange, everybody=True)
    phone = new_phone()
    phone.device.confirm(does=False)
    phone.open_order()

    phone.tap("Buy YES with play money")
    phone.tap(SIGN_UP)
    expect(phone.page.get_by_text("The passkey was not confirmed.")).to_be_visible()
    phone.tap("Sign up without a passkey")

    phone.expect_bet()
    assert phone.taps == 5


def test_invitation_stays_in_the_address_until_its_visitor_has_joined(
    exchange: PlayExchange, new_phone: NewPhone, tmp_path: Path
) -> None:
    admit(exchange, everybody=False)
    chat_app, browser = new_phone(), new_phone()
    chat_app.page.add_init_script("delete window.PublicKeyCredential")
    chat_app.page.goto(on_localhost(play(exchange, "invite")["links"][0]))
    expect(chat_app.page.get_by_role("heading", name="For members only")).to_be_visible()

    browser.join(chat_app.page.url)
    browser.bet_as_member()

    expect(browser.page).not_to_have_url(re.compile("invitation"))
    browser.page.get_by_label("Your name").fill("From a chat")
    browser.check_themes(tmp_path / "name")
    browser.page.keyboard.press("Enter")
    expect(browser.page.get_by_text("on the leaderboard as From a chat")).to_be_visible()


@pytest.mark.parametrize("later", ["{}", "{ results: { first: new Uint8Array(32).fill(7) } }"])
def test_passkey_that_answers_differently_when_it_is_used_loses_no_account(
    exchange: PlayExchange, new_phone: NewPhone, later: str
) -> None:
    phone = new_phone()
    phone.page.add_init_script(f"""{{
      const get = navigator.credentials.get.bind(navigator.credentials);
      const changed = {{ getClientExtensionResults: () => ({{ prf: {later} }}) }};
      navigator.credentials.get = async (options) => Object.assign(await get(options), changed);
    }}""")
    admit(exchange, everybody=True)
    phone.open_order()
    phone.first_bet()
    first = phone.get("/v1/session")["account"]
    phone.context.clear_cookies()

    phone.open_order()
    phone.tap("Buy YES with play money")

    phone.expect_bet()
    assert phone.get("/v1/session")["account"] == first


def test_account_of_a_browser_moves_to_a_passkey_that_outlasts_cleared_data(
    exchange: PlayExchange, new_phone: NewPhone, tmp_path: Path
) -> None:
    admit(exchange, everybody=True)
    old, new = new_phone(), new_phone()
    old.open_order()
    old.first_bet("Sign up without a passkey")
    old.page.goto("/account")
    old.tap("Add a passkey on this device")
    expect(old.page.get_by_role("link", name=STORED)).to_have_count(0)
    old.tap("Add a device")
    link = old.page.get_by_label("Link to copy").input_value()
    old.check_themes(tmp_path / "devices")

    new.page.goto(link)
    new.tap("Continue with a new passkey")
    expect(new.page).to_have_url(re.compile("portfolio"))
    new.context.clear_cookies()
    new.page.evaluate("localStorage.clear()")
    new.page.goto(link)
    expect(new.page.get_by_text("This link has been used")).to_be_visible()
    new.tap("Log in without a link")
    new.check_themes(tmp_path / "log-in")
    new.open_order()
    new.tap("Buy YES with play money")
    expect(new.page.get_by_text("New here?")).to_be_visible()
    new.check_themes(tmp_path / "join")
    new.tap("Log in with your passkey")

    expect(new.page.locator(".cash")).to_be_visible()
    assert new.get("/v1/session")["account"] == old.get("/v1/session")["account"]
    assert len(new.device.passkeys()) == 1


def test_member_who_has_joined_twice_replaces_the_browsers_key(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    admit(exchange, everybody=True)
    first, phone = exchange.user(), new_phone()
    phone.page.goto(first("POST", "/v1/play/links").json["path"])
    phone.tap("Join")
    phone.tap("Sign up without a passkey")
    expect(phone.page.get_by_text("You are logged in to another account.")).to_be_visible()

    phone.tap("Continue without a passkey")
    phone.tap("Replace the key")

    expect(phone.page).to_have_url(re.compile("portfolio"))
    assert phone.get("/v1/session")["account"] == first("GET", "/v1/session").json["account"]


def test_leaderboard_shows_the_season_that_runs_and_offers_the_others(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    admit(exchange, everybody=True)
    alice, phone = exchange.user(), new_phone()
    alice("PUT", "/v1/leaderboard/me", {"name": "Alice"})
    play(exchange, "season", "Spring")
    order = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.9", "shares": "100"}
    wait_until(lambda: bool(alice("GET", "/v1/markets/2/book").json["asks"]))
    assert alice("POST", "/v1/orders", order).status == 200
    wait_until(
        lambda: any(
            one["name"] == "Alice" and one["volume"] != "0"
            for one in alice("GET", "/v1/leaderboard").json["data"]
        )
    )
    play(exchange, "season", "Summer")
    wait_until(lambda: len(alice("GET", "/v1/play/seasons?max_age=5").json["data"]) == 2)
    assert alice("GET", "/v1/play").json["seasons"] == alice("GET", "/v1/play/seasons").json["data"]

    phone.page.goto("/leaderboard")
    seasons, row = phone.page.get_by_label("Season"), phone.page.get_by_role("row", name="Alice")
    expect(seasons).to_have_value("2")
    expect(row.get_by_role("cell").last).to_have_text("0.00")
    seasons.select_option("1")
    expect(row.get_by_role("cell").last).to_have_text(re.compile(r"^7\d\.\d\d$"))
    phone.check("seasons")
