"""Uses every tool of the MCP server, with the official client."""

import asyncio
from collections.abc import Iterator
from typing import Any

from tests.released.exchange.markets_files import RAIN
from tests.released.web import openapi
from tests.released.web.reading import shape
from tests.support.agents.conversation import Conversation, over_stdio


def use_tools(entry: dict[str, Any]) -> dict[str, Any]:
    """Return each tool's schema, and the names and JSON types in its answer.

    `entry` starts the server, as in `mcpServers`.
    """

    async def run() -> dict[str, Any]:
        async with over_stdio(entry) as call:
            tools = (await call.client.list_tools()).tools
            schemas = {tool.name: tool.input_schema for tool in tools}
            return {"schemas": schemas, "fields": shape(await _answers(call))}

    return asyncio.run(run())


def budget(entry: dict[str, Any]) -> Any:
    """Return what an agent's key may still do."""

    async def run() -> Any:
        async with over_stdio(entry) as call:
            return await call("get_budget")

    return asyncio.run(run())


def changed_arguments(old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    """Yield a sentence for each change of a schema that breaks a call written for `old`."""
    for name, schema in old.items():
        if name in new:
            yield from openapi.compare(schema, new[name], name, is_request=True)
        else:
            yield f"the tool {name} is gone"


async def _answers(call: Conversation) -> dict[str, Any]:
    answers: dict[str, Any] = {}

    async def keep(tool: str, **arguments: Any) -> Any:
        answers[tool] = await call(tool, **arguments)
        return answers[tool]

    terms = {"market": RAIN, "side": "buy", "outcome": "yes"}
    prepared = await keep("prepare_order", price=0.9, shares=1, **terms)
    await keep("confirm_order", ticket=prepared["ticket"])
    await call.order(price=0.02, shares=1, rest_minutes=5, **terms)
    (order,) = (await keep("list_orders"))["orders"]
    await keep("cancel", order_id=int(order["order_id"]))
    await keep("cancel_all", market=RAIN)
    await keep("search_events", words="weather", state="open", limit=5)
    await keep("list_markets", event=1)
    await keep("get_market", market=RAIN)
    await keep("get_book", market=RAIN, outcome="no", levels=3)
    await keep("get_candles", market=RAIN, interval="1m")
    for tool in ("get_balance", "list_positions", "get_budget"):
        await keep(tool)
    async with asyncio.timeout(60):
        while not (await keep("list_fills"))["fills"]:
            await asyncio.sleep(0.2)
    await keep("tighten_limits", budget=100, largest_order=10)
    return answers
