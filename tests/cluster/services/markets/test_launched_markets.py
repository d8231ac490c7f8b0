"""Lines, price ranges, a tournament, embeds and webhooks on a launched exchange with real money."""

import json
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from aiohttp import web

from quorumbook.client import Client
from quorumbook.client.record_types.records import AccountRecord
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.markets.sports.test_lines import WITH_LINES, priced
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.webhooks import receiver
from tests.support.free_ports import free_ports
from tests.support.league import League
from tests.support.markets import USDC
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.staff import appoint_staff, together
from tests.support.terminal import Terminal
from tests.support.web.browser import Browser

pytestmark = [pytest.mark.soak, pytest.mark.xdist_group("launched markets")]
RANGES = """
[maker]
follow = true
[[series]]
name = "ranges"
title = "Ether price at {end:%H:%M %Z}?"
period = "1m"
challenge = "20s"
ranges = 5
step = "0.5%"
liquidity = 50
source = { json = "URL/price?at={seconds}", value = "/price", time = "/at" }
"""
EVIDENCE = ("--evidence", "See https://league.example/results")


class Provider(League):
    """It also reports a price, which stays between 4,008 and 4,014."""

    def answer(self, request: web.Request) -> object:
        if request.path != "/price":
            return super().answer(request)
        at = int(request.query["at"])
        return {"at": at, "price": 4_008 + at * at % 7}


class Site(NamedTuple):
    """The exchange, the match that its provider reports, and the file of its webhooks' receiver."""

    exchange: ReferenceExchange
    match: dict[str, Any]
    received: Path

    def get(self, path: str) -> Any:
        return Browser(self.exchange.url)("GET", path).json

    def results(self, *markets: int) -> list[tuple[str, str]]:
        """Wait until webhooks have reported these markets. Return each YES side and result."""

        def resolved() -> dict[int, Any]:
            events = map(json.loads, self.received.read_text().splitlines())
            found = (one["data"] for one in events if one["type"] == "market.resolved")
            return {one["market"]["id"]: one for one in found}

        self.exchange.wait(lambda: {*markets} - {*resolved()})
        return [(resolved()[one]["market"]["yes"], resolved()[one]["result"]) for one in markets]

    def buy_yes(self, market: int) -> None:
        """Buy ten shares from the maker."""

        async def buy(client: Client) -> None:
            await client.orders.place(market, Intent.BUY_YES, 9_900, 1_000)

        self.exchange.wait(lambda: not self.get(f"/v1/markets/{market}").get("ask"))
        clients.trade(self.exchange.data, buy, "alice")
        self.exchange.wait(lambda: self.account().cash_locked)

    def account(self) -> AccountRecord:
        account = clients.read(self.exchange.data, lambda one: one.queries.account(), "alice")
        assert account is not None
        return account


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder, (port,) = tmp_path_factory.mktemp("launched"), free_ports(1)
    match = priced(start=at_text(time.time_ns() + 3_600 * 10**9))
    league = Provider(match)
    league.odds = [match]
    with ExitStack() as ending:
        address = ending.enter_context(providing(league))
        (file := folder / "markets.toml").write_text((RANGES + WITH_LINES).replace("URL", address))
        differences = Differences(
            markets=file,
            waits={"challenge_seconds": 20},
            webhooks={"receivers": {"backend": {"url": f"http://127.0.0.1:{port}"}}},
        )
        exchange = ending.enter_context(reference_exchange(folder / "x", differences))
        server = Terminal(exchange.machines[exchange.file.hosts.recorder].data)
        (folder / "secret").write_text(server("webhooks", "secret", "backend")["secret"])
        (received := folder / "received").touch()
        words = (sys.executable, "-m", receiver.__name__, str(port), folder / "secret", received)
        ending.callback(ending.enter_context(subprocess.Popen(words)).kill)
        exchange.add_trader("alice", 1_000 * USDC)
        yield Site(exchange, match, received)


def test_spread_and_total_are_quoted_and_paid_by_the_score(site: Site) -> None:
    def lines() -> list[int]:
        cards = site.get("/v1/cards?sports=true")["data"]
        return [line["id"] for card in cards for line in card["lines"]]

    site.exchange.wait(lambda: len(lines()) < 2)
    spread, total = lines()
    site.buy_yes(spread)
    site.buy_yes(total)
    cash = site.account().cash_free

    site.match.update(state="over", start=at_text(time.time_ns() - 10**9), score=[5, 3])

    assert site.results(spread, total) == [("Owls 1 -1.5", "yes"), ("Over 8.5", "no")]
    site.exchange.wait(lambda: site.account().cash_free != cash + 10 * USDC)


def test_one_range_of_a_period_wins_and_its_series_can_be_embedded(site: Site) -> None:
    site.exchange.wait(lambda: not site.get("/v1/series/ranges").get("current"))
    markets = site.get("/v1/series/ranges")["current"]["markets"]

    results = site.results(*(one["id"] for one in markets))

    paid = [one["range"] for one, (_, won) in zip(markets, results, strict=True) if won != "no"]
    assert [(float(one["low"]), float(one["high"])) for one in paid] == [(4_000, 4_020)]
    site.exchange.wait(lambda: not site.get("/v1/series/ranges").get("current"))
    assert Browser(site.exchange.url)("GET", "/embed/series/ranges").status == 200


def test_staff_add_a_late_team_and_pay_an_elimination_before_the_final(site: Site) -> None:
    exchange = site.exchange
    first, second = appoint_staff(exchange.terminal, exchange.folder, "early", "late")
    exchange.command("staff", "limits", "--collateral", 10_000, "--maker-budget", 300)
    rows = "".join(f"Cup,{team},yes,1,in 30d,20s,50,Wins.\n" for team in ("Owls", "Bears", "Foxes"))
    file = exchange.folder / "cup.csv"
    file.write_text(f"event,market,exclusive,spare,closes,challenge,liquidity,rules\n{rows}")
    listed = first("market", "import", str(file))["markets"]
    event, (owls, bears, foxes, late) = str(listed[0]["event"]), [one["market"] for one in listed]
    exchange.deposit([exchange.agreement.maker], 300 * USDC)
    site.buy_yes(owls)
    cash = site.account().cash_free

    together(first, second, "event", "add", event, "Herons")
    together(first, second, "result", event, "--out", "Bears", *EVIDENCE)
    assert [result for _, result in site.results(bears)] == ["no"]
    together(first, second, "result", event, "Owls", *EVIDENCE)

    assert [result for _, result in site.results(owls, foxes, late)] == ["yes", "no", "no"]
    exchange.wait(lambda: site.account().cash_free != cash + 10 * USDC)
