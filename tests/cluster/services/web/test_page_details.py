"""A match's start, descriptions, evidence, results and rejections, as a visitor reads them."""

import json
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import expect

from quorumbook.client.history.location import history_address
from quorumbook.cluster.demo.load.example_exchange import void_event
from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.cluster.services.web.test_front_page import open_period, resolve_yes
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.cluster.services.web.test_page_events import Match, operate
from tests.cluster.services.web.test_titles import shown
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "visitor"]


def test_match_that_has_begun_shows_its_start_and_each_description(
    visitor: Visitor, tmp_path: Path
) -> None:
    venue, page = visitor.venue, visitor.page
    (tmp_path / "m.csv").write_text(
        "event,market,starts,closes\n"
        "Wels v Linz,Wels,2020-03-04T12:00:00Z,in 2h\n"
        "Wels v Linz,Linz,2020-03-04T12:00:00Z,in 2h\n"
    )
    markets = type_in(venue.terminal, "market", "import", str(tmp_path / "m.csv"))["markets"]
    linz = markets[1]["market"]
    type_in(venue.terminal, "web", "describe", "market", str(linz), "--description", "<i>Away</i>")
    event = shown(venue, linz, starts_at=1_583_323_200_000, description=...)["event"]

    clob = venue.reader("GET", f"/polymarket/markets/{condition_text(linz)}").json
    gamma = venue.reader("GET", f"/polymarket/gamma/events/{event}").json
    assert clob["game_start_time"] == gamma["startTime"] == "2020-03-04T12:00:00Z"
    page.goto(f"/events/{event}?market={linz}")
    expect(page.locator(".heading")).to_contain_text(re.compile(r"started Mar \d, 2020"))
    expect(page.get_by_text("Linz: <i>Away</i>")).to_be_visible()


def test_resolved_list_has_voided_events_and_periods_with_evidence(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    match = Match(venue, "Load test")
    with ThreadPoolExecutor(1) as pool:
        pool.submit(void_event, venue.terminal.data, match.event).result()
    for market in (match.home, match.draw, match.away):
        shown(venue, market, state="voided")
    (_, period), _ = open_period(venue, "tin", 0), open_period(venue, "tin", 1)
    text = json.dumps({"value": "97200.5", "time": "2027-01-02T03:04:05Z", "result": "1"})
    evidence = json.dumps({evidence_hash(text).hex(): {"price": 10_000, "text": text}})
    catalogue = CatalogueAccess(history_address(venue.terminal.data))
    with closing(catalogue), catalogue.writing() as transaction:
        write_entry(transaction, Kind.MARKET, period, {"evidence": evidence}, None)
    resolve_yes(venue, period)
    shown(venue, period, state="resolved", evidence=...)

    page.goto("/?state=over")
    # Other tests share the exchange, and may have resolved events of their own.
    titles = page.locator(".card h2", has_text=re.compile(r"^(Load test|tin \d\?)$"))
    expect(titles).to_have_text(["Load test"])
    page.get_by_role("button", name="Show the periods of series").click()
    expect(titles).to_have_text(["tin 0?", "Load test"])
    page.get_by_role("link", name="tin 0?").click()
    expect(page.locator(".facts").first.locator("dd")).to_have_text(
        ["97,200.50", "2027-01-02 03:04:05 UTC", "$1.00"]
    )


def test_chart_follows_the_system_theme_and_a_pause_is_explained(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    match = Match(venue, "Turku v Oulu")
    order = {"market": match.home, "side": "buy", "outcome": "yes", "price": "0.6", "shares": "9"}
    venue.trader()("POST", "/v1/orders", order)
    page.goto(f"/events/{match.event}?market={match.home}")
    visitor.log_in()
    expect(page.locator(".chart canvas")).to_be_visible()
    canvas = page.locator(".chart canvas").element_handle()
    page.emulate_media(color_scheme="dark")
    wait_until(
        lambda: not canvas.evaluate("(one) => one.isConnected")
    )  # New colours, a new canvas.

    operate(venue, lambda admin: admin.pause(PauseScope.MARKET, PauseLevel.CANCEL_ONLY, match.home))
    page.get_by_label("Amount", exact=True).fill("20")
    expect(page.get_by_text("New orders are paused for the moment.")).to_be_visible()
