"""The terms of a signed order in those of the exchange.

A signed order names two amounts, what is given and what is taken, in millionths. Clients compute
them with floating-point numbers, so they may be off by one unit of what they round to.
"""

from collections.abc import Sequence
from typing import Final, Literal

from quorumbook.client.previews import PreviewFill
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import Token
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import KnownMarket
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import SignedOrder
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.retries import client_order_id_of
from quorumbook.cluster.services.web.views.meaning import Expiration, OrderTerms, signed_terms
from quorumbook.config import clocks
from quorumbook.node.domain.terms import TimeInForce
from quorumbook.node.domain.units import FEE_SCALE, PRICE_SCALE

OrderType = Literal["GTC", "GTD", "FOK", "FAK"]
LOT: Final = 10_000
"""A lot of 0.01 share, in millionths."""
AGE_SECONDS_MAX: Final = 3_600
"""The exchange forgets the ids of closed orders in time: an old one could run again."""
_AT_ONCE: Final = {"FOK": TimeInForce.FOK, "FAK": TimeInForce.IOC}


def read_terms(
    order: SignedOrder,
    digest: bytes,
    token: Token,
    tick: int,
    kind: OrderType,
    *,
    post_only: bool,
) -> OrderTerms:
    """Return the order for the exchange. Raises Problem.

    To buy at once (FOK, FAK) is to buy for an amount of money, as it is at Polymarket.
    """
    if order.side not in {"BUY", "SELL"}:
        raise _invalid("side", "the side is BUY or SELL")
    buys = order.side == "BUY"
    given, taken = int(order.maker_amount), int(order.taker_amount)
    money, shares = (given, taken) if buys else (taken, given)
    price = _price(money, shares, tick)
    intent, client_order_id = token.intent(buys=buys), client_order_id_of(digest)
    at_once = _AT_ONCE.get(kind)
    if order.timestamp is not None and _age(int(order.timestamp)) > AGE_SECONDS_MAX:
        raise _invalid("timestamp", "the order was not signed within the last hour: sign it again")
    if at_once and post_only:
        raise _invalid("postOnly", "invalid post-only order: it must be GTC or GTD")
    lots, rest = divmod(shares, LOT)
    spends = at_once is not None and buys
    if rest and not spends:
        raise _invalid("size", "invalid amount: a number of shares has up to 2 decimals")
    resting = TimeInForce.POST_ONLY if post_only else TimeInForce.GTC
    return signed_terms(
        token.market,
        intent,
        price,
        None if spends else lots,
        money if spends else None,
        at_once or resting,
        client_order_id,
        Expiration(int(order.expiration), "expiration", is_needed=kind == "GTD"),
    )


def fee_on_top(known: KnownMarket, terms: OrderTerms, fills: Sequence[PreviewFill]) -> int:
    """Return the fee of a buy whose whole amount goes into shares, in micro-USDC.

    `fills` are the offers that it will meet, the best first. The rest counts at its limit, where
    the fee is the smallest part of an amount.
    """
    left, bought = terms.spend, []
    for price, offered in [*((one.price, one.lots) for one in fills), (terms.price, terms.spend)]:
        lots = min(offered, left // price)
        bought.append((price, lots))
        left -= price * lots
    return taker_fee(known, bought)


def taker_fee(known: KnownMarket, bought: Sequence[tuple[int, int]]) -> int:
    """Return what one order pays for fills, each with its price and its lots."""
    weight = sum(
        price * lots * (PRICE_SCALE - price if known.fee_is_shaped else PRICE_SCALE)
        for price, lots in bought
    )
    fee = -(-known.fee_bps * weight // FEE_SCALE)
    return min(fee, known.schedule.cap or fee) if known.schedule else fee


def _age(timestamp_ms: int) -> int:
    return abs(timestamp_ms // 1_000 - int(clocks.time()))


def _price(money: int, shares: int, tick: int) -> int:
    """Return the price that two amounts mean: a multiple of the tick size. Raises Problem."""
    if not money or not shares:
        raise _invalid("makerAmount", "invalid amount: it is too small")
    price = (2 * money * PRICE_SCALE + shares * tick) // (2 * shares * tick) * tick
    # What clients round amounts to is `tick` millionths.
    if abs(money * PRICE_SCALE - price * shares) > tick * PRICE_SCALE:
        raise _invalid("price", "invalid price: it breaks the minimum tick size")
    if not 0 < price < PRICE_SCALE:
        raise _invalid("price", "invalid price: it lies between 0 and 1 USDC")
    return price


def _invalid(field: str, message: str) -> Problem:
    return Problem(400, "field_invalid", message, field=field)
