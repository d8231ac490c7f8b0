"""Follows the best prices, last fill and volume of markets."""

from collections import OrderedDict
from collections.abc import AsyncIterator
from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import price_in_usdc, prints
from quorumbook.client.formats import messages as formats
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.state_feed import StateFeed
from quorumbook.client.streams.steps import Steps
from quorumbook.node.domain.terms import ASK, BID, MarketState, Side
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.protocol import messages


@prints(state=MarketState, last_side=Side)
class Ticker(NamedTuple):
    """The best prices, last fill and volume of a market at a log index.

    Sizes are in lots. Missing values are 0. `last_side` is the side of the last fill's taker.
    """

    log_index: int
    stamp_ns: int
    market: int
    state: int
    sequence: int
    bid: int
    ask: int
    bid_lots: int
    ask_lots: int
    last_price: int
    last_side: int
    last_lots: int
    last_fill_id: int
    volume: int
    low: int
    high: int
    open_interest: int

    @property
    def bid_usdc(self) -> Decimal | None:
        """The highest bid in USDC, or None."""
        return price_in_usdc(self.bid) if self.bid else None

    @property
    def ask_usdc(self) -> Decimal | None:
        """The lowest ask in USDC, or None."""
        return price_in_usdc(self.ask) if self.ask else None

    @property
    def no(self) -> Ticker:
        """The same ticker in NO prices."""
        return self._replace(
            bid=_other(self.ask),
            ask=_other(self.bid),
            bid_lots=self.ask_lots,
            ask_lots=self.bid_lots,
            last_price=_other(self.last_price),
            last_side={BID: ASK, ASK: BID}.get(self.last_side, 0),
            low=_other(self.high),
            high=_other(self.low),
        )


def _other(price: int) -> int:
    return PRICE_SCALE - price if price else 0


class TickerFeed(StateFeed):
    """The tickers of one market or (0) of all that are not archived, also over reconnects.

    `latest` has the newest ticker of each market. Iteration yields those that have changed; a slow
    program skips the older ones.
    """

    def __init__(self, reader: Reader, market: int) -> None:
        """Prepare; nothing is asked for yet."""
        super().__init__(reader, messages.TICKERS, market)
        self._fresh: OrderedDict[int, None] = OrderedDict()  # The first leaves it at no cost.
        self.latest: dict[int, Ticker] = {}
        self._sequences = 0
        self.beginnings = 0
        """How often a node has begun to send. Markets may have been archived in between."""

    def __aiter__(self) -> AsyncIterator[Ticker]:
        """Yield the newest ticker of each market that has changed, until the feed is closed."""
        return Steps(self._next)

    async def _next(self) -> Ticker:
        while not self._fresh:
            if not await self.wait():
                raise StopAsyncIteration
        market, _ = self._fresh.popitem(last=False)
        return self.latest[market]

    @property
    def sequence(self) -> int:
        """How far the tickers have got in their markets' data, all together."""
        return self._sequences

    def forget(self, market: int) -> None:
        """Remove a market from `latest`. A program that runs for months drops settled ones."""
        self.latest.pop(market, None)
        self._fresh.pop(market, None)

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a SUBSCRIBED."""
        super().take_message(kind, frame)
        self.beginnings += 1

    def take_state(self, frame: bytes) -> None:
        """Take a TICKER; one that is older than what is known changes nothing.

        A node that lags behind the one before sends such.
        """
        ticker = Ticker._make(formats.TICKER.unpack_from(frame))
        known = self.latest.get(ticker.market)
        if known is None or known.log_index < ticker.log_index:
            self._sequences += ticker.sequence - (known.sequence if known is not None else 0)
            self.latest[ticker.market] = ticker
            self._fresh[ticker.market] = None
            self.ready.set()
