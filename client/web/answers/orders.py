# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about orders."""

from dataclasses import dataclass
from decimal import Decimal

from quorumbook.client.web.values import Time


@dataclass(frozen=True, slots=True, kw_only=True)
class AfterDelay:
    """How a taker delay has ended: the shares that entered the book, or why the rest was closed."""

    rested: Decimal
    reason: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Placed:
    """An order that the exchange has executed."""

    log_index: int
    order_id: str
    client_order_id: str | None
    filled: Decimal
    average_price: Decimal | None = None
    cost: Decimal | None = None
    fee: Decimal | None = None
    total: Decimal | None = None
    repeated: bool = False
    status: str = "accepted"
    after_delay: AfterDelay | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelledAll:
    """`cancelled` counts the orders that left the book at once; the others trade no more."""

    log_index: int
    cancelled: int
    status: str = "accepted"
    repeated: bool = False
    waiting: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenOrder:
    """An order in the book; its price is that of its outcome."""

    order_id: str
    client_order_id: str
    market: int
    side: str
    outcome: str
    price: Decimal
    shares: Decimal
    filled: Decimal
    remaining: Decimal
    time_in_force: str
    expires_at: Time | None
    reduce_only: bool
    group: int | None = None
    waits_until: Time | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedOrder:
    """An order and what became of it."""

    order_id: str
    client_order_id: str
    market: int
    side: str | None
    outcome: str | None
    price: Decimal | None
    state: str
    reason: str | None
    filled: Decimal
    remaining: Decimal
    average_price: Decimal | None
    cost: Decimal
    fee: Decimal
    placed_at: Time
    changed_at: Time


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnFill:
    """A fill of an order of the account, at the price of the order's outcome."""

    id: str
    order_id: str
    client_order_id: str
    market: int
    side: str
    outcome: str
    price: Decimal
    shares: Decimal
    fee: Decimal
    liquidity: str
    time: Time
