"""WebSockets in Polymarket's form: the market channel and the user channel."""

import asyncio
import hmac
from collections.abc import Coroutine
from typing import Any, Final

import msgspec
from picows import WSListener, WSTransport, WSUpgradeRequest

from quorumbook.client import ClientError
from quorumbook.cluster.web.http.json_input import JsonDecoder
from quorumbook.cluster.web.http.operations import Caller, Weight
from quorumbook.cluster.web.http.problems import Problem, problem_of
from quorumbook.cluster.web.polymarket.account_views import Owner
from quorumbook.cluster.web.polymarket.credentials import (
    Credentials,
    identify_holder,
    unauthorized,
)
from quorumbook.cluster.web.polymarket.identifiers import Token, read_condition, read_token
from quorumbook.cluster.web.polymarket.token_topic import TokenTopics
from quorumbook.cluster.web.polymarket.user_channel import UserChannel
from quorumbook.cluster.web.stream.connection import CHANNELS_MAX, StreamConnection, headers_of
from quorumbook.cluster.web.stream.hub import Hub

MARKET_PATH: Final = b"/polymarket/ws/market"
USER_PATH: Final = b"/polymarket/ws/user"
_NOTHING: Final = frozenset({b"PING", b"{}"})
"""What clients send to hear that the server is there."""


class Request(msgspec.Struct, frozen=True):
    """What a client may say: who it is, and of which tokens or markets it wants to hear."""

    auth: Credentials | None = None
    assets_ids: list[str] = msgspec.field(default_factory=list)
    markets: list[str] = msgspec.field(default_factory=list)
    operation: str = "subscribe"


_decode: Final = JsonDecoder(Request).decode


class ClobStreams:
    """The WebSockets of this API."""

    def __init__(self, hub: Hub) -> None:
        """Count them among those of the server."""
        self.hub: Final = hub
        self.topics: Final = TokenTopics(hub.services)

    def accept(self, request: WSUpgradeRequest, peer: str) -> WSListener | None:
        """Return what handles a WebSocket; None for another path."""
        path = request.path.partition(b"?")[0]
        if path not in {MARKET_PATH, USER_PATH}:
            return None
        address = self.hub.services.peer_of(headers_of(request), peer)
        return ClobSocket(self, address, is_private=path == USER_PATH)


class Presence:
    """A connection as the hub sees it, which tells it every second that time has passed."""

    is_slow = False

    def __init__(self, socket: "ClobSocket") -> None:
        """Stand for a connection."""
        self._socket = socket

    def send(self, message: bytes) -> None:
        """Look after the connection. Its client would not know the hub's own message."""
        del message
        self._socket.renew()

    def announce_shutdown(self) -> None:
        """Tell the client that the server ends."""
        self._socket.announce_shutdown()


class ClobSocket(StreamConnection):
    """One connection: that of the server's own streams, with other messages."""

    def __init__(self, streams: ClobStreams, peer: str, *, is_private: bool) -> None:
        """Wait for what the client wants."""
        super().__init__(streams.hub, asyncio.create_task(_nobody()), peer)
        self._topics = streams.topics
        self._is_private = is_private
        self._presence = Presence(self)
        self._names: dict[int, str] = {}

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin."""
        super().on_ws_connected(transport)
        self._hub.connections.discard(self)
        self._hub.connections.add(self._presence)

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        super().on_ws_disconnected(transport)
        self._hub.connections.discard(self._presence)

    def renew(self) -> None:
        """Follow tokens again of whose markets no more changes come."""
        for (_, number), topic in list(self._public.items()):
            if not topic.is_alive:
                self._start(self._follow_token(self._names[number]))

    def _take(self, message: bytes) -> None:
        if message.strip() in _NOTHING:
            self.send(b"PONG")
            return
        try:
            self._hub.services.rates.take(self._rate, Weight.READ)
            request = _decode(message)
        except msgspec.DecodeError as error:
            self._refuse("request_invalid", str(error))
            return
        except Problem as problem:
            self._refuse(problem.code, problem.message)
            return
        if self._is_private:
            self._start(self._follow_user(request))
            return
        names = list(dict.fromkeys(request.assets_ids))
        if len(names) > CHANNELS_MAX:
            self._refuse("too_many_tokens", f"a message names up to {CHANNELS_MAX}")
        for name in names[:CHANNELS_MAX]:
            if request.operation == "unsubscribe":
                self._start(self._leave_token(name))
            else:
                self._start(self._follow_token(name))

    def _account_ended(self, task: "asyncio.Task[None]") -> None:
        """End the connection when events may be missing.

        Clients know no message that says so. They connect again, and ask for orders and trades.
        """
        if not task.cancelled() and task.exception() is not None:
            self.announce_shutdown()

    def _start(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(self._attempt(work))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _attempt(self, work: Coroutine[Any, Any, None]) -> None:
        try:
            await work
        except (Problem, ClientError) as error:
            said = error if isinstance(error, Problem) else problem_of(error)
            self._refuse(said.code, said.message)

    async def _leave_token(self, name: str) -> None:
        self._unsubscribe("book", _number(read_token(self._hub.services.key, name)))

    async def _follow_token(self, name: str) -> None:
        token = read_token(self._hub.services.key, name)
        if len(self._public) >= CHANNELS_MAX:
            raise Problem(422, "too_many_tokens", f"a connection follows up to {CHANNELS_MAX}")
        topic, number = await self._topics.of(token), _number(token)
        before = self._public.get(("book", number))
        if self._transport is None:
            topic.close_if_unused()
            return
        self._public["book", number] = topic
        self._names[number] = name
        topic.add(self)
        if before is not None and before is not topic:
            before.remove(self)

    async def _follow_user(self, request: Request) -> None:
        services, auth = self._hub.services, request.auth
        if auth is None:
            if self._account is not None:
                return  # It hears of all markets already, or of those that it has named.
            raise unauthorized()
        secret = services.logins.secret_of(auth.api_key)
        if not hmac.compare_digest(secret.encode(), auth.secret.encode()):
            raise unauthorized()
        caller = await identify_holder(services, auth.api_key, auth.passphrase, self._peer)
        record = await services.exchange.client.queries.account(caller.account, linearizable=False)
        if self._transport is None:
            return
        if self._account is not None:
            self._account.cancel()
        owner = Owner(auth.api_key, record.address if record else bytes(20))
        markets = frozenset(filter(None, map(read_condition, request.markets)))
        channel = UserChannel(services, caller.account, self, owner, markets)
        self._account = asyncio.create_task(channel.run(None))
        self._account.add_done_callback(self._account_ended)


async def _nobody() -> Caller:
    """Return who the client is before it has said so."""
    return Caller()


def _number(token: Token) -> int:
    return token.market << 1 | token.is_yes
