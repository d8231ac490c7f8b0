"""Orders as the API reads and writes them."""

import hashlib
import re
from collections.abc import Sequence
from enum import Enum
from functools import lru_cache
from typing import Annotated, Final, NamedTuple

import msgspec
from msgspec import UNSET, Meta, UnsetType

from quorumbook.client import NewOrder
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.client.previews import Preview
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.transport.http.problems import (
    code_name,
    explain,
    invalid,
    not_found,
)
from quorumbook.cluster.services.web.views.amounts import (
    MONEY_PLACES,
    PRICE_PLACES,
    SHARES_PLACES,
    Amount,
    AmountError,
    Price,
    money_text,
    price_text,
    read_amount,
    shares_text,
    write_amount,
)
from quorumbook.cluster.services.web.views.meaning import (
    OrderTerms,
    change_terms,
    order_terms,
)
from quorumbook.cluster.services.web.views.order_tags import as_signed
from quorumbook.node.domain.terms import Intent, Liquidity, OrderFlag, SelfTrade, TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

BATCH_MAX: Final = 100
_AMOUNTS_KEPT: Final = 16_384
_MS: Final = NANOSECONDS_PER_SECOND // 1_000
_NUMBER_MAX: Final = (1 << 31) - 1
_ID_MAX: Final = (1 << 63) - 1
_UUID_LENGTH: Final = 36
_PATH_DIGITS_MAX: Final = 100
Number = Annotated[int, Meta(ge=1, le=_NUMBER_MAX)]
Time = Annotated[int, Meta(ge=1, le=_ID_MAX // _MS)]
OrderId = Annotated[str, Meta(pattern="^[0-9]{1,19}$", examples=["17"])]
_UUID: Final = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"
ClientOrderId = Annotated[str, Meta(pattern=f"^([0-9]{{1,19}}|{_UUID})$", examples=["17"])]


class _Choice(Enum):
    """One of some words."""

    __hash__ = object.__hash__  # Enum's own is written in Python, and each order needs four.


class Side(_Choice):
    """Whether an order buys or sells."""

    BUY = "buy"
    SELL = "sell"


class Outcome(_Choice):
    """Which shares an order is about."""

    YES = "yes"
    NO = "no"


class Force(_Choice):
    """What becomes of the part of an order that does not fill at once."""

    GTC = "gtc"
    IOC = "ioc"
    FOK = "fok"
    POST_ONLY = "post_only"
    GTD = "gtd"


class SelfMatch(_Choice):
    """Which order goes when two of one account meet."""

    CANCEL_RESTING = "cancel_resting"
    CANCEL_TAKER = "cancel_taker"
    CANCEL_BOTH = "cancel_both"


INTENTS: Final = {
    (Side.BUY, Outcome.YES): Intent.BUY_YES,
    (Side.SELL, Outcome.YES): Intent.SELL_YES,
    (Side.BUY, Outcome.NO): Intent.BUY_NO,
    (Side.SELL, Outcome.NO): Intent.SELL_NO,
}
SIDES: Final = {int(intent): both for both, intent in INTENTS.items()}
_FORCES: Final = {one: TimeInForce[one.name] for one in Force}
_FORCE_NAMES: Final = {int(code): one for one, code in _FORCES.items()}
_SELF_MATCHES: Final = {one: SelfTrade[one.name] for one in SelfMatch}


class OrderRequest(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    """A limit order.

    For a market order use `ioc` with the worst price that you accept. To buy for an amount of
    money, give `spend` in the place of `shares`: the most that the order may cost, fees included.
    `last_edit` is the newest `changed_at` in the `text_changes` of the event and its markets that
    you have seen, or 0 for none. If you give it, a later edit rejects the order (`texts_changed`).
    With `heartbeat`, it stays open only while its API key sends `POST /v1/heartbeats`.
    """

    market: Number
    side: Side
    outcome: Outcome
    price: Price
    shares: Amount | None = None
    spend: Amount | None = None
    time_in_force: Force = Force.GTC
    expires_at: Time | None = None
    client_order_id: ClientOrderId | None = None
    reduce_only: bool = False
    self_trade: SelfMatch = SelfMatch.CANCEL_RESTING
    group: Number | None = None
    last_edit: Annotated[int, Meta(ge=0)] | None = None
    heartbeat: bool = False

    def terms(self, client_order_id: int | None = None) -> NewOrder:
        """Return the order for the exchange. Raises Problem.

        `client_order_id` is what it gets unless it names one.
        """
        return self.read(client_order_id).for_client()

    def read(self, client_order_id: int | None = None) -> OrderTerms:
        """Return the same for an order that is sent alone. Raises Problem."""
        own = read_client_id(self.client_order_id) if self.client_order_id else None
        terms = order_terms(
            self.market,
            INTENTS[self.side, self.outcome],
            read_units("price", self.price, PRICE_PLACES),
            read_units("shares", self.shares, SHARES_PLACES) if self.shares else None,
            read_units("spend", self.spend, MONEY_PLACES) if self.spend else None,
            _FORCES[self.time_in_force],
            own or client_order_id,
            (self.expires_at or 0) * _MS,
            _SELF_MATCHES[self.self_trade],
            OrderFlag.REDUCE_ONLY if self.reduce_only else 0,
        )
        return msgspec.structs.replace(terms, group=self.group) if self.group else terms


class OrderChange(msgspec.Struct, forbid_unknown_fields=True):
    """A new price, a new total size, or both."""

    price: Price | None = None
    shares: Amount | None = None


class AfterDelay(msgspec.Struct, frozen=True):
    """How a taker delay has ended: the shares that entered the book, or why the rest was closed."""

    rested: str
    reason: str | None


class Placed(msgspec.Struct, frozen=True):
    """An order that the exchange has executed.

    `cost` is without and `total` with the fee: what a buyer paid, or a seller received. They are
    null when nothing filled at once. `repeated`: the same request was executed before, and this is
    its result. `after_delay` is there if the order has waited for a taker delay.
    """

    log_index: int
    order_id: str
    client_order_id: str | None
    filled: str
    average_price: str | None = None
    cost: str | None = None
    fee: str | None = None
    total: str | None = None
    repeated: bool = False
    status: str = "accepted"
    after_delay: AfterDelay | UnsetType = UNSET


class Pending(msgspec.Struct, frozen=True):
    """A joined or ordered order whose result is not known yet, as during a taker delay.

    An ordered one gets a second answer. Send a joined one to `POST /v1/orders` with its idempotency
    key: the answer is its result. `repeated`: an earlier request has sent it.
    """

    repeated: bool
    status: str = "pending"


class Done(msgspec.Struct, frozen=True):
    """A command that the exchange has executed. `repeated`: for an earlier, equal request."""

    log_index: int
    status: str = "accepted"
    repeated: bool = False


class Cancelled(Done, frozen=True):
    """An order that is cancelled. With `waiting`, it is in a taker delay, and can still trade."""

    waiting: int | UnsetType = UNSET


class CancelledAll(msgspec.Struct, frozen=True):
    """`cancelled` counts the orders that left the book at once; the others trade no more.

    Only orders in a taker delay can still trade. `waiting` counts them, if there are any.
    """

    log_index: int
    cancelled: int
    status: str = "accepted"
    repeated: bool = False
    waiting: int | UnsetType = UNSET


class OpenOrder(msgspec.Struct, frozen=True):
    """An order in the book; its price is that of its outcome.

    With `waits_until`, it is in a taker delay instead, and cannot be cancelled or changed.
    """

    order_id: str
    client_order_id: str
    market: int
    side: Side
    outcome: Outcome
    price: str
    shares: str
    filled: str
    remaining: str
    time_in_force: Force
    expires_at: int | None
    reduce_only: bool
    group: int | None = None
    waits_until: int | UnsetType = UNSET


class PreviewedFill(msgspec.Struct, frozen=True):
    """Shares that would fill at one price."""

    price: str
    shares: str


class Previewed(msgspec.Struct, frozen=True):
    """What an order would do now. `code` is `ok`, or why it would be rejected.

    Without a login `cash` is null, and funds and limits are not checked.
    """

    code: str
    message: str
    filled: str
    rests: str
    average_price: str | None
    cost: str
    fee: str
    total: str
    cash: str | None
    fills: list[PreviewedFill]


class Money(NamedTuple):
    """What fills came to, in micro-USDC."""

    lots: int
    value: int
    fee: int


@lru_cache(_AMOUNTS_KEPT)  # The same prices and sizes come again and again.
def read_units(field: str, text: str, places: int) -> int:
    """Return an amount in a field as an integer. Raises Problem."""
    try:
        return read_amount(text, places)
    except AmountError as error:
        raise invalid(field, str(error)) from error


def read_id(text: str, field: str) -> int:
    """Return the number of an order. Raises Problem."""
    number = int(text) if text.isascii() and text.isdigit() else 0
    if not 1 <= number <= _ID_MAX:
        raise invalid(field, "an order id is a whole number from 1 to 2^63 - 1, as text")
    return number


def read_client_id(text: str) -> int:
    """Return the exchange's number for a client order id. Raises Problem.

    That of a UUID must never change: clients compute it, and retries rely on it.
    """
    if len(text) == _UUID_LENGTH and re.fullmatch(_UUID, text):
        return int(hashlib.sha256(text.lower().encode()).hexdigest()[:15], 16) + 1
    number = int(text) if len(text) < _UUID_LENGTH and text.isascii() and text.isdigit() else 0
    if not 1 <= number <= _ID_MAX:
        message = "a client order id is a UUID, or a whole number from 1 to 2^63 - 1, as text"
        raise invalid("client_order_id", message)
    return number


def client_id_in_path(text: str) -> int:
    """Return the same for a part of a path, where any other text is not found. Raises Problem."""
    if text.isascii() and text.isdigit() and len(text) <= _PATH_DIGITS_MAX:
        return int(text)  # The client rejects a number that is too large.
    if re.fullmatch(_UUID, text):
        return read_client_id(text)
    raise not_found("order")


def with_uuid[View: msgspec.Struct](view: View, sent: str | None) -> View:
    """Return an order with the client order id of the request, if that is a UUID.

    The exchange keeps only the number, so other answers cannot show it.
    """
    if sent and "-" in sent:
        return msgspec.structs.replace(view, client_order_id=sent)
    return view


def average_text(value: int, lots: int) -> str | None:
    """Return an average price with up to 6 decimals, rounded; None without lots."""
    if not lots:
        return None
    units, rest = divmod(value * 100, lots)
    rounds_up = 2 * rest + units % 2 > lots  # A half goes to the even number.
    return write_amount(units + rounds_up, MONEY_PLACES)


def fills_money(fills: Sequence[OrderFilled]) -> Money:
    """Add fills up; a price is in the terms of the order."""
    lots = value = fee = 0
    for one in fills:
        lots += one.lots
        value += one.lots * one.price
        fee += one.fee
    return Money(lots, value, fee)


def total_of(intent: int, money: Money) -> int:
    """Return what a buyer paid with the fee, or what a seller received without it."""
    buys = intent in {Intent.BUY_YES, Intent.BUY_NO}
    return money.value + money.fee if buys else money.value - money.fee


def placed_with(
    log_index: int,
    order_id: int,
    client_order_id: int | None,
    lots: int,
    fills: Sequence[OrderFilled],
) -> Placed:
    """Return the answer to an order that filled so many lots at once."""
    if not lots:
        return Placed(log_index, str(order_id), str(client_order_id or "") or None, "0")
    intent, money = (fills[0].intent, fills_money(fills)) if fills else (0, Money(lots, 0, 0))
    return placed_for(log_index, order_id, client_order_id, intent, money)


def placed_for(
    log_index: int,
    order_id: int,
    client_order_id: int | None,
    intent: int,
    money: Money,
    *,
    repeated: bool = False,
) -> Placed:
    """Return the answer to an order whose fills came to this; without a value, no prices."""
    name = str(client_order_id) if client_order_id else None
    if not money.value:
        return Placed(log_index, str(order_id), name, shares_text(money.lots), repeated=repeated)
    return Placed(
        log_index,
        str(order_id),
        name,
        shares_text(money.lots),
        average_text(money.value, money.lots),
        money_text(money.value),
        money_text(money.fee),
        money_text(total_of(intent, money)),
        repeated=repeated,
    )


def open_order(record: OrderRecord, waits_until_ns: int = 0) -> OpenOrder:
    """Return a resting or waiting order as the API shows it."""
    record = as_signed(record)
    side, outcome = SIDES[record.intent]
    return OpenOrder(
        str(record.order_id),
        str(record.client_order_id),
        record.market,
        side,
        outcome,
        price_text(record.price),
        shares_text(record.lots),
        shares_text(record.lots - record.leaves),
        shares_text(record.leaves),
        _FORCE_NAMES[record.time_in_force],
        record.expiry_ns // _MS or None,
        bool(record.flags & OrderFlag.REDUCE_ONLY),
        record.group or None,
        waits_until_ns // _MS or UNSET,
    )


def previewed(preview: Preview, intent: int) -> Previewed:
    """Return a preview as the API shows it."""
    money = Money(preview.filled, preview.value, preview.fee)
    return Previewed(
        code_name(preview.code),
        explain(preview.code),
        shares_text(preview.filled),
        shares_text(preview.rested),
        average_text(preview.value, preview.filled),
        money_text(preview.value),
        money_text(preview.fee),
        money_text(total_of(intent, money)),
        money_text(preview.cash_free),
        [PreviewedFill(price_text(one.price), shares_text(one.lots)) for one in preview.fills],
    )


def liquidity_name(code: int) -> str:
    """Return `maker`, `taker` or `auction`."""
    return "auction" if code == Liquidity.CALLED else Liquidity(code).name.lower()


def require_change(change: OrderChange) -> tuple[int, int]:
    """Return the new price and size of an order, 0 for the old one. Raises Problem."""
    return change_terms(
        read_units("price", change.price, PRICE_PLACES) if change.price else 0,
        read_units("shares", change.shares, SHARES_PLACES) if change.shares else 0,
    )
