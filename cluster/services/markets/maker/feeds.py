"""Reads a source for the maker. A source that is slow or fails delays only its own markets."""

import asyncio
import math
import time
from typing import Final

from quorumbook.cluster.services.markets.maker.prices import Outlook, Prices, logarithm
from quorumbook.cluster.services.markets.maker.streams import PriceStream
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.resolvers.late_values import LateValues
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import JsonAddress, Simulated, Source
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_FAILURES: Final = (NotYetError, SourceFailedError, ValueError)
_PAST_PAUSE_SECONDS: Final = 0.2
"""Between two requests for past values, for the source's rate limit."""
_PAST_RETRY_SECONDS: Final = (5.0, 600.0)
_PAST_FAILURES_MAX: Final = 10
"""After so many in one round, the source is down or has no older values."""
_START_RETRY_SECONDS: Final = 5.0
_START_LATE_NS: Final = 5 * SECOND_NS
"""For so long, a missing value at the start is no failure."""
_STREAM_DIFFERENCE_MAX: Final = 0.01
"""From the polled price, when a stream begins or comes back. Later, a difference is a move."""
_STREAM_DIFFERENCES_MAX: Final = 20
_STREAM_PAUSE_SECONDS: Final = 0.2
"""Between two prices of a stream that the maker takes. Each costs a pass in every market."""


class Feed:
    """The current and the past values of one source."""

    def __init__(self, sources: Sources, source: Source, step_ns: int, poll_ns: int) -> None:
        """Read through `sources`; `run` does the work."""
        self._sources = sources
        self._source = source
        self._poll_ns = poll_ns
        self.prices: Final = Prices(step_ns, poll_ns)
        stream = source.stream if isinstance(source, JsonAddress) else None
        self._stream = PriceStream(stream) if stream else None
        self._streamed_ns = 0
        self._polled = math.inf
        self._differences = 0
        self._failure = ""
        self._start_failure = ""
        self._starts: dict[int, float] = {}
        self._wanted_starts: set[int] = set()
        self._wants_start = asyncio.Event()
        self._news = asyncio.Event()

    @property
    def news(self) -> asyncio.Event:
        """An event that is set when the next value arrives."""
        return self._news

    def trouble(self, now_ns: int) -> str:
        """Return why markets on this source have no fair value; "" if they have."""
        obstacle = self.prices.obstacle(now_ns)
        reason = (obstacle and (self._failure or obstacle)) or self._start_failure
        if not reason and self._differences > _STREAM_DIFFERENCES_MAX:
            reason = "its stream has other prices than its address, so the maker only polls"
        reason = reason or (self._stream.trouble if self._stream else "")
        return f"{self._source.label}: {reason}" if reason else ""

    def outlook(self, rule: Rule, now_ns: int) -> Outlook | None:
        """Return how a market stands, if that is known."""
        if prices := rule.range:
            is_known = not self.prices.obstacle(now_ns)
            return self.prices.outlook_of_range(rule, prices) if is_known else None
        threshold = None
        if rule.above is not None:
            threshold = logarithm(rule.above)
        elif now_ns >= rule.start_ns:
            threshold = self._starts.get(rule.start_ns)
            if threshold is None:
                self._wanted_starts.add(rule.start_ns)
                self._wants_start.set()
            if threshold is None or self.prices.asked_ns < rule.start_ns - self._poll_ns:
                return None
        return None if self.prices.obstacle(now_ns) else self.prices.outlook(rule, threshold)

    def forget(self, rule: Rule) -> None:
        """Drop what only a market that has ended needs."""
        self._starts.pop(rule.start_ns, None)
        self._wanted_starts.discard(rule.start_ns)

    async def run(self) -> None:
        """Read until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._poll())
            tasks.create_task(self._read_past())
            tasks.create_task(self._read_starts())
            if self._stream is not None:
                tasks.create_task(self._stream.run())
                tasks.create_task(self._follow(self._stream))

    async def _poll(self) -> None:
        values = LateValues(self._sources, self._source, self._poll_ns)
        while True:
            now_ns = time.time_ns()
            is_streamed = now_ns - self._streamed_ns < 2 * SECOND_NS
            # After the clock was set back, the last value is of the future.
            after_ns = self.prices.asked_ns if self.prices.asked_ns <= now_ns + SECOND_NS else 0
            try:
                found = None if is_streamed else await values.newest(now_ns, after_ns)
                if found and (not after_ns or found.asked_ns > self.prices.asked_ns):
                    self._polled = logarithm(found.value)
                    self._add(found.asked_ns, self._polled, found.updated_ns)
            except _FAILURES as error:
                self._failure = str(error)
            await asyncio.sleep(
                ((now_ns // SECOND_NS + 1) * SECOND_NS - time.time_ns()) / SECOND_NS
            )

    async def _follow(self, stream: PriceStream) -> None:
        while True:
            at_ns, level = await stream.next()
            is_running = time.time_ns() - self._streamed_ns < 3 * SECOND_NS
            differs = not is_running and abs(level - self._polled) > _STREAM_DIFFERENCE_MAX
            self._differences = self._differences + 1 if differs else 0
            if not differs and at_ns >= self.prices.asked_ns:
                self._streamed_ns = at_ns
                self._add(at_ns, level, at_ns)
            await asyncio.sleep(_STREAM_PAUSE_SECONDS)

    def _add(self, asked_ns: int, level: float, updated_ns: int) -> None:
        self.prices.add(asked_ns, level, updated_ns, time.time_ns())
        self._failure = ""
        self._announce()

    async def _read_past(self) -> None:
        least, most = _PAST_RETRY_SECONDS
        pause = least
        while True:
            failures = 0
            for at_ns in self.prices.missing(time.time_ns()):
                try:
                    value = await self._sources.past(self._source, at_ns)
                    self.prices.add_past(at_ns, logarithm(value))
                except _FAILURES:
                    failures += 1
                if failures == _PAST_FAILURES_MAX:
                    break
                if not isinstance(self._source, Simulated):
                    await asyncio.sleep(_PAST_PAUSE_SECONDS)
            # While the source is down, it is soon asked again. Values that it lacks can wait.
            pause = min(most, 2 * pause) if failures and not self._failure else least
            await asyncio.sleep(pause)

    async def _read_starts(self) -> None:
        """Read the value at the start of each period, exactly as resolvers do."""
        while True:
            await self._wants_start.wait()
            self._wants_start.clear()
            failure = ""
            for start_ns in sorted(self._wanted_starts):
                try:
                    await self._read_start(start_ns)
                except _FAILURES as error:
                    self._starts.pop(start_ns, None)
                    is_due = self.prices.asked_ns > start_ns + _START_LATE_NS
                    if is_due and not isinstance(error, NotYetError):
                        failure = f"the value at the start is missing: {error}"
            self._start_failure = failure
            if failure:
                await asyncio.sleep(_START_RETRY_SECONDS)
                self._wants_start.set()

    async def _read_start(self, start_ns: int) -> None:
        if isinstance(self._source, JsonAddress):  # Its second reading takes seconds.
            self._starts[start_ns] = logarithm(await self._sources.past(self._source, start_ns))
            self._announce()
        self._starts[start_ns] = logarithm((await self._sources.read(self._source, start_ns)).value)
        self._wanted_starts.discard(start_ns)
        self._announce()

    def _announce(self) -> None:
        self._news.set()
        self._news = asyncio.Event()
