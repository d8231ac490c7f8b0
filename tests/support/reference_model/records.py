"""The reference model's records: accounts, positions, events, markets, facts and fills."""

from dataclasses import dataclass, field
from typing import NamedTuple

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import (
    EventKind,
    Intent,
    MarketState,
    MatchKind,
    ResolutionStage,
    Side,
)
from tests.support.reference_model.book import WHOLE, ModelBook, ModelOrder, ModelSchedule

FEE_SCALE = 10_000 * 10_000
SETTLED = (MarketState.RESOLVED, MarketState.VOIDED)


class RejectedError(Exception):
    """A command was rejected and changed nothing."""

    def __init__(self, code: Code) -> None:
        """Hold the code."""
        super().__init__(code.name)
        self.code = code


class Outcome(NamedTuple):
    """The fields of a reply."""

    code: Code
    result: int = 0
    filled: int = 0


class Fact(NamedTuple):
    """One line of an account's execution stream."""

    account: int
    kind: str
    order_id: int = 0
    price: int = 0
    lots: int = 0
    leaves: int = 0
    fee: int = 0
    fill_id: int = 0
    detail: int = 0


class Fill(NamedTuple):
    """One line of a market's public feed."""

    market: int
    fill_id: int
    price: int
    kind: MatchKind
    lots: int
    taker_side: Side
    maker_order_id: int
    taker_order_id: int


@dataclass
class ModelPosition:
    """Shares of one account in one market."""

    yes_free: int = 0
    yes_locked: int = 0
    no_free: int = 0
    no_locked: int = 0

    @property
    def yes(self) -> int:
        """All YES."""
        return self.yes_free + self.yes_locked

    @property
    def no(self) -> int:
        """All NO."""
        return self.no_free + self.no_locked

    def give(self, order: ModelOrder, lots: int) -> None:
        """Add free shares of the kind that `order` trades."""
        if order.intent in (Intent.BUY_YES, Intent.SELL_YES):
            self.yes_free += lots
        else:
            self.no_free += lots

    def free_of(self, order: ModelOrder) -> int:
        """Return the free shares of the kind that `order` trades."""
        return self.yes_free if order.intent == Intent.SELL_YES else self.no_free

    def lock(self, order: ModelOrder, lots: int) -> None:
        """Set shares aside for a sell order; a negative number gives them back."""
        if order.intent == Intent.SELL_YES:
            self.yes_free -= lots
            self.yes_locked += lots
        else:
            self.no_free -= lots
            self.no_locked += lots


@dataclass
class ModelAccount:
    """One account."""

    number: int
    mode: int
    address: bytes
    cash_free: int = 0
    cash_locked: int = 0
    positions: dict[int, ModelPosition] = field(default_factory=dict)
    orders: dict[int, ModelOrder] = field(default_factory=dict)
    """Live orders by client order id."""
    closed_ids: list[int] = field(default_factory=list)
    """Client order ids of all that are over."""
    owner: int = 0
    """The account whose subaccount this is."""

    def has_used(self, client_order_id: int, recent: int) -> bool:
        """Return whether an open order, or one of the last `recent`, has this client order id."""
        return client_order_id in [*self.orders, *self.closed_ids[::-1][:recent]]

    def markets_held(self) -> set[int]:
        """Return the markets in which it has shares or orders."""
        shares = {number for number, held in self.positions.items() if held.yes + held.no}
        return shares | {order.market for order in self.orders.values()}


@dataclass
class ModelEvent:
    """A group of markets; of an exclusive one exactly one wins."""

    number: int
    exclusive: EventKind
    markets: list[ModelMarket] = field(default_factory=list)
    has_archived: bool = False
    key: int = 0

    @property
    def is_decided(self) -> bool:
        """Whether the combined value of the remaining outcomes is known."""
        prices = [market.price for market in self.markets if market.state in SETTLED]
        one_left = len(prices) + 1 >= len(self.markets)
        return bool(self.exclusive and prices) and (sum(prices) > 0 or one_left)


@dataclass
class ModelMarket:
    """One binary market."""

    number: int
    event: ModelEvent
    tick: int
    schedule: ModelSchedule
    state: MarketState = MarketState.CREATED
    book: ModelBook = field(default_factory=ModelBook)
    sets: int = 0
    price: int = 0
    sweeping: bool = False
    edge: int = 0
    edge_tick: int = 0
    min_lots: int = 0
    min_value: int = 0
    taker_delay_ns: int = 0
    last_price: int = 0
    reference: int = 0
    next_reference: int = 0
    """The reference after the order that is matching, if that changes it."""
    band: int = 0
    move: int = 0
    window_ns: int = 0
    pause_ns: int = 0
    prices: list[tuple[int, int]] = field(default_factory=list)
    """Of fills: the eighth of a window in which each was, and the price."""
    reopens_ns: int = 0
    terms: tuple[int, int, bytes] = (-1, 0, bytes(32))
    """Its own challenge window, quorum and hash of its rules."""
    key: int = 0
    is_named: bool = True
    calls_at_ns: int = 0
    opens_at_ns: int = 0
    waits_since_ns: int = 0
    """When it was to open while it could not."""
    starts_at_ns: int = 0
    closes_at_ns: int = 0

    def has_price(self, price: int) -> bool:
        """Whether orders may have this price."""
        at_an_edge = self.edge > min(price, WHOLE - price)
        return price % (self.edge_tick if at_an_edge else self.tick) == 0

    @property
    def is_alive(self) -> bool:
        """Whether it is still to be settled."""
        return self.state not in SETTLED

    @property
    def is_before_close(self) -> bool:
        """Whether the market has not closed yet."""
        return self.is_alive and self.state != MarketState.CLOSED

    def met_by(self, taker: ModelOrder) -> ModelOrder | None:
        """Return the first order that `taker` would match, or None in an auction."""
        return None if self.state == MarketState.AUCTION else self.book.best_for(taker)


@dataclass
class ModelResolution:
    """The proposal, dispute and attestations of one closed market."""

    stage: ResolutionStage = ResolutionStage.ATTESTING
    turn: int = 0
    price: int = 0
    evidence: bytes = bytes(32)
    final_at_ns: int = 0
    """When the window ends."""
    due_ns: int = 0
    """When it is tried to make it final."""
    words: dict[bytes, tuple[int, bytes]] = field(default_factory=dict)
    is_held: bool = False
    """An operator has disputed or decided it, under rules 4."""


def require(holds: bool, code: Code) -> None:
    """Reject with `code` unless the condition holds."""
    if not holds:
        raise RejectedError(code)


def fee_of(rate_sum: int) -> int:
    """Return the fee in micro-USDC of an order whose fills sum up to `rate_sum`, rounded up."""
    return -(-rate_sum // FEE_SCALE)
