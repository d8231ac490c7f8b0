"""Orders: place and cancel."""

import asyncio
from collections.abc import Awaitable, Iterable
from contextlib import suppress
from functools import partial
from typing import Annotated, Final, NamedTuple

import msgspec
from msgspec import Meta
from msgspec.json import decode, encode

from quorumbook.client import ClientError, RejectedError
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    order_text,
    read_condition,
    read_order,
    read_token,
    side_of,
    token_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    KnownMarket,
    known_market,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.order_terms import (
    OrderType,
    fee_on_top,
    read_terms,
    taker_fee,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import (
    SignedOrder,
    check_order,
)
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Kind,
    Operations,
    Quota,
)
from quorumbook.cluster.services.web.api.trading.acting import act, orders_to_cancel, still_waiting
from quorumbook.cluster.services.web.api.trading.placing import place_order
from quorumbook.cluster.services.web.exchange.venue.delay_ends import StillWaitingError
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.transport.http.problems import (
    UNKNOWN,
    Problem,
    explain,
    problem_of,
)
from quorumbook.cluster.services.web.views.amounts import SHARES_PLACES, read_amount
from quorumbook.cluster.services.web.views.meaning import OrderTerms
from quorumbook.cluster.services.web.views.order_tags import endless_expiry, signed_expiry
from quorumbook.cluster.services.web.views.order_views import Placed
from quorumbook.config import clocks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import TimeInForce
from quorumbook.node.domain.units import BPS_SCALE, NANOSECONDS_PER_SECOND

operations: Final = Operations("Polymarket: orders", takes_budget_keys=True)
BATCH_MAX: Final = 100
CANCELS_MAX: Final = 4_000
"""More hashes of orders do not fit into a body."""
ANSWER_SECONDS: Final = 4.0
"""An order whose taker delay lasts longer is answered as `delayed`: py-clob-client waits 5 s."""
_PREVIEW_SECONDS: Final = 2.0
"""For all orders of a request together."""
_NOT_ENOUGH: Final = (
    *(Code.INSUFFICIENT_FUNDS, Code.INSUFFICIENT_SHARES, Code.APPROVAL_MISSING),
    *(Code.APPROVAL_ENDED, Code.AGENT_SPEND_EXCEEDED, Code.AGENT_ORDER_TOO_LARGE),
)
_TOO_MUCH: Final = frozenset(
    {*_NOT_ENOUGH, Code.ORDER_TOO_LARGE, Code.AGENT_EXPOSURE_EXCEEDED, Code.POSITION_LIMIT_EXCEEDED}
)
"""After these, a buy may still be possible with its fee inside its amount."""
_REASONS: Final = {
    **dict.fromkeys(_NOT_ENOUGH, "not enough balance / allowance"),
    Code.PRICE_OFF_TICK: "invalid price: it breaks the minimum tick size",
    Code.WOULD_CROSS: "invalid post-only order: order crosses book",
    Code.CANNOT_FILL: "the order could not be fully filled: FOK orders fill whole or not at all",
    Code.CLIENT_ORDER_ID_IN_USE: "Duplicated: this order was placed before, see orders and trades",
}
"""What clients look for in a message. For all other codes the exchange explains itself."""
_BATCH_REASONS: Final = {
    "cannot_fill": "order couldn't be fully filled. FOK orders are fully filled or killed.",
    "no_match": "no orders found to match with FAK order. "
    "FAK orders are partially filled or killed if no match is found.",
}
"""In the answer to several orders, polymarket-client knows a reason only by these exact texts."""
_INVALID_AMOUNTS: Final = {
    Code.SIZE_OUT_OF_RANGE,
    Code.SIZE_BELOW_MINIMUM,
    Code.VALUE_BELOW_MINIMUM,
    Code.ORDER_TOO_LARGE,
}
_NO_MATCH: Final = "no orders found to match: FAK orders fill what they can at once"
_GONE: Final = "the order is not open: it was canceled or matched, or never existed"


class PostedOrder(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    """A signed order, and how long it may rest."""

    order: SignedOrder
    owner: str
    order_type: OrderType = "GTC"
    post_only: bool | None = False
    defer_exec: bool | None = False


class _ReadOrder(NamedTuple):
    terms: OrderTerms
    fee_on_top: int = 0


class PlacedOrder(msgspec.Struct, frozen=True, rename="camel"):
    """What became of an order; the amounts are what it has given and taken at once."""

    success: bool
    error_msg: str
    order_id: str = msgspec.field(name="orderID")
    status: str
    making_amount: str = ""
    taking_amount: str = ""
    repeated: bool | msgspec.UnsetType = msgspec.UNSET
    """Only in the answer to an order that was placed before."""


class Canceled(msgspec.Struct, frozen=True):
    """Which orders were canceled, and why the others were not."""

    canceled: list[str]
    not_canceled: dict[str, str]


class OneOrder(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An order to cancel."""

    order_id: str = msgspec.field(name="orderID")


class OrdersOf(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Orders of a market, or of one of its tokens."""

    market: str | None = None
    asset_id: str | None = None


@operations.post("/polymarket/order", Access.READ, kind=Kind.ORDER)
async def post_order(call: Call, body: PostedOrder) -> PlacedOrder:
    """Place an order. The same signed order runs once, however often it is sent."""
    _add_rate_headers(call, 1)
    answer_by = clocks.monotonic() + ANSWER_SECONDS
    return await _run(call, await _read(call, body, answer_by), answer_by)


@operations.post("/polymarket/orders", Access.READ, kind=Kind.ORDER)
async def post_orders(
    call: Call, body: Annotated[list[PostedOrder], Meta(min_length=1, max_length=BATCH_MAX)]
) -> list[PlacedOrder]:
    """Place several orders, in their order. One that is rejected stops none of the others."""
    _add_rate_headers(call, len(body))
    call.use(Quota.WRITES, len(body) - 1)
    answer_by = clocks.monotonic() + ANSWER_SECONDS
    read = await gather_in_parts(lambda one: _attempt(_read(call, one, answer_by)), body, 1)
    if call.unsent is not None:
        call.unsent.parts = sum(not isinstance(one, Problem) for one in read)
    return await asyncio.gather(*(_run_one(call, one, answer_by) for one in read))


def _add_rate_headers(call: Call, orders: int) -> None:
    share = call.services.shares.of_account(call.account)
    call.response_headers += call.services.rates.polymarket_headers(share, orders)


async def _attempt[Result](work: Awaitable[Result]) -> Result | Problem:
    try:
        return await work
    except Problem as problem:
        return problem


async def _run_one(call: Call, read: _ReadOrder | Problem, answer_by: float) -> PlacedOrder:
    done = read if isinstance(read, Problem) else await _attempt(_run(call, read, answer_by))
    if isinstance(done, Problem):
        if done.status == UNKNOWN:  # It may be in the book: no client may take that for a no.
            raise done
        message = _BATCH_REASONS.get(done.code, done.message)
        return PlacedOrder(success=False, error_msg=message, order_id="", status="")
    return done


@operations.delete("/polymarket/order", Access.READ, kind=Kind.CANCEL)
async def cancel_order(call: Call, body: OneOrder) -> Canceled:
    """Cancel an order."""
    return await _cancel(call, [body.order_id])


@operations.delete("/polymarket/orders", Access.READ, kind=Kind.CANCEL)
async def cancel_orders(
    call: Call, body: Annotated[list[str], Meta(max_length=CANCELS_MAX)]
) -> Canceled:
    """Cancel several orders."""
    return await _cancel(call, body)


@operations.delete("/polymarket/cancel-all", Access.READ, kind=Kind.CANCEL)
async def cancel_all(call: Call) -> Canceled:
    """Cancel all orders."""
    return await _cancel_all(call, 0)


@operations.delete("/polymarket/cancel-market-orders", Access.READ, kind=Kind.CANCEL)
async def cancel_market_orders(call: Call, body: OrdersOf) -> Canceled:
    """Cancel the orders of a market, or of one of its tokens."""
    if body.asset_id:
        token = read_token(call.services.key, body.asset_id)
        if body.market and read_condition(body.market) != token.market:
            raise Problem(400, "market_invalid", "this asset_id belongs to another market")
        found = await orders_to_cancel(call, token.market)
        own = [one.order_id for one in found if token_of(one.intent, one.market) == token]
        return await _cancel(call, map(order_text, own))
    market = read_condition(body.market or "")
    if not market:
        raise Problem(400, "market_invalid", "name a market or an asset_id")
    return await _cancel_all(call, market)


async def _read(call: Call, posted: PostedOrder, answer_by: float) -> _ReadOrder:
    """Return the terms of a signed order. Raises Problem unless the account's owner has signed."""
    if posted.owner != call.caller.key:
        raise Problem(400, "owner_invalid", "the owner has to be the owner of the API KEY")
    if posted.defer_exec:
        raise Problem(400, "field_invalid", "deferExec must be false: orders run at once")
    services, order = call.services, posted.order
    signed = check_order(order, accepts_polygon=services.settings.access.polygon_signatures)
    if signed.owner != call.caller.address:
        raise Problem(
            400,
            "signer_invalid",
            f"invalid signature: this API key belongs to another wallet than {order.signer}",
        )
    token = read_token(services.key, str(order.token_id))
    known = await known_market(services, token.market)
    if order.timestamp is None and int(order.fee_rate_bps) < known.fee_bps:
        raise Problem(
            400, "fee_invalid", f"invalid fee rate: it is {known.fee_bps} now; make a new client"
        )
    post_only = bool(posted.post_only)
    terms = read_terms(
        order, signed.digest, token, known.tick, posted.order_type, post_only=post_only
    )
    if terms.spend and order.timestamp is not None:
        until = answer_by - ANSWER_SECONDS + _PREVIEW_SECONDS
        return _ReadOrder(terms, await _expected_fee(call, known, terms, until))
    return _ReadOrder(_tagged(call, terms))


async def _expected_fee(call: Call, known: KnownMarket, terms: OrderTerms, until: float) -> int:
    """Return the fee of a buy at the prices of the book, or without an answer at its limit."""
    services, fills = call.services, []
    with suppress(ClientError, TimeoutError):
        async with asyncio.timeout(until - clocks.monotonic()):
            preview = await services.exchange.client.queries.preview(
                *(terms.market, terms.intent, terms.price),
                spend=terms.spend + terms.spend * known.fee_bps // BPS_SCALE,
                time_in_force=TimeInForce.IOC,
                account=call.account,
                slot=call.caller.slot,
                linearizable=False,
            )
            fills = preview.fills
            if preview.fee != taker_fee(known, [(one.price, one.lots) for one in fills]):
                services.markets.forget_details(terms.market)  # Its fees have just changed.
                known = await known_market(services, terms.market)
    return fee_on_top(known, terms, fills)


def _tagged(call: Call, terms: OrderTerms) -> OrderTerms:
    """Return an order with an expiry by which the heartbeats of the caller's key find it."""
    force, key = terms.time_in_force, call.caller.key
    if force in {TimeInForce.IOC, TimeInForce.FOK}:
        return terms
    if terms.expiry_ns:
        expiry_ns = signed_expiry(key, terms.expiry_ns // NANOSECONDS_PER_SECOND)
    else:
        expiry_ns = endless_expiry(key)
    force = TimeInForce.GTD if force is TimeInForce.GTC else force
    return msgspec.structs.replace(terms, time_in_force=force, expiry_ns=expiry_ns)


async def _run(call: Call, read: _ReadOrder, answer_by: float) -> PlacedOrder:
    """Place an order, or return what became of it before. Raises Problem."""
    terms, place = read.terms, partial(place_order, call, may_repeat=True, answer_by=answer_by)

    async def work() -> bytes:
        if read.fee_on_top:
            with_fee = msgspec.structs.replace(terms, spend=terms.spend + read.fee_on_top)
            try:
                return encode(await place(with_fee))
            except RejectedError as error:
                if error.code not in _TOO_MUCH:
                    raise
        return encode(await place(terms))

    name = (call.account, f"polymarket {terms.client_order_id}")
    try:
        placed = decode(await call.services.retries.once(name, (), work), type=Placed)
    except StillWaitingError as waiting:
        order_id = order_text(waiting.order_id)
        return PlacedOrder(success=True, error_msg="", order_id=order_id, status="delayed")
    except RejectedError as error:
        raise _rejected(error) from error
    except ClientError as error:
        problem = problem_of(error)
        if problem.status == UNKNOWN:
            problem.message = "no answer came in time: post the same signed order again"
        raise problem from error
    return _shown(terms, placed)


def _rejected(error: RejectedError) -> Problem:
    problem = problem_of(error)
    if error.code in _INVALID_AMOUNTS:
        problem.message = f"invalid amount: {problem.message}"
    problem.message = _REASONS.get(error.code, problem.message)
    return problem


def _shown(terms: OrderTerms, placed: Placed) -> PlacedOrder:
    lots = read_amount(placed.filled, SHARES_PLACES)
    at_once = terms.time_in_force in {TimeInForce.IOC, TimeInForce.FOK}
    if at_once and not lots:
        raise Problem(400, "no_match", _NO_MATCH)
    if placed.after_delay and placed.after_delay.rested == "0":
        if not lots:
            message = f"the order was canceled during its delay: {placed.after_delay.reason}"
            raise Problem(400, "canceled_in_delay", message)
        at_once = True
    money, shares = (placed.cost or "", placed.filled) if lots else ("", "")
    buys = side_of(terms.intent) == "BUY"
    return PlacedOrder(
        success=True,
        error_msg="",
        order_id=order_text(int(placed.order_id)),
        status="matched" if at_once or lots == terms.lots else "live",
        making_amount=money if buys else shares,
        taking_amount=shares if buys else money,
        repeated=placed.repeated or msgspec.UNSET,
    )


async def _cancel(call: Call, names: Iterable[str]) -> Canceled:
    asked = list(dict.fromkeys(names))
    done = await gather_in_parts(partial(_cancel_one, call), asked, BATCH_MAX)
    reasons = dict(zip(asked, done, strict=True))
    return Canceled(
        [one for one, why in reasons.items() if not why],
        {one: why for one, why in reasons.items() if why},
    )


async def _cancel_one(call: Call, name: str) -> str:
    """Cancel an order, and return why that was not possible: "" if it was."""
    order = read_order(name)
    if order is None:
        return _GONE
    try:
        await act(
            call,
            lambda orders: orders.cancel(0, **order._asdict(), account=call.account),
            "cancel",
            is_cancel=True,
        )
    except RejectedError as error:
        return _GONE if error.code is Code.UNKNOWN_ORDER else problem_of(error).message
    return ""


async def _cancel_all(call: Call, market: int) -> Canceled:
    client = call.services.exchange.client
    found = await client.queries.open_orders(call.account, market=market)
    await act(
        call,
        lambda orders: orders.cancel_all(market, account=call.account),
        "cancel",
        is_cancel=True,
    )
    kept = set[int]()
    if call.caller.slot:  # A key with a budget cancels only its own orders.
        left = await client.queries.open_orders(call.account, market=market)
        kept = {one.order_id for one in left}
    return Canceled(
        [order_text(one.order_id) for one in found if one.order_id not in kept],
        {order_text(one): explain(Code.ORDER_WAITING) for one in await still_waiting(call, market)},
    )
