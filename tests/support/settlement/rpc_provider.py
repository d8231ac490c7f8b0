"""A simulated RPC provider with configurable limits and responses."""

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Final, NamedTuple

KEY: Final = "key-in-the-address"


class CannedResponse(NamedTuple):
    """An HTTP response that replaces the usual answer."""

    content: bytes | str
    status: int = 200
    headers: dict[str, str] = {}  # noqa: RUF012 - never changed


class Provider:
    """Answers each call with `answer`, unless `before` returns a response for the request."""

    def __init__(
        self,
        answer: Callable[[str, Any], Any],
        before: Callable[[list[dict[str, Any]]], CannedResponse | None] = lambda _: None,
    ) -> None:
        self.answer = answer
        self.before = before
        self.requests: list[list[str]] = []
        """The methods of each request."""
        self.url = ""

    def respond(self, content: bytes) -> CannedResponse:
        """Return the response to a request body."""
        asked = json.loads(content)
        calls = asked if isinstance(asked, list) else [asked]
        self.requests.append([call["method"] for call in calls])
        if response := self.before(calls):
            return response
        answers = [self._answer(call) for call in calls]
        return CannedResponse(json.dumps(answers if isinstance(asked, list) else answers[0]))

    def _answer(self, call: dict[str, Any]) -> dict[str, Any]:
        found = self.answer(call["method"], call["params"])
        outcome = found if isinstance(found, dict) and "error" in found else {"result": found}
        return {"jsonrpc": "2.0", "id": call["id"], **outcome}

    @contextmanager
    def running(self, host: str = "127.0.0.1") -> Iterator[Provider]:
        """Answer on a free port of this machine."""
        provider = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def do_POST(self) -> None:
                size = int(self.headers["Content-Length"])
                response = provider.respond(self.rfile.read(size))
                content = (
                    response.content.encode()
                    if isinstance(response.content, str)
                    else response.content
                )
                self.send_response_only(response.status)
                for name, value in {
                    "Content-Length": str(len(content)),
                    **response.headers,
                }.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(content)
                if response.headers.get("Content-Length"):
                    self.close_connection = True  # The body is shorter than announced.

            def log_message(self, *_: object) -> None:
                pass

        server = ThreadingHTTPServer((host, 0), Handler)
        server.daemon_threads = True
        thread = threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True)
        thread.start()
        self.url = f"http://{host}:{server.server_port}/{KEY}"
        try:
            yield self
        finally:
            server.shutdown()
            server.server_close()
            thread.join()


def refused(code: int, message: str) -> dict[str, Any]:
    """Return an answer that is an error."""
    return {"error": {"code": code, "message": message}}
