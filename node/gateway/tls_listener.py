"""The listener of a client port with TLS.

A connection counts from its first packet, and has one deadline for handshake and login together.
"""

import asyncio
import ssl
from collections.abc import Callable
from typing import TYPE_CHECKING

from quorumbook.node.gateway.budgets import TLS_HANDSHAKE_US
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.connection_register import charge_connection, origin
from quorumbook.node.gateway.task_queue import TaskQueue
from quorumbook.node.protocol import refusals
from quorumbook.node.tls.tls_handshake import TlsHandshake

if TYPE_CHECKING:
    from quorumbook.node.gateway.services import Services


class TlsListener:
    """Accepts clients through a TLS handshake."""

    def __init__(self, services: Services, context: Callable[[], ssl.SSLContext]) -> None:
        """Call `context` for every connection, because certificates may have been replaced."""
        self.services = services
        self._context = context
        self.entering: dict[ClientTlsHandshake, None] = {}
        self.handshakes = TaskQueue(services.loop, services.processor)

    def accept(self) -> asyncio.Protocol:
        """Return the protocol for the next connection."""
        return ClientTlsHandshake(self, self._context())

    def close(self) -> None:
        """End the handshakes that are under way."""
        for entrance in list(self.entering):
            entrance.abort()


class ClientTlsHandshake(TlsHandshake):
    """One client in its handshake."""

    def __init__(self, listener: TlsListener, context: ssl.SSLContext) -> None:
        """Allow as long as for a login."""
        services = listener.services
        super().__init__(context, services.limits.login_ms / 1_000)
        self._listener = listener
        self._address = ""
        self._since = services.loop.time()
        self._has_spoken = asyncio.Event()
        self._is_probe = False
        """Whether it connected and closed without a byte, as a load balancer does."""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Begin the handshake.

        If there are too many, close silently: the client could not read a refusal yet.
        """
        services = self._listener.services
        peer = transport.get_extra_info("peername")
        self._address = str(peer[0]) if peer else ""
        source = origin(self._address)
        if charge_connection(services.processor, services.limits, source, TLS_HANDSHAKE_US):
            refusal = refusals.TOO_MANY_FROM_ADDRESS
        else:
            refusal = services.register.add_handshake(self, self._address)
        if refusal:
            services.counters.refusals[refusal] += 1
            transport.abort()  # type: ignore[attr-defined]  # every transport of a socket can
            return
        self._listener.entering[self] = None
        super().connection_made(transport)

    async def turn(self) -> None:
        """Wait until the client has sent data, and until earlier handshakes had their turn."""
        await self._has_spoken.wait()
        is_next = asyncio.Event()
        self._listener.handshakes.add(origin(self._address), is_next.set)
        await is_next.wait()

    def data_received(self, data: bytes) -> None:
        """Buffer the first bytes, and leave the others in the socket until it is its turn."""
        super().data_received(data)
        if not self._has_spoken.is_set():
            self.plain.pause_reading()
            self._has_spoken.set()

    def connection_lost(self, exc: Exception | None) -> None:
        """Stop waiting."""
        self._is_probe = not self._has_spoken.is_set()
        super().connection_lost(exc)
        self._has_spoken.set()

    def _leave(self) -> None:
        del self._listener.entering[self]
        self._listener.services.register.remove_handshake(self, self._address)

    def evict(self) -> None:
        """End the handshake, because the node is full and another client connects."""
        self._leave()
        self._listener.services.counters.refusals[refusals.TOO_MANY_CONNECTIONS] += 1
        self.abort()

    def opened(self) -> asyncio.Protocol:
        """Admit the client. The time of the handshake counts towards the login timeout."""
        self._leave()
        return Connection(self._listener.services, self.plain, self._since)

    def failed(self, error: Exception) -> None:
        """Count it, unless it was refused before it began, or never was a client."""
        del error
        if self in self._listener.entering:
            self._leave()
            if not self._is_probe:
                self._listener.services.counters.handshakes_failed += 1
