"""The programs of a backtest, without the work that only guards against failures.

An idle exchange runs some 165 callbacks a second: its programs send heartbeats, watch each other
and look for news in the database. Nothing fails in a backtest, and nobody else writes, so all that
would find nothing. What a message of the bot causes runs as always, and at its usual time.
"""

import asyncio
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, suppress
from contextvars import Context
from functools import partial
from typing import Any, Final
from unittest.mock import patch

from websockets.asyncio.client import connect

from quorumbook.client import ClientError
from quorumbook.client.streams.freshness import Freshness
from quorumbook.client.transport.connection import Connection
from quorumbook.client.transport.leader_watch import LeaderWatch
from quorumbook.client.transport.silence_watch import SilenceWatch
from quorumbook.client.web import streams
from quorumbook.client.web.ordered_line import OrderedLine
from quorumbook.client.web.web_client import HEARTBEAT_SECONDS, WebClient
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.users.heartbeats import DEADLINE_MS
from quorumbook.cluster.testing.backtest.lazy_history import LazyHistory
from quorumbook.cluster.testing.servers import Servers

_SLOWNESS: Final = 300
"""The programs still clean up, so their memory does not grow."""
_LONG_DEADLINE_SECONDS: Final = 3_000
_OWN_SOCKET: Final = "quorumbook-backtest"


class QuietServers(Servers):
    """They start as usual, and calm down with `quieten`."""

    _history: LazyHistory
    _has_other_sockets = False

    async def _start_history(self) -> None:
        self._history = LazyHistory(self.database, self.node.venue.genesis.cluster_id)
        self._ending.callback(self._history.close)
        self.node.on_events = self._history.take

    async def _start_web(self, broker: Any) -> None:  # noqa: ANN401 - only passed on
        await super()._start_web(broker)
        past = self.services.past
        ask = past.ask_if_recorded

        def write_and_ask(question: Callable[..., object], *arguments: Any) -> Any:  # noqa: ANN401 - the same
            # Each list of positions asks for their costs, which need no market data.
            is_for_costs = ".recorded_costs." in getattr(question, "__qualname__", "")
            self._history.write(with_market_data=not is_for_costs)
            return ask(question, *arguments)

        past.ask_if_recorded = write_and_ask  # type: ignore[method-assign, assignment]

    def quieten(self, account: int, patches: ExitStack) -> None:
        """Serve only a bot with this account from now on, until `patches` ends."""
        self._history.write()
        self._history.account = account
        self._world.servers.slowness = _SLOWNESS
        self._world.network.on_request = self._notice_other_socket
        beating, usual = Counter[str](), self.services.heartbeats.set_deadline

        def set_deadline(key: str, own: int, timeout_ms: int, **options: bool) -> Any:  # noqa: ANN401 - only passed on
            # A heartbeat that the bot sends by itself must not shorten that of its client.
            long_ms = _LONG_DEADLINE_SECONDS * 1_000
            return usual(key, own, long_ms if beating[key] else timeout_ms, **options)

        replaced: list[tuple[object, str, object]] = [
            (self.services.heartbeats, "set_deadline", set_deadline),
            (Connection, "_schedule_beat", _nothing),
            (SilenceWatch, "start", _nothing),
            (LeaderWatch, "_start_looking", _nothing),
            (Freshness, "age_seconds", 0.0),
            (Owners, "is_current", True),
            (OrderedLine, "_check", _nothing),
            (streams, "_SILENCE_SECONDS", None),
            (streams, "connect", partial(connect, user_agent_header=_OWN_SOCKET)),
            (WebClient, "_send_heartbeats", lambda one: self._beat(one, account, beating)),
        ]
        for owner, name, value in replaced:
            patches.enter_context(patch.object(owner, name, value))

    def watched(self) -> Callable[[int], bool]:
        """Return what tells whether the bot gets a market's changes as they happen."""
        markets = self.hub.watched_markets()
        return (
            super().watched() if self._has_other_sockets or 0 in markets else markets.__contains__
        )

    def _notice_other_socket(self, request: bytes) -> None:
        """Serve a WebSocket that is not WebClient's as usual: its reader may expect heartbeats."""
        is_other = b"upgrade: websocket" in request.lower() and _OWN_SOCKET.encode() not in request
        if is_other and not self._has_other_sockets:
            self._has_other_sockets = True
            beats = self.hub.send_heartbeats()
            self._world.servers.call_soon(self.services.keep_running, beats, context=Context())

    async def _beat(self, client: WebClient, account: int, beating: Counter[str]) -> None:
        """Stand in for a client's heartbeats: its orders last as long as with those."""
        world, key = self._world, client._api.key_id  # noqa: SLF001 - this replaces its method

        async def send(seconds: float) -> None:
            with suppress(ClientError):  # As in the client: the orders then expire.
                await self.services.heartbeats.set_deadline(key, account, round(seconds * 1_000))

        await asyncio.sleep(HEARTBEAT_SECONDS)
        beating[key] += 1
        began, latency = world.monotonic(), world.network.latency_ns / 1e9
        try:
            while True:
                world.start(world.servers, send(_LONG_DEADLINE_SECONDS))
                await asyncio.sleep(_LONG_DEADLINE_SECONDS / 2)
        finally:
            beating[key] -= 1
            since_last = (world.monotonic() - began) % (HEARTBEAT_SECONDS + 2 * latency)
            if not beating[key]:
                world.start(world.servers, send(DEADLINE_MS / 1_000 + latency - since_last))


def _nothing(*_: object) -> None:
    pass
