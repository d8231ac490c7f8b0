"""Each outcome's stage in the API, the portfolio, previews, embeds and on the pages."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.node.domain.units import PRICE_SCALE
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_results import await_preview
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

__all__ = ["chromium"]
EVIDENCE = bytes(32)
TEAMS = ("Owls", "Bears", "Foxes")


@pytest.fixture(scope="module")
def venue(venues):
    return venues(Kind.REAL)


class Cup:
    """Owls, Bears and Foxes trade at 0.50, 0.30 and 0.20. A fan has 100 shares of each."""

    def __init__(self, venue, name, window_seconds=3_600):
        self.venue = venue

        async def create(client):
            admin = client.admin
            event = (await admin.create_event(name, exclusive=True)).result
            teams = [(await admin.create_market(event, team)).result for team in TEAMS]
            for team in teams:
                await admin.set_market_terms(team, challenge_seconds=window_seconds)
                await admin.open_market(team)
            return event, teams

        self.event, self.teams = self.send(create)
        self.owls, self.bears, self.foxes = self.teams
        self.wallet, rival = venue.wallet(), venue.trader()
        self.fan = venue.await_account(self.wallet)
        for team, tenths in zip(self.teams, (5, 3, 2), strict=True):
            venue.await_open(team)
            offer(rival, team, "no", f"0.{10 - tenths}", "100")
            offer(self.fan, team, "yes", f"0.{tenths}", "100")

    def send(self, command, how=agree):
        """Send it as enough operators. Playwright's event loop may run in this thread."""
        with ThreadPoolExecutor(1) as thread:
            return thread.submit(how, self.venue.terminal.data, command).result()

    def sign(self, command):
        with pytest.raises(VotesMissingError):
            self.send(command, trade)

    def eliminate_owls(self, client):
        return client.admin.propose_markets(self.event, [self.owls], 0, EVIDENCE)

    def shown(self):
        return self.fan("GET", f"/v1/events/{self.event}").json["markets"]

    def await_stages(self, *stages):
        wait_until(lambda: tuple(market["stage"] for market in self.shown()) == stages)

    def await_value(self, value):
        wait_until(lambda: sum(float(one["value"]) for one in self.positions()) == value)

    def positions(self):
        return self.fan("GET", "/v1/positions").json["data"]

    def is_listed_as(self, state):
        listed = self.fan("GET", f"/v1/events?state={state}&limit=100").json["data"]
        return self.event in [event["id"] for event in listed]


def test_elimination_is_signed_out_disputed_and_withdrawn(venue):
    cup = Cup(venue, "Who wins the cup?")
    cup.await_stages("trading", "trading", "trading")
    cup.await_value(100)

    cup.sign(cup.eliminate_owls)
    cup.await_stages("signed", "trading", "trading")
    assert cup.shown()[0]["proposal"] is None
    cup.await_value(100)

    cup.send(cup.eliminate_owls)
    cup.await_stages("out", "trading", "trading")
    cup.await_value(50)
    await_preview(venue, cup.event, "Bears 30%, Foxes 20%.")
    card = cup.fan("GET", f"/v1/embeds/events/{cup.event}").json["card"]
    assert [market["name"] for market in card["markets"]] == ["Bears", "Foxes"]
    assert cup.is_listed_as("open")

    cup.send(lambda client: client.resolving.dispute(cup.owls, EVIDENCE))
    cup.await_stages("disputed", "trading", "trading")
    await_preview(venue, cup.event, "Bears 30%, Foxes 20%.")

    cup.send(lambda client: client.admin.withdraw_results(cup.event, EVIDENCE))
    cup.await_stages("paused", "trading", "trading")
    cup.await_value(100)
    cup.send(lambda client: client.admin.reopen_event(cup.event))
    cup.await_stages("trading", "trading", "trading")


def test_rivals_follow_a_proposed_winner_until_that_is_withdrawn(venue):
    cup = Cup(venue, "Who wins the shield?")
    cup.send(cup.eliminate_owls)

    cup.send(lambda client: client.admin.propose_event(cup.event, cup.teams, [cup.foxes], EVIDENCE))

    cup.await_stages("out", "proposed", "proposed")
    proposals = [market["proposal"] for market in cup.shown()]
    assert [(one["price"], one["follows_winner"]) for one in proposals[1:]] == [
        ("0", True),
        ("1", False),
    ]
    wait_until(lambda: [one["value"] for one in cup.positions()].count("0") == 2)
    await_preview(venue, cup.event, "Proposed result: Foxes.")
    wait_until(lambda: cup.is_listed_as("closed") and not cup.is_listed_as("open"))

    cup.send(lambda client: client.resolving.dispute(cup.foxes, EVIDENCE))
    cup.await_stages("out", "disputed", "disputed")
    await_preview(venue, cup.event, "Disputed result: Foxes.")

    cup.send(lambda client: client.admin.withdraw_results(cup.event, EVIDENCE))
    cup.await_stages("paused", "paused", "paused")
    wait_until(lambda: cup.is_listed_as("open"))


def test_history_forgets_a_withdrawn_result(venue):
    cup = Cup(venue, "Who wins the plate?")
    account = str(cup.fan("GET", "/v1/session").json["account"])

    def recorded_value():
        positions = venue.terminal("history", "positions", account)["positions"]
        return sum(position["value"] for position in positions)

    cup.send(cup.eliminate_owls)
    wait_until(lambda: recorded_value() == 50_000_000)
    cup.send(lambda client: client.admin.withdraw_results(cup.event, EVIDENCE))
    wait_until(lambda: recorded_value() == 100_000_000)


def test_preview_names_all_who_share_a_win(venue):
    cup = Cup(venue, "Who is top scorer?", window_seconds=1)
    cup.send(lambda client: client.admin.close_event(cup.event, cup.foxes))
    cup.await_stages("paused", "paused", "paused")

    for team, price in zip(cup.teams, (PRICE_SCALE // 2, PRICE_SCALE // 2, 0), strict=True):
        cup.send(lambda client, one=(team, price): client.admin.propose_resolution(*one, EVIDENCE))

    cup.await_stages("final", "final", "final")
    await_preview(venue, cup.event, "Result: shared by Owls 50%, Bears 50%.")


@pytest.mark.slow
def test_pages_show_a_team_that_is_out(chromium, venue):
    cup = Cup(venue, "Who wins the vase?")
    visitor = Visitor(chromium, venue, cup.wallet, bypass_csp=True)
    page = visitor.page
    page.goto(f"/events/{cup.event}?market={cup.owls}")
    owls = page.locator(".outcomes li", has_text="Owls")
    expect(owls).to_contain_text("50%")

    cup.sign(cup.eliminate_owls)
    expect(page.locator(".send")).to_have_text("A result is being confirmed")
    cup.send(cup.eliminate_owls)

    expect(owls).to_contain_text("Out, final at")
    expect(owls).not_to_contain_text("%")
    expect(page.locator(".outcome")).to_contain_text("It becomes final on")
    assert Axe().run(page).response["violations"] == []
    page.goto("/?search=vase")
    expect(page.locator(".leading li").first).to_contain_text("Bears")

    page.goto(type_in(venue.terminal, "web", "login")["url"])
    row = page.locator("li.alarm", has_text="Who wins the vase?")
    expect(row).to_contain_text("Out")
    expect(row).to_contain_text(f"quorumbook resolution dispute {cup.owls}")
    expect(page.get_by_text(f"quorumbook market open {cup.owls}")).to_have_count(0)

    cup.send(lambda client: client.resolving.dispute(cup.owls, EVIDENCE))
    expect(row).to_contain_text("Disputed")
    page.goto(f"/events/{cup.event}?market={cup.owls}")
    expect(owls).to_contain_text("Disputed: NO")
    assert not visitor.errors
