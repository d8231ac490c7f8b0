"""A server on loopback that answers HTTP requests as a test says, also badly."""

import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple

import pytest

Act = Callable[[socket.socket], object]
"""What the server does with one request."""


class Asked(NamedTuple):
    """A request that has arrived. A proxy sees the whole address as its target."""

    method: str
    target: str
    headers: Message
    body: bytes


def answers(status: int = 200, content: bytes = b"ok", **headers: str) -> Act:
    """Answer at once. An underscore in the name of a header stands for a hyphen."""
    lines = [f"HTTP/1.1 {status} X", f"Content-Length: {len(content)}", "Connection: close"]
    lines += [f"{name.replace('_', '-')}: {value}" for name, value in headers.items()]
    return sends("\r\n".join([*lines, "", ""]).encode() + content)


def sends(raw: bytes) -> Act:
    """Send these bytes, and close the connection."""
    return lambda connection: connection.sendall(raw)


def drips(start: bytes = b"HTTP/1.1 200 OK\r\nContent-Length: 999999\r\n\r\n") -> Act:
    """Send `start`, and then a byte at a time without end."""

    def act(connection: socket.socket) -> None:
        connection.sendall(start)
        while not threading.Event().wait(0.02):
            connection.sendall(b"x")

    return act


@dataclass
class WebServer:
    """A running server, and what it was asked."""

    port: int = 0
    asked: list[Asked] = field(default_factory=list)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"


@contextmanager
def web_server(*acts: Act, tls: ssl.SSLContext | None = None) -> Iterator[WebServer]:
    """Treat the requests with `acts` in turn; the last one goes on."""
    running, connections = WebServer(), list[socket.socket]()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            running.asked.append(Asked(self.command, self.path, self.headers, body))
            connections.append(self.connection)
            with suppress(OSError):
                acts[min(len(running.asked), len(acts)) - 1](self.connection)

        do_POST = do_PUT = do_HEAD = do_CONNECT = do_GET  # noqa: N815 - the library's names

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        if tls is not None:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        running.port = server.server_port
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield running
        finally:
            server.shutdown()
            for connection in connections:
                with suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)


def name_proxy(monkeypatch: pytest.MonkeyPatch, proxy: str, no_proxy: str = "") -> None:
    """Make `proxy` the only one of the environment, for all schemes."""
    variables = dict.fromkeys(("http_proxy", "https_proxy", "all_proxy"), proxy)
    for name, value in (variables | {"no_proxy": no_proxy}).items():
        monkeypatch.setenv(name, value)
        monkeypatch.setenv(name.upper(), value)
