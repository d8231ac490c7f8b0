"""The public stream of a token: each message is written once, for all who follow."""

import secrets
from typing import Final

from msgspec.json import encode
from msgspec.structs import asdict

from quorumbook.client.event_types.public_events import GridChanged
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    KnownMarket,
    known_market,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.price_routes import summarize
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.topics import Follower, Topic
from quorumbook.cluster.services.web.exchange.venue.market_feed import Change, MarketFeed
from quorumbook.cluster.services.web.views.amounts import PRICE_PLACES, price_text, read_amount
from quorumbook.cluster.services.web.views.market_views import Trade
from quorumbook.config import clocks
from quorumbook.node.domain.units import PRICE_SCALE


class TokenTopic(Topic):
    """An order book and its trades, in terms of one outcome."""

    def __init__(
        self, services: Services, known: KnownMarket, token: Token, feed: MarketFeed
    ) -> None:
        """Follow the feed of the token's market."""
        super().__init__()
        self._services = services
        self._known = known
        self._token: Final = token
        self._feed = feed
        self._names: Final = {
            "market": condition_text(token.market),
            "asset_id": token_text(services.key, token),
        }
        # Clients find missed updates by these. Another process, or a new feed, counts anew.
        self._epoch, self._updates = secrets.token_hex(8), 0
        self._best = self._best_prices()
        self.custom: Final[set[Follower]] = set()
        """The followers that have asked for `best_bid_ask`."""
        feed.listeners[self] = self._take

    def add_without_book(self, follower: Follower) -> None:
        """Send only what changes from now on."""
        self.followers.setdefault(follower, False)

    def ask_for_best(self, follower: Follower) -> None:
        """Send `best_bid_ask` to a follower from now on."""
        if not self.custom:
            self._best = self._best_prices()
        self.custom.add(follower)

    def remove(self, follower: Follower) -> None:
        """Send nothing more."""
        self.custom.discard(follower)
        super().remove(follower)

    @property
    def is_alive(self) -> bool:
        """Return whether changes still come."""
        return super().is_alive and not self._feed.ended

    def close(self) -> None:
        """Stop."""
        super().close()
        self._feed.listeners.pop(self, None)

    def close_if_unused(self) -> None:
        """Stop if nobody follows."""
        if not self.followers:
            self.close()

    def _take(self, change: Change) -> None:
        if change.grid is not None:
            self._change_grid(change.grid)
        if change.renewed:
            self._epoch, self._updates = secrets.token_hex(8), 0
        elif change.levels:
            self.publish(self._write_levels(change))
        for one in change.trades:
            self.publish(self._write_trade(one))
        if change.renewed or change.trades:
            self.publish(None)
        if self.custom:
            self._send_best()

    def _change_grid(self, grid: GridChanged) -> None:
        before, self._known = self._known.tick_text, self._known.with_grid(grid)
        self._snapshot = None
        self._services.markets.invalidate(self._token.market)  # The next order has the new tick.
        if self._known.tick_text != before:
            ticks = {"old_tick_size": before, "new_tick_size": self._known.tick_text}
            self.publish(self._write("tick_size_change", **ticks))

    def _send_best(self) -> None:
        before, self._best = self._best, self._best_prices()
        if self._best == before:
            return
        bid, ask = self._best
        prices = {"best_bid": bid, "best_ask": ask, "spread": ask - bid}
        message = self._write("best_bid_ask", **{one: price_text(prices[one]) for one in prices})
        for follower in self.custom:
            if not follower.is_slow:
                follower.send(message)

    def _best_prices(self) -> tuple[int, int]:
        """Return bid and ask of this token; 0 and 1 USDC where nobody bids or asks."""
        bid, ask = max(self._feed.bids, default=0), min(self._feed.asks, default=PRICE_SCALE)
        return (bid, ask) if self._token.is_yes else (PRICE_SCALE - ask, PRICE_SCALE - bid)

    def _write(self, event_type: str, **fields: str) -> bytes:
        return encode({"event_type": event_type, **self._names, "timestamp": now_text(), **fields})

    def _write_snapshot(self) -> bytes:
        book = summarize(self._services, self._known, self._token, self._feed)
        return encode(
            {"event_type": "book", **asdict(book), "epoch": self._epoch, "seq": self._updates}
        )

    def _write_levels(self, change: Change) -> bytes:
        bid, ask = self._best_prices()
        first = self._updates + 1
        self._updates += len(change.levels)
        changes = [
            {
                "asset_id": self._names["asset_id"],
                "price": self._price(price),
                "size": shares,
                "side": "BUY" if (side == "bid") is self._token.is_yes else "SELL",
                "hash": "",
                "epoch": self._epoch,
                "seq": number,
                "best_bid": price_text(bid),
                "best_ask": price_text(ask),
            }
            for number, (side, price, shares) in enumerate(change.levels, first)
        ]
        fields = {"market": self._names["market"], "price_changes": changes}
        return encode({"event_type": "price_change", **fields, "timestamp": now_text()})

    def _write_trade(self, one: Trade) -> bytes:
        return self._write(
            "last_trade_price",
            price=self._price(one.price),
            size=one.shares,
            side="BUY" if (one.side == "buy") is self._token.is_yes else "SELL",
            fee_rate_bps=str(self._known.fee_bps),
            timestamp=str(one.time),
            id=one.id,
        )

    def _price(self, yes_price: str) -> str:
        """Return the price of this token for a text with that of YES."""
        if self._token.is_yes:
            return yes_price
        return price_text(self._token.price(read_amount(yes_price, PRICE_PLACES)))


class TokenTopics:
    """The topics that somebody follows."""

    def __init__(self, services: Services) -> None:
        """Begin without any."""
        self._services = services
        self._topics: dict[Token, TokenTopic] = {}
        self._sweep_at = 0
        """At this size, closed topics are removed."""

    async def of(self, token: Token) -> TokenTopic:
        """Return the topic of a token. Raises Problem, ClientError."""
        known = await known_market(self._services, token.market)
        feed = await self._services.market_feeds.of(token.market)
        topic = self._topics.get(token)
        if topic is None or not topic.is_alive:
            if len(self._topics) >= self._sweep_at:
                self._topics = {one: each for one, each in self._topics.items() if each.is_alive}
                self._sweep_at = 2 * len(self._topics) + 1
            topic = self._topics[token] = TokenTopic(self._services, known, token, feed)
        return topic


def now_text() -> str:
    """Return the time as messages have it, in ms."""
    return str(clocks.time_ns() // 1_000_000)
