"""Reading real rounds of four Chainlink feeds on Ethereum.

They are from the 23,355 that sajanrajdev/ape-chainlink-fetcher recorded on GitHub: of each feed,
the round that was replaced latest. The recording has no blocks, so here each second has one.
"""

import asyncio
from decimal import Decimal
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from quorumbook.cluster.services.markets.resolvers.reading import Reading
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import parse_source

pytestmark = pytest.mark.integration
ROUNDS = {
    "ETH/USD": ("1h", 110680464442257314647, "1648.32000000", 1693234535, 3_720),
    "BTC/USD": ("1h", 110680464442257316683, "34018.99090754", 1698544535, 3_720),
    "ETH/BTC": ("1h", 18446744073709572136, "0.05225158", 1704289463, 3_696),
    "stETH/ETH": ("24h", 18446744073709551811, "0.999542172862282200", 1646513420, 86_608),
}
"""The heartbeat, the round's ID, price and time, and the seconds until the next round."""


@pytest.mark.parametrize("feed", ROUNDS)
def test_round_counts_until_its_late_successor(feed: str) -> None:
    heartbeat, number, price, updated, seconds = ROUNDS[feed]
    whole, decimals = price.split(".")
    words = {
        "0xfeaf968c": [number, int(whole + decimals), updated, updated, number],
        "0x313ce567": [len(decimals)],
    }

    def result(method: str, parameters: list[Any]) -> object:
        if method == "eth_chainId":
            return "0x1"
        if method == "eth_call":
            return "0x" + "".join(f"{one:064x}" for one in words[parameters[0]["data"]])
        at = updated + seconds if parameters[0] == "latest" else int(parameters[0], 16)
        return {"number": hex(at), "timestamp": hex(at), "hash": hex(at), "parentHash": hex(at - 1)}

    async def node(request: web.BaseRequest) -> web.Response:
        body = await request.json()
        calls = body if isinstance(body, list) else [body]
        answers = [
            {"id": one["id"], "result": result(one["method"], one["params"])} for one in calls
        ]
        return web.json_response(answers if calls is body else answers[0])

    async def read() -> Reading:
        source = parse_source({"chainlink": "0x" + "11" * 20, "chain": 1, "heartbeat": heartbeat})
        async with RawTestServer(node) as server:
            sources = Sources([str(server.make_url("/"))])
            try:
                return await sources.read(source, (updated + seconds - 1) * 10**9)
            finally:
                await sources.close()

    reading = asyncio.run(read())
    assert (reading.value, reading.facts["round"]) == (Decimal(price), str(number))
