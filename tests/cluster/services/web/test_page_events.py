"""What the pages show of an event, from its first trade to its payout."""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Final

import pytest
from playwright.sync_api import Page, expect

from quorumbook.client import Client, SyncClient
from quorumbook.client.history import History
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import Visitor, chromium, offer, visitor
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

__all__ = ["chromium", "visitor"]
PHONE: Final = 390
HAS_LINE: Final = """() => {
  const canvas = document.querySelector('.chart canvas');
  if (!canvas?.width) return false;
  const { data, width } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  const columns = new Set();
  for (let at = 0; at < data.length; at += 4)
    if (data[at + 3] > 200 && data[at + 2] - data[at + 1] > 120) columns.add((at / 4) % width);
  return columns.size > width / 2;
}"""
"""Whether the chosen answer's line is in more than half of the chart's columns."""
COVERED: Final = """() => {
  for (const animation of document.getAnimations()) // A ticket that slides in is partly off screen.
    if (animation.effect.getTiming().iterations !== Infinity) animation.finish();
  const inFront = document.querySelector('.ticket[data-open]') ?? document;
  return [...inFront.querySelectorAll('button, .button, select, .choice label, h2 a, nav a')]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }))
    .filter((control) => {
      control.scrollIntoView({ block: 'center', inline: 'center' });
      const { left, top, width, height } = control.getClientRects()[0];
      return [0.15, 0.5, 0.85].some(
        (x) => !control.contains(document.elementFromPoint(left + x * width, top + height / 2)));
    })
    .map((control) => control.textContent.trim());
}"""
"""The texts of controls that something else covers."""


def operate(venue: Venue, work: Callable[[Any], Any]) -> Any:
    """Run an operator's commands in another thread: Playwright's event loop runs in this one."""

    def run() -> Any:
        with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
            return work(operator.admin)

    with ThreadPoolExecutor(1) as pool:
        return pool.submit(run).result()


class Match:
    """An exclusive event with three open markets. Home offers YES at 60 cents, Draw at 30."""

    def __init__(self, venue: Venue, name: str) -> None:
        """Create the event."""
        self.venue = venue

        def create(admin: Any) -> list[int]:
            event = admin.create_event(name, exclusive=True).result
            markets = [admin.create_market(event, one).result for one in ("Home", "Draw", "Away")]
            for market in markets:
                admin.open_market(market)
            return [event, *markets]

        self.event, self.home, self.draw, self.away = operate(venue, create)
        wait_until(lambda: venue.reader("GET", f"/v1/markets/{self.away}").status == 200)
        self.maker = venue.trader()
        offer(self.maker, self.home, "no", "0.4")
        offer(self.maker, self.draw, "no", "0.7")

    def close(self) -> None:
        """Close all markets."""
        markets = (self.home, self.draw, self.away)
        operate(self.venue, lambda admin: [admin.close_market(one) for one in markets])


def buy(page: Page, answer: str) -> None:
    """Buy YES for 100 dollars on a phone, with the button in the answer's row."""
    page.get_by_role("button", name=f"Buy YES of {answer}").click()
    page.get_by_role("button", name=f"Buy {answer} for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()
    page.get_by_role("button", name="Close").click()


def test_new_market_has_a_chart_line_and_no_ranges_that_are_longer_than_its_life(
    visitor: Visitor,
) -> None:
    venue, page = visitor.venue, visitor.page
    match = Match(venue, "Bergen v Oslo")
    offer(venue.trader(), match.home, "yes", "0.6", "10")
    wait_until(lambda: bool(venue.reader("GET", f"/v1/markets/{match.home}/candles").json["data"]))
    page.goto(f"/events/{match.event}?market={match.home}")
    page.wait_for_function(HAS_LINE)
    expect(page.get_by_role("img", name="Home: from 60%")).to_be_visible()
    expect(page.get_by_role("group", name="Time shown")).to_have_count(0)

    candle = [int(time.time() - 3 * 86_400) * 1_000, *["0.5"] * 4, "1"]
    page.route(
        "**/v1/candles?*", lambda route: route.fulfill(json={"data": {match.home: [candle]}})
    )
    page.reload()
    ranges = page.get_by_role("group", name="Time shown").locator("label")
    ranges.first.click()
    expect(ranges).to_have_text(["Hour", "Day", "All"])
    page.wait_for_function(HAS_LINE)


@pytest.mark.slow
def test_position_keeps_name_and_value_until_it_is_paid(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    match = Match(venue, "Lyon v Nantes")
    page.set_viewport_size({"width": PHONE, "height": 800})
    page.goto("/")
    visitor.log_in()
    assert page.evaluate(COVERED) == []
    page.get_by_role("link", name="Lyon v Nantes").click()
    buy(page, "Home")
    buy(page, "Draw")
    expect(page.get_by_text("$500 volume")).to_be_visible()
    expect(page.get_by_text("bought at 30.0¢")).to_be_visible()
    assert page.evaluate(COVERED) == []
    page.get_by_role("button", name="Buy NO of Away").click()
    expect(page.locator("form.ticket")).to_contain_text("Lyon v Nantes")
    assert page.evaluate(COVERED) == []
    page.get_by_role("button", name="Close").click()

    match.close()
    expect(page.get_by_text("closed ")).to_be_visible()
    page.get_by_role("link", name="Portfolio", exact=True).click()
    row = page.get_by_role("row").filter(has_text="333.33 YES Draw Lyon v Nantes")
    expect(row).to_contain_text("Answer to come")
    expect(row).to_contain_text("$100.00")
    expect(page.locator(".totals div", has_text="All together")).to_contain_text("$1,000.00")
    assert page.evaluate(COVERED) == []

    page.get_by_role("tab", name="History").click()
    operate(venue, lambda admin: admin.resolve_event(match.event, match.home))
    lost = page.get_by_role("row").filter(has_text="Lost 333.33 YES Draw Lyon v Nantes")
    expect(lost.get_by_role("cell").last).to_have_text("$0.00")
    won = page.get_by_role("row").filter(has_text="Paid out 166.66 YES Home Lyon v Nantes")
    expect(won.get_by_role("cell").last).to_have_text("+$166.66")


def test_closed_market_keeps_its_closing_time(venue: Venue) -> None:
    match = Match(venue, "Porto v Braga")

    def market(number: int) -> Any:
        return venue.reader("GET", f"/v1/markets/{number}").json

    def event() -> Any:
        return venue.reader("GET", f"/v1/events/{match.event}").json

    before = time.time_ns() // 1_000_000
    operate(venue, lambda admin: admin.close_market(match.draw))
    wait_until(lambda: market(match.draw)["state"] == "closed")
    closed_at = market(match.draw)["closes_at"]
    assert before <= closed_at <= time.time_ns() // 1_000_000
    assert event()["closes_at"] is None  # The other markets still trade.

    operate(venue, lambda admin: [admin.close_market(one) for one in (match.home, match.away)])
    wait_until(lambda: all(one["closes_at"] for one in event()["markets"]))
    assert event()["closes_at"] == market(match.away)["closes_at"]

    # A web process that starts later reads the time from the history.
    with History.local(venue.terminal.data) as history:
        wait_until(lambda: match.draw in history.closing_times())
        assert before <= history.closing_times()[match.draw] // 1_000_000 <= closed_at


@pytest.mark.slow
def test_operator_is_asked_before_a_name_leaves_the_leaderboard(visitor: Visitor) -> None:
    page, trader = visitor.page, visitor.venue.trader()
    trader("PUT", "/v1/leaderboard/me", {"name": "Rude"})
    page.set_viewport_size({"width": PHONE, "height": 800})
    page.goto(type_in(visitor.venue.terminal, "web", "login")["url"])
    expect(page.get_by_role("button", name="Log out")).to_be_visible()
    page.goto("/leaderboard")
    row = page.get_by_role("row", name="Rude")

    row.get_by_role("button", name="Remove").click()
    expect(page.get_by_role("heading", name="Remove Rude?")).to_be_visible()
    assert trader("GET", "/v1/leaderboard/me").json["name"] == "Rude"
    page.get_by_role("button", name="Remove the name").click()

    expect(row).to_have_count(0)


def test_operator_page_lists_only_undecided_markets_and_restricted_accounts(
    visitor: Visitor,
) -> None:
    venue, page = visitor.venue, visitor.page
    match = Match(venue, "Graz v Linz")
    account = match.maker("GET", "/v1/session").json["account"]
    match.close()
    page.set_viewport_size({"width": PHONE, "height": 800})
    page.goto(type_in(venue.terminal, "web", "login")["url"])
    rows = page.get_by_role("listitem").filter(has_text="Graz v Linz: ")
    expect(rows).to_have_count(3)

    def intervene(admin: Any) -> None:
        admin.configure(Limit.CHALLENGE_SECONDS, 600)
        admin.propose_resolution(match.home, 10_000, bytes(32))
        admin.configure(Limit.CHALLENGE_SECONDS, 0)
        admin.pause(PauseScope.ACCOUNT, PauseLevel.CANCEL_ONLY, account)

    operate(venue, intervene)
    type_in(venue.terminal, "risk", "stop", "account", str(account))
    expect(rows).to_have_count(1)
    expect(rows).to_contain_text("proposed YES")
    assert page.evaluate(COVERED) == []
    for text in ("was stopped by a kill switch", "takes only cancels"):
        row = page.get_by_role("listitem").filter(has_text=f"Account {account} {text}")
        type_in(venue.terminal, *row.locator("code").inner_text().split()[1:])
    expect(page.get_by_text(f"Account {account} ")).to_have_count(0)
