"""Real certificates for tests: a cluster's files, without a cluster."""

from pathlib import Path

from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import (
    Signer,
    make_authority,
    make_client_port,
    make_peer,
)
from quorumbook.node.tls.credentials import Credentials
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS

HOST = "127.0.0.1"


def write_certificates(
    folder: Path, signer: Signer, node: int, *, believed: Signer | None = None, days: int = 365
) -> Path:
    """Write a node's certificates, signed by `signer`, into `folder`, and return the folder.

    The node trusts the authority `believed`, which defaults to `signer`.
    """
    tls = folder / FOLDER
    tls.mkdir(parents=True, exist_ok=True)
    authority = (believed or signer).certificate.public_bytes(Encoding.PEM)
    (tls / AUTHORITIES).write_bytes(authority)
    (tls / PEERS).write_bytes(make_peer(signer, node, days))
    (tls / CLIENTS).write_bytes(make_client_port(signer, HOST, days))
    return folder


def credentials(folder: Path, signer: Signer, node: int, **options: object) -> Credentials:
    """Return the credentials of a node whose files were just written."""
    write_certificates(folder, signer, node, **options)  # type: ignore[arg-type]
    return Credentials(folder, peers=True, clients=True)


__all__ = ["HOST", "credentials", "make_authority", "write_certificates"]
