"""A withdrawal whose login somebody else signs.

The node sends a challenge, which the browser signs with a key that only it has. So the exchange
knows the owner's key, and this process can neither withdraw nor log in as the owner again.
"""

import asyncio
import struct
from pathlib import Path
from typing import Final

from quorumbook.client import LoginRefusedError, NotConnectedError, OutcomeUnknownError, Reply
from quorumbook.client.replies import parse_replies
from quorumbook.client.transport.tls import context_of
from quorumbook.config import Endpoint
from quorumbook.node.domain.replies import REPLY
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_login, encode_logout
from quorumbook.node.protocol.fields import field_i32, field_i64
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.protocol.versions import choose_version

WINDOW: Final = 16
ANSWER_SECONDS: Final = 10.0
_HEADER: Final = struct.Struct("<ihh")
_CHALLENGE: Final = struct.Struct("<8xhhi16s32s")


class ForwardedLogin:
    """One connection to the leader, which waits for a signature."""

    def __init__(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, public_key: bytes
    ) -> None:
        """Use an open connection for the holder of a key."""
        self._reader = reader
        self._writer = writer
        self._public_key = public_key
        self._version = 0
        self.statement = b""
        """What the key's holder signs."""

    @classmethod
    async def begin(
        cls, leader: Endpoint, authorities: Path | None, public_key: bytes
    ) -> ForwardedLogin:
        """Connect to the leader and take its challenge. Raises NotConnectedError."""
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                reader, writer = await asyncio.open_connection(*leader)
                # In one step, a timeout could make uvloop leave an exception that nobody retrieves.
                if context := context_of(authorities):
                    await writer.start_tls(context, server_hostname=leader.host)
                login = cls(reader, writer, public_key)
                frame = await login._next(messages.CHALLENGE)
        except (OSError, TimeoutError, EOFError) as error:
            raise NotConnectedError("the exchange does not answer") from error
        oldest, newest, node, cluster, nonce = _CHALLENGE.unpack_from(frame)
        login._version = choose_version(oldest, newest)
        terms = (login._version, messages.TRADE, 0, WINDOW)
        login.statement = login_statement(cluster, node, nonce, *terms, public_key)
        return login

    async def withdraw(self, signature: bytes, amount: int) -> Reply:
        """Log in with the signature, lock micro-USDC for a withdrawal, and log out.

        Raises LoginRefusedError, RejectedError, and OutcomeUnknownError when no reply came.
        """
        terms = (self._version, messages.TRADE, 0, WINDOW)
        self._writer.write(encode_login(*terms, self._public_key, signature))
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                frame = await self._next(messages.LOGIN_ACCEPTED)
        except (OSError, TimeoutError, EOFError) as error:
            raise NotConnectedError("the exchange does not answer") from error
        account = field_i32(frame, messages.ACCEPTED_ACCOUNT)
        frames = CommandFrames(1)
        frames.withdraw_request(account, amount)
        self._writer.write(frames.take())
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                (reply,) = parse_replies(await self._next(REPLY))
        except (OSError, TimeoutError, EOFError) as error:
            raise OutcomeUnknownError(1, "the connection broke") from error
        finally:
            self.close()
        return reply.accepted()

    def close(self) -> None:
        """Log out."""
        if not self._writer.is_closing():
            self._writer.write(encode_logout())
            self._writer.close()

    async def _next(self, wanted: int) -> bytes:
        """Return the next frame of a type. Raises LoginRefusedError, EOFError."""
        while True:
            header = await self._reader.readexactly(_HEADER.size)
            length, kind, _ = _HEADER.unpack(header)
            frame = header + await self._reader.readexactly(length - _HEADER.size)
            if kind == wanted:
                return frame
            if kind == messages.REFUSED:
                reason = Refusal(field_i32(frame, messages.REFUSED_REASON))
                self.close()
                raise LoginRefusedError(reason, field_i64(frame, messages.REFUSED_DETAIL))
            if kind == messages.REDIRECT:
                raise EOFError("another node leads now")


class WaitingLogins:
    """Logins that wait for their signatures, by the id that the browser got."""

    def __init__(self, waiting_max: int = 1_000) -> None:
        """Keep so many connections."""
        self._waiting_max = waiting_max
        self._waiting: dict[str, tuple[int, int, ForwardedLogin]] = {}

    def add(self, name: str, account: int, amount: int, login: ForwardedLogin) -> None:
        """Keep a login for as long as its answer may take."""
        while len(self._waiting) >= self._waiting_max:
            self._drop(next(iter(self._waiting)))
        self._waiting[name] = account, amount, login
        asyncio.get_running_loop().call_later(ANSWER_SECONDS, self._drop, name)

    def take(self, name: str, account: int) -> tuple[int, ForwardedLogin] | None:
        """Return the amount and the login of an account, once."""
        found = self._waiting.get(name)
        if found is None or found[0] != account:
            return None
        del self._waiting[name]
        return found[1:]

    def _drop(self, name: str) -> None:
        found = self._waiting.pop(name, None)
        if found is not None:
            found[2].close()
