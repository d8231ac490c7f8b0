"""Lets a node's machine renew its certificates without the authority.

The authority issues a key and a certificate for each year in advance. Only root can read these
spares, so a key that leaks from the running node still expires.
"""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

import msgspec
from cryptography.x509 import load_pem_x509_certificate

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.durable_files import write_whole
from quorumbook.node.tls.files import CLIENTS, FOLDER, PEERS

FILE: Final = "spare-certificates.json"
_RENEW_BEFORE: Final = timedelta(days=60)
"""That is a month before the first alert."""


def spares_file(data: Path) -> Path:
    """Return their place in root's folder, which `join` makes beside the data folder."""
    return Path(f"{data.absolute()}-join", FILE)


def read_spares(data: Path) -> dict[str, list[str]]:
    """Return a machine's spares, by the name of the file that they replace."""
    file = spares_file(data)
    return (
        msgspec.json.decode(file.read_bytes(), type=dict[str, list[str]]) if file.exists() else {}
    )


def renew(node: Path, spares: Mapping[str, Sequence[str]], *, now: bool = False) -> bool:
    """Replace a node's certificates if they expire soon, or `now`; return whether any was.

    Raises DeploymentError if there is no later one from the same authority.
    """
    soon, is_renewed = datetime.now(UTC) + _RENEW_BEFORE, False
    for name in (PEERS, CLIENTS):
        file = node / FOLDER / name
        used = load_pem_x509_certificate(file.read_bytes())
        if not now and used.not_valid_after_utc > soon:
            continue
        for spare in map(str.encode, spares.get(name, ())):
            one = load_pem_x509_certificate(spare)
            is_later = one.not_valid_after_utc > max(soon, used.not_valid_after_utc)
            if is_later and (one.issuer, one.subject) == (used.issuer, used.subject):
                write_whole(file, spare)
                is_renewed = True
                break
        else:
            raise DeploymentError(
                f"{file} expires on {used.not_valid_after_utc.date()}, and this machine has no "
                "later certificate: see docs/operate/keys.md"
            )
    return is_renewed
