"""The greedy clients of the binary protocol, and the honest maker who shares the nodes with them.

The SDK connects from 127.0.0.1, like the maker, the web process and the settlers.
"""

import asyncio
import itertools
import resource
import time
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

from quorumbook import Client, ClientError, Intent, NewOrder, RejectedError, load_key
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.node.domain import terms
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_heartbeat, encode_query
from tests.benchmarks.neighbours.target import Greedy, Samples, Target
from tests.support.node.raw_client import RawClient

HOST: Final = "127.0.0.1"
MAKER_A_SECOND: Final = 100
SESSIONS: Final = 16
BATCH: Final = 1_000
_SOCKETS: Final = 10
_HELD_SOCKETS: Final = 3_000
_SUBACCOUNTS: Final = 64


async def honest_maker(target: Target, seconds: float) -> Samples:
    """Place a quote and cancel it, at a steady pace."""
    samples = Samples()
    async with Client.local(target.data, target.account) as client:

        async def timed(command: Awaitable[object]) -> bool:
            began, is_done = time.perf_counter(), False
            with suppress(ClientError):
                await command
                is_done = True
            samples.seconds.append(took := time.perf_counter() - began)
            await asyncio.sleep(1 / MAKER_A_SECOND - took)
            return is_done

        await client.orders.cancel_all()
        until, names = time.monotonic() + seconds, itertools.count(time.time_ns())
        while time.monotonic() < until:
            name = next(names)
            order = client.orders.place(
                target.market, Intent.BUY_YES, "0.40", shares="10", client_order_id=name
            )
            if not await timed(order):
                samples.refused_orders += 1
            elif not await timed(client.orders.cancel(target.market, client_order_id=name)):
                samples.refused_cancels += 1
    return samples


async def many_sessions(target: Target, seconds: float) -> str:
    """Place and cancel real orders in sixteen sessions, each with a full window."""
    names = itertools.count(time.time_ns())

    def write(frames: CommandFrames, account: int) -> None:
        for name in itertools.islice(names, BATCH // 2):
            frames.place(account, target.market, name, 500, terms.BUY_YES, terms.GTC, 200)
            frames.cancel(account, 0, 0, name)

    return await _pipeline(target, seconds, write, SESSIONS)


async def missing_orders(target: Target, seconds: float) -> str:
    """Cancel orders that do not exist, in four sessions."""

    def write(frames: CommandFrames, account: int) -> None:
        for number in range(BATCH):
            frames.cancel(account, 0, 10**12 + number, 0)

    return await _pipeline(target, seconds, write, 4)


async def dust(target: Target, seconds: float) -> str:
    """Offer a hundredth of a share again and again."""
    order = NewOrder(market=target.market, intent=Intent.BUY_NO, price="0.30", shares="0.01")

    async def work(client: Client) -> None:
        while True:
            await client.orders.place_many([order] * BATCH)

    async with Client.local(target.data, target.account) as client:
        await _for(seconds, lambda: work(client))
        return f"{len(await client.queries.open_orders()):,} tiny orders rest"


async def fill_memory(target: Target, seconds: float) -> str:
    """Rest the cheapest orders that are not tiny, in all the subaccounts that it may have."""
    names, accounts = itertools.count(time.time_ns()), []
    async with Client.local(target.data, target.account) as client:
        with suppress(RejectedError):
            for number in range(1, _SUBACCOUNTS + 1):
                accounts.append((await client.accounts.open_subaccount()).result)
                await client.accounts.transfer(accounts[-1], 1_000_000_000, number)
        turns = itertools.cycle(accounts)

        def write(frames: CommandFrames, _: int) -> None:
            account = next(turns)
            for name in itertools.islice(names, BATCH):
                frames.place(account, target.market, name, 100, terms.BUY_YES, terms.GTC, 1_000)

        return await _pipeline(target, seconds, write, 4)


async def pings(target: Target, seconds: float) -> str:
    """Send heartbeats on ten sockets to each node, without a login."""
    return await _talk(target, seconds, encode_heartbeat() * 16, logs_in=False)


async def queries(target: Target, seconds: float) -> str:
    """Ask for a market's depth on ten sockets to each node, and read the answers."""
    query = encode_query(1, messages.DEPTH, target.market, 0, 0, 0, 0)
    return await _talk(target, seconds, query * 200, logs_in=True)


async def connections(target: Target, seconds: float) -> str:
    """Open connections to each node, as fast as it answers, and keep the last 3,000."""
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    ports, held = itertools.cycle(_ports(target)), list[asyncio.StreamWriter]()
    answers: Counter[bool] = Counter()

    async def work() -> None:
        while True:
            client = await _connect(target, next(ports))
            answers[bool(client.nonce)] += 1
            held.append(client.writer)
            if len(held) > min(_HELD_SOCKETS, hard // 2):
                held.pop(0).transport.abort()

    await _for(seconds, work, _SOCKETS)
    await RawClient.close_all()
    return f"{answers.total():,} connections, {answers[False]:,} refused"


async def _pipeline(
    target: Target, seconds: float, write: Callable[[CommandFrames, int], None], sessions: int
) -> str:
    addresses = [(HOST, port) for port in _ports(target)]
    key, replies = load_key(target.data / "keys" / f"{target.account}.key"), 0

    def count(frames: bytes) -> None:
        nonlocal replies
        replies += len(frames) // 48

    async def work() -> None:
        async with Client(addresses, key, window=8_192, on_replies=count) as client:
            session = client.session
            while True:
                if session.room >= BATCH:
                    session.write(lambda frames: write(frames, session.account))
                    session.flush()
                await asyncio.sleep(0 if session.room >= BATCH else 0.005)

    await _for(seconds, work, sessions)
    return f"{replies / seconds:,.0f} commands a second"


async def _talk(target: Target, seconds: float, frames: bytes, *, logs_in: bool) -> str:
    key, ports = load_key(target.data / "keys" / f"{target.account}.key"), _ports(target)
    turns, sent = itertools.cycle(ports), 0

    async def read(client: RawClient) -> None:
        with suppress(OSError):
            while await client.reader.read(1 << 16):
                pass

    async def work() -> None:
        nonlocal sent
        client = await _connect(target, next(turns))
        try:
            if logs_in:
                await client.login(key, purpose=messages.READ, window=0)
            reading = asyncio.create_task(read(client))
            while not reading.done() and not client.writer.is_closing():
                client.send(frames)
                sent += len(frames)
                await client.writer.drain()
                await asyncio.sleep(0.001)
        finally:
            client.writer.transport.abort()

    await _for(seconds, work, _SOCKETS * len(ports))
    await RawClient.close_all()
    return f"{sent / 1e6:,.1f} MB sent"


async def _connect(target: Target, port: int) -> RawClient:
    streams = await asyncio.open_connection(HOST, port, local_addr=(target.source, 0))
    return await RawClient(*streams).challenged()


def _ports(target: Target) -> list[int]:
    return [member.client_port for member in open_deployment(target.data).members]


async def _for(seconds: float, work: Callable[[], Awaitable[None]], times: int = 1) -> None:
    """Run `work` several times at once, and again whenever it fails, until the time is over."""
    until = time.monotonic() + seconds

    async def repeat() -> None:
        while time.monotonic() < until:  # A failure can swallow the cancellation.
            try:
                await work()
            except ClientError, OSError:
                await asyncio.sleep(0.001)

    with suppress(TimeoutError):
        async with asyncio.timeout(seconds), asyncio.TaskGroup() as tasks:
            for _ in range(times):
                tasks.create_task(repeat())


GREEDY: Final[dict[str, Greedy]] = {
    "sessions": many_sessions,
    "cancels": missing_orders,
    "pings": pings,
    "queries": queries,
    "connections": connections,
    "dust": dust,
    "memory": fill_memory,
}
