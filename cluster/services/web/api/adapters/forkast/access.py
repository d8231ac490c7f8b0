"""Who calls: a wallet that has logged in, by the token in the Authorization header."""

import hmac
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from typing import Any, Final

import msgspec

from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint
from quorumbook.cluster.services.web.api.serving.operations import Access, Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.forkast_texts import check_text
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.config import clocks

TOKEN_SECONDS: Final = 86_400
_HEADER: Final = {"alg": "HS256", "typ": "JWT"}


class _Claims(msgspec.Struct):
    sub: str
    """The wallet's address, in small hexadecimal digits."""
    exp: int
    """In seconds."""
    aud: str = ""
    """The cluster's ID. Tokens of version 12dd9f1 have none."""
    text: int = 1
    """The number of the text that the wallet has signed."""


class ForkastEndpoint(Endpoint):
    """An operation for Forkast's client. It refuses what it does not know."""

    checks_reads = True

    async def identify(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> Caller:
        """Return whose token it is; nobody without one. Raises Problem, ClientError."""
        del target, body, peer
        kind, _, token = headers.get(b"authorization", b"").decode("latin-1").partition(" ")
        if kind.lower() != "bearer":
            return Caller()
        owners = self.services.owners
        await owners.current()
        address, text = read_token(self.services.key, token.strip(), owners.cluster)
        account = await owners.account_of(address)
        if account:  # Otherwise the token opens nothing, and strangers must not fill the table.
            await check_text(self.services.permissions, address, text)
        return Caller(address=address, account=account, access=Access.TRADE)


def make_token(key: ServerKey, address: bytes, cluster: bytes, text: int = 1) -> str:
    """Return a token (JWT) for a wallet, which works for a day."""
    claims = _Claims(address.hex(), int(clocks.time()) + TOKEN_SECONDS, cluster.hex(), text)
    said = f"{_part(_HEADER)}.{_part(claims)}"
    return f"{said}.{_signature(key, said)}"


def read_token(key: ServerKey, token: str, cluster: bytes) -> tuple[bytes, int]:
    """Return the wallet that has logged in, and the number of its text. Raises Problem."""
    said, _, signature = token.rpartition(".")
    if hmac.compare_digest(signature.encode(), _signature(key, said).encode()):
        claims = msgspec.json.decode(_bytes(said.partition(".")[2]), type=_Claims)
        if claims.exp > clocks.time() and claims.aud in {"", cluster.hex()}:
            return bytes.fromhex(claims.sub), claims.text
    raise Problem(401, "token_invalid", "the access token has ended: log in again")


def _signature(key: ServerKey, said: str) -> str:
    return _text(bytes.fromhex(key.derive("forkast token", said)))


def _part(content: Any) -> str:  # noqa: ANN401 - whatever JSON can hold
    return _text(msgspec.json.encode(content))


def _text(content: bytes) -> str:
    return urlsafe_b64encode(content).rstrip(b"=").decode()


def _bytes(text: str) -> bytes:
    return urlsafe_b64decode(text + "=" * (-len(text) % 4))
