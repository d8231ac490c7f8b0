"""One operation of the API: reads, checks, calls, answers.

Requests come from ASGI, from the fast path and from WebSockets. Each check is here once.
"""

import re
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from typing import Any, ClassVar, Final

import msgspec
import structlog
from starlette.types import Receive, Scope, Send

from quorumbook.client import ClientError, NotConnectedError, trace_context
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.history.source import HistoryLoadingError
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.as_agent import AGENT_HEADER, as_agent
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Caller,
    Kind,
    Operation,
    Weight,
)
from quorumbook.cluster.services.web.api.serving.request_input import RequestInput, read_body
from quorumbook.cluster.services.web.exchange.venue.past import history_loading
from quorumbook.cluster.services.web.transport.fairness.long_work import end_long_step, next_turn
from quorumbook.cluster.services.web.transport.fairness.metering import (
    REFUSAL_SECONDS,
    Meter,
    current_step,
)
from quorumbook.cluster.services.web.transport.fairness.shares import Share
from quorumbook.cluster.services.web.transport.fairness.unsent_orders import Unsent
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.problems import (
    UNKNOWN,
    Problem,
    invalid,
    problem_of,
    refused,
)
from quorumbook.cluster.services.web.transport.http.shared_answers import Content
from quorumbook.cluster.services.web.transport.tracing import NotedOrder, RequestSpan
from quorumbook.cluster.services.web.users.login.logins import cookie_of
from quorumbook.cluster.services.web.users.retries import request_of
from quorumbook.config import clocks

Headers = list[tuple[bytes, bytes]]
_KEY: Final = re.compile(rb"[!-~]{1,64}")
_ID_LENGTH_MAX: Final = 66
_JSON: Final = b"application/json"
HEADERS: Final = [
    (b"content-type", _JSON),
    (b"cache-control", b"no-store"),
    (b"x-content-type-options", b"nosniff"),
]
_log = structlog.get_logger()
_encode: Final[Callable[[Any], bytes]] = msgspec.json.Encoder().encode


class Endpoint:
    """Serves one operation.

    APIs in the form of other exchanges say in a subclass how they know their callers, and how they
    write problems.
    """

    checks_reads: ClassVar[bool] = False
    """Whether it rejects unknown parameters. Operations under /v1 always do."""
    ignored_parameters: ClassVar[frozenset[str]] = frozenset()
    """Parameters that clients add to every request, and that mean nothing here."""

    def __init__(self, operation: Operation, services: Services) -> None:
        """Prepare to read what the operation takes."""
        self.operation: Final = operation
        self.services: Final = services
        self._is_write = operation.weight is not Weight.READ
        self._needs_login = operation.access is not Access.PUBLIC
        # Operators must be able to look at an overload.
        is_urgent = operation.access is Access.OPERATOR or operation.skips_queue
        self._may_queue = not (self._is_write or is_urgent)
        self._is_order = operation.kind is Kind.ORDER
        self._is_cancel = operation.kind is Kind.CANCEL
        self._weight = operation.weight if self._is_cancel or self._may_queue else Weight.WRITE
        """The priority of its queries. All other requests, such as heartbeats, count as orders."""
        is_private = operation.knows_caller or operation.reads_cookie
        self._is_public_get = self._may_queue and not is_private and operation.method != "POST"
        self._is_own_api = operation.path.startswith("/v1/")
        is_strict, ignored = self._is_own_api or self.checks_reads, self.ignored_parameters
        if self._is_own_api and operation.method in {"GET", "HEAD"}:
            ignored = frozenset({"max_age"})  # An answer that is never cached is new enough.
        self._input = RequestInput(operation, ignored, is_strict=is_strict)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request of ASGI."""
        extra = self.new_headers()
        headers, query = combine(scope["headers"]), scope["query_string"]
        try:
            body = await read_body(headers, receive)
        except Problem as problem:
            status, content = self._failure(problem, extra)
        else:
            target = scope["raw_path"] + (b"?" + query if query else b"")
            hop = scope["client"][0] if scope["client"] else ""
            request = (target, scope["path_params"], headers, body, hop)
            status, content = await self.answer(*request, extra)
        await self.send_answer(receive, send, (status, content, extra))

    def new_headers(self) -> Headers:
        """Return the empty list for the headers of an answer."""
        return []

    async def send_answer(
        self,
        receive: Receive,  # noqa: ARG002 - a long answer must notice a disconnect
        send: Send,
        answer: tuple[int, bytes, Headers],
    ) -> None:
        """Send the status, the body and the further headers of an answer."""
        await respond(send, *answer)

    async def answer(
        self,
        target: bytes,
        parameters: Mapping[str, Any],
        headers: Mapping[bytes, bytes],
        body: bytes,
        hop: str,
        extra: Headers,
    ) -> tuple[int, bytes]:
        """Return the status and the body of the answer to an HTTP request, and fill in `extra`.

        `target` is the path with its query, and `parameters` are those in the path. It runs under
        the request's `Meter`.
        """
        services, operation = self.services, self.operation
        meter = current_step.meter
        assert meter is not None
        meter.weight, unsent = self._weight, None
        span = self.begin_span(meter) if self._is_write else None
        try:
            queues = self._may_queue and not (operation.reads_cookie and cookie_of(headers))
            self._shed_early(headers, is_queued_read=queues)
            peer = services.peer_of(headers, hop)
            if operation.knows_caller:
                caller = await self.identify(headers, target, body, peer)
                services.charge_to(caller, meter)
                if AGENT_HEADER in headers and caller.access:
                    caller = await as_agent(services, caller, headers[AGENT_HEADER])
            else:
                caller = Caller()
            if span is not None:
                span.account = caller.account
            meter.had_turn, unsent = True, self.note_arrival(caller)
            if meter.processor.must_wait:
                with WaitingFor(Stage.OWN_SHARE):
                    await meter.turn((self, caller.key or caller.session))
            self.admit(caller, headers, meter.share)
            # A banned member still reads what belongs to their own account.
            if services.privacy.may_be_closed and not (self._needs_login and caller.account):
                await self.check_member(headers, target, body, peer)
            if queues:
                await services.overload.read_turn(meter.share.name, is_private=bool(caller.access))
            key = read_idempotency_key(headers.get(b"idempotency-key"))
            call = Call(services, caller, parameters, key, peer, headers, extra, "", hop)
            call.span, call.unsent = span, unsent
            arguments = self._input.read(target.partition(b"?")[2], headers, body)
            if self._is_write and self._is_own_api and caller.key and caller.account:
                call.signature = headers[b"x-signature"].lower().decode()
            content = await self.run(call, arguments)
        except Exception as error:  # noqa: BLE001 - every request gets an answer
            return self._failure(self.problem_for(error), extra, span)
        finally:
            if unsent is not None:
                services.unsent_orders.remove(unsent)
        status = 200
        if self._is_public_get:
            public = Content(content)
            await public.prepare(headers, next_turn)
            status, content = public.for_request(headers, extra)
        elif span is not None:
            services.tracer.end(span, meter, status)
        services.counters.count(operation.method, operation.path, status)
        return status, content

    def begin_span(self, meter: Meter) -> RequestSpan:
        """Start to record a request that writes. Give the span to `RequestTracer.end` later."""
        meter.waits = []
        operation = self.operation
        return RequestSpan(operation.method, operation.path, self._is_order or self._is_cancel)

    def _shed_early(self, headers: Mapping[bytes, bytes], *, is_queued_read: bool) -> None:
        """Raise Problem before the login is checked, which costs more than the whole refusal.

        A bot's order goes on, because it may be a retry. The page looks its lost orders up instead.
        """
        overload = self.services.overload
        if is_queued_read:
            overload.check_room_for_reads()
        elif self._is_order and overload.orders.is_full and b"x-csrf-token" in headers:
            raise overload.order_refusal()

    def note_arrival(self, caller: Caller, socket: object = None) -> Unsent | None:
        """Make later cancels wait for this request if it has orders. Remove that at its end."""
        if self._is_order and caller.account:
            return self.services.unsent_orders.add(caller.account, socket)
        return None

    def identify(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> Awaitable[Caller]:
        """Return who sends a request; nobody if it says nothing. Raises Problem, ClientError."""
        return self.services.logins.identify(headers, self.operation.method, target, body, peer)

    async def check_member(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> bool:
        """Return whether only members get this answer. Raises Problem for others, ClientError."""
        privacy = self.services.privacy
        if self.operation.for_strangers or not await privacy.is_closed():
            return False
        if not privacy.is_member(await self.identify(headers, target, body, peer)):
            raise privacy.refusal()
        return True

    def write_problem(self, problem: Problem) -> tuple[int, bytes]:
        """Return the HTTP status and the body of an answer that is no success."""
        return problem.http_status, _encode(problem.answer())

    def admit(self, caller: Caller, headers: Mapping[bytes, bytes], share: Share) -> None:
        """Count a request. Raises Problem unless the caller may do this, and may do it now."""
        if not self.operation.for_play_money and self.services.owners.play_currency:
            raise Problem(409, "play_money", "this needs USDC, and this exchange has play money")
        if self._needs_login:
            self._check(caller, headers)
        self.services.admit(caller, share, self.operation.weight)

    async def run(self, call: Call, arguments: Mapping[str, Any]) -> bytes:
        """Run an admitted request, once for each idempotency key. Raises Problem, ClientError."""
        account, operation = call.caller.account, self.operation
        retries = self.services.retries
        if call.signature:  # A copy runs once, whatever its unsigned headers say.
            call.use_first_key(retries.first_key(call.signature, call.idempotency_key))
        if self._is_cancel:
            with WaitingFor(Stage.WAITING):
                await self.services.unsent_orders.wait(account, call.socket)
        if not (call.idempotency_key and self._is_write and account):
            return await self._call(call, arguments)
        request = request_of(operation.method, operation.path, arguments, call.path.values())
        name, work = (account, call.idempotency_key), partial(self._call, call, arguments)
        # In overload, a page's cancel does not wait for the database, as if that were down.
        is_urgent = self._is_cancel and not call.signature and self.services.overload.orders.waiting
        is_shared = operation.shares_answer and not is_urgent
        return await retries.once(name, request, work, call.signature, is_shared=is_shared)

    def problem_for(self, error: Exception) -> Problem:
        """Return what an error of this operation means for the client."""
        if isinstance(error, Problem):
            return error
        if isinstance(error, HistoryLoadingError):
            return history_loading()
        if isinstance(error, DatabaseError):
            _log.warning("database_failed", reason=str(error))
            return refused("database_unavailable", "the database does not answer")
        if isinstance(error, ClientError):
            return problem_of(error)
        operation = self.operation
        _log.error("request_failed", method=operation.method, path=operation.path, exc_info=error)
        # Whatever it was, the client must not take it for a no.
        message = "the server made a mistake; it is in its log"
        return Problem(500, "internal_error", message, status=UNKNOWN)

    def _failure(
        self, problem: Problem, extra: Headers, span: RequestSpan | None = None
    ) -> tuple[int, bytes]:
        status, content = self.write_problem(problem)
        if problem.retry_after_ms:
            extra.append((b"retry-after", b"%d" % -(-problem.retry_after_ms // 1_000)))
        if status in {401, 429} and current_step.meter is not None:
            current_step.meter.processor.charge(REFUSAL_SECONDS)
        if status == 413:
            extra.append((b"connection", b"close"))  # The rest of the body is not read.
        if span is not None and current_step.meter is not None:
            span.note_problem(problem.code, problem.http_status)
            self.services.tracer.end(span, current_step.meter, status)
        self.services.counters.count(self.operation.method, self.operation.path, status)
        return status, content

    async def _call(self, call: Call, arguments: Mapping[str, Any]) -> bytes:
        answer = await self.start(call, partial(self.operation.handler, call, **arguments))
        if not self._is_write:
            await end_long_step()  # A long answer is encoded in a step of its own.
        return answer if type(answer) is bytes else _encode(answer)

    async def start[Result](self, call: Call, work: Callable[[], Awaitable[Result]]) -> Result:
        """Do a request's work in its turn, and in its trace. Raises Problem, ClientError."""
        if call.unsent is not None:
            await self._order_turn(call.unsent)
        if call.span is not None and (parent := self._parent_of_commands(call, call.span)):
            with trace_context(parent):
                return await work()
        return await work()

    async def _order_turn(self, unsent: Unsent) -> None:
        """Return when a new order may start. Raises Problem.

        If the account has recent orders, this may be the retry of one, which must get its first
        answer. So the request goes on, and the refusal comes only before it would send anything.
        """
        services = self.services
        owner = services.shares.of_account(unsent.account)
        if services.exchange.is_stalled:
            unsent.refusal = problem_of(NotConnectedError("the leader executes no commands"))
        elif not services.overload.orders.try_start(owner):
            try:
                with WaitingFor(Stage.WAITING):
                    await services.overload.orders.turn(owner)
            except Problem as problem:
                unsent.refusal = problem.copy()
        if unsent.refusal is not None:
            services.unsent_orders.remove(unsent)
            if not services.retries.has_recent_orders(unsent.account):
                raise unsent.refusal.copy()

    def _parent_of_commands(self, call: Call, span: RequestSpan) -> str:
        """Return the `traceparent` for the nodes; "" if they need not trace this request."""
        if "order_id" in call.path:
            span.orders.append(NotedOrder(order_id=str(call.path["order_id"])[:_ID_LENGTH_MAX]))
        tracer, given = self.services.tracer, call.headers.get(b"traceparent", b"")
        if not tracer.is_on:
            return given.decode("latin-1")
        return span.traceparent if tracer.sample(span, given) else ""

    def _check(self, caller: Caller, headers: Mapping[bytes, bytes]) -> None:
        """Raise Problem unless the caller may do this."""
        wanted = self.operation.access
        if not caller.access:
            raise Problem(401, "login_required", "log in, or sign the request with an API key")
        if caller.slot and not self.operation.takes_budget_keys:
            problem = Problem(403, "owner_required", "a key with a budget may only trade")
            action = f"{self.operation.method} {self.operation.path}"
            self.services.refusals.add(caller, action, problem.code, problem.message)
            raise problem
        is_reader = caller.reader_key and wanted is Access.OPERATOR and not self._is_write
        if caller.access < wanted and not is_reader:
            raise Problem(403, "scope_missing", f"this login may not {wanted.name.lower()}")
        if self._is_write and caller.csrf_token:
            token = headers.get(b"x-csrf-token", b"").decode("latin-1")
            if token != caller.csrf_token:
                raise Problem(
                    403,
                    "csrf_token_invalid",
                    "send the csrf_token of GET /v1/session as X-CSRF-Token",
                )
            if b"x-not-after" in headers:
                _check_deadline(headers[b"x-not-after"])


def _check_deadline(written: bytes) -> None:
    """Refuse a browser's write that a sleeping phone or a network has held back."""
    if not re.fullmatch(rb"[0-9]{1,15}", written):
        raise invalid("X-Not-After", "X-Not-After is a time in milliseconds since 1970")
    if clocks.time_ns() // 10**6 > int(written):
        raise Problem(422, "request_too_late", "the request came after its X-Not-After")


async def respond(
    send: Send, status: int, content: bytes, extra: list[tuple[bytes, bytes]] | None = None
) -> None:
    """Send a whole answer of JSON."""
    headers = headers_for(status, content, extra or [])
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": content})


def headers_for(status: int, content: bytes, extra: Headers) -> Headers:
    """Return the headers of an answer. `extra` replaces usual headers of the same name."""
    own = dict(extra)
    headers = [one for one in HEADERS if one[0] not in own]
    if status != 304:  # It would be the length of the body that the client has.
        headers.append((b"content-length", b"%d" % len(content)))
    return headers + extra


def read_idempotency_key(raw: bytes | None) -> str:
    """Return the key of a request, "" for none. Raises Problem."""
    if raw is None:
        return ""
    if not _KEY.fullmatch(raw):
        message = "an Idempotency-Key has 1 to 64 visible ASCII characters"
        raise Problem(400, "idempotency_key_invalid", message)
    return raw.decode()
