"""The stages of markets, kept for a second. No event announces a signature, so they are read."""

import asyncio
from collections.abc import Callable, Coroutine, Hashable, Sequence
from functools import partial
from typing import Any, Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.venue.stages import Standing, read_standings
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task

KEPT_SECONDS: Final = 1.0


class Standings:
    """All readers share one reading of each question: an exclusive event, or a single market."""

    def __init__(self, queries: Queries, clock: Callable[[], float]) -> None:
        self._queries, self._clock = queries, clock
        self._readings: dict[Hashable, asyncio.Task[Any]] = {}
        self._cleared_at = float("-inf")

    async def of_event(
        self, event: int, markets: Callable[[], Sequence[MarketRecord]]
    ) -> dict[int, Standing]:
        """Return those of an exclusive event. Raises ClientError."""
        return await self._shared(
            ("event", event), lambda: self._read(markets(), is_exclusive=True)
        )

    async def of_market(self, market: MarketRecord) -> dict[int, Standing]:
        """Return that of a market of an independent event. Raises ClientError."""
        read = partial(self._read, [market], is_exclusive=False)
        return await self._shared(("market", market.number), read)

    def forget(self, market: int, event: int) -> None:
        """Read them again, because a market has another state."""
        self._readings.pop(("market", market), None)
        self._readings.pop(("event", event), None)

    async def _read(
        self, markets: Sequence[MarketRecord], *, is_exclusive: bool
    ) -> dict[int, Standing]:
        return await read_standings(
            self._queries, markets, self._votes, is_exclusive=is_exclusive, linearizable=False
        )

    async def _votes(self) -> list[VoteRecord]:
        return await self._shared("votes", partial(self._queries.votes, linearizable=False))

    async def _shared[T](self, key: Hashable, read: Callable[[], Coroutine[Any, Any, T]]) -> T:
        if self._clock() - self._cleared_at >= KEPT_SECONDS:
            self._cleared_at = self._clock()
            self._readings = {
                name: task for name, task in self._readings.items() if not task.done()
            }
        if key not in self._readings:
            self._readings[key] = shared_task(read())
        found: T = await asyncio.shield(self._readings[key])
        return found
