"""Orders and quotes that have come together. Each behaves as if it had come alone.

They share the work of a request: one task, one check of the caller, and one write to the exchange.
Each is remembered under its own idempotency key, as a request of `POST /v1/orders` or `/v1/quotes`.
So its sender can repeat it there, whatever has become of the others.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from copy import copy
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import ClientError, RejectedError, Reply
from quorumbook.client.commands.command_sender import Write
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.cluster.services.web.api.serving.operations import Call, Quota
from quorumbook.cluster.services.web.api.trading import placing, quotes
from quorumbook.cluster.services.web.api.trading.acting import act, note_failure, note_rejection
from quorumbook.cluster.services.web.api.trading.edited_texts import read_texts
from quorumbook.cluster.services.web.api.trading.heartbeat_orders import (
    require_deadline,
    under_heartbeats,
)
from quorumbook.cluster.services.web.exchange.venue.delay_ends import StillWaitingError
from quorumbook.cluster.services.web.exchange.venue.ordered_turns import TOO_FAST, OrderedTurn
from quorumbook.cluster.services.web.transport.fairness.command_queue import WAIT_SECONDS
from quorumbook.cluster.services.web.transport.http.problems import (
    REFUSED,
    UNKNOWN,
    Problem,
    problem_of,
)
from quorumbook.cluster.services.web.users.retries import (
    EarlierOrders,
    StillRunningError,
    order_id_for_key,
    request_of,
)
from quorumbook.cluster.services.web.views.meaning import OrderTerms
from quorumbook.cluster.services.web.views.order_views import OrderRequest, Placed, with_uuid
from quorumbook.cluster.services.web.views.quote_views import QuoteRequest
from quorumbook.node.domain.terms import MAY_WAIT, POST_ONLY
from quorumbook.node.protocol.command_frames import CommandFrames

STILL_RUNNING: Final = "still_running"
_AT_ONCE: Final = 0.0
"""A time of the monotonic clock that has passed."""
_FAILURES: Final = (Problem, ClientError, StillWaitingError, StillRunningError)
_encode: Final = msgspec.json.Encoder().encode


class Delayed(NamedTuple):
    """The exchange has the order, which waits for a taker delay."""

    is_repeated: bool
    answer: Callable[[], Awaitable[bytes]]
    """Waits for the result. Raises ClientError, Problem."""


class Part:
    """One order or quote of a batch."""

    __slots__ = ("at", "body", "is_begun", "key", "orders", "outcome", "own_ids", "reply", "write")
    orders: list[OrderTerms]
    own_ids: list[bool]
    """For each order, whether the client has chosen its client order ID."""
    write: Write
    reply: asyncio.Future[Reply]

    def __init__(self, at: int, key: str, body: OrderRequest | QuoteRequest) -> None:
        """`at` is its position in the batch, and `key` its idempotency key."""
        self.at, self.key, self.body = at, key, body
        self.is_begun = False
        """Whether repeats with its key wait for its outcome."""
        self.outcome: bytes | Delayed | Problem | None = None

    def answer(self, placed: list[Placed]) -> bytes:
        """Return the JSON that REST would answer."""
        if isinstance(self.body, QuoteRequest):
            return _encode(self.body.answer(placed))
        return _encode(with_uuid(placed[0], self.body.client_order_id))


class OrderBatch:
    """Gives each part its outcome. The request itself has counted as the first one's write."""

    _earlier: EarlierOrders

    def __init__(self, call: Call, parts: list[Part]) -> None:
        """Act for the caller of `call`."""
        self._call, self._parts, self._account = call, parts, call.account
        self._retries = call.services.retries
        self._share = call.services.shares.of_account(call.account)
        self._turn = call.turn if isinstance(call.turn, OrderedTurn) else None
        self._looks_up = self._turn is not None and self._turn.looks_up
        self._limit = call.services.rates.limit_of(self._share)

    async def run(self) -> None:
        """Check and send the parts. Raises ClientError or Problem if none can be checked."""
        call, parts = self._call, self._parts
        try:
            if self._looks_up:
                await self._wait_for_log()
            alone = (one.body for one in parts if isinstance(one.body, OrderRequest))
            if markets := [one.market for one in alone if one.last_edit is not None]:
                await read_texts(call.services, markets)
            self._earlier = await self._retries.earlier_orders(self._account, may_repeat=True)
            self._earlier.answer_by = _AT_ONCE
            for part in parts:
                try:
                    await self._check(part)
                except _FAILURES as error:
                    self._fail(part, error)
            await self._require_deadline()
            await self._send()
        except BaseException as error:
            for part in parts:
                if part.is_begun:
                    self._retries.end_part((self._account, part.key), error, "")
            raise

    async def _wait_for_log(self) -> None:
        """Return when all is executed that a node had before. A read would skip the newest."""
        exchange = self._call.services.exchange
        with suppress(RejectedError):
            await exchange.trade(lambda: exchange.client.orders.sender.execute(_nothing))

    async def _check(self, part: Part) -> None:
        """Read a part, and answer it if it is a retry or a look-up."""
        call, body, key, account = self._call, part.body, part.key, self._account
        size = len(body.orders) if isinstance(body, QuoteRequest) else 1
        if self._turn is not None and not self._looks_up:
            if refusal := self._turn.refusal(part.at):
                raise refusal
            if self._limit is not None:
                call.services.rates.pace(self._limit, size)
        if writes := size - (not part.at):
            self._share.take(Quota.WRITES, writes)
        path = "/v1/quotes" if isinstance(body, QuoteRequest) else "/v1/orders"
        request = request_of("POST", path, {"body": body})
        part.outcome = self._retries.begin_part((account, key), request, call.signature)
        if part.outcome is not None:
            return
        part.is_begun = True
        asked = body.requests() if isinstance(body, QuoteRequest) else [body]
        orders = [one.read(order_id_for_key(account, key, at)) for at, one in enumerate(asked)]
        part.orders = [under_heartbeats(call, one) for one in orders] if body.heartbeat else orders
        part.own_ids = [bool(one.client_order_id) for one in asked]
        if placed := await self._earlier_answers(part):
            self._end(part, part.answer(placed))
        elif isinstance(body, QuoteRequest):
            part.write = quotes.write_quote(account, part.orders, body.replaced())
        else:
            part.write = _write_order(account, part.orders[0])

    async def _earlier_answers(self, part: Part) -> list[Placed]:
        call, earlier, orders = self._call, self._earlier, part.orders
        if self._looks_up:
            found = [
                await earlier.answer_before_refusal(order, is_own_id=is_own_id)
                for order, is_own_id in zip(orders, part.own_ids, strict=True)
            ]
            if placed := quotes.one_quote(found):
                return placed
            raise Problem(409, "not_executed", "the exchange has not executed this", status=REFUSED)
        if isinstance(part.body, QuoteRequest):
            return await quotes.answers_without_sending(call, earlier, orders, part.own_ids)
        before = await placing.answer_without_sending(
            call, earlier, orders[0], part.body.last_edit, is_own_id=part.own_ids[0]
        )
        return [before] if before else []

    async def _require_deadline(self) -> None:
        call = self._call
        parts = [one for one in self._parts if one.outcome is None and one.body.heartbeat]
        call.needs_deadline = bool(parts)
        if parts:
            try:
                await require_deadline(call)
            except (Problem, ClientError) as error:  # The other orders need none.
                call.needs_deadline = False
                for part in parts:
                    self._fail(part, error)

    async def _send(self) -> None:
        parts = [one for one in self._parts if one.outcome is None]
        if not parts:
            return
        if self._call.unsent is not None:
            self._call.unsent.parts += 1  # Other connections' cancels wait for the last part.
        try:
            count = sum(len(one.orders) for one in parts)
            await act(self._call, partial(self._write, parts), "", count)
        except (Problem, ClientError) as error:
            for part in parts:
                self._fail(part, error)
        for part in parts:
            if part.outcome is None:
                try:
                    await self._take_reply(part)
                except _FAILURES as error:
                    self._fail(part, error)

    async def _write(self, parts: list[Part], entry: OrderEntry) -> None:
        """Send the parts, and return when each has its reply."""
        turn, unsent, session = self._turn, self._call.unsent, entry.sender.session
        is_careful = turn is not None and turn.line.is_careful
        for part in parts:
            try:
                if not session.has_room:  # In the session's memory, it could outlast `not_after`.
                    await session.wait_for_room(WAIT_SECONDS)
                if refusal := (unsent and unsent.refusal) or (turn and turn.refusal(part.at)):
                    self._fail(part, refusal.copy())
                    continue
                part.reply = placing.submit(entry, part.write)
            except (Problem, ClientError) as error:
                self._fail(part, error)
                continue
            for order in part.orders:
                self._earlier.note_sent(order)
            if is_careful:
                await self._wait_for_reply(part)
        if unsent is not None:
            self._call.services.unsent_orders.remove(unsent)
        if turn is not None:
            turn.leave()
        for part in parts:
            if part.outcome is None and (not part.reply.done() or part.reply.exception()):
                await self._wait_for_reply(part)

    async def _wait_for_reply(self, part: Part) -> None:
        """Bar later commands as soon as the exchange has refused this one."""
        try:
            await part.reply
        except ClientError as error:
            if self._turn is not None:
                self._turn.note_problem(problem := problem_of(error), part.at)
                if problem.code in TOO_FAST:
                    self._turn.line.become_careful()

    async def _take_reply(self, part: Part) -> None:
        call, earlier, order = self._call, self._earlier, part.orders[0]
        is_quote, noted = isinstance(part.body, QuoteRequest), placing.note_order(call, order)
        reply: Reply | RejectedError
        try:
            reply = part.reply.result()
        except RejectedError as error:
            if self._turn is not None:
                self._turn.check_rejection()
            note_rejection(call, "quote" if is_quote else order, error.code)
            reply = error
        else:
            noted.order_id = reply.result
        if is_quote:
            self._end(part, part.answer(await quotes.answers_to_quote(earlier, part.orders, reply)))
        elif isinstance(reply, Reply) and reply.is_waiting:
            earlier.note_placed(reply.result, order)
            self._delay(part, partial(self._after_delay, part, reply), is_repeated=False)
        else:
            self._end(part, part.answer([await placing.answer_to(earlier, order, reply)]))

    async def _after_delay(self, part: Part, reply: Reply) -> bytes:
        earlier = copy(self._earlier)
        earlier.answer_by = None
        placed = await placing.answer_after_delay(self._call, earlier, part.orders[0], reply)
        return part.answer([placed])

    async def _after_earlier_delay(self, part: Part) -> bytes:
        call = replace(self._call, turn=None, unsent=None, needs_deadline=False)
        order, is_own_id = part.orders[0], part.own_ids[0]
        placed = await placing.place_order(call, order, may_repeat=True, is_own_id=is_own_id)
        return part.answer([placed])

    def _delay(
        self, part: Part, answer: Callable[[], Awaitable[bytes]], *, is_repeated: bool
    ) -> None:
        # That is not kept, so a retry finds the order in the account's events.
        self._remember(part, _unknown("outcome_unknown", "the order waits for its taker delay"))
        part.outcome = Delayed(is_repeated, answer)

    def _end(self, part: Part, answer: bytes) -> None:
        self._remember(part, answer)
        part.outcome = answer

    def _fail(self, part: Part, error: Exception) -> None:
        if isinstance(error, StillWaitingError) and isinstance(part.body, OrderRequest):
            self._delay(part, partial(self._after_earlier_delay, part), is_repeated=True)
            return
        if isinstance(error, Problem | ClientError):
            problem = error if isinstance(error, Problem) else problem_of(error)
            note_failure(self._call, problem)
        else:
            error = problem = _unknown(STILL_RUNNING, "an earlier attempt has no result yet")
        self._remember(part, error)
        part.outcome = problem
        if self._turn is not None:
            self._turn.note_problem(problem, part.at)

    def _remember(self, part: Part, outcome: bytes | BaseException) -> None:
        if part.is_begun:
            part.is_begun = False
            self._retries.end_part((self._account, part.key), outcome, self._call.signature)


def _unknown(code: str, reason: str) -> Problem:
    return Problem(504, code, f"{reason}: ask again", status=UNKNOWN)


def _nothing(frames: CommandFrames) -> None:
    frames.cancel(0, 0, 0, 0)


def _write_order(account: int, one: OrderTerms) -> Write:
    """Return what writes an order that may wait. Sent twice instead, it would lose its place."""
    flags = one.flags if one.time_in_force == POST_ONLY else one.flags | MAY_WAIT
    terms = (
        one.market,
        one.client_order_id or 0,
        one.price,
        one.intent,
        one.time_in_force,
        one.lots,
    )
    more = (one.expiry_ns, 0, one.self_trade, flags, one.spend, one.group)
    return lambda frames: frames.place_with_terms(account, *terms, *more)
