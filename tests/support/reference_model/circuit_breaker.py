"""Model of price bands and circuit breakers."""

from math import ceil

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.book import WHOLE, ModelOrder
from tests.support.reference_model.records import ModelMarket, Outcome, require
from tests.support.reference_model.rules import ModelRules

LONGEST_NS = 30 * 86_400 * 10**9


class ModelCircuitBreaker(ModelRules):
    """Rejects prices outside the band, and halts a market whose price moves too far."""

    def _guardsset(self, command: r.GuardsSet) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        market = self.markets[command.market]
        require(market.is_before_close, Code.MARKET_STATE_INVALID)
        require(0 <= command.reference < WHOLE, Code.REFERENCE_OUT_OF_RANGE)
        require(0 <= command.band < WHOLE, Code.BAND_OUT_OF_RANGE)
        spans = (command.window_ns, command.pause_ns)
        fits = 0 < command.move < WHOLE and 8 <= spans[0] <= LONGEST_NS >= spans[1] >= 1
        require(fits or (command.move, *spans) == (0, 0, 0), Code.PAUSE_INVALID)
        market.band, market.move = command.band, command.move
        market.window_ns, market.pause_ns = spans
        market.reference = command.reference or market.reference or market.last_price
        if not market.band and not market.move:
            market.reference = 0
        market.prices = []
        if market.reference and market.state == MarketState.OPEN:
            self._note_price(market, market.reference)
        return Outcome(Code.OK, market.number)

    def _fill_in_peace(
        self, taker: ModelOrder, makers: list[tuple[ModelOrder, int]], market: ModelMarket
    ) -> bool:
        """Return whether these makers fill an order before the circuit breaker trips."""
        needed, prices = taker.lots, []
        for maker, can in makers:
            if not can:
                continue
            if self._counts(maker, taker):
                prices.append(maker.yes_price)
                if self._moves_too_far(market, prices):
                    return False
            needed -= can
            if needed <= 0:
                return True
        return False

    def _moves_too_far(self, market: ModelMarket, prices: list[int]) -> bool:
        """Return whether the last of these simultaneous fills would trip the circuit breaker."""
        if not market.move:
            return False
        now = self.now_ns // (market.window_ns // 8)
        seen = [price for eighth, price in market.prices if eighth > now - 8] + prices
        if self.rules >= 2 and market.reference:
            near = abs(prices[-1] - market.reference) <= market.move
            return not near and max(seen) - min(seen) > market.move
        return max(seen) - min(seen) > market.move

    def _counts(self, one: ModelOrder, other: ModelOrder) -> bool:
        """Return whether a trade of these two orders affects the reference price."""
        return self.rules < 2 or not self._have_one_owner(one, other)

    def _note_trade(self, market: ModelMarket, price: int) -> None:
        """Move the reference price after a trade. Rules 2 limit how far."""
        if self.rules < 2:
            self._note_price(market, price)
        elif market.move or market.band:
            now = self.now_ns // (market.window_ns // 8 if market.move else SECOND_NS)
            if not market.reference:
                market.next_reference = price
            elif market.prices and (last := market.prices[-1][0]) < now:
                seen = [one for eighth, one in market.prices if eighth == last]
                nearest = min(max(seen), max(min(seen), market.reference))
                agreed = sorted((market.reference, nearest, price))[1]
                step = ceil((market.move or market.band) / 8) * min(8, now - last)
                change = max(-step, min(step, agreed - market.reference))
                market.next_reference = market.reference + change
            market.prices.append((now, price))

    def _end_order(self, market: ModelMarket) -> None:
        """Update the reference price after an order has finished matching."""
        market.reference = market.next_reference or market.reference
        market.next_reference = 0

    def _note_price(self, market: ModelMarket, price: int) -> None:
        if market.move:
            market.prices.append((self.now_ns // (market.window_ns // 8), price))
        if market.move or market.band:
            market.reference = price

    def _pause_by_itself(self, market: ModelMarket, price: int) -> None:
        market.state, market.reopens_ns = MarketState.HALTED, self.now_ns + market.pause_ns
        if self.rules >= 2:
            self._end_order(market)
            if market.reference:
                change = max(-market.move, min(market.move, price - market.reference))
                market.reference += change
