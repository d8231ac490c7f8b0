"""Operations that say what became of an account's orders."""

from collections.abc import Callable
from functools import partial
from typing import Final, Literal

import msgspec

from quorumbook.client.history import History
from quorumbook.client.history.records import OrderState, PastOrder
from quorumbook.cluster.services.web.api.routes.past_operations import PastQuery
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.account_events import reason_name
from quorumbook.cluster.services.web.views.amounts import money_text, optional_price, shares_text
from quorumbook.cluster.services.web.views.market_views import MS
from quorumbook.cluster.services.web.views.order_views import (
    SIDES,
    Outcome,
    Side,
    average_text,
    read_client_id,
    with_uuid,
)
from quorumbook.cluster.services.web.views.without_parlays import without_parlays

operations: Final = Operations("History")
State = Literal["open", "filled", "closed"]
_STATES: Final[dict[int, State]] = {
    OrderState.OPEN: "open",
    OrderState.FILLED: "filled",
    OrderState.CLOSED: "closed",
}


class PastOrdersQuery(PastQuery, frozen=True, rename={"since": "from", "until": "to"}):
    """Which page of the orders that were placed in a period, in any state or in one."""

    state: State | None = None


class RecordedOrder(msgspec.Struct, frozen=True):
    """An order and what became of it.

    `closed` means that shares were left, and `reason` says why. `price` is null if the order never
    rested, and `side` and `outcome` are null if it did not fill either. `cost` is without the fee.
    """

    order_id: str
    client_order_id: str
    market: int
    side: Side | None
    outcome: Outcome | None
    price: str | None
    state: State
    reason: str | None
    filled: str
    remaining: str
    average_price: str | None
    cost: str
    fee: str
    placed_at: int
    changed_at: int


@operations.get("/v1/past-orders", Access.READ, for_play_money=True)
async def list_past_orders(call: Call, query: PastOrdersQuery) -> Page[RecordedOrder]:
    """List the account's orders, closed ones too, the newest first."""
    since_ns, until_ns = query.period()
    await call.services.history_lag.require_account(call.account)
    page = await call.services.past.ask(
        lambda history: without_parlays(
            partial(
                history.orders,
                call.account,
                market=query.market or 0,
                state=OrderState[query.state.upper()] if query.state else 0,
                since_ns=since_ns,
                until_ns=until_ns,
            ),
            query.cursor,
            query.limit,
        )
    )
    return Page([recorded_order(one) for one in page.items], page.cursor or None)


@operations.get("/v1/past-orders/by-client-id/{client_order_id}", Access.READ, for_play_money=True)
async def get_past_order_by_client_id(call: Call) -> RecordedOrder:
    """Get an order by the id that you gave it, also after it has closed.

    It finds the newest order with this id among the account's last 50,000.
    """
    name = call.path["client_order_id"]
    number = read_client_id(name)
    found = await _current(call, lambda history: history.order_by_client_id(call.account, number))
    return with_uuid(found, name)


@operations.get("/v1/past-orders/{order_id:int}", Access.READ, for_play_money=True)
async def get_past_order(call: Call) -> RecordedOrder:
    """Get an order, also after it has closed.

    The answer includes all that happened before the request.
    """
    return await _current(call, lambda history: history.order(call.account, call.path["order_id"]))


async def _current(call: Call, find: Callable[[History], PastOrder | None]) -> RecordedOrder:
    return recorded_order(await current_order(call, find))


async def current_order(call: Call, find: Callable[[History], PastOrder | None]) -> PastOrder:
    """Return an order once the history has caught up: a bot takes 404 for "never placed"."""
    await call.services.history_lag.require_account(call.account)
    (found,) = await call.services.past.ask(lambda history: [find(history)])
    if found is None:
        raise not_found("order")
    return found


def recorded_order(one: PastOrder) -> RecordedOrder:
    """Return an order of the history as the API shows it."""
    side, outcome = SIDES.get(one.intent, (None, None))
    return RecordedOrder(
        str(one.order_id),
        str(one.client_order_id),
        one.market,
        side,
        outcome,
        optional_price(one.price),
        _STATES[one.state],
        reason_name(one.reason) if one.state == OrderState.CLOSED else None,
        shares_text(one.filled),
        shares_text(one.leaves),
        average_text(one.value, one.filled),
        money_text(one.value),
        money_text(one.fee),
        one.opened_ns // MS,
        one.changed_ns // MS,
    )
