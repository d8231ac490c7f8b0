"""Places orders with the `WebClient` of the Python that runs it: URL and market are its arguments.

Each line on standard input has a load, a number of orders and the API key. The answer is a line
with the seconds that it took. It uses only released names, so that every build can run it.
"""

import asyncio
import json
import sys
import time
from collections.abc import Awaitable, Callable
from typing import Final

import uvloop

from quorumbook import Quote, WebClient

AT_ONCE: Final = 100
CALLERS: Final = 32
QUOTES: Final = 200


async def batches(web: WebClient, market: int, orders: int) -> list[object]:
    """Use the batch route."""
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.2", "shares": "20"}
    placed = []
    for _ in range(orders // AT_ONCE):
        answer = await web.request("POST", "/v1/orders/batch", {"orders": [order] * AT_ONCE})
        placed += [one["order_id"] for one in answer["results"]]
    return placed


async def lone(web: WebClient, market: int, orders: int) -> list[object]:
    """Call `place`, each time after the last answer."""
    return [(await web.place(market, "buy", "yes", "0.2", 20)).order_id for _ in range(orders)]


async def callers(web: WebClient, market: int, orders: int) -> list[object]:
    """Let many tasks do that."""
    found = await asyncio.gather(*(lone(web, market, orders // CALLERS) for _ in range(CALLERS)))
    return [one for some in found for one in some]


async def together(web: WebClient, market: int, orders: int) -> list[object]:
    """Make as many calls at once as a batch has orders."""
    placed = []
    for _ in range(orders // AT_ONCE):
        found = await asyncio.gather(*(lone(web, market, 1) for _ in range(AT_ONCE)))
        placed += [one for (one,) in found]
    return placed


async def quotes(web: WebClient, market: int, orders: int) -> list[object]:
    """Send many quotes of two orders at once, as a maker of many markets does."""
    placed, pair = [], [Quote(market, "buy", "yes", price, 20) for price in ("0.2", "0.19")]
    for _ in range(orders // (2 * QUOTES)):
        found = await asyncio.gather(*(web.quote(pair) for _ in range(QUOTES)))
        placed += [one.order_id for some in found for one in some]
    return placed


LOADS: Final[dict[str, Callable[[WebClient, int, int], Awaitable[list[object]]]]] = {
    "WebClient, batches of 100": batches,
    "WebClient, 100 calls of place at once": together,
    "WebClient, 200 quotes at once": quotes,
    "WebClient, 32 callers of place": callers,
    "WebClient, one call of place after another": lone,
}


async def measure(url: str, market: int, load: str, orders: int, key: str) -> dict[str, float]:
    """Return how long a load took, and how many different orders it has placed."""
    async with WebClient(url, key) as web:
        await lone(web, market, 1)
        began, used = time.perf_counter(), time.process_time()
        placed = await LOADS[load](web, market, orders)
        seconds, used = time.perf_counter() - began, time.process_time() - used
    return {"orders": len(set(placed)), "seconds": seconds, "client": used}


if __name__ == "__main__":
    for line in sys.stdin:
        found = uvloop.run(measure(sys.argv[1], int(sys.argv[2]), *json.loads(line)))
        print(json.dumps(found), flush=True)
