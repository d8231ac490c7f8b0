"""A simulated reader's view of a market: its ticker, and every order in its book."""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.client.errors import NotConnectedError, SubscriptionRefusedError
from quorumbook.client.streams.order_queues import OrderFeed, OrderQueues
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.tickers import Ticker, TickerFeed

MARKET: Final = 1
_PAUSE_SECONDS: Final = 0.02

Tell = Callable[[Ticker | OrderQueues], None]


class MarketWatcher:
    """Follows a market through the real SDK, and passes on everything that it receives."""

    def __init__(self, reader: Reader, tell: Tell) -> None:
        """Prepare; `tell` gets each ticker, and the queues whenever they have changed."""
        self._reader = reader
        self._tell = tell
        self.sequences = [0, 0]
        """Of the market's data, up to which the ticker and the queues have got."""

    async def watch_ticker(self) -> None:
        """Follow the ticker for ever; try again until the market exists."""
        while True:
            try:
                async for ticker in await self._reader.follow(TickerFeed(self._reader, MARKET)):
                    self.sequences[0] = ticker.sequence
                    self._tell(ticker)
            except SubscriptionRefusedError, NotConnectedError:
                await asyncio.sleep(_PAUSE_SECONDS)

    async def watch_orders(self) -> None:
        """Follow the orders in the same way."""
        while True:
            try:
                async for queues in await self._reader.follow(OrderFeed(self._reader, MARKET)):
                    self.sequences[1] = queues.sequence
                    self._tell(queues)
            except SubscriptionRefusedError, NotConnectedError:
                await asyncio.sleep(_PAUSE_SECONDS)
