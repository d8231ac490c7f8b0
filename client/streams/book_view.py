"""An order book in YES or in NO prices."""

from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import lots_in_shares, price_in_usdc
from quorumbook.node.domain.units import PRICE_SCALE


class BookView(NamedTuple):
    """Bids and asks of YES or of NO: lots by price."""

    bids: dict[int, int]
    asks: dict[int, int]

    @property
    def best_bid(self) -> int | None:
        """The highest bid, or None."""
        return max(self.bids, default=None)

    @property
    def best_ask(self) -> int | None:
        """The lowest ask, or None."""
        return min(self.asks, default=None)

    def in_usdc(self) -> tuple[dict[Decimal, Decimal], dict[Decimal, Decimal]]:
        """Return bids and asks with prices in USDC and sizes in shares."""
        bids, asks = (
            {price_in_usdc(price): lots_in_shares(lots) for price, lots in side.items()}
            for side in self
        )
        return bids, asks

    def other(self) -> BookView:
        """Return the book of the other outcome: a bid of 0.40 for YES is an ask of 0.60 for NO."""
        return BookView(
            {PRICE_SCALE - price: lots for price, lots in self.asks.items()},
            {PRICE_SCALE - price: lots for price, lots in self.bids.items()},
        )
