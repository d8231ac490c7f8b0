"""The stream of the current values of all series' sources."""

import asyncio
from contextlib import suppress
from typing import Final

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.live_prices import read_live_prices
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.api.stream.messages import (
    LivePricesMessage,
    LivePriceView,
    encode,
)
from quorumbook.cluster.services.web.api.stream.topics import Topic
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.config import clocks

READ_SECONDS: Final = 1.0
_KEPT_MS: Final = 7 * 86_400_000
"""The table also has the series that have ended."""


class LivePricesTopic(Topic):
    """Reads the table once for all followers. While the database fails, the prices grow old."""

    def __init__(self, store: Store) -> None:
        """Begin to read."""
        super().__init__()
        self._store = store
        self._prices: dict[str, LivePriceView] = {}
        self._sequence = 0
        self._reading = shared_task(self._run())

    def close(self) -> None:
        """Stop."""
        super().close()
        self._reading.cancel()

    async def _run(self) -> None:
        while True:
            with suppress(DatabaseError):  # The database has its own alert.
                await self._read()
            await asyncio.sleep(READ_SECONDS)

    async def _read(self) -> None:
        rows = await self._store.read(read_live_prices) or {}
        oldest_ns = clocks.time_ns() - _KEPT_MS * MS
        found = [
            LivePriceView(one.series, one.value, one.at_ns // MS)
            for one in rows.values()
            if one.read_ns > oldest_ns
        ]
        if changed := [one for one in found if one != self._prices.get(one.series)]:
            self._prices = {one.series: one for one in found}
            previous, self._sequence = self._sequence, self._sequence + 1
            self.publish(encode(LivePricesMessage("update", self._sequence, previous, changed)))

    def _write_snapshot(self) -> bytes:
        prices = list(self._prices.values())
        return encode(LivePricesMessage("snapshot", self._sequence, self._sequence, prices))
