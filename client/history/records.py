"""What the history answers: prices in units of 0.0001 USDC, sizes in lots, money in micro-USDC."""

from enum import IntEnum
from typing import NamedTuple

from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.node.domain.units import PRICE_SCALE


def face_value(lots: int) -> int:
    """Return the volume of traded lots in micro-USDC: 1.00 for each share, whatever its price."""
    return lots * PRICE_SCALE


class EntryType(IntEnum):
    """Why an account's cash or shares changed."""

    FILL = 1
    FEE_RECEIVED = 2
    """A maker's rebate, or the exchange's fee account."""
    DEPOSIT = 3
    WITHDRAWAL = 4
    """Requested (amount below 0), or rejected or returned by the guardian (above)."""
    TRANSFER = 5
    """Cash from or to another account of the owner."""
    SPLIT = 6
    MERGE = 7
    """YES and NO of one market became cash, on request or by itself in a NET account."""
    CONVERT = 8
    """NO of some outcomes of an event became cash and YES of the others."""
    MERGE_OUTCOMES = 9
    """YES of all outcomes of an event became cash."""
    REDEEM = 10
    """The market was resolved or voided, and paid."""
    SHARES_MOVED = 11
    """Shares from or to another account of an owner who leaves the vault."""
    BROUGHT_FORWARD = 12
    """What there was when older entries were removed."""


class OrderState(IntEnum):
    """What became of an order."""

    OPEN = 1
    FILLED = 2
    CLOSED = 3


class FillRecord(NamedTuple):
    """One side of a fill. Price and intent are the owner's."""

    account: int
    stamp_ns: int
    log_index: int
    ordinal: int
    market: int
    order_id: int
    client_order_id: int
    fill_id: int
    intent: int
    """Of `Intent`."""
    liquidity: int
    """Of `Liquidity`."""
    price: int
    lots: int
    fee: int
    amount: int
    """Change of the account's cash, fee included."""


class TradeRecord(NamedTuple):
    """A fill as everybody sees it, in YES terms."""

    market: int
    stamp_ns: int
    log_index: int
    ordinal: int
    fill_id: int
    price: int
    lots: int
    kind: int
    """Of `MatchKind`."""
    taker_side: int
    """Of `Side`."""
    maker_order_id: int
    taker_order_id: int


class PastOrder(NamedTuple):
    """An order and what became of it."""

    account: int
    order_id: int
    client_order_id: int
    market: int
    intent: int
    """Of `Intent`; 0 for an order that never rested or filled."""
    price: int
    """The limit, or 0 for an order that never rested."""
    leaves: int
    """Lots that are open, or that were not filled when it closed."""
    filled: int
    value: int
    """Price x lots of its fills: `value / filled` is the average price."""
    fee: int
    state: int
    """Of `OrderState`."""
    reason: int
    """Of `CloseReason`, if it closed with leaves."""
    opened_ns: int
    changed_ns: int


class StatementEntry(NamedTuple):
    """A change of an account's cash or shares, and what it had afterwards."""

    account: int
    stamp_ns: int
    log_index: int
    ordinal: int
    part: int
    kind: int
    """Of `EntryType`."""
    market: int
    order_id: int
    client_order_id: int
    fill_id: int
    intent: int
    liquidity: int
    price: int
    lots: int
    fee: int
    amount: int
    cash: int
    yes: int
    no: int
    yes_cost: int
    no_cost: int
    profit: int


class Candle(NamedTuple):
    """Trades of one interval, in YES terms.

    One without trades has the last price before it, and `trades` is 0.
    """

    start_ns: int
    open: int
    high: int
    low: int
    close: int
    lots: int
    value: int
    """Price x lots: `value / lots` is the average price."""
    trades: int


class PastBalance(NamedTuple):
    """An account's cash, free or locked."""

    account: int
    cash: int
    log_index: int
    """Of the last change."""


class PastPosition(NamedTuple):
    """An account's shares in a market, and the profit that it has made there."""

    account: int
    market: int
    yes: int
    no: int
    yes_cost: int
    no_cost: int
    profit: int
    """Realized, after fees, by average cost."""
    price: int
    """Of YES: the final or proposed result, else the last price kept between bid and offer."""
    value: int
    """What the shares are worth, as in the web API. In a subaccount, others' bids count."""

    @property
    def unrealized(self) -> int:
        """What the shares are worth, less their cost."""
        return self.value - self.yes_cost - self.no_cost


class PositionCost(NamedTuple):
    """An account's shares in a market, what they have cost, and its realized profit there."""

    market: int
    yes: int
    no: int
    yes_cost: int
    no_cost: int
    profit: int


class PastParlay(NamedTuple):
    """A parlay that an account has bought."""

    account: int
    market: int
    """The parlay's number, under which fills, statements and positions have it."""
    house: int
    placed_ns: int
    changed_ns: int
    state: int
    """Of `ParlayState`."""
    price: int
    lots: int
    final_price: int
    """What a lot has paid, or was cashed out for."""
    legs: tuple[ParlayLeg, ...] = ()

    @property
    def stake(self) -> int:
        """What it has cost, without a fee."""
        return self.price * self.lots

    @property
    def payout(self) -> int:
        """What it pays if all legs win."""
        return PRICE_SCALE * self.lots

    @property
    def returned(self) -> int:
        """What it has paid, or was cashed out for."""
        return self.final_price * self.lots


class PastLeg(NamedTuple):
    """One leg of such a parlay, for exports."""

    account: int
    market: int
    """The parlay's number."""
    leg: int
    """The number of the leg's own market."""
    placed_ns: int
    is_yes: int
    price: int
    result: int
    """Of `LegResult`."""


class Standing(NamedTuple):
    """An account in a ranking."""

    account: int
    profit: int
    volume: int
    fees: int


class MarketSummary(NamedTuple):
    """A market over a period."""

    market: int
    name: str
    event: int
    state: int
    """Of `MarketState`."""
    lots: int
    value: int
    trades: int
    open_interest: int
    """Lots of YES that exist now."""

    @property
    def volume(self) -> int:
        """The face value of the traded lots."""
        return face_value(self.lots)


class BookRecord(NamedTuple):
    """A market's depth after a log entry: lots by YES price, the best price first."""

    market: int
    log_index: int
    bids: list[tuple[int, int]]
    asks: list[tuple[int, int]]


class Disposal(NamedTuple):
    """Shares that were sold, merged, redeemed or converted, with those that were bought first."""

    market: int
    is_yes: bool
    lots: int
    acquired_ns: int
    disposed_ns: int
    kind: int
    """Of `EntryType`: how they were disposed of."""
    cost: int
    proceeds: int

    @property
    def gain(self) -> int:
        """Proceeds less cost; fees are in both."""
        return self.proceeds - self.cost
