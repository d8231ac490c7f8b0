"""Orders as Polymarket's clients sign them. `test_polymarket_clients` runs the clients.

The orders here were written by py-clob-client 0.34.6 and py-clob-client-v2 1.2.1, with the private
key 0x01...01.
"""

import time
from typing import Any, Final

import msgspec
import pytest

from quorumbook.client.history.records import FillRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import Owner, trade_view
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    order_text,
    read_order,
    read_token,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import KnownMarket
from quorumbook.cluster.services.web.api.adapters.polymarket.order_terms import (
    OrderType,
    read_terms,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import (
    SignedOrder,
    check_order,
)
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.views.market_details import Details
from quorumbook.node.domain.terms import Intent, Liquidity, TimeInForce

WALLET: Final = "0x1a642f0E3c3aF545E7AcBD38b07251B3990914F1"
COMMON: Final = {"maker": WALLET, "signer": WALLET, "tokenId": "123", "signatureType": 0}
FIRST: Final = {
    **COMMON,
    "salt": 441139737,
    "makerAmount": "6200000",
    "takerAmount": "10000000",
    "side": "BUY",
    "signature": "0x46301f748861faf5a7d18bd5d75e48b187f66eab60cd38f07587498dbbf1aeeb7717413ce30d4f"
    "638387784a5560bca9ddc672c4e277720acf357d3f2a0d6ec01b",
}
SECOND: Final = {
    **COMMON,
    "salt": 1726643305744,
    "makerAmount": "10000000",
    "takerAmount": "6200000",
    "side": "SELL",
    "timestamp": "1797928592358",
    "signature": "0x96ac8d961753503a033f6f228c175ccd1d566705a99fff1eeda7d62915cdde0357ec7545688356"
    "2d4891a64ed2ddfbc7911c4803d42e0c8b65a8c7b2010962fe1b",
}
ON_POLYGON: Final = {
    **FIRST,
    "salt": 808201547,
    "signature": "0xfb2d401fc8c62f9d47e5824722f956e40c4708d59903af7e0b6e3de58a0499195e26fd979e49f9"
    "845d94af79a8a2543fdad6c359362fbc56d37265c7fe99add11b",
}


def read(fields: dict[str, Any]) -> SignedOrder:
    """Return an order as the server reads it."""
    return msgspec.convert(fields, SignedOrder)


@pytest.mark.parametrize("fields", [FIRST, SECOND])
def test_order_signature_is_valid_until_a_signed_field_changes(fields: dict[str, Any]) -> None:
    assert check_order(read(fields)).owner.hex() == WALLET[2:].lower()
    for name in ("salt", "tokenId", "makerAmount", "takerAmount"):
        with pytest.raises(Problem, match="has not signed this order"):
            check_order(read({**fields, name: "7"}))


@pytest.mark.parametrize(
    ("fields", "why"),
    [
        (ON_POLYGON, "set the client's chain id to 80002"),
        ({**FIRST, "maker": "0x" + "07" * 20}, "must be the wallet that signs it"),
        ({**FIRST, "taker": "0x" + "07" * 20}, "the taker is the zero address"),
        ({**FIRST, "signature": "0x12"}, "has not signed this order"),
        ({**FIRST, "signature": "zz"}, "hexadecimal digits"),
        ({**FIRST, "signer": WALLET.replace("1a", "1A")}, "typing error"),
        ({**FIRST, "signer": WALLET + "0"}, "not an address"),
    ],
)
def test_invalid_signature_error_explains_what_to_change(fields: dict[str, Any], why: str) -> None:
    with pytest.raises(Problem, match=why):
        check_order(read(fields))


def test_maker_and_taker_amounts_convert_to_price_and_size() -> None:
    """An immediate buy order is sized by the money to spend."""
    order, digest, yes = read(FIRST), bytes(32), Token(7, is_yes=True)
    limit = read_terms(order, digest, yes, 100, "GTC", post_only=False)
    assert (limit.market, limit.intent, limit.price, limit.lots) == (
        7,
        Intent.BUY_YES,
        6_200,
        1_000,
    )
    market = read_terms(order, digest, yes, 100, "FAK", post_only=False)
    assert (market.time_in_force, market.spend, market.lots) == (TimeInForce.IOC, 6_200_000, 0)
    signed_now = read({**SECOND, "timestamp": str(time.time_ns() // 1_000_000)})
    sale = read_terms(signed_now, digest, Token(7, is_yes=False), 100, "FOK", post_only=False)
    assert (sale.intent, sale.price, sale.lots) == (Intent.SELL_NO, 6_200, 1_000)


@pytest.mark.parametrize(
    ("changes", "kind", "why"),
    [
        ({"makerAmount": "6250000"}, "GTC", "minimum tick size"),
        ({"takerAmount": "0"}, "GTC", "too small"),
        ({"makerAmount": "10000000"}, "GTC", "between 0 and 1"),
        ({"makerAmount": "6203100", "takerAmount": "10005000"}, "GTC", "2 decimals"),
        ({}, "GTD", "needs one"),
        ({"expiration": "9" * 20}, "GTD", "in seconds"),
        ({"side": "buy"}, "GTC", "BUY or SELL"),
        ({"timestamp": "1797828592358"}, "GTC", "sign it again"),
    ],
)
def test_invalid_amounts_are_rejected_with_a_reason(
    changes: dict[str, str], kind: OrderType, why: str
) -> None:
    """Amounts are never rounded to terms that the user did not sign."""
    order = read({**FIRST, **changes})
    with pytest.raises(Problem, match=why):
        read_terms(order, bytes(32), Token(7, is_yes=True), 100, kind, post_only=False)


def test_expired_order_is_read_so_that_a_retry_is_found_but_is_too_late_to_send() -> None:
    order = read({**FIRST, "expiration": "1000000000"})
    terms = read_terms(order, bytes(32), Token(7, is_yes=True), 100, "FOK", post_only=False)
    problem = terms.lateness()
    assert problem is not None
    assert "has expired" in problem.message


@pytest.mark.parametrize("number", ["", "x", "1e3", "9" * 78, -1, 1 << 300])
def test_number_outside_its_signed_type_is_refused(number: object) -> None:
    for name in ("salt", "tokenId", "makerAmount", "expiration"):
        with pytest.raises(msgspec.ValidationError):
            read({**FIRST, name: number})


def test_token_ids_are_unknown_to_another_exchange() -> None:
    key, other = ServerKey(bytes(32)), ServerKey(bytes([1]) * 32)
    for token in (Token(1, is_yes=True), Token(1, is_yes=False), Token((1 << 31) - 1, is_yes=True)):
        text = token_text(key, token)
        assert read_token(key, text) == token
        with pytest.raises(Problem, match="No orderbook exists"):
            read_token(other, text)


def test_order_is_identified_only_by_its_number_or_signed_hash() -> None:
    assert read_order(order_text(7)) == (7, 0)
    named = read_order("0x" + "f" * 64)
    assert named is not None
    assert named.order_id == 0
    assert 0 < named.client_order_id < 1 << 63
    assert read_order("7") is None


@pytest.mark.parametrize(("intent", "side"), [(Intent.BUY_NO, "SELL"), (Intent.SELL_YES, "BUY")])
def test_trade_without_a_known_taker_order_shows_the_opposite_side_of_the_makers_token(
    intent: Intent, side: str
) -> None:
    record = MarketRecord._make([0] * len(MarketRecord._fields))
    fill = FillRecord._make([1] * len(FillRecord._fields))
    fill = fill._replace(intent=intent, liquidity=Liquidity.MAKER, price=4_000)
    known = KnownMarket(record, Details(None, None, None), None)
    trade = trade_view(ServerKey(bytes(32)), Owner("key", bytes(20)), known, fill, None)
    assert (trade.side, trade.price, trade.taker_order_id) == (side, "0.4", order_text(0))
    assert trade.asset_id == trade.maker_orders[0].asset_id
