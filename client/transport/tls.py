"""TLS towards a cluster whose client port speaks it."""

import asyncio
import math
import socket
import ssl
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from quorumbook.client.errors import KeyFileError


def client_context(authorities: Path | str) -> ssl.SSLContext:
    """Return a context that believes nodes with a certificate of the `authorities` in that file.

    The file is a cluster's `authority/authorities.pem`. Raises KeyFileError if it cannot be used.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    try:
        context.load_verify_locations(authorities)
    except OSError as error:  # An ssl.SSLError is one too.
        raise KeyFileError(f"{authorities} does not name an authority: {error}") from error
    return context


Tls = ssl.SSLContext | Path | str | None
"""How to speak TLS: believing a file of authorities, or by a context of one's own; None: not."""


def context_of(tls: Tls) -> ssl.SSLContext | None:
    """Return the context for one connection.

    A file is read for each, so that a cluster's authority can change while its clients run.
    """
    return client_context(tls) if isinstance(tls, Path | str) else tls


async def connect_with_tls[Protocol: asyncio.Protocol](
    protocol: Callable[[], Protocol],
    ip_address: str,
    port: int,
    context: ssl.SSLContext,
    name: str,
) -> tuple[asyncio.Transport, Protocol]:
    """Connect to the server with the certificate for `name`. Raises OSError.

    This may be cancelled at any moment. If uvloop's `create_connection` is cancelled just as the
    handshake begins, it leaves an exception that nobody can retrieve. So a cancellation shuts the
    socket down instead, which makes the handshake fail.
    """
    loop = asyncio.get_running_loop()
    family = socket.AF_INET6 if ":" in ip_address else socket.AF_INET
    plain = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        plain.settimeout(0)
        await loop.sock_connect(plain, (ip_address, port))
    except BaseException:
        plain.close()
        raise
    handshake = loop.create_task(
        loop.create_connection(protocol, sock=plain, ssl=context, server_hostname=name)
    )
    try:
        await asyncio.wait([handshake])
    except asyncio.CancelledError:
        with suppress(OSError):
            plain.shutdown(socket.SHUT_RDWR)
        with suppress(OSError):
            transport, _ = await handshake
            transport.abort()
        raise
    return handshake.result()


def why_not_connected(error: Exception) -> str:
    """Return what an attempt to connect ended with, and what to do where TLS meets none."""
    if isinstance(error, ssl.SSLError) and error.reason == "WRONG_VERSION_NUMBER":
        return "this port speaks no TLS: connect without `tls`"
    return repr(error)


def certificate_end(transport: asyncio.BaseTransport) -> float:
    """Return when the node's certificate expires, in seconds since 1970; infinity without one."""
    certificate = transport.get_extra_info("peercert")
    return ssl.cert_time_to_seconds(certificate["notAfter"]) if certificate else math.inf
