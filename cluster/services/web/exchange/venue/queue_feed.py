"""The orders of one market in the order in which they fill, followed while somebody asks."""

import asyncio
from typing import Any, Final

from quorumbook.client.streams.order_queues import OrderFeed, OrderQueues
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.transport.http.problems import refused

_WAIT_SECONDS: Final = 2.0


class QueueFeed:
    """One subscription for all who ask about a market, so that no request reads its book."""

    def __init__(self, feed: OrderFeed) -> None:
        """Follow a market."""
        self._feed = feed
        self.listeners: dict[object, Any] = {}
        """Always empty: nothing is streamed from here."""

    @property
    def ended(self) -> bool:
        """Whether it follows no more."""
        return self._feed.ended

    async def at(self, sequence: int) -> OrderQueues:
        """Return the queues once they have reached a sequence. Raises ClientError, Problem."""
        try:
            async with asyncio.timeout(_WAIT_SECONDS):
                queues = await self._feed.until(sequence)
        except TimeoutError:
            queues = self._feed.queues
        if queues.sequence < sequence:
            raise refused("exchange_unavailable", "the order book is not up to date")
        return queues

    def close(self) -> None:
        """Follow no more."""
        self._feed.close()


async def follow_queues(exchange: Exchange, market: int) -> QueueFeed:
    """Return a new feed. Raises ClientError."""
    return QueueFeed(await exchange.client.market_data.orders(market))
