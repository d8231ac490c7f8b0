"""An exchange at a size, and a user of each of its interfaces."""

import asyncio
import json
import secrets
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import Any, ClassVar, Final
from unittest.mock import patch

import httpx2
from playwright.async_api import Browser as Chromium

from quorumbook.client import Client, NewOrder
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.cli.commands.options.office_work import office_of
from quorumbook.cluster.cli.desk.admission import Admission
from quorumbook.cluster.cli.desk.api.metrics import ApiStatus
from quorumbook.cluster.cli.desk.api.requests import DeskApi
from quorumbook.cluster.cli.desk.requests import Desk
from quorumbook.cluster.operations.deploy.settlement import NONE, SettlementOptions
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.interfaces.distance import HOST
from tests.support.agents.conversation import Conversation, in_process
from tests.support.exchanges import running_exchange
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
    near: User = field(init=False)
    """The user beside the exchange, who also prepares features."""
    staff_data: Path | None = None
    """The folder of the member of staff whose key the desk's API has."""
    terminal: ClassVar[type[Terminal]] = Terminal
    sdk_key: ClassVar[str] = "operator"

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

    async def command(self, *words: object, terminal: Terminal | None = None) -> Any:
        """Run a command in this process, by default as the operators, and return its JSON."""
        terminal = terminal or self.terminal(self.data)
        with patch.dict(clients._last_entered, clear=True):  # A new process knows no leader.
            return await asyncio.to_thread(terminal, *map(str, words))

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


def site_of(data: Path) -> str:
    """Return the address of an exchange's web process."""
    return f"http://{HOST}:{load_settings(data / 'web-1' / 'web.toml').own.port}"


@contextmanager
def trial_stage(folder: Path) -> Iterator[Stage]:
    """Run an exchange without a vault, on which one operator may do everything."""
    parts = {"web": True, "history": "", "settlement": SettlementOptions(chain=NONE)}
    with running_exchange(folder / "exchange", None, "default", **parts) as terminal:
        yield Stage(terminal.data, site_of(terminal.data))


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
    as_page: httpx2.AsyncClient
    """Sends requests with the trader's cookie."""
    admin_service: httpx2.AsyncClient | None

    async def get(self, path: str, **query: object) -> Any:
        """Send one REST request."""
        return await self.web.request("GET", path, query=query)

    async def post_as_page(self, path: str, body: object) -> Any:
        """Send a request that an API key may not send."""
        answer = await self.as_page.post(path, json=body)
        assert answer.is_success, answer.text
        return answer.json()

    async def desk_api(self, method: str, path: str, body: object = None) -> Any:
        """Ask the desk's API as an admin service does, from the same computer."""
        assert self.admin_service is not None
        answer = await self.admin_service.request(method, path, json=body)
        assert answer.is_success, answer.text
        return answer.json()

    async def desk(self, call: str, **more: object) -> Any:
        """Ask the desk as its page does. Those two always share a computer."""
        answer = await self.desk_page.post("/call", json={"call": call, **more})
        assert answer.is_success, answer.text
        return json.loads(answer.content)

    async def sign(self, call: str, **more: object) -> Any:
        """Read a review at the desk, and sign it."""
        review = await self.desk(call, **more)
        return review, await self.desk("sign", ticket=review["ticket"])

    async def page(self, path: str, shown: str, tab: str = "") -> str:
        """Open a page in a new browser that is logged in, and wait for an element."""
        async with await self.chromium.new_context() as context:
            name, _, value = self.stage.browser.cookie.partition("=")
            await context.add_cookies([{"name": name, "value": value, "url": self.site}])
            page = await context.new_page()
            await page.goto(self.site + path, wait_until="commit")
            if tab:
                await page.get_by_role("tab", name=tab).click(timeout=60_000)
            await page.locator(shown).first.wait_for(timeout=60_000)
            return await page.locator("main").inner_text()


@asynccontextmanager
async def user_at(stage: Stage, url: str, site: str, chromium: Chromium) -> AsyncIterator[User]:
    """Connect all clients."""
    async with AsyncExitStack() as stack:
        enter = stack.enter_async_context
        nodes, key, _ = clients.find_access(stage.data, sends=True)
        sdk, of_desk = (
            await enter(Client.local(stage.data, stage.sdk_key)),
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
        web, browser = await enter(WebClient(url, stage.key)), stage.browser
        login = {"Cookie": browser.cookie, "X-CSRF-Token": browser.token, "Origin": stage.url}
        as_page = await enter(httpx2.AsyncClient(base_url=url, headers=login, timeout=60))
        service = await enter(_admin_service(stage.staff_data)) if stage.staff_data else None
        yield User(stage, site, sdk, web, agent, page, chromium, as_page, service)


@asynccontextmanager
async def _admin_service(data: Path) -> AsyncIterator[httpx2.AsyncClient]:
    nodes, key, _ = clients.find_access(data, sends=True)
    token = secrets.token_urlsafe()
    async with Client(nodes, key, two_nodes=True) as client:
        await client.queries.events()
        with office_of(data, client) as office:
            api = httpx2.ASGITransport(DeskApi(office, "USDC", token, ApiStatus()))
            login = {"Authorization": f"Bearer {token}"}
            async with httpx2.AsyncClient(
                transport=api, base_url=f"http://{HOST}:8470", headers=login
            ) as service:
                yield service
