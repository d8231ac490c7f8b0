"""The messages with which a client trades on `/v1/stream`. Each stands for an operation of REST."""

from collections.abc import Mapping
from functools import reduce
from operator import or_
from typing import Annotated, Any, Final, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.routes import order_groups, orders, quoting
from quorumbook.cluster.services.web.transport.http.field_errors import invalid_field
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.views.amounts import Amount, Price
from quorumbook.cluster.services.web.views.order_views import (
    ClientOrderId,
    Number,
    OrderChange,
    OrderId,
    OrderRequest,
    read_client_id,
    read_id,
)
from quorumbook.cluster.services.web.views.quote_views import QuoteRequest

RequestId = (
    Annotated[int, Meta(ge=0, le=(1 << 63) - 1)] | Annotated[str, Meta(min_length=1, max_length=64)]
)
RestCall = tuple[object, Mapping[str, Any], Mapping[str, Any]]
"""The function of an operation, the parameters in its path, and its arguments."""
SILENCE_MS_MIN: Final = 1_000
_NONE: Final[Mapping[str, Any]] = {}


class Command(msgspec.Struct, tag_field="op", forbid_unknown_fields=True, kw_only=True):
    """What all messages have. The optional fields are headers in REST."""

    id: RequestId
    idempotency_key: str | None = None
    csrf_token: str | None = None
    traceparent: str | None = None

    def headers(self, handshake: Mapping[bytes, bytes]) -> Mapping[bytes, bytes]:
        """Return the headers that the same request would have in REST."""
        if self.csrf_token is None and self.traceparent is None:
            return handshake
        given = {b"x-csrf-token": self.csrf_token, b"traceparent": self.traceparent}
        return {**handshake, **{name: text.encode() for name, text in given.items() if text}}

    def as_rest(self) -> RestCall:
        """Return the same request in REST. Raises Problem."""
        raise NotImplementedError


class StreamPlace(Command, tag="place"):
    """Place an order, as `POST /v1/orders` does."""

    order: OrderRequest

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return orders.create_order, _NONE, {"body": self.order}


class StreamQuote(Command, tag="quote"):
    """Place or replace several post-only orders in one step, as `POST /v1/quotes` does."""

    quote: QuoteRequest

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return quoting.create_quote, _NONE, {"body": self.quote}


class StreamAmend(Command, tag="amend"):
    """Change the price or the total size of an order, as `PATCH /v1/orders/{order_id}` does."""

    order_id: OrderId
    price: Price | None = None
    shares: Amount | None = None

    def as_rest(self) -> RestCall:
        """Return the same request in REST. Raises Problem."""
        path = {"order_id": read_id(self.order_id, "order_id")}
        return orders.change_order, path, {"body": OrderChange(self.price, self.shares)}


class StreamCancel(Command, tag="cancel"):
    """Cancel an order by one of its two IDs, as `DELETE /v1/orders/{order_id}` does."""

    order_id: OrderId | None = None
    client_order_id: ClientOrderId | None = None
    even_if_waiting: bool = False

    def as_rest(self) -> RestCall:
        """Return the same request in REST. Raises Problem."""
        query = {"query": orders.OneCancelQuery(self.even_if_waiting)}
        if self.order_id and not self.client_order_id:
            return orders.cancel_order, {"order_id": read_id(self.order_id, "order_id")}, query
        if self.client_order_id and not self.order_id:
            path = {"client_order_id": str(read_client_id(self.client_order_id))}
            return orders.cancel_order_by_client_id, path, query
        raise invalid("order_id", "give either order_id or client_order_id")


class StreamCancelAll(Command, tag="cancel_all"):
    """Cancel all orders, or those of a market or an event, as `DELETE /v1/orders` does."""

    market: Number | None = None
    event: Number | None = None

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return orders.cancel_orders, _NONE, {"query": orders.CancelQuery(self.market, self.event)}


class StreamLimitGroup(Command, tag="limit_group"):
    """Create an order group or change its limit, as `PUT /v1/order-groups/{group}` does."""

    group: Number
    shares: Amount

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        body = order_groups.GroupLimit(self.shares)
        return order_groups.set_order_group, {"group": self.group}, {"body": body}


class StreamResetGroup(Command, tag="reset_group"):
    """Reset an order group, as `POST /v1/order-groups/{group}/reset` does."""

    group: Number

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return order_groups.reset_order_group, {"group": self.group}, _NONE


class StreamTriggerGroup(Command, tag="trigger_group"):
    """Trigger an order group, as `POST /v1/order-groups/{group}/trigger` does."""

    group: Number

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return order_groups.trigger_order_group, {"group": self.group}, _NONE


class StreamDeleteGroup(Command, tag="delete_group"):
    """Delete an order group, as `DELETE /v1/order-groups/{group}` does."""

    group: Number

    def as_rest(self) -> RestCall:
        """Return the same request in REST."""
        return order_groups.delete_order_group, {"group": self.group}, _NONE


class StreamCancelOnDisconnect(Command, tag="cancel_on_disconnect"):
    """Have the orders that this connection places from now on cancelled when it ends.

    The server also ends it if the client answers no ping for `timeout_ms`, which is at least 1000.
    0 turns this off.
    """

    timeout_ms: Annotated[int, Meta(ge=0, le=60_000)]

    def as_rest(self) -> RestCall:
        """Return the request whose permission this one needs. Raises Problem."""
        if 0 < self.timeout_ms < SILENCE_MS_MIN:
            raise invalid("timeout_ms", f"give at least {SILENCE_MS_MIN}, or 0 to turn it off")
        return orders.cancel_orders, _NONE, _NONE


class Unreadable(NamedTuple):
    """A command with a wrong field. Its answer has its ID, so that the client does not wait."""

    id: RequestId | None
    op: str
    problem: Problem


class _Envelope(msgspec.Struct):
    op: str
    id: Any = None


COMMANDS: Final = (
    *(StreamPlace, StreamQuote, StreamAmend, StreamCancel),
    *(StreamCancelAll, StreamCancelOnDisconnect),
    *(StreamLimitGroup, StreamResetGroup, StreamTriggerGroup, StreamDeleteGroup),
)
OPS: Final[dict[type[Command], str]] = {one: str(one.__struct_config__.tag) for one in COMMANDS}
AnyCommand: Final[Any] = reduce(or_, COMMANDS)
_decode_command: Final = JsonDecoder[Command](AnyCommand).decode
_decode_envelope: Final = JsonDecoder(_Envelope).decode


def read_command(message: bytes) -> Command | Unreadable | None:
    """Return the command in a message; None for a message that is no command and has no ID."""
    try:
        return _decode_command(message)
    except msgspec.ValidationError as error:
        problem = invalid_field(error)
    except msgspec.DecodeError:
        return None
    try:
        envelope = _decode_envelope(message)
    except msgspec.DecodeError:
        return None
    op, name = envelope.op, envelope.id if type(envelope.id) in {int, str} else None
    if op in OPS.values():
        if problem.field.partition(".")[0] in {"order", "quote"}:
            problem.field = problem.field.partition(".")[2]  # As REST names it.
        return Unreadable(name, op, problem)
    if name is None:
        return None
    return Unreadable(name, "", invalid("op", f"only these take an id: {', '.join(OPS.values())}"))
