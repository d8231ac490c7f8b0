"""An account's feed that remembers its recent orders."""

import asyncio
from collections.abc import Sequence
from functools import partial
from typing import Final

from quorumbook.client.event_types.events import Event
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.services.web.exchange.venue.account_feed import CHECK_SECONDS, AccountFeed
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.past_events import past_executions
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.users.retries.recent_orders import RecentOrders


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
        try:
            async with asyncio.timeout(CHECK_SECONDS):
                await self.recent_orders.load()
                await self.catch_up()
        except TimeoutError as error:
            raise _too_late() from error

    async def learn_enough(self) -> None:
        """Return when the feed or the exchange knows each recent order. Raises the same."""
        recent, exchange = self.recent_orders, self._exchange
        try:
            # An account cannot have closed more orders than it has events.
            if not recent.is_complete and self.sequence > exchange.remembered_ids_at_least:
                async with asyncio.timeout(CHECK_SECONDS):
                    if self.sequence > await exchange.remembered_ids():
                        await recent.load()
            if recent.has_other_senders or not self.is_fresh:
                await self.catch_up()
        except TimeoutError as error:
            raise _too_late() from error

    def _take(self, events: Sequence[Event]) -> None:
        super()._take(events)
        self.recent_orders.add(events)


async def follow_orders(exchange: Exchange, account: int) -> OrderFeed:
    """Return a new feed. Raises ClientError."""
    return OrderFeed(exchange, account, await exchange.client.market_data.executions(account))


def _too_late() -> Problem:
    message = "the exchange has not shown in time whether this order was placed before"
    return refused("exchange_unavailable", message)
