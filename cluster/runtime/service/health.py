"""Serves a program's metrics, and whether it is ready, over HTTP."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final, Protocol
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

from prometheus_client import CollectorRegistry, make_wsgi_app, start_http_server
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from quorumbook.cluster.runtime.service.steps import why_stuck
from quorumbook.node.watchdog import stalled_seconds

_HUNG_SECONDS: Final = 120.0
"""Some programs block their event loop for a while, as during a transaction of the database."""


class Figures(Protocol):
    """What a long-running program tells Prometheus and health checks."""

    def collect(self) -> Iterator[Metric]:
        """Yield every figure."""

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""


def serve(
    metrics: Collector,
    host: str,
    port: int,
    trouble: Callable[[], str] | None = None,
    pages: Mapping[str, WSGIApplication] | None = None,
    more: Iterable[Collector] = (),
) -> Callable[[], None]:
    """Serve Prometheus at any kind of address; return a function that ends that. Raises OSError.

    With `trouble`, /healthz and /readyz answer 503 and its text while it returns one, and
    `pages` answer their paths.
    """
    registry = CollectorRegistry()
    for collector in (metrics, *more):
        registry.register(collector)
    server, thread = start_http_server(port, host, registry)
    if trouble is not None:
        server.set_app(_with_health(make_wsgi_app(registry), trouble, pages or {}))

    def stop() -> None:
        server.shutdown()
        server.server_close()
        thread.join()

    return stop


def _with_health(
    metrics: WSGIApplication, trouble: Callable[[], str], pages: Mapping[str, WSGIApplication]
) -> WSGIApplication:
    def answer(request: WSGIEnvironment, start: StartResponse) -> Iterable[bytes]:
        path = request["PATH_INFO"]
        if path not in {"/healthz", "/readyz", "/livez"}:
            return pages.get(path, metrics)(request, start)
        reason = "" if path == "/livez" else trouble() or why_stuck()
        if stalled_seconds() > _HUNG_SECONDS:
            reason = "the event loop is hung"
        status = "503 Service Unavailable" if reason else "200 OK"
        start(status, [("Content-Type", "text/plain; charset=utf-8")])
        return [f"{reason or 'ok'}\n".encode()]

    return answer
