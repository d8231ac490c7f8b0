"""Finds the auction price: the one at which most is traded and the smallest imbalance remains."""

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE, PRICE_SCALE
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order_book import BookSide
from quorumbook.node.engine.records.price_window import distance


class AuctionPrice:
    """The volume and the imbalance at one price of an auction."""

    def __init__(self, price: i64, lots: i64, surplus: i64, steps: i64) -> None:
        """Store the result of an auction.

        `surplus` is the imbalance: above 0 on the bid side, below 0 on the ask side.
        """
        self.price: i64 = price
        self.lots: i64 = lots
        self.imbalance: i64 = surplus
        # How many levels were looked at to find it, at most.
        self.steps: i64 = steps


def find_auction_price(market: Market, rules_version: i64) -> AuctionPrice | None:
    """Return the auction price, or None if the book is not crossed.

    Candidates are all prices on the grid and all prices with orders. The one with the largest
    volume wins. Then, since rules 2, one within the price band. Then the one with the smallest
    imbalance, and then, since rules 2, the one closest to the reference price.

    Under rules 1, and in a market without a reference price, the last choice is the highest price
    if bids are left over, the lowest if asks are, and otherwise the middle, rounded down to the
    grid.

    Market orders have the worst possible price. Since rules 2 such orders trade, but only the
    prices of others are candidates.
    """
    bids = market.book.bids
    asks = market.book.asks
    if not market.book.is_crossed:
        return None
    price = asks.best
    highest = bids.best
    search = Search(price, highest)
    if rules_version >= since.MARKET_ORDERS_IN_AUCTIONS:
        search = search_among_limits(market)
    demand = lots_from_best(bids, price)
    supply: i64 = 0
    levels: i64 = 0
    while price <= highest:
        levels += 1
        supply += lots_at(asks, price)
        search.consider(price, demand, supply)
        demand -= lots_at(bids, price)
        following = min(bids.occupied_above(price), asks.occupied_above(price))
        # All prices between two neighbouring levels give the same result.
        above = market.price_from(price + 1)
        below = market.price_until(following - 1)
        if above <= below:
            search.consider_all(above, below, demand, supply)
        price = following
    price = search.price(market)
    demand = lots_from_best(bids, price)
    supply = lots_from_best(asks, price)
    # Each walk visits at most the levels between the best bid and the best ask.
    return AuctionPrice(price, min(demand, supply), demand - supply, 4 * levels)


def search_among_limits(market: Market) -> Search:
    """Return a search among the prices from the lowest to the highest limit of an order.

    If there are only market orders, it is among all prices, and starts from 0.50 in a market that
    has never traded.
    """
    bids = market.book.bids
    asks = market.book.asks
    reference = reference_price(market)
    lowest = asks.best
    if lowest == MIN_PRICE and bids.level(MIN_PRICE) is None:
        lowest = min(asks.occupied_above(MIN_PRICE), bids.occupied_above(MIN_PRICE))
    highest = bids.best
    if highest == MAX_PRICE and asks.level(MAX_PRICE) is None:
        highest = max(asks.occupied_below(MAX_PRICE), bids.occupied_below(MAX_PRICE))
    if lowest > highest:
        lowest = MIN_PRICE
        highest = MAX_PRICE
        reference = reference if reference != 0 else PRICE_SCALE // 2
    if reference == 0:
        return Search(lowest, highest)
    return NearestSearch(lowest, highest, market, reference)


def reference_price(market: Market) -> i64:
    """Return the price that an auction price should be close to; 0 before the first trade."""
    watched = market.price_window
    return market.last_price if watched is None else watched.reference


class Search:
    """The best prices so far: the lowest and the highest of those that are as good."""

    def __init__(self, first: i64, last: i64) -> None:
        """Start with nothing found. Candidates are the prices from `first` to `last`."""
        self.first: i64 = first
        self.last: i64 = last
        self.lots: i64 = 0
        self.excess: i64 = 0
        self.lowest: i64 = 0
        self.lowest_surplus: i64 = 0
        self.highest: i64 = 0
        self.highest_surplus: i64 = 0

    def consider(self, price: i64, demand: i64, supply: i64) -> None:
        """Compare a price with the best so far.

        `demand` is what bids want at this price, `supply` what asks offer.
        """
        if price < self.first or price > self.last:
            return
        lots = min(demand, supply)
        surplus = demand - supply
        excess = max(surplus, -surplus)
        if lots < self.lots or (lots == self.lots and excess > self.excess):
            return
        if lots > self.lots or excess < self.excess:
            self.lots = lots
            self.excess = excess
            self.lowest = price
            self.lowest_surplus = surplus
        self.highest = price
        self.highest_surplus = surplus

    def consider_all(self, lowest: i64, highest: i64, demand: i64, supply: i64) -> None:
        """Compare prices that give the same result, from `lowest` to `highest`."""
        self.consider(lowest, demand, supply)
        self.consider(highest, demand, supply)

    def price(self, market: Market) -> i64:
        """Return the best price. As prices rise, bids want less and asks offer more."""
        if self.highest_surplus > 0:
            return self.highest
        if self.lowest_surplus < 0:
            return self.lowest
        middle = (self.lowest + self.highest) // 2
        return max(self.lowest, market.price_until(middle))


class NearestSearch(Search):
    """The best price so far; of those that are as good, the one closest to the reference price."""

    def __init__(self, first: i64, last: i64, market: Market, reference: i64) -> None:
        """Start with nothing found. Candidates are the prices from `first` to `last`."""
        super().__init__(first, last)
        self.market: Market = market
        self.reference: i64 = reference
        self.is_in_band: bool = False

    def consider(self, price: i64, demand: i64, supply: i64) -> None:
        """Compare a price with the best so far. Of two at the same distance the lower one wins."""
        if price < self.first or price > self.last:
            return
        lots = min(demand, supply)
        excess = distance(demand, supply)
        band = self.market.rules.band
        is_in_band = band == 0 or distance(price, self.reference) <= band
        if lots != self.lots:
            if lots < self.lots:
                return
        elif is_in_band != self.is_in_band:
            if self.is_in_band:
                return
        elif excess != self.excess:
            if excess > self.excess:
                return
        elif distance(price, self.reference) >= distance(self.lowest, self.reference):
            return
        self.lots = lots
        self.is_in_band = is_in_band
        self.excess = excess
        self.lowest = price

    def consider_all(self, lowest: i64, highest: i64, demand: i64, supply: i64) -> None:
        """Compare the one of these prices that is closest to the reference price."""
        price = max(lowest, min(highest, self.reference))
        if lowest < price < highest:
            price = self.market.price_until(self.reference)
            above = self.market.price_from(self.reference)
            if above - self.reference < self.reference - price:
                price = above
        self.consider(price, demand, supply)

    def price(self, _market: Market) -> i64:
        """Return the best price."""
        return self.lowest


def lots_from_best(side: BookSide, price: i64) -> i64:
    """Return how many lots one side would trade at `price` or better for the others."""
    lots: i64 = 0
    offset = side.best
    while offset >= price if side.is_bid else offset <= price:
        lots += lots_at(side, offset)
        offset = side.worse(offset)
    return lots


def lots_at(side: BookSide, price: i64) -> i64:
    """Return the number of lots at a price, including inactive orders."""
    level = side.level(price)
    return 0 if level is None else level.lots
