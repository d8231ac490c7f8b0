"""An invariant of the tickers and order books that readers receive."""

from collections import defaultdict
from struct import Struct
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.market_watcher import MARKET
from quorumbook.client.streams.order_queues import OrderQueues, QueuedOrder
from quorumbook.client.streams.tickers import Ticker
from quorumbook.node.engine.queries import queue_bytes, ticker_bytes

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_TICKER: Final = Struct("<iiqiiqqiiqqqiiq")
_BOOKED: Final = Struct("<qihhq")


class MarketsAreAsShown(Invariant):
    """A ticker and a book of orders are what the log says as of the index that they name.

    Whatever node they come from, and in the end they have got to the end of the log.
    """

    name = "markets are as shown"

    def __init__(self, cluster: Cluster) -> None:
        """Start with nothing applied."""
        super().__init__(cluster)
        # What stands in a TICKER and in BOOK_ORDERS, by log index.
        self.tickers: dict[int, bytes] = {}
        self.queues: dict[int, bytes] = {}

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Store the expected data at this index."""
        del host
        market = self.cluster.replay.venue.market(MARKET)
        if first and market is not None and self.cluster.readers:
            self.tickers[applied.index] = ticker_bytes(market)
            self.queues[applied.index] = queue_bytes(market)

    def received_market_data(self, seen: Ticker | OrderQueues) -> None:
        """Compare what a reader received with a replay of the log."""
        if isinstance(seen, Ticker):
            truth = self.tickers.get(seen.log_index)
            if truth is not None:
                message = f"the ticker as of {seen.log_index} is {seen}"
                self.require(seen[2:] == _TICKER.unpack(truth), message)
            return
        queues: dict[tuple[int, int], list[QueuedOrder]] = defaultdict(list)
        orders = self.queues.get(seen.log_index)
        if orders is None:
            return
        for order, price, _, side, leaves in _BOOKED.iter_unpack(orders):
            queues[side, price].append(QueuedOrder(order, side, price, leaves))
        self.require(
            len(seen) == sum(map(len, queues.values()))
            and all(seen.queue(*level) == queue for level, queue in queues.items()),
            f"the orders as of {seen.log_index} are not {dict(queues)}",
        )
