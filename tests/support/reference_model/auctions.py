"""Model of call auctions: try every price, then match both sides in priority order."""

from quorumbook.node.domain.terms import CloseReason, MarketState, Side, TimeInForce
from tests.support.reference_model.book import WHOLE, ModelOrder
from tests.support.reference_model.quotes import ModelQuotes
from tests.support.reference_model.records import ModelMarket


class ModelAuctions(ModelQuotes):
    """Uncrosses the orders that an auction has collected."""

    def _uncross(self, market: ModelMarket) -> None:
        """Trade at one price. If the book is still crossed, repeat at a new price."""
        last = 0
        while price := self._clearing_price(market):
            while pair := self._first_of_both(market, price):
                if self._meet_at(price, market, *pair) and self._counts(*pair):
                    last = price
        for order in sorted(self.orders.values(), key=lambda one: one.order_id):
            if order.market == market.number and order.time_in_force == TimeInForce.IOC:
                self._close(order, CloseReason.IMMEDIATE)
        self._move(market, MarketState.OPEN)
        if last:
            self._note_price(market, last)

    def _clearing_price(self, market: ModelMarket) -> int:
        """Return the price with the most volume, then the least imbalance, then by its direction.

        Since rules 2, return the one closest to the reference price, within the band.
        """
        bids, asks = market.book.levels[Side.BID], market.book.levels[Side.ASK]
        if not bids or not asks or max(bids) < min(asks):
            return 0
        prices = [
            price
            for price in range(min(asks), max(bids) + 1)
            if price in bids or price in asks or market.has_price(price)
        ]
        reference = market.reference if market.band or market.move else market.last_price
        if self.rules >= 2:  # A bid at 0.9999 or an ask at 0.0001 takes any price, so it sets none.
            limits = [*(one for one in bids if one < 9_999), *(one for one in asks if one > 1)]
            limits = [one for one in limits if one in prices]
            if limits:
                prices = [one for one in prices if min(limits) <= one <= max(limits)]
            else:
                reference = reference or WHOLE // 2
        wanted = {one: sum(lots_of(bids, at) for at in bids if at >= one) for one in prices}
        offered = {one: sum(lots_of(asks, at) for at in asks if at <= one) for one in prices}
        most = max(min(wanted[one], offered[one]) for one in prices)
        prices = [one for one in prices if min(wanted[one], offered[one]) == most]
        if self.rules >= 2 and reference and market.band:
            prices = [one for one in prices if abs(one - reference) <= market.band] or prices
        least = min(abs(wanted[one] - offered[one]) for one in prices)
        best = [one for one in prices if abs(wanted[one] - offered[one]) == least]
        if self.rules >= 2 and reference:
            return min(best, key=lambda one: (abs(one - reference), one))
        if all(wanted[one] > offered[one] for one in best):
            return best[-1]
        if all(wanted[one] < offered[one] for one in best):
            return best[0]
        middle = (best[0] + best[-1]) // 2
        on_grid = [price for price in range(middle + 1) if market.has_price(price)]
        return max(best[0], on_grid[-1])

    def _first_of_both(
        self, market: ModelMarket, price: int
    ) -> tuple[ModelOrder, ModelOrder] | None:
        """Return the bid and the ask that are next to trade at a price, the older one first."""
        bids, asks = market.book.levels[Side.BID], market.book.levels[Side.ASK]
        if not bids or not asks or not max(bids) >= price >= min(asks):
            return None
        bid, ask = bids[max(bids)][0], asks[min(asks)][0]
        return (bid, ask) if bid.place < ask.place else (ask, bid)

    def _meet_at(
        self, price: int, market: ModelMarket, older: ModelOrder, newer: ModelOrder
    ) -> bool:
        """Match two orders, or close one that is no longer active. Return whether they traded."""
        for order in sorted((older, newer), key=lambda one: one.side):
            if reason := self._death_of(order):
                self._close(order, reason)
                return False
        assert older.account != newer.account
        lots = min(older.leaves, newer.leaves)
        self._fill(older, newer, market, lots, price)
        return True

    def _death_of(self, order: ModelOrder) -> CloseReason | None:
        """Return why an order that is still in the book is no longer active."""
        if order.is_late:
            return CloseReason.DEADLINE_PASSED
        return CloseReason.ORDER_GROUP if order.is_over else None


def lots_of(levels: dict[int, list[ModelOrder]], price: int) -> int:
    """Return how many lots rest at a price."""
    return sum(order.leaves for order in levels[price])
