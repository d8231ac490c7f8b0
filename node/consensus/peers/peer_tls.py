"""TLS between nodes: each proves its number with a certificate before a word of the protocol."""

import asyncio
import ssl
from collections.abc import Callable
from typing import Final

from quorumbook.config.schema import Endpoint
from quorumbook.node.consensus.errors import CertificateRefusedError
from quorumbook.node.tls.credentials import PeerContexts, certified
from quorumbook.node.tls.files import peer_name
from quorumbook.node.tls.tls_handshake import TlsHandshake

PeerTls = Callable[[], PeerContexts]
"""Returns the TLS contexts for the next connection, because certificates may have been replaced."""

_STRANGE: Final = "its certificate is not of this cluster's authority"
_REASONS: Final = {
    9: "its certificate is not valid yet",
    10: "its certificate has expired",
    18: _STRANGE,
    19: _STRANGE,
    20: _STRANGE,
    21: _STRANGE,
    26: "its certificate is not for a peer",
    62: "it has the certificate of another node",
}
"""Explanations for operators, by OpenSSL's error number."""


class PeerTlsHandshake(TlsHandshake):
    """The TLS handshake of a connection with a peer, which is not authenticated yet."""

    def __init__(
        self,
        context: ssl.SSLContext,
        seconds: float,
        peer: int | None,
        opened: Callable[[PeerTlsHandshake], asyncio.Protocol],
        failed: Callable[[PeerTlsHandshake, Exception], None],
    ) -> None:
        """Dial `peer`, or listen if it is None. Then `opened` or `failed` is called once."""
        super().__init__(context, seconds, peer_name(peer) if peer is not None else "")
        self.peer = peer
        self.closed = asyncio.Event()
        """Set when it has failed, or when its connection is closed."""
        self._opened = opened
        self._failed = failed

    @property
    def peer_name(self) -> str:
        """Name the other end."""
        if self.peer is not None:
            return f"node {self.peer}"
        host, port = self.plain.get_extra_info("peername", ("an address", "unknown"))[:2]
        return f"the caller at {Endpoint(host, port)}"

    def opened(self) -> asyncio.Protocol:
        """Hand over."""
        return self._opened(self)

    def failed(self, error: Exception) -> None:
        """Report the error."""
        self._failed(self, error)


def require_certificate(stream: asyncio.BaseTransport, peer: int) -> None:
    """Return if the other end of `stream` has shown the certificate of node `peer`.

    Raises CertificateRefusedError.
    """
    if not certified(stream.get_extra_info("peercert"), peer):
        raise CertificateRefusedError(f"a node says that it is {peer} but has another certificate")


def channel_binding(stream: asyncio.BaseTransport | None) -> bytes | None:
    """Return a value that only the two ends of this TLS connection share; None without TLS.

    It is the dialer's Finished message, a MAC over the whole TLS handshake. The ssl module has no
    exporter (RFC 9266). If two TLS libraries ever disagree on it, frames keep their keyed hash.
    """
    tls: ssl.SSLObject | None = None if stream is None else stream.get_extra_info("ssl_object")
    return None if tls is None else tls.get_channel_binding("tls-unique")


def explain_disconnect(peer: int) -> CertificateRefusedError:
    """Return the most likely reason why a node closed the connection after the TLS handshake."""
    return CertificateRefusedError(
        f"node {peer} hung up behind the TLS handshake: its log says if it refuses our certificate"
    )


def explain_tls_failure(peer: str, error: ssl.SSLError) -> CertificateRefusedError:
    """Return the reason for a failed TLS handshake with `peer`, as text."""
    reason = _REASONS.get(getattr(error, "verify_code", 0))
    if reason is None:
        said = (error.reason or str(error)).replace("_", " ").lower()
        refuses = "alert" in said
        reason = f"it refuses our certificate ({said})" if refuses else f"no TLS with it ({said})"
    return CertificateRefusedError(f"{peer}: {reason}")
