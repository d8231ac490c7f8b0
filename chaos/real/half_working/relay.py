"""A TCP relay that accepts every connection, and can hold requests back."""

import select
import socket
import threading
import time
from contextlib import suppress
from socketserver import ThreadingTCPServer
from typing import Any, Final

from quorumbook.config import Endpoint

_CHUNK_BYTES: Final = 1 << 16
_LOOK_SECONDS: Final = 0.1


class Relay(ThreadingTCPServer):
    """Listens on a free port of its target's host, until `close`."""

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, target: Endpoint) -> None:
        """Pass everything on to `target`."""
        super().__init__((target.host, 0), self._carry)
        self._target = target
        self.address: Final = Endpoint(target.host, self.server_address[1])
        self.delay_seconds = 0.0
        """How long each request waits. A change also affects those that are waiting."""
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def close(self) -> None:
        """Accept no more connections."""
        self.shutdown()
        self.server_close()

    def _carry(self, client: socket.socket, *_: object) -> Any:  # noqa: ANN401 - in place of a handler class
        with suppress(OSError), socket.create_connection(self._target) as server:
            while True:
                source = select.select([client, server], [], [])[0][0]
                data, arrived = source.recv(_CHUNK_BYTES), time.monotonic()
                if not data:
                    return
                while source is client and time.monotonic() < arrived + self.delay_seconds:
                    time.sleep(_LOOK_SECONDS)
                (server if source is client else client).sendall(data)
