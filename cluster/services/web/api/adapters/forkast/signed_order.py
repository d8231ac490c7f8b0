"""An order as Forkast's client sends it: terms, and their signature by the wallet (EIP-712)."""

from typing import Annotated, Final, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.exchange.venue.tokens import outcome_of
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.users.login.exchange_orders import (
    BUY,
    ExchangeOrder,
    OrderDomain,
    Whole,
    signer_of,
)
from quorumbook.cluster.services.web.users.login.wallet_login import read_address
from quorumbook.cluster.services.web.users.retries import client_order_id_of
from quorumbook.cluster.services.web.views.amounts import PRICE_PLACES, SHARES_PLACES, Amount, Price
from quorumbook.cluster.services.web.views.meaning import Expiration, OrderTerms, signed_terms
from quorumbook.cluster.services.web.views.order_views import INTENTS, Side, read_units
from quorumbook.node.domain.terms import TimeInForce

DOMAIN_NAME: Final = "CTF Exchange"
LIMIT: Final = 1
MARKET: Final = 2
FOK: Final = 3
FAK: Final = 4
_FORCES: Final = {
    LIMIT: TimeInForce.GTC,
    MARKET: TimeInForce.IOC,
    FOK: TimeInForce.FOK,
    FAK: TimeInForce.IOC,
}
_MICRO_IN_LOT: Final = 10_000
"""Signed amounts have 6 decimals, and a lot is 0.01 share."""
_CENT: Final = 10_000
_MATCHES_UNLIMITED: Final = 9_999
"""What the client always sends. An order cannot have a lower limit of fills here."""


class SignedFields(msgspec.Struct, rename="camel", forbid_unknown_fields=True):
    """What the wallet has signed."""

    salt: Whole
    maker: str
    signer: str
    taker: str
    token_id: Whole
    maker_amount: Whole
    taker_amount: Whole
    expiration: Whole
    nonce: Whole
    fee_rate_bps: Whole
    side: Annotated[int, Meta(ge=0, le=1)]
    signature_type: Annotated[int, Meta(ge=0, le=255)]
    signature: Annotated[str, Meta(pattern="^(0x)?[0-9a-fA-F]{130}$")]


class OrderBody(msgspec.Struct, rename="camel", forbid_unknown_fields=True):
    """An order. Its optional fields repeat what was signed; `total` is price times amount."""

    market_id: Whole
    outcome_type: Whole
    type: Annotated[int, Meta(ge=LIMIT, le=FAK)]
    price: Price
    amount: Amount
    order: SignedFields
    outcome_id: Whole | None = None
    token_id: Whole | None = None
    side: Whole | None = None
    expired_at: Whole | None = None
    total: str | float | None = None
    max_matched_times: Annotated[int, Meta(ge=_MATCHES_UNLIMITED)] = _MATCHES_UNLIMITED


class ReadOrder(NamedTuple):
    """An order that its owner has signed; the digest names it."""

    digest: bytes
    terms: OrderTerms


def read_order(body: OrderBody, owner: bytes, domain: OrderDomain) -> ReadOrder:
    """Return an order for the exchange. Raises Problem unless `owner` has signed just that."""
    signed = _signed(body.order, owner)
    digest = signed.digest(domain)
    if signer_of(digest, bytes.fromhex(body.order.signature.removeprefix("0x"))) != owner:
        raise Problem(
            422,
            "signature_invalid",
            f"the wallet has not signed this order for this exchange: chain {domain.chain_id}, "
            f"contract 0x{domain.contract.hex()}",
            field="order.signature",
        )
    _check_repeated_fields(body, signed)
    market, outcome = outcome_of(signed.token_id)
    price = read_units("price", body.price, PRICE_PLACES)
    lots = read_units("amount", body.amount, SHARES_PLACES)
    buys = signed.side == BUY
    money, shares = signed.maker_amount, signed.taker_amount
    if not buys:
        money, shares = shares, money
    value = price * lots
    # The client rounds the money down to whole cents.
    if shares != lots * _MICRO_IN_LOT or not value - value % _CENT <= money <= value:
        raise invalid("price", "the order is signed for another price or amount")
    terms = signed_terms(
        market,
        INTENTS[Side.BUY if buys else Side.SELL, outcome],
        price,
        lots,
        None,
        _FORCES[body.type],
        client_order_id_of(digest),
        Expiration(signed.expiration, "order.expiration", is_field_when_past=True),
    )
    return ReadOrder(digest, terms)


def _check_repeated_fields(body: OrderBody, signed: ExchangeOrder) -> None:
    """Raise Problem if a field outside the signed order contradicts it."""
    market, _ = outcome_of(signed.token_id)
    if (int(body.market_id), int(body.outcome_type)) != (market, signed.token_id % 2):
        raise invalid("marketId", "the order is signed for another outcome: see order.tokenId")
    for name, given, wanted in (
        ("outcomeId", body.outcome_id, signed.token_id),
        ("tokenId", body.token_id, signed.token_id),
        ("side", body.side, signed.side),
        ("expiredAt", body.expired_at, signed.expiration * 1_000),
    ):
        if given is not None and int(given) != wanted:
            raise invalid(name, f"the signed order says {wanted}")


def _signed(fields: SignedFields, owner: bytes) -> ExchangeOrder:
    maker, signer, taker = map(read_address, (fields.maker, fields.signer, fields.taker))
    if maker != owner or signer != owner:
        raise invalid(
            "order.maker", "maker and signer are the wallet that is logged in: it needs no proxy"
        )
    if any(taker):
        raise invalid("order.taker", "orders here are for everybody: the taker is the zero address")
    return ExchangeOrder(
        int(fields.salt),
        maker,
        signer,
        taker,
        int(fields.token_id),
        int(fields.maker_amount),
        int(fields.taker_amount),
        int(fields.expiration),
        int(fields.nonce),
        int(fields.fee_rate_bps),
        fields.side,
        fields.signature_type,
    )
