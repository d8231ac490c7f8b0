"""The portfolio shows the server's figures."""

import secrets
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook import Client, SyncClient
from tests.cluster.web.conftest import Venue
from tests.cluster.web.test_page import chromium, offer
from tests.cluster.web.test_page_under_load import log_in_twice

__all__ = ["chromium"]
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
