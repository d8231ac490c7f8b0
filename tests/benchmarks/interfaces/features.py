"""The features of each interface, and how many round trips in a row their work needs."""

import asyncio
import base64
import os
import sys
from collections.abc import AsyncGenerator, Awaitable, Callable, Iterable
from contextlib import aclosing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Final, NamedTuple

from quorumbook.client import Client
from quorumbook.client.web.web_client import Quote
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.interfaces.stage import Stage, User, bid, place
from tests.support.recorded_crowd import GUIDES_BOT, TITLE

Call = Callable[[User], Awaitable[object]]
Preparation = Callable[[Stage, Client], Awaitable[object]]
LOGIN: Final = 3
"""TCP's handshake, the node's challenge, and its answer to the login."""
SESSION: Final = LOGIN + 1
PAGE: Final = 4
"""TCP's handshake, the document, its scripts, and their data."""
_YESTERDAY: Final = datetime.now(UTC) - timedelta(days=1)


class Feature(NamedTuple):
    """One thing that a user does. Only a step that depends on another needs its own round trip."""

    name: str
    needs: int
    call: Call
    prepare: Preparation | None = None
    """For a feature that changes the exchange."""


async def nothing(_: Stage, __: Client) -> None:
    """Prepare nothing, for a feature that changes the exchange all the same."""


def _event(*, is_exclusive: bool = True, is_closed: bool = False) -> Preparation:
    async def prepare(stage: Stage, operator: Client) -> None:
        stage.fresh_event = await stage.new_event(operator, is_exclusive=is_exclusive)
        if is_closed:
            await stage.command("event", "close", stage.fresh_event)

    return prepare


async def _agents_shares(stage: Stage, operator: Client) -> None:
    held = {one.market for one in await operator.queries.positions(stage.agent) if one.yes_free}
    await stage.give_shares(
        operator, stage.agent, [one for one in stage.markets if one not in held]
    )


def command(words: str, needs: int, prepare: Preparation | None = None) -> Feature:
    """Return a command, in which `{s.trader}` is a field of the stage."""

    def call(user: User) -> Awaitable[object]:
        return user.stage.command(*(one.format(s=user.stage) for one in words.split()))

    name = " ".join(
        one.strip("{}").removeprefix("s.").upper() if "{" in one else one for one in words.split()
    )
    return Feature(f"command {name}", needs, call, prepare)


async def _process(folder: Path, *words: object) -> object:
    program = (sys.executable, "-m", "quorumbook.cluster", *map(str, words))
    # An installation has its bytecode, whatever this checkout has.
    cache = {"PYTHONPYCACHEPREFIX": str(folder), "PYTHONDONTWRITEBYTECODE": ""}
    process = await asyncio.create_subprocess_exec(
        *program, stdout=asyncio.subprocess.DEVNULL, env=os.environ | cache
    )
    assert await process.wait() == 0
    return ""


def _start(words: str) -> Feature:
    """Return the start of a command as a process. All of its time counts as too much."""
    return Feature(
        f"start of {words}", 0, lambda u: _process(u.stage.data.parent, *words.split(), "--help")
    )


def _backtest(folder: Path) -> Awaitable[object]:
    """Run the guide's bot for the example's first seconds. `PART=backtest` measures whole days."""
    options = ("--report", folder / "backtest.html", "--until", "2030-01-01T12:00:25Z")
    return _process(folder, "backtest", *options, GUIDES_BOT, TITLE, "0.50")


def rest(target: str) -> Feature:
    """Return a GET request, whose path can name fields of the stage too."""
    return Feature(f"REST {target.replace('s.', '')}", 1, lambda u: u.get(target.format(s=u.stage)))


def tool(name: str, needs: int, arguments: Callable[[Stage], Any] = lambda _: {}) -> Feature:
    """Return a tool of the MCP server."""
    return Feature(f"MCP {name}", needs, lambda u: u.agent(name, **arguments(u.stage)))


async def _first(stream: AsyncGenerator[object]) -> object:
    async with aclosing(stream):
        return await anext(stream)


async def _all_books(user: User) -> object:
    books = dict[int, object]()
    async with aclosing(user.web.watch_books(user.stage.markets)) as watched:
        while len(books) < len(user.stage.markets):
            book = await anext(watched)
            books[book.market] = book
    return books


async def _place_and_cancel(user: User) -> object:
    """Send the cancel behind the orders. It is for another market, so it ends none unsent."""
    orders = [user.web.place(one, "buy", "yes", "0.01", 5) for one in user.stage.markets[1:]]
    cancel = user.web.cancel_all(user.stage.markets[0])
    return await asyncio.gather(*orders, cancel)


async def _proposed(stage: Stage, operator: Client) -> None:
    await _event()(stage, operator)
    await stage.command("result", stage.fresh_event, "Club 1", "--evidence", "Seen.")


async def _followed(feeds: Iterable[Awaitable[Any]]) -> list[object]:
    opened = await asyncio.gather(*feeds)
    for feed in opened:
        feed.close()
    return opened


async def _by_names(user: User) -> object:
    """Place an order in each market by its name, with a client that has not looked any up."""
    stage = user.stage
    async with Client.local(stage.data) as client:
        names = {one.number: one.name for one in await client.queries.markets()}
        orders = [bid(names[one], Intent.BUY_YES, 1) for one in stage.markets]  # type: ignore[arg-type]
        return [await place(client, stage.other, orders)] * len(orders)


async def _quote_by_titles(user: User) -> object:
    titles = [
        one.name for one in (await user.web.markets_by_number(user.stage.markets[:8])).values()
    ]
    return await user.web.quote(Quote(one, "buy", "yes", "0.01", 5) for one in titles)


def _upload(stage: Stage) -> dict[str, str]:
    content = stage.file(stage.size, 2).read_bytes()
    return {"name": "markets.csv", "content": base64.b64encode(content).decode()}


def _step(user: User, step: str, **more: object) -> Awaitable[object]:
    return user.sign("plan", wanted={"step": step, "event": user.stage.fresh_event, **more})


def _order(stage: Stage) -> dict[str, object]:
    return {"market": stage.markets[0], "side": "buy", "outcome": "yes", "price": 0.02, "shares": 5}


FEATURES: Final = (
    *map(_start, ("status", "order place", "market import", "account show", "result")),
    Feature("start of a backtest, with its report", 0, lambda u: _backtest(u.stage.data.parent)),
    command("market list", LOGIN + 1),
    command("market show {s.markets[0]}", LOGIN + 2),
    command("market show {s.title}", LOGIN + 2),
    command("event list", LOGIN + 1),
    command("event show {s.wide_event}", LOGIN + 2),
    command("depth {s.markets[0]}", LOGIN + 1),
    command("account list", LOGIN + 1),
    command("account show {s.trader}", LOGIN + 2),
    command("order list {s.trader}", LOGIN + 2),
    command("history fills {s.trader}", LOGIN + 1),
    command("history positions {s.trader}", LOGIN + 1),
    command("agent report owner", LOGIN + 3),
    command("todo", LOGIN + 2),
    command("market import {s.listed} --dry-run", LOGIN + 3),
    command(
        "order place other --market {s.markets[0]} --buy yes --price 0.01 --shares 5",
        SESSION + 1,
        nothing,
    ),
    command(
        "order place other --market {s.title} --buy yes --price 0.01 --shares 5",
        SESSION + 2,
        nothing,
    ),
    command("event halt {s.fresh_event}", SESSION + 2, _event()),
    command("event close {s.fresh_event}", SESSION + 2, _event()),
    command(
        "result {s.fresh_event} none --evidence Seen.",
        SESSION + 4,
        _event(is_exclusive=False, is_closed=True),
    ),
    command("result {s.fresh_event} --void --evidence Off.", SESSION + 4, _event(is_closed=True)),
    Feature(
        "command result",
        SESSION + 4,
        lambda u: u.stage.command("result", u.stage.fresh_event, "Club 1", "--evidence", "Seen."),
        _event(),
    ),
    command("result {s.fresh_event} --withdraw --evidence Wrong.", SESSION + 4, _proposed),
    Feature(
        "command market import, of events",
        SESSION + 7,
        lambda u: u.stage.command("market", "import", u.stage.file(u.stage.size, 2)),
        nothing,
    ),
    Feature(
        "command market import, of outcomes",
        SESSION + 7,
        lambda u: u.stage.command(
            "market", "import", u.stage.file(1, 2 * u.stage.size, is_exclusive=True)
        ),
        nothing,
    ),
    *map(rest, ("/v1/events", "/v1/events/{s.wide_event}", "/v1/markets", "/v1/markets/1/book")),
    *map(rest, ("/v1/orders", "/v1/positions", "/v1/portfolio", "/v1/fills", "/v1/activity")),
    *map(rest, ("/v1/balances", "/v1/past-orders", "/v1/profit", "/v1/leaderboard")),
    *map(rest, ("/v1/order-groups", "/v1/days")),
    Feature("REST /v1/past-bets", 1, lambda u: u.get("/v1/past-bets", markets=u.stage.markets[0])),
    rest("/v1/embeds/events/{s.wide_event}"),
    Feature("stream of the books of all markets", 3, _all_books),
    Feature(
        "stream of the own orders and positions", 3, lambda u: _first(u.web.watch_own_account())
    ),
    Feature("stream of a book", 3, lambda u: _first(u.web.watch_book(u.stage.markets[0]))),
    Feature("stream of tickers", 3, lambda u: _first(u.web.watch("tickers"))),
    Feature("stream of the account", 3, lambda u: _first(u.web.watch_account())),
    Feature("SDK markets", 1, lambda u: u.sdk.queries.markets()),
    Feature("SDK open_orders", 1, lambda u: u.sdk.queries.open_orders(u.stage.trader)),
    Feature("SDK positions", 1, lambda u: u.sdk.queries.positions(u.stage.trader)),
    Feature("SDK votes", 1, lambda u: u.sdk.queries.votes()),
    Feature("SDK market_restrictions", 1, lambda u: u.sdk.queries.market_restrictions()),
    Feature(
        "SDK books of all markets",
        1,
        lambda u: _followed(map(u.sdk.market_data.book, u.stage.markets)),
    ),
    Feature(
        "SDK place_many",
        1,
        lambda u: u.sdk.orders.place_many(
            [bid(one, Intent.BUY_YES, 1) for one in u.stage.markets], account=u.stage.other
        ),
        nothing,
    ),
    Feature("SDK login, and place_many by names", SESSION + 3, _by_names, nothing),
    Feature("web client events", 1, lambda u: u.web.events()),
    Feature("web client market by title", 1, lambda u: u.web.market(u.stage.title)),
    Feature("web client orders", 1, lambda u: u.web.orders()),
    Feature("web client fills", 1, lambda u: u.web.fills()),
    Feature("web client statement", 1, lambda u: u.web.statement()),
    Feature("web client statement of a period", 1, lambda u: u.web.statement(since=_YESTERDAY)),
    Feature(
        "web client trades of a period",
        1,
        lambda u: u.web.trades(u.stage.markets[0], since=_YESTERDAY),
    ),
    Feature("web client activity", 1, lambda u: u.web.activity()),
    Feature("web client limit_group", 1, lambda u: u.web.limit_group(1, 100), nothing),
    Feature("web client place in all markets, and cancel_all", 1, _place_and_cancel, nothing),
    Feature("web client candles", 1, lambda u: u.web.candles(u.stage.markets[0])),
    Feature(
        "web client place in all markets",
        1,
        lambda u: asyncio.gather(
            *(u.web.place(one, "buy", "yes", "0.01", 5) for one in u.stage.markets)
        ),
        nothing,
    ),
    Feature("web client markets, and quote by titles", 3, _quote_by_titles, nothing),
    tool("search_events", 2),
    tool("list_markets", 2, lambda s: {"event": s.wide_event}),
    tool("get_market", 2, lambda s: {"market": s.markets[0]}),
    tool("get_book", 1, lambda s: {"market": s.markets[0]}),
    tool("get_candles", 1, lambda s: {"market": s.markets[0]}),
    *(tool(name, 2) for name in ("list_fills", "list_orders", "list_positions")),
    *(tool(name, 1) for name in ("get_balance", "get_profit", "get_budget")),
    Feature(
        "MCP prepare_order and confirm_order",
        4,
        lambda u: u.agent.order(**_order(u.stage)),
        nothing,
    ),
    Feature("MCP close_position", 5, lambda u: u.agent("close_position"), _agents_shares),
    Feature("page of events", PAGE, lambda u: u.page("/", "ul.cards li a")),
    Feature(
        "page of an event", PAGE, lambda u: u.page(f"/events/{u.stage.wide_event}", "event-page h1")
    ),
    Feature(
        "page of the portfolio", PAGE, lambda u: u.page("/portfolio", "table.positions tbody tr")
    ),
    Feature(
        "page of the history",
        PAGE,
        lambda u: u.page("/portfolio", "#portfolio-panel >> text=Bought", tab="History"),
    ),
    Feature("desk's first screen", 2, lambda u: u.desk("needs")),
    Feature("desk's search", 1, lambda u: u.desk("search", text="cup")),
    Feature("desk's event", 2, lambda u: u.desk("event", event=u.stage.wide_event)),
    Feature("desk's log", 2, lambda u: u.desk("log")),
    Feature("desk's halt", 3, lambda u: _step(u, "halt"), _event()),
    Feature(
        "desk's result",
        6,
        lambda u: _step(u, "winner", winners=["Club 1"], evidence="Seen."),
        _event(),
    ),
    Feature("desk's upload", 8, lambda u: u.sign("upload", **_upload(u.stage)), nothing),
)
