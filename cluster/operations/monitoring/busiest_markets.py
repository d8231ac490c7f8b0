"""The markets with the highest volume lately."""

import time
from collections import deque
from contextlib import suppress
from typing import Final, NamedTuple

from quorumbook.client import Client, ClientError
from quorumbook.client.streams.tickers import Ticker, TickerFeed

_WINDOW_SECONDS: Final = 60.0

_Volumes = dict[int, int]


class Activity(NamedTuple):
    """A market, and how many lots were traded there within a minute."""

    name: str
    ticker: Ticker
    lots: int


class BusiestMarkets:
    """Follows the tickers of all markets; the node sends only those that change."""

    def __init__(self, client: Client) -> None:
        """Use a client that is connected, or will be."""
        self._client = client
        self._feed: TickerFeed | None = None
        self._names: dict[int, str] = {}
        self._first: _Volumes = {}
        """Of each market when it was first seen: what was traded before does not count."""
        self._past: deque[tuple[float, _Volumes]] = deque()

    async def busiest(self, count: int) -> list[Activity]:
        """Return the markets with the most volume since a minute ago. Raises ClientError."""
        if self._feed is None:
            self._feed = await self._client.market_data.tickers()
        now, latest = time.monotonic(), dict(self._feed.latest)
        while len(self._past) > 1 and self._past[0][0] < now - _WINDOW_SECONDS:
            self._past.popleft()
        before = self._past[0][1] if self._past else {}
        traded = {
            number: one.volume - before.get(number, self._first.setdefault(number, one.volume))
            for number, one in latest.items()
        }
        self._past.append((now, {number: one.volume for number, one in latest.items()}))
        chosen = sorted(traded, key=lambda number: (-traded[number], number))[:count]
        return [Activity(await self._name(one), latest[one], traded[one]) for one in chosen]

    async def _name(self, market: int) -> str:
        if market not in self._names:
            with suppress(ClientError):  # Its number will do until then.
                record = await self._client.queries.market(market, linearizable=False)
                self._names[market] = record.name if record is not None else ""
        return self._names.get(market, "")
