"""Finds the markets of a period whose strikes or ranges depend on the price when it opens.

That price belongs to a fixed time. So a second or a restarted scheduler plans the same markets.
"""

import asyncio
import time
from decimal import Decimal
from typing import Final

from quorumbook.client import Client
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue.price_ranges import have_one_winner, range_in
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.listing import event_key
from quorumbook.cluster.services.markets.model import EventPlan
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.series import Series
from quorumbook.cluster.services.markets.source import source_in_use
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.terms import EventKind
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_WAIT_SECONDS: Final = 0.1
"""A slower source answers in a later round, so that it delays no other series."""
_RETRY_SECONDS: Final = 5.0
_PUBLISHED_NS: Final = 3 * NANOSECONDS_PER_SECOND
"""For so long, a sound source may lack a value."""


class FalseLadderError(DeploymentError):
    """A period has markets that no scheduler would have listed."""


async def verify_ladder(queries: Queries, event: EventRecord) -> None:
    """Raise FalseLadderError unless a period has independent markets, or ranges with one winner.

    A stolen creator's key can list any names. In an exclusive event with two winners, whoever buys
    every NO and converts them would take the maker's money.
    """
    names = [market.name for market in await queries.markets(event.number)]
    if event.exclusive:
        is_sound = event.exclusive == EventKind.EXCLUSIVE and have_one_winner(names)
    else:
        is_sound = not any(map(range_in, names))
    if not is_sound:
        advice = "It IS OPEN, so halt and void it" if event.started else "It does not open"
        raise FalseLadderError(f"{event.name} has no ranges of which exactly one wins. {advice}")


class LadderPeriods:
    """Serves one series."""

    def __init__(self, series: Series, sources: Sources) -> None:
        """Read the series' source through `sources`."""
        self._series, self._sources = series, sources
        self._prices: dict[int, asyncio.Task[Decimal]] = {}
        """By the start of the period."""
        self._failure = ""

    async def plan(self, client: Client, start_ns: int) -> EventPlan:
        """Return a period's event. Raises NotYetError until its price is known, DeploymentError."""
        series, unplaced = self._series, self._series.event(start_ns)
        event = await client.queries.event_by_key(event_key(unplaced))
        names = (
            [market.name for market in await client.queries.markets(event.number)] if event else []
        )
        if event is not None and event.started:  # The file may have another step by now.
            await verify_ladder(client.queries, event)
            return series.event_with(start_ns, names)
        plan = series.around(await self._price(start_ns)).event(start_ns)
        planned = [market.name for market in plan.markets]
        if max(map(len, planned)) > NAME_SIZE:
            raise series.place.error("name", "it is too long for prices with so many digits")
        if names != planned[: len(names)]:
            raise DeploymentError(
                f"{plan.name} does not open: it has other markets than its price and the file give"
            )
        return plan

    def forget(self, start_ns: int) -> None:
        """Drop the price of a period that has ended."""
        if task := self._prices.pop(start_ns, None):
            task.cancel()

    async def aclose(self) -> None:
        """End the readings that run."""
        tasks = list(self._prices.values())
        for start_ns in list(self._prices):
            self.forget(start_ns)
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _price(self, start_ns: int) -> Decimal:
        at_ns = start_ns - self._series.lead_ns
        if time.time_ns() < at_ns:
            raise NotYetError
        if start_ns not in self._prices:
            self._prices[start_ns] = asyncio.create_task(self._read(at_ns))
        task = self._prices[start_ns]
        if not task.done():
            await asyncio.wait([task], timeout=_WAIT_SECONDS)
        if task.done():
            return task.result()
        if self._failure:
            raise self._series.place.error("source", f"its period cannot open: {self._failure}")
        raise NotYetError

    async def _read(self, at_ns: int) -> Decimal:
        assert self._series.source is not None
        source = source_in_use(self._series.source)
        while True:
            is_early = time.time_ns() < at_ns + _PUBLISHED_NS
            try:
                if (price := await self._sources.past(source, at_ns)) > 0:
                    self._failure = ""
                    return price
                self._failure = f"its value {price} is not a price"
            except (NotYetError, SourceFailedError) as error:
                is_wait = is_early or isinstance(error, NotYetError)
                self._failure = "" if is_wait else str(error)
            await asyncio.sleep(1 if is_early else _RETRY_SECONDS)
