"""The benchmark's visitors request what the page requests."""

import json
import re
import time
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page

from tests.benchmarks.crowd import visit
from tests.benchmarks.crowd.exchange import crowded_exchange
from tests.benchmarks.crowd.size import Size
from tests.cluster.services.web.test_page import chromium

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1_800)]

__all__ = ["chromium"]
_TIME = re.compile(r"(?<==)\d{13}\b")
_FILES = re.compile(r"/assets/|/icon\.svg")
_QUIET_MS = 2_000


class Recording:
    """What a page has sent, without repetitions: it asks again for what gets old."""

    def __init__(self, page: Page, url: str) -> None:
        """Listen to a page that has not been opened yet."""
        self._page = page
        self._addresses: list[str] = []
        self._messages: list[str] = []
        page.on("request", lambda request: self._addresses.append(request.url.removeprefix(url)))
        page.on("websocket", lambda socket: socket.on("framesent", self._note))

    def _note(self, message: str | bytes) -> None:
        self._messages.append(str(message))

    def expect(self, addresses: list[str], messages: list[str]) -> None:
        """Wait for these, and fail if there is anything else."""
        wanted, deadline = _comparable(addresses, messages), time.monotonic() + 60
        while not wanted <= self._sent() and time.monotonic() < deadline:
            self._page.wait_for_timeout(100)
        self._page.wait_for_timeout(_QUIET_MS)
        assert self._sent() == wanted

    def _sent(self) -> set[str]:
        return _comparable(self._addresses, self._messages)


def _comparable(addresses: Iterable[str], messages: Iterable[str]) -> set[str]:
    """Leave out what depends on the moment: times, and which message first names a market."""
    found = {_TIME.sub("TIME", one.split()[0]) for one in addresses if not _FILES.match(one)}
    for message in map(json.loads, messages):
        found.add(message.pop("op"))
        found.update(f"{name} {one}" for name, markets in message.items() for one in markets)
    return found


def test_visitors_of_the_benchmark_request_what_the_page_requests(chromium: Chromium) -> None:
    size = Size(0.001, withdrawals=1)
    with ExitStack() as ending, ThreadPoolExecutor(1) as thread:
        # Playwright's event loop runs in this thread.
        exchange = thread.submit(ending.enter_context, crowded_exchange(size)).result()
        page = ending.enter_context(chromium.new_context()).new_page()
        page.set_default_timeout(120_000)
        recording = Recording(page, exchange.user.url)
        page.goto(exchange.user.url)
        recording.expect(visit.front_requests(), [visit.front_message()])

        page.get_by_role("link", name="Event 3", exact=True).click()
        recording.expect(
            visit.front_requests()
            + visit.event_requests(3, size.began_ns // 10**6, time.time_ns() // 10**6),
            [visit.event_message(3, after_front=True)],
        )
