"""Admits, decodes and answers the API's HTTP requests."""

import asyncio
import re
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any, Final
from weakref import WeakValueDictionary

import msgspec
import structlog
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from quorumbook.cluster.cli.desk.admission import bears
from quorumbook.cluster.cli.desk.api.document import openapi_document
from quorumbook.cluster.cli.desk.api.errors import CODES, ApiError, Error, Failure, explained
from quorumbook.cluster.cli.desk.api.metrics import ApiStatus
from quorumbook.cluster.cli.desk.api.routes import ROUTES, Answer, Call, Route
from quorumbook.cluster.runtime.catalogue.external_ids import PATTERN
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder

DOCUMENT: Final = "/openapi.json"
_BODY_BYTES_MAX: Final = 4 << 20
_STUCK_SECONDS: Final = 120.0
_OWN_HOST: Final = re.compile(rb"(?:127\.0\.0\.1|localhost)(?::[0-9]{1,5})?")
"""With any port, because a tunnel may lead here."""
_HEADERS: Final = {"Cache-Control": "no-store", "X-Content-Type-Options": "nosniff"}
_PATHS: Final = [
    (re.compile(route.path.replace("{", "(?P<").replace("}", f">{PATTERN})")), route)
    for route in ROUTES
]
_DECODERS: Final = {route.body: JsonDecoder(route.body) for route in ROUTES if route.body}
_log = structlog.get_logger()


class DeskApi:
    """The ASGI application. It remembers nothing: the log and the catalogue say what is done."""

    def __init__(self, office: Office, currency: str, token: str, status: ApiStatus) -> None:
        """Serve with the office of a member of staff."""
        self._office, self._currency, self._token, self._status = office, currency, token, status
        self._document = openapi_document()
        self._opening = asyncio.Lock()
        self._turns: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
        """For each event, so that a slow listing does not hold up a halt elsewhere."""

    async def open_session(self) -> None:
        """Have a session with the nodes, who end one that is idle. Raises ClientError."""
        async with self._opening:
            await self._office.client.open()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        request, name, error = Request(scope, receive), "", None
        content: object
        try:
            headers = combine(scope["headers"])
            _require_program(headers)
            if (request.method, scope["path"]) == ("GET", DOCUMENT):
                status, content = HTTPStatus.OK, self._document
            else:
                self._require_token(headers)
                route, values = _route_of(request.method, scope["path"])
                name = route.handler.__name__
                with watched_step(name, _STUCK_SECONDS):
                    status, content = await self._answer(request, route, values)
        except Exception as raised:  # noqa: BLE001 - a bug is logged, and fails the health check
            if (error := explained(raised)) is None:
                _log.exception("desk_request_crashed", route=name)
                error = Error("internal", CODES["internal"].text)
            elif name:  # Strangers cannot fill the log.
                _log.warning(
                    "desk_request_failed", route=name, code=error.code, reason=error.message
                )
            status, content = CODES[error.code].status, Failure(error)
        self._status.count(name, error)
        answer = Response(msgspec.json.encode(content), status, _HEADERS, "application/json")
        await answer(scope, receive, send)

    def _require_token(self, headers: Mapping[bytes, bytes]) -> None:
        if not bears(headers, self._token):
            raise ApiError("unauthorized", "send the header Authorization: Bearer TOKEN")

    async def _answer(self, request: Request, route: Route, values: Mapping[str, str]) -> Answer:
        flags, warnings = _flags(request, route), list[str]()
        body: Any = _DECODERS[route.body].decode(await _content(request)) if route.body else None
        external_id = values.get("external_id") or getattr(body, "external_id", "")
        office = self._office.with_warnings(warnings.append)
        call = Call(
            office, self._currency, warnings, external_id, values.get("id", ""), flags, body
        )
        await self.open_session()
        if request.method == "GET":
            return await route.handler(call)
        async with self._turns.setdefault(external_id, asyncio.Lock()):
            answer = await route.handler(call)
        _log.info(
            "desk_request_done",
            route=route.handler.__name__,
            external_id=external_id,
            body=type(body).__name__.lower() if body else None,
            flags=sorted(flags),
        )
        return answer


def _require_program(headers: Mapping[bytes, bytes]) -> None:
    """Refuse what a browser sends for a page, also for one that has pointed its name here."""
    is_from_page = b"origin" in headers or headers.get(b"sec-fetch-site", b"none") != b"none"
    if is_from_page or not _OWN_HOST.fullmatch(headers.get(b"host", b"")):
        raise ApiError("forbidden", "only a program on this computer may call this API")


def _route_of(method: str, path: str) -> tuple[Route, dict[str, str]]:
    for pattern, route in _PATHS:
        if route.method == method and (found := pattern.fullmatch(path)):
            return route, found.groupdict()
    raise ApiError("not_found", f"there is no such route; {DOCUMENT} lists them")


def _flags(request: Request, route: Route) -> frozenset[str]:
    """Refuse an unknown parameter: with a misspelled `preview`, the request would be signed."""
    given = request.query_params.multi_items()
    for name, value in given:
        if name not in route.flags or value not in {"true", "false"}:
            known = " and ".join(route.flags)
            takes = f"only {known}, as true or false" if known else "no parameters"
            raise ApiError("invalid_request", f"this route takes {takes}")
    return frozenset(name for name, value in given if value == "true")


async def _content(request: Request) -> bytes:
    body = bytearray()
    try:
        async for part in request.stream():
            body += part
            if len(body) > _BODY_BYTES_MAX:
                raise ApiError("invalid_request", f"a body has up to {_BODY_BYTES_MAX >> 20} MiB")
    except ClientDisconnect as error:
        raise ApiError("invalid_request", "the body is not complete") from error
    return bytes(body)
