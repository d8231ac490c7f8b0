"""Reads the values of single cells. Each function raises ValueError with the reason.

`unit` is what the column's heading names. It counts for each number that has none of its own.
"""

import re
from decimal import Decimal
from typing import Final

from quorumbook.cluster.runtime.parsing.ambiguity import AmbiguousError
from quorumbook.cluster.runtime.parsing.written_durations import written_duration
from quorumbook.cluster.runtime.parsing.written_numbers import written_number
from quorumbook.node.domain.records import MOST_ATTESTATIONS
from quorumbook.node.domain.units import (
    BPS_SCALE,
    LOTS_PER_SHARE,
    MAX_LOTS,
    MAX_SUPPLY,
    MICRO_USDC_PER_USDC,
    NANOSECONDS_PER_SECOND,
    PRICE_SCALE,
)

_YES: Final = {"yes", "y", "true", "t", "1", "x", "\u2713", "ja", "wahr", "oui", "vrai", "s\u00ed"}
_NO: Final = {"no", "n", "false", "f", "0", "nein", "falsch", "non", "faux", "falso"}
_TIES: Final = {"yes": PRICE_SCALE, "no": 0, "half": PRICE_SCALE // 2}
UNITS: Final = {
    **dict.fromkeys(("%", "percent", "per_cent", "pct", "percentage"), "%"),
    **dict.fromkeys(("\u00a2", "c", "cent", "cents"), "cents"),
    **dict.fromkeys(("bp", "bps", "basis_points"), "bps"),
    **dict.fromkeys(("$", "us$", "usd", "usdc", "dollars"), "USDC"),
}
"""The units of numbers, by their spellings."""
_PARTS: Final = {"": 1, "USDC": 1, "%": 100, "cents": 100, "bps": BPS_SCALE}
_QUANTITY: Final = re.compile(r"(?:(us\$|usdc?|\$)\s*)?(.*?\d[.,]?)\s*(\D*)", re.DOTALL)
_OF_PRICES: Final = ("%", "cents", "bps", "USDC")
_SMALL: Final = re.compile(r"\d(?:[.,]\d+)?[eE]-\d\d?", re.ASCII)
DELAY_UNITS: Final = {
    **dict.fromkeys(("ms", "msec", "millisecond", "milliseconds"), 1_000_000),
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), NANOSECONDS_PER_SECOND),
}
_DELAY: Final = re.compile(r"([\d.,]{1,12})\s*([a-z]+)", re.ASCII)
_DELAY_SECONDS_MAX: Final = 10
_CHALLENGE_DAYS_MAX: Final = 30
_FRACTION_MAX: Final = Decimal("0.1")
"""A fee of 0.5 is more likely half a percent than half of the trade."""
_NOISE: Final = Decimal("1e-9")
"""Spreadsheets write results of formulas like 0.30000000000000004."""


def read_flag(text: str) -> bool:
    """Return yes or no."""
    if text.casefold() not in _YES | _NO:
        raise ValueError(f"{text!r} is neither yes nor no")
    return text.casefold() in _YES


def read_tie(text: str) -> int:
    """Return what YES pays in a tie."""
    if text.casefold() not in _TIES:
        raise ValueError(f"{text!r} is not yes, no or half")
    return _TIES[text.casefold()]


def read_number(text: str, thousands: str) -> Decimal:
    """Return a number, which may have a dollar sign."""
    return _quantity(text, ("USDC",), "", thousands)[0]


def read_money(text: str, thousands: str, unit: str = "") -> int:
    """Return an amount in micro-USDC."""
    amount, _ = _quantity(text, ("USDC", "cents"), unit, thousands)
    micro = _whole(amount * MICRO_USDC_PER_USDC, text, "0.000001")
    if not 0 <= micro <= MAX_SUPPLY:
        raise ValueError(f"{text!r} is not in 0..{MAX_SUPPLY // MICRO_USDC_PER_USDC:,} USDC")
    return micro


def read_shares(text: str, thousands: str) -> int:
    """Return a number of shares in lots."""
    digits = text.casefold().removesuffix("shares").removesuffix("share").strip()
    lots = _whole(written_number(digits, thousands) * LOTS_PER_SHARE, text, "0.01")
    if not 0 <= lots <= MAX_LOTS:
        raise ValueError(f"{text!r} is not in 0..{MAX_LOTS // LOTS_PER_SHARE:,} shares")
    return lots


def read_price(text: str, unit: str = "") -> int:
    """Return a starting price. A spreadsheet's 1/3 is rounded."""
    units = round(_quantity(text, _OF_PRICES, unit)[0] * PRICE_SCALE)
    if not 0 < units < PRICE_SCALE:
        raise ValueError(f"{text!r} is not between 0 and 1; prices are like 0.4 or 40%")
    return units


def read_tick(text: str, unit: str = "") -> int:
    """Return a tick. As at the command line, a whole number alone counts units of 0.0001."""
    number, named = _quantity(text, _OF_PRICES, unit)
    units = _whole(number if number >= 1 and not named else number * PRICE_SCALE, text, "0.0001")
    if units <= 0 or PRICE_SCALE // 2 % units:
        raise ValueError(f"{text!r} does not divide 0.5; ticks are like 0.01 or 0.001")
    return units


def read_fees(text: str, unit: str = "") -> tuple[int, int]:
    """Return the taker's fee, and after a slash the maker's, in basis points."""
    taker, _, maker = text.partition("/")
    fees = [_quantity(one.strip(), ("%", "bps"), unit) for one in (taker, maker or "0")]
    found = _fee(*fees[0], text), _fee(*fees[1], text)
    if {named for number, named in fees if number} == {"", "%"}:
        reason = f"{text!r} can be read in two ways; give each fee its unit: 2% / 0.5%"
        raise AmbiguousError(reason, found)
    return found


def read_span(text: str, unit: str = "", most_days: int | None = None) -> int:
    """Return a duration of whole seconds. `most_days` is as for `written_duration`."""
    span_ns = written_duration(text + unit if text[-1:].isdigit() else text, most_days=most_days)
    if span_ns % NANOSECONDS_PER_SECOND:
        raise ValueError(f"{text!r} is not a whole number of seconds")
    return span_ns


def read_challenge(text: str, unit: str = "") -> int:
    """Return a challenge window."""
    span_ns = read_span(text, unit, _CHALLENGE_DAYS_MAX)
    if span_ns > _CHALLENGE_DAYS_MAX * 86_400 * NANOSECONDS_PER_SECOND:
        raise ValueError(f"{text!r} is longer than {_CHALLENGE_DAYS_MAX} days")
    return span_ns


def read_taker_delay(text: str, unit: str = "") -> int:
    """Return a delay such as 250ms or 1.25s."""
    found = _DELAY.fullmatch((text + unit if text[-1:].isdigit() else text).casefold())
    if text.casefold() in {"0", "off", "none"}:
        return 0
    if found is None or found[2] not in DELAY_UNITS:
        raise ValueError(f"{text!r} is not a delay like 250ms or 1.25s")
    delay_ns = int(written_number(found[1], "") * DELAY_UNITS[found[2]])
    if delay_ns > _DELAY_SECONDS_MAX * NANOSECONDS_PER_SECOND:
        raise ValueError(f"{text!r} is longer than {_DELAY_SECONDS_MAX} seconds")
    return delay_ns


def read_quorum(text: str) -> int:
    """Return a number of resolvers."""
    count = _whole(written_number(text, ""), text, "1")
    if not 1 <= count <= MOST_ATTESTATIONS:
        raise ValueError(f"{text!r} is not in 1..{MOST_ATTESTATIONS}")
    return count


def _fee(number: Decimal, unit: str, text: str) -> int:
    if unit or number <= _FRACTION_MAX:
        number *= BPS_SCALE
    elif number != int(number):
        raise ValueError(f"{text!r} can be read in two ways; write it like 0.5% or 50 bps")
    bps = _whole(number, text, "0.01%")
    if not 0 <= bps <= BPS_SCALE:
        raise ValueError(f"{text!r} is not in 0..100%")
    return bps


def _quantity(
    text: str, allowed: tuple[str, ...], usual: str, thousands: str = ""
) -> tuple[Decimal, str]:
    """Return a number with its unit applied, so 0.4 for 40%, and that unit."""
    found = _QUANTITY.fullmatch(text.strip().casefold())
    if found is None:
        raise ValueError(f"{text!r} is not a number")
    spelled = [one.replace(" ", "_") for one in (found[1], found[3]) if one] or [usual]
    units = {UNITS.get(one, one) for one in spelled}
    unit = units.pop()
    if units or unit not in {"", *allowed}:
        raise ValueError(f"{text!r} is not a number, alone or in {' or '.join(allowed)}")
    digits = found[2]
    if _SMALL.fullmatch(digits):
        return Decimal(digits.replace(",", ".")) / _PARTS[unit], unit
    return written_number(digits, thousands) / _PARTS[unit], unit


def _whole(number: Decimal, text: str, step: str) -> int:
    if abs(number - round(number)) > _NOISE:
        raise ValueError(f"{text!r} is not a multiple of {step}")
    return round(number)
