"""What the web process costs: `python -m tests.benchmarks.web`.

Orders go through REST with signed requests, and over one WebSocket, 32 at a time. Then 1,000
WebSockets follow one market. The nodes, the web process and the load share this machine, so the
processor time of the web process says more than the rate. The latency that it adds is that of
orders, one after the other, less that of the same orders over the binary protocol. It is higher
for an account with another sender, whose orders the process must read before each of its own.
"""

import asyncio
import ctypes
import hmac
import itertools
import json
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from statistics import median
from typing import Any, Final, NamedTuple

import uvloop
from picows import WSFrame, WSListener, WSMsgType, WSTransport, ws_connect

from quorumbook.client import Client
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.operations.deploy.web import prepare_web, start_web
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.web.administration import create_key
from quorumbook.cluster.services.web.serving.operations import Access
from quorumbook.node.domain.terms import Intent
from tests.support.web.browser import Browser

CONNECTIONS: Final = 32
ORDERS: Final = 20_000
ONE_BY_ONE: Final = 2_000
FOLLOWERS: Final = 1_000
CHANGES: Final = 2_000
RATE: Final = 200
_NUMBERS: Final = itertools.count(1)
_ACCEPTED: Final = b'"repeated":false,"status":"accepted"'
NO_RATE_LIMITS: Final = "\n[rates]\nreads = 1000000\nwrites = 1000000\n"


class Stage(NamedTuple):
    """A cluster with a web process, an open market, and an account that may trade there."""

    deployment: Deployment
    host: str
    port: int
    process: int
    market: int
    account: int
    key: tuple[str, str]

    def processor_seconds(self) -> float:
        """Return how long the web process has run."""
        clock = ctypes.c_int()  # /proc counts in steps of 10 ms, which is 3% of a short round.
        if error := ctypes.CDLL(None).clock_getcpuclockid(self.process, ctypes.byref(clock)):
            raise OSError(error, os.strerror(error))
        return time.clock_gettime(clock.value)


class Sender(asyncio.Protocol):
    """One connection that sends its requests one after the other."""

    def __init__(self, requests: Iterator[bytes]) -> None:
        """Send these."""
        self._requests = requests
        self._transport: Any = None
        self._sent_at = 0.0
        self._received = b""
        self.durations: list[float] = []
        self.done: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Begin."""
        self._transport = transport
        self._send()

    def data_received(self, data: bytes) -> None:
        """Count an answer when its body is here."""
        self._received += data
        if not self._received.endswith(b"}"):
            return
        if _ACCEPTED not in self._received:
            self.done.set_exception(RuntimeError(self._received.decode()))
            self._transport.close()
            return
        self._received = b""
        self.durations.append(time.perf_counter() - self._sent_at)
        self._send()

    def _send(self) -> None:
        request = next(self._requests, None)
        if request is None:
            self.done.set_result(None)
            self._transport.close()
            return
        self._sent_at = time.perf_counter()
        self._transport.write(request)


class StreamSender(WSListener):
    """One WebSocket that sends a new order for each answer."""

    def __init__(self, messages: Iterator[bytes], in_flight: int) -> None:
        """Send these, with so many unanswered."""
        self._messages = messages
        self._in_flight = in_flight
        self._unanswered = 0
        self.done: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin."""
        self._send(transport, self._in_flight)

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Count an answer."""
        message = frame.get_payload_as_bytes()
        if self.done.done() or b'"heartbeat"' in message:
            return
        if _ACCEPTED not in message:
            self.done.set_exception(RuntimeError(message))
            return
        self._unanswered -= 1
        self._send(transport, 1)
        if not self._unanswered:
            self.done.set_result(None)

    def _send(self, transport: WSTransport, count: int) -> None:
        for message in itertools.islice(self._messages, count):
            self._unanswered += 1
            transport.send(WSMsgType.TEXT, message)


class Counter(WSListener):
    """Follows a book and counts what comes."""

    count = 0

    def __init__(self, market: int) -> None:
        """Follow this market."""
        self._market = market

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Subscribe."""
        request = {"op": "subscribe", "channel": "book", "market": self._market}
        transport.send(WSMsgType.TEXT, json.dumps(request))

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Count a message."""
        del transport, frame
        Counter.count += 1


@contextmanager
def staged() -> Iterator[Stage]:
    """Start everything; nothing of it is left afterwards."""
    with temporary_cluster() as deployment:
        file = prepare_web(deployment).folder / "web.toml"
        file.write_text(file.read_text() + NO_RATE_LIMITS)
        host, _, port = start_web(deployment).rpartition("/")[2].partition(":")
        process = running(file.parent)
        assert process is not None
        market, account = asyncio.run(_prepare(deployment))
        made, secret = create_key(deployment.root, account, "", Access.TRADE, [], 0)
        key = (made.id, secret)
        yield Stage(deployment, host, int(port), process, market, account, key)


async def _prepare(deployment: Deployment) -> tuple[int, int]:
    async with Client.local(deployment.root) as operator:
        event = (await operator.admin.create_event("Benchmark", exclusive=False)).result
        market = (await operator.admin.create_market(event, "One market")).result
        await operator.admin.open_market(market)
        account = (await operator.admin.open_account(b"\1" * 20, b"\1" * 32)).result
        await operator.admin.deposit(account, 10**15, 1)
        return market, account


def orders_of(stage: Stage, count: int) -> Iterator[tuple[int, bytes]]:
    """Yield `count` orders, each with its idempotency key."""
    order = {"market": stage.market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}
    # Equal orders of one millisecond would have one signature, and run once.
    for number in itertools.islice(_NUMBERS, count):
        yield number, json.dumps({**order, "client_order_id": str(number)}).encode()


def requests_of(stage: Stage, count: int) -> Iterator[bytes]:
    """Yield `count` orders, each signed when it is sent."""
    name, secret = stage.key
    for number, body in orders_of(stage, count):
        now = str(time.time_ns() // 1_000_000)
        signed = f"{now}POST/v1/orders".encode() + body
        signature = hmac.digest(secret.encode(), signed, "sha256").hex()
        yield (
            f"POST /v1/orders HTTP/1.1\r\nHost: {stage.host}:{stage.port}\r\n"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n"
            f"X-API-Key: {name}\r\nX-Timestamp: {now}\r\nX-Signature: {signature}\r\n"
            f"Idempotency-Key: {number}\r\n\r\n"
        ).encode() + body


async def send(stage: Stage, orders: int, connections: int) -> list[float]:
    """Send orders over `connections` connections. Return the latency of each."""
    loop = asyncio.get_running_loop()
    senders = []
    for _ in range(connections):
        part = requests_of(stage, orders // connections)
        _, sender = await loop.create_connection(lambda part=part: Sender(part), *stage[1:3])  # type: ignore[misc]
        senders.append(sender)
    await asyncio.gather(*(one.done for one in senders))
    return [duration for one in senders for duration in one.durations]


async def send_on_stream(stage: Stage, orders: int, in_flight: int) -> None:
    """Send the same orders over one WebSocket."""
    program = Browser("")
    program.key = stage.key
    form = b'{"op":"place","id":%d,"idempotency_key":"%d","order":%b}'
    messages = (form % (number, number, body) for number, body in orders_of(stage, orders))
    sender = StreamSender(messages, in_flight)
    transport, _ = await ws_connect(
        lambda: sender,
        f"ws://{stage.host}:{stage.port}/v1/stream",
        extra_headers=program.signature("GET", "/v1/stream", b""),
    )
    try:
        await sender.done
    finally:
        transport.disconnect()
        await transport.wait_disconnected()


async def cancel_all(stage: Stage) -> None:
    """Cancel the account's orders, and wait until all have left the book."""
    async with Client.local(stage.deployment.root) as client:
        await client.orders.cancel_all(account=stage.account)
        while await client.queries.open_orders(stage.account):
            await asyncio.sleep(0.1)


async def send_directly(stage: Stage) -> list[float]:
    """Send the same orders over the binary protocol, one after the other."""
    durations = []
    async with Client.local(stage.deployment.root) as client:
        for _ in range(ONE_BY_ONE):
            began = time.perf_counter()
            await client.orders.place(
                stage.market, Intent.BUY_YES, 1_000, 100, account=stage.account
            )
            durations.append(time.perf_counter() - began)
            await client.orders.cancel_all(account=stage.account)
    return durations


async def follow(stage: Stage) -> dict[str, float]:
    """Have 1,000 followers while the book changes; return what the web process did."""
    url = f"ws://{stage.host}:{stage.port}/v1/stream"
    followers = [await ws_connect(lambda: Counter(stage.market), url) for _ in range(FOLLOWERS)]
    while Counter.count < FOLLOWERS:
        await asyncio.sleep(0.1)
    Counter.count, began = 0, stage.processor_seconds()
    async with Client.local(stage.deployment.root) as client:
        for number in range(CHANGES):
            price = 1_000 + number
            await client.orders.place(
                stage.market, Intent.BUY_YES, price, 100, account=stage.account
            )
            await asyncio.sleep(1 / RATE)
    await asyncio.sleep(1)
    used = stage.processor_seconds() - began
    for transport, _ in followers:
        transport.disconnect()
    return {"messages": Counter.count, "messages_per_cpu_second": Counter.count / used}


def measure() -> dict[str, Any]:
    """Return all figures."""
    with staged() as stage:
        uvloop.run(send(stage, 500, CONNECTIONS))
        processor, began = stage.processor_seconds(), time.perf_counter()
        uvloop.run(send(stage, ORDERS, CONNECTIONS))
        took, used = time.perf_counter() - began, stage.processor_seconds() - processor
        uvloop.run(cancel_all(stage))  # An account may not have the orders of both loads.
        processor = stage.processor_seconds()
        uvloop.run(send_on_stream(stage, ORDERS, CONNECTIONS))
        used_on_stream = stage.processor_seconds() - processor
        uvloop.run(cancel_all(stage))
        web = uvloop.run(send(stage, ONE_BY_ONE, 1))
        direct = uvloop.run(send_directly(stage))
        shared = uvloop.run(send(stage, ONE_BY_ONE, 1))
        return {
            "orders_per_second": round(ORDERS / took),
            "orders_per_cpu_second": round(ORDERS / used),
            "websocket_orders_per_cpu_second": round(ORDERS / used_on_stream),
            "latency_ms": round(1_000 * median(web), 2),
            "latency_with_another_sender_ms": round(1_000 * median(shared), 2),
            "direct_latency_ms": round(1_000 * median(direct), 2),
            **{name: round(value) for name, value in uvloop.run(follow(stage)).items()},
        }


def say_web(found: dict[str, Any]) -> None:
    """Print the figures."""
    print_table("web process", ("what", "figure"), list(found.items()))


if __name__ == "__main__":
    figures = measure()
    say_web(figures)
    print(json.dumps(figures))
