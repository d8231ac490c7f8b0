"""The benchmark's simulated pages send what the real page sends once it has loaded."""

import json
import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
import uvloop
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page

from tests.benchmarks.final.night import open_event, resolve
from tests.benchmarks.final.traffic import DELAY_SECONDS, IN_USE_SECONDS, Request, Traffic
from tests.cluster.services.web.test_crowd import Site, site
from tests.cluster.services.web.test_page import chromium
from tests.cluster.services.web.test_streams import order
from tests.support.web.browser import Browser

__all__ = ["chromium", "site"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(900)]


@pytest.fixture(scope="module", autouse=True)
def traffic(site: Site) -> Traffic:
    """Open the event before the browser's event loop runs."""
    return uvloop.run(open_event(site.exchange, 3, DELAY_SECONDS * 10**9))


@pytest.fixture
def page(chromium: Chromium, site: Site) -> Iterator[Page]:
    name, _, value = site.user().cookie.partition("=")
    with chromium.new_context(base_url=site.exchange.url) as context:
        context.add_cookies([{"name": name, "value": value, "url": site.exchange.url}])
        context.set_default_timeout(90_000)
        yield context.new_page()


def shapes(*requests: Request) -> list[tuple[str, str, list[str]]]:
    """Return requests without the values of their fields."""
    return [(one.method, one.path, sorted(one.body or ())) for one in requests]


def offer(maker: Browser, market: int) -> None:
    terms = order(market, "buy", "no", "0.5", "100") | {"time_in_force": "post_only"}
    assert maker("POST", "/v1/orders", terms).status == 200


def test_page_sends_what_the_benchmark_simulates(site: Site, traffic: Traffic, page: Page) -> None:
    maker, url, reading = site.user(), site.exchange.url, traffic.reading()
    sent, messages = list[Request](), list[Any]()

    def note(one: Any) -> None:
        if "/v1/" in one.url:
            sent.append(Request(one.method, one.url.removeprefix(url), one.post_data_json))

    def until_next_reading() -> list[Request]:
        """Return what else the page has sent. Meanwhile, the order book keeps changing."""
        while reading not in sent:
            offer(maker, traffic.markets[0])
            page.wait_for_timeout(1_000)
        found, sent[:] = [one for one in sent if one != reading], []
        return found

    offer(maker, traffic.markets[0])
    page.on("request", note)
    page.on(
        "websocket", lambda one: one.on("framesent", lambda text: messages.append(json.loads(text)))
    )
    page.goto(f"/events/{traffic.event}")
    page.locator("#amount").wait_for()
    sent.clear()
    until_next_reading()  # The rest of the page's load.
    assert until_next_reading() == []
    assert {one["op"]: one for one in messages} == {
        "watch": traffic.watch(),
        "subscribe": traffic.subscribe(),
    }

    with page.expect_response("**/v1/orders/preview"):
        page.locator("#amount").fill("10")
    page.get_by_role("button", name=re.compile(r"Buy .* for \$10")).click()
    tapped = time.monotonic()
    page.get_by_role("heading", name="Bought").wait_for()
    found = until_next_reading()
    while traffic.status() not in found:
        found += until_next_reading()
        assert time.monotonic() < tapped + 2 * IN_USE_SECONDS, "the page has not read the status"
    once = [one for one in found if one != traffic.status()]
    assert shapes(*once) == shapes(traffic.preview("yes"), traffic.bet("yes"))

    with page.expect_request("**/v1/markets?ids=*"), ThreadPoolExecutor(1) as thread:
        thread.submit(uvloop.run, resolve(site.exchange, traffic.markets[0])).result()
    repeated = (reading, traffic.status())
    assert [one for one in sent if one not in repeated] == [traffic.after_payout()]
