"""What a node proves itself with, and whom it believes.

The files are looked at for every new connection, so that replacing them takes no restart.
"""

import ssl
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from cryptography.x509 import load_pem_x509_certificates

from quorumbook.node.tls.current import Current
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS, peer_name


class CredentialsError(Exception):
    """A node that needs certificates cannot use those that it has."""

    def __init__(self, folder: Path, reason: object) -> None:
        super().__init__(
            f"the certificates in {folder} cannot be used: {reason}; "
            "`quorumbook keys issue-certificates` creates what is missing"
        )


class PeerContexts(NamedTuple):
    """The TLS contexts for a connection between two nodes, for both sides."""

    listening: ssl.SSLContext
    dialling: ssl.SSLContext


class Credentials:
    """The certificates of one node, as its files are now."""

    def __init__(self, data: Path, *, peers: bool, clients: bool) -> None:
        """Read those that are used. Raises CredentialsError when one cannot be."""
        self._folder = data / FOLDER
        files = [AUTHORITIES, *([PEERS] if peers else []), *([CLIENTS] if clients else [])]
        self._files = [self._folder / name for name in files]
        self._peers = self._read(PEERS, _peer_contexts) if peers else None
        self._clients = self._read(CLIENTS, _client_port_context) if clients else None
        self.ends_at()

    def _read[T](self, name: str, make: Callable[[Path, Path], T]) -> Current[T]:
        own, authorities = self._folder / name, self._folder / AUTHORITIES
        try:
            return Current((own, authorities), lambda: make(own, authorities))
        except (OSError, ValueError) as error:
            raise CredentialsError(self._folder, error) from error

    @property
    def peers(self) -> Callable[[], PeerContexts] | None:
        """Return a source of contexts for the next peer; None if peers use no TLS."""
        return self._peers.get if self._peers is not None else None

    @property
    def clients(self) -> Callable[[], ssl.SSLContext] | None:
        """Return a source of contexts for the next client; None if clients use no TLS."""
        return self._clients.get if self._clients is not None else None

    def ends_at(self) -> dict[str, int]:
        """Return when the first certificate in each file expires, in seconds since 1970.

        Raises CredentialsError if a file cannot be read.
        """
        try:
            return {file.stem: _first_end(file.read_bytes()) for file in self._files}
        except (OSError, ValueError) as error:
            raise CredentialsError(self._folder, error) from error


def certified(certificate: dict[str, Any] | None, node: int) -> bool:
    """Return whether a certificate, as the ssl module returns it, belongs to `node`."""
    names = (certificate or {}).get("subjectAltName", ())
    return ("DNS", peer_name(node)) in names


def _peer_contexts(own: Path, authorities: Path) -> PeerContexts:
    listening = _context(ssl.PROTOCOL_TLS_SERVER, own)
    listening.load_verify_locations(authorities)
    listening.verify_mode = ssl.CERT_REQUIRED
    dialling = _context(ssl.PROTOCOL_TLS_CLIENT, own)
    dialling.load_verify_locations(authorities)
    return PeerContexts(listening, dialling)


def _client_port_context(own: Path, _authorities: Path) -> ssl.SSLContext:
    return _context(ssl.PROTOCOL_TLS_SERVER, own)


def _context(side: int, own: Path) -> ssl.SSLContext:
    context = ssl.SSLContext(side)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    context.load_cert_chain(own)
    if side == ssl.PROTOCOL_TLS_SERVER:
        # No session resumption: each connection must present a valid certificate.
        context.num_tickets = 0
    return context


def _first_end(content: bytes) -> int:
    ends = [one.not_valid_after_utc for one in load_pem_x509_certificates(content)]
    return int(min(ends).timestamp())
