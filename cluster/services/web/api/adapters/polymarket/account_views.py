"""Orders and trades of an account, as Polymarket writes them."""

from typing import Final, NamedTuple

import msgspec

from quorumbook.client.history.records import PastOrder
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.api.adapters.polymarket.fills import (
    Match,
    Origin,
    OwnFill,
    stamp_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    YES_AND_NO,
    Token,
    condition_text,
    order_text,
    side_of,
    token_of,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import KnownMarket
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.order_tags import shown_expiry
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import CloseReason, Liquidity, MatchKind, TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

Names = tuple[str, ...]
"""Of YES and NO."""
_AT_ONCE: Final = frozenset({CloseReason.IMMEDIATE, CloseReason.SPENT})


class Owner(NamedTuple):
    """Whose account it is: the API key that asks, and the wallet."""

    api_key: str
    address: bytes


ANONYMOUS: Final = Owner("00000000-0000-0000-0000-000000000000", bytes(20))
"""Stands for the other side of a trade, whose owner is private."""


class OrderView(msgspec.Struct, frozen=True):
    """An order."""

    id: str
    status: str
    owner: str
    maker_address: str
    market: str
    asset_id: str
    side: str
    original_size: str
    size_matched: str
    price: str
    outcome: str
    expiration: str
    order_type: str
    created_at: int
    associate_trades: list[str]


class MakerOrder(msgspec.Struct, frozen=True):
    """One of the two orders of a trade."""

    order_id: str
    owner: str
    maker_address: str
    matched_amount: str
    price: str
    fee_rate_bps: str
    asset_id: str
    outcome: str
    side: str


class TradeView(msgspec.Struct, frozen=True):
    """A trade from the taker's side, also if the account was the maker.

    `fee` is what the account paid, in USDC.
    """

    id: str
    taker_order_id: str
    market: str
    asset_id: str
    side: str
    size: str
    fee_rate_bps: str
    price: str
    status: str
    match_time: str
    last_update: str
    outcome: str
    owner: str
    maker_address: str
    trader_side: str
    maker_orders: list[MakerOrder]
    fee: str
    transaction_hash: str = ""
    bucket_index: int = 0


def open_order(
    key: ServerKey, owner: Owner, one: OrderRecord, origin: Origin, names: Names = YES_AND_NO
) -> OrderView:
    """Return a resting order."""
    expiry_ns = shown_expiry(one.expiry_ns)
    token = token_of(one.intent, one.market)
    return OrderView(
        id=order_text(one.order_id),
        status="LIVE",
        owner=owner.api_key,
        maker_address=checksummed(owner.address),
        market=condition_text(one.market),
        asset_id=token_text(key, token),
        side=side_of(one.intent),
        original_size=shares_text(one.lots),
        size_matched=shares_text(one.lots - one.leaves),
        price=price_text(one.price),
        outcome=token.named(names),
        expiration=str(expiry_ns // NANOSECONDS_PER_SECOND),
        order_type="GTD" if expiry_ns else "GTC",
        created_at=origin.opened_ns // NANOSECONDS_PER_SECOND,
        associate_trades=origin.trades,
    )


def waiting_order(
    key: ServerKey, owner: Owner, one: OrderRecord, origin: Origin, names: Names = YES_AND_NO
) -> OrderView:
    """Return an order that is in a taker delay."""
    view = open_order(key, owner, one, origin, names)
    kind = {TimeInForce.IOC: "FAK", TimeInForce.FOK: "FOK"}.get(TimeInForce(one.time_in_force))
    return msgspec.structs.replace(view, status="DELAYED", order_type=kind or view.order_type)


def past_order(
    key: ServerKey, owner: Owner, one: PastOrder, trades: list[str], names: Names = YES_AND_NO
) -> OrderView:
    """Return an order that is no longer open. Only the way it ended shows its type."""
    token = token_of(one.intent, one.market)
    average = one.value // one.filled if one.filled else 0  # Rounds down.
    has_expired = one.reason == CloseReason.EXPIRED
    return OrderView(
        id=order_text(one.order_id),
        status="CANCELED" if one.leaves else "MATCHED",
        owner=owner.api_key,
        maker_address=checksummed(owner.address),
        market=condition_text(one.market),
        asset_id=token_text(key, token),
        side=side_of(one.intent),
        original_size=shares_text(one.leaves + one.filled),
        size_matched=shares_text(one.filled),
        price=price_text(one.price or average),
        outcome=token.named(names),
        expiration=str(one.changed_ns // NANOSECONDS_PER_SECOND if has_expired else 0),
        order_type="GTD" if has_expired else "FAK" if one.reason in _AT_ONCE else "GTC",
        created_at=one.opened_ns // NANOSECONDS_PER_SECOND,
        associate_trades=trades,
    )


def trade_view(
    key: ServerKey,
    owner: Owner,
    known: KnownMarket,
    fill: OwnFill,
    match: Match | None,
    names: Names = YES_AND_NO,
) -> TradeView:
    """Return a trade, of now or of the past. In an auction, both sides are makers.

    Without `match` the other order has the ID 0, and is shown on the opposite side of the same
    token. From that, too, a program derives its own side correctly.
    """
    is_maker = fill.liquidity != Liquidity.TAKER
    token, side = token_of(fill.intent, fill.market), side_of(fill.intent)
    own = MakerOrder(
        order_id=order_text(fill.order_id),
        owner=owner.api_key,
        maker_address=checksummed(owner.address),
        matched_amount=shares_text(fill.lots),
        price=price_text(fill.price),
        fee_rate_bps=str(known.fee_of(is_maker=is_maker)),
        asset_id=token_text(key, token),
        outcome=token.named(names),
        side=side,
    )
    other = _other_order(key, known, fill, match, names)
    maker, taker = (own, other) if is_maker else (other, own)
    when = str(stamp_of(fill) // NANOSECONDS_PER_SECOND)
    return TradeView(
        id=str(fill.fill_id),
        taker_order_id=taker.order_id,
        market=condition_text(fill.market),
        asset_id=taker.asset_id,
        side=taker.side,
        size=taker.matched_amount,
        fee_rate_bps=taker.fee_rate_bps,
        price=taker.price,
        status="CONFIRMED",
        match_time=when,
        last_update=when,
        outcome=taker.outcome,
        owner=taker.owner,
        maker_address=taker.maker_address,
        trader_side="MAKER" if is_maker else "TAKER",
        maker_orders=[maker],
        fee=money_text(fill.fee),
    )


def _other_order(
    key: ServerKey, known: KnownMarket, fill: OwnFill, match: Match | None, names: Names
) -> MakerOrder:
    """Return the order that a fill was against.

    It is on the other side of the same token, or on the same side of the other token.
    """
    token, side, price = token_of(fill.intent, fill.market), side_of(fill.intent), fill.price
    if match is None or match.kind == MatchKind.TRANSFER:
        side = "SELL" if side == "BUY" else "BUY"
    else:
        token, price = Token(token.market, not token.is_yes), PRICE_SCALE - price
    order_id = 0
    if match is not None:
        is_first = match.maker_order_id == fill.order_id
        order_id = match.taker_order_id if is_first else match.maker_order_id
    return MakerOrder(
        order_id=order_text(order_id),
        owner=ANONYMOUS.api_key,
        maker_address=checksummed(ANONYMOUS.address),
        matched_amount=shares_text(fill.lots),
        price=price_text(price),
        fee_rate_bps=str(known.fee_of(is_maker=fill.liquidity != Liquidity.MAKER)),
        asset_id=token_text(key, token),
        outcome=token.named(names),
        side=side,
    )
