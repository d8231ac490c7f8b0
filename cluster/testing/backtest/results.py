"""What a bot's account has done in a backtest, read from the engine. Money is in micro-USDC."""

from collections import defaultdict
from dataclasses import dataclass
from typing import Final, NamedTuple

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.private_events import FeeReceived, OrderFilled, Redeemed
from quorumbook.cluster.testing.backtest.recorded_markets import RecordedMarkets
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, SELL_YES
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import EXECUTIONS

_SAMPLES_MAX: Final = 1_000
_FIRST_STEP_NS: Final = 10**9


class Sample(NamedTuple):
    """The account at one time. Fills and fees are sums since the start."""

    time_ns: int
    profit: int
    position: int
    """Lots of YES less lots of NO, in all markets together."""
    fills: int
    fees: int
    """Less rebates."""


@dataclass(slots=True)
class MarketResult:
    """The bot's trading in one market."""

    recorded_number: int = 0
    name: str = ""
    fills: int = 0
    lots: int = 0
    fees: int = 0
    position: int = 0
    """Lots of YES less lots of NO."""
    cash: int = 0
    """What the market has paid less what it has cost, as if each NO were a YES that is sold."""
    value: int = 0
    """The latest price at which the position counts."""
    paid_position: int = 0
    """What it held at the market's result."""
    selling_loss: int = 0
    """At the end: how much less than at `value` the others' orders would pay for the position."""

    @property
    def profit(self) -> int:
        """The profit after fees, with the position at its `value`."""
        return self.cash + self.position * self.value - self.fees


class Results:
    """Follows one account. It keeps each fill, and at most a thousand samples."""

    def __init__(self, account: int, markets: RecordedMarkets) -> None:
        self.fills: Final[list[OrderFilled]] = []
        self.markets: Final = defaultdict[int, MarketResult](MarketResult)
        """By their numbers in the backtest."""
        self.samples = list[Sample]()
        self.step_ns = _FIRST_STEP_NS
        """Between two samples."""
        self.profit = self.largest_fall = self._peak = 0
        """The fall is from an earlier peak, with a valuation in each second."""
        self._held: set[int] = set()
        self._account, self._recorded = account, markets

    def take(self, venue: Venue) -> bool:
        """Count the account's events of the last log entry, and return whether it has any."""
        if not (frames := select_events(venue.events, EXECUTIONS, self._account, 0)):
            return False
        for event in iterate_events(frames):
            if isinstance(event, OrderFilled | FeeReceived) or (
                isinstance(event, Redeemed) and event.market in self.markets
            ):
                self._take_event(event)
        return True

    def _take_event(self, event: OrderFilled | FeeReceived | Redeemed) -> None:
        result = self.markets[event.market]
        self.profit -= result.profit
        if isinstance(event, OrderFilled):
            self._take_fill(event)
        elif isinstance(event, FeeReceived):
            result.fees -= event.amount
        else:
            result.cash += result.position * event.price
            result.paid_position += result.position
            result.position, result.value = 0, event.price
        self.profit += result.profit
        (self._held.add if result.position else self._held.discard)(event.market)

    def _take_fill(self, fill: OrderFilled) -> None:
        self.fills.append(fill)
        result, recorded = self.markets[fill.market], self._recorded.by_number[fill.market].terms
        is_yes, is_buy = fill.intent in {BUY_YES, SELL_YES}, fill.intent in {BUY_YES, BUY_NO}
        price = fill.price if is_yes else PRICE_SCALE - fill.price
        lots = fill.lots if is_yes == is_buy else -fill.lots
        result.recorded_number, result.name, result.value = recorded.market, recorded.name, price
        result.fills += 1
        result.lots += fill.lots
        result.fees += fill.fee
        result.position += lots
        result.cash -= lots * price

    def revalue(self) -> None:
        """Value the positions at the current prices, and note how far the profit has fallen."""
        for number in self._held:
            result = self.markets[number]
            if known := self._recorded.by_number.get(number):
                self.profit -= result.profit
                result.value = known.value or result.value
                self.profit += result.profit
        self._peak = max(self._peak, self.profit)
        self.largest_fall = max(self.largest_fall, self._peak - self.profit)

    def sample(self, now_ns: int) -> None:
        """Note the account's state. When there are too many samples, each second one goes."""
        self.revalue()
        if len(self.samples) >= _SAMPLES_MAX:
            self.samples, self.step_ns = self.samples[::2], 2 * self.step_ns
        position = sum(self.markets[number].position for number in self._held)
        fees = sum(result.fees for result in self.markets.values())
        self.samples.append(Sample(now_ns, self.profit, position, len(self.fills), fees))

    def finish(self, now_ns: int) -> None:
        """Take the last sample, and see what the positions would fetch."""
        self.sample(now_ns)
        for number in self._held:
            result, known = self.markets[number], self._recorded.by_number.get(number)
            # Shares of a market that has closed wait for its result, and nobody can sell them.
            if known is not None and known.market.is_alive:
                proceeds = known.proceeds(result.position)
                result.selling_loss = result.position * result.value - proceeds
