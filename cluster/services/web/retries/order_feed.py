"""An account's feed that remembers its recent orders."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from functools import partial
from typing import Final

from quorumbook.client.event_types.events import Event
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.services.web.http.problems import refused
from quorumbook.cluster.services.web.retries.recent_orders import RecentOrders
from quorumbook.cluster.services.web.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.venue.exchange import Exchange
from quorumbook.cluster.services.web.venue.past_events import past_executions

CHECK_SECONDS: Final = 10.0
"""To find out whether an order was placed before. After that it is refused."""


class OrderFeed(AccountFeed):
    """The newest events of an account, and its orders of the last minutes."""

    def __init__(self, exchange: Exchange, account: int, subscription: Subscription) -> None:
        """Follow a subscription that has just begun."""
        super().__init__(exchange, account, subscription)
        self.recent_orders: Final = RecentOrders(
            self.sequence, partial(past_executions, exchange, account)
        )

    async def learn_all(self) -> None:
        """Return when all recent orders are known. Raises ClientError, Problem."""
        async with _in_time():
            await self.recent_orders.load()
            await self.catch_up()

    async def learn_enough(self) -> None:
        """Return when the feed or the exchange knows each recent order. Raises the same."""
        recent = self.recent_orders
        async with _in_time():
            # An account cannot have closed more orders than it has events.
            if not recent.is_complete and self.sequence > await self._exchange.remembered_ids():
                await recent.load()
            if recent.has_other_senders or not self.is_fresh:
                await self.catch_up()

    def _take(self, events: Sequence[Event]) -> None:
        super()._take(events)
        self.recent_orders.add(events)


async def follow_orders(exchange: Exchange, account: int) -> OrderFeed:
    """Return a new feed. Raises ClientError."""
    return OrderFeed(exchange, account, await exchange.client.market_data.executions(account))


@asynccontextmanager
async def _in_time() -> AsyncIterator[None]:
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            yield
    except TimeoutError as error:
        message = "the exchange has not shown in time whether this order was placed before"
        raise refused("exchange_unavailable", message) from error
