"""The login by a message, for pages: a browser cannot put headers on a WebSocket.

The message signs a challenge that only its own connection has. So a copy is worthless at every
process, nothing has to be stored, and the browser's clock does not matter.
"""

import asyncio
import secrets
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.users.login.logins import Logins

LOGIN_SECONDS: Final = 10.0


class LoginChallenge(msgspec.Struct, frozen=True):
    """The first message of `/v1/stream?login=true`. Answer it with `StreamLogin`."""

    challenge: str
    type: Literal["challenge"] = "challenge"


class StreamLogin(msgspec.Struct, tag_field="op", tag="login", forbid_unknown_fields=True):
    """`signature` is the HMAC-SHA256 of `login`, a space and the challenge, with the secret."""

    key: Annotated[str, Meta(pattern="^[!-~]{1,64}$")]
    signature: Annotated[str, Meta(pattern="^[0-9a-fA-F]{64}$")]


class LoginAccepted(msgspec.Struct, frozen=True):
    """The connection is now as one whose handshake the key has signed."""

    type: Literal["logged_in"] = "logged_in"


_decode: Final = JsonDecoder(StreamLogin).decode


class LoginMessage:
    """The first message of a connection that has asked for a challenge."""

    def __init__(self) -> None:
        """Make the challenge."""
        self.challenge: Final = LoginChallenge(secrets.token_hex(16))
        self._signed: Final[asyncio.Future[StreamLogin | Problem]] = asyncio.Future()

    @property
    def is_awaited(self) -> bool:
        """Whether the next message must be the login."""
        return not self._signed.done()

    def take(self, message: bytes, logins: Logins) -> StreamLogin | None:
        """Return a login if its signature is right. `key` raises what is wrong with any other."""
        try:
            login = _decode(message)
        except msgspec.DecodeError as error:
            said = f"with login=true, the first message is the login: {error}"
            self._signed.set_result(Problem(401, "login_required", said))
            return None
        # Nothing else that a key signs is one line that begins with a word.
        signed = b"login " + self.challenge.challenge.encode()
        if not logins.has_signed(login.key, signed, login.signature.encode()):
            said = (
                "`signature` is not the HMAC-SHA256, with the key's secret, of `login`, a space "
                "and this connection's challenge"
            )
            self._signed.set_result(Problem(401, "signature_invalid", said))
            return None
        self._signed.set_result(login)
        return login

    async def key(self) -> str:
        """Return the API key that has signed the challenge. Raises Problem."""
        try:
            found = await asyncio.wait_for(self._signed, LOGIN_SECONDS)
        except TimeoutError:
            message = f"no login came within {LOGIN_SECONDS:.0f} seconds: connect again"
            raise refused("login_too_late", message, http_status=408) from None
        if isinstance(found, Problem):
            raise found
        return found.key
