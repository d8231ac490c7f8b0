"""One WebSocket connection."""

import asyncio
from collections.abc import Callable, Coroutine, Mapping
from typing import Any, Final

import msgspec
from picows import WSCloseCode, WSFrame, WSListener, WSMsgType, WSTransport, WSUpgradeRequest

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.serving.operations import Access, Caller
from quorumbook.cluster.services.web.api.stream.account_channel import AccountChannel
from quorumbook.cluster.services.web.api.stream.batches import Names
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.api.stream.messages import (
    Channel,
    ErrorMessage,
    Request,
    encode,
)
from quorumbook.cluster.services.web.api.stream.outbox import Outbox
from quorumbook.cluster.services.web.transport.fairness.long_work import next_turn
from quorumbook.cluster.services.web.transport.fairness.metering import (
    BYTE_SECONDS,
    FRAME_SECONDS,
    MESSAGE_SECONDS,
    WRITE_SECONDS,
    Meter,
)
from quorumbook.cluster.services.web.transport.fairness.shares import Quota
from quorumbook.cluster.services.web.transport.http.fragments import (
    Fragments,
    FrameError,
    text_frame,
)
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem, problem_of
from quorumbook.cluster.services.web.transport.websocket_upgrade import WebSocketProtocol
from quorumbook.config.clocks import thread_time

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
_CHANNELS_AN_ACCOUNT: Final = 100
"""What an account's channel counts as in the owner's quota: each update queries the exchange."""
_UNSENT_BYTES_MAX: Final = 1 << 16
"""With more, messages are written without waiting for a turn."""
_decode: Final = JsonDecoder(Request).decode


class StreamConnection(WSListener):
    """What one client follows."""

    _socket: WebSocketProtocol

    def __init__(self, hub: Hub, caller: asyncio.Task[Caller], peer: str) -> None:
        """`caller` finds out who that is."""
        self._hub = hub
        self._caller = caller
        self._peer = peer
        self._reads: Final = hub.services.shares.bucket_of_socket()
        share = hub.services.shares.of_address(peer)
        self._meter: Final = Meter(share, share.streams)
        """Of its subscriptions. It names the address, and the owner once that is known."""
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
        self._unsent: list[bytes] = []
        self._unsent_bytes = 0
        self._is_in_debt = False
        self._has_public_news = False
        self.is_slow = False
        """Whether public topics skip it: it does not read, or its client has used up its share."""
        self.was_heard = False
        """Set by every frame."""

    # For topics and channels.

    def send(self, message: bytes) -> None:
        """Send a message in this socket's next turn, unless the client is gone."""
        if not self._unsent:
            self._hub.outbox.add(self._meter.share, self._write_unsent)
        self._unsent.append(message)
        self._unsent_bytes += len(message)
        if self._unsent_bytes > _UNSENT_BYTES_MAX:
            self._write_unsent()

    def write(self, frame: bytes) -> None:
        """Send whole frames now, after the messages that wait, unless the client is gone."""
        seconds = WRITE_SECONDS
        if self._unsent:
            messages, self._unsent, self._unsent_bytes = self._unsent, [], 0
            frame = b"".join([*map(text_frame, messages), frame])
            seconds += len(messages) * MESSAGE_SECONDS
        if self._transport is None:
            return
        transport, share = self._transport.underlying_transport, self._meter.processor
        if not transport.is_closing():
            transport.write(frame)
        if share.charge_background(seconds + len(frame) * BYTE_SECONDS) and not self._is_in_debt:
            self._is_in_debt = self.is_slow = True
            share.call_in_turn(Outbox, self._end_debt)

    def _write_unsent(self) -> None:
        if self._unsent:
            self.write(b"")

    def _end_debt(self) -> None:
        self._is_in_debt = False
        self._catch_up()

    def _catch_up(self) -> None:
        """Send the newest state of what has changed while public topics skipped this client."""
        self.is_slow = self._is_in_debt or not self._writable.is_set()
        began = thread_time()
        for name, topic in list(self._public.items()):
            if self.is_slow:
                break
            topic.catch_up(self)
            self._public[name] = self._public.pop(name)  # The others come first next time.
        self._meter.processor.charge_background(thread_time() - began)

    async def writable(self) -> None:
        """Return when the client has read most of what was sent, and has processor time left."""
        await self._writable.wait()
        await next_turn()

    def announce_shutdown(self) -> None:
        """Tell the client that the server ends."""
        self.close(WSCloseCode.SERVICE_RESTART)

    def end_unless_member(self) -> None:
        """End what somebody has subscribed to before a ban, or before the exchange was closed."""
        caller, privacy = self._caller, self._hub.services.privacy
        is_known = caller.done() and not caller.cancelled() and caller.exception() is None
        if self._has_public_news and not (is_known and privacy.is_member(caller.result())):
            self._end(privacy.refusal())

    def close(self, code: WSCloseCode, reason: str = "") -> None:
        """Send a close frame and nothing after it. `reason` has up to 123 bytes."""
        self._write_unsent()
        transport, self._transport = self._transport, None
        if transport is not None:
            transport.send_close(code, reason.encode())
            # Closing the socket while the client sends would reset it, and the frame could be lost.
            asyncio.get_running_loop().call_later(_CLOSE_SECONDS, _abort, transport)

    # What picows calls.

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin."""
        socket = transport.underlying_transport.get_protocol()
        assert isinstance(socket, WebSocketProtocol)
        self._transport, self._socket = transport, socket
        if (share := socket.slot.share) is not None:  # It may be a backend's.
            self._meter.share, self._meter.processor = share, share.streams
        self._hub.connections.add(self)
        self._caller.add_done_callback(self._identified)

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        del transport
        self._transport = None
        self._meter.is_open = False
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
        if message is None:
            self._charge_frame()
        if frame.msg_type == WSMsgType.PING:
            self._write_unsent()
            transport.send_pong(frame.get_payload_as_bytes())
        elif message is None and frame.msg_type == WSMsgType.CLOSE:
            is_valid = int.from_bytes(frame.get_payload_as_bytes()[:2]) <= _CLOSE_CODE_MAX
            self.close(WSCloseCode.OK if is_valid else WSCloseCode.PROTOCOL_ERROR)
            transport.disconnect()
        elif message is None or self._transport is None:
            return
        elif message.is_text:
            self._take_text(message.content)
        else:
            self._charge_frame()
            self._refuse("json_invalid", "messages are JSON in text frames")

    def pause_writing(self) -> None:
        """Note that the client reads too slowly: public topics skip it from now on."""
        self.is_slow = True
        self._writable.clear()
        self._socket.input.pause_reading()  # Else answers to its requests and pings would pile up.
        self._too_slow = asyncio.get_running_loop().call_later(SLOW_SECONDS_MAX, self._give_up)

    def resume_writing(self) -> None:
        """Send the newest state of what has changed meanwhile."""
        if self._too_slow is not None:
            self._too_slow.cancel()
        self._writable.set()
        self._socket.input.resume_reading()
        self._catch_up()

    def _identified(self, task: asyncio.Task[Caller]) -> None:
        if not task.cancelled() and task.exception() is None:
            self._end_with(task.result())

    def _end_with(self, caller: Caller) -> None:
        """Count this connection towards the caller's owner, and end it with the key or login."""
        if self._transport is None or caller.access is Access.PUBLIC:
            return
        services = self._hub.services
        share = services.shares.of_account(caller.account) if caller.account else self._meter.share
        try:
            services.connections.assign(self._socket.slot, share, is_websocket=True)
        except Problem as problem:
            self._report(problem)
            self.close(WSCloseCode.TRY_AGAIN_LATER, problem.code)
            return
        self._meter.share, self._meter.processor = share, share.streams
        self._stop_watching()
        self._stop_watching = services.logins.streams.watch(caller, self._end)

    def _charge_frame(self) -> None:
        self._meter.share.processor.charge(FRAME_SECONDS)

    def _count_reads(self, count: float) -> None:
        """Raise Problem if this connection sends too many requests."""
        self._hub.services.shares.take(Quota.READS, self._reads, count)

    def _count_channels(self, *, more: int = 0, watched: int | None = None) -> None:
        """Note how many channels it follows. Raises Problem beyond its client's quota."""
        if watched is None:
            watched = len(self._hub.batches.names_of.get(self, ()))
        account = 0 if self._account is None else _CHANNELS_AN_ACCOUNT
        count = len(self._public) + watched + account + more
        self._hub.services.connections.follow(self._socket.slot, count)

    def _start_task(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        return asyncio.create_task(self._meter.run(work))

    def _end(self, problem: Problem) -> None:
        self._refuse(problem.code, problem.message)
        self.close(WSCloseCode.POLICY_VIOLATION, problem.code)

    def _give_up(self) -> None:
        if self._transport is not None:
            self._transport.disconnect(graceful=False)

    def _take_text(self, message: bytes) -> None:
        self._take(message)

    def _take(self, message: bytes) -> None:
        self._charge_frame()
        try:
            request = _decode(message)
        except msgspec.DecodeError as error:
            self._refuse("request_invalid", str(error))
            return
        try:
            self._count_reads(_REQUEST_COST)
            self._obey(request)
        except Problem as problem:
            self._report(problem, request.channel, request.market)

    def _obey(self, request: Request) -> None:
        if request.changes_only and (request.op, request.channel) != ("subscribe", "account"):
            raise Problem(422, "request_invalid", "only the channel `account` has `changes_only`")
        if request.op == "watch":
            self._watch(request)
            return
        if request.tickers or request.book or request.trades:
            raise Problem(422, "request_invalid", "only `watch` takes lists of markets")
        if request.op == "ping":
            self.send(_PONG)
            return
        if request.channel is None:
            message = "name a channel: tickers, book, trades, live_prices, scores or account"
            raise Problem(422, "request_invalid", message)
        name = (request.channel, 0 if request.channel == "account" else request.market)
        if request.op == "subscribe" and name == ("tickers", 0):
            services = self._hub.services
            cost = min(
                len(services.markets.tickers) // _TICKERS_A_READ, services.settings.rates.reads
            )
            self._count_reads(cost)
        earlier = self._subscribing.pop(name, None)
        if earlier is not None:
            earlier.cancel()  # The last request about a channel counts.
        if request.op == "unsubscribe":
            self._unsubscribe(*name)
            return
        task = self._subscribing[name] = self._start_task(self._subscribe(request, request.channel))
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
        names = frozenset((channel, one) for channel, some in lists.items() for one in set(some))
        if len(names) > CHANNELS_MAX:
            raise Problem(422, "too_many_channels", f"a connection watches up to {CHANNELS_MAX}")
        new = names.difference(self._hub.batches.names_of.get(self, ()))
        self._count_reads(_REQUEST_COST * len(new))
        if self._watching is not None:
            self._watching.cancel()  # The last request counts.
        self._watching = self._start_task(self._begin_watching(names))

    async def _begin_watching(self, names: Names) -> None:
        markets, wanted = self._hub.services.markets, {market for _, market in names}
        try:
            await self._meter.turn(StreamConnection)
            await self._check_member()
            if missing := [one for one in wanted if one not in markets.tickers]:
                await markets.load_markets(missing)
            self._count_channels(watched=len(names))
        except (Problem, ClientError) as error:
            self._report(error)
            return
        unknown = {one for one in missing if one not in markets.markets}
        wrong = {one for one in names if one[1] in unknown}
        for name in sorted(wrong):
            self._refuse("not_found", "there is no such market", *name)
        self._hub.batches.watch(self, names - wrong)

    def _forget(self, name: tuple[Channel, int], task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        if self._subscribing.get(name) is task:
            del self._subscribing[name]

    async def _subscribe(self, request: Request, channel: Channel) -> None:
        try:
            await self._meter.turn(StreamConnection)
            if channel == "account":
                await self._follow_account(request)
            else:
                await self._check_member()
                await self._follow(channel, request.market)
        except (Problem, ClientError) as error:
            self._report(error, channel, request.market)

    async def _check_member(self) -> None:
        """Raise Problem or ClientError unless this client may read what is otherwise public."""
        privacy = self._hub.services.privacy
        if await privacy.is_closed() and not privacy.is_member(await asyncio.shield(self._caller)):
            raise privacy.refusal()
        self._has_public_news = True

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
        self._count_channels(more=before is None)
        self._public[channel, market] = topic
        topic.add(self)  # Also when it is followed already: then it gets the state again.
        if before is not None and before is not topic:
            before.remove(self)

    async def _follow_account(self, request: Request) -> None:
        caller = await asyncio.shield(self._caller)
        if caller.access is Access.PUBLIC:
            raise Problem(401, "login_required", "log in before you connect, or use an API key")
        if not caller.account:
            raise Problem(409, "account_missing", "this wallet has no account yet")
        channel = AccountChannel(
            self._hub.services,
            caller.account,
            self,
            has_budget=caller.slot > 0,
            changes_only=request.changes_only,
        )
        self._run_account(channel, request.after)

    def _run_account(self, channel: AccountChannel, after: int | None) -> None:
        """Replace the connection's account channel. Raises Problem beyond the owner's quota."""
        if self._account is None:
            self._count_channels(more=_CHANNELS_AN_ACCOUNT)
        else:
            self._account.cancel()
        self._account = self._start_task(channel.run(after))
        self._account.add_done_callback(self._account_ended)

    def _account_ended(self, task: asyncio.Task[None]) -> None:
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
        self._count_channels()

    def _report(
        self, error: Problem | ClientError, channel: Channel | None = None, market: int = 0
    ) -> None:
        problem = error if isinstance(error, Problem) else problem_of(error)
        self._refuse(problem.code, problem.message, channel, market, problem.retry_after_ms)

    def _refuse(
        self,
        code: str,
        message: str,
        channel: Channel | None = None,
        market: int = 0,
        wait_ms: int = 0,
    ) -> None:
        said = ErrorMessage(code, message, channel=channel, market=market, retry_after_ms=wait_ms)
        self.send(encode(said))


def _abort(transport: WSTransport) -> None:
    transport.underlying_transport.abort()


def headers_of(request: WSUpgradeRequest) -> Mapping[bytes, bytes]:
    """Return the headers of an upgrade in the form that ASGI has."""
    return {
        name.lower().encode("latin-1"): value.encode("latin-1")
        for name, value in request.headers.items()
    }
