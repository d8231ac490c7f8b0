"""The MCP server over streamable HTTP. Each request has an agent's key as its bearer token."""

import asyncio
import hashlib
import socket
from collections.abc import Iterable, Sequence
from typing import Final

import uvicorn
from mcp.server.auth.provider import AccessToken
from mcp.server.auth.settings import AuthSettings
from mcp.server.transport_security import TransportSecurityMiddleware, TransportSecuritySettings
from prometheus_client import CONTENT_TYPE_LATEST, Metric, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily
from pydantic import AnyHttpUrl
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.types import ASGIApp, Receive, Scope, Send

from quorumbook.client.agent.exchange import Exchange, read_budget
from quorumbook.client.agent.request_limits import (
    BODY_BYTES_MAX,
    TEXT_CHARACTERS_MAX,
    RequestLimits,
)
from quorumbook.client.agent.server import AgentServer
from quorumbook.client.web.requests import ApiError, ApiKey, WebApi
from quorumbook.config.outgoing.messages import shown
from quorumbook.node.watchdog import watching_loop

_SHUTDOWN_SECONDS: Final = 5
_LOCAL_ORIGINS: Final = tuple(
    f"{scheme}://{host}{port}"
    for scheme in ("http", "https")
    for host in ("127.0.0.1", "localhost", "[::1]")
    for port in ("", ":*")
)


class OriginCheck:
    """Answers 403 to the pages of other sites, before anything looks at a key."""

    def __init__(self, app: ASGIApp, origins: Sequence[str]) -> None:
        self._app = app
        # Any Host header is accepted, as a proxy needs.
        allowed = [*_LOCAL_ORIGINS, *origins]
        settings = TransportSecuritySettings(validate_host=False, allowed_origins=allowed)
        self._check = TransportSecurityMiddleware(settings).validate_request

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Pass on a request without an origin, or with one that is allowed."""
        refusal = await self._check(Request(scope)) if scope["type"] == "http" else None
        await (refusal or self._app)(scope, receive, send)


class KeyVerifier:
    """Accepts the API keys that have a budget of their own."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def verify_token(self, token: str) -> AccessToken | None:
        """Return None if the exchange rejects the key."""
        if len(token) > TEXT_CHARACTERS_MAX:
            return None
        try:
            await read_budget(WebApi(self._exchange.http, ApiKey.parse(token), retry_seconds=0))
        except ValueError:
            return None
        except ApiError as error:
            # While the exchange is down, a 401 would make clients drop a good key. Letting the
            # request pass gives nothing away: each tool signs with this key and no other.
            if error.status == "rejected":
                return None
        # A session belongs to its `client_id`, which must therefore depend on the secret.
        owner = hashlib.sha256(token.encode()).hexdigest()
        return AccessToken(token=token, client_id=owner, scopes=[])


class Readings:
    """The metrics at one moment."""

    def __init__(self, server: AgentServer, *, is_ready: bool) -> None:
        self._server = server
        self._is_ready = is_ready

    def collect(self) -> Iterable[Metric]:
        """Return them for Prometheus."""
        ready = "1 while the exchange answers and accepts orders"
        yield GaugeMetricFamily("quorumbook_agent_server_ready", ready, int(self._is_ready))
        calls = CounterMetricFamily(
            "quorumbook_agent_tool_calls", "Calls of tools", labels=("tool", "result")
        )
        for labels, count in self._server.calls.items():
            calls.add_metric(labels, count)
        yield calls


async def serve_http(
    exchange: Exchange, listener: socket.socket, origins: Sequence[str] = ()
) -> None:
    """Answer `/mcp`, `/health` and `/metrics` until a signal comes."""
    # The exchange issues the keys. There is no OAuth server for clients to discover.
    auth = AuthSettings(
        issuer_url=AnyHttpUrl(shown(str(exchange.http.base_url))),
        resource_server_url=None,
        validate_token_resource=False,
    )
    server = AgentServer(exchange, token_verifier=KeyVerifier(exchange), auth=auth)

    async def health(_: Request) -> Response:
        problem = await _problem(exchange)
        return JSONResponse({"ok": not problem, "problem": problem}, 503 if problem else 200)

    async def metrics(_: Request) -> Response:
        readings = Readings(server, is_ready=not await _problem(exchange))
        return Response(generate_latest(readings), media_type=CONTENT_TYPE_LATEST)

    server.custom_route("/health", ["GET"])(health)
    server.custom_route("/metrics", ["GET"])(metrics)
    # A restart ends every session, and some clients open no new one. Only a question to the owner
    # needs a session. Without a `host`, `mcp` checks no headers itself.
    is_stateless = not exchange.requires_confirmation
    tools = server.streamable_http_app(
        host="", stateless_http=is_stateless, max_request_body_size=BODY_BYTES_MAX
    )
    app = RequestLimits(OriginCheck(tools, origins))
    config = uvicorn.Config(
        app, log_config=None, log_level="warning", timeout_graceful_shutdown=_SHUTDOWN_SECONDS
    )
    with watching_loop(asyncio.get_running_loop()):
        await uvicorn.Server(config).serve([listener])


async def _problem(exchange: Exchange) -> str | None:
    try:
        status = await WebApi(exchange.http, None, retry_seconds=0).get("/v1/status")
    except ApiError as error:
        return str(error)
    # During a pause, agents must still reach this server to read and to cancel.
    is_served = status["accepts_orders"] or status.get("pause")
    return None if is_served else "the exchange does not accept orders"
