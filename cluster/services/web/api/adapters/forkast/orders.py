"""Orders of Forkast's client."""

from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client import ClientError, RejectedError
from quorumbook.client.history.records import OrderState, PastOrder
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.runtime.venue.live_orders import newest_live_orders
from quorumbook.cluster.services.web.api.adapters.forkast.signed_order import (
    DOMAIN_NAME,
    LIMIT,
    OrderBody,
    read_order,
)
from quorumbook.cluster.services.web.api.adapters.forkast.times import moment
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Kind,
    Operations,
    Weight,
)
from quorumbook.cluster.services.web.api.trading.acting import (
    act,
    cancel_many,
    orders_to_cancel,
    still_waiting,
)
from quorumbook.cluster.services.web.api.trading.placing import place_order
from quorumbook.cluster.services.web.exchange.venue.tokens import outcome_of, token_of
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.transport.http.problems import (
    Problem,
    invalid,
    problem_of,
    refused,
)
from quorumbook.cluster.services.web.users.login.exchange_orders import OrderDomain
from quorumbook.cluster.services.web.users.login.wallet_login import read_address
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.order_tags import shown_expiry
from quorumbook.cluster.services.web.views.order_views import SIDES, Number, Side, average_text
from quorumbook.contracts.addresses import checksummed

operations: Final = Operations("Forkast: orders")
OPEN: Final = 1
_PAST_MAX: Final = 500


class PlacedOrder(msgspec.Struct, frozen=True, rename="camel"):
    """`repeated`: the exchange had this order already, and this is its first answer."""

    id: str
    filled_amount: str
    average_price: str | None
    total: str | None
    """What a buyer paid or a seller received, after fees; null if nothing filled at once."""
    log_index: int
    repeated: bool


class PlacedAnswer(msgspec.Struct, frozen=True):
    """An order that the exchange has executed."""

    data: PlacedOrder


class OrdersQuery(msgspec.Struct, frozen=True, rename="camel"):
    """Open orders of one outcome, of the wallet that is logged in."""

    outcome_id: Number
    status: Literal["1"] = "1"
    address: str = ""
    page: Annotated[int, Meta(ge=1)] = 1
    limit: Annotated[int, Meta(ge=1, le=1_000)] = 1_000


class OrderRow(msgspec.Struct, frozen=True):
    """An open order. What only the history knows is null without one."""

    orders_id: int
    orders_address: str
    orders_type: int
    orders_side: int
    orders_outcome_type: int
    orders_status: int
    orders_price: str
    orders_average_price: str | None
    orders_amount: str
    orders_filled_amount: str
    orders_remaining_amount: str
    orders_total: str
    orders_created_at: str | None
    orders_expired_at: str | None
    outcome_id: str
    outcome_outcome_type: int
    outcome_title: str
    outcome_result: str | None
    user_id: str
    user_name: str
    user_avatar: str
    market_id: str
    market_event_id: int
    market_title: str
    market_question: str
    market_image: str


class OrderRows(msgspec.Struct, frozen=True):
    """Orders of one page."""

    data: list[OrderRow]


class OrdersAnswer(msgspec.Struct, frozen=True):
    """Orders, as deep as the client looks for them."""

    data: OrderRows


class Cancelled(msgspec.Struct, frozen=True):
    """How many orders left the book, and how many can still trade after a taker delay."""

    cancelled: int
    waiting: int | msgspec.UnsetType = msgspec.UNSET


class MarketQuery(msgspec.Struct, frozen=True, rename="camel"):
    """A market."""

    market_id: Number


@operations.post("/forkast/v1/order/place/v2", kind=Kind.ORDER)
async def place(call: Call, body: OrderBody) -> bytes:
    """Place an order. The same signed order runs once, however often it comes."""
    services, account = call.services, call.account
    digest, terms = read_order(body, call.caller.address, await order_domain(services))

    async def work() -> bytes:
        placed = await place_order(call, terms, may_repeat=True)
        end = placed.after_delay
        if end and end.rested == placed.filled == "0" and end.reason not in {"immediate", "spent"}:
            message = f"the order was cancelled during its delay: {end.reason}"
            raise Problem(422, "cancelled_in_delay", message)
        view = PlacedOrder(
            placed.order_id,
            placed.filled,
            placed.average_price,
            placed.total,
            placed.log_index,
            placed.repeated,
        )
        return msgspec.json.encode(PlacedAnswer(view))

    return await services.retries.once((account, digest.hex()), (), work)


@operations.get("/forkast/v1/order", Access.READ)
async def list_orders(call: Call, query: OrdersQuery) -> OrdersAnswer:
    """List the open orders of an outcome, the newest first."""
    services = call.services
    if query.address and read_address(query.address) != call.caller.address:
        raise invalid("address", "orders of other wallets are not public")
    market, _ = outcome_of(query.outcome_id)
    await services.fresh()
    begin = (query.page - 1) * query.limit
    found, _ = await newest_live_orders(
        services.exchange.client.queries,
        call.account,
        market,
        begin + query.limit,
        is_wanted=lambda one: _token(one) == query.outcome_id and not is_parlay(market),
    )
    past = await services.past.try_ask(
        lambda history: history.orders(
            call.account, market=market, state=OrderState.OPEN, limit=_PAST_MAX
        )
    )
    known = {one.order_id: one for one in past.items} if past else {}
    rows = await map_in_parts(lambda one: _row(call, one, known.get(one.order_id)), found[begin:])
    return OrdersAnswer(OrderRows(rows))


@operations.post(
    "/forkast/v1/order/cancel-order/{order_id:int}", weight=Weight.CANCEL, kind=Kind.CANCEL
)
async def cancel(call: Call) -> Cancelled:
    """Cancel an order."""
    order_id = call.path["order_id"]
    await act(
        call,
        lambda orders: orders.cancel(0, order_id=order_id, account=call.account),
        "cancel",
        is_cancel=True,
    )
    return Cancelled(1)


@operations.post(
    "/forkast/v1/order/cancel-order/market/all", weight=Weight.CANCEL, kind=Kind.CANCEL
)
async def cancel_market(call: Call, query: MarketQuery) -> Cancelled:
    """Cancel all orders in a market."""
    reply = await act(
        call,
        lambda orders: orders.cancel_all(query.market_id, account=call.account),
        "cancel",
        is_cancel=True,
    )
    return Cancelled(reply.filled, len(await still_waiting(call, query.market_id)) or msgspec.UNSET)


@operations.post(
    "/forkast/v1/order/cancel-order/{outcome_id:int}/all", weight=Weight.CANCEL, kind=Kind.CANCEL
)
async def cancel_outcome(call: Call) -> Cancelled:
    """Cancel all orders for one outcome."""
    outcome_id = call.path["outcome_id"]
    market, _ = outcome_of(outcome_id)
    found = await orders_to_cancel(call, market) if market else []
    if not found:
        await call.services.markets.load_markets([market])
        if market not in call.services.markets.markets:
            raise invalid("outcomeId", "there is no such outcome")
    mine = [one.order_id for one in found if _token(one) == outcome_id]
    replies = await cancel_many(call, mine)
    waiting = [one for one in replies if isinstance(one, RejectedError) and one.delay_ns]
    for one in (one for one in replies if one not in waiting):
        if isinstance(one, ClientError) and problem_of(one).http_status != 404:  # Filled meanwhile.
            raise one
    return Cancelled(
        sum(not isinstance(one, ClientError) for one in replies), len(waiting) or msgspec.UNSET
    )


async def order_domain(services: Services) -> OrderDomain:
    """Return for which exchange orders are signed: the vault. Raises Problem without one."""
    vault = await services.vault()
    if vault is None:
        raise refused("vault_missing", "this exchange has no vault, whose address orders name")
    return OrderDomain(DOMAIN_NAME, vault.chain_id, vault.address)


def _token(one: OrderRecord) -> int:
    return token_of(one.market, SIDES[one.intent][1])


def _row(call: Call, one: OrderRecord, past: PastOrder | None) -> OrderRow:
    market = call.services.markets.markets[one.market]
    title = call.services.catalogue.title(market)
    side, outcome = SIDES[one.intent]
    return OrderRow(
        orders_id=one.order_id,
        orders_address=checksummed(call.caller.address),
        orders_type=LIMIT,
        orders_side=int(side is Side.SELL),
        orders_outcome_type=_token(one) % 2,
        orders_status=OPEN,
        orders_price=price_text(one.price),
        orders_average_price=average_text(past.value, past.filled)
        if past and past.filled == one.lots - one.leaves
        else None,
        orders_amount=shares_text(one.lots),
        orders_filled_amount=shares_text(one.lots - one.leaves),
        orders_remaining_amount=shares_text(one.leaves),
        orders_total=money_text(one.price * one.lots),
        orders_created_at=moment(past.opened_ns) if past else None,
        orders_expired_at=moment(one.expiry_ns) if shown_expiry(one.expiry_ns) else None,
        outcome_id=str(_token(one)),
        outcome_outcome_type=_token(one) % 2,
        outcome_title=outcome.name.title(),
        outcome_result=None,
        user_id=str(one.account),
        user_name="",
        user_avatar="",
        market_id=str(one.market),
        market_event_id=market.event,
        market_title=title,
        market_question=title,
        market_image="",
    )
