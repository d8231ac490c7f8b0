"""Shows records with the names of their choices, and amounts in USDC and shares."""

from collections.abc import Callable
from decimal import Decimal
from enum import IntEnum
from typing import Any

from quorumbook.node.domain.units import LOTS_PER_SHARE, MICRO_USDC_PER_USDC, PRICE_SCALE

_CHOICES: dict[type, dict[str, type[IntEnum]]] = {}


def choices_of(kind: type) -> dict[str, type[IntEnum]]:
    """Return the enumeration of each field that a record prints by name."""
    return _CHOICES.get(kind, {})


def prints[Record: type[tuple[Any, ...]]](**choices: type[IntEnum]) -> Callable[[Record], Record]:
    """Make a named tuple print these fields by the name of their value."""

    def shown(field: str, value: object) -> str:
        names = choices[field].__members__.values() if field in choices else ()
        return next((one.name for one in names if one == value), repr(value))

    def with_names(kind: Record) -> Record:
        def said(self: Any) -> str:  # noqa: ANN401 - a named tuple, whichever
            fields = zip(self._fields, self, strict=True)
            return f"{kind.__name__}({', '.join(f'{name}={shown(name, v)}' for name, v in fields)})"

        kind.__repr__ = said  # type: ignore[method-assign]
        _CHOICES[kind] = choices
        return kind

    return with_names


def member_of[Choice: IntEnum](kind: type[Choice], number: int) -> Choice:
    """Return a value by its number. One that only a newer server knows is called UNKNOWN_N."""
    try:
        return kind(number)
    except ValueError:
        unknown = int.__new__(kind, number)
        unknown._name_, unknown._value_ = f"UNKNOWN_{number}", number
        return unknown


def price_in_usdc(price: int) -> Decimal:
    """Return a price in USDC: 4,000 units are 0.4."""
    return Decimal(price) / PRICE_SCALE


def lots_in_shares(lots: int) -> Decimal:
    """Return a size in shares: 250 lots are 2.5."""
    return Decimal(lots) / LOTS_PER_SHARE


def money_in_usdc(micro_usdc: int) -> Decimal:
    """Return money in USDC: 1,500,000 micro-USDC are 1.5."""
    return Decimal(micro_usdc) / MICRO_USDC_PER_USDC
