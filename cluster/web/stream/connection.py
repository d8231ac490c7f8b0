"""One WebSocket connection."""

import asyncio
from collections.abc import Callable, Mapping
from typing import Any, Final

import msgspec
from picows import WSCloseCode, WSFrame, WSListener, WSMsgType, WSTransport, WSUpgradeRequest

from quorumbook.client import ClientError
from quorumbook.cluster.web.http.fragments import Fragments, FrameError, text_frame
from quorumbook.cluster.web.http.json_input import JsonDecoder
from quorumbook.cluster.web.http.problems import Problem, problem_of
from quorumbook.cluster.web.serving.operations import Access, Caller, Weight
from quorumbook.cluster.web.stream.account_channel import AccountChannel
from quorumbook.cluster.web.stream.batches import Names
from quorumbook.cluster.web.stream.handshake import Handshake
from quorumbook.cluster.web.stream.hub import Hub
from quorumbook.cluster.web.stream.messages import Channel, ErrorMessage, Request, encode
from quorumbook.cluster.web.stream.order_messages import read_command
from quorumbook.cluster.web.stream.trading import Trader

CHANNELS_MAX: Final = 500
SLOW_SECONDS_MAX: Final = 60.0
"""Who has not read anything for so long is disconnected."""
_PONG: Final = b'{"type":"pong"}'
_CLOSE_SECONDS: Final = 2.0
"""For the client to answer a close frame."""
_CLOSE_CODE_MAX: Final = 4_999
_REQUEST_COST: Final = 0.5
"""In reads. With the default rates, a client can subscribe to CHANNELS_MAX channels at once."""
_TICKERS_A_READ: Final = 200
"""A snapshot of all tickers counts as more reads, up to those of one second."""
_decode: Final = JsonDecoder(Request).decode


class StreamConnection(WSListener):
    """What one client follows."""

    def __init__(self, hub: Hub, caller: "asyncio.Task[Caller]", peer: str) -> None:
        """`caller` finds out who that is."""
        self._hub = hub
        self._caller = caller
        self._peer = peer
        self._rate: Final = object()
        """Stands for this connection where its requests are counted, also when it is gone."""
        self._transport: WSTransport | None = None
        self._public: dict[tuple[Channel, int], Any] = {}
        self._fragments = Fragments()
        self._subscribing: dict[tuple[Channel, int], asyncio.Task[None]] = {}
        self._account: asyncio.Task[None] | None = None
        self._watching: asyncio.Task[None] | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._writable = asyncio.Event()
        self._writable.set()
        self._too_slow: asyncio.TimerHandle | None = None
        self._stop_watching: Callable[[], object] = lambda: None
        self.is_slow = False
        self.was_heard = False
        """Set by every frame."""

    # For topics and channels.

    def send(self, message: bytes) -> None:
        """Send a message, unless the client is gone."""
        if self._transport is not None:
            self._transport.send(WSMsgType.TEXT, message)

    def write(self, frame: bytes) -> None:
        """Send a whole frame, unless the client is gone."""
        if self._transport is not None:
            transport = self._transport.underlying_transport
            if not transport.is_closing():
                transport.write(frame)

    async def writable(self) -> None:
        """Return when the client has read most of what was sent."""
        await self._writable.wait()

    def announce_shutdown(self) -> None:
        """Tell the client that the server ends."""
        self.close(WSCloseCode.SERVICE_RESTART)

    def close(self, code: WSCloseCode, reason: str = "") -> None:
        """Send a close frame and nothing after it. `reason` has up to 123 bytes."""
        transport, self._transport = self._transport, None
        if transport is not None:
            transport.send_close(code, reason.encode())
            # Closing the socket while the client sends would reset it, and the frame could be lost.
            asyncio.get_running_loop().call_later(_CLOSE_SECONDS, _abort, transport)

    # What picows calls.

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin."""
        self._transport = transport
        self._hub.connections.add(self)
        self._caller.add_done_callback(self._identified)

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        del transport
        self._transport = None
        self._hub.connections.discard(self)
        self._stop_watching()
        for topic in self._public.values():
            topic.remove(self)
        self._public.clear()
        self._hub.batches.watch(self, frozenset())
        for task in (*self._tasks, *filter(None, [self._account, self._watching])):
            task.cancel()
        if self._too_slow is not None:
            self._too_slow.cancel()
        self._writable.set()

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Do what a message asks for, once it is whole."""
        self.was_heard = True
        try:
            message = self._fragments.add(frame)
        except FrameError as error:
            self.close(error.code, str(error))
            return
        if message is None and frame.msg_type == WSMsgType.CLOSE:
            is_valid = int.from_bytes(frame.get_payload_as_bytes()[:2]) <= _CLOSE_CODE_MAX
            self.close(WSCloseCode.OK if is_valid else WSCloseCode.PROTOCOL_ERROR)
            transport.disconnect()
        elif message is None or self._transport is None:
            return
        elif message.is_text:
            self._take(message.content)
        else:
            self._refuse("json_invalid", "messages are JSON in text frames")

    def pause_writing(self) -> None:
        """Note that the client reads too slowly: public topics skip it from now on."""
        self.is_slow = True
        self._writable.clear()
        if self._transport is not None:  # Else answers to its requests and pings would pile up.
            self._transport.underlying_transport.pause_reading()
        self._too_slow = asyncio.get_running_loop().call_later(SLOW_SECONDS_MAX, self._give_up)

    def resume_writing(self) -> None:
        """Send the newest state of what has changed meanwhile."""
        self.is_slow = False
        if self._too_slow is not None:
            self._too_slow.cancel()
        self._writable.set()
        if self._transport is not None:
            self._transport.underlying_transport.resume_reading()
        for topic in list(self._public.values()):
            if not self.is_slow:
                topic.catch_up(self)

    def _identified(self, task: "asyncio.Task[Caller]") -> None:
        if not task.cancelled() and task.exception() is None:
            self._end_with(task.result())

    def _end_with(self, caller: Caller) -> None:
        """End this connection when the caller's API key or login ends."""
        if self._transport is not None and caller.access is not Access.PUBLIC:
            self._stop_watching()
            self._stop_watching = self._hub.services.logins.streams.watch(caller, self._end)

    def _end(self, problem: Problem) -> None:
        self._refuse(problem.code, problem.message)
        self.close(WSCloseCode.POLICY_VIOLATION, problem.code)

    def _give_up(self) -> None:
        if self._transport is not None:
            self._transport.disconnect(graceful=False)

    def _take(self, message: bytes) -> None:
        try:
            request = _decode(message)
        except msgspec.DecodeError as error:
            self._refuse("request_invalid", str(error))
            return
        try:
            self._hub.services.rates.take(self._rate, Weight.READ, _REQUEST_COST)
            self._obey(request)
        except Problem as problem:
            self._refuse(problem.code, problem.message, request.channel, request.market)

    def _obey(self, request: Request) -> None:
        if request.op == "watch":
            self._watch(request)
            return
        if request.tickers or request.book or request.trades:
            raise Problem(422, "request_invalid", "only `watch` takes lists of markets")
        if request.op == "ping":
            self.send(_PONG)
            return
        if request.channel is None:
            message = "name a channel: tickers, book, trades, live_prices or account"
            raise Problem(422, "request_invalid", message)
        name = (request.channel, 0 if request.channel == "account" else request.market)
        if request.op == "subscribe" and name == ("tickers", 0):
            services = self._hub.services
            cost = min(
                len(services.markets.tickers) // _TICKERS_A_READ, services.settings.rates.reads
            )
            services.rates.take(self._rate, Weight.READ, cost)
        earlier = self._subscribing.pop(name, None)
        if earlier is not None:
            earlier.cancel()  # The last request about a channel counts.
        if request.op == "unsubscribe":
            self._unsubscribe(*name)
            return
        task = self._subscribing[name] = asyncio.create_task(
            self._subscribe(request, request.channel)
        )
        self._tasks.add(task)
        task.add_done_callback(lambda _: self._forget(name, task))

    def _watch(self, request: Request) -> None:
        if request.channel or request.market or request.after is not None:
            message = "`watch` takes lists of markets as `tickers`, `book` and `trades`"
            raise Problem(422, "request_invalid", message)
        lists: dict[Channel, tuple[int, ...]] = {
            "tickers": request.tickers,
            "book": request.book,
            "trades": request.trades,
        }
        names = frozenset((channel, one) for channel, markets in lists.items() for one in markets)
        if len(names) > CHANNELS_MAX:
            raise Problem(422, "too_many_channels", f"a connection watches up to {CHANNELS_MAX}")
        new = names.difference(self._hub.batches.names_of.get(self, ()))
        self._hub.services.rates.take(self._rate, Weight.READ, _REQUEST_COST * len(new))
        if self._watching is not None:
            self._watching.cancel()  # The last request counts.
        self._watching = asyncio.create_task(self._begin_watching(names))

    async def _begin_watching(self, names: Names) -> None:
        markets, wanted = self._hub.services.markets, {market for _, market in names}
        try:
            if missing := [one for one in wanted if one not in markets.tickers]:
                await markets.load_markets(missing)
        except ClientError as error:
            problem = problem_of(error)
            self._refuse(problem.code, problem.message)
            return
        unknown = {one for one in missing if one not in markets.markets}
        wrong = {one for one in names if one[1] in unknown}
        for name in sorted(wrong):
            self._refuse("not_found", "there is no such market", *name)
        self._hub.batches.watch(self, names - wrong)

    def _forget(self, name: tuple[Channel, int], task: "asyncio.Task[None]") -> None:
        self._tasks.discard(task)
        if self._subscribing.get(name) is task:
            del self._subscribing[name]

    async def _subscribe(self, request: Request, channel: Channel) -> None:
        try:
            if channel == "account":
                await self._follow_account(request.after)
            else:
                await self._follow(channel, request.market)
        except (Problem, ClientError) as error:
            said = error if isinstance(error, Problem) else problem_of(error)
            self._refuse(said.code, said.message, channel, request.market)

    def _check_channel_count(self, channel: Channel, market: int) -> None:
        if len(self._public) >= CHANNELS_MAX and (channel, market) not in self._public:
            raise Problem(422, "too_many_channels", f"a connection follows up to {CHANNELS_MAX}")

    async def _follow(self, channel: Channel, market: int) -> None:
        self._check_channel_count(channel, market)
        topic = await self._hub.topic(channel, market)
        self._check_channel_count(channel, market)  # Other subscriptions have finished meanwhile.
        if self._transport is None:
            return
        before = self._public.get((channel, market))
        self._public[channel, market] = topic
        topic.add(self)  # Also when it is followed already: then it gets the state again.
        if before is not None and before is not topic:
            before.remove(self)

    async def _follow_account(self, after: int | None) -> None:
        caller = await asyncio.shield(self._caller)
        if caller.access is Access.PUBLIC:
            raise Problem(401, "login_required", "log in before you connect, or use an API key")
        if not caller.account:
            raise Problem(409, "account_missing", "this wallet has no account yet")
        if self._account is not None:
            self._account.cancel()
        channel = AccountChannel(self._hub.services, caller.account, self, is_agent=caller.slot > 0)
        self._account = asyncio.create_task(channel.run(after))
        self._account.add_done_callback(self._account_ended)

    def _account_ended(self, task: "asyncio.Task[None]") -> None:
        """Tell the client why its account's stream has ended: it subscribes again, and resumes."""
        error = None if task.cancelled() else task.exception()
        if isinstance(error, Problem):
            self._refuse(error.code, error.message, "account")
        elif error is not None:
            self._refuse("exchange_unavailable", "subscribe again", "account")

    def _unsubscribe(self, channel: Channel, market: int) -> None:
        if channel == "account" and self._account is not None:
            self._account.cancel()
            self._account = None
        topic = self._public.pop((channel, market), None)
        if topic is not None:
            topic.remove(self)

    def _refuse(
        self, code: str, message: str, channel: Channel | None = None, market: int = 0
    ) -> None:
        self.send(encode(ErrorMessage(code, message, channel=channel, market=market)))


class TradingConnection(StreamConnection):
    """A connection to `/v1/stream`, which also takes orders."""

    def __init__(self, hub: Hub, handshake: Handshake) -> None:
        """Serve whom the handshake names."""
        super().__init__(hub, handshake.identified, handshake.peer)
        self._handshake = handshake
        self._trader: Trader | None = None
        self._answers: list[bytes] = []

    def send_soon(self, message: bytes) -> None:
        """Send a message with the others of this step of the loop, in one system call."""
        if not self._answers:
            asyncio.get_running_loop().call_soon(self._flush)
        self._answers.append(text_frame(message))

    def ping(self) -> None:
        """Ask for a sign of life."""
        if self._transport is not None:
            self._transport.send_ping()

    def close(self, code: WSCloseCode, reason: str = "") -> None:
        """Send the answers that wait, and a close frame."""
        self._flush()
        super().close(code, reason)
        if self._trader is not None:
            self._trader.note_disconnect()

    def close_as_silent(self) -> None:
        """Close, because the client has answered no ping."""
        self._end(Problem(408, "client_silent", "no ping was answered: your orders are cancelled"))

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        super().on_ws_disconnected(transport)
        if self._trader is not None:
            self._trader.note_disconnect()

    def _take(self, message: bytes) -> None:
        command = read_command(message)
        if command is None:
            super()._take(message)
            return
        if self._trader is None:
            self._trader = Trader(self._hub.trading, self._handshake, self)
        self._trader.take(command)

    def _flush(self) -> None:
        answers, self._answers = self._answers, []
        if answers:
            self.write(b"".join(answers))


def _abort(transport: WSTransport) -> None:
    transport.underlying_transport.abort()


def headers_of(request: WSUpgradeRequest) -> Mapping[bytes, bytes]:
    """Return the headers of an upgrade in the form that ASGI has."""
    return {
        name.lower().encode("latin-1"): value.encode("latin-1")
        for name, value in request.headers.items()
    }
