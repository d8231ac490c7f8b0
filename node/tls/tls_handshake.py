"""A socket until its TLS handshake is done.

The connection behind it is made only then: half a handshake costs this one object, and whoever owns
it can see its address, count it and end it.
"""

import asyncio
import ssl
from abc import abstractmethod
from typing import cast


class TlsHandshake(asyncio.Protocol):
    """Runs a TLS handshake on a plain transport, and passes the encrypted one on."""

    plain: asyncio.Transport
    """The transport of the encrypted bytes, with a buffer of its own."""

    def __init__(self, context: ssl.SSLContext, seconds: float, server_name: str = "") -> None:
        """Allow `seconds` to begin, and to end. The dialling side sets the `server_name`."""
        self._context = context
        self._seconds = seconds
        self._server_name = server_name
        self._inner: asyncio.Protocol | None = None
        self._early = bytearray()
        self._lost: Exception | None = None
        self._aborted = False
        self._task: asyncio.Task[None] | None = None

    async def turn(self) -> None:
        """Return when the handshake may begin: at once, unless others must come first.

        It need not check whether the other side is still connected.
        """

    @abstractmethod
    def opened(self) -> asyncio.Protocol:
        """Return the protocol for the connection once the handshake is done."""

    @abstractmethod
    def failed(self, error: Exception) -> None:
        """Handle a failed handshake and its reason."""

    def abort(self) -> None:
        """End it now."""
        self._aborted = True
        if self._task is not None:
            self.plain.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Begin the handshake."""
        self.plain = cast("asyncio.Transport", transport)
        if self._aborted:
            self.plain.abort()
            return
        self._task = asyncio.get_running_loop().create_task(self._enter())

    async def _enter(self) -> None:
        loop = asyncio.get_running_loop()
        try:
            async with asyncio.timeout(self._seconds):
                await self.turn()
                # A transport reads as soon as it is created: the first bytes may have arrived
                # already.
                loop.call_soon(self._pass_on, bytes(self._early))
                self._early.clear()
                if self.plain.is_closing():
                    raise ConnectionResetError("closed before the handshake")
                stream = await loop.start_tls(
                    self.plain,
                    self,
                    self._context,
                    server_side=not self._server_name,
                    server_hostname=self._server_name or None,
                    ssl_handshake_timeout=self._seconds,
                    ssl_shutdown_timeout=self._seconds,
                )
            if stream is None or stream.get_extra_info("ssl_object") is None:
                raise ConnectionResetError("closed during the handshake")
        except (OSError, RuntimeError) as error:  # RuntimeError: closed before it began.
            self.plain.abort()
            # Its frames refer to this object. A node may never collect that cycle with its buffers.
            self.failed(error.with_traceback(None))
            return
        loop.call_soon(self._hand_over, stream)  # The loop now reports exceptions from this call.

    def _hand_over(self, stream: asyncio.Transport) -> None:
        if self._lost is not None or self._aborted:
            self.failed(self._lost or ConnectionAbortedError("given up as its handshake ended"))
            return
        inner = self._inner = self.opened()
        stream.set_protocol(inner)
        inner.connection_made(stream)
        if self._early:
            inner.data_received(bytes(self._early))

    def _pass_on(self, data: bytes) -> None:
        """Pass TLS the bytes that arrived before it, and before those that it reads itself."""
        while data and not self.plain.is_closing():
            tls = cast("asyncio.BufferedProtocol", self.plain.get_protocol())
            room = memoryview(tls.get_buffer(len(data)))
            size = min(len(room), len(data))
            room[:size] = data[:size]
            tls.buffer_updated(size)
            data = data[size:]

    def data_received(self, data: bytes) -> None:
        """Buffer bytes that arrive before TLS reads, or with the end of its handshake."""
        self._early += data

    def connection_lost(self, exc: Exception | None) -> None:
        """Report the loss to the protocol that has the connection, or would have received it."""
        lost = exc or ConnectionResetError("closed by the other end")
        if self._inner is not None:
            self._inner.connection_lost(exc)
        elif self._task is None:
            self.failed(lost)
        else:
            self._lost = lost


def unsent(stream: asyncio.WriteTransport, plain: asyncio.WriteTransport | None) -> int:
    """Return how many bytes a socket has not accepted, before and after encryption."""
    size = stream.get_write_buffer_size()
    return size if plain is None else size + plain.get_write_buffer_size()
