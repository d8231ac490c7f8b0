"""Values as text for spreadsheets, which guess what a cell is.

A text that begins like a formula would become one, and a number of more than 15 digits would lose
its last ones. Both are written so that they stay text.
"""

from typing import Any, Final

from quorumbook.client.history.records import PastOrder
from quorumbook.cluster.runtime.output.history_codes import code_name, codes_of
from quorumbook.cluster.runtime.output.times import at_text

DIGITS_MOST: Final = 15
_FORMULA_STARTS: Final = frozenset("=+-@|%\t\r\n\uff1d\uff0b\uff0d\uff20")
"""In ASCII, and as wide characters."""
_DECIMALS: Final = {"price": 4, "lots": 2, "leaves": 2, "filled": 2, "yes": 2, "no": 2}
_USDC: Final = frozenset({"fee", "amount", "cash", "value", "yes_cost", "no_cost", "profit"})
_IDS: Final = frozenset(
    {"order_id", "client_order_id", "fill_id", "maker_order_id", "taker_order_id"}
)


def safe_text(text: str) -> str:
    """Return a text that no spreadsheet takes for a formula: an apostrophe comes before it."""
    start = text.lstrip(" \N{NO-BREAK SPACE}")[:1]
    return f"'{text}" if start in _FORMULA_STARTS and start else text


def head(record: type[Any]) -> list[str]:
    """Return the names of the columns, with their units."""
    return [_head(name) for name in record._fields]


def _head(name: str) -> str:
    if name.endswith("_ns"):
        return f"{name.removesuffix('_ns').replace('stamp', 'time')}_utc"
    if name in {"lots", "leaves", "filled", "yes", "no"}:
        return f"{name.replace('lots', 'size')}_shares"
    return f"{name}_usdc" if name in _USDC else name


def cells(record: Any, *, decimal_comma: bool) -> list[str]:  # noqa: ANN401 - any NamedTuple of the history
    """Return a record as cells."""
    kind = type(record)
    found = [_cell(kind, name, value) for name, value in zip(kind._fields, record, strict=True)]
    if decimal_comma:
        return [
            cell.replace(".", ",") if _is_decimal(name) else cell
            for name, cell in zip(kind._fields, found, strict=True)
        ]
    return found


def _is_decimal(name: str) -> bool:
    return name in _DECIMALS or name in _USDC


def _cell(record: type[Any], name: str, value: Any) -> str:  # noqa: ANN401
    if isinstance(value, str):
        return safe_text(value)
    if name.endswith("_ns"):
        return at_text(value)[:19].replace("T", " ")  # Spreadsheets know this form of a time.
    if record is PastOrder and name == "price" and not value:
        return ""  # The limit is not known. Zero would say that the order has paid too much.
    codes = codes_of(record, name)
    if codes is not None:
        return code_name(codes, value) or ""
    if name in _DECIMALS:
        return decimal(value, _DECIMALS[name])
    if name in _USDC:
        return decimal(value, 6)
    if name in _IDS and value >= 10**DIGITS_MOST:
        return f"#{value}"
    return str(value)


def decimal(value: int, places: int) -> str:
    """Return an integer number of small units as a decimal number."""
    whole, part = divmod(abs(value), 10**places)
    return f"{'-' if value < 0 else ''}{whole}.{part:0{places}d}"
