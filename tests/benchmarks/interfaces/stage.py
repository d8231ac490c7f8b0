"""An exchange at a size, and a user of each of its interfaces."""

import asyncio
import json
import secrets
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import Any, Final
from unittest.mock import patch

import httpx2
from playwright.async_api import Browser as Chromium

from quorumbook.client import Client, NewOrder
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.cli.commands.options.office_work import office_of
from quorumbook.cluster.cli.desk.admission import Admission
from quorumbook.cluster.cli.desk.requests import Desk
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.terms import Intent
from tests.support.agents.conversation import Conversation, in_process
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import new_program, new_trader

LOTS: Final = 500
LEADER: Final = 2
"""Clients try the nodes in their order, so this is the average case."""
_NUMBERS: Final = count(1)


@dataclass
class Stage:
    """At size 1, it has an event of two markets and an exclusive event of two outcomes.

    The trader and the agent have shares in each of those markets, and five orders. Size 100 has
    100 events of two markets, and 200 outcomes.
    """

    data: Path
    url: str
    size: int = 0
    markets: list[int] = field(default_factory=list)
    wide_event: int = 0
    fresh_event: int = 0
    """The one that a feature is about to change."""

    def __post_init__(self) -> None:
        """Open the accounts."""
        terminal = Terminal(self.data)
        if terminal("status")["leader"] != LEADER:
            terminal("leader", "transfer", str(LEADER))
        self.browser: Browser = new_trader(terminal, self.url)
        self.key = ":".join(new_program(self.browser).key or ())
        self.trader: int = self.browser("GET", "/v1/session").json["account"]
        terminal("account", "deposit", str(self.trader), "100000")
        self.other: int = terminal("account", "create", "other", "--deposit", "100000")["account"]
        terminal("account", "create", "owner", "--deposit", "100000")
        made = terminal("agent", "create", "owner", "scout", "--spend", "50000")
        self.agent_key: str = made["mcpServers"]["quorumbook"]["env"][KEY_VARIABLE]
        self.agent = self.other + 2

    async def command(self, *words: object) -> Any:
        """Run a command in this process, and return its JSON."""
        with patch.dict(clients._last_entered, clear=True):  # A new process knows no leader.
            return await asyncio.to_thread(Terminal(self.data), *map(str, words))

    def file(self, events: int, markets: int, *, is_exclusive: bool = False) -> Path:
        """Write a markets file of new events."""
        lines, exclusive = ["event,market,exclusive,closes,rules"], "yes" * is_exclusive
        for _ in range(events):
            title = f"Cup {next(_NUMBERS)} {secrets.token_hex(8)}"  # Similar titles count as typos.
            lines += [
                f"{title},Team {one} {secrets.token_hex(8)},{exclusive},in 30d,The winner."
                for one in range(markets)
            ]
        path = self.data.parent / f"markets-{next(_NUMBERS)}.csv"
        path.write_text("\n".join(lines))
        return path

    async def grow(self, size: int) -> None:
        """Add what the exchange lacks at this size."""
        async with Client.local(self.data) as operator:
            before = (await operator.queries.treasury()).markets
            self.listed = self.file(size - self.size, 2)
            await self.command("market", "import", self.listed)
            new = [one.number for one in await operator.queries.markets()][before:]
            self.size, self.markets = size, self.markets + new
            self.wide_event = await self.new_event(operator)
            self.title = (await operator.queries.markets())[new[-1] - 1].name
            for account in (self.trader, self.agent):
                await self.give_shares(operator, account, new)
                bids = [bid(one, Intent.BUY_YES, 1 + cents) for one in new for cents in range(5)]
                await place(operator, account, bids)
        wanted = f"/v1/fills?market={new[-1]}"
        await asyncio.to_thread(wait_until, lambda: self.browser("GET", wanted).json.get("data"))

    async def new_event(self, operator: Client, *, is_exclusive: bool = True) -> int:
        """Open an event with two markets for each step of the size."""
        admin, name = operator.admin, f"League {next(_NUMBERS)}"
        event = (await admin.create_event(name, exclusive=is_exclusive)).result
        names = [f"Club {one}" for one in range(2 * self.size)]
        made = await asyncio.gather(*(admin.create_market(event, one) for one in names))
        numbers = [one.result for one in made]
        await asyncio.gather(
            *(admin.set_market_terms(one, challenge_seconds=3_600) for one in numbers)
        )
        await asyncio.gather(*map(admin.open_market, numbers))
        return event

    async def give_shares(self, operator: Client, account: int, markets: list[int]) -> None:
        """Let an account buy YES, and leave a bid to which it can sell."""
        await place(operator, self.other, [bid(one, Intent.BUY_NO, 50) for one in markets])
        await place(operator, account, [bid(one, Intent.BUY_YES, 50) for one in markets])
        await place(operator, self.other, [bid(one, Intent.BUY_YES, 40) for one in markets])


def bid(market: int, intent: Intent, cents: int) -> NewOrder:
    """Return a small order."""
    return NewOrder(market=market, intent=intent, price=100 * cents, lots=LOTS)


async def place(operator: Client, account: int, orders: list[NewOrder]) -> int:
    """Place orders that must be accepted, and return their number."""
    for reply in await operator.orders.place_many(orders, account=account):
        assert not isinstance(reply, Exception), reply
    return len(orders)


@dataclass
class User:
    """Connected clients at one distance from the exchange."""

    stage: Stage
    site: str
    """The address in the browser."""
    sdk: Client
    web: WebClient
    agent: Conversation
    desk_page: httpx2.AsyncClient
    chromium: Chromium

    async def get(self, path: str, **query: object) -> Any:
        """Send one REST request."""
        return await self.web.request("GET", path, query=query)

    async def desk(self, call: str, **more: object) -> Any:
        """Ask the desk as its page does. Those two always share a computer."""
        answer = await self.desk_page.post("/call", json={"call": call, **more})
        assert answer.is_success, answer.text
        return json.loads(answer.content)

    async def sign(self, call: str, **more: object) -> Any:
        """Read a review at the desk, and sign it."""
        review = await self.desk(call, **more)
        return review, await self.desk("sign", ticket=review["ticket"])

    async def page(self, path: str, shown: str) -> str:
        """Open a page in a new browser that is logged in, and wait for an element."""
        async with await self.chromium.new_context() as context:
            name, _, value = self.stage.browser.cookie.partition("=")
            await context.add_cookies([{"name": name, "value": value, "url": self.site}])
            page = await context.new_page()
            await page.goto(self.site + path, wait_until="commit")
            await page.locator(shown).first.wait_for(timeout=60_000)
            return await page.locator("main").inner_text()


@asynccontextmanager
async def user_at(stage: Stage, url: str, site: str, chromium: Chromium) -> AsyncIterator[User]:
    """Connect all clients."""
    async with AsyncExitStack() as stack:
        enter = stack.enter_async_context
        nodes, key, _ = clients.find_access(stage.data, sends=True)
        sdk, of_desk = (
            await enter(Client(nodes, key)),
            await enter(Client(nodes, key, two_nodes=True)),
        )
        for client in (sdk, of_desk):
            await client.queries.events()  # Finds the leader.
        admission = Admission(1)
        office = stack.enter_context(office_of(stage.data, of_desk))
        desk = httpx2.ASGITransport(Desk(office, "USDC", admission, lambda: None))
        page = await enter(httpx2.AsyncClient(transport=desk, base_url=admission.origin))
        secret = admission.link.partition("=")[2]
        page.headers.update({"Origin": admission.origin, "Authorization": f"Bearer {secret}"})
        page.headers["Authorization"] = f"Bearer {(await page.post('/login')).json()['token']}"
        agent = await enter(
            in_process({URL_VARIABLE: url, KEY_VARIABLE: stage.agent_key}, real_money=True)
        )
        yield User(stage, site, sdk, await enter(WebClient(url, stage.key)), agent, page, chromium)
