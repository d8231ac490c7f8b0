"""WebSockets in Polymarket's form: the market channel and the user channel."""

import asyncio
import hmac
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Final, Literal

import msgspec
from picows import WSListener, WSTransport, WSUpgradeRequest

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import Owner
from quorumbook.cluster.services.web.api.adapters.polymarket.credentials import (
    Credentials,
    identify_holder,
    unauthorized,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    read_condition,
    read_token,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.market_news import MarketNews
from quorumbook.cluster.services.web.api.adapters.polymarket.token_topic import TokenTopics
from quorumbook.cluster.services.web.api.adapters.polymarket.user_channel import UserChannel
from quorumbook.cluster.services.web.api.serving.operations import Caller
from quorumbook.cluster.services.web.api.stream.connection import StreamConnection, headers_of
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts, next_turn
from quorumbook.cluster.services.web.transport.fairness.processor import DEBT_SECONDS_MAX
from quorumbook.cluster.services.web.transport.fairness.shares import Quota
from quorumbook.cluster.services.web.transport.http.fragments import (
    TOKENS_PATH,
    Fragments,
    message_limit,
)
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem

MARKET_PATH: Final = TOKENS_PATH
USER_PATH: Final = b"/polymarket/ws/user"
TOKENS_MAX: Final = 12_000
"""In one message. A connection may follow all the channels of its client's quota."""
MARKETS_MAX: Final = 10_000
"""In the filter of a user channel."""
_CONDITION_SIZE_MAX: Final = 67
"""One character more than a condition ID has."""
_WAITING_BYTES_MAX: Final = 1 << 20
"""Enough for MARKETS_MAX condition IDs."""
_NOTHING: Final = frozenset({b"PING", b"{}"})
"""What clients send to hear that the server is there."""


class Request(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A subscription, or with `operation` a change of one. The path says which channel it is."""

    type: str = ""
    auth: Credentials | None = None
    assets_ids: list[str] | None = None
    markets: list[str] | None = None
    operation: Literal["subscribe", "unsubscribe"] | None = None
    initial_dump: bool | None = True
    level: Literal[2] = 2
    """Books have the total of each price."""
    custom_feature_enabled: bool | None = None


_decode: Final = JsonDecoder(Request).decode


class ClobStreams:
    """The WebSockets of this API."""

    def __init__(self, hub: Hub) -> None:
        """Count them among those of the server."""
        self.hub: Final = hub
        self.topics: Final = TokenTopics(hub.services)
        self.news: Final = MarketNews(hub.services)

    def accept(self, request: WSUpgradeRequest, peer: str) -> WSListener | None:
        """Return what handles a WebSocket; None for another path, and with play money."""
        path = request.path.partition(b"?")[0]
        if path not in {MARKET_PATH, USER_PATH} or self.hub.services.owners.play_currency:
            return None
        address = self.hub.services.peer_of(headers_of(request), peer)
        return ClobSocket(self, address, is_private=path == USER_PATH)


class Presence:
    """A connection as the hub sees it, which tells it every second that time has passed."""

    is_slow = False

    def __init__(self, socket: ClobSocket) -> None:
        """Stand for a connection."""
        self._socket = socket

    def send(self, message: bytes) -> None:
        """Look after the connection. Its client would not know the hub's own message."""
        del message
        self._socket.renew()

    def announce_shutdown(self) -> None:
        """Tell the client that the server ends."""
        self._socket.announce_shutdown()

    def end_unless_member(self) -> None:
        """End it. It was accepted before the process knew that the exchange has play money."""
        self._socket.announce_shutdown()


class ClobSocket(StreamConnection):
    """One connection: that of the server's own streams, with other messages."""

    def __init__(self, streams: ClobStreams, peer: str, *, is_private: bool) -> None:
        """Wait for what the client wants."""
        super().__init__(streams.hub, asyncio.create_task(_nobody()), peer)
        self._fragments = Fragments(message_limit(USER_PATH if is_private else MARKET_PATH))
        self._topics = streams.topics
        self._news = streams.news
        self._is_private = is_private
        self._presence = Presence(self)
        self._names: dict[int, str] = {}
        self._is_custom = False
        self._user: UserChannel | None = None
        self._turn = asyncio.Lock()
        """Messages take effect in their order."""
        self._waiting_bytes = 0

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin."""
        super().on_ws_connected(transport)
        self._hub.connections.discard(self)
        self._hub.connections.add(self._presence)

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        super().on_ws_disconnected(transport)
        self._hub.connections.discard(self._presence)
        self._news.remove(self)

    def follows(self, market: int) -> bool:
        """Return whether the client follows a token of a market."""
        return any(("book", _number(Token(market, one))) in self._public for one in (True, False))

    def renew(self) -> None:
        """Follow tokens again of whose markets no more changes come."""
        if not self._turn.locked() and not all(one.is_alive for one in self._public.values()):
            self._start(self._renew)

    def _take(self, message: bytes) -> None:
        self._charge_frame()
        is_ping = message.strip() in _NOTHING
        if is_ping and not (self._is_private and self._tasks):
            self.send(b"PONG")
            return
        try:
            self._count_reads(1)
            self._check_waiting(len(message))
            request = None if is_ping else _decode(message)
        except msgspec.DecodeError as error:
            self._refuse("request_invalid", str(error))
            return
        except Problem as problem:
            self._report(problem)
            return
        if request is None:
            self._start(self._pong)
        else:
            obey = self._follow_user if self._is_private else self._change
            self._start(partial(obey, request), len(message))

    def _check_waiting(self, size: int) -> None:
        """Raise Problem if one more message would make too many wait."""
        if self._waiting_bytes + size > _WAITING_BYTES_MAX:
            message = f"{_WAITING_BYTES_MAX} bytes of this connection's messages may wait"
            raise self._meter.share.refusal(Quota.PROCESSOR, message, DEBT_SECONDS_MAX)

    def _account_ended(self, task: asyncio.Task[None]) -> None:
        """End the connection when events may be missing.

        Clients know no message that says so. They connect again, and ask for orders and trades.
        """
        if not task.cancelled() and task.exception() is not None:
            self.announce_shutdown()

    def _start(self, work: Callable[[], Awaitable[None]], size: int = 0) -> None:
        self._waiting_bytes += size
        task = self._start_task(self._in_turn(work, size))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _in_turn(self, work: Callable[[], Awaitable[None]], size: int) -> None:
        async with self._turn:
            await next_turn()
            self._waiting_bytes -= size
            await self._attempt(work)

    async def _attempt(self, work: Callable[[], Awaitable[None]]) -> None:
        try:
            await work()
        except (Problem, ClientError) as error:
            self._report(error)

    async def _attempt_each(self, work: Callable[[str], Awaitable[None]], names: list[str]) -> None:
        await gather_in_parts(lambda one: self._attempt(partial(work, one)), names)

    async def _pong(self) -> None:
        """Answer after the messages before: on the user channel, that confirms a subscription."""
        self.send(b"PONG")

    async def _change(self, request: Request) -> None:
        """Do what a message on the market channel asks for."""
        if request.markets and not request.assets_ids:
            raise Problem(400, "request_invalid", "this channel takes token IDs, in assets_ids")
        given = request.assets_ids or []
        if len(given) > TOKENS_MAX:
            self._refuse("too_many_tokens", f"a message names up to {TOKENS_MAX}")
        if request.custom_feature_enabled is not None:
            await self._set_custom(is_custom=request.custom_feature_enabled)
        work = partial(self._follow_token, with_book=request.initial_dump is not False)
        change = self._leave_token if request.operation == "unsubscribe" else work
        await self._attempt_each(change, list(dict.fromkeys(given[:TOKENS_MAX])))

    async def _set_custom(self, *, is_custom: bool) -> None:
        """Turn `best_bid_ask`, `new_market` and `market_resolved` on or off."""
        self._is_custom = is_custom
        for topic in self._public.values():
            if is_custom:
                topic.ask_for_best(self)
            else:
                topic.custom.discard(self)
        if is_custom:
            await self._news.add(self)
        else:
            self._news.remove(self)

    async def _renew(self) -> None:
        ended = [self._names[one] for (_, one), topic in self._public.items() if not topic.is_alive]
        await self._attempt_each(self._follow_token, ended)

    async def _leave_token(self, name: str) -> None:
        number = _number(read_token(self._hub.services.key, name))
        self._unsubscribe("book", number)
        self._names.pop(number, None)

    async def _follow_token(self, name: str, *, with_book: bool = True) -> None:
        token = read_token(self._hub.services.key, name)
        number = _number(token)
        self._check_room(number)
        topic = await self._topics.of(token)
        try:
            before = self._public.get(("book", number))
            self._count_channels(more=before is None)
            self._public["book", number] = topic
            self._names[number] = name
            if with_book:
                topic.add(self)
            else:
                topic.add_without_book(self)
        finally:
            topic.close_if_unused()
        if self._is_custom:
            topic.ask_for_best(self)
        if before is not None and before is not topic:
            before.remove(self)

    def _check_room(self, number: int) -> None:
        """Raise Problem at the quota, before a feed is started for the token."""
        self._count_channels(more=number not in self._names)
        self._count_channels()

    async def _follow_user(self, request: Request) -> None:
        """Do what a message on the user channel asks for."""
        if request.assets_ids and not request.markets:
            raise Problem(400, "request_invalid", "this channel takes condition IDs, in markets")
        channel = self._user if request.auth is None else await self._log_in(request.auth)
        if channel is None:
            raise unauthorized()
        if len(request.markets or ()) > MARKETS_MAX:
            raise _too_many_markets()
        # A wrong ID stays in the filter: without it, the filter could be empty and pass everything.
        names = {one.lower()[:_CONDITION_SIZE_MAX] for one in request.markets or ()}
        if request.operation == "unsubscribe":
            names = channel.markets - names
        elif request.operation == "subscribe" or request.auth is None:
            names |= channel.markets
        if len(names) > MARKETS_MAX:
            raise _too_many_markets()
        channel.markets = names
        if channel is not self._user:
            await self._run_user(channel)
        wrong = next(
            (one for one in request.markets or () if not read_condition(one.lower())), None
        )
        if wrong is not None:
            name = wrong[:_CONDITION_SIZE_MAX]
            raise Problem(400, "market_invalid", f"there is no market with the condition id {name}")

    async def _log_in(self, auth: Credentials) -> UserChannel:
        """Return the channel of a key: the one that runs, if it is the same key."""
        services = self._hub.services
        secret = services.logins.secret_of(auth.api_key)
        if not hmac.compare_digest(secret.encode(), auth.secret.encode()):
            raise unauthorized()
        caller = await identify_holder(services, auth.api_key, auth.passphrase, self._peer)
        if self._user is not None and self._user.owner.api_key == auth.api_key:
            return self._user
        record = await services.exchange.client.queries.account(caller.account, linearizable=False)
        owner = Owner(auth.api_key, record.address if record else bytes(20))
        self._end_with(caller)
        return UserChannel(services, caller.account, self, owner)

    async def _run_user(self, channel: UserChannel) -> None:
        self._run_account(channel, None)
        self._user = channel
        await channel.started.wait()  # If it fails first, the connection ends, and so does this.


def _too_many_markets() -> Problem:
    return Problem(422, "too_many_markets", f"name up to {MARKETS_MAX}, or none for all")


async def _nobody() -> Caller:
    """Return who the client is before it has said so."""
    return Caller()


def _number(token: Token) -> int:
    return token.market << 1 | token.is_yes
