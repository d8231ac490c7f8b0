"""The features that need signed commands, the vault, staff or a house."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any, Final, cast

from quorumbook.client import Client
from quorumbook.client.web.web_client import WebClient
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.interfaces.features import (
    LOGIN,
    PAGE,
    SESSION,
    Feature,
    command,
    nothing,
    rest,
    tool,
)
from tests.benchmarks.interfaces.real_stage import RealStage
from tests.benchmarks.interfaces.stage import Stage, User, bid

CONFIRMED: Final = 2
"""Round trips of a query that two nodes confirm: the own node's answer, and then theirs."""


def _of(user: User) -> RealStage:
    return cast("RealStage", user.stage)


def _signed(feature: Feature) -> Feature:
    """Name it apart from the same feature on the other exchange."""
    return feature._replace(name=f"{feature.name}, signed")


def _posted(path: str, body: Callable[[RealStage], object]) -> Feature:
    """Return a request of the page, which has the wallet's login."""
    return Feature(f"REST POST {path}", 1, lambda u: u.post_as_page(path, body(_of(u))), nothing)


async def _new_parlay(stage: Stage, _: Client) -> None:
    real = cast("RealStage", stage)
    async with WebClient(stage.url, stage.key) as web:
        real.fresh_parlay = await real.buy_parlay(web)


async def _parlay_of_agent(user: User) -> object:
    legs = [f"{market} {outcome}" for market, outcome in _of(user).legs[:2]]
    prepared = await user.agent("prepare_parlay", legs=legs, stake=1)
    return await user.agent("confirm_parlay", ticket=prepared["ticket"])


def _list(user: User) -> Awaitable[Any]:
    return user.desk_api("POST", "/v1/events", _of(user).listing())


async def _listed(stage: Stage, _: Client) -> None:
    await _list(stage.near)


def _result(user: User) -> Awaitable[Any]:
    name = _of(user).fresh_id
    step = {"step": "winner", "winners": [f"{name}:1"], "evidence": "Seen."}
    return user.desk_api("POST", f"/v1/events/{name}/steps", step)


async def _signed_result(stage: Stage, operator: Client) -> None:
    await _listed(stage, operator)
    cast("RealStage", stage).waiting_step = (await _result(stage.near))["id"]


def _confirm(user: User) -> Awaitable[object]:
    stage = _of(user)
    return stage.command("confirm", stage.waiting_step, "--yes", terminal=stage.person)


REAL_FEATURES: Final = (
    *map(
        _signed,
        (
            command("market list", LOGIN + CONFIRMED),
            command("market show {s.markets[0]}", LOGIN + 2 * CONFIRMED),
            command("account show {s.trader}", LOGIN + 2 * CONFIRMED),
            command("todo", LOGIN + 2 * CONFIRMED),
            command(
                "order place other --market {s.markets[0]} --buy yes --price 0.01 --shares 5",
                SESSION + CONFIRMED + 1,
                nothing,
            ),
            *map(rest, ("/v1/events", "/v1/balances", "/v1/portfolio", "/v1/activity")),
            Feature(
                "SDK place_many",
                1,
                lambda u: u.sdk.orders.place_many(
                    [bid(one, Intent.BUY_YES, 1) for one in u.stage.markets]
                ),
                nothing,
            ),
            Feature(
                "web client place in all markets",
                1,
                lambda u: asyncio.gather(
                    *(u.web.place(one, "buy", "yes", "0.01", 5) for one in u.stage.markets)
                ),
                nothing,
            ),
        ),
    ),
    command("votes list", LOGIN + CONFIRMED),
    command("settlement status", LOGIN + CONFIRMED),
    command("account withdraw other 1", SESSION + CONFIRMED + 1, nothing),
    command("history parlays {s.trader}", LOGIN + CONFIRMED),
    command("maker report", LOGIN + 2 * CONFIRMED),
    Feature("command confirm, of a result", SESSION + 3 * CONFIRMED + 1, _confirm, _signed_result),
    *map(rest, ("/v1/status", "/v1/wallet", "/v1/withdrawals", "/v1/approvals")),
    *map(rest, ("/v1/parlay-legs", "/v1/parlays", "/v1/past-parlays")),
    _posted("/v1/deposits/prepare", lambda _: {"amount": "1"}),
    _posted("/v1/approvals/prepare", lambda _: {"budget": "500"}),
    _posted("/v1/withdrawals", lambda _: {"amount": "1"}),
    Feature(
        "REST /v1/events?external_id=ID",
        1,
        lambda u: u.get("/v1/events", external_id=_of(u).fresh_id),
        _listed,
    ),
    Feature(
        "web client preview_parlay and place_parlay", 2, lambda u: _of(u).buy_parlay(u.web), nothing
    ),
    Feature(
        "web client cash_out", 1, lambda u: u.web.cash_out(_of(u).fresh_parlay, "0.1"), _new_parlay
    ),
    *(tool(name, 2) for name in ("list_parlay_legs", "list_parlays")),
    Feature("MCP prepare_parlay and confirm_parlay", 4, _parlay_of_agent, nothing),
    Feature(
        "page of the portfolio, with parlays",
        PAGE,
        lambda u: u.page("/portfolio", "own-parlays article"),
    ),
    Feature("desk's API todo", 2 * CONFIRMED, lambda u: u.desk_api("GET", "/v1/todo")),
    Feature("desk's API listing", 4 + 4 * CONFIRMED, _list, nothing),
    Feature(
        "desk's API event",
        2 * CONFIRMED,
        lambda u: u.desk_api("GET", f"/v1/events/{_of(u).fresh_id}"),
        _listed,
    ),
    Feature("desk's API result", 3 * CONFIRMED + 1, _result, _listed),
)
