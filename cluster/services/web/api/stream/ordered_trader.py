"""Runs the commands of an ordered connection. Adjacent orders and quotes run as a batch."""

from collections.abc import Iterator, Mapping
from typing import Any, Final

from quorumbook.cluster.services.web.api.routes import orders
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint, read_idempotency_key
from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.api.stream.cancel_on_disconnect import Peer
from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.api.stream.messages import encode
from quorumbook.cluster.services.web.api.stream.order_messages import (
    OPS,
    Command,
    RequestId,
    StreamCancel,
    StreamCancelOnDisconnect,
    StreamPlace,
    StreamQuote,
    Unreadable,
)
from quorumbook.cluster.services.web.api.stream.ordered_messages import Commands
from quorumbook.cluster.services.web.api.stream.trading import CANCELS, Trader, Trading
from quorumbook.cluster.services.web.api.trading.order_batch import Delayed, OrderBatch, Part
from quorumbook.cluster.services.web.exchange.venue.ordered_turns import (
    TOO_FAST,
    Effect,
    Line,
    OrderedTurn,
)
from quorumbook.cluster.services.web.exchange.venue.turns import Turn
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.fairness.shares import Share
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.views.order_views import BATCH_MAX, Pending
from quorumbook.config import clocks

_Order = StreamPlace | StreamQuote
_ORDERS: Final = (StreamPlace, StreamQuote)


class OrderedTrader(Trader):
    """The commands of one ordered connection. `ordered_turns` says what keeps their order."""

    def __init__(self, trading: Trading, handshake: Handshake, peer: Peer) -> None:
        """Answer to `peer`."""
        super().__init__(trading, handshake, peer)
        self._line = Line(trading.lifetimes)
        self._turns = self._line.turns
        self._of_orders = trading.endpoints[orders.create_order]

    async def begin(self, name: RequestId) -> None:
        """Answer with the time, by which the client sets `not_after`, once its login is checked."""
        try:
            await self._handshake.trader()
        except Exception as error:  # noqa: BLE001 - every command gets an answer
            self._send(name, encode(self._of_orders.problem_for(error).answer()))
        else:
            self._send(name, encode({"status": "accepted", "time": clocks.time_ns() // 1_000_000}))

    def take_all(self, message: Commands[Command | Unreadable], share: Share) -> None:
        """Start the commands of a message, or refuse them."""
        for run in _runs_of(message.commands):
            first = run if isinstance(run, Command | Unreadable) else run[0]
            if isinstance(first, Unreadable):
                self._refuse_unreadable(first, share)
                continue
            commands, meter = run if isinstance(run, list) else [first], Meter(share)
            terms = (_effect_of(first), len(commands), message.round, message.not_after)
            turn = OrderedTurn(self._line, *terms, looks_up=message.look_up)
            problem = self._overload(first) or (None if turn.looks_up else turn.refusal())
            if problem is not None:
                turn.note_problem(problem)
                turn.leave()
                for command in commands:
                    self._refuse(command, problem)
            elif isinstance(run, list):
                self._start(turn, meter, self._run_batch(run, turn, meter), len(run))
            else:
                self._start(turn, meter, self._run(first, turn, meter))

    async def _execute(
        self, command: Command, endpoint: Endpoint, call: Call, arguments: Mapping[str, Any]
    ) -> bytes:
        del command
        services, turn = self._services, call.turn
        assert isinstance(turn, OrderedTurn)
        share = services.shares.of_account(call.account)
        if turn.effect is Effect.TRADES and not turn.looks_up:
            await turn.wait()
            if (limit := services.rates.limit_of(share)) is not None:
                services.rates.pace(limit, services.rates.amend_cost)
        elif not (turn.looks_up or call.caller.slot or services.owners.requires_signatures):
            services.rates.count(share, services.rates.cancel_cost)  # An approval's are free.
        return await endpoint.run(call, arguments)

    def _note_failure(self, turn: Turn, problem: Problem) -> None:
        assert isinstance(turn, OrderedTurn)
        turn.note_problem(problem)
        if turn.sent and problem.code in TOO_FAST and turn.effect is Effect.TRADES:
            self._line.become_careful()

    async def _run_batch(self, commands: list[_Order], turn: OrderedTurn, meter: Meter) -> None:
        endpoint, call = self._of_orders, None
        span, status = endpoint.begin_span(meter), 200
        parts = [
            Part(
                at,
                one.idempotency_key or "",
                one.order if isinstance(one, StreamPlace) else one.quote,
            )
            for at, one in enumerate(commands)
        ]
        try:
            endpoint, call, _ = await self._admit(commands[0], turn, meter, span)
            await turn.wait()  # Or it could use up a quota that an earlier batch needs.
            await endpoint.start(call, OrderBatch(call, parts).run)
        except Exception as error:  # noqa: BLE001 - every command gets an answer
            problem = self._problem_of(error, endpoint, meter, span)
            status = problem.http_status
            turn.note_problem(problem)
            for part in parts:
                part.outcome = part.outcome or problem
        finally:
            self._end(turn, meter, call, len(commands))
        for command, part in zip(commands, parts, strict=True):
            if isinstance(part.outcome, bytes):
                self._answer(command, part.outcome)
            elif isinstance(part.outcome, Problem):
                self._refuse(command, part.outcome)
            else:
                assert part.outcome is not None
                self._send(command.id, encode(Pending(part.outcome.is_repeated)))
                later, its_meter = Turn(self._turns), Meter(meter.share)
                later.leave()
                work = self._answer_after_delay(command, part.outcome, later, its_meter)
                self._start(later, its_meter, work, 0)
        self._services.tracer.end(span, meter, status)

    async def _answer_after_delay(
        self, command: Command, order: Delayed, turn: Turn, meter: Meter
    ) -> None:
        try:
            self._answer(command, await order.answer())
        except Exception as error:  # noqa: BLE001 - every command gets an answer
            self._refuse(command, self._of_orders.problem_for(error))
        finally:
            self._end(turn, meter, None, 0)


def _runs_of(commands: list[Command | Unreadable]) -> Iterator[list[_Order] | Command | Unreadable]:
    """Yield each command, but adjacent orders and quotes with the same headers as one list.

    A list has up to BATCH_MAX orders, because it enters the queue that all owners share as a whole.
    """
    batch, size = list[_Order](), 0
    for command in map(_checked, commands):
        count = len(command.quote.orders) if isinstance(command, StreamQuote) else 1
        if batch and not (
            isinstance(command, _ORDERS)
            and size + count <= BATCH_MAX
            and _headers(command) == _headers(batch[0])
        ):
            yield batch
            batch, size = [], 0
        if isinstance(command, _ORDERS):
            batch.append(command)
            size += count
        else:
            yield command
    if batch:
        yield batch


def _headers(command: Command) -> tuple[str | None, str | None]:
    return command.csrf_token, command.traceparent


def _checked(command: Command | Unreadable) -> Command | Unreadable:
    """Return a command, or why an ordered connection does not take it."""
    if isinstance(command, StreamCancelOnDisconnect):
        problem = invalid("op", "an ordered connection has no cancel on disconnect: use heartbeats")
        return Unreadable(command.id, OPS[type(command)], problem)
    if isinstance(command, _ORDERS):
        try:
            read_idempotency_key((command.idempotency_key or "").encode())
        except Problem as problem:
            return Unreadable(command.id, OPS[type(command)], problem)
    return command


def _effect_of(command: Command) -> Effect:
    if isinstance(command, StreamCancel) and command.order_id:
        return Effect.CANCELS_KNOWN
    return Effect.CANCELS_ANY if isinstance(command, CANCELS) else Effect.TRADES
