"""An agent that quotes one market: it offers to buy YES and NO a little below their fair prices.

    QUORUMBOOK_AGENT_KEY=... python quoting_agent.py MARKET FAIR_PRICE [ROUNDS]

One YES and one NO pay 1 USDC together, so each pair that fills earns the spread. The agent loses
if its fair price is wrong, but never more than its subaccount holds.
"""

import asyncio
import json
import os
import sys
from decimal import ROUND_DOWN, Decimal
from typing import Any

from mcp import Client, StdioServerParameters

MARGIN = Decimal("0.02")
SHARES = 10
LARGEST_POSITION = 30
ROUND_SECONDS = 30


class RefusedError(Exception):
    """A tool has failed. The text says why, and what to do."""


async def call(client: Client, tool: str, **arguments: Any) -> Any:
    """Return a tool's answer."""
    result = await client.call_tool(tool, arguments)
    if result.is_error:
        raise RefusedError(result.content[0].text)
    return json.loads(result.content[0].text)


async def quote(client: Client, market: int, fair: Decimal) -> None:
    """Replace the agent's orders in the market."""
    await call(client, "cancel_all", market=market)
    tick = Decimal((await call(client, "get_market", market=market))["tick"])
    positions = (await call(client, "list_positions"))["positions"]
    held = next((one for one in positions if one["market"] == market), {})
    lead = Decimal(held.get("yes_shares", 0)) - Decimal(held.get("no_shares", 0))
    for outcome, value, surplus in (("yes", fair, lead), ("no", 1 - fair, -lead)):
        price = ((value - MARGIN) / tick).to_integral_value(ROUND_DOWN) * tick
        if price <= 0 or surplus >= LARGEST_POSITION:
            continue
        terms = {"market": market, "side": "buy", "outcome": outcome, "price": float(price)}
        # Should the agent crash, its orders are gone after two minutes.
        prepared = await call(client, "prepare_order", **terms, shares=SHARES, rest_minutes=2)
        print((await call(client, "confirm_order", ticket=prepared["ticket"]))["order"])


async def main(market: int, fair: Decimal, rounds: int) -> None:
    """Start the MCP server, and quote."""
    words = ["-P", "-m", "quorumbook.client.agent"]
    server = StdioServerParameters(command=sys.executable, args=words, env=dict(os.environ))
    async with Client(server) as client:
        for number in range(rounds):
            await asyncio.sleep(ROUND_SECONDS if number else 0)
            try:
                await quote(client, market, fair)
            except RefusedError as error:
                print(error)


if __name__ == "__main__":
    if len(sys.argv) not in {3, 4}:
        sys.exit(__doc__)
    rounds = int(sys.argv[3]) if sys.argv[3:] else sys.maxsize
    asyncio.run(main(int(sys.argv[1]), Decimal(sys.argv[2]), rounds))
