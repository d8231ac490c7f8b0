"""Trades over `/v1/stream` with the `websockets` library, which checks every frame."""

import itertools
import json
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from websockets.sync.client import ClientConnection, connect

from tests.support.web.browser import Browser


class OrderStream:
    """Sends commands, and finds their answers."""

    def __init__(self, socket: ClientConnection) -> None:
        """Use an open connection."""
        self.socket = socket
        self._numbers = itertools.count(1)
        self._answers: dict[object, Any] = {}

    def __call__(self, op: str, **fields: object) -> Any:
        """Send a command, and return the data of its answer."""
        return self.answer(self.send(op, **fields))

    def send(self, op: str, **fields: object) -> object:
        """Send a command, and return its ID."""
        command = {"op": op, "id": next(self._numbers), **fields}
        self.socket.send(json.dumps(command))
        return command["id"]

    def answer(self, name: object) -> Any:
        """Return the data of the answer with this ID."""
        for _ in range(5_000):  # The server sends a heartbeat every second.
            if name in self._answers:
                break
            message = json.loads(self.socket.recv(30))
            if message["type"] == "answer":
                assert message["id"] not in self._answers
                self._answers[message["id"]] = message["data"]
        return self._answers.pop(name)


def handshake_of(client: Browser) -> tuple[str, dict[str, str]]:
    """Return a new address and the headers with which a client opens a stream."""
    path = f"/v1/stream?nonce={secrets.token_hex(8)}"
    return path, client.signature("GET", path, b"") if client.key else {"Cookie": client.cookie}


@contextmanager
def order_stream(
    client: Browser, handshake: tuple[str, dict[str, str]] | None = None, **more: str
) -> Iterator[OrderStream]:
    """Open a stream with the client's key or cookie, and `more` headers."""
    path, headers = handshake or handshake_of(client)
    url = client.url.replace("http", "ws") + path
    with connect(url, additional_headers=headers | more, proxy=None, max_queue=None) as socket:
        yield OrderStream(socket)
