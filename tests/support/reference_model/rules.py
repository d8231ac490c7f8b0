"""Model of order validation: tick grids, minimum sizes and self-trade modes."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import CloseReason, MarketState, TimeInForce
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY
from tests.support.commands import rules as r
from tests.support.reference_model.book import WHOLE, ModelOrder
from tests.support.reference_model.fees import ModelFees
from tests.support.reference_model.records import ModelMarket, Outcome, require


class ModelRules(ModelFees):
    """Commands about grids and minimums, and the checks that follow from them."""

    def _gridset(self, command: r.GridSet) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        market = self.markets[command.market]
        tick, edge, edge_tick = command.tick, command.edge, command.edge_tick
        require(tick in [n for n in range(1, 5_001) if 5_000 % n == 0], Code.TICK_INVALID)
        require(market.is_before_close, Code.MARKET_STATE_INVALID)
        edges = [0, *range(tick, WHOLE // 2, tick)]
        finer = [n for n in range(1, tick) if tick % n == 0] if edge else [0]
        require(edge in edges and edge_tick in finer, Code.EDGE_INVALID)
        in_range = 0 <= command.min_lots <= MAX_LOTS and 0 <= command.min_value <= MAX_SUPPLY
        require(in_range, Code.MINIMUM_OUT_OF_RANGE)
        market.tick, market.edge, market.edge_tick = tick, edge, edge_tick
        market.min_lots, market.min_value = command.min_lots, command.min_value
        return Outcome(Code.OK, tick)

    def _sweep_grids(self) -> None:
        """Cancel resting orders that are off the grid, except market orders and later ones."""
        prices = {(order.market, order.price) for order in self.orders.values()}
        off_grid = {place for place in prices if not self.markets[place[0]].has_price(place[1])}
        for number in sorted({number for number, _ in off_grid}):
            market = self.markets[number]
            for levels in market.book.levels.values():
                for price in [one for one in levels if not market.has_price(one)]:
                    for order in list(levels[price]):
                        if order.time_in_force == TimeInForce.IOC:
                            break
                        self._close(order, CloseReason.OFF_GRID)

    def _check_bounds(self, order: ModelOrder, market: ModelMarket) -> None:
        """Check what a market's rules say of an order's own terms."""
        require(order.reduces or order.lots >= market.min_lots, Code.SIZE_BELOW_MINIMUM)
        at_any_price = (
            order.time_in_force == TimeInForce.IOC and market.state == MarketState.AUCTION
        )
        if market.band and market.reference and not at_any_price:
            near = abs(order.yes_price - market.reference) <= market.band
            require(near, Code.PRICE_OUTSIDE_BAND)

    def _check_value(self, taker: ModelOrder, market: ModelMarket) -> None:
        """Check that a crossing order has the minimum value."""
        crosses = market.met_by(taker) is not None
        enough = taker.takes_rest or taker.worth(taker.leaves) >= market.min_value
        require(enough or not crosses, Code.VALUE_BELOW_MINIMUM)
