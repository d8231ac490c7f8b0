"""The ASGI application: the API, its reference, and the files of the pages."""

from collections.abc import Awaitable, Callable
from functools import cache
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final

import msgspec
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.cors import CORSMiddleware
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from quorumbook.client import ClientError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.services.web.api.adapters.forkast.routes import (
    OPERATIONS as FORKAST_OPERATIONS,
)
from quorumbook.cluster.services.web.api.adapters.forkast.routes import forkast_routes
from quorumbook.cluster.services.web.api.adapters.polymarket.routes import (
    OPERATIONS as CLOB_OPERATIONS,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.routes import clob_routes
from quorumbook.cluster.services.web.api.client_download import client_route
from quorumbook.cluster.services.web.api.health import health_routes
from quorumbook.cluster.services.web.api.moderation import (
    invitations,
    members,
    public_record,
    questions,
    requests,
    webhook,
)
from quorumbook.cluster.services.web.api.openapi import make_document, with_play_money
from quorumbook.cluster.services.web.api.pages import Pages, file_response
from quorumbook.cluster.services.web.api.parlays import routes as parlays
from quorumbook.cluster.services.web.api.reference import STYLE, make_page
from quorumbook.cluster.services.web.api.routes import (
    access,
    account,
    activity,
    approvals,
    breaks,
    catalogue_editing,
    days,
    development_wallet,
    devices,
    embeds,
    leaderboard,
    money,
    operator,
    order_checks,
    order_groups,
    orders,
    past_bets,
    past_books,
    past_operations,
    past_orders,
    play,
    portfolio,
    privacy,
    public,
    queue_positions,
    quoting,
    relays,
    revenue,
    rewards,
    scores,
    series,
    session,
    settlements,
    shares,
    statement,
    support,
    system,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.download_endpoint import DownloadEndpoint
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint
from quorumbook.cluster.services.web.api.serving.operations import Operation
from quorumbook.cluster.services.web.api.serving.routing import Requests, fixed_first, routes_of
from quorumbook.cluster.services.web.api.serving.shared_endpoint import SharedEndpoint
from quorumbook.cluster.services.web.transport.http.callers import Caller, Weight
from quorumbook.cluster.services.web.transport.http.downloads import Download
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.problems import Problem, ProblemAnswer
from quorumbook.cluster.services.web.transport.http.shared_answers import Content

_TOPICS: Final = (
    *(orders, quoting, order_checks, queue_positions, order_groups, shares),
    *(public, past_operations, activity, past_bets, past_books, past_orders, portfolio),
    *(statement, days, account, approvals, money, relays),
    *(privacy, session, series, scores, leaderboard, play, devices, rewards),
    *(settlements, parlays),
    *(embeds, requests, questions, members, invitations, webhook, public_record),
    *(access, breaks, catalogue_editing, development_wallet, operator, revenue, support, system),
)
OPERATIONS: Final[list[Operation]] = [one for module in _TOPICS for one in module.operations.all]
_SAFE: Final = {
    "X-Content-Type-Options": "nosniff",
    "Content-Security-Policy": "default-src 'none'; style-src 'self'",
}
_HOUR: Final = {**_SAFE, "Cache-Control": "max-age=3600"}


def all_routes(services: Services, pages: Path) -> list[Route]:
    """Return every HTTP route; `pages` is the folder with the built pages."""
    routes = routes_of([_endpoint(one, services) for one in OPERATIONS])
    routes += forkast_routes(services)
    routes += clob_routes(services)
    routes += health_routes(services)
    routes += [
        _described("/v1/openapi.json", msgspec.json.encode, "application/json", services),
        _described("/docs", lambda one: make_page(one).encode(), "text/html", services),
        _fixed("/docs/reference.css", STYLE.encode(), "text/css"),
        client_route(installed_version()),
        Route("/v1/pictures/{name}", _pictures(services)),
        Route("/{path:path}", Pages(pages, services), methods=["GET"]),
    ]
    return routes


def make_app(services: Services, pages: Path) -> Starlette:
    """Return the application with all routes."""
    origins = sorted(services.settings.other_origins)
    allowed = Middleware(
        CORSMiddleware,
        allow_origins=origins,
        allow_methods=["*"],
        allow_headers=["*"],
        expose_headers=["Retry-After"],
    )
    return Starlette(
        routes=fixed_first(all_routes(services, pages)),
        middleware=[allowed] if origins else [],
        exception_handlers={HTTPException: _explain},
    )


def fast_endpoints(services: Services) -> list[Endpoint]:
    """Return what the fast path serves: orders, and what each visitor asks for."""
    return [
        _endpoint(operation, services)
        for operation in OPERATIONS
        if operation.fast_path or operation.cache
    ]


def cancel_requests() -> Requests:
    """Return the requests of all three APIs that count as cancels, which no limit refuses."""
    operations = (*OPERATIONS, *FORKAST_OPERATIONS, *CLOB_OPERATIONS)
    return Requests(operation for operation in operations if operation.weight is Weight.CANCEL)


def _endpoint(operation: Operation, services: Services) -> Endpoint:
    if operation.answer is Download:
        return DownloadEndpoint(operation, services)
    return (SharedEndpoint if operation.cache else Endpoint)(operation, services)


def _fixed(path: str, plain: bytes, kind: str) -> Route:
    content = Content(plain)

    async def answer(request: Request) -> Response:
        return file_response(content, kind, _HOUR, dict(request.headers.raw))

    return Route(path, answer)


def _described(
    path: str, write: Callable[[dict[str, Any]], bytes], kind: str, services: Services
) -> Route:
    """Return a route to the API's reference, which names the exchange's currency."""
    content_for = cache(lambda currency: Content(write(_document(currency))))
    content_for("")

    async def answer(request: Request) -> Response:
        owners = services.owners
        headers = _HOUR if owners.cluster else {**_SAFE, "Cache-Control": "no-store"}
        content = content_for(owners.play_currency)
        return file_response(content, kind, headers, dict(request.headers.raw))

    return Route(path, answer)


@cache
def _document(currency: str) -> dict[str, Any]:
    if not currency:
        return make_document(OPERATIONS, installed_version())
    left_out = {money.operations.tag, development_wallet.operations.tag}
    served = [operation for operation in OPERATIONS if operation.for_play_money]
    operations = [operation for operation in served if operation.tag not in left_out]
    return with_play_money(make_document(operations, installed_version()), currency)


def _pictures(services: Services) -> Callable[[Request], Awaitable[Response]]:
    async def answer(request: Request) -> Response:
        try:
            is_closed = await services.privacy.is_closed()
            if is_closed and not services.privacy.is_member(await _caller_of(request, services)):
                raise services.privacy.refusal()
            found = await services.catalogue.picture(request.path_params["name"])
        except Problem as problem:
            raise HTTPException(problem.http_status, problem.message) from problem
        except (DatabaseError, ClientError) as error:
            part = "database" if isinstance(error, DatabaseError) else "exchange"
            message = f"the {part} does not answer"
            raise HTTPException(HTTPStatus.SERVICE_UNAVAILABLE, message) from error
        if found is None:
            raise HTTPException(HTTPStatus.NOT_FOUND)
        kind, content = found
        headers = {
            **_SAFE,
            "Cache-Control": "private, " * is_closed + "max-age=31536000, immutable",
        }
        return Response(content, media_type=kind, headers=headers)

    return answer


async def _caller_of(request: Request, services: Services) -> Caller:
    headers, target = combine(request.scope["headers"]), request.scope["raw_path"]
    peer = services.peer_of(headers, request.client.host if request.client else "")
    return await services.logins.identify(headers, request.method, target, b"", peer)


async def _explain(_: Request, error: Exception) -> Response:
    """Answer what no operation answers, such as a wrong path, in the form of all problems."""
    assert isinstance(error, HTTPException)
    messages = {404: "there is no such address", 405: "this address has other methods"}
    message = messages.get(error.status_code, error.detail)
    code = HTTPStatus(error.status_code).name.lower()
    status = "refused" if error.status_code == HTTPStatus.SERVICE_UNAVAILABLE else "rejected"
    body = msgspec.json.encode(ProblemAnswer(status, code, message))
    return Response(body, error.status_code, error.headers, "application/json")
