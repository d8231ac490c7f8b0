"""Two members of staff at their desks on the reference exchange, and those who want their keys."""

import json
import os
import socket
import stat
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any, Final, NamedTuple
from urllib.parse import urlsplit

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.client import Client
from quorumbook.client.history.database import open_database
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.web.users.installation import catalogue_address
from quorumbook.node.domain.terms import Intent, MarketState
from tests.cluster.services.web.test_page import chromium
from tests.support.desk import Person, running_desk
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.staff import appoint_staff
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

__all__ = ["chromium"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(1_800)]
USDC: Final = 1_000_000
DEPOSIT: Final = 1_000 * USDC
CUP: Final = "Who wins the cup?"
TEAMS: Final = (
    *("Owls", "Bears", "Foxes", "Hares", "Lions", "Wolves", "Otters", "Crows"),
    *("Eagles", "Sharks", "Tigers", "Bison", "Moose", "Seals", "Hawks", "Lynxes"),
)
EVIDENCE: Final = {"Evidence": "See https://example.org/results"}
WAITS: Final = "A second person must confirm"
MARKUP: Final = "<img src=x onerror=alert(1)>"


def outside[T](work: Callable[[], T]) -> T:
    """Run what needs an event loop, because this thread has the browser's."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(work).result()


class Team(NamedTuple):
    """The exchange, and two members of staff."""

    exchange: ReferenceExchange
    first: Person
    second: Person

    def markets(self, title: str) -> dict[str, Any]:
        async def ask(client: Client) -> dict[str, Any]:
            (event,) = (found for found in await client.queries.events() if found.name == title)
            return {market.name: market for market in await client.queries.markets(event.number)}

        return outside(lambda: self.exchange.read(ask))

    def listed(self, text: str) -> None:
        upload(self.first, text)
        publish(self.first)

    def bet(self, stakes: dict[int, int]) -> None:
        """Let `alice` buy so many shares of YES from `bob` in each market, at 0.40."""

        async def buy(intent: Intent, price: int, client: Client) -> None:
            for market, shares in stakes.items():
                await client.orders.place(market, intent, price, 100 * shares)

        for name, intent, price in (
            ("alice", Intent.BUY_YES, 4_000),
            ("bob", Intent.BUY_NO, 6_000),
        ):
            outside(partial(clients.trade, self.exchange.data, partial(buy, intent, price), name))

    def cash(self) -> list[int]:
        async def ask(client: Client) -> int:
            account = await client.queries.account()
            assert account is not None
            return account.cash_free

        data = self.exchange.data
        return [outside(partial(clients.read, data, ask, name)) for name in ("alice", "bob")]

    def await_cash(self, *amounts: int) -> None:
        wait_until(lambda: self.cash() == [*amounts], every=0.5)


@pytest.fixture(scope="module", autouse=True)
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ReferenceExchange]:
    """Start it before the browser's event loop."""
    folder = tmp_path_factory.mktemp("desk")
    with reference_exchange(folder, Differences(waits={"challenge_seconds": 1})) as running:
        running.add_traders(["alice", "bob"], DEPOSIT)
        appoint_staff(running.terminal, folder, "early", "late")
        running.command("staff", "limits", "--collateral", 10_000, "--maker-budget", 300)
        yield running


@pytest.fixture(scope="module")
def team(exchange: ReferenceExchange, chromium: Chromium) -> Iterator[Team]:
    with ExitStack() as ending:
        desks = [running_desk(exchange.folder / name) for name in ("early", "late")]
        first, second = (Person(chromium, ending.enter_context(desk)) for desk in desks)
        yield Team(exchange, first, second)
        assert first.errors + second.errors == []


def look(person: Person, name: str, *texts: str) -> None:
    """Check a screen once it has some texts. QUORUMBOOK_SCREENSHOTS names a folder for pictures."""
    for text in texts:
        expect(person.page.locator("body")).to_contain_text(text)
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        person.page.screenshot(path=Path(folder, f"desk-{name}.png"))
    assert Axe().run(person.page).response["violations"] == [], name


def upload(person: Person, text: str) -> None:
    person.go("List markets")
    person.page.get_by_text("From a file").click()
    person.page.get_by_label("A markets file").set_input_files(
        {"name": "cup.csv", "mimeType": "text/csv", "buffer": text.encode()}
    )
    person.press("Preview")


def publish(person: Person) -> None:
    person.press("Sign and list")
    expect(person.page.locator("listing-screen")).to_have_count(0)


def confirm(person: Person, title: str, *texts: str) -> None:
    """Settle what waits, from the first screen."""
    person.press("Read and confirm", person.need("To confirm", title))
    for text in texts:
        expect(person.dialog).to_contain_text(text)
    person.sign("Done")


def together(team: Team, title: str, step: str, fields: dict[str, str], *choices: str) -> None:
    """Take a step with one signature of each person."""
    team.first.find(title)
    team.first.press(step)
    team.first.fill(fields, *choices)
    team.first.sign(WAITS)
    confirm(team.second, title)


def match_rows(pairs: list[tuple[str, str]]) -> str:
    """Only the match that will be disputed has a real window, so that no dispute can be late."""
    windows = {"Bears": "1h"}
    return "".join(
        f"{home} v {away},{side},yes,,in 2d,in 3d,{windows.get(away, '1s')},Who goes on.\n"
        for home, away in pairs
        for side in (home, away)
    )


def test_two_people_run_a_knockout_tournament_of_16_teams_and_all_payouts_are_right(
    team: Team,
) -> None:
    first, second = team.first, team.second
    heading = "event,market,exclusive,spare,starts,closes,challenge,rules\n"
    cup = "".join(f"{CUP},{name},yes,1,,in 30d,1s,The winner of the final.\n" for name in TEAMS)
    pairs = list(zip(TEAMS[::2], TEAMS[1::2], strict=True))
    upload(first, heading + cup + match_rows(pairs))
    look(first, "preview", "new: 33", "1 hidden place")
    publish(first)
    look(first, "markets", "9 events", "16 trading")
    on_cup = {name: 10 + place for place, name in enumerate(TEAMS)}
    markets = team.markets(CUP)
    team.bet({markets[name].number: shares for name, shares in on_cup.items()})
    bought, won = sum(on_cup.values()), on_cup["Owls"] * USDC
    first.find(CUP)
    look(first, "event", "Lynxes")
    expect(first.page.get_by_role("row")).to_have_count(1 + len(TEAMS))

    _clarify(team)
    together(team, "Foxes v Hares", "Postpone", {"New start": "2099-06-02T18:00"})
    first.find("Foxes v Hares")
    expect(first.page.locator("event-screen")).to_contain_text("starts 2099-06-02 18:00 UTC")
    together(team, CUP, "A team is out", {"Evidence": "They have withdrawn."}, "Lynxes")
    _await_results(team, CUP, ["Lynxes"])

    while pairs:
        stakes = {team.markets(f"{home} v {away}")[home].number: 20 for home, away in pairs}
        team.bet(stakes)
        bought += sum(stakes.values())
        for home, away in pairs:
            title, signed = f"{home} v {away}", (first.signatures, second.signatures)
            if away == "Bears":
                _correct_wrong_result(team, title)
            else:
                step, choices = ("Void", ()) if away == "Lynxes" else ("Give the result", (home,))
                together(team, title, step, EVIDENCE, *choices)
                assert (first.signatures, second.signatures) == (signed[0] + 1, signed[1] + 1)
                won += (10 if away == "Lynxes" else 20) * USDC
        left = [home for home, _ in pairs]
        losers = [away for _, away in pairs if away != "Lynxes"]
        pairs = list(zip(left[::2], left[1::2], strict=False))
        if pairs:
            together(team, CUP, "A team is out", EVIDENCE, *losers)
            _await_results(team, CUP, losers)
            team.listed(heading + match_rows(pairs))
    together(team, CUP, "Give the result", EVIDENCE, "Owls")

    gain = won - bought * USDC * 4 // 10
    team.await_cash(DEPOSIT + gain, DEPOSIT - gain - 20 * USDC)  # The corrected match still waits.
    assert [name for name, market in team.markets(CUP).items() if market.price] == ["Owls"]
    first.go("To do")
    look(first, "nothing", "Nothing needs a person now")
    first.go("Log")
    look(first, "log", "gave the event's result", "early (key", "late (key")


def _await_results(team: Team, title: str, names: list[str]) -> None:
    def states() -> set[int]:
        return {market.state for name, market in team.markets(title).items() if name in names}

    wait_until(lambda: states() == {MarketState.RESOLVED}, every=0.3)


def _clarify(team: Team) -> None:
    first, second = team.first, team.second
    first.press("Clarify the rules")
    first.fill({"Note": "A win on penalties counts."})
    first.sign(WAITS)
    confirm(second, CUP, "A win on penalties counts.", "cancels all orders")
    second.press("Open", second.need("Halted", CUP))
    second.sign(WAITS)
    confirm(first, CUP)
    first.press("Let the maker quote", first.need("No maker", CUP))
    first.sign("Done")
    shown = Browser(team.exchange.url)
    path = f"/v1/markets/{team.markets(CUP)['Owls'].number}"
    wait_until(lambda: shown("GET", path).json.get("notes"), every=0.3)
    assert shown("GET", path).json["notes"][0]["text"] == "A win on penalties counts."


def _correct_wrong_result(team: Team, title: str) -> None:
    first, second = team.first, team.second
    together(team, title, "Give the result", EVIDENCE, "Bears")
    second.find(title)
    second.press("Dispute")
    second.fill({"Reason": "The Owls have won."})
    second.sign("Done")
    row = first.need("Disputed", title)
    look(first, "needs", "is disputed")
    first.press("Give the result", row)
    look(first, "form", "Winner", "The Owls have won.")
    first.fill({"Evidence": "The league's report: https://example.org/owls"}, "Owls")
    look(first, "review", "Holders are paid 20.00 USDC", "It replaces YES for 'Bears'")
    first.sign(WAITS)
    confirm(second, title, "https://example.org/owls", "Holders are paid 20.00 USDC")
    shown = first.call("event", event=team.markets(title)["Owls"].event).json["markets"]
    assert [(market["stage"], market["result"]) for market in shown] == [
        ("proposed", 10_000),
        ("proposed", 0),
    ]


def test_corrected_result_is_the_one_that_is_paid(team: Team) -> None:
    """A slow machine may miss a short window. It then tries a new market with a longer one."""

    def give(event: int, winner: str) -> None:
        wanted = {"step": "winner", "event": event, "winners": [winner], "evidence": "A report."}
        team.first.call("sign", ticket=team.first.call("plan", wanted=wanted).json["ticket"])
        (waiting,) = team.second.call("event", event=event).json["waiting"]
        review = team.second.call("read", id=waiting["id"]).json
        assert team.second.call("sign", ticket=review["ticket"]).json["missing"] == 0

    for seconds in (3, 12, 48, 192):
        title = f"Fog in {seconds}?"
        team.listed(f"event,market,closes,challenge\n{title},{title},in 3d,{seconds}s\n")
        market = team.markets(title)[title]
        team.bet({market.number: 10})
        alice, bob = team.cash()
        give(market.event, "no")
        wanted = {"step": "dispute", "event": market.event, "reason": "It was foggy."}
        ticket = team.first.call("plan", wanted=wanted).json.get("ticket", "")
        if team.first.call("sign", ticket=ticket).status == 200:
            break
        team.await_cash(alice, bob + 10 * USDC)
    else:
        pytest.fail("no dispute came in time")

    give(market.event, "yes")

    team.await_cash(alice + 10 * USDC, bob)


def test_form_lists_a_tournament_that_gets_a_late_team_and_a_maker_and_is_closed_early(
    team: Team,
) -> None:
    first, title = team.first, "Who wins the league?"
    first.go("List markets")
    first.page.get_by_text("One winner").click()
    fields = {"Question": title, "Answers": "Ants\nBees", "Rules": "The first of the table."}
    for label, text in (fields | {"Closes": "2099-01-01T12:00", "Places for": "1"}).items():
        first.page.get_by_label(label).fill(text)
    look(first, "list")
    first.press("Preview")
    publish(first)
    together(team, title, "Add a late team", {"Team": "Wasps"})
    first.press("Fund the maker")
    first.fill({"The most": "101"})
    expect(first.dialog.get_by_role("alert")).to_contain_text("budget")
    first.fill({"The most": "20", "price of Ants": "0.5"})
    expect(first.dialog).to_contain_text("starts at 0.50 in 'Ants'")
    first.sign("Done")
    first.press("Close early")
    first.sign(WAITS)
    confirm(team.second, title, "closes all markets of the event permanently")
    first.press("Void", first.need("Past its end", title))
    first.fill(EVIDENCE)
    first.sign(WAITS)
    confirm(team.second, title, "0.3333 for 'Wasps'")


def test_one_signature_of_each_person_settles_a_match_and_its_lines(team: Team) -> None:
    rows = ("Derby,Town,yes", "Derby,City,yes", "Derby/lines,Over 2.5,", "Derby/lines,Red card,")
    heading = "event,market,exclusive,closes,challenge\n"
    team.listed(heading + "".join(f"{row},in 3d,1s\n" for row in rows))
    team.first.find("Derby")
    team.first.press("Give the result")
    team.first.dialog.get_by_label("Over 2.5").select_option("Yes")
    team.first.dialog.get_by_label("Red card").select_option("No")
    team.first.fill(EVIDENCE, "City")
    team.first.sign(WAITS)
    confirm(team.second, "Derby", "winner is 'City'", "YES for 'Over 2.5'", "NO for 'Red card'")

    _await_results(team, "Derby/lines", ["Over 2.5", "Red card"])
    assert [market.price for market in team.markets("Derby/lines").values()] == [10_000, 0]


def test_thief_on_the_web_server_changes_neither_what_people_read_nor_what_they_sign(
    team: Team,
) -> None:
    first, second, title = team.first, team.second, "Final"
    rows = "".join(f"{title},{name},yes,in 3d,Wins.\n" for name in ("Reds", "Blues"))
    team.listed(f"event,market,exclusive,closes,rules\n{rows}")
    reds, blues = (market.number for market in team.markets(title).values())
    asked: list[str] = []
    second.page.on("request", lambda request: asked.append(request.url))
    first.press("Give the result")
    first.fill(EVIDENCE, "Reds")
    first.sign(WAITS)
    second.press("Read and confirm", second.need("To confirm", title))
    expect(second.dialog).to_contain_text("Wins.")

    address = catalogue_address(team.exchange.folder / "early")
    with closing(open_database(address, create=False)) as database, database.transaction() as thief:
        for name, number in ((f"Blues{MARKUP}", reds), ("Reds", blues)):
            thief.execute(
                "UPDATE web_catalogue SET title = ?, rules = ?, evidence = replace(evidence, "
                "'example.org', 'example.com') WHERE kind = 'market' AND number = ?",
                (name, f"Loses.{MARKUP}", number),
            )
    second.press("Sign")
    expect(second.dialog.get_by_role("alert")).to_contain_text("changed while you were reading")
    second.press("Read it again")

    look(second, "differences", "Blues" + MARKUP, "Loses." + MARKUP, "a text with another hash")
    expect(second.dialog.locator(".effects")).to_contain_text(f"winner is 'Reds' (market {reds})")
    expect(second.dialog.get_by_role("button", name="Sign")).to_be_disabled()
    expect(second.page.locator("img, dialog blockquote, dialog a")).to_have_count(0)
    second.dialog.get_by_label("I know why").check()
    second.sign("Done")
    second.find(title)
    expect(second.page.get_by_role("row").nth(1)).to_contain_text("Reds")
    expect(second.page.get_by_role("row").nth(1)).to_contain_text("Yes")
    expect(second.page.locator("img")).to_have_count(0)
    assert {urlsplit(url).netloc for url in asked} == {urlsplit(second.desk.origin).netloc}
    for path in ("/desk/index.html", "/desk/desk.js"):
        assert Browser(team.exchange.url)("GET", path).status == 404


def test_thief_neither_holds_up_a_result_nor_hides_the_forged_rules_of_a_loser(team: Team) -> None:
    first = team.first
    team.listed("event,market,closes,rules\nSky,Sun,in 3d,It shines.\nSky,Wind,in 3d,It blows.\n")
    sun, wind = team.markets("Sky").values()
    deep = '{"a":{"b":' + "[" * 100_000
    true = {f"rules:{rules_hash('It blows.').hex()}": {"price": 0, "text": "It blows."}}
    change = (
        "UPDATE web_catalogue SET resolver_rule = ?, evidence = ?, rules = ? "
        "WHERE kind = 'market' AND number = ?"
    )
    address = catalogue_address(team.exchange.folder / "early")
    with closing(open_database(address, create=False)) as database, database.transaction() as thief:
        thief.execute(change, (deep, deep, "It shines.", sun.number))
        thief.execute(change, ("", json.dumps(true), "Forged.", wind.number))
    wanted = {"step": "winner", "event": sun.event, "winners": ["Sun"], "evidence": "Sunny."}

    review = first.call("plan", wanted=wanted).json

    assert [line[-9:] for line in review["differences"]] == ["'Forged.'"]
    assert first.call("sign", ticket=review["ticket"]).json["warnings"] == []
    (waiting,) = team.second.call("event", event=sun.event).json["waiting"]
    assert team.second.call("read", id=waiting["id"]).json["evidence"] == "Sunny."


def test_listing_is_refused_if_somebody_else_has_listed_its_markets_meanwhile(team: Team) -> None:
    row = {"event": "Frost?", "market": "Frost?", "closes": "in 3d"}
    early = team.first.call("form", rows=[row | {"rules": "Below 0."}]).json
    late = team.second.call("form", rows=[row | {"rules": "Below 4."}]).json

    assert team.first.call("sign", ticket=early["ticket"]).status == 200
    assert "meanwhile" in team.second.call("sign", ticket=late["ticket"]).json["error"]


def test_ticket_signs_once_and_only_what_was_shown_at_that_desk(team: Team) -> None:
    first, second = team.first, team.second
    team.listed("event,market,closes\nSnow?,Snow?,in 3d\n")
    wanted = {"step": "winner", "event": team.markets("Snow?")["Snow?"].event, "evidence": "None."}
    for_no, _ = (
        first.call("plan", wanted=wanted | {"winners": [word]}).json["ticket"]
        for word in ("no", "yes")
    )
    assert team.markets("Snow?")["Snow?"].state == MarketState.OPEN
    assert second.call("sign", ticket=for_no).status == 409
    assert first.call("sign", ticket=for_no, winners=["yes"]).status == 400

    assert first.call("sign", ticket=for_no).json["missing"] == 1

    assert first.call("sign", ticket=for_no).status == 409
    (waiting,) = second.call("event", event=wanted["event"]).json["waiting"]
    assert "another person" in first.call("read", id=waiting["id"]).json["error"]
    review, again = (second.call("read", id=waiting["id"]).json for _ in range(2))
    assert [payout["price"] for payout in review["payouts"]] == [0]
    assert second.call("sign", ticket=review["ticket"]).json["missing"] == 0
    assert "no action" in second.call("sign", ticket=again["ticket"]).json["error"]


@pytest.fixture
def hostile_site(tmp_path: Path) -> Iterator[str]:
    """Another port of the same host, which is as near as a site can get."""
    handler = partial(SimpleHTTPRequestHandler, directory=str(tmp_path))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


ATTEMPTS: Final = """async ({ origin, token, body }) => {
  const call = (options) => fetch(`${origin}/call`, { method: 'POST', body, ...options })
    .then((answer) => answer.type, () => 'blocked');
  const headers = { Authorization: `Bearer ${token}` };
  const added = (tag, src) => new Promise((resolve) => document.body.append(Object.assign(
    document.createElement(tag),
    { src, onload: () => resolve('loaded'), onerror: () => resolve('blocked') })));
  await added('iframe', origin);
  return [await call({ headers }), await call({ headers, mode: 'no-cors' }), await call({}),
    await added('script', `${origin}/desk.js`), sessionStorage.length + localStorage.length];
}"""


def test_hostile_site_in_the_same_browser_cannot_sign_even_with_the_token(
    team: Team, hostile_site: str
) -> None:
    first, origin = team.first, team.first.desk.origin
    team.listed("event,market,closes\nHail?,Hail?,in 3d\n")
    halt = {"step": "halt", "event": team.markets("Hail?")["Hail?"].event}
    ticket = first.call("plan", wanted=halt).json["ticket"]
    known = {
        "origin": origin,
        "token": first.token,
        "body": f'{{"call":"sign","ticket":"{ticket}"}}',
    }
    with closing(first.context.new_page()) as page:
        page.goto(hostile_site)
        assert page.evaluate(ATTEMPTS, known) == ["blocked"] * 4 + [0]
        assert page.frames[1].url.startswith("chrome-error:")
        with page.expect_popup() as opening:
            page.evaluate("(origin) => void open(origin)", origin)
        expect(opening.value.get_by_role("alert")).to_contain_text("has no access")
        assert opening.value.evaluate("opener") is None
        opening.value.goto(f"{origin}/icon.svg")
        opening.value.goto(first.desk.link)
        expect(opening.value.get_by_role("alert")).to_contain_text("link is used")
        opening.value.close()
        rebound = page.goto(origin.replace("127.0.0.1", "localhost"))
        assert rebound is not None
        assert rebound.status == 403

    signing = {"call": "sign", "ticket": ticket}
    for forged in ({"Origin": hostile_site}, {"Origin": "null"}, {"Host": "rebound.invalid"}):
        answer = first.desk.post("/call", first.token, signing, **forged)
        assert answer.status == 403
        assert not [name for name in answer.headers if name.startswith("access-control")]
    assert first.desk.post("/call", first.desk.secret, signing).status == 401
    assert first.context.cookies() == []
    assert team.markets("Hail?")["Hail?"].state == MarketState.OPEN
    assert first.call("sign", ticket=ticket).status == 200
    assert team.markets("Hail?")["Hail?"].state == MarketState.HALTED


def test_operators_desk_shows_its_link_to_no_other_user_and_serves_only_its_page(
    exchange: ReferenceExchange, chromium: Chromium, tmp_path: Path
) -> None:
    browser, arguments = tmp_path / "browser", tmp_path / "arguments"
    browser.write_text(
        f'#!/bin/sh\necho "$@" > {arguments}.new && mv {arguments}.new {arguments}\n'
    )
    browser.chmod(0o700)
    with running_desk(exchange.data, browser) as desk:
        wait_until(arguments.exists)
        file, port = exchange.data / "desk.html", urlsplit(desk.origin).port
        assert arguments.read_text().split() == [file.as_uri()]
        assert stat.S_IMODE(file.stat().st_mode) == 0o600
        sockets = Path(f"/proc/{desk.process}/net/tcp").read_text().splitlines()
        listening = [row[1] for row in map(str.split, sockets) if row[3] == "0A"]
        loopback = socket.inet_aton("127.0.0.1")[::-1].hex().upper()
        assert [end for end in listening if end.endswith(f":{port:04X}")] == [
            f"{loopback}:{port:04X}"
        ]
        for path in ("/operator.key", "/../index.html", "/desk.html", "/call", "/login"):
            assert Browser(desk.origin)("GET", path).status == 404

        operator = Person(chromium, desk, file.as_uri())

        expect(operator.page.get_by_role("banner")).to_contain_text("operator (key")
        assert (operator.page.url, file.exists()) == (f"{desk.origin}/", False)
        operator.page.reload()
        expect(operator.page.get_by_role("banner")).to_contain_text("operator (key")
    operator.go("Log")
    expect(operator.page.get_by_role("alert")).to_contain_text("does not answer")
