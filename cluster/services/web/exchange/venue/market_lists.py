"""The records of events and markets that a web process holds.

It holds all that are not archived, and archived ones for a while after somebody asked for them.
An event is always held together with its markets.
"""

import asyncio
from bisect import bisect_left, insort
from collections.abc import Callable, Iterable
from typing import Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.node.domain.terms import MarketState

SETTLED_STATES: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})
UNUSED_SECONDS: Final = 30.0
"""How long an archived market is held after its last use: longer than any request takes."""
MARKETS_OF_EVENT_MAX: Final = 1_024
"""An event with more is held without its archived markets."""


class MarketLists:
    """Reads records from any node. Every method that reads raises ClientError."""

    def __init__(self, queries: Queries, clock: Callable[[], float]) -> None:
        """Start with none."""
        self._queries = queries
        self._clock = clock
        self.events: Final[dict[int, EventRecord]] = {}
        self.markets: Final[dict[int, MarketRecord]] = {}
        self.numbers: Final[list[int]] = []
        """Those of `markets`, in ascending order."""
        self.of_event: Final[dict[int, list[int]]] = {}
        self.archived: Final[dict[int, float]] = {}
        """The archived markets among `markets`, with the time of their last use."""
        self.archived_events: Final[set[int]] = set()
        self.changes = 0
        """How often a record in `markets` was new, or had another state."""

    async def read_current(self) -> None:
        """Read everything that is not archived."""
        # Markets first: then each has its event, unless that was archived in between.
        markets = await self._queries.markets(archived=False, linearizable=False)
        events = await self._queries.events(archived=False, linearizable=False)
        current = {one.number for one in events}
        markets = [one for one in markets if one.event in current]
        listed = {one.number for one in markets}
        gone = [one for one in self.markets if one not in listed and one not in self.archived]
        await self.read_markets(one for one in gone if not self._is_settled(one))
        await self._add(events, markets)
        self.archived_events.difference_update(current)
        self._note_archived(one for one in gone if self._is_settled(one))

    async def read_markets(self, numbers: Iterable[int]) -> None:
        """Read some markets again or for the first time, with their events."""
        found = await asyncio.gather(*map(self._read_market, numbers))
        markets = [one for one, _ in found if one is not None]
        events = await self._read_events({one.event for one in markets})
        await self._add(events, markets)
        self.archived_events.difference_update(one.event for one in markets)
        self._note_archived(one.number for one, is_archived in found if one and is_archived)

    async def read_events(self, numbers: Iterable[int]) -> None:
        """Read events that are not held, with their markets."""
        await self.hold_events(await self._read_events(set(numbers) - self.events.keys()))

    async def hold_events(self, events: list[EventRecord]) -> None:
        """Hold events for the next requests, and read the markets of those that are new."""
        self.use(one.number for one in events)
        await self._add([one for one in events if one.number not in self.events], [])

    def use(self, events: Iterable[int]) -> None:
        """Keep the archived markets of these events for a while longer."""
        now = self._clock()
        for event in events:
            for market in self.of_event.get(event, ()):
                if market in self.archived:
                    self.archived[market] = now

    def drop_unused(self) -> list[int]:
        """Drop the archived markets and events that nobody has used lately; return the markets."""
        oldest = self._clock() - UNUSED_SECONDS
        unused = {market for market, used_at in self.archived.items() if used_at < oldest}
        dropped = []
        for event in {self.markets[one].event for one in unused}:
            kept = [one for one in self.of_event[event] if one not in unused]
            if kept and self.events[event].markets <= MARKETS_OF_EVENT_MAX:
                continue
            dropped += [one for one in self.of_event[event] if one in unused]
            self.of_event[event] = kept
        for market in dropped:
            del self.markets[market], self.archived[market]
            del self.numbers[bisect_left(self.numbers, market)]
        for event in [one for one in self.archived_events if not self.of_event[one]]:
            del self.events[event], self.of_event[event]
            self.archived_events.remove(event)
        return dropped

    def _is_settled(self, market: int) -> bool:
        return market in self.markets and self.markets[market].state in SETTLED_STATES

    async def _read_market(self, number: int) -> tuple[MarketRecord | None, bool]:
        """Return a market, and whether it is archived."""
        market = await self._queries.market(number, linearizable=False)
        if market is None or market.state not in SETTLED_STATES:
            return market, False
        terms = await self._queries.market_terms(number, linearizable=False)
        return market, terms is not None and terms.archived

    async def _read_events(self, numbers: set[int]) -> list[EventRecord]:
        asked = (self._queries.event(one, linearizable=False) for one in numbers)
        return [one for one in await asyncio.gather(*asked) if one is not None]

    async def _add(self, events: list[EventRecord], markets: list[MarketRecord]) -> None:
        """Hold records, after reading the other markets of these events where some are missing."""
        numbers = {one.number: set(self.of_event.get(one.number, ())) for one in events}
        for market in markets:
            numbers.setdefault(market.event, set()).add(market.number)
        lacking = [
            one.number
            for one in events
            if len(numbers[one.number]) < one.markets <= MARKETS_OF_EVENT_MAX
        ]
        others = await asyncio.gather(*map(self._read_of_event, lacking))
        self.events.update((one.number, one) for one in events)
        for market in (*markets, *(one for all_markets, _ in others for one in all_markets)):
            known = self.markets.get(market.number)
            is_newer = known is None or known.stream_sequence <= market.stream_sequence
            if is_newer and market.event in self.events:
                if known is None:
                    insort(self.numbers, market.number)
                if known is None or known.state != market.state:
                    self.changes += 1
                self.markets[market.number] = market
                numbers[market.event].add(market.number)
        for event in events:
            held = numbers[event.number].union(self.of_event.get(event.number, ()))
            self.of_event[event.number] = sorted(one for one in held if one in self.markets)
            if event.markets and not held:
                self.archived_events.add(event.number)
        self._note_archived(one for _, archived in others for one in archived)

    async def _read_of_event(self, event: int) -> tuple[list[MarketRecord], set[int]]:
        """Return the markets of an event, and the numbers of the archived ones."""
        markets = await self._queries.markets(event, linearizable=False)
        settled = {one.number for one in markets if one.state in SETTLED_STATES}
        if settled:
            current = await self._queries.markets(event, archived=False, linearizable=False)
            settled.difference_update(one.number for one in current)
        return markets, settled

    def _note_archived(self, markets: Iterable[int]) -> None:
        now, events = self._clock(), set()
        for market in markets:
            if market in self.markets:
                self.archived[market] = now
                events.add(self.markets[market].event)
        for event in events:
            if all(one in self.archived for one in self.of_event[event]):
                self.archived_events.add(event)
