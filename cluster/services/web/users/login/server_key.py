"""The key of the web processes: API secrets and tokens are derived from it and never stored."""

import secrets
from contextlib import suppress
from pathlib import Path
from typing import Final

from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.hmac import HMAC

from quorumbook.cluster.runtime.local.secret_files import create, make_folder
from quorumbook.config import key_files

_SIZE: Final = 32


class ServerKey:
    """Makes texts that only who has the key can make."""

    def __init__(self, secret: bytes) -> None:
        """Use 32 random bytes, the same in all processes that serve one exchange."""
        self._secret: Final = secret
        # Setting the key takes most of the time, and each request of a page derives three texts.
        self._keyed: Final = HMAC(self._secret, SHA256())

    def derive(self, purpose: str, *parts: str) -> str:
        """Return 64 hexadecimal digits for a purpose and what it is about."""
        signer = self._keyed.copy()
        signer.update("\0".join([purpose, *parts]).encode())
        return signer.finalize().hex()


def read_server_key(file: Path) -> ServerKey:
    """Return the key in a file, made if there is none. Raises ValueError for another content."""
    if not file.exists():
        make_folder(file.parent)
        with suppress(FileExistsError):  # Another process was faster.
            create(file, secrets.token_hex(_SIZE).encode() + b"\n")
    return ServerKey(key_files.read_key(file, "warn"))
