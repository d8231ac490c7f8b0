"""Events and markets: what the exchange knows of them, kept fresh for many readers."""

import asyncio
from collections.abc import Callable
from typing import Final, NamedTuple

import structlog

from quorumbook.client import Client, ClientError
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.record_types.life_records import ResolutionRecord, TermsRecord, TimesRecord
from quorumbook.client.record_types.records import (
    EventRecord,
    MarketRecord,
    RulesRecord,
    ScheduleRecord,
)
from quorumbook.client.streams.tickers import Ticker, TickerFeed
from quorumbook.cluster.web.venue.closing_times import CLOSED_STATES, ClosingTimes
from quorumbook.cluster.web.venue.past import Past
from quorumbook.node.protocol import refusals

_log = structlog.get_logger()
LISTS_SECONDS: Final = 10.0
"""How old names may be. States and prices come by themselves."""
DETAILS_SECONDS: Final = 10.0
LIVE_SECONDS: Final = 3.0
"""Nodes confirm every second that nothing is missing."""
_AGAIN_SECONDS: Final = 1.0


class Details(NamedTuple):
    """What is set for one market, and rarely changes."""

    rules: RulesRecord | None
    times: TimesRecord | None
    resolution: ResolutionRecord | None
    terms: TermsRecord | None = None
    """None while a node of an older version answers."""


class Markets:
    """All events and markets, with the newest prices."""

    def __init__(self, client: Client, clock: Callable[[], float], past: Past) -> None:
        """Read through a client; the history has the closing times of closed markets."""
        self._client = client
        self._clock = clock
        self.events: dict[int, EventRecord] = {}
        self.markets: dict[int, MarketRecord] = {}
        self.of_event: dict[int, list[int]] = {}
        self.schedules: dict[int, ScheduleRecord] = {}
        self.tickers: dict[int, Ticker] = {}
        self.listeners: dict[object, Callable[[Ticker], None]] = {}
        """Called with each new ticker."""
        self._feed: TickerFeed | None = None
        self._read_at = float("-inf")
        self._reading: asyncio.Task[None] | None = None
        self._state_changes = 0
        """A state that changes while it is read makes the answer outdated."""
        self._closings = ClosingTimes(past, clock)
        self._details: dict[int, tuple[float, Details]] = {}

    @property
    def is_live(self) -> bool:
        """Return whether the prices are those of this moment."""
        return self._feed is not None and self._feed.freshness.age_seconds < LIVE_SECONDS

    async def run(self) -> None:
        """Follow the tickers of all markets, however often the cluster is gone."""
        while True:
            try:
                feed = await self._client.market_data.tickers()
                await self._follow(feed)
            except ClientError as error:
                _log.warning("tickers_lost", reason=str(error))
            self._feed = None
            await asyncio.sleep(_AGAIN_SECONDS)

    async def _follow(self, feed: TickerFeed) -> None:
        self.tickers = feed.latest
        self._feed = feed
        self._closings.restart(feed.latest.values())
        async for ticker in feed:
            self._closings.note_ticker(ticker)
            known = self.markets.get(ticker.market)
            if known is None or known.state != ticker.state:
                self.invalidate(ticker.market)
            for listener in list(self.listeners.values()):
                listener(ticker)

    def invalidate(self, market: int) -> None:
        """Read the lists and a market's details again when they are next needed."""
        self._state_changes += 1
        self._read_at = float("-inf")
        self._details.pop(market, None)

    async def fresh(self) -> None:
        """Return when the lists are fresh enough. Raises ClientError if they were never read."""
        if self._clock() - self._read_at < LISTS_SECONDS:
            return
        if self._reading is None:
            self._reading = asyncio.create_task(self._read())
        try:
            await asyncio.shield(self._reading)
        except ClientError:
            if not self.events:
                raise

    async def _read(self) -> None:
        try:
            asked_at, queries = self._clock(), self._client.queries
            changes = self._state_changes
            events, markets, schedules = await asyncio.gather(
                queries.events(linearizable=False),
                queries.markets(linearizable=False),
                queries.fee_schedules(linearizable=False),
            )
            self.events = {one.number: one for one in events}
            self.markets = {one.number: one for one in markets}
            self.schedules = {one.number: one for one in schedules}
            of_event: dict[int, list[int]] = {number: [] for number in self.events}
            for one in markets:
                of_event.setdefault(one.event, []).append(one.number)
            self.of_event = of_event
            if changes == self._state_changes:
                self._read_at = asked_at
        finally:
            self._reading = None

    async def details(self, market: int) -> Details:
        """Return what is set for a market."""
        kept = self._details.get(market)
        if kept is not None and self._clock() - kept[0] < DETAILS_SECONDS:
            return kept[1]
        queries, state = self._client.queries, self.state(market)
        rules, times, resolution, terms = await asyncio.gather(
            queries.rules(market, linearizable=False),
            queries.market_times(market, linearizable=False),
            queries.resolution(market, linearizable=False),
            self._terms(market),
        )
        if self.state(market) in CLOSED_STATES:
            closed_at_ns = terms.closed_at_ns if terms else 0
            times = TimesRecord(market, 0, closed_at_ns or await self._closings.of(market), 0)
        elif times is not None:
            self._closings.note_schedule(market, times.closes_at_ns)
        found = Details(rules, times, resolution, terms)
        if state == self.state(market):
            self._details[market] = self._clock(), found
        return found

    async def _terms(self, market: int) -> TermsRecord | None:
        try:
            return await self._client.queries.market_terms(market, linearizable=False)
        except QueryRefusedError as error:
            if error.reason != refusals.SUBJECT_UNKNOWN:
                raise
            return None

    def state(self, market: int) -> int:
        """Return the newest state of a market; 0 for an unknown market."""
        known = self.tickers.get(market) or self.markets.get(market)
        return known.state if known else 0

    async def closing_at(self, event: int) -> int:
        """Return when the next market of an event closes, in ns; the latest time if none does."""
        numbers = self.of_event.get(event, ())
        found = [await self.details(one) for one in numbers if self.state(one) not in CLOSED_STATES]
        times = [one.times.closes_at_ns for one in found if one.times and one.times.closes_at_ns]
        return min(times, default=1 << 62)
