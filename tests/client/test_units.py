"""Prices, sizes and money as people write them, and records as people read them."""

from decimal import Decimal

import pytest

from quorumbook import (
    ArgumentError,
    Code,
    Intent,
    NewOrder,
    OrderFilled,
    QuoteLeg,
    Reply,
    shares,
    usdc,
)
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.streams.book_view import BookView
from quorumbook.client.units import price_units


@pytest.mark.parametrize("price", ["0.4", ".4", " 0.40 ", "0.4000", Decimal("0.4"), "4e-1", 4_000])
def test_price_is_parsed_exactly_from_text_decimal_or_integer(price: str | Decimal | int) -> None:
    assert price_units(price) == 4_000
    assert NewOrder(market=1, intent=Intent.BUY_YES, price=price, lots=1).price == 4_000


@pytest.mark.parametrize(
    "price",
    ["0,40", "40%", "4000", "-0.4", "0.00001", "nan", "inf", "1e999999999", "", "0." + "4" * 99],
)
def test_invalid_price_is_refused_with_an_example(price: str) -> None:
    with pytest.raises(ArgumentError, match=r'price is .*, but must be a number such as "0.4"'):
        price_units(price)


def test_float_is_refused_with_the_string_to_use_instead() -> None:
    with pytest.raises(ArgumentError, match=r'must be exact: write price="0.3"'):
        QuoteLeg(market=1, intent=Intent.BUY_YES, price=0.1 + 0.2, shares="5")  # type: ignore[arg-type]
    with pytest.raises(ArgumentError, match=r'must be exact: write shares="2.5"'):
        shares(2.5)  # type: ignore[arg-type]


def test_shares_and_usdc_are_converted_to_integer_units() -> None:
    assert (shares("2.5"), shares(5), usdc("1.5"), usdc("0.000001")) == (250, 500, 1_500_000, 1)
    order = NewOrder(market=1, intent=Intent.BUY_YES, price="0.5", shares="2.5", spend="1.5")
    assert (order.lots, order.spend) == (250, 1_500_000)
    with pytest.raises(ArgumentError, match=r"shares is '0.001', .* in steps of 0.01"):
        shares("0.001")
    with pytest.raises(ArgumentError, match="lots is 5, but must be left out"):
        NewOrder(market=1, intent=Intent.BUY_YES, price="0.5", lots=5, shares="2.5")


def test_records_print_enum_names_and_have_decimal_properties() -> None:
    header = Header(2, 7, 0, 1, 1, 0)
    fill = OrderFilled(header, 1, 2, 3, 4_150, 250, 50, 9, 1_500, Intent.BUY_NO, 4_200, 9)
    assert repr(fill).endswith("fee=1500, intent=BUY_NO, limit=4200, liquidity=9)")
    assert (fill.price_usdc, fill.shares, fill.shares_left, fill.fee_usdc) == tuple(
        map(Decimal, ("0.415", "2.5", "0.5", "0.0015"))
    )
    assert repr(Reply(1, Code.MARKET_NOT_OPEN, 2, 3, 4, 5)).startswith(
        "Reply(session=1, code=MARKET_NOT_OPEN, sequence=2"
    )
    bids, asks = BookView({4_000: 500}, {}).in_usdc()
    assert (bids, asks) == ({Decimal("0.4"): Decimal(5)}, {})
