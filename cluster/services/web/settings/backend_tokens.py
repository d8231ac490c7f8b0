"""The names and tokens of backends. Settings have only a token's hash, so they may be public."""

import hashlib
import re
import secrets
from collections.abc import Mapping
from typing import Final

_NAME: Final = re.compile(r"[a-z][a-z0-9_-]{0,31}")
_HASH: Final = re.compile(r"[0-9a-f]{64}")
_TOKEN: Final = re.compile(rb"backend_[0-9a-f]{64}")
"""The prefix tells a token from its hash, so that nobody publishes the wrong one."""


def new_token() -> bytes:
    """Return a token. It is too long to be guessed from its hash."""
    return b"backend_" + secrets.token_hex(32).encode()


def is_token(text: bytes) -> bool:
    """Return whether a text has the form of a token."""
    return bool(_TOKEN.fullmatch(text))


def hash_of(token: bytes) -> str:
    """Return what stands for a token in the settings."""
    return hashlib.sha256(token).hexdigest()


def check_name(name: str) -> None:
    """Raise ValueError unless a backend may have this name, which the metrics show."""
    if not _NAME.fullmatch(name):
        raise ValueError(
            "a backend's name has up to 32 small letters, digits, - and _, and begins with a letter"
        )


def check_backends(backends: Mapping[str, object]) -> None:
    """Raise ValueError unless each name has the hash of a token of its own."""
    for name, value in backends.items():
        check_name(name)
        if not isinstance(value, str) or not _HASH.fullmatch(value):
            raise ValueError(
                f"the backend {name} needs the hash that `quorumbook web backend` prints, "
                "and never the token itself"
            )
    if len(set(backends.values())) < len(backends):
        raise ValueError("each backend needs a token of its own")
