"""The two ways from a simulated page to a web process: directly, or through the proxy."""

import socket
import ssl
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final, NamedTuple, Protocol

from picows import WSListener, ws_connect

from tests.benchmarks.final.traffic import PATIENCE_SECONDS
from tests.support.free_ports import free_ports
from tests.support.web.balancing_proxy import PROXY_AUTHORITY, balancing_proxy
from tests.support.web.lean_client import Connection

IDLE_CONNECTIONS: Final = 1_024
"""That the proxy of a launch keeps to each web process."""


class Proxy(NamedTuple):
    """A running Caddy."""

    port: int
    process: int
    trust: ssl.SSLContext


@contextmanager
def running_proxy(folder: Path, web_port: int) -> Iterator[Proxy]:
    """Run Caddy with TLS and a launch's settings, in front of one web process."""
    (port,) = free_ports(1)
    with balancing_proxy(folder, port, [web_port], with_tls=True) as process:
        yield Proxy(port, process, ssl.create_default_context(cafile=folder / PROXY_AUTHORITY))


class Route(Protocol):
    """How one page reaches the exchange."""

    headers: dict[str, str]
    idle: deque[Connection]
    """Open connections that the next request can use."""

    async def prepare(self) -> None:
        """Open what loading the page would have opened."""

    async def connect(self) -> Connection:
        """Open a connection for requests."""

    async def stream(self, listener: Callable[[], WSListener], headers: dict[str, str]) -> None:
        """Open the WebSocket."""


class Direct:
    """The benchmark acts as the proxy: pages share connections, and name their addresses."""

    def __init__(self, port: int, address: str, idle: deque[Connection]) -> None:
        self._port, self.idle, self.headers = port, idle, {"X-Forwarded-For": address}

    async def prepare(self) -> None:
        """Do nothing, because the proxy opens connections when it needs them."""

    async def connect(self) -> Connection:
        """Open a connection for requests."""
        return await Connection.open(self._port)

    async def stream(self, listener: Callable[[], WSListener], headers: dict[str, str]) -> None:
        """Open the WebSocket."""
        await _stream(listener, f"ws://127.0.0.1:{self._port}", headers)


class Proxied:
    """The page has TLS connections of its own, from its own address. They use HTTP/1.1."""

    def __init__(self, proxy: Proxy, address: str) -> None:
        self._proxy, self._address = proxy, address
        self.idle, self.headers = deque[Connection](), {"Host": f"localhost:{proxy.port}"}

    async def prepare(self) -> None:
        """Open the connection over which a browser has loaded the page."""
        self.idle.append(await self.connect())

    async def connect(self) -> Connection:
        """Open a connection for requests."""
        return await Connection.open(self._proxy.port, self._address, trust=self._proxy.trust)

    async def stream(self, listener: Callable[[], WSListener], headers: dict[str, str]) -> None:
        """Open the WebSocket. Its library writes the header Host."""
        await _stream(
            listener,
            f"wss://localhost:{self._proxy.port}",
            {name: value for name, value in headers.items() if name != "Host"},
            ssl_context=self._proxy.trust,
            family=socket.AF_INET,
            local_addr=(self._address, 0),
        )


async def _stream(
    listener: Callable[[], WSListener], site: str, headers: dict[str, str], **options: Any
) -> None:
    await ws_connect(
        listener,
        f"{site}/v1/stream",
        extra_headers=headers,
        websocket_handshake_timeout=PATIENCE_SECONDS,
        **options,
    )
