"""Orders over a WebSocket. Each command runs through the endpoint of its operation in REST."""

import asyncio
from collections.abc import Coroutine, Mapping
from contextlib import suppress
from http import HTTPStatus
from typing import Any, Final

from quorumbook.cluster.services.web.api.routes import order_groups, orders, quoting
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint, read_idempotency_key
from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.api.stream.cancel_on_disconnect import CancelOnDisconnect, Peer
from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.api.stream.messages import encode
from quorumbook.cluster.services.web.api.stream.order_messages import (
    OPS,
    Command,
    RequestId,
    StreamCancel,
    StreamCancelAll,
    StreamCancelOnDisconnect,
    StreamPlace,
    StreamQuote,
    StreamTriggerGroup,
    Unreadable,
)
from quorumbook.cluster.services.web.exchange.venue.ordered_turns import Lifetimes
from quorumbook.cluster.services.web.exchange.venue.turns import Turn, Turns
from quorumbook.cluster.services.web.transport.fairness.metering import FRAME_SECONDS, Meter
from quorumbook.cluster.services.web.transport.fairness.shares import Share
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.transport.tracing import RequestSpan

IN_FLIGHT_MAX: Final = 500
"""Commands of one connection without an answer. Cancels are taken up to twice as many."""
CANCELS: Final = (StreamCancel, StreamCancelAll, StreamTriggerGroup, StreamCancelOnDisconnect)
_PATH: Final = "/v1/stream:"
_PATHS: Final = {kind: _PATH + op for kind, op in OPS.items()}
"""For the metrics."""
_ANSWER: Final = b'{"type":"answer","id":%b,"data":%b}'


class Trading:
    """What the connections of a process share."""

    def __init__(self, services: Services) -> None:
        """Prepare the endpoints."""
        self.services: Final = services
        self.endpoints: Final[dict[object, Endpoint]] = {
            one.handler: Endpoint(one, services)
            for routes in (orders, quoting, order_groups)
            for one in routes.operations.all
        }
        self.lifetimes: Final = Lifetimes(services.exchange.client.session)
        self.tasks: Final[dict[Turn, asyncio.Task[None]]] = {}
        """Of commands, and of cancels after a disconnect. They outlive their connection."""
        self.is_stopping = False

    def problem_for(self, error: BaseException) -> Problem:
        """Return what an error outside any one command means for the client."""
        assert isinstance(error, Exception)
        return self.endpoints[orders.create_order].problem_for(error)

    async def finish(self, seconds: float) -> None:
        """Refuse new orders, and wait up to `seconds` for what runs."""
        self.is_stopping = True
        if self.tasks:
            await asyncio.wait(self.tasks.values(), timeout=seconds)


class Trader:
    """Runs the commands of one connection at the same time, and sends them on in their order."""

    def __init__(self, trading: Trading, handshake: Handshake, peer: Peer) -> None:
        """Answer to `peer`."""
        self._trading = trading
        self._services = trading.services
        self._handshake = handshake
        self._peer = peer
        self._loop = asyncio.get_running_loop()
        self._turns: Turns = Turns()
        self._running: set[Turn] = set()
        self._in_flight = 0
        self._on_disconnect: CancelOnDisconnect | None = None
        self._is_gone = False

    def take(self, command: Command | Unreadable, share: Share) -> None:
        """Start a command, or refuse it. `share` is that of the connection's client."""
        if isinstance(command, Unreadable):
            self._refuse_unreadable(command, share)
        elif (problem := self._overload(command)) is not None:
            self._refuse(command, problem)
        else:
            turn, meter = Turn(self._turns), Meter(share)
            self._start(turn, meter, self._run(command, turn, meter))

    def note_disconnect(self) -> None:
        """Cancel the connection's orders if that was asked for. Commands that have come go on."""
        if not self._is_gone:
            self._is_gone = True
            turn = Turn(self._turns)
            self._trading.tasks[turn] = self._loop.create_task(self._clean_up(turn))

    def _overload(self, command: Command) -> Problem | None:
        is_cancel = isinstance(command, CANCELS)
        if self._trading.is_stopping and not is_cancel:
            return refused("server_stopping", "this server process stops: connect again")
        if self._in_flight < IN_FLIGHT_MAX * (2 if is_cancel else 1):
            return None
        message = f"wait for answers: a connection has up to {IN_FLIGHT_MAX} commands in flight"
        return refused("too_many_in_flight", message, http_status=429)

    def _start(
        self, turn: Turn, meter: Meter, work: Coroutine[Any, Any, None], commands: int = 1
    ) -> None:
        self._running.add(turn)
        self._in_flight += commands
        # Without a name, the task would format one.
        self._trading.tasks[turn] = asyncio.Task(meter.run(work), loop=self._loop, name="command")

    def _end(self, turn: Turn, meter: Meter, call: Call | None, commands: int = 1) -> None:
        meter.is_open = False
        if call is not None and call.unsent is not None:
            self._services.unsent_orders.remove(call.unsent)
        turn.leave()
        self._running.remove(turn)
        self._in_flight -= commands
        del self._trading.tasks[turn]

    async def _admit(
        self, command: Command, turn: Turn, meter: Meter, span: RequestSpan
    ) -> tuple[Endpoint, Call, Mapping[str, Any]]:
        """Return a command as a request of REST. Raises Problem, ClientError."""
        services, handshake = self._services, self._handshake
        caller = handshake.known_trader() or await handshake.trader()
        services.charge_to(caller, meter)
        handler, parameters, arguments = command.as_rest()
        endpoint, headers = self._trading.endpoints[handler], command.headers(handshake.headers)
        span.method, span.route = endpoint.operation.method, endpoint.operation.path
        span.account = caller.account
        endpoint.admit(caller, headers, meter.share)
        given = command.idempotency_key
        key = "" if given is None else read_idempotency_key(given.encode())
        peer, hop = handshake.peer, handshake.hop
        call = Call(services, caller, parameters, key, peer, headers, [], "", hop, turn)
        call.unsent = endpoint.note_arrival(caller, self)
        call.socket, call.span, meter.weight = self, span, endpoint.operation.weight
        return endpoint, call, arguments

    async def _run(self, command: Command, turn: Turn, meter: Meter) -> None:
        endpoint, call = self._trading.endpoints[orders.create_order], None
        span, status = endpoint.begin_span(meter), 200
        try:
            endpoint, call, arguments = await self._admit(command, turn, meter, span)
            content = await self._execute(command, endpoint, call, arguments)
        except Exception as error:  # noqa: BLE001 - every command gets an answer
            problem = self._problem_of(error, endpoint, meter, span)
            status = problem.http_status
            self._note_failure(turn, problem)
            self._refuse(command, problem)
        else:
            if self._on_disconnect is not None and isinstance(command, StreamPlace):
                self._on_disconnect.note_placed(turn, command.order, content)
            elif self._on_disconnect is not None and isinstance(command, StreamQuote):
                self._on_disconnect.note_quoted(turn, content)
            self._answer(command, content)
        finally:
            self._end(turn, meter, call)
        self._services.tracer.end(span, meter, status)

    async def _execute(
        self, command: Command, endpoint: Endpoint, call: Call, arguments: Mapping[str, Any]
    ) -> bytes:
        assert call.turn is not None
        if type(command) is StreamCancelOnDisconnect:
            return await self._set_timeout(call, call.turn, command.timeout_ms)
        content = await endpoint.run(call, arguments)
        if not call.turn.sent:  # A retry. An earlier `cancel_on_disconnect` must cover it too.
            with suppress(Problem):
                await call.turn.wait()
        return content

    @staticmethod
    def _problem_of(
        error: Exception, endpoint: Endpoint, meter: Meter, span: RequestSpan
    ) -> Problem:
        problem = endpoint.problem_for(error)
        span.note_problem(problem.code, problem.http_status)
        if problem.http_status == HTTPStatus.UNAUTHORIZED:
            meter.processor.charge(FRAME_SECONDS)
        return problem

    def _note_failure(self, turn: Turn, problem: Problem) -> None:
        if self._on_disconnect is not None:
            self._on_disconnect.note_failure(turn, problem)

    async def _set_timeout(self, call: Call, turn: Turn, timeout_ms: int) -> bytes:
        await turn.wait()
        if timeout_ms:
            if self._on_disconnect is None:
                earlier = {one for one in self._running if one not in self._turns}
                self._on_disconnect = CancelOnDisconnect(call, self._peer, earlier)
            self._on_disconnect.watch(timeout_ms)
        elif self._on_disconnect is not None:
            self._on_disconnect.stop_watching()
            self._on_disconnect = None
        return encode({"status": "accepted", "timeout_ms": timeout_ms})

    async def _clean_up(self, turn: Turn) -> None:
        tasks = self._trading.tasks
        turn.leave()
        try:
            if self._running and self._on_disconnect is not None:
                await self._on_disconnect.cancel_answered()
            if self._running:  # Their answers say which orders there are.
                await asyncio.wait([tasks[one] for one in self._running])
            if self._on_disconnect is not None:
                await self._on_disconnect.cancel_orders()
        finally:
            del tasks[turn]

    def _answer(self, command: Command, content: bytes) -> None:
        self._services.counters.count("WS", _PATHS[type(command)], 200)
        self._send(command.id, content)

    def _refuse(self, command: Command | Unreadable, problem: Problem) -> None:
        path = _PATH + command.op if isinstance(command, Unreadable) else _PATHS[type(command)]
        self._services.counters.requests[path, problem.http_status] += 1
        self._send(command.id, encode(problem.answer()))

    def _refuse_unreadable(self, command: Unreadable, share: Share) -> None:
        share.processor.charge(FRAME_SECONDS)
        self._refuse(command, command.problem)

    def _send(self, name: RequestId | None, content: bytes) -> None:
        self._peer.send_soon(_ANSWER % (encode(name), content))
