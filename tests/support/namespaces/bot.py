"""A bot with the Python client: it orders and cancels until a file appears, and prints each time.

Arguments: its key's file, the file of the authorities, the file that ends it, and the nodes.
"""

import asyncio
import sys
import time
from pathlib import Path

from quorumbook import Client, Intent
from quorumbook.cluster.runtime.local.deployment import read_key


async def trade(key: Path, authorities: Path, enough: Path, nodes: list[str]) -> None:
    """Raise the client's error if any command is refused, or gets no reply."""
    addresses = [(host, int(port)) for host, port in (one.split(":") for one in nodes)]
    async with Client(addresses, read_key(key), tls=authorities) as client:
        while not await asyncio.to_thread(enough.exists):
            reply = await client.orders.place(1, Intent.BUY_YES, price="0.10", shares="20")
            await client.orders.cancel(1, order_id=reply.result)
            sys.stdout.write(f"{time.monotonic()}\n")
            sys.stdout.flush()
            await asyncio.sleep(0.5)


if __name__ == "__main__":
    asyncio.run(trade(Path(sys.argv[1]), Path(sys.argv[2]), Path(sys.argv[3]), sys.argv[4:]))
