"""Reads numbers as people and spreadsheets write them: with separated thousands, for example."""

import re
from collections.abc import Callable, Iterable
from decimal import Decimal
from typing import Final

_GAP: Final = re.compile(r"(?<=\d)[ '\u2019\u00a0\u2009\u202f](?=\d{3}(?!\d))")
"""Separators between groups of three digits; none of them is ever a decimal point."""
_GROUPED: Final = {
    (",", "."): re.compile(r"[+-]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d*)?", re.ASCII),
    (".", ","): re.compile(r"[+-]?[1-9]\d{0,2}(?:\.\d{3})+(?:,\d*)?", re.ASCII),
}
"""Keys are the separator of thousands and the decimal separator."""
_ONE_GROUP: Final = re.compile(r"[+-]?[1-9]\d{0,2}([.,])\d{3}", re.ASCII)
_PLAIN: Final = re.compile(r"[+-]?(?:\d+[.,]?\d*|[.,]\d+)(?:[eE][+]?\d+)?", re.ASCII)
_SHORTENED: Final = re.compile(r"[+-]?\d[.,]?(\d*)[eE][+]?(\d+)", re.ASCII)


def written_number(text: str, thousands: str) -> Decimal:
    """Return the number that `text` stands for.

    `thousands` is the separator of thousands in the source of `text`: a comma, a point, or "" if
    that is not known. Raises ValueError if `text` is not a number, if digits are missing, or if it
    can be read in two ways: 1.234 can, unless the point is known to separate thousands.
    """
    digits = _GAP.sub("", text.strip())
    one_group = _ONE_GROUP.fullmatch(digits)
    if one_group and one_group[1] != thousands:
        raise ValueError(f"{text!r} can be read in two ways; write it without {one_group[1]!r}")
    if is_shortened(digits):
        raise ValueError(f"{text!r} has lost digits; show the column as whole numbers and save it")
    for (mark, point), pattern in _GROUPED.items():
        if pattern.fullmatch(digits):
            return Decimal(digits.replace(mark, "").replace(point, "."))
    if not _PLAIN.fullmatch(digits):
        raise ValueError(f"{text!r} is not a number")
    return Decimal(digits.replace(",", "."))


def written_whole_number(text: str, thousands: str) -> int:
    """Return the whole number that `text` stands for.

    Raises ValueError as `written_number` does.
    """
    number = written_number(text, thousands)
    if number != int(number):
        raise ValueError(f"{text!r} is not a whole number")
    return int(number)


def is_decimal_mark(mark: str, texts: Iterable[str]) -> bool:
    """Return whether one of `texts` has `mark` where it cannot separate thousands, as in 0.4."""
    escaped = re.escape(mark)
    decimal = re.compile(rf"(?<!\d)0{escaped}\d|\d{escaped}(?!\d{{3}}(?!\d))\d")
    return bool(mark) and any(map(decimal.search, texts))


def is_shortened(text: str) -> bool:
    """Return whether a spreadsheet may have removed digits, as in 1.6E+12."""
    found = _SHORTENED.fullmatch(text)
    return found is not None and len(found[1]) < int(found[2])


def whole_number(least: int, most: int) -> Callable[[object], int]:
    """Return what reads a whole number in a range, and raises ValueError for all else."""

    def read(value: object) -> int:
        if isinstance(value, str) and value.strip().isdecimal():
            value = int(value)
        if isinstance(value, bool) or not isinstance(value, int) or not least <= value <= most:
            raise ValueError(f"write a whole number from {least} to {most}")
        return value

    return read
