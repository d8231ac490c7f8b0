"""The client for programs without asyncio."""

from collections.abc import Callable

from quorumbook.client.blocking import (
    BlockingAccounts,
    BlockingAdministration,
    BlockingMarketData,
    BlockingOrderEntry,
    BlockingOrderGroups,
    BlockingParlays,
    BlockingQueries,
    BlockingResolving,
    BlockingVault,
)
from quorumbook.client.client import Client
from quorumbook.client.errors import ArgumentError
from quorumbook.client.loop_thread import LoopThread
from quorumbook.client.streams.market_data import BookFeed
from quorumbook.client.streams.state_feed import StateFeed
from quorumbook.client.streams.subscription import Subscription


class SyncClient(LoopThread):
    """A client for programs without asyncio. It runs a `Client` in a thread.

    Every method blocks until its result is there. Threads may share one client, also in programs
    with a running event loop, such as notebooks. After a fork, the child needs its own client.

    `orders`, `order_groups`, `parlays`, `accounts`, `admin`, `resolving`, `queries`, `market_data`
    and `vault` have the same methods as in `Client`. `iterate` yields the items of a subscription.
    """

    def __init__(self, make_client: Callable[[], Client], *, reads_only: bool = False) -> None:
        """Create the client. `make_client` is called in its thread, e.g. `lambda: Client.local()`.

        With `reads_only` it opens no session, for keys that may only read. `queries` and
        `market_data` work.
        """
        if not callable(make_client):
            raise ArgumentError("make_client", make_client, "a function, such as Client.local")
        super().__init__()
        try:
            self.client = self.run(self._made(make_client, reads_only=reads_only))
        except BaseException:
            self._stop()
            raise
        self.orders = BlockingOrderEntry(self, self.client.orders)
        self.order_groups = BlockingOrderGroups(self, self.client.order_groups)
        self.parlays = BlockingParlays(self, self.client.parlays)
        self.accounts = BlockingAccounts(self, self.client.accounts)
        self.admin = BlockingAdministration(self, self.client.admin)
        self.resolving = BlockingResolving(self, self.client.resolving)
        self.queries = BlockingQueries(self, self.client.queries)
        self.market_data = BlockingMarketData(self, self.client.market_data)
        self.vault = BlockingVault(self, self.client.vault)

    @staticmethod
    async def _made(make_client: Callable[[], Client], *, reads_only: bool) -> Client:
        client = make_client()
        return client if reads_only else await client.open()

    def unsubscribe(self, feed: Subscription | BookFeed | StateFeed) -> None:
        """End a subscription of `market_data`."""
        self.run(_closed(feed))

    def open(self) -> None:
        """Open a new session if the last one has ended."""
        self.run(self.client.open())

    async def _close_client(self) -> None:
        await self.client.close()


async def _closed(feed: Subscription | BookFeed | StateFeed) -> None:
    feed.close()
