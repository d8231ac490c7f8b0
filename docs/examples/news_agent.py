"""An agent that trades on news from a file.

    QUORUMBOOK_AGENT_KEY=... python news_agent.py news.txt

Each line has words that find one market, and the chance that the news gives it:

    rain tomorrow: 80%

The agent buys the outcome that is at least five cents cheaper than that. To let a language model
judge real headlines, replace `judge`. The budget holds whatever the model answers.
"""

import asyncio
import json
import os
import sys
from decimal import ROUND_DOWN, Decimal
from pathlib import Path
from typing import Any

from mcp import Client, StdioServerParameters

EDGE = Decimal("0.05")
STAKE_USDC = 5


class RefusedError(Exception):
    """A tool has failed, or a line cannot be used. The text says why."""


async def call(client: Client, tool: str, **arguments: Any) -> Any:
    """Return a tool's answer."""
    result = await client.call_tool(tool, arguments)
    if result.is_error:
        raise RefusedError(result.content[0].text)
    return json.loads(result.content[0].text)


def judge(line: str) -> tuple[str, Decimal]:
    """Return the words that find a market, and its chance."""
    words, _, percent = line.strip().removesuffix("%").rpartition(":")
    if not (words and percent.strip().isdecimal() and int(percent) <= 100):
        raise RefusedError("expected a line such as 'rain tomorrow: 80%'")
    return words, Decimal(percent) / 100


async def find_market(client: Client, words: str) -> Any:
    """Return the only market whose titles have all the words."""
    events = (await call(client, "search_events", words=words))["events"]
    found = [
        market
        for event in events
        for market in event["markets"]
        for title in [f"{event['untrusted']['title']} {market['untrusted']['title']}".lower()]
        if all(word in title for word in words.lower().split())
    ]
    if len(found) != 1:
        raise RefusedError(f"{len(found)} markets have these words")
    return await call(client, "get_market", market=found[0]["market"])


async def trade(client: Client, line: str) -> str:
    """Act on one line, and return what happened."""
    words, chance = judge(line)
    market = await find_market(client, words)
    tick = Decimal(market["tick"])
    for outcome, value in (("yes", chance), ("no", 1 - chance)):
        limit = ((value - EDGE) / tick).to_integral_value(ROUND_DOWN) * tick
        if Decimal(market.get(f"buy_{outcome}", 1)) <= limit:
            terms = {"market": market["market"], "side": "buy", "outcome": outcome}
            prepared = await call(
                client, "prepare_order", **terms, price=float(limit), spend=STAKE_USDC
            )
            placed = await call(client, "confirm_order", ticket=prepared["ticket"])
            return f"bought {placed['filled_shares']} {outcome.upper()}"
    return "the price already has this news"


async def main(lines: list[str]) -> None:
    """Start the MCP server, and go through the news."""
    words = ["-P", "-m", "quorumbook.client.agent"]
    server = StdioServerParameters(command=sys.executable, args=words, env=dict(os.environ))
    async with Client(server) as client:
        for line in filter(str.strip, lines):
            try:
                print(f"{line} -> {await trade(client, line)}")
            except RefusedError as error:
                print(f"{line} -> {error}")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    asyncio.run(main(Path(sys.argv[1]).read_text("utf-8-sig").splitlines()))
