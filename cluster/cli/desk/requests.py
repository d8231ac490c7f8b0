"""Answers the desk's HTTP requests: the files of its page, and the calls of that page."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Annotated, Final, assert_never

import msgspec
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from quorumbook.client import ClientError, RejectedError
from quorumbook.cluster.cli.desk import screens
from quorumbook.cluster.cli.desk.admission import Admission
from quorumbook.cluster.cli.desk.screens import Json
from quorumbook.cluster.cli.desk.signatures import Signatures
from quorumbook.cluster.cli.desk.steps import Number, Step
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.markets.file import read_form, read_upload
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.life.waiting import end_signature
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.page_headers import PAGE_HEADERS

_FOLDER: Final = Path(__file__).parents[2] / "web/page/dist/desk"
_FILES: Final = {
    "/": ("index.html", "text/html"),
    "/desk.js": ("desk.js", "text/javascript"),
    "/desk.css": ("desk.css", "text/css"),
    "/icon.svg": ("icon.svg", "image/svg+xml"),
}
_HEADERS: Final = {
    **PAGE_HEADERS,
    "Cache-Control": "no-store",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
}
_BODY_BYTES_MAX: Final = 16 << 20
_START_AGAIN: Final = "start `quorumbook desk` again, which makes a new link"


class _Call(msgspec.Struct, tag_field="call", tag=str.lower, forbid_unknown_fields=True):
    pass


class Person(_Call):
    """Asks whose desk this is."""


class Needs(_Call):
    """Asks what needs a person now."""


class Log(_Call):
    """Asks who has done what."""


class Search(_Call):
    """Asks for the events that fit a text."""

    text: Annotated[str, msgspec.Meta(max_length=300)]


class Event(_Call):
    """Asks for one event."""

    event: Number


class Plan(_Call):
    """Asks for the review of a step."""

    wanted: Step


class Read(_Call):
    """Asks for the review of what waits for a second person."""

    id: str


class Form(_Call):
    """Asks for the preview of a form, whose rows are those of a markets file."""

    rows: list[dict[str, str]]


class Upload(_Call):
    """Asks for the preview of a markets file. Its name appears only in messages."""

    name: Annotated[str, msgspec.Meta(max_length=255)]
    content: bytes


class Sign(_Call):
    """Sends what a review or a preview has shown."""

    ticket: str


class End(_Call):
    """Withdraws this person's signature, or refuses another's. That pays nobody."""

    id: str
    is_own: bool


_AnyCall = Person | Needs | Log | Search | Event | Plan | Read | Form | Upload | Sign | End
_CALLS: Final[JsonDecoder[_AnyCall]] = JsonDecoder(_AnyCall)  # type: ignore[arg-type]


class Desk:
    """The ASGI application."""

    def __init__(
        self, office: Office, currency: str, admission: Admission, on_login: Callable[[], None]
    ) -> None:
        """Read the page from the installed release. Raises OSError."""
        self._office, self._currency = office, currency
        self._admission, self._on_login = admission, on_login
        self._signatures = Signatures(currency)
        self._opening, self._signing = asyncio.Lock(), asyncio.Lock()
        self._files = {
            path: ((_FOLDER / name).read_bytes(), kind) for path, (name, kind) in _FILES.items()
        }

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        answer = await self._answer(Request(scope, receive), combine(scope["headers"]))
        await answer(scope, receive, send)

    async def _answer(self, request: Request, headers: Mapping[bytes, bytes]) -> Response:
        admission, path = self._admission, request.scope["path"]
        if not admission.is_own_host(headers):
            return _failure(HTTPStatus.FORBIDDEN, "open the link that `quorumbook desk` prints")
        if request.method == "GET" and path in self._files:
            content, kind = self._files[path]
            return Response(content, HTTPStatus.OK, _HEADERS, kind)
        if request.method != "POST" or path not in {"/login", "/call"}:
            return _failure(HTTPStatus.NOT_FOUND, "there is no such page")
        if not admission.is_own_page(headers):
            return _failure(HTTPStatus.FORBIDDEN, "only the desk's own page may ask")
        if path == "/login":
            return self._log_in(headers)
        if not admission.has_token(headers):
            return _failure(HTTPStatus.UNAUTHORIZED, f"this tab has no access: {_START_AGAIN}")
        return await _explained(self._call(request))

    def _log_in(self, headers: Mapping[bytes, bytes]) -> Response:
        if (token := self._admission.redeem(headers)) is None:
            return _failure(
                HTTPStatus.UNAUTHORIZED,
                f"this link is used or too old. Stop the desk, and {_START_AGAIN}",
            )
        self._on_login()
        return _json(HTTPStatus.OK, {"token": token})

    async def _call(self, request: Request) -> Json:
        body = bytearray()
        async for part in request.stream():
            body += part
            if len(body) > _BODY_BYTES_MAX:
                raise RefusedError("this is too large: split the file")
        call, warnings = _CALLS.decode(bytes(body)), list[str]()
        async with self._opening:
            await self._office.client.open()  # The nodes end a session that is idle.
        answer = await self._result(self._office.with_warnings(warnings.append), call)
        return {**answer, "warnings": list(dict.fromkeys(warnings))}

    async def _result(self, office: Office, call: _AnyCall) -> Json:
        signatures = self._signatures
        match call:
            case Person():
                work = screens.person_screen(office, self._currency)
            case Needs():
                work = screens.needs_screen(office)
            case Log():
                work = screens.log_screen(office)
            case Search(text):
                work = screens.search_screen(office, text)
            case Event(event):
                work = screens.event_screen(office, event)
            case Plan(wanted):
                work = signatures.show_step(office, wanted)
            case Read(action_id):
                work = signatures.show_waiting(office, action_id)
            case Form(rows):
                work = signatures.show_listing(office, read_form(rows))
            case Upload(name, content):
                work = signatures.show_listing(office, read_upload(name, content))
            case Sign(ticket):
                async with self._signing:
                    return await signatures.sign(office, ticket)
            case End(action_id, is_own):
                async with self._signing:
                    await end_signature(office, action_id, is_own=is_own)
                return {}
            case _:
                assert_never(call)
        return await work


async def _explained(work: Awaitable[Json]) -> Response:
    try:
        return _json(HTTPStatus.OK, await work)
    except (msgspec.DecodeError, ClientDisconnect) as error:
        return _failure(HTTPStatus.BAD_REQUEST, reason_of(error))
    except DeploymentError as error:
        return _failure(HTTPStatus.CONFLICT, str(error))
    except RejectedError as error:
        return _failure(HTTPStatus.CONFLICT, advised(error))
    except (ClientError, OSError) as error:
        return _failure(HTTPStatus.SERVICE_UNAVAILABLE, reason_of(error))


def _failure(status: HTTPStatus, reason: str) -> Response:
    return _json(status, {"error": reason})


def _json(status: HTTPStatus, content: Json) -> Response:
    return Response(msgspec.json.encode(content), status, _HEADERS, "application/json")
