"""Places orders at a steady rate, with the client of whatever version runs this file.

`steady_orders.py DATA ACCOUNT MARKET INTENT RATE LOTS` buys LOTS an order at 0.50 until its
standard input is closed. Then it prints one JSON object. If this machine cannot carry the rate, it
sends fewer orders, and says how many.
"""

import asyncio
import json
import sys
import time
from contextlib import nullcontext
from importlib import import_module
from pathlib import Path
from typing import Any, Final

_EVERY_SECONDS: Final = 0.02
_TOGETHER_MAX: Final = 50
"""Orders sent at once. Each of these groups is timed."""
_WAITING_MAX: Final = 1_000
_TRACEPARENT: Final = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
_HALF: Final = 5_000
"""A price of 0.50, at which those who buy YES and those who buy NO always meet."""


class Orders:
    """Sends orders and counts what became of them."""

    def __init__(self, client: Any, terms: dict[str, Any]) -> None:
        """Send with `client`; `terms` are those of every order."""
        self._client = client
        self._terms = terms
        self.accepted = self.failed = 0
        self.errors: dict[str, int] = {}
        self.waiting = 0
        """Orders without a reply."""
        self.latencies: list[float] = []
        self.pause = 0.0
        """The longest time without a reply, while orders were on their way."""
        self._replied = 0.0

    async def send(self, count: int) -> None:
        """Send some orders at once, and wait for their replies."""
        package = import_module("client")
        began = time.monotonic()
        orders = [package.NewOrder(**self._terms) for _ in range(count)]
        self.waiting += count
        # Version 0.1.0 has no traces, and its nodes accept no trace context.
        with getattr(package, "trace_context", nullcontext)(_TRACEPARENT):
            replies = await self._client.orders.place_many(orders)
        self.waiting -= count
        now = time.monotonic()
        self.latencies.append(now - began)
        self.pause = max(self.pause, now - max(self._replied, began))
        self._replied = now
        for reply in replies:
            if isinstance(reply, Exception):
                self.failed += 1
                name = f"{type(reply).__name__}: {reply}"
                self.errors[name] = self.errors.get(name, 0) + 1
            else:
                self.accepted += 1


async def main(data: Path, account: str, market: int, intent: str, rate: int, lots: int) -> None:
    """Trade until standard input is closed."""
    package = import_module("client")  # Version 0.1.0 has no other name for it.
    terms = import_module("node.domain.terms")
    ended = asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)
    key = package.load_key(data / "keys" / f"{account}.key")
    async with package.Client.local(data, key) as client:
        order = {"market": market, "intent": terms.Intent[intent], "price": _HALF, "lots": lots}
        orders = Orders(client, order)
        running = set()
        began = last = time.monotonic()
        sent, due = 0, 0.0
        while not (sent and ended.done()):  # The input may be closed before the first order.
            now = time.monotonic()
            due = min(due + (now - last) * rate, _WAITING_MAX - orders.waiting)
            last = now
            while due >= 1:
                count = min(int(due), _TOGETHER_MAX)
                due -= count
                sent += count
                running.add(asyncio.create_task(orders.send(count)))
            running = {task for task in running if not task.done()}
            await asyncio.sleep(_EVERY_SECONDS)
        seconds = time.monotonic() - began
        await asyncio.gather(*running)
    latencies = sorted(orders.latencies)
    print(
        json.dumps(
            {
                "client": str(Path(str(package.__file__)).parent),
                "sent": sent,
                "accepted": orders.accepted,
                "errors": orders.errors,
                "orders_a_second": round(sent / seconds),
                "pause_ms": round(orders.pause * 1_000),
                "latency_ms": {
                    f"p{part}": round(latencies[len(latencies) * part // 100 - 1] * 1_000)
                    for part in (50, 99, 100)
                },
            }
        )
    )


if __name__ == "__main__":
    folder, name, number, side, orders_a_second, size = sys.argv[1:]
    asyncio.run(main(Path(folder), name, int(number), side, int(orders_a_second), int(size)))
