"""The page for operators and for what watches a node.

`/metrics`, `/status` and health checks, served by threads that never touch the loop.
"""

from collections.abc import Callable
from dataclasses import asdict
from http import HTTPStatus
from typing import Any, Final

from prometheus_client import CollectorRegistry, make_wsgi_app

from quorumbook.config.json_text import encode_json
from quorumbook.node.environment import real_environment
from quorumbook.node.telemetry.http_server import Answer, HttpServer, Request
from quorumbook.node.telemetry.metrics import NodeCollector, ProcessMetrics
from quorumbook.node.telemetry.readings import Readings
from quorumbook.node.watchdog import stalled_seconds

_READY: Final = frozenset({"/healthz", "/readyz"})
_HUNG_SECONDS: Final = 20.0
_USAGE: Final = b"try /metrics, /status, /healthz or /livez\n"


def status_of(now: Readings) -> dict[str, Any]:
    """Return the readings as the JSON object that `/status` serves."""
    return {
        "build": asdict(now.build),
        **asdict(now.standing),
        "checkpoint": asdict(now.snapshot),
        "venue": asdict(now.venue),
        "gateway": asdict(now.gateway),
        "consensus": asdict(now.consensus),
        "certificates": now.certificates,
        "rules": None if now.rules is None else asdict(now.rules),
        "members": asdict(now.members),
        "confirmation": asdict(now.confirmation),
        "progress": asdict(now.progress),
        "latency_ns": {
            name: {"count": one.count, "p50": one.quantile(0.5), "p99": one.quantile(0.99)}
            for name, one in now.histograms.items()
        },
    }


class OperatorPage:
    """An HTTP server on threads of its own."""

    def __init__(self, host: str, port: int, read: Callable[[], Readings]) -> None:
        """Bind the port at once; raises OSError if the address is in use."""
        registry = CollectorRegistry()
        registry.register(NodeCollector(read))
        registry.register(ProcessMetrics(read))
        self._metrics = make_wsgi_app(registry)
        self._read = read
        self._wall_ns = real_environment().wall_ns  # TLS uses the real clock too.
        self._server = HttpServer(host, port, self._answer)

    @property
    def port(self) -> int:
        """Return the port."""
        return self._server.port

    def start(self) -> None:
        """Begin to answer."""
        self._server.start()

    def stop(self) -> None:
        """Stop answering and free the port."""
        self._server.stop()

    def _answer(self, request: Request) -> Answer:
        if request.path == "/metrics":
            return self._answer_metrics(request)
        if request.path == "/status":
            body = encode_json(status_of(self._read()))
            return Answer(HTTPStatus.OK, [("Content-Type", "application/json")], body)
        if request.path not in {"/livez", *_READY}:
            return _text(HTTPStatus.NOT_FOUND, _USAGE)
        if stalled_seconds() > _HUNG_SECONDS:
            return _text(HTTPStatus.SERVICE_UNAVAILABLE, b"the event loop is hung\n")
        if request.path in _READY and (reason := self._why_unready()):
            return _text(HTTPStatus.SERVICE_UNAVAILABLE, reason)
        return _text(HTTPStatus.OK, b"ok\n")

    def _why_unready(self) -> bytes:
        now = self._read()
        if any(end * 10**9 <= self._wall_ns() for end in now.certificates.values()):
            return b"a certificate has expired\n"
        if not now.standing.leader:
            return b"no leader\n"
        return f"{now.progress.trouble}\n".encode() if now.progress.trouble else b""

    def _answer_metrics(self, request: Request) -> Answer:
        """Have the client library choose the format, and whether to compress it."""
        said: list[tuple[str, list[tuple[str, str]]]] = []
        environment = {
            "REQUEST_METHOD": "GET",
            "PATH_INFO": request.path,
            "QUERY_STRING": request.query,
            "HTTP_ACCEPT": ",".join(request.headers.get_all("Accept", [])),
            "HTTP_ACCEPT_ENCODING": ",".join(request.headers.get_all("Accept-Encoding", [])),
        }
        body = b"".join(self._metrics(environment, lambda *status: said.append(status)))
        ((status, headers),) = said
        return Answer(HTTPStatus(int(status.split()[0])), headers, body)


def _text(code: HTTPStatus, text: bytes) -> Answer:
    return Answer(code, [("Content-Type", "text/plain; charset=utf-8")], text)
