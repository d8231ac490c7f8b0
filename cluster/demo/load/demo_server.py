"""The HTTP server inside `quorumbook demo`. It listens on loopback, and no other program has it.

GET /matches        the simulated league, for scheduler, resolvers and market maker
GET /cluster        the nodes, the order latency and the last failover, for the page
POST /kill-leader   needs the token of this run, which only the printed link contains
"""

import re
import secrets
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Final
from urllib.parse import unquote

from quorumbook.cluster.demo.load.demo_cluster import DemoCluster
from quorumbook.cluster.demo.load.simulated_league import SimulatedLeague
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.json_text import encode_json

PORT: Final = 99
"""Above the base port."""
_NEEDS_LINK: Final = "to kill the leader, open the link in the terminal"


class DemoServer(ThreadingHTTPServer):
    """Has the state of one run."""

    def __init__(self, deployment: Deployment) -> None:
        """Listen, but do not answer yet. Raises OSError."""
        super().__init__((LOCAL_HOST, deployment.base_port + PORT), _Handler)
        page_port = WEB.port_of(deployment.base_port)
        self.origins: Final = {f"http://{host}:{page_port}" for host in (LOCAL_HOST, "localhost")}
        self.url: Final = f"http://{LOCAL_HOST}:{self.server_port}"
        self.token: Final = secrets.token_hex(10)
        self.cluster: Final = DemoCluster(deployment)
        self.league: Final = SimulatedLeague(secrets.randbits(32))


@contextmanager
def demo_server(deployment: Deployment) -> Iterator[DemoServer]:
    """Serve during the block. Raises DeploymentError."""
    try:
        server = DemoServer(deployment)
    except OSError as error:
        raise DeploymentError(f"port {deployment.base_port + PORT}: {error.strerror}") from error
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


class _Handler(BaseHTTPRequestHandler):
    server: DemoServer
    timeout = 10

    def handle(self) -> None:
        with suppress(ConnectionError):  # A closed tab is no reason for a traceback.
            super().handle()

    def log_message(self, *_: object, **__: object) -> None:
        """Keep the terminal for the demo's report."""

    def do_OPTIONS(self) -> None:
        self._answer(HTTPStatus.OK, {})

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        if path == "/matches":
            numbers = map(int, re.findall("[0-9]{1,9}", unquote(query))[:100])
            self._answer(HTTPStatus.OK, {"matches": self.server.league.matches(numbers)})
        elif path == "/cluster":
            lacking = {} if self._has_token() else {"obstacle": _NEEDS_LINK}
            self._answer(HTTPStatus.OK, self.server.cluster.report() | lacking)
        else:
            self._answer(HTTPStatus.NOT_FOUND, {"message": "there is no such address"})

    def do_POST(self) -> None:
        if self.path != "/kill-leader":
            return self._answer(HTTPStatus.NOT_FOUND, {"message": "there is no such address"})
        if not self._has_token():
            return self._answer(HTTPStatus.FORBIDDEN, {"message": _NEEDS_LINK})
        try:
            self.server.cluster.kill_leader()
        except DeploymentError as error:
            return self._answer(HTTPStatus.CONFLICT, {"message": str(error)})
        return self._answer(HTTPStatus.OK, self.server.cluster.report())

    def _has_token(self) -> bool:
        given = self.headers.get("Authorization", "").encode(errors="replace")
        return secrets.compare_digest(given, f"Bearer {self.server.token}".encode())

    def _answer(self, status: HTTPStatus, body: object) -> None:
        content = encode_json(body)
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Cache-Control", "no-store")
        if (origin := self.headers.get("Origin", "")) in self.server.origins:
            self.send_header("Access-Control-Allow-Origin", origin)
            self.send_header("Access-Control-Allow-Headers", "Authorization")
            self.send_header("Access-Control-Max-Age", "600")
        self.end_headers()
        self.wfile.write(content)
