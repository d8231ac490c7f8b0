"""When markets were closed under rules 1 and 2, which keep no such time."""

from collections.abc import Callable, Iterable
from typing import Final

from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.views.market_details import CLOSED_STATES

_READ_AGAIN_SECONDS: Final = 5.0
_TIMER_DELAY_NS: Final = 5 * 10**9


class ClosingTimes:
    """Takes closing times from the tickers, and from the history for closings that it missed."""

    def __init__(self, past: Past, clock: Callable[[], float]) -> None:
        """Start with none."""
        self._past = past
        self._clock = clock
        self._trading: set[int] = set()
        self._scheduled_ns: dict[int, int] = {}
        self._closed_ns: dict[int, int] = {}
        self._failed_at = float("-inf")

    def restart(self, tickers: Iterable[Ticker]) -> None:
        """Start with a new feed. Its tickers do not say when earlier closings happened."""
        self._trading = {one.market for one in tickers if one.state not in CLOSED_STATES}

    def note_schedule(self, market: int, closes_at_ns: int) -> None:
        """Remember when a market is scheduled to close."""
        if closes_at_ns:
            self._scheduled_ns[market] = closes_at_ns

    def note_ticker(self, ticker: Ticker) -> None:
        """Remember the time if this is the market's first ticker since it closed."""
        if ticker.state not in CLOSED_STATES:
            self._trading.add(ticker.market)
        elif ticker.market in self._trading:
            self._trading.remove(ticker.market)
            self._closed_ns[ticker.market] = ticker.stamp_ns

    def forget(self, market: int) -> None:
        """Drop the times of a market that the process no longer holds."""
        self._scheduled_ns.pop(market, None)
        self._closed_ns.pop(market, None)

    async def of(self, market: int) -> int:
        """Return when a closed market was closed, in nanoseconds; 0 if that is unknown now."""
        if market not in self._closed_ns:
            await self._read(market)
        closed_ns, scheduled_ns = self._closed_ns.get(market, 0), self._scheduled_ns.get(market, 0)
        # The timer of a scheduled closing runs a moment after its time.
        return scheduled_ns if 0 <= closed_ns - scheduled_ns < _TIMER_DELAY_NS else closed_ns

    async def _read(self, market: int) -> None:
        if self._clock() - self._failed_at < _READ_AGAIN_SECONDS:
            return
        found = await self._past.try_ask(lambda history: history.closing_times(market))
        if found is None:
            self._failed_at = self._clock()
        self._closed_ns |= found or {}
