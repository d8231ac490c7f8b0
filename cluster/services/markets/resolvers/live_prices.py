"""Reads the current value of each series' source, so that traders see it beside the price to beat.

It has its own readers and its own connection to the database, so it delays no result.
"""

import asyncio
import time
from collections.abc import Callable, Collection
from contextlib import closing
from functools import partial
from typing import Final

import structlog

from quorumbook.cluster.runtime.catalogue.live_prices import (
    LivePrice,
    read_live_prices,
    write_live_price,
)
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.cluster.services.markets.resolvers.late_values import LateValues
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, number_text
from quorumbook.cluster.services.markets.resolvers.sources import Sources, chain_urls, live_price_ns
from quorumbook.cluster.services.markets.series import Series
from quorumbook.cluster.services.markets.source import Chainlink, Simulated, Source, source_in_use
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_CHAINLINK_NS: Final = 10 * SECOND_NS
_LONGEST_PAUSE: Final = 32
"""In usual pauses. Each failure doubles the pause."""
_log = structlog.get_logger()


def usual_pause_ns(source: Source) -> int:
    """Return the time between two readings if the file names none; 0 for no readings.

    An address may have a quota, which the readings for results need. Only its operator knows.
    """
    if isinstance(source, Simulated):
        return SECOND_NS
    return _CHAINLINK_NS if isinstance(source, Chainlink) else 0


class LivePrices:
    """Keeps the table current. Resolvers take turns: none reads what another has just read."""

    def __init__(self, sources: Sources, catalogue: CatalogueAccess) -> None:
        """Read through `sources`, and write to the database of `catalogue`."""
        self._sources = sources
        self._catalogue = catalogue
        self._values: dict[Source, LateValues] = {}

    async def follow(self, series: Series, every_ns: int | None, runs: Callable[[], bool]) -> None:
        """Read the source of a series while one of its periods `runs`, if it is to be read."""
        assert series.source is not None
        source = source_in_use(series.source)
        pause_ns, failures = every_ns or usual_pause_ns(source), 0
        while pause_ns:
            if not runs():
                await asyncio.sleep(1)
                continue
            try:
                await self.refresh(series.name, source, pause_ns, time.time_ns())
            except NotYetError:
                pass
            except Exception as error:  # noqa: BLE001 - no fault here may stop the resolver
                if not failures:
                    _log.warning("live_price_missing", series=series.name, reason=str(error))
                failures += 1
            else:
                failures = 0
            await asyncio.sleep(pause_ns * min(1 << failures, _LONGEST_PAUSE) / SECOND_NS)

    async def refresh(self, series: str, source: Source, pause_ns: int, now_ns: int) -> None:
        """Read and write a price if it is due. Raises what sources and the database raise."""
        known = await asyncio.to_thread(self._read)
        if known is None or (series in known and abs(now_ns - known[series].read_ns) < pause_ns):
            return
        values = self._values.setdefault(source, LateValues(self._sources, source, SECOND_NS))
        if found := await values.newest(now_ns):
            price = LivePrice(series, number_text(found.value), found.updated_ns, now_ns)
            await asyncio.to_thread(self._write, price)

    def _read(self) -> dict[str, LivePrice] | None:
        with self._catalogue.prepare().transaction(read_only=True) as transaction:
            return read_live_prices(transaction)

    def _write(self, price: LivePrice) -> None:
        with self._catalogue.prepare().transaction() as transaction:
            write_live_price(transaction, price)


async def show_live_prices(file: MarketsFile, database: str, cases: Collection[Case]) -> None:
    """Follow all series that have a source, until cancelled. `cases` is the resolver's own."""
    every_ns = live_price_ns(file.resolvers)
    followed = [one for one in file.series if one.source and every_ns != 0]
    sources = Sources(chain_urls(file.resolvers))
    try:
        with closing(CatalogueAccess(database)) as catalogue:
            prices = LivePrices(sources, catalogue)
            async with asyncio.TaskGroup() as group:
                for one in followed:
                    group.create_task(prices.follow(one, every_ns, partial(_runs, one, cases)))
    finally:
        await sources.close()


def _runs(series: Series, cases: Collection[Case]) -> bool:
    periods, now_ns = (one.listed.event.period for one in cases), time.time_ns()
    return any(
        one and one.series == series.name and one.start_ns - series.lead_ns <= now_ns < one.end_ns
        for one in periods
    )
