"""Gets a client's orders and cancels to the exchange in the order of the calls, each once.

Commands leave without waiting for answers. After a refusal, the server refuses the rest of that
round too, and the line sends them all again in the next one.

After a lost answer, the line waits until no server can pass the old attempts on any more. It then
asks which of them have run, and repeats only those that no later one has overtaken.

A cancel waits for none of this. It ends the unsent orders that it covers, and passes the others.
"""

import asyncio
from bisect import insort
from collections import deque
from collections.abc import Iterable
from itertools import count
from math import inf
from operator import attrgetter
from typing import Final

import msgspec

from quorumbook.client.web.api_errors import ApiError, Json, closed_error, copy_of, error_of
from quorumbook.client.web.command_socket import MESSAGE_BYTES_MAX, CommandSocket, NoSocketError
from quorumbook.client.web.ordered_calls import Call, Kind, Scope, next_number
from quorumbook.client.web.requests import PAUSE_SECONDS, WebApi
from quorumbook.config import chance

IN_FLIGHT_MAX: Final = 500
"""The server takes no more commands of one connection, apart from as many cancels again."""
LIFETIME_SECONDS: Final = 2.0
"""Of an attempt, beyond the connection's round trip. It covers a usual change of the leader."""
MARGIN_SECONDS: Final = 0.5
"""For a command that the server has passed on at the last moment to reach the leader."""
_LIFETIME_SECONDS_MAX: Final = 8.0
_ANSWER_SECONDS: Final = 20.0
"""A server that takes longer is stuck, even if its heartbeats come. Taker delays do not count."""
_CHECK_SECONDS: Final = 2.0
_STEP_ASIDE: Final = frozenset({"market_not_open", "paused_post_only", "order_waiting"})
"""These refusals concern one market or order, and can last for an hour. They hold nothing up."""
_CANCELS_KEPT: Final = 10_000
_rank_of: Final = attrgetter("rank")
_encode: Final = msgspec.json.Encoder().encode


class OrderedLine:
    """The calls of one client that have not ended. It connects when the first one is ready."""

    def __init__(self, api: WebApi) -> None:
        """Use the address, the key and the patience of `api`."""
        self._api = api
        self._key_prefix, self._key_numbers = chance.new_uuid().hex, count(1)
        self._waiting: deque[Call] = deque()
        """In their order. A cancel stays here as long as later calls must wait for it."""
        self._cancels: dict[int, Call] = {}
        """Those that wait for an attempt."""
        self._in_flight: dict[int, Call] = {}
        self._orders_in_flight = 0
        """How many of those are not cancels."""
        self._delayed: dict[int, Call] = {}
        """The orders in a taker delay. They hold nothing up."""
        self._returned: list[Call] = []
        """The calls, other than cancels, that were refused or have lost their answer."""
        self._aside: list[Call] = []
        """Those that wait for their market. Later calls may overtake them."""
        self._unstarted: set[int] = set()
        """The numbers of calls whose coroutines have not begun."""
        self._cancelled: dict[Scope, tuple[int, int]] = {}
        """The number and the rank of the latest cancel of each scope."""
        self._round = self._last_written = self._last_run = 0
        self._lifetime = LIFETIME_SECONDS
        self._resume_at = self._connect_at = 0.0
        self.in_doubt_until = 0.0
        """An order whose answer was lost may reach the exchange until then."""
        self._socket: CommandSocket | None = None
        self._task: asyncio.Task[None] | None = None
        self._step: asyncio.Handle | None = None
        self._timer: asyncio.TimerHandle | None = None
        self._is_closed = self._is_looking_up = self._must_reconnect = False

    # What the client calls.

    def announce(self) -> int:
        """Return the number of a call that is made now. Any thread may call this."""
        self._unstarted.add(made := next_number())
        return made

    def enter(self, kind: Kind, made: int, scopes: tuple[Scope, ...] = ()) -> Call:
        """Give a call its place, which is the last one if later calls have left already."""
        self._unstarted.discard(made)
        rank = made
        if made < self._last_written:
            rank = self._last_written = next_number()  # Calls that begin after it stay behind it.
        call = Call(kind, made, rank, _now() + self._api.retry_seconds)
        call.scopes = scopes
        if self._waiting and self._waiting[-1].rank > rank:
            insort(self._waiting, call, key=_rank_of)
        else:
            self._waiting.append(call)
        return call

    def leave(self, call: Call) -> None:
        """Note that a caller has returned or was cancelled. Its command is not sent any more."""
        call.has_left = True
        if not call.result.cancel() and not call.result.cancelled():
            call.result.exception()  # A cancel may have ended it while it looked something up.
        self._cancels.pop(call.rank, None)
        if self._waiting:
            self._plan()

    def new_key(self) -> str:
        """Return an idempotency key."""
        return f"{self._key_prefix}-{next(self._key_numbers)}"

    def cover(self, cancel: Call, scope: Scope) -> None:
        """End the earlier calls in a cancel's scope, now or when they would be sent."""
        made, rank = self._cancelled.pop(scope, (0, 0))
        self._cancelled[scope] = max(made, cancel.made), max(rank, cancel.rank)
        if len(self._cancelled) > _CANCELS_KEPT:
            del self._cancelled[next(iter(self._cancelled))]
        for call in (*self._waiting, *self._returned, *self._aside):
            if scope in call.scopes and call.doubt is None:
                self._end_if_covered(call)

    def send(self, call: Call, command: Json, key: str) -> asyncio.Future[Json]:
        """Return the answer to a call's command, after all its attempts. It raises ApiError."""
        call.key, command["id"], command["idempotency_key"] = key, call.rank, key
        if call.is_cancel and call.result.done():  # It is sent a second time.
            call.result = asyncio.get_running_loop().create_future()
        message = _encode(command)
        if self._is_closed:
            self._fail(call, closed_error())
        elif len(message) > MESSAGE_BYTES_MAX:
            self._fail(call, ApiError("rejected", "body_too_large", "the command is too long"))
        elif not self._end_if_covered(call):
            call.message = message
            if call.is_cancel:
                self._cancels[call.rank] = call
            self._plan()
        return call.result

    async def close(self) -> None:
        """End the connection. Each caller learns whether its command may have run."""
        self._is_closed = True
        for handle in (self._step, self._timer):
            if handle is not None:
                handle.cancel()
        if (task := self._task) is not None:
            task.cancel()
            await asyncio.wait([task])
        self._give_up(closed_error())

    # Sending.

    def _plan(self) -> None:
        """Go on at the end of this step of the loop, so that its commands share a message."""
        if self._step is None and not self._is_closed:
            self._step = asyncio.get_running_loop().call_soon(self._go_on)

    def _plan_at(self, time: float) -> None:
        if self._timer is None or time < self._timer.when():
            if self._timer is not None:
                self._timer.cancel()
            self._timer = asyncio.get_running_loop().call_at(time, self._wake)

    def _wake(self) -> None:
        self._timer = None
        self._plan()

    def _go_on(self) -> None:
        self._step, now, socket = None, _now(), self._socket
        self._drop_ended()
        if self._aside:
            self._take_back(now)
        # A task that was made before this step begins after it. One that takes longer is late.
        next_made = min(self._unstarted, default=inf)
        if self._unstarted:
            self._unstarted.clear()
            self._plan()
        if socket is None:
            if self._task is None and self._has_unsent():
                if now < self._connect_at:
                    self._plan_at(self._connect_at)
                else:
                    self._task = asyncio.Task(self._connect(), name="ordered commands")
                    self._task.add_done_callback(self._note_end)
            return
        if self._must_reconnect and not self._in_flight:
            socket.abort()
        if not socket.is_open:
            return
        if self._returned and not self._orders_in_flight:
            self._recover(socket, now)
        self._is_looking_up &= self._orders_in_flight > 0
        is_held = bool(self._returned) or self._is_looking_up or now < self._resume_at
        leaving = [] if is_held else self._next_in_order(next_made)
        if is_held and now < self._resume_at:
            self._plan_at(self._resume_at)
        if self._cancels:
            leaving = sorted([*leaving, *self._due_cancels(now, next_made)], key=_rank_of)
        if leaving:
            self._write(socket, leaving, now, look_up=False)
        elif not (self._waiting or self._in_flight or self._returned):
            self._lifetime = LIFETIME_SECONDS

    def _has_unsent(self) -> bool:
        """Return whether a call needs the connection. A cancel may be on its way over HTTP."""
        unsent = (one for one in self._waiting if not one.is_cancel and not one.result.done())
        return bool(self._returned or self._cancels) or any(one.message for one in unsent)

    def _drop_ended(self) -> None:
        while self._waiting and self._has_ended(self._waiting[0]):
            self._waiting.popleft()

    def _take_back(self, now: float) -> None:
        """Take back the calls whose market has opened, and end those that are overtaken."""
        aside, self._aside = self._aside, []
        for call in aside:
            if call.rank < self._last_run:
                self._fail(call, _overtaken(call))
            elif call.not_before <= now:
                self._returned.append(call)
            elif not call.result.done():
                self._aside.append(call)
                self._plan_at(call.not_before)

    def _has_ended(self, call: Call) -> bool:
        """Return whether later calls may leave, although this one is not taken from the line."""
        if call.kind is Kind.CANCEL_MANY:
            return call.has_left and call.rank not in self._in_flight
        return call.result.done() or (call.is_cancel and bool(call.message))

    def _next_in_order(self, before: float) -> list[Call]:
        """Take the calls from the front of the line that may leave. Cancels leave by themselves."""
        waiting, leaving = self._waiting, list[Call]()
        room = IN_FLIGHT_MAX - len(self._in_flight) - len(self._cancels)
        while waiting:
            call = waiting[0]
            if not self._has_ended(call):
                if call.is_cancel or not call.message or call.rank > before or len(leaving) >= room:
                    break
                leaving.append(call)
            waiting.popleft()
        return leaving

    def _due_cancels(self, now: float, before: float) -> list[Call]:
        due, room = list[Call](), 2 * IN_FLIGHT_MAX - len(self._in_flight)
        for call in self._cancels.values():
            if len(due) >= room:
                break
            if call.not_before > now:
                self._plan_at(call.not_before)
            elif call.rank < before:
                due.append(call)
        for call in due:
            del self._cancels[call.rank]
        return due

    def _write(
        self, socket: CommandSocket, calls: list[Call], now: float, *, look_up: bool
    ) -> None:
        expires_at = now + self._lifetime + socket.round_trip_seconds
        for call in calls:
            call.written_at, call.expires_at, call.is_looking_up = now, expires_at, look_up
            self._in_flight[call.rank] = call
            self._orders_in_flight += not call.is_cancel
        self._last_written = max(self._last_written, calls[-1].rank)
        socket.send([one.message for one in calls], self._round, expires_at, look_up=look_up)

    def _recover(self, socket: CommandSocket, now: float) -> None:
        """Ask about the calls in doubt. Once there are none, begin the next round."""
        self._returned.sort(key=_rank_of)
        if in_doubt := [one for one in self._returned if one.doubt is not None]:
            if now >= self._resume_at:
                self._returned = [one for one in self._returned if one.doubt is None]
                self._write(socket, in_doubt[:IN_FLIGHT_MAX], now, look_up=True)
                self._returned += in_doubt[IN_FLIGHT_MAX:]
                self._is_looking_up = True
            return
        returned, self._returned = self._returned, []
        first = returned[0].refusal
        assert first is not None
        for call in reversed(returned):
            if call.rank < self._last_run:
                self._fail(call, _overtaken(call))
            elif not self._end_if_covered(call):
                insort(self._waiting, call, key=_rank_of)
        self._round += 1
        self._give_up(first, before=max(now, self._resume_at), spares_cancels=True)

    # Answers.

    def _take_answer(self, rank: int, answer: Json) -> None:
        if (call := self._in_flight.pop(rank, None)) is not None:
            self._orders_in_flight -= not call.is_cancel
        elif (call := self._delayed.pop(rank, None)) is None:
            return
        if (error := error_of(answer)) is not None:
            self._take_error(call, error)
        else:
            if not call.is_cancel:
                self._last_run = max(self._last_run, rank)
            if answer.get("status") == "pending":
                call.has_run, self._delayed[rank] = True, call
            elif not call.result.done():
                call.result.set_result(answer)
        if self._waiting or self._returned or self._aside or self._cancels or self._must_reconnect:
            self._plan()

    def _take_error(self, call: Call, error: ApiError) -> None:
        if error.code == "server_stopping":
            self._must_reconnect = True
        elif error.code == "request_too_late":  # The server or the way there is slow.
            slower = 2 * (call.expires_at - call.written_at)
            self._lifetime = min(max(self._lifetime, slower), _LIFETIME_SECONDS_MAX)
        if error.code == "not_executed" and not call.has_run:
            call.doubt = None
            self._take_refusal(call, _lost_connection("refused"), 0)
        elif error.is_from_engine:  # Only that shows that no earlier attempt has run either.
            call.doubt, call.has_run = None, False
            self._fail(call, error)
        elif error.status == "rejected" or (
            call.kind is Kind.CHANGE and call.is_looking_up and error.status == "unknown"
        ):
            self._fail(call, error)
        else:
            pause = error.wait_seconds or PAUSE_SECONDS * (error.status == "unknown")
            if error.status == "unknown" or call.has_run:
                self._doubt(call, error if error.status == "unknown" else _lost_connection())
            self._take_refusal(call, error, pause)

    def _doubt(self, call: Call, error: ApiError) -> None:
        """Let nothing follow an attempt without a result until that can no longer run."""
        call.doubt, self._api.had_unknown_result = error, True
        if not (call.is_looking_up or call.has_run or call.kind is Kind.CANCEL_ONE):
            until = call.expires_at + MARGIN_SECONDS
            self._resume_at = max(self._resume_at, until)
            if not call.is_cancel:
                self.in_doubt_until = max(self.in_doubt_until, until)

    def _take_refusal(self, call: Call, error: ApiError, pause: float) -> None:
        """Plan another attempt of a call that has no final answer."""
        call.refusal, again = error, _now() + pause
        if not call.is_cancel and call.doubt is None and error.code in _STEP_ASIDE:
            call.not_before = again
            if again > call.deadline:
                self._fail(call, error)
            elif not self._end_if_covered(call):
                self._aside.append(call)
        elif not call.is_cancel:
            self._resume_at = max(self._resume_at, again)
            if call.doubt is not None and self._resume_at > call.deadline:
                self._fail(call, error)
                call.doubt = None  # It returns only so that the next round begins.
            elif call.doubt is None:
                self._end_if_covered(call)
            self._returned.append(call)
        elif again > call.deadline:
            self._fail(call, error)
        elif not call.result.done():
            call.not_before, self._cancels[call.rank] = again, call

    def _end_if_covered(self, call: Call) -> bool:
        """End an unsent call if a later cancel covers it, and return whether it has ended."""
        cancels = filter(None, map(self._cancelled.get, call.scopes))
        if self._cancelled and any(call.made < made or call.rank < rank for made, rank in cancels):
            message = "a later cancel has ended this call before it reached the exchange"
            self._fail(call, ApiError("rejected", "cancelled_unsent", message))
        return call.result.done()

    def _fail(self, call: Call, error: ApiError) -> None:
        """End a call. It ends as `unknown` unless it is certain that nothing has happened."""
        if call.doubt is not None or call.has_run:
            error = call.doubt or _lost_connection()
            if not call.is_cancel:
                self._last_run = max(self._last_run, call.rank)
        elif not error.is_from_engine:
            error = self._api.earlier_unknown(call.key) or error
        if not call.result.done():
            error = error if error.is_from_engine else copy_of(error)
            error.idempotency_key = call.key
            if error.status == "unknown":
                self._api.note_unknown(error, call.key)
            call.result.set_exception(error)

    def _give_up(
        self, error: ApiError, before: float = inf, *, spares_cancels: bool = False
    ) -> None:
        """End the calls that wait for an attempt, if their patience ends before a time."""
        calls: Iterable[Call] = (
            *self._returned,
            *self._aside,
            *self._waiting,
            *self._cancels.values(),
        )
        for call in calls:
            is_unsent = call.rank in self._cancels if call.is_cancel else bool(call.message)
            if is_unsent and call.deadline < before and not (call.is_cancel and spares_cancels):
                self._fail(call, error)
                self._cancels.pop(call.rank, None)
                call.doubt, call.has_run = None, False

    # The connection.

    async def _connect(self) -> None:
        try:
            socket = self._socket = await CommandSocket.open(self._api.url, self._api.key)
        except ApiError as error:
            self._take_failure(error)
            return
        self._must_reconnect = False
        self._connect_at = _now() + PAUSE_SECONDS  # In case that it ends at once.
        self._check(socket)
        self._plan()
        await socket.read(self._take_answer)

    def _take_failure(self, error: ApiError) -> None:
        """Note that no connection could be opened."""
        if isinstance(error, NoSocketError):
            while self._cancels:  # Their callers try HTTP.
                _, cancel = self._cancels.popitem()
                if not cancel.result.done():
                    cancel.result.set_exception(copy_of(error))
        if error.status == "rejected":
            self._give_up(error)
            self._returned.clear()
        else:
            self._connect_at = _now() + max(error.wait_seconds, PAUSE_SECONDS)
            self._give_up(error, before=self._connect_at)
            self._returned = [one for one in self._returned if one.doubt or not one.result.done()]

    def _note_end(self, task: asyncio.Task[None]) -> None:
        """Take the end of a connection, whatever has caused it."""
        lost = [*self._in_flight.values(), *self._delayed.values()]
        self._task = self._socket = None
        self._in_flight, self._delayed, self._orders_in_flight = {}, {}, 0
        for call in lost:
            self._doubt(call, call.doubt or _lost_connection())
        for call in lost:
            self._take_refusal(call, _lost_connection("refused"), 0)
        if task.cancelled():  # The client is closed, or its event loop ends.
            self._give_up(closed_error())
            self._returned.clear()
        elif (mistake := task.exception()) is not None:
            self._give_up(ApiError("refused", "exchange_unreachable", repr(mistake)))
            self._returned.clear()
        else:
            self._plan()

    def _check(self, socket: CommandSocket) -> None:
        if socket is self._socket:
            oldest = next(iter(self._in_flight.values()), None)
            if oldest is not None and _now() - oldest.written_at > _ANSWER_SECONDS:
                socket.abort()
            socket.check_silence()
            asyncio.get_running_loop().call_later(_CHECK_SECONDS, self._check, socket)


def _now() -> float:
    return asyncio.get_running_loop().time()


def _lost_connection(status: str = "unknown") -> ApiError:
    code = "outcome_unknown" if status == "unknown" else "exchange_unreachable"
    return ApiError(status, code, "the connection was lost before the answer")


def _overtaken(call: Call) -> ApiError:
    cause = call.refusal
    assert cause is not None
    error = ApiError(
        "refused", cause.code, f"{cause}. A later call has run, so this is not repeated"
    )
    error.wait_seconds = cause.wait_seconds
    return error
