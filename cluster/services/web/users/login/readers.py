"""Logins of support and finance, who prove that they have a key with the role `reader`.

The key signs a token that names the site and works once. The login lasts only while the log gives
the key its role, so revoking the key ends it.
"""

import re
import secrets
from collections.abc import Callable
from typing import Final, NamedTuple

from nacl.exceptions import BadSignatureError
from nacl.signing import SigningKey, VerifyKey

from quorumbook.client.queries import Queries
from quorumbook.node.domain.terms import Role

PREFIX: Final = "reader-"
FRESH_SECONDS: Final = 2.0
_TOKEN: Final = re.compile(PREFIX + r"([0-9a-f]{16})-([0-9]{1,15})-([0-9a-f]{64})-([0-9a-f]{128})")
_ROLES: Final = frozenset({Role.READER, Role.OPERATOR})
"""A broker may read everything too, but it is a program and not a person."""


class ReaderToken(NamedTuple):
    """What a key has signed."""

    name: str
    """It names the login, so that the token works once."""
    expires_at: int
    public_key: bytes


def new_reader_token(key: SigningKey, origin: str, expires_at: int) -> str:
    """Return a token that logs a browser in at one site, until a time in milliseconds."""
    name = secrets.token_hex(8)
    signature = key.sign(_message(origin, name, expires_at)).signature
    return f"{PREFIX}{name}-{expires_at}-{bytes(key.verify_key).hex()}-{signature.hex()}"


def read_reader_token(token: str, origins: frozenset[str]) -> ReaderToken | None:
    """Return what a token says, if its key has signed it for one of these sites."""
    if parts := _TOKEN.fullmatch(token):
        found = ReaderToken(parts[1], int(parts[2]), bytes.fromhex(parts[3]))
        for origin in origins:
            try:
                message = _message(origin, found.name, found.expires_at)
                VerifyKey(found.public_key).verify(message, bytes.fromhex(parts[4]))
            except BadSignatureError:
                continue
            return found
    return None


def _message(origin: str, name: str, expires_at: int) -> bytes:
    """Return a text that no node takes for a login or a command."""
    return f"Quorumbook operator's page\n{origin}\n{name}\n{expires_at}".encode()


class Readers:
    """The keys whose holders may read the operator's page."""

    def __init__(self, queries: Queries, clock: Callable[[], float]) -> None:
        """Ask the nodes when the answer is needed."""
        self._queries = queries
        self._clock = clock
        self._keys: set[bytes] = set()
        self._read_at = float("-inf")

    async def includes(self, public_key: bytes) -> bool:
        """Return whether a key had such a role a moment ago. Raises ClientError."""
        if (now := self._clock()) - self._read_at > FRESH_SECONDS:
            keys = await self._queries.keys()
            self._keys = {key.public_key for key in keys if key.role in _ROLES and not key.revoked}
            self._read_at = now
        return public_key in self._keys
