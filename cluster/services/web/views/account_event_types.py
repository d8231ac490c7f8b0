"""The events of `account_events`, for the OpenAPI document. A test compares the two."""

from typing import Final

import msgspec
from msgspec import UNSET, UnsetType

from quorumbook.cluster.services.web.views.order_views import Force, Outcome, Side


class _Event(msgspec.Struct, tag_field="kind", kw_only=True, forbid_unknown_fields=True):
    time: int
    log_index: int


class _OrderEvent(_Event, kw_only=True):
    order_id: str
    client_order_id: str
    market: int
    remaining: str


class _RestingEvent(_OrderEvent, kw_only=True):
    time_in_force: Force | UnsetType = UNSET
    expires_at: int | UnsetType | None = UNSET
    reduce_only: bool | UnsetType = UNSET
    group: int | UnsetType | None = UNSET


class OrderOpenedEvent(_RestingEvent, tag="order_opened", kw_only=True):
    """An order has entered the book. Some terms are missing if it has closed since."""

    side: Side
    outcome: Outcome
    price: str
    shares: str
    filled: str


class OrderChangedEvent(_RestingEvent, tag="order_changed", kw_only=True):
    """An order has new terms. Some are missing if it has closed since."""

    side: Side | UnsetType = UNSET
    outcome: Outcome | UnsetType = UNSET
    price: str | UnsetType = UNSET
    shares: str | UnsetType = UNSET
    filled: str | UnsetType = UNSET


class OrderFilledEvent(_OrderEvent, tag="order_filled", kw_only=True):
    """A fill, with its own price and shares. With `remaining` 0 the order is gone."""

    id: str
    side: Side
    outcome: Outcome
    price: str
    shares: str
    fee: str
    liquidity: str


class OrderClosedEvent(_OrderEvent, tag="order_closed", kw_only=True):
    """An order has ended before it was filled."""

    reason: str


class OrderWaitingEvent(_OrderEvent, tag="order_waiting", kw_only=True):
    """An order waits for a taker delay, with its funds locked. It is not in the book."""

    side: Side
    outcome: Outcome
    price: str
    waits_until: int


class DelayEndedEvent(_OrderEvent, tag="delay_ended", kw_only=True):
    """An order waits no more. This follows its other events; `remaining` is in the book."""

    filled: str


class DepositedEvent(_Event, tag="deposited", kw_only=True):
    """Cash has arrived."""

    amount: str


class WithdrawalEvent(_Event, tag="withdrawal", kw_only=True):
    """A withdrawal has a new state."""

    withdrawal: str
    amount: str
    fee: str
    state: str


class PayoutEvent(_Event, tag="payout", kw_only=True):
    """The shares of a market were paid out. `result` is what a YES share paid."""

    market: int
    result: str
    amount: str


class TransferEvent(_Event, tag="transfer", kw_only=True):
    """Cash has moved to or from another account of the same owner."""

    account: int
    amount: str


class OtherEvent(_Event, tag="other", kw_only=True):
    """Anything else. The message has the balances and positions after it.

    All events of a `parlay` are of this kind. A change has its `parlay_state`: `bid`, `unsold`,
    `open`, `won`, `lost` or `cashed_out`. Its payout has the amount as `paid`.
    """

    parlay: int | UnsetType = UNSET
    parlay_state: str | UnsetType = UNSET
    paid: str | UnsetType = UNSET


ACCOUNT_EVENTS: Final = (
    *(OrderOpenedEvent, OrderChangedEvent, OrderFilledEvent, OrderClosedEvent),
    *(OrderWaitingEvent, DelayEndedEvent),
    *(DepositedEvent, WithdrawalEvent, PayoutEvent, TransferEvent, OtherEvent),
)
