"""The streams of a process: who is connected, and what they follow."""

import asyncio
from contextlib import suppress
from typing import Final

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.batches import Batches
from quorumbook.cluster.services.web.api.stream.live_prices import LivePricesTopic
from quorumbook.cluster.services.web.api.stream.messages import Channel, Heartbeat, encode
from quorumbook.cluster.services.web.api.stream.outbox import Outbox
from quorumbook.cluster.services.web.api.stream.scores import ScoresTopic
from quorumbook.cluster.services.web.api.stream.topics import (
    BookTopic,
    Follower,
    Tickers,
    TickerTopic,
    Topic,
    TradesTopic,
)
from quorumbook.cluster.services.web.api.stream.trading import Trading
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, not_found
from quorumbook.config import clocks

HEARTBEAT_SECONDS: Final = 1.0
_HEARTBEATS_AT_ONCE: Final = 50
"""Requests are served between two such parts."""


class Hub:
    """Topics with followers, made when somebody asks."""

    def __init__(self, services: Services) -> None:
        """Begin without any."""
        self.services: Final = services
        self.connections: set[Follower] = set()
        self.trading: Final = Trading(services)
        self.batches: Final = Batches(services)
        self.outbox: Final = Outbox()
        self._tickers = Tickers(services.markets)
        self._topics: dict[tuple[Channel, int], Topic] = {}

    async def topic(self, channel: Channel, market: int) -> Topic:
        """Return a public topic. Raises Problem, ClientError."""
        name = (channel, market)
        known = self._topics.get(name)
        if known is not None and known.is_alive:
            return known
        if channel == "live_prices":
            if market:
                raise invalid("market", "`live_prices` has all series, and takes no market")
            self._topics[name] = LivePricesTopic(self.services.store)
            return self._topics[name]
        if channel == "scores":
            if market:
                raise invalid("market", "`scores` has all matches, and takes no market")
            self._topics[name] = ScoresTopic(self.services)
            return self._topics[name]
        markets = self.services.markets
        await markets.load_markets([market])
        if (market or channel != "tickers") and market not in markets.markets:
            raise not_found("market")
        feed = None if channel == "tickers" else await self.services.market_feeds.of(market)
        if feed is not None and channel == "trades":
            await feed.load_trades()
        known = self._topics.get(name)  # Somebody else may have been faster.
        if known is not None and known.is_alive:
            return known
        if feed is None:
            topic: Topic = TickerTopic(self._tickers, market)
        else:
            topic = (BookTopic if channel == "book" else TradesTopic)(feed, market)
        self._topics[name] = topic
        if known is not None:
            known.hand_over(topic)
        return topic

    def watched_markets(self) -> set[int]:
        """Return the markets whose topics have followers. 0 stands for all."""
        return {market for (_, market), topic in self._topics.items() if topic.followers}

    async def send_heartbeats(self) -> None:
        """Tell all connections every second that they are alive, and whether prices are."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._renew())  # It waits for the exchange. Heartbeats must not.
            tasks.create_task(self.batches.run())
            tasks.create_task(self._keep_strangers_out())
            while True:
                await asyncio.gather(asyncio.sleep(HEARTBEAT_SECONDS), self._beat())

    async def _beat(self) -> None:
        message = encode(Heartbeat(clocks.time_ns() // 1_000_000, self.services.markets.is_live))
        # The others get their heartbeat in a batch.
        for count, one in enumerate(self.connections.difference(self.batches.names_of), 1):
            if one in self.connections:
                one.send(message)
            if not count % _HEARTBEATS_AT_ONCE:
                await asyncio.sleep(0)

    async def _keep_strangers_out(self) -> None:
        privacy = self.services.privacy
        while True:
            await asyncio.sleep(HEARTBEAT_SECONDS)
            with suppress(ClientError):
                if self.connections and privacy.may_be_closed and await privacy.is_closed():
                    for connection in list(self.connections):
                        connection.end_unless_member()

    async def _renew(self) -> None:
        """Begin topics again whose feed has ended, and forget those without followers."""
        while True:
            await asyncio.sleep(HEARTBEAT_SECONDS)
            for name in [name for name, topic in self._topics.items() if not topic.followers]:
                self._topics.pop(name).close()
            for name in [name for name, topic in self._topics.items() if not topic.is_alive]:
                with suppress(ClientError, Problem):  # Again in a second.
                    await self.topic(*name)

    async def shut_down(self, seconds: float) -> None:
        """Answer the orders in flight, close, and cancel on disconnect; each within `seconds`."""
        await self.trading.finish(seconds)
        self.close()
        await self.trading.finish(seconds)

    def close(self) -> None:
        """Tell all clients that the server ends: they connect again, perhaps to another."""
        for one in list(self.connections):
            one.announce_shutdown()
