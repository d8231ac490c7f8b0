"""Converts prices, sizes and money to the integers of the exchange.

Text and decimals are in USDC and shares, and exact. Floats are refused, because 0.1 + 0.2 is not
0.3.
"""

from decimal import Context, Decimal, DecimalException, Inexact, InvalidOperation
from typing import Final, SupportsIndex

from quorumbook.client.errors import ArgumentError
from quorumbook.node.domain.units import LOTS_PER_SHARE, MICRO_USDC_PER_USDC, PRICE_SCALE

Price = int | str | Decimal
"""Text or a decimal in USDC, or an integer in units of 0.0001 USDC."""
Money = int | str | Decimal
"""Text or a decimal in USDC, or an integer in micro-USDC."""
Shares = int | str | Decimal
MarketId = int | str
"""The number of a market, or its name where no other market has it."""
EventId = int | str

_EXACT: Final = Context(prec=60, traps=[Inexact, InvalidOperation])
_MOST: Final = (1 << 63) - 1


def usdc(amount: str | Decimal | int) -> int:
    """Return an amount of USDC in micro-USDC: `usdc("1.5")` is 1,500,000."""
    return _whole("usdc", amount, MICRO_USDC_PER_USDC, _MOST)


def shares(number: str | Decimal | int) -> int:
    """Return a number of shares in lots: `shares("2.5")` is 250."""
    return _whole("shares", number, LOTS_PER_SHARE, _MOST)


def price_units(price: Price, name: str = "price") -> int:
    """Return a price in units of 0.0001 USDC."""
    return price if isinstance(price, int) else _whole(name, price, PRICE_SCALE, PRICE_SCALE)


def money_units(amount: Money, name: str) -> int:
    """Return money in micro-USDC."""
    return amount if isinstance(amount, int) else _whole(name, amount, MICRO_USDC_PER_USDC, _MOST)


def lots_of(lots: int, number: Shares | None) -> int:
    """Return a size in lots, given in lots or in shares."""
    if number is None:
        return lots
    if lots:
        raise ArgumentError("lots", lots, "left out where `shares` says the size")
    return shares(number)


def _whole(name: str, value: str | Decimal | int, steps: int, most: int) -> int:
    """Return `value` in steps of 1 / `steps`. Raises ArgumentError when it lies between two."""
    value = int(value) if isinstance(value, SupportsIndex) else value  # As NumPy's integers.
    if isinstance(value, str | Decimal | int):
        try:
            scaled = _EXACT.multiply(Decimal(value), steps)
            if 0 <= scaled <= most and scaled == scaled.to_integral_value():
                return int(scaled)
        except DecimalException:
            pass
    elif isinstance(value, float):
        raise ArgumentError(name, value, f'exact: write {name}="{value:.10g}"')
    limit = f"from 0 to {most // steps}, " if most == steps else ""
    step = f"{Decimal(1) / steps:f}"
    raise ArgumentError(name, value, f'a number such as "0.4", {limit}in steps of {step}')
