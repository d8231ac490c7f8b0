# Generated from node/schema/events/private.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Events of an account: orders, fills and money."""

from decimal import Decimal
from typing import NamedTuple

from quorumbook.client.display import lots_in_shares, money_in_usdc, price_in_usdc, prints
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.parlay_legs import ParlayLeg, unpack_legs
from quorumbook.node.domain.terms import (
    CloseReason,
    DeclineReason,
    Intent,
    Liquidity,
    OrderGroupState,
    ParlayState,
    TimeInForce,
    WithdrawalState,
)


@prints(intent=Intent)
class OrderRested(NamedTuple):
    """An order, or what is left of it, was added to the book."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the order's intent."""
    leaves: int
    """Lots that can still fill."""
    intent: int
    """A value of `Intent`."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


@prints(intent=Intent, liquidity=Liquidity)
class OrderFilled(NamedTuple):
    """An order filled. Price and intent are the owner's, and the fee is in micro-USDC."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the order's intent."""
    lots: int
    """Lots of this fill."""
    leaves: int
    """Lots that can still fill."""
    fill_id: int
    """Id of the fill, as in FILL."""
    fee: int
    """Fee for this fill."""
    intent: int
    """A value of `Intent`."""
    limit: int
    """The order's limit, in the terms of its intent; 0 before rules 9."""
    liquidity: int
    """A value of `Liquidity`: both orders rested, and met in an auction."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)

    @property
    def fee_usdc(self) -> Decimal:
        """The fee in USDC."""
        return money_in_usdc(self.fee)


class OrderReduced(NamedTuple):
    """An order was reduced."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    by: int
    """Lots removed."""
    leaves: int
    """Lots that can still fill."""

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


@prints(reason=CloseReason)
class OrderClosed(NamedTuple):
    """An order was closed before it had filled completely. `leaves` is what did not fill."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    reason: int
    """A value of `CloseReason`."""
    leaves: int
    """Lots that did not fill."""

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


class Deposited(NamedTuple):
    """A deposit was credited."""

    header: Header
    amount: int
    """Amount in micro-USDC."""
    cash_free: int
    """Free cash afterwards."""
    cursor: int
    """Number of the deposit."""


class SetsChanged(NamedTuple):
    """Cash was split into complete sets (lots above 0), or sets were merged (below 0)."""

    header: Header
    market: int
    """Number of the market."""
    lots: int
    """Above 0 for a split, below 0 for a merge."""
    cash_free: int
    """Free cash afterwards."""


class Redeemed(NamedTuple):
    """Shares of a resolved market were paid."""

    header: Header
    market: int
    """Number of the market."""
    price: int
    """Final price of YES."""
    yes: int
    """Lots of YES."""
    no: int
    """Lots of NO."""
    amount: int
    """Cash received."""


class OrderAmended(NamedTuple):
    """An order has a new price or size. If it lost its time priority, it can fill next."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the order's intent."""
    lots: int
    """Total size, including what has filled."""
    leaves: int
    """Lots that can still fill."""
    keeps_place: int
    """1, or 0 if it is now the newest order at its price."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


@prints(state=OrderGroupState)
class OrderGroupChanged(NamedTuple):
    """An order group has a new state (`OrderGroupState`), limit or filled size."""

    header: Header
    number: int
    """Number of the order group."""
    state: int
    """A value of `OrderGroupState`."""
    limit: int
    """Limit in lots."""
    filled: int
    """Filled lots that count now."""


class FeeReceived(NamedTuple):
    """A maker received its share of a fee. With order 0, the fee account received fees."""

    header: Header
    order_id: int
    """The maker's order, 0 for the fee account."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    fill_id: int
    """Id of the fill, as in FILL."""
    amount: int
    """Amount in micro-USDC."""


class Converted(NamedTuple):
    """NO of some outcomes was converted into cash and YES of the others.

    Bit n of `outcomes` stands for the outcome at position n of the event.
    """

    header: Header
    event: int
    """Number of the event."""
    lots: int
    """Lots of each outcome."""
    cash: int
    """Cash received less the fee, below 0 if the fee is higher.

    Without the cash from pairs that this made in a NET account.
    """
    cash_free: int
    """Free cash afterwards."""
    outcomes: bytes
    """One bit for each outcome whose NO was converted."""


class OutcomesMerged(NamedTuple):
    """YES of all outcomes of an event was merged into cash."""

    header: Header
    event: int
    """Number of the event."""
    lots: int
    """Lots of each outcome."""
    cash_free: int
    """Free cash afterwards."""


class OutcomesLeftOut(NamedTuple):
    """The next event converts or merges shares, but not those of these eliminated outcomes."""

    header: Header
    event: int
    """Number of the event."""
    outcomes: bytes
    """One bit for each outcome that is settled at 0, as in CONVERTED."""


class Transferred(NamedTuple):
    """Cash was transferred from (above 0) or to (below 0) another account of the owner, `peer`."""

    header: Header
    peer: int
    """The other account."""
    amount: int
    """Below 0 for the account that pays."""
    cash_free: int
    """Free cash afterwards."""
    transfer: int
    """Id of the transfer; 0 if the venue has moved the cash for an approval or an exit."""


@prints(state=WithdrawalState)
class WithdrawalChanged(NamedTuple):
    """A withdrawal was requested, confirmed or rejected (`WithdrawalState`)."""

    header: Header
    id: int
    """Number of the withdrawal."""
    amount: int
    """Micro-USDC that the owner receives."""
    cash_free: int
    """Free cash afterwards."""
    state: int
    """A value of `WithdrawalState`."""
    fee: int = 0
    """Micro-USDC that are locked, paid or returned together with the amount; 0 before rules 4."""


@prints(intent=Intent, time_in_force=TimeInForce)
class OrderDelayed(NamedTuple):
    """An order waits for its market's taker delay.

    Its funds are locked, and it is not in the book.
    """

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the order's intent."""
    lots: int
    """Size of the order."""
    until_ns: int
    """Time before which it does not trade."""
    intent: int
    """A value of `Intent`."""
    time_in_force: int
    """A value of `TimeInForce`."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)


@prints(reason=CloseReason)
class DelayEnded(NamedTuple):
    """An order waits no more. This sums up its other events in the same log entry."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    reason: int
    """As in ORDER_CLOSED; 0 if it has filled or rests."""
    filled: int
    """Lots that filled."""
    rested: int
    """Lots that joined the book."""


@prints(state=ParlayState)
class ParlayChanged(NamedTuple):
    """A parlay was created or has changed. The bettor and the house each get this event."""

    header: Header
    parlay: int
    """Number of the parlay, and of its market."""
    account: int
    """Account of the bettor."""
    owner: int
    """Main account of the bettor."""
    house: int
    """Account on the other side."""
    state: int
    """A value of `ParlayState`."""
    price: int
    """Price of the bid."""
    lots: int
    """Size of the bid."""
    placed_ns: int
    """Time of the bid."""
    order_id: int
    """Id of the bid or sale that waits for the house; else 0."""
    order_price: int
    """Price of that order."""
    final_price: int
    """What a lot has paid, if the parlay was won or cashed out; else 0."""
    packed_legs: bytes
    """PARLAY_LEG records, followed by zeros."""

    @property
    def legs(self) -> tuple[ParlayLeg, ...]:
        """The legs, in the order of the bid."""
        return unpack_legs(self.packed_legs)


@prints(reason=DeclineReason)
class ParlayDeclined(NamedTuple):
    """The house has declined a parlay's bid or sale. The order's ORDER_CLOSED follows."""

    header: Header
    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    market: int
    """Number of the market."""
    reason: int
    """A value of `DeclineReason`."""
    leg: int
    """Market of the leg that is the cause, or 0."""


class HouseChanged(NamedTuple):
    """The operators have made this account the house, or changed its terms."""

    header: Header
    schedule: int
    """Fee schedule of new parlays."""
    most_open: int
    """As in HOUSE_SET."""


class RateChanged(NamedTuple):
    """The operators have set the rate factor of this owner."""

    header: Header
    factor: int
    """As in RATE_SET."""
