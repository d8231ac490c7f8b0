"""The pauses and kill switches that hold for everybody, kept fresh for many readers."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final, Literal

import msgspec

from quorumbook.client import ClientError
from quorumbook.client.commands.vault import Vault
from quorumbook.client.queries import Queries
from quorumbook.config import clocks
from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope

FRESH_SECONDS: Final = 1.0
Subject = Literal["exchange", "event", "market", "account"]
Level = Literal["post_only", "cancel_only", "halted", "stopped"]
_ANSWER_SECONDS: Final = 1.0
_STRICTEST_FIRST: Final[tuple[Level, ...]] = ("halted", "stopped", "cancel_only", "post_only")
_PAUSED: Final[dict[int, Subject]] = {
    PauseScope.VENUE: "exchange",
    PauseScope.EVENT: "event",
    PauseScope.MARKET: "market",
}
_STOPPED: Final[dict[int, Subject]] = {Scope.VENUE: "exchange", Scope.MARKET: "market"}
_LEVELS: Final[dict[int, Level]] = {
    PauseLevel.POST_ONLY: "post_only",
    PauseLevel.CANCEL_ONLY: "cancel_only",
    PauseLevel.HALTED: "halted",
}


class Pause(msgspec.Struct, frozen=True):
    """A pause, or with the level `stopped` a kill switch. The `id` of the exchange is 0."""

    what: Subject
    id: int
    level: Level


class Pauses:
    """Reads them only while somebody asks, and at most once a second."""

    def __init__(self, queries: Queries, vault: Vault, clock: Callable[[], float]) -> None:
        """Start with none."""
        self._queries = queries
        self._vault = vault
        self._silent_at_ns = 0
        self._clock = clock
        self._reading = asyncio.Lock()
        self._read_at = float("-inf")
        self._found: list[Pause] = []

    async def current(self) -> list[Pause]:
        """Return those of the exchange, of events and of markets. Raises ClientError."""
        async with self._reading:
            if self._clock() - self._read_at >= FRESH_SECONDS:
                paused, stopped = await self._queries.market_restrictions(linearizable=False)
                self._found = [
                    *(Pause(_PAUSED[one.scope], one.subject, _LEVELS[one.level]) for one in paused),
                    *(Pause(_STOPPED[one.scope], one.subject, "stopped") for one in stopped),
                ]
                self._silent_at_ns = await self._vault.silent_at_ns()
                self._read_at = self._clock()
        return self._found

    @property
    def are_settlers_silent(self) -> bool:
        """Whether the nodes refuse orders for lack of a settler's report, by the last reading."""
        return 0 < self._silent_at_ns <= clocks.time_ns()

    async def of_exchange(self) -> Level | None:
        """Return the whole exchange's strictest level: the last known one if no node answers."""
        with suppress(ClientError, TimeoutError):
            async with asyncio.timeout(_ANSWER_SECONDS):
                await self.current()
        levels = {pause.level for pause in self._found if pause.what == "exchange"}
        return next((level for level in _STRICTEST_FIRST if level in levels), None)
