"""The operator's page names markets by their titles, also when they are archived."""

from pathlib import Path

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.cluster.services.web.test_page import offer
from tests.cluster.services.web.test_page_site import terminal
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, new_trader

pytestmark = pytest.mark.soak  # A market is archived a minute after its payout.

__all__ = ["terminal"]


def test_revenue_has_the_title_of_an_archived_market(terminal: Terminal, tmp_path: Path) -> None:
    new = ("--profile", "dev", "--chain", "none", "--base-port", str(free_base_port()))
    url = terminal("up", "--web", "--detach", *new)["web"][0]["url"]
    event = str(terminal("event", "create", "raw event", "--independent")["event"])
    market = terminal("market", "create", event, "raw market", "--open")["market"]
    terminal("web", "describe", "event", event, "--title", "Weather")
    terminal("web", "describe", "market", str(market), "--title", "Will it rain?")
    for outcome in ("yes", "no"):
        offer(new_trader(terminal, url), market, outcome, "0.5")
    with SyncClient(lambda: Client.local(terminal.data)) as operator:
        operator.admin.close_market(market)
        operator.admin.resolve_market(market, 10_000)
        wait_until(lambda: bool(operator.queries.archived_events()), 180)

    other = OtherWeb(terminal.data, tmp_path / "other")
    with other.running():
        browser = Browser(other.url)
        token = terminal("web", "login")["url"].partition("#")[2]
        answer = browser("POST", "/v1/operator/login", {"token": token})
        browser.cookie = answer.headers["set-cookie"].partition(";")[0]

        def names() -> list[tuple[str, str]]:
            listed = browser("GET", "/v1/operator/revenue").json.get("markets", [])
            return [(one["event_name"], one["name"]) for one in listed]

        wait_until(lambda: names() == [("Weather", "Will it rain?")])
