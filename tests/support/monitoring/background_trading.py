"""Background trading during a fault."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Final

from quorumbook.client import Client, SyncClient
from quorumbook.client.timing import ClientTiming
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import frame_offsets
from quorumbook.node.domain.terms import GTC, Intent
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.support.monitoring.caused_alerts import repeating
from tests.support.terminal import Terminal

_SESSIONS: Final = 14
_ORDERS: Final = 25_000
_NO_MARKET: Final = 999


def prepare(cluster: Terminal) -> None:
    """Create `alice` and `bob` with some money, and an open market."""
    for name in ("alice", "bob"):
        cluster("account", "create", name, "--deposit", "100")
    event = cluster("event", "create", "Weather", "--independent")["event"]
    cluster("market", "create", str(event), "Rain", "--open")


@contextmanager
def trading(cluster: Terminal, pause_seconds: float = 0.005) -> Iterator[None]:
    """Fill small orders, one after the other: each changes what both accounts have."""
    buyers = [(cluster("account", "show", "alice")["account"], Intent.BUY_YES)]
    buyers.append((cluster("account", "show", "bob")["account"], Intent.BUY_NO))
    with SyncClient(lambda: Client.local(cluster.data, timing=ClientTiming(reply=300))) as venue:

        def trade() -> None:
            for account, intent in buyers:
                venue.orders.place(1, intent, price="0.5", lots=1, account=account)

        with repeating(trade, pause_seconds):
            yield


@contextmanager
def flood(cluster: Terminal) -> Iterator[None]:
    """Send 30 MB of orders as fast as possible, and wait for all replies on exit."""
    endpoints = [member.client for member in cluster.deployment.members]
    key = cluster.deployment.operator_key()

    async def send() -> None:
        sessions = [BulkSession(endpoints, key) for _ in range(_SESSIONS)]
        for session in sessions:
            await session.open()
        out = CommandFrames(sessions[0].next_sequence)
        for number in range(_ORDERS):
            out.place_with_terms(1, _NO_MARKET, number, 5_000, Intent.BUY_YES, GTC, 1)
        frames = out.take()
        offsets = frame_offsets(frames)
        await asyncio.gather(*(session.send(frames, offsets) for session in sessions))
        for session in sessions:
            await session.close()

    with ThreadPoolExecutor(1) as pool:
        sending = pool.submit(asyncio.run, send())
        yield
        sending.result()
