"""An exchange of the kind `real`: with signed commands, a vault, staff and a house for parlays."""

import asyncio
import json
import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

from quorumbook.client import Client
from quorumbook.client.history.location import history_address
from quorumbook.client.web.api_errors import ApiError
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.interfaces.stage import LEADER, Stage, bid, place, site_of
from tests.cluster.services.web.test_money import TestWallet
from tests.support.exchanges import Operators, running_exchange
from tests.support.reference.league import local_league
from tests.support.staff import appoint_staff
from tests.support.waiting import PATIENCE_SECONDS, wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import new_program

MATCHES: Final = 8
EACH_MAX: Final = 10
"""Withdrawals and parlays. An owner has 24 withdrawals a day, and the house limits its bets."""


class RealStage(Stage):
    """At size 1, it has an event of two markets. The trader has a parlay and a withdrawal.

    Size 100 has 100 such events, ten parlays and ten withdrawals.
    """

    terminal = Operators
    sdk_key = "other"
    legs: list[tuple[int, str]]
    fresh_id = ""
    """The external ID of the event that a feature is about to change."""
    fresh_parlay = 0
    waiting_step = ""
    """The ID of the step that waits for a second person."""

    def __post_init__(self) -> None:
        """Open the accounts through the vault, and appoint the staff."""
        terminal = Operators(self.data)
        if terminal("status")["leader"] != LEADER:
            terminal("leader", "transfer", str(LEADER))
        browser = self.browser = Browser(self.url)
        wallet = TestWallet(browser)
        deposit = browser("POST", "/v1/deposits/prepare", {"amount": "9000"})
        wallet.send(deposit.json["transactions"])
        self.other = terminal("account", "create", "other", "--deposit", "100000")["account"]
        wait_until(lambda: browser("GET", "/v1/session").json["account"])
        self.trader = browser("GET", "/v1/session").json["account"]
        self._approve(wallet, budget="5000")
        self.key = ":".join(new_program(browser).key or ())
        slot = self._approve(wallet, slot="new", budget="500", deposit="500")
        self.agent_key = ":".join(new_program(browser, slot=slot).key or ())
        self.service, self.person = appoint_staff(terminal, self.data.parent, "service", "person")
        self.staff_data = self.service.data
        terminal("staff", "limits", "--collateral", "1000")

    def _approve(self, wallet: TestWallet, **terms: str) -> int:
        prepared = self.as_page("POST", "/v1/approvals/prepare", terms)
        signed = wallet("eth_signTypedData_v4", wallet.address, json.dumps(prepared["typed_data"]))
        approval = {"approval": prepared["approval"], "signature": signed}
        return int(self.as_page("POST", "/v1/approvals", approval)["slot"])

    async def grow(self, size: int) -> None:
        """Add what the exchange lacks at this size."""
        async with Client.local(self.data, "other") as other, WebClient(self.url, self.key) as web:
            before = (await other.queries.treasury()).markets
            await self.command("market", "import", self.file(size - self.size, 2))
            new = [one.number for one in await other.queries.markets() if one.number > before]
            await place(other, self.other, [bid(one, Intent.BUY_NO, 50) for one in new])
            for number in range(self.size, min(size, EACH_MAX)):
                await self.buy_parlay(web, number)
                await asyncio.to_thread(self.as_page, "POST", "/v1/withdrawals", {"amount": "1"})
        self.size, self.markets = size, self.markets + new

    async def buy_parlay(self, web: WebClient, number: int = 0) -> int:
        """Bet on two matches. The numbers spread the bets, because the house limits each leg."""
        legs = [self.legs[(number + one) % MATCHES] for one in range(2)]
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            try:
                return (await web.place_parlay(await web.preview_parlay(legs, 1))).parlay
            except ApiError as error:  # Bets move the house's prices, and a busy maker's expire.
                may_pass = error.code in {"parlay_price_changed", "parlay_stale"}
                if not may_pass or time.monotonic() > deadline:
                    raise
                await asyncio.sleep(0.05)

    def as_page(self, method: str, path: str, body: object) -> Any:
        """Send a request that must succeed, with the trader's cookie."""
        answer = self.browser(method, path, body)
        assert answer.status == 200, answer
        return answer.json

    def listing(self) -> dict[str, object]:
        """Return a new event for the desk's API, with two outcomes for each step of the size."""
        name = self.fresh_id = f"cup-{secrets.token_hex(8)}"
        markets = [
            {"external_id": f"{name}:{one}", "title": f"Team {one} {secrets.token_hex(8)}"}
            for one in range(2 * self.size)
        ]
        terms = {"title": name, "closes": "in 30d", "exclusive": True, "rules": "The winner."}
        return {"external_id": name, **terms, "markets": markets}


@contextmanager
def real_stage(folder: Path) -> Iterator[RealStage]:
    """Run it on a development chain."""
    with local_league(folder, [0.5] * MATCHES, "cash = 20000") as league:
        league.file.write_text(league.file.read_text().replace('"20s"', '"1h"'))
        parts = {"web": True, "history": "", "markets": league.file}
        with running_exchange(folder / "exchange", Kind.REAL, "default", **parts) as terminal:
            stage = RealStage(terminal.data, site_of(terminal.data))
            markets = league.await_legs(history_address(terminal.data))
            stage.legs = [(one, "yes") for one in markets.values()]
            yield stage
