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

    @property
    def profit(self) -> int:
        """The profit after fees, with the position at its `value`."""
        return self.cash + self.position * self.value - self.fees


class Results:
    """Follows one account. It keeps each fill, and at most a thousand samples."""

    def __init__(self, account: int, markets: RecordedMarkets, start_ns: int) -> None:
        self.fills: Final[list[OrderFilled]] = []
        self.markets: Final = defaultdict[int, MarketResult](MarketResult)
        """By their numbers in the backtest."""
        self.samples = [Sample(start_ns, 0, 0, 0, 0)]
        self.step_ns = _FIRST_STEP_NS
        """Between two samples."""
        self._account, self._recorded = account, markets

    def take(self, venue: Venue) -> None:
        """Count the account's events of the last log entry."""
        if not (frames := select_events(venue.events, EXECUTIONS, self._account, 0)):
            return
        for event in iterate_events(frames):
            if isinstance(event, OrderFilled):
                self._take_fill(event)
            elif isinstance(event, FeeReceived):
                self.markets[event.market].fees -= event.amount
            elif isinstance(event, Redeemed) and event.market in self.markets:
                result = self.markets[event.market]
                result.cash += result.position * event.price
                result.position = 0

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

    def sample(self, now_ns: int) -> None:
        """Note the account's state. When there are too many samples, each second one goes."""
        results = self.markets.values()
        for number, result in self.markets.items():
            if result.position and (known := self._recorded.by_number.get(number)):
                result.value = known.value or result.value
        if len(self.samples) >= _SAMPLES_MAX:
            self.samples, self.step_ns = self.samples[::2], 2 * self.step_ns
        profit, position = sum(r.profit for r in results), sum(r.position for r in results)
        fees = sum(result.fees for result in results)
        self.samples.append(Sample(now_ns, profit, position, len(self.fills), fees))
