"""A web process: from its settings to its end."""

import asyncio
import gc
import signal
import socket
from collections.abc import Callable
from pathlib import Path
from types import FrameType
from typing import Final
from urllib.parse import quote_from_bytes

import structlog
import uvicorn
from picows import WSListener, WSUpgradeRequest, WSUpgradeResponseWithListener
from picows.common import WSUpgradeResponse

from quorumbook.cluster.runtime.service.memory import keep_freeing_memory
from quorumbook.cluster.runtime.service.running import patiently
from quorumbook.cluster.runtime.service.traces import exporting_traces
from quorumbook.cluster.services.web.api.adapters.polymarket.sockets import ClobStreams
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.fast_path import FastPath
from quorumbook.cluster.services.web.api.serving.http_protocol import Sockets, WebProtocol
from quorumbook.cluster.services.web.api.serving.metered_app import MeteredApp
from quorumbook.cluster.services.web.api.serving.open_files import connections_allowed
from quorumbook.cluster.services.web.api.stream.connection import headers_of
from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.api.stream.login_message import LoginMessage
from quorumbook.cluster.services.web.api.stream.ordered_connection import OrderedConnection
from quorumbook.cluster.services.web.api.stream.trading_connection import TradingConnection
from quorumbook.cluster.services.web.app import cancel_requests, fast_endpoints, make_app
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.transport.fairness.metering import metered_task
from quorumbook.cluster.services.web.transport.tracing import RequestTracer
from quorumbook.config import clocks
from quorumbook.node.watchdog import watching_loop

PAGES: Final = Path(__file__).parents[2] / "web/page/dist"
STREAM_PATH: Final = b"/v1/stream"
_BACKLOG: Final = 2_048
_ACCEPTS: Final = 32
"""libuv accepts one connection for each descriptor in a round of the loop. With only one, a cancel
on a new connection would wait a whole round for each connection before it."""
_KEEP_ALIVE_SECONDS: Final = 75
_END_SECONDS: Final = 5
_YOUNG_OBJECTS: Final = 20_000
"""Between two garbage collections. At Python's 700, the objects of each running request survive
some, which causes frequent collections of all remembered orders and connections."""
_log = structlog.get_logger()


class _Server(uvicorn.Server):
    """Drains before it stops, and also closes the WebSockets.

    A proxy learns only from its next health check that a process is gone, and Caddy cannot send an
    order to a second process. So after SIGTERM, /readyz fails for a while before the port closes.
    """

    def __init__(self, config: uvicorn.Config, hub: Hub) -> None:
        super().__init__(config)
        self._hub = hub
        self._drains_until = 0.0

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        services = self._hub.services
        if sig != signal.SIGTERM:
            self._drains_until = 0.0
        elif services.settings.proxies and not self.should_exit:
            services.is_draining = True
            self._drains_until = clocks.monotonic() + services.settings.drain_seconds
        super().handle_exit(sig, frame)

    async def on_tick(self, counter: int) -> bool:
        """Return whether to stop serving."""
        return await super().on_tick(counter) and clocks.monotonic() >= self._drains_until

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        await asyncio.gather(super().shutdown(sockets), self._hub.shut_down(_END_SECONDS / 2))


async def run(settings: WebSettings, ready: Callable[[str], None] = lambda _: None) -> bool:
    """Serve until SIGTERM or SIGINT. `ready` is told the address once it can be opened.

    Returns True if it has ended because the cluster was restored: run it again.
    Raises OSError when the address is in use, ClientError for keys or a database that fail.
    """
    with exporting_traces("web", settings.listen) as exporter:
        services = Services(settings)
        services.tracer = RequestTracer(exporter)
        return await serve(services, ready)


async def serve(services: Services, ready: Callable[[str], None]) -> bool:
    """Do the same with services that the caller has made."""
    settings = services.settings
    hub = Hub(services)
    connections = connections_allowed(settings.connections)
    WebProtocol.sockets = sockets_of(hub, connections, lambda: server.server_state.default_headers)
    config = config_of(services)
    asyncio.get_running_loop().set_task_factory(metered_task)
    gc.set_threshold(_YOUNG_OBJECTS)
    listening = patiently(lambda: _listen(settings), settings.own)
    services.start()
    services.keep_running(hub.send_heartbeats())
    services.keep_running(keep_freeing_memory())
    server, interrupted = _Server(config, hub), asyncio.create_task(services.interrupted())
    requesting = server.server_state.connections
    services.counters.connections = lambda: len(requesting) + len(hub.connections)
    interrupted.add_done_callback(lambda _: setattr(server, "should_exit", True))
    _log.info("web_started", url=settings.url, nodes=list(settings.nodes))
    gc.freeze()  # Modules and routes stay, so collections need not look at them.
    ready(settings.url)
    try:
        with watching_loop(asyncio.get_running_loop()):
            await server.serve([listening, *(listening.dup() for _ in range(_ACCEPTS - 1))])
        return interrupted.done() and interrupted.result()
    finally:
        gc.unfreeze()  # After a restore, the process goes on with new services.
        interrupted.cancel()
        hub.close()
        await services.close()
        _log.info("web_stopped", url=settings.url)


def sockets_of(
    hub: Hub, connections: int, default_headers: Callable[[], list[tuple[bytes, bytes]]]
) -> Sockets:
    """Return what up to so many connections share."""
    services = hub.services
    clob = ClobStreams(hub)
    return Sockets(
        connections,
        lambda: len(hub.connections),
        lambda request, peer: clob.accept(request, peer) or _accept(hub, request, peer),
        lambda problem: services.counters.requests.update([("", problem.http_status)]),
        services.connections,
        services.share_of,
        services.proxies.includes,
        cancel_requests().includes,
        FastPath(fast_endpoints(services), default_headers),
        services.backends.headers,
        services.admit_backend,
    )


def config_of(services: Services) -> uvicorn.Config:
    """Return uvicorn's settings, with the application."""
    return uvicorn.Config(
        MeteredApp(make_app(services, PAGES), services),
        http=WebProtocol,
        ws="none",
        lifespan="off",
        log_config=None,
        access_log=False,
        proxy_headers=False,
        server_header=False,
        timeout_keep_alive=_KEEP_ALIVE_SECONDS,
        timeout_graceful_shutdown=_END_SECONDS,
    )


def _listen(settings: WebSettings) -> socket.socket:
    family, _, _, _, address = socket.getaddrinfo(*settings.own, type=socket.SOCK_STREAM)[0]
    return socket.create_server(address[:2], family=family, backlog=_BACKLOG)


def _accept(
    hub: Hub, request: WSUpgradeRequest, peer: str
) -> WSListener | WSUpgradeResponseWithListener:
    """Return what handles a WebSocket, or why there is none."""
    path, _, query = request.path.partition(b"?")
    headers = headers_of(request)
    if path != STREAM_PATH:
        return _refused(404, b"streams are at /v1/stream")
    parameters = query.split(b"&")
    is_ordered, has_login = b"ordered=true" in parameters, b"login=true" in parameters
    known = {b"nonce": True, b"ordered": is_ordered, b"login": has_login}
    for name in (part.partition(b"=")[0] for part in parameters if part):
        if not known.get(name):
            named = quote_from_bytes(name[:40], "%").encode()
            taken = b"the stream takes: nonce, ordered=true, login=true"
            return _refused(400, b"unknown parameter '%s'; %s" % (named, taken))
    if has_login and b"x-api-key" in headers:
        return _refused(400, b"sign either the handshake or, with login=true, a message")
    settings = hub.services.settings
    origin = headers.get(b"origin", b"").decode("latin-1").lower()
    allowed = settings.origins | settings.other_origins
    if origin and origin not in allowed:  # A browser would send our cookie from any page.
        return _refused(403, b"pages of this origin may not use the streams")
    connection = OrderedConnection if is_ordered else TradingConnection
    login = LoginMessage() if has_login else None
    return connection(hub, Handshake(hub.services, headers, request.path, peer, login))


def _refused(status: int, text: bytes) -> WSUpgradeResponseWithListener:
    return WSUpgradeResponseWithListener(
        WSUpgradeResponse.create_error_response(status, text), None
    )
