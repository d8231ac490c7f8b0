"""Who trades on a WebSocket: the key or the login of its handshake, for as long as that works.

A signed handshake opens only one connection that may trade. Its signature covers no order, so a
copy would be as good as the key. A page signs a message instead: see `login_message`.
"""

import asyncio
import secrets
from collections.abc import Mapping
from typing import Final

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.login_message import LoginMessage
from quorumbook.cluster.services.web.transport.http.callers import Access, Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem


class Handshake:
    """The request that opened a connection, which says who trades on it."""

    def __init__(
        self,
        services: Services,
        headers: Mapping[bytes, bytes],
        target: bytes,
        hop: str,
        login: LoginMessage | None = None,
    ) -> None:
        """Begin to find out who that is. With `login`, only the first message says it."""
        self._services = services
        self.login: Final = login
        # A command brings its own.
        self.headers: Final = {
            name: value
            for name, value in headers.items()
            if name not in {b"traceparent", b"x-csrf-token"}
        }
        self.hop: Final = hop
        self.peer: Final = services.peer_of(headers, hop)
        self._name = "stream " + headers.get(b"x-signature", b"").lower().decode("latin-1")
        self._mark = secrets.token_hex(8)
        """Stored under the signature's name, if this connection is the first with it."""
        self._is_copy = False
        self._stored_mark: asyncio.Task[str | None] | None = None
        """Read at once: the database may have forgotten it when the first command comes."""
        self._key = ""
        """The API key, once it is known that this connection may trade with it."""
        self._checking: asyncio.Task[Caller] | None = None
        self.identified: Final = asyncio.create_task(self._identify(target))

    def take_login(self, message: bytes) -> None:
        """Take the first message. `identified` says what becomes of it."""
        assert self.login is not None
        signed = self.login.take(message, self._services.logins)
        if signed is not None:  # Ordered commands are signed together with it.
            self.headers[b"x-api-key"] = signed.key.encode()
            self.headers[b"x-signature"] = signed.signature.encode()

    def known_trader(self) -> Caller | None:
        """Return who trades, if their key was checked a moment ago."""
        return self._services.logins.just_accepted(self._key, self.peer)

    async def trader(self) -> Caller:
        """Return who trades, if the key or the login still works. Raises Problem, ClientError."""
        logins = self._services.logins
        if self._key:
            return await logins.of_key(self._key, self.peer)
        if self._checking is None:
            self._checking = asyncio.create_task(self._check())
        await asyncio.wait([self._checking])
        if (error := self._checking.exception()) is not None:
            raise error.with_traceback(None)  # Each raise would make the traceback longer.
        caller = self._checking.result()
        if caller.key:
            self._key = caller.key
            return await logins.of_key(caller.key, self.peer)
        return await logins.identify(self.headers, "GET", b"", b"", self.peer)

    async def _identify(self, target: bytes) -> Caller:
        services = self._services
        if self.login is not None:
            return await services.logins.of_key(await self.login.key(), self.peer)
        caller = await services.logins.identify(self.headers, "GET", target, b"", self.peer)
        origin = self.headers.get(b"origin", b"").decode("latin-1").lower()
        if caller.session and origin and origin not in services.settings.origins:
            raise Problem(403, "origin_not_allowed", "pages of other sites need an API key")
        if caller.key and caller.access >= Access.TRADE:
            self._is_copy = services.retries.first_key(self._name, self._mark) != self._mark
            if not self._is_copy:
                services.retries.share_key(self._name, self._mark)
                self._stored_mark = asyncio.create_task(services.retries.shared_key(self._name))
        return caller

    async def _check(self) -> Caller:
        """Raise Problem unless this connection may trade at all."""
        try:
            caller = await self.identified
        except Problem as problem:
            if problem.retry_after_ms:
                raise _not_identified() from problem
            raise
        except ClientError as error:
            raise _not_identified() from error
        if caller.key:
            # The signature covers no order. With a copy of it, a thief could send any.
            first = await self._stored_mark if self._stored_mark else None
            if self._is_copy or first not in {None, self._mark}:
                message = (
                    "another connection was opened with this signature: connect again, "
                    "and sign a new address such as /v1/stream?nonce=123"
                )
                raise Problem(401, "signature_reused", message)
        return caller


def _not_identified() -> Problem:
    return Problem(401, "login_required", "the login could not be checked in time: connect again")
