"""Counts how often this process waits for an exchange. Requests that overlap count once."""

from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import pytest

from quorumbook.client.commands.command_sender import CommandSender
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Connection
from quorumbook.client.web.requests import WebApi


@dataclass
class Waits:
    """None of these figures depends on how fast the machine is."""

    round_trips: int = 0
    """Queries, commands and web requests that began while no other was on its way."""
    requests: int = 0
    logins: int = 0
    most_at_once: int = 0
    _running: int = 0

    def counting(self, send: Callable[..., Awaitable[Any]]) -> Callable[..., Awaitable[Any]]:
        """Return a method that does the same, and counts."""

        async def counted(*arguments: Any, **options: Any) -> Any:
            self.round_trips += not self._running
            self.requests += 1
            self._running += 1
            self.most_at_once = max(self.most_at_once, self._running)
            try:
                return await send(*arguments, **options)
            finally:
                self._running -= 1

        return counted


@contextmanager
def counted_waits() -> Iterator[Waits]:
    """Count during a block."""
    waits, log_in = Waits(), Connection.log_in

    def counted_login(*arguments: Any) -> Awaitable[Any]:
        waits.logins += 1
        return log_in(*arguments)

    with pytest.MonkeyPatch.context() as patch:
        for owner, name in ((Reader, "ask_with"), (CommandSender, "execute"), (WebApi, "send")):
            patch.setattr(owner, name, waits.counting(getattr(owner, name)))
        patch.setattr(Connection, "log_in", counted_login)
        yield waits
