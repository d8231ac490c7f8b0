"""One operation of the API as an ASGI application: reads, checks, calls, answers."""

from collections.abc import Callable, Mapping
from contextlib import nullcontext
from functools import partial
from typing import Any, ClassVar, Final

import msgspec
import structlog
from blake3 import blake3
from starlette.types import Receive, Scope, Send

from quorumbook.client import ClientError, RejectedError, trace_context
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.web.http.headers import combine
from quorumbook.cluster.web.http.idempotency import as_repeated, key_reused
from quorumbook.cluster.web.http.operations import Access, Call, Caller, Operation, Weight
from quorumbook.cluster.web.http.problems import REJECTED, UNKNOWN, Problem, problem_of, refused
from quorumbook.cluster.web.http.request_input import RequestInput, read_body
from quorumbook.cluster.web.services import Services

_KEY_SIZE_MAX: Final = 64
_JSON: Final = b"application/json"
_HEADERS: Final = [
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
    """Whether reads reject unknown parameters too. Writes under /v1 always do."""
    ignored_parameters: ClassVar[frozenset[str]] = frozenset()
    """Parameters that clients add to every request, and that mean nothing here."""

    def __init__(self, operation: Operation, services: Services) -> None:
        """Prepare to read what the operation takes."""
        self.operation: Final = operation
        self.services: Final = services
        self._is_write = operation.weight is not Weight.READ
        self._is_own_api = operation.path.startswith("/v1/")
        is_own_write = self._is_own_api and operation.method not in {"GET", "HEAD"}
        is_strict = is_own_write or self.checks_reads
        self._input = RequestInput(operation, self.ignored_parameters, is_strict=is_strict)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        extra: list[tuple[bytes, bytes]] = []
        status = 200
        try:
            content = await self._answer(scope, receive, extra)
        except Problem as problem:
            status, content = self.write_problem(problem)
            if problem.retry_after_ms:
                extra.append((b"retry-after", b"%d" % -(-problem.retry_after_ms // 1_000)))
            if status == 413:
                extra.append((b"connection", b"close"))  # The rest of the body is not read.
        except Exception:  # noqa: BLE001 - whatever it was, the client must not take it for a no
            _log.exception("request_failed", method=self.operation.method, path=scope["path"])
            status, content = self.write_problem(_failed())
        self.services.counters.requests[self.operation.path, status] += 1
        await respond(send, status, content, extra)

    async def identify(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> Caller:
        """Return who sends a request; nobody if it says nothing. Raises Problem, ClientError."""
        return await self.services.logins.identify(
            headers, self.operation.method, target, body, peer
        )

    def write_problem(self, problem: Problem) -> tuple[int, bytes]:
        """Return the HTTP status and the body of an answer that is no success."""
        return problem.http_status, _encode(problem.answer())

    async def _answer(
        self, scope: Scope, receive: Receive, extra: list[tuple[bytes, bytes]]
    ) -> bytes:
        headers = combine(scope["headers"])
        body = await read_body(headers, receive)
        services, operation = self.services, self.operation
        hop = scope["client"][0] if scope["client"] else ""
        peer = services.peer_of(headers, hop)
        try:
            caller = Caller()
            if operation.knows_caller:
                query = scope["query_string"]
                target = scope["raw_path"] + (b"?" + query if query else b"")
                caller = await self.identify(headers, target, body, peer)
                self._check(caller, headers)
            services.admit(caller, peer, operation.weight)
            call = Call(
                services, caller, scope["path_params"], _idempotency_key(headers), peer, headers
            )
            call.response_headers, call.hop = extra, hop
            arguments = self._input.read(scope["query_string"], headers, body)
            if not self._is_write or not caller.account:
                return await self._call(call, arguments)
            request = (operation.method, scope["raw_path"], scope["query_string"], body)
            if self._is_own_api and caller.key:
                return await self._call_signed(call, arguments, request)
            return await self._call_once(call, arguments, request)
        except ClientError as error:
            raise _named(error) from error

    async def _call_signed(
        self, call: Call, arguments: Mapping[str, Any], request: tuple[object, ...]
    ) -> bytes:
        """Run a signed request once, whatever the unsigned headers of its copies say."""
        call.signature = call.headers[b"x-signature"].lower().decode()
        signed = self.services.idempotency.signed(call.signature, call.idempotency_key)
        if signed.rejection is not None:
            raise signed.rejection.with_traceback(None)
        call.idempotency_key = signed.key
        try:
            return await self._call_once(call, arguments, request)
        except RejectedError as error:
            problem = problem_of(error)
            if problem.status == REJECTED:
                signed.rejection = problem
            raise

    async def _call_once(
        self, call: Call, arguments: Mapping[str, Any], request: tuple[object, ...]
    ) -> bytes:
        if not call.idempotency_key:
            return await self._call(call, arguments)
        name = (call.account, call.idempotency_key)
        work = partial(self._call, call, arguments)
        if self.operation.shares_answer:
            work = partial(self._call_shared, call, arguments, request)
        return await self.services.idempotency.run(name, request, work)

    async def _call_shared(
        self, call: Call, arguments: Mapping[str, Any], request: tuple[object, ...]
    ) -> bytes:
        """Return the answer that another process has given, or run the request and share ours."""
        shared = self.services.shared_requests
        names = [f"{call.account} {call.idempotency_key}", *filter(None, [call.signature])]
        digest = blake3(repr(request).encode()).hexdigest(16)
        earlier = await shared.find(names)
        if earlier is not None:
            if not earlier.startswith(digest):
                raise key_reused()
            return as_repeated(earlier.removeprefix(digest).encode())
        answer = await self._call(call, arguments)
        for name in names:
            shared.add(name, digest + answer.decode())
        return answer

    async def _call(self, call: Call, arguments: Mapping[str, Any]) -> bytes:
        span = call.headers.get(b"traceparent") if self._is_write else None
        with nullcontext() if span is None else trace_context(span.decode("latin-1")):
            answer = await self.operation.handler(call, **arguments)
        return answer if isinstance(answer, bytes) else _encode(answer)

    def _check(self, caller: Caller, headers: Mapping[bytes, bytes]) -> None:
        """Raise Problem unless the caller may do this."""
        wanted = self.operation.access
        if wanted is Access.PUBLIC:
            return
        if caller.access is Access.PUBLIC:
            raise Problem(401, "login_required", "log in, or sign the request with an API key")
        if caller.slot and not self.operation.takes_budget_keys:
            problem = Problem(403, "owner_required", "a key with a budget may only trade")
            action = f"{self.operation.method} {self.operation.path}"
            self.services.refusals.add(caller, action, problem.code, problem.message)
            raise problem
        if caller.access < wanted:
            raise Problem(403, "scope_missing", f"this login may not {wanted.name.lower()}")
        if self._is_write and caller.csrf_token:
            token = headers.get(b"x-csrf-token", b"").decode("latin-1")
            if token != caller.csrf_token:
                raise Problem(
                    403,
                    "csrf_token_invalid",
                    "send the csrf_token of GET /v1/session as X-CSRF-Token",
                )


async def respond(
    send: Send, status: int, content: bytes, extra: list[tuple[bytes, bytes]] | None = None
) -> None:
    """Send a whole answer of JSON."""
    headers = [*_HEADERS, (b"content-length", b"%d" % len(content)), *(extra or ())]
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": content})


def _failed() -> Problem:
    message = "the server made a mistake; it is in its log"
    return Problem(500, "internal_error", message, status=UNKNOWN)


def _idempotency_key(headers: Mapping[bytes, bytes]) -> str:
    """Return the key of a request, "" for none. Raises Problem."""
    raw = headers.get(b"idempotency-key")
    if raw is None:
        return ""
    if not 1 <= len(raw) <= _KEY_SIZE_MAX or not all(0x21 <= one <= 0x7E for one in raw):
        raise Problem(
            400,
            "idempotency_key_invalid",
            "an Idempotency-Key has 1 to 64 visible ASCII characters",
        )
    return raw.decode()


def _named(error: ClientError) -> Problem:
    if isinstance(error, DatabaseError):
        _log.warning("database_failed", reason=str(error))
        return refused("database_unavailable", "the database does not answer")
    return problem_of(error)
