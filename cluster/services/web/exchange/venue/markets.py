"""Events and markets: what the exchange knows of them, kept fresh for many readers."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import Client, ClientError
from quorumbook.client.record_types.life_records import TimesRecord
from quorumbook.client.record_types.records import (
    EventRecord,
    MarketRecord,
    ScheduleRecord,
)
from quorumbook.client.streams.tickers import Ticker, TickerFeed
from quorumbook.cluster.runtime.venue.stages import TRADING_STATES, Stage, Standing
from quorumbook.cluster.services.web.exchange.venue.closing_schedule import ClosingSchedule
from quorumbook.cluster.services.web.exchange.venue.closing_times import ClosingTimes
from quorumbook.cluster.services.web.exchange.venue.market_lists import (
    UNUSED_SECONDS,
    MarketLists,
)
from quorumbook.cluster.services.web.exchange.venue.match_events import MatchEvents
from quorumbook.cluster.services.web.exchange.venue.notes import Notes
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.exchange.venue.standings import Standings
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.views.market_details import CLOSED_STATES, Details
from quorumbook.node.domain.terms import MarketState

_log = structlog.get_logger()
LISTS_SECONDS: Final = 10.0
"""How old names and ticks may be. States and prices come by themselves."""
DETAILS_SECONDS: Final = 10.0
HALTS_SECONDS: Final = 2.0
"""How long a list may take to notice the result of a halted market."""
LIVE_SECONDS: Final = 3.0
"""Nodes confirm every second that nothing is missing."""
RECORDS_FOR_A_QUERY: Final = 50
"""Reading so many records in a list costs as much as asking for one."""
_AGAIN_SECONDS: Final = 1.0
_DETAILS_AT_ONCE: Final = 100
_SETTLED: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})
_TRADES: Final = Standing(Stage.TRADING)


class Markets:
    """The events and markets that are not archived, with the newest prices.

    Tickers say which markets have changed, and only those are read again. Archived ones are in
    `events` and `markets` for a while after `load_events` or `load_markets` has named them.
    """

    def __init__(self, client: Client, clock: Callable[[], float], past: Past) -> None:
        """Read through a client; the history has the closing times of older markets."""
        self._client = client
        self._clock = clock
        self._past = past
        self.lists: Final = MarketLists(client.queries, clock)
        self.matches: Final = MatchEvents(client.queries)
        self.notes: Final = Notes(client.queries)
        self.events: Final = self.lists.events
        self.markets: Final = self.lists.markets
        self.of_event: Final = self.lists.of_event
        self.schedules: dict[int, ScheduleRecord] = {}
        self.tickers: dict[int, Ticker] = {}
        self.listeners: dict[object, Callable[[Ticker], None]] = {}
        """Called with each new ticker."""
        self.last_event = 0
        self.last_market = 0
        """The largest numbers that exist."""
        self.changes = 0
        """How often a market was new, or had another state."""
        self.moved: Final[set[int]] = set()
        """Markets that are new, or have another state or volume. The event index empties it."""
        self.decided: set[int] = set()
        """The halted markets that have a proposed or a disputed result."""
        self._feed: TickerFeed | None = None
        self._read_at = float("-inf")
        self._read_for: tuple[TickerFeed, int] | None = None
        """The subscription that has reported every change since all records were read."""
        self._reading: asyncio.Task[None] | None = None
        self._urgent: set[int] = set()
        """Markets to read before the next answer, because they are new or have another state."""
        self._changed: set[int] = set()
        self._closings = ClosingTimes(past, clock)
        self._schedule = ClosingSchedule(client.queries, clock)
        self._details: dict[int, tuple[float, Details]] = {}
        self._standings = Standings(client.queries, clock)

    @property
    def is_live(self) -> bool:
        """Return whether the prices are those of this moment."""
        return self._feed is not None and self._feed.freshness.age_seconds < LIVE_SECONDS

    async def run(self) -> None:
        """Follow the tickers of all markets, however often the cluster is gone."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._tidy())
            tasks.create_task(self._watch_halts())
            while True:
                try:
                    feed = await self._client.market_data.tickers()
                    await self._follow(feed)
                except ClientError as error:
                    _log.warning("tickers_lost", reason=str(error))
                self._feed = None
                await asyncio.sleep(_AGAIN_SECONDS)

    async def _tidy(self) -> None:
        """Keep up without requests too, or the tickers of archived markets would pile up."""
        while True:
            await asyncio.sleep(UNUSED_SECONDS)
            with suppress(ClientError):  # The cluster has its own alerts.
                await self.fresh()

    async def _watch_halts(self) -> None:
        """Keep `decided` current. A result leaves a halted market's state, and ticker, as it is."""
        while True:
            await asyncio.sleep(HALTS_SECONDS)
            halted = [
                ticker.market
                for ticker in self.tickers.values()
                if ticker.state == MarketState.HALTED
            ]
            with suppress(ClientError):  # The cluster has its own alerts.
                found: dict[int, Standing] = {}
                for market in halted:  # One question at a time, so that a mass halt is no flood.
                    if market not in found and market in self.markets:
                        found |= await self._question_of(market)
                decided = {one for one in halted if one in found and found[one].price is not None}
                if changed := decided ^ self.decided:
                    self.decided, self.changes = decided, self.changes + 1
                    self.moved.update(changed)

    async def _follow(self, feed: TickerFeed) -> None:
        self.tickers = feed.latest
        self._feed = feed
        self._closings.restart(feed.latest.values())
        async for ticker in feed:
            self._closings.note_ticker(ticker)
            known = self.markets.get(ticker.market)
            if known is None or known.state != ticker.state:
                self.invalidate(ticker.market)
            elif known.stream_sequence < ticker.sequence:
                self._changed.add(ticker.market)
                if known.volume != ticker.volume:
                    self.moved.add(ticker.market)
            for listener in list(self.listeners.values()):
                listener(ticker)

    def invalidate(self, market: int) -> None:
        """Read a market and its details again when they are next needed."""
        self.changes += 1
        self.moved.add(market)
        self._urgent.add(market)
        self._schedule.forget(market)
        self._details.pop(market, None)
        self._forget_standing(market)

    def _forget_standing(self, market: int) -> None:
        if known := self.markets.get(market):
            self._standings.forget(market, known.event)

    def forget_details(self, market: int) -> None:
        """Read only its details again."""
        self._details.pop(market, None)

    async def fresh(self) -> None:
        """Return when the lists are fresh enough. Raises ClientError if they were never read."""
        for _ in range(2):  # A reading that had begun may lack the newest change.
            is_due = bool(self._urgent) or self._clock() - self._read_at >= LISTS_SECONDS
            has_begun = self._reading is not None
            if self._reading is None and is_due:
                self._reading = shared_task(self._read())
            if self._reading is None:
                return
            try:
                await asyncio.shield(self._reading)
            except ClientError:
                if not self.events:
                    raise
                return
            if not has_begun:
                return

    async def _read(self) -> None:
        asked_at = self._clock()
        is_due = asked_at - self._read_at >= LISTS_SECONDS
        wanted, self._urgent = self._urgent, set()
        if is_due:
            wanted, self._changed = wanted | self._changed, set()
        try:
            await self._read_changes(wanted)
            if is_due:
                self._drop_unused()
                self._read_at = asked_at
        except ClientError:
            self._urgent |= wanted
            raise
        finally:
            self._reading = None

    async def _read_changes(self, wanted: set[int]) -> None:
        queries, feed = self._client.queries, self._feed
        subscription = None if feed is None else (feed, feed.beginnings)
        # A note halts its markets, and so brings on this reading.
        counts, _ = await asyncio.gather(queries.treasury(linearizable=False), self.notes.read())
        if counts.schedules != len(self.schedules):
            await self._read_schedules()
        new_events = range(self.last_event + 1, counts.events + 1)
        are_many = len(wanted) + len(new_events) > 1 + len(self.markets) // RECORDS_FOR_A_QUERY
        if are_many or subscription is None or subscription != self._read_for:
            await self.lists.read_current()
            self._read_for = subscription
            await self.lists.read_markets(one for one in wanted if one not in self.markets)
        else:
            await self.lists.read_markets(wanted)
            await self.lists.read_events(new_events)
        self.last_event = max(self.last_event, counts.events)
        self.last_market = max(self.last_market, counts.markets, *wanted)
        for number in wanted:  # A standing from before may lack a new market, or a final price.
            self._forget_standing(number)
        # A node that lags behind the tickers is asked again.
        for number in wanted & self.tickers.keys():
            if number not in self.markets or self.markets[number].state != self.state(number):
                self._changed.add(number)

    async def _read_schedules(self) -> None:
        found = await self._client.queries.fee_schedules(linearizable=False)
        self.schedules = {one.number: one for one in found}

    def _drop_unused(self) -> None:
        dropped = self.lists.drop_unused()
        if self._feed is not None:
            for market in (*dropped, *self.lists.archived):
                self._feed.forget(market)
        for market in dropped:
            self._details.pop(market, None)
            self._closings.forget(market)
            self._schedule.forget(market)
        self._past.forget_changes(dropped)
        self.moved.difference_update(dropped)

    async def load_markets(self, numbers: Iterable[int]) -> None:
        """Hold those of these markets that exist, archived or not. Raises ClientError."""
        await self.fresh()
        wanted = {one for one in numbers if 0 < one <= self.last_market}
        self.lists.use({self.markets[one].event for one in wanted if one in self.lists.archived})
        if missing := [one for one in wanted if one not in self.markets]:
            await self.lists.read_markets(missing)

    async def load_events(self, numbers: Iterable[int]) -> None:
        """Hold those of these events that exist, with their markets. Raises ClientError."""
        await self.fresh()
        wanted = {one for one in numbers if 0 < one <= self.last_event}
        self.lists.use(wanted)
        if any(one not in self.events for one in wanted):
            await self.lists.read_events(wanted)

    async def archived_events(self, before: int, limit: int) -> list[EventRecord]:
        """Return and hold archived events with numbers below `before`, or with 0 the newest."""
        if len(self.events) - len(self.lists.archived_events) >= self.last_event:
            return []
        queries = self._client.queries
        found = await queries.archived_events(before=before, limit=limit, linearizable=False)
        await self.lists.hold_events(found)
        return found

    async def archived_markets(self, before: int, limit: int) -> list[MarketRecord]:
        """Return archived markets as `archived_events` does, but do not hold them."""
        if len(self.markets) - len(self.lists.archived) >= self.last_market:
            return []
        queries = self._client.queries
        return await queries.archived_markets(before=before, limit=limit, linearizable=False)

    async def details(self, market: int) -> Details:
        """Return what is set for a market."""
        kept = self._details.get(market)
        if kept is not None and self._clock() - kept[0] < DETAILS_SECONDS:
            return kept[1]
        queries, state = self._client.queries, self.state(market)
        rules, times, resolution, terms, delay_ns = await asyncio.gather(
            queries.rules(market, linearizable=False),
            queries.market_times(market, linearizable=False),
            queries.resolution(market, linearizable=False),
            queries.market_terms(market, linearizable=False),
            queries.taker_delay(market, linearizable=False),
        )
        if rules and rules.schedule and rules.schedule not in self.schedules:
            await self._read_schedules()  # Or the market would seem to have no fees.
        if delay_ns and self._client.orders.delayed is not None:
            self._client.orders.delayed.may_wait = True  # Or the first taker would be sent twice.
        if self.state(market) in CLOSED_STATES:
            closed_at_ns = terms.closed_at_ns if terms else 0
            times = TimesRecord(market, 0, closed_at_ns or await self._closings.of(market), 0)
        elif times is not None:
            self._schedule.note(market, times)
            self._closings.note_schedule(market, times.closes_at_ns)
        found = Details(rules, times, resolution, terms, delay_ns)
        if state == self.state(market):
            self._details[market] = self._clock(), found
        return found

    async def standing(self, market: int) -> Standing:
        """Return the stage of a market that is held, as of a second ago. Raises ClientError."""
        record = self.markets[market]
        if record.state in _SETTLED:
            return Standing(Stage.FINAL, record.price)
        if self.state(market) in TRADING_STATES:
            return _TRADES
        return (await self._question_of(market)).get(market, Standing(Stage.PAUSED))

    async def _question_of(self, market: int) -> dict[int, Standing]:
        """Return the standing of a market, and in an exclusive event those of its rivals."""
        event = self.events.get(self.markets[market].event)
        if event is None or not event.exclusive:
            return await self._standings.of_market(self._newest(market))
        rivals = self.of_event.get(event.number, ())
        return await self._standings.of_event(event.number, lambda: [*map(self._newest, rivals)])

    def _newest(self, market: int) -> MarketRecord:
        """Return a record with its ticker's state. A final state counts only with its price."""
        record, state = self.markets[market], self.state(market)
        if record.state in _SETTLED:
            return record
        return record._replace(state=MarketState.CLOSED if state in _SETTLED else state)

    def state(self, market: int) -> int:
        """Return the newest state of a market; 0 for an unknown market."""
        known = self.tickers.get(market) or self.markets.get(market)
        return known.state if known else 0

    async def times(self, markets: list[int]) -> dict[int, TimesRecord | None]:
        """Return the times that `details` has, with fewer queries. Raises ClientError."""
        closed = [one for one in markets if self.state(one) in CLOSED_STATES]
        found = await self._schedule.of(list(set(markets).difference(closed)))
        for begin in range(0, len(closed), _DETAILS_AT_ONCE):
            some = closed[begin : begin + _DETAILS_AT_ONCE]
            details = await asyncio.gather(*map(self.details, some))
            found.update(zip(some, (one.times for one in details), strict=True))
        return found

    async def closing_times(self, events: list[int]) -> dict[int, int]:
        """Return when the next market of each event closes, in ns; the latest time if none does."""
        trading = {
            event: [
                one for one in self.of_event.get(event, ()) if self.state(one) not in CLOSED_STATES
            ]
            for event in events
        }
        planned = await self._schedule.of([one for markets in trading.values() for one in markets])
        times = {market: one.closes_at_ns if one else 0 for market, one in planned.items()}
        return {
            event: min((times[one] for one in markets if times[one]), default=1 << 62)
            for event, markets in trading.items()
        }
