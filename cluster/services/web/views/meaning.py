"""What an order or a change means, whichever API it came through.

An API only translates its format into these functions. Beside another value, 0 stands for one that
is not given, as in the exchange's commands: released programs rely on that. The exchange itself
judges all other terms, so their codes are the same everywhere.
"""

from typing import Final, NamedTuple

import msgspec

from quorumbook.client import NewOrder
from quorumbook.client.record_types.records import MarketRecord, RulesRecord
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.config import clocks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, MarketState, OrderFlag, SelfTrade, TimeInForce
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY, NANOSECONDS_PER_SECOND, PRICE_SCALE

_SECONDS_MAX: Final = (1 << 63) // NANOSECONDS_PER_SECOND
_AT_ONCE: Final = frozenset({TimeInForce.IOC, TimeInForce.FOK})
_BUYS: Final = frozenset({Intent.BUY_YES, Intent.BUY_NO})


class Expiration(NamedTuple):
    """The time that a wallet has signed as an order's end, and how its API reports faults."""

    seconds: int
    """Since 1970; 0 for none."""
    field: str
    is_needed: bool = False
    is_field_when_past: bool = False
    """Whether a resting order that has expired is `field_invalid`, not `expiry_invalid`."""


class OrderTerms(msgspec.Struct, frozen=True, gc=False):
    """The fields of NewOrder that the APIs have. It takes a tenth of the time to make."""

    market: int
    intent: Intent
    price: int
    lots: int
    spend: int
    time_in_force: TimeInForce
    client_order_id: int | None
    expiry_ns: int
    self_trade: SelfTrade
    flags: int
    expiration: Expiration | None = None
    """After it, the order must not be sent."""
    group: int = 0

    def for_client(self) -> NewOrder:
        """Return the order for a batch or a preview."""
        terms = msgspec.structs.asdict(self)
        del terms["expiration"]
        return NewOrder(**terms)

    def lateness(self) -> Problem | None:
        """Return why it is too late to send the order. A retry still gets its first answer."""
        if self.expiration is None or clocks.time() < self.expiration.seconds:
            return None
        return invalid(self.expiration.field, "invalid expiration: the order has expired")


Order = NewOrder | OrderTerms


def order_terms(
    market: int,
    intent: Intent,
    price: int,
    lots: int | None,
    spend: int | None,
    time_in_force: TimeInForce,
    client_order_id: int | None,
    expiry_ns: int = 0,
    self_trade: SelfTrade = SelfTrade.CANCEL_RESTING,
    flags: int = 0,
) -> OrderTerms:
    """Return an order; None stands for a size or an amount that is not given. Raises Problem."""
    if lots is None and spend is None:
        raise invalid("shares", "give the number of shares, or the amount to spend")
    return OrderTerms(
        market,
        intent,
        price,
        lots or 0,
        spend or 0,
        time_in_force,
        client_order_id,
        expiry_ns,
        self_trade,
        flags,
    )


def signed_terms(
    market: int,
    intent: Intent,
    price: int,
    lots: int | None,
    spend: int | None,
    time_in_force: TimeInForce,
    client_order_id: int,
    expiration: Expiration,
) -> OrderTerms:
    """Return an order that a wallet has signed. Raises Problem.

    Its expiration ends an order that rests, and is the last moment for one that does not.
    """
    if expiration.is_needed and not expiration.seconds:
        raise invalid(expiration.field, "invalid expiration: a GTD order needs one")
    rests = time_in_force not in _AT_ONCE
    if rests and expiration.seconds >= _SECONDS_MAX:
        raise invalid(expiration.field, "invalid expiration: it is a time in seconds")
    expiry_ns = expiration.seconds * NANOSECONDS_PER_SECOND if rests else 0
    force = TimeInForce.GTD if expiry_ns and time_in_force is TimeInForce.GTC else time_in_force
    terms = order_terms(market, intent, price, lots, spend, force, client_order_id, expiry_ns)
    if expiration.seconds and (expiration.is_field_when_past or not rests):
        return msgspec.structs.replace(terms, expiration=expiration)
    return terms


def change_terms(price: int, lots: int) -> tuple[int, int]:
    """Return the new price and total size of an order, 0 for the old one. Raises Problem."""
    if not price and not lots:
        raise Problem(422, "field_invalid", "give a new price, a new number of shares, or both")
    if price >= PRICE_SCALE:
        raise invalid("price", "a price lies between 0 and 1")
    return price, lots


def rejection_of(order: Order, market: MarketRecord, state: int, rules: RulesRecord | None) -> Code:
    """Return the exchange's code for an order's own terms, or OK.

    This is for previews without an account, which the exchange does not make.
    """
    rests = order.time_in_force not in _AT_ONCE
    if state not in {MarketState.OPEN, MarketState.AUCTION}:
        return Code.MARKET_UNCROSSING if state == MarketState.UNCROSSING else Code.MARKET_NOT_OPEN
    if rests or state == MarketState.OPEN:  # Else it may be a market order, which has no price.
        if not 0 < order.price < PRICE_SCALE:
            return Code.PRICE_OUT_OF_RANGE
        if not _is_on_grid(order.price, market, rules):
            return Code.PRICE_OFF_TICK
    if not (order.lots or order.spend) or order.lots > MAX_LOTS:
        return Code.SIZE_OUT_OF_RANGE
    reduces = bool(order.flags & OrderFlag.REDUCE_ONLY)
    if reduces and rests:
        return Code.FLAGS_INVALID
    if not _has_valid_expiry(order):
        return Code.EXPIRY_INVALID
    if order.spend and (rests or order.intent not in _BUYS or order.spend > MAX_SUPPLY):
        return Code.SPEND_INVALID
    if rules and not reduces and 0 < order.lots < rules.min_lots:
        return Code.SIZE_BELOW_MINIMUM
    return Code.OK


def _has_valid_expiry(order: Order) -> bool:
    if not order.expiry_ns:
        return order.time_in_force != TimeInForce.GTD
    may_expire = order.time_in_force in {TimeInForce.GTD, TimeInForce.POST_ONLY}
    return may_expire and order.expiry_ns > clocks.time_ns()


def _is_on_grid(price: int, market: MarketRecord, rules: RulesRecord | None) -> bool:
    if price % market.tick == 0:
        return True
    if rules is None or min(price, PRICE_SCALE - price) >= rules.edge:
        return False
    return price % rules.edge_tick == 0
