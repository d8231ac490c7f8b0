"""When markets will open and close, for lists that are sorted or filtered by that."""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.life_records import TimesRecord

KEPT_SECONDS: Final = 10.0
QUERIES_A_SECOND: Final = 100
"""On average. The times of a longer list are kept for longer."""
_AT_ONCE: Final = 50
"""The queries of other requests must not wait behind a whole list."""


class ClosingSchedule:
    """Reads each market's time when a list needs it, and keeps it for a while."""

    def __init__(self, queries: Queries, clock: Callable[[], float]) -> None:
        """Start with none."""
        self._queries = queries
        self._clock = clock
        self._reading = asyncio.Lock()
        self._times: dict[int, tuple[float, TimesRecord | None]] = {}

    def note(self, market: int, times: TimesRecord | None) -> None:
        """Keep times that were just read."""
        self._times[market] = self._clock(), times

    def forget(self, market: int) -> None:
        """Read a market's time again when it is next needed."""
        self._times.pop(market, None)

    async def of(self, markets: list[int]) -> dict[int, TimesRecord | None]:
        """Return the planned times of each market. Raises ClientError."""
        async with self._reading:
            oldest = self._clock() - max(KEPT_SECONDS, len(markets) / QUERIES_A_SECOND)
            kept = ((one, self._times.get(one)) for one in markets)
            found = {one: known[1] for one, known in kept if known and known[0] > oldest}
            missing = [one for one in markets if one not in found]
            for start in range(0, len(missing), _AT_ONCE):
                some = missing[start : start + _AT_ONCE]
                found.update(await asyncio.gather(*map(self._read, some)))
        return found

    async def _read(self, market: int) -> tuple[int, TimesRecord | None]:
        times = await self._queries.market_times(market, linearizable=False)
        self.note(market, times)
        return market, times
