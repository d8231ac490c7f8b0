"""Many accounts and books in one web process.

Each of 10,000 accounts follows its stream over a WebSocket of its own, and ten more connections
follow 5,000 books. Then every account places an order, and every book changes. That happens twice:
the leader is killed in between. The run fails unless each subscriber gets each of its updates.
"""

import asyncio
import hmac
import json
import resource
import signal
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any, Final, NamedTuple

import uvloop
from picows import WSFrame, WSListener, WSMsgType, WSTransport, ws_connect

from quorumbook.client import Client
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.operations.deploy.web import prepare_web, start_web
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import signal_node
from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.api.stream.connection import CHANNELS_MAX
from quorumbook.cluster.services.web.exchange.venue.owners import owner_text
from quorumbook.cluster.services.web.users.installation import server_key_file
from quorumbook.cluster.services.web.users.login.logins import key_secret, new_key
from quorumbook.cluster.services.web.users.login.server_key import read_server_key
from quorumbook.cluster.services.web.users.login.tables import KEYS
from quorumbook.node.domain.terms import Intent

ACCOUNTS: Final = 10_000
BOOKS: Final = 5_000
_PATIENCE_SECONDS: Final = 300
_AT_ONCE: Final = 100
_MARKETS_PER_EVENT: Final = 100
_NO_RATE_LIMITS: Final = "\n[rates]\nreads = 1000000\nwrites = 1000000\n"


class Stage(NamedTuple):
    """A cluster, and the host and port of its web process."""

    deployment: Deployment
    address: str


class Subscriber(WSListener):
    """Subscribes to channels, and counts the messages of each."""

    def __init__(self, channel: str, markets: list[int]) -> None:
        """Follow a channel for each of these markets."""
        self._channel = channel
        self.counts = dict.fromkeys(markets, 0)
        self.errors: list[Any] = []

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Subscribe."""
        for market in self.counts:
            request = {"op": "subscribe", "channel": self._channel, "market": market}
            transport.send(WSMsgType.TEXT, json.dumps(request))

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Count a snapshot or an update."""
        del transport
        content = frame.get_payload_as_bytes()
        if frame.msg_type != WSMsgType.TEXT or b'"heartbeat"' in content:
            return
        message = json.loads(content)
        if message["type"] == "error":
            self.errors.append(message)
        else:
            self.counts[message.get("market", 0)] += 1


async def _in_parts(count: int, call: Callable[[int], Any]) -> list[Any]:
    found = []
    for start in range(0, count, _AT_ONCE):
        found += await asyncio.gather(*map(call, range(start, min(count, start + _AT_ONCE))))
    return found


def _name(number: int) -> bytes:
    """Return an account's public key, which ends with its address."""
    return (number + 2).to_bytes(32)


async def _open_accounts(client: Client, count: int) -> list[int]:
    async def open_account(number: int) -> int:
        name = _name(number)
        return (await client.admin.open_account(name[-20:], name)).result

    accounts = await _in_parts(count, open_account)
    await _in_parts(count, lambda at: client.admin.deposit(accounts[at], 10**9, at + 1))
    return accounts


async def _open_markets(client: Client, count: int) -> list[int]:
    events = await _in_parts(
        -(-count // _MARKETS_PER_EVENT),
        lambda number: client.admin.create_event(f"Event {number}", exclusive=False),
    )

    async def open_market(number: int) -> int:
        event = events[number // _MARKETS_PER_EVENT].result
        market = (await client.admin.create_market(event, f"Market {number}")).result
        await client.admin.open_market(market)
        return market

    return await _in_parts(count, open_market)


def _create_keys(stage: Stage, cluster: bytes, accounts: list[int]) -> list[tuple[str, str]]:
    root = stage.deployment.root
    keys = [
        new_key(account, owner_text(cluster, _name(number)[-20:]), "", Access.READ, (), 0)
        for number, account in enumerate(accounts)
    ]
    with closing(open_database(history_address(root))) as database, database.transaction() as one:
        for key in keys:
            KEYS.insert(one, key)
    server_key = read_server_key(server_key_file(root))
    return [(key.id, key_secret(server_key, key.id)) for key in keys]


async def _subscribe(
    stage: Stage, keys: list[tuple[str, str]], markets: list[int]
) -> list[tuple[WSTransport, Any]]:
    url = f"ws://{stage.address}/v1/stream"

    async def follow(subscriber: Subscriber, headers: dict[str, str]) -> Any:
        return await ws_connect(
            lambda: subscriber, url, extra_headers=headers, websocket_handshake_timeout=60
        )

    async def follow_account(number: int) -> Any:
        (name, secret), now = keys[number], str(time.time_ns() // 1_000_000)
        signature = hmac.digest(secret.encode(), f"{now}GET/v1/stream".encode(), "sha256").hex()
        headers = {"X-API-Key": name, "X-Timestamp": now, "X-Signature": signature}
        return await follow(Subscriber("account", [0]), headers)

    found = await _in_parts(len(keys), follow_account)
    for start in range(0, len(markets), CHANNELS_MAX):
        subscriber = Subscriber("book", markets[start : start + CHANNELS_MAX])
        found.append(await follow(subscriber, {}))
        # All come from one address, which may have only 2,000 requests waiting.
        await _until_all_have_more([subscriber], [[0] * len(subscriber.counts)])
    return found


async def _until_all_have_more(subscribers: list[Subscriber], before: list[list[int]]) -> None:
    deadline = time.monotonic() + _PATIENCE_SECONDS
    while True:
        errors = [error for one in subscribers for error in one.errors]
        assert not errors, f"{len(errors)} errors, such as {errors[0]}"
        waiting = sum(
            now == then
            for one, counts in zip(subscribers, before, strict=True)
            for now, then in zip(one.counts.values(), counts, strict=True)
        )
        if not waiting:
            return
        assert time.monotonic() < deadline, f"{waiting} subscriptions got nothing"
        await asyncio.sleep(0.5)


async def _trade(
    client: Client, accounts: list[int], markets: list[int], subscribers: list[Subscriber]
) -> None:
    """Have every account and every book change; return when all subscribers know."""
    before = [list(one.counts.values()) for one in subscribers]
    await _in_parts(
        max(len(accounts), len(markets)),
        lambda at: client.orders.place(
            markets[at % len(markets)],
            Intent.BUY_YES,
            1_000,
            100,
            account=accounts[at % len(accounts)],
        ),
    )
    await _until_all_have_more(subscribers, before)


async def _run(stage: Stage, account_count: int, book_count: int) -> int:
    async with Client.local(stage.deployment.root) as client:
        accounts = await _open_accounts(client, account_count)
        markets = await _open_markets(client, book_count)
        keys = _create_keys(stage, client.cluster_id, accounts)
        connections = await _subscribe(stage, keys, markets)
        subscribers = [subscriber for _, subscriber in connections]
        try:
            await _until_all_have_more(subscribers, [[0] * len(one.counts) for one in subscribers])
            await _trade(client, accounts, markets, subscribers)
            _kill_leader(stage, client)
            await _trade(client, accounts, markets, subscribers)
        finally:
            for transport, _ in connections:
                transport.disconnect(graceful=False)
    return len(keys)


def _kill_leader(stage: Stage, client: Client) -> None:
    address = client.session.leader
    assert address is not None
    (leader,) = (one for one in stage.deployment.members if one.client_port == address.port)
    signal_node(stage.deployment, leader.number, signal.SIGKILL)


def serve_all(accounts: int, books: int) -> int:
    """Return how many accounts were served. Raises AssertionError if one misses an update."""
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (1_024, hard))  # The usual limit, for the servers.
    with temporary_cluster() as deployment:
        file = prepare_web(deployment).folder / "web.toml"
        file.write_text(file.read_text() + _NO_RATE_LIMITS)
        stage = Stage(deployment, start_web(deployment).rpartition("/")[2])
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        return uvloop.run(_run(stage, accounts, books))
