"""Exact decimal text for prices, shares and money, and integers inside."""

from typing import Annotated, Final

from msgspec import Meta

from quorumbook.node.domain.units import PRICE_SCALE

_PATTERN: Final = r"^[0-9]{1,13}(\.[0-9]{1,6})?$"
Amount = Annotated[
    str, Meta(pattern=_PATTERN, description="An exact decimal number", examples=["100", "412.8"])
]
Price = Annotated[
    str,
    Meta(pattern=_PATTERN, description="USDC for a share, between 0 and 1", examples=["0.62"]),
]
PRICE_PLACES: Final = 4
SHARES_PLACES: Final = 2
MONEY_PLACES: Final = 6


class AmountError(ValueError):
    """The text is no number of the unit."""


def read_amount(text: str, places: int) -> int:
    """Return a decimal number in units of 10^-places. Raises AmountError; nothing is rounded."""
    whole, _, fraction = text.partition(".")
    fraction = fraction.rstrip("0")
    if not (text.isascii() and whole.isdigit() and (not fraction or fraction.isdigit())):
        raise AmountError(f"{text!r} is not a decimal number such as 12.5")
    if len(fraction) > places:
        raise AmountError(f"{text} has more than {places} decimals")
    return int(whole + fraction.ljust(places, "0"))


def write_amount(units: int, places: int) -> str:
    """Return units of 10^-places as the shortest decimal number that is exact."""
    sign, units = ("-", -units) if units < 0 else ("", units)
    whole, rest = divmod(units, 10**places)
    if not rest:
        return f"{sign}{whole}"
    return f"{sign}{whole}.{rest:0{places}d}".rstrip("0")


def price_text(units: int) -> str:
    """Return a price."""
    return _PRICES[units] if 0 <= units <= PRICE_SCALE else write_amount(units, PRICE_PLACES)


def optional_price(units: int) -> str | None:
    """Return a price; None for 0, which means that there is none."""
    return price_text(units) if units else None


def shares_text(lots: int) -> str:
    """Return a number of shares."""
    return write_amount(lots, SHARES_PLACES)


def money_text(micro: int) -> str:
    """Return an amount of USDC."""
    return write_amount(micro, MONEY_PLACES)


_PRICES: Final = [write_amount(units, PRICE_PLACES) for units in range(PRICE_SCALE + 1)]
"""There are few, and each is written many times a second."""
