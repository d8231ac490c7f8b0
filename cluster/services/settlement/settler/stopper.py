"""Halts the exchange with the stopper's key of the settler's machine."""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Final

import structlog

from quorumbook.client import Client
from quorumbook.client.errors import KeyFileError, LoginRefusedError, RejectedError
from quorumbook.cluster.services.settlement.alarms import CannotHaltAlarm
from quorumbook.node.domain.terms import PauseLevel, PauseScope, Role

_log = structlog.get_logger()


class Stopper:
    """Its methods raise CannotHaltAlarm and ClientError. The key can lift no halt."""

    def __init__(self, connect: Callable[[], Client]) -> None:
        """Call `connect` for each use, so that a new key works without a restart."""
        self._connect: Final = connect
        self._checked_key: int | None = None

    @property
    def is_ready(self) -> bool:
        """Whether the exchange accepted the key at the last check that got an answer."""
        return self._checked_key is not None

    async def check(self) -> None:
        """Find out whether the key could halt the exchange."""
        async with self._client() as client:
            number = await client.queries.own_key()
            if number != self._checked_key:  # A session is a log entry, so it is opened only once.
                self._checked_key = None
                if (await client.open()).session.role not in {Role.STOPPER, Role.OPERATOR}:
                    raise CannotHaltAlarm("its key has another role")
                self._checked_key = number

    async def halt(self) -> None:
        """Halt the exchange, unless it is halted."""
        async with self._client() as client:
            if (PauseScope.VENUE, 0, PauseLevel.HALTED) not in await client.queries.pauses():
                await client.open()
                reply = await client.admin.pause(PauseScope.VENUE, PauseLevel.HALTED)
                _log.error("exchange_halted", log_index=reply.log_index)

    @asynccontextmanager
    async def _client(self) -> AsyncIterator[Client]:
        try:
            client = self._connect()
            try:
                yield client
            finally:
                await client.close()
        except (KeyFileError, LoginRefusedError, RejectedError) as error:
            self._checked_key = None
            raise CannotHaltAlarm(str(error)) from error
