"""Operations on orders."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.client import ClientError, NewOrder, RejectedError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.runtime.venue.live_orders import live_order, newest_live_orders
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Kind,
    Operations,
    Quota,
    Weight,
)
from quorumbook.cluster.services.web.api.trading import placing
from quorumbook.cluster.services.web.api.trading.acting import (
    act,
    cancel_many,
    is_purchase,
    note_missed_cancels,
    note_rejection,
    refusal_of,
    require_admission,
    still_waiting,
)
from quorumbook.cluster.services.web.api.trading.heartbeat_orders import under_heartbeats
from quorumbook.cluster.services.web.api.trading.joined_orders import JoinedOrder, place_joined
from quorumbook.cluster.services.web.api.trading.placing import (
    TERMS,
    execute,
    place_order,
    placed,
)
from quorumbook.cluster.services.web.exchange.venue.estimate import estimate, rejected_estimate
from quorumbook.cluster.services.web.transport.http.lists import Page, PageQuery, paginate
from quorumbook.cluster.services.web.transport.http.problems import not_found, problem_of
from quorumbook.cluster.services.web.users.retries import order_id_for_key
from quorumbook.cluster.services.web.views.meaning import rejection_of
from quorumbook.cluster.services.web.views.order_views import (
    BATCH_MAX,
    Cancelled,
    CancelledAll,
    Done,
    Number,
    OpenOrder,
    OrderChange,
    OrderId,
    OrderRequest,
    Placed,
    Previewed,
    client_id_in_path,
    open_order,
    previewed,
    read_id,
    require_change,
    with_uuid,
)
from quorumbook.config import chance
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import EVEN_IF_WAITING

operations: Final = Operations("Orders", takes_budget_keys=True)


class OrdersQuery(PageQuery, frozen=True):
    """Open orders of all markets, or of one."""

    market: Number | None = None


class CancelQuery(msgspec.Struct, frozen=True):
    """All orders, or those of a market or an event."""

    market: Number | None = None
    event: Number | None = None


class OneCancelQuery(msgspec.Struct, frozen=True):
    """With `even_if_waiting`, an order in a taker delay still trades, but does not rest."""

    even_if_waiting: bool = False


class Batch(msgspec.Struct, forbid_unknown_fields=True):
    """Orders that are executed in this order, each for itself."""

    orders: Annotated[list[OrderRequest], Meta(min_length=1, max_length=BATCH_MAX)]


class JoinedOrders(msgspec.Struct, forbid_unknown_fields=True):
    """Requests of `POST /v1/orders` that travel together."""

    orders: Annotated[list[JoinedOrder], Meta(min_length=1, max_length=BATCH_MAX)]


class BatchCancel(msgspec.Struct, forbid_unknown_fields=True):
    """Orders to cancel."""

    order_ids: Annotated[list[OrderId], Meta(min_length=1, max_length=BATCH_MAX)]


def _either(*names: str) -> Meta:
    """Return the schema of one of several answers."""
    return Meta(
        extra_json_schema={"anyOf": [{"$ref": f"#/components/schemas/{one}"} for one in names]}
    )


class BatchPlaced(msgspec.Struct, frozen=True):
    """One answer for each order, in their order."""

    results: list[Annotated[Any, _either("Placed", "ProblemAnswer")]]


class JoinedPlaced(msgspec.Struct, frozen=True):
    """One answer for each order, in their order."""

    results: list[Annotated[Any, _either("Placed", "Pending", "ProblemAnswer")]]


class BatchCancelled(msgspec.Struct, frozen=True):
    """One answer for each order, in their order."""

    results: list[Annotated[Any, _either("Done", "ProblemAnswer")]]


@operations.post("/v1/orders", kind=Kind.ORDER, for_play_money=True, fast_path=True)
async def create_order(call: Call, body: OrderRequest) -> Placed:
    """Place an order.

    It is answered when the exchange has executed it, which is final. After status `unknown`, or no
    answer at all, send the same request again with the same Idempotency-Key: the order runs once.
    An order that waits for a taker delay is answered after that, with its result.
    """
    if body.client_order_id:
        order = body.read()
    else:
        await use_first_key(call, [body])
        order = body.read(default_client_order_id(call))
    answer = await place_order(
        call,
        under_heartbeats(call, order) if body.heartbeat else order,
        may_repeat=bool(call.idempotency_key),
        is_own_id=bool(body.client_order_id),
        last_edit=body.last_edit,
    )
    return with_uuid(answer, body.client_order_id)


@operations.post(
    "/v1/orders/preview",
    Access.PUBLIC,
    Weight.READ,
    knows_caller=True,
    for_play_money=True,
    fast_path=True,
)
async def preview_order(call: Call, body: OrderRequest) -> Previewed:
    """Preview an order: what it would do now.

    Nothing changes. `code` says why the order would be rejected.
    """
    order = _terms(call, body)
    if not call.caller.account:
        return await _estimated(call, order)
    terms = {name: getattr(order, name) for name in TERMS if name != "client_order_id"}
    found = await call.services.exchange.client.queries.preview(
        account=call.account, slot=call.caller.slot, linearizable=False, **terms
    )
    shown, refusal = previewed(found, order.intent), await refusal_of(call, order)
    if refusal is not None:
        return msgspec.structs.replace(shown, code=refusal.code, message=refusal.message)
    note_rejection(call, order, found.code)
    return shown


@operations.get("/v1/orders", Access.READ, for_play_money=True)
async def list_orders(call: Call, query: OrdersQuery) -> Page[OpenOrder]:
    """List open orders, the newest first."""
    found, waiting = await newest_live_orders(
        _queries(call),
        call.account,
        query.market or 0,
        query.limit + 1,
        before=query.cursor or 0,
        is_wanted=lambda one: not is_parlay(one.market),
    )
    return paginate(
        found,
        query,
        lambda one: one.order_id,
        lambda one: open_order(one, waiting.get(one.order_id, 0)),
    )


@operations.get("/v1/orders/by-client-id/{client_order_id}", Access.READ, for_play_money=True)
async def get_order_by_client_id(call: Call) -> OpenOrder:
    """Get an open order by the id that you gave it."""
    name = call.path["client_order_id"]
    found = await live_order(_queries(call), call.account, client_order_id=client_id_in_path(name))
    return with_uuid(_shown(*found), name)


@operations.get("/v1/orders/{order_id:int}", Access.READ, for_play_money=True)
async def get_order(call: Call) -> OpenOrder:
    """Get an open order."""
    return _shown(*await live_order(_queries(call), call.account, call.path["order_id"]))


@operations.patch(
    "/v1/orders/{order_id:int}",
    shares_answer=True,
    kind=Kind.ORDER,
    for_play_money=True,
    fast_path=True,
)
async def change_order(call: Call, body: OrderChange) -> Placed:
    """Change the price or the total size of an open order.

    It keeps its place in the queue if its price stays and it does not grow.
    """
    price, lots = require_change(body)
    feed = await call.services.feed_of(call.account)
    order_id, account = call.path["order_id"], call.account
    if await call.services.admission.refusal(call) and await _buys_more(call, price, lots):
        await require_admission(call, f"change order {order_id}")
    reply = await act(
        call,
        lambda orders: orders.amend(0, order_id=order_id, price=price, lots=lots, account=account),
        f"change order {order_id}",
    )
    return await placed(feed, reply._replace(result=order_id), None)


@operations.delete(
    "/v1/orders/{order_id:int}", kind=Kind.CANCEL, for_play_money=True, fast_path=True
)
async def cancel_order(call: Call, query: OneCancelQuery) -> Cancelled:
    """Cancel an order."""
    return await _cancel(
        call, call.path["order_id"], EVEN_IF_WAITING if query.even_if_waiting else 0
    )


@operations.delete(
    "/v1/orders/by-client-id/{client_order_id}",
    kind=Kind.CANCEL,
    for_play_money=True,
    fast_path=True,
)
async def cancel_order_by_client_id(call: Call, query: OneCancelQuery) -> Cancelled:
    """Cancel an order by the id that you gave it."""
    name = client_id_in_path(call.path["client_order_id"])
    try:
        return await _cancel(call, 0, name)
    except RejectedError as error:
        if error.code is not Code.ORDER_WAITING or not query.even_if_waiting:
            raise
    order, _ = await live_order(_queries(call), call.account, client_order_id=name)
    # The exchange reaches a waiting order only by its own ID. 0 names none, as if it had closed.
    return await _cancel(replace(call, turn=None), order.order_id if order else 0, EVEN_IF_WAITING)


async def _cancel(call: Call, order_id: int, name: int) -> Cancelled:
    account = call.account
    reply = await act(
        call,
        lambda orders: execute(orders, lambda frames: frames.cancel(account, 0, order_id, name)),
        "cancel",
        is_cancel=True,
    )
    return Cancelled(reply.log_index, waiting=1 if reply.is_waiting else msgspec.UNSET)


@operations.delete(
    "/v1/orders", shares_answer=True, kind=Kind.CANCEL, for_play_money=True, fast_path=True
)
async def cancel_orders(call: Call, query: CancelQuery) -> CancelledAll:
    """Cancel all orders, or all of a market or an event."""
    market, event = query.market or 0, query.event or 0
    reply = await act(
        call,
        lambda orders: orders.cancel_all(market, event=event, account=call.account),
        "cancel",
        is_cancel=True,
    )
    if not reply.filled:
        note_missed_cancels(call)
    waiting = len(await still_waiting(call, market, event))
    return CancelledAll(reply.log_index, reply.filled, waiting=waiting or msgspec.UNSET)


@operations.post("/v1/orders/batch", kind=Kind.ORDER, for_play_money=True, fast_path=True)
async def place_orders(call: Call, body: Batch) -> BatchPlaced:
    """Place up to 100 orders.

    They are sent together and executed in their order, each for itself: one that is rejected stops
    none of the others.
    """
    call.use(Quota.WRITES, len(body.orders) - 1)
    await use_first_key(call, body.orders)
    orders = [
        _terms(call, one, default_client_order_id(call, number))
        for number, one in enumerate(body.orders)
    ]
    own_ids, may_repeat = (
        [bool(one.client_order_id) for one in body.orders],
        bool(call.idempotency_key),
    )
    answers = await placing.place_orders(
        call,
        orders,
        own_ids,
        may_repeat=may_repeat,
        last_edits=[one.last_edit for one in body.orders],
    )
    return BatchPlaced(
        [
            with_uuid(answer, one.client_order_id) if isinstance(answer, Placed) else answer
            for one, answer in zip(body.orders, answers, strict=True)
        ]
    )


@operations.post("/v1/orders/joined", kind=Kind.ORDER, for_play_money=True, fast_path=True)
async def place_joined_orders(call: Call, body: JoinedOrders) -> JoinedPlaced:
    """Place up to 100 orders, each with its own idempotency key.

    Each counts as a request of `POST /v1/orders` with that key, and is repeated there. They are
    executed in their order. The answer waits for no taker delay: such an order is `pending`.
    """
    return JoinedPlaced(await place_joined(call, body.orders))


@operations.post(
    "/v1/orders/batch-cancel",
    weight=Weight.CANCEL,
    kind=Kind.CANCEL,
    for_play_money=True,
    fast_path=True,
)
async def cancel_batch(call: Call, body: BatchCancel) -> BatchCancelled:
    """Cancel up to 100 orders."""
    numbers = [read_id(one, "order_ids") for one in body.order_ids]
    replies = await cancel_many(call, numbers)
    return BatchCancelled(
        [
            problem_of(one).answer() if isinstance(one, ClientError) else Done(one.log_index)
            for one in replies
        ]
    )


async def use_first_key(call: Call, orders: Sequence[OrderRequest]) -> None:
    """Give a copy of a signed request the idempotency key of the original. Raises Problem."""
    # The signature covers ids in the body.
    if call.signature and not all(one.client_order_id for one in orders):
        time_ms = int(call.headers[b"x-timestamp"])
        first_key = await call.services.retries.key_of_orders(
            call.account, call.signature, call.idempotency_key, time_ms, orders
        )
        call.use_first_key(first_key)


def _terms(call: Call, body: OrderRequest, client_order_id: int | None = None) -> NewOrder:
    """Return an order for a batch or a preview. Raises Problem."""
    if body.heartbeat:
        return under_heartbeats(call, body.read(client_order_id)).for_client()
    return body.terms(client_order_id)


async def _buys_more(call: Call, price: int, lots: int) -> bool:
    """Return whether a change makes a purchase larger, or raises its price."""
    order, _ = await live_order(_queries(call), call.account, call.path["order_id"])
    if order is None:
        raise not_found("open order")
    return is_purchase(order.intent) and (price > order.price or lots > order.lots)


async def _estimated(call: Call, order: NewOrder) -> Previewed:
    markets = call.services.markets
    await markets.load_markets([order.market])
    if order.market not in markets.markets:
        raise not_found("market")
    rules = (await markets.details(order.market)).rules
    fee = markets.schedules.get(rules.schedule) if rules else None
    feed = await call.services.market_feeds.of(order.market)
    code = rejection_of(order, markets.markets[order.market], markets.state(order.market), rules)
    if code is Code.OK:
        return estimate(order, feed.bids, feed.asks, fee)
    return rejected_estimate(code)


def _queries(call: Call) -> Queries:
    return call.services.exchange.client.queries


def _shown(record: OrderRecord | None, waits_until_ns: int) -> OpenOrder:
    if record is None:
        raise not_found("open order")
    return open_order(record, waits_until_ns)


def default_client_order_id(call: Call, number: int = 0) -> int:
    """Return the id of an order that names none.

    That of a request with an idempotency key is always the same, and the exchange takes it once.
    """
    if not call.idempotency_key:
        return chance.source().getrandbits(52) + 1  # JavaScript reads numbers below 2^53 exactly.
    return order_id_for_key(call.account, call.idempotency_key, number)
