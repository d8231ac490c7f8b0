"""The naive rules of call auctions: try every price, then let the first of both sides trade."""

from quorumbook.node.domain.terms import CloseReason, MarketState, Side, TimeInForce
from tests.support.reference_model.book import WHOLE, NaiveOrder
from tests.support.reference_model.quotes import NaiveQuotes
from tests.support.reference_model.records import NaiveMarket


class NaiveAuctions(NaiveQuotes):
    """What becomes of what a call has gathered."""

    def _uncross(self, market: NaiveMarket) -> None:
        """Trade at one price; what still crosses then trades at another."""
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

    def _clearing_price(self, market: NaiveMarket) -> int:
        """Return the price with most volume, then least surplus, then where the surplus points.

        Since rules 2, the one closest to the reference, and within the band.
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
        self, market: NaiveMarket, price: int
    ) -> tuple[NaiveOrder, NaiveOrder] | None:
        """Return the bid and the ask that are next to trade at a price, the older one first."""
        bids, asks = market.book.levels[Side.BID], market.book.levels[Side.ASK]
        if not bids or not asks or not max(bids) >= price >= min(asks):
            return None
        bid, ask = bids[max(bids)][0], asks[min(asks)][0]
        return (bid, ask) if bid.place < ask.place else (ask, bid)

    def _meet_at(
        self, price: int, market: NaiveMarket, older: NaiveOrder, newer: NaiveOrder
    ) -> bool:
        """Let two orders trade, or one that is over go; return whether they have traded."""
        for order in sorted((older, newer), key=lambda one: one.side):
            if reason := self._death_of(order):
                self._close(order, reason)
                return False
        assert older.account != newer.account
        lots = min(older.leaves, newer.leaves)
        self._fill(older, newer, market, lots, price)
        return True

    def _death_of(self, order: NaiveOrder) -> CloseReason | None:
        """Return why an order that is still in the book is over."""
        if order.is_late:
            return CloseReason.DEADLINE_PASSED
        return CloseReason.ORDER_GROUP if order.is_over else None


def lots_of(levels: dict[int, list[NaiveOrder]], price: int) -> int:
    """Return how many lots stand at a price."""
    return sum(order.leaves for order in levels[price])
