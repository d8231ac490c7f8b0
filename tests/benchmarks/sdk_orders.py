"""Places one order after another with the SDK of the Python that runs it.

Each line on standard input starts a round, whose figures are a line of JSON. It uses only released
names, so that every build can run it.
"""

import asyncio
import json
import sys
import time
from pathlib import Path
from statistics import median, quantiles
from typing import Final

import uvloop

from quorumbook import Client, Intent

ORDERS: Final = 200


async def main(data: Path, market: int) -> None:
    """Answer until standard input ends."""
    async with Client.local(data, "alice") as client:
        while await asyncio.to_thread(sys.stdin.readline):
            seconds, processor = [], time.process_time()
            for _ in range(ORDERS):
                began = time.perf_counter()
                await client.orders.place(market, Intent.BUY_YES, 1_000, 100)
                seconds.append(time.perf_counter() - began)
            processor = time.process_time() - processor
            figures = {
                "orders": ORDERS,
                "p50, µs": 1e6 * median(seconds),
                "p99, µs": 1e6 * quantiles(seconds, n=100)[-1],
                "an order in the SDK, µs": 1e6 * processor / ORDERS,
            }
            await client.orders.cancel_all()
            print(json.dumps(figures), flush=True)


if __name__ == "__main__":
    uvloop.run(main(Path(sys.argv[1]), int(sys.argv[2])))
