"""Recorded order flow: neutral rows, and the reader of the CSV form in which recordings are kept.

Columns, in any order: `t_ms,market,action,ref,side,price,lots`. `market` is the recording's own
name of a runner; `place` is a limit order named `ref`, `reduce` takes `lots` off it (and cancels it
when nothing is left), `take` is immediate or cancel. `side` and `price` are in YES terms: price
units of 0.0001, lots of 0.01 share.
"""

import csv
import gzip
import zlib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.parsing.delimited_text import DelimitedText, DelimitedTextError
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.runtime.parsing.written_numbers import is_shortened, written_whole_number
from quorumbook.config.text_files import TextFileError, decode
from quorumbook.node.domain.units import MAX_LOTS, MAX_PRICE, MIN_PRICE

PLACE: Final = "place"
REDUCE: Final = "reduce"
TAKE: Final = "take"
BUY: Final = "buy"
SELL: Final = "sell"

COLUMNS: Final = ("t_ms", "market", "action", "ref", "side", "price", "lots")
_UNITS: Final = {"t_ms": "milliseconds", "price": "units of 0.0001", "lots": "lots of 0.01 share"}
_MAX_REF: Final = (1 << 63) - 1
_GZIP_MARK: Final = b"\x1f\x8b"
_ZIP_MARK: Final = b"PK\x03\x04"


class FlowRow(NamedTuple):
    """One action of one participant. `market` counts from 0 in order of first appearance.

    A take's `ref` is 0.
    """

    t_ms: int
    market: int
    action: str
    ref: int
    side: str
    price: int
    lots: int


@dataclass(frozen=True, slots=True)
class Flow:
    """A flow and the names of its runners, by the market numbers of the rows."""

    name: str
    runners: tuple[str, ...]
    rows: tuple[FlowRow, ...]


class FlowError(Exception):
    """A recording cannot be read; the message names the file and the line."""

    def __init__(self, source: str, line: int, reason: str) -> None:
        place = f"{source}, line {line}" if line else source
        super().__init__(f"{place}: {reason}")


def read_flow(file: Path) -> Flow:
    """Return the recording in `file`, plain or compressed with gzip, whatever its name is.

    Raises FlowError if the file is missing or a line does not match the columns.
    """
    source = str(file)
    runners: dict[str, int] = {}
    try:
        rows = tuple(_rows(source, DelimitedText(_text(file), COLUMNS), runners))
    except (OSError, EOFError, zlib.error) as error:
        raise FlowError(source, 0, f"cannot be read: {error}") from error
    except TextFileError as error:
        raise FlowError(source, 0, error.reason) from error
    except DelimitedTextError as error:
        raise FlowError(source, error.line, str(error)) from error
    if not rows:
        raise FlowError(source, 1, "holds no rows")
    return Flow(file.name.partition(".")[0] or file.name, tuple(runners), rows)


def _text(file: Path) -> str:
    content = file.read_bytes()
    if content.startswith(_GZIP_MARK):
        content = gzip.decompress(content)
    if content.startswith(_ZIP_MARK):
        raise TextFileError(str(file), "is a workbook or a ZIP archive; save the table as CSV")
    return decode(content, str(file))


def write_flow(file: Path, rows: Iterable[FlowRow]) -> None:
    """Write `rows` as gzipped CSV that `read_flow` reads back."""
    with gzip.open(file, "wt", newline="") as lines:
        writer = csv.writer(lines)
        writer.writerow(COLUMNS)
        for row in rows:
            writer.writerow([row.t_ms, row.market, row.action, row.ref or "", *row[4:]])


def _rows(source: str, table: DelimitedText, runners: dict[str, int]) -> Iterator[FlowRow]:
    thousands = table.thousands
    names: dict[str, str] = {}
    for line, (t_ms, market, action, ref, side, price, lots) in table.rows():
        try:
            if market not in names:
                names[market] = _runner(plain_name(market), thousands)
            row = FlowRow(
                _whole("t_ms", t_ms, thousands),
                runners.setdefault(names[market], len(runners)),
                action.lower(),
                _whole("ref", ref, thousands) if ref else 0,
                side.lower(),
                _whole("price", price, thousands),
                _whole("lots", lots, thousands),
            )
        except ValueError as error:
            raise FlowError(source, line, str(error)) from error
        _check(source, line, row)
        yield row


def _runner(text: str, thousands: str) -> str:
    """Return the name of a runner; one that is a number gets the form that it had."""
    if not text:
        raise ValueError("market is missing")
    if text.isdigit() or not text[0].isdigit():
        return text
    if is_shortened(text):
        raise ValueError(f"market {text!r} has lost digits; show the column as text and save it")
    try:
        return str(written_whole_number(text, thousands))
    except ValueError:
        return text


def _whole(column: str, text: str, thousands: str) -> int:
    try:
        return int(text)
    except ValueError:
        pass  # As a spreadsheet may have written it.
    if not text:
        raise ValueError(f"{column} is missing")
    try:
        return written_whole_number(text, thousands)
    except ValueError as error:
        unit = f", in {_UNITS[column]}" if column in _UNITS else ""
        raise ValueError(f"{column}{unit}: {error}") from error


def _check(source: str, number: int, row: FlowRow) -> None:
    if row.action not in {PLACE, REDUCE, TAKE}:
        raise FlowError(source, number, f"the action {row.action!r} is not place, reduce or take")
    if row.side not in {BUY, SELL}:
        raise FlowError(source, number, f"the side {row.side!r} is not buy or sell")
    if not MIN_PRICE <= row.price <= MAX_PRICE:
        raise FlowError(source, number, f"price {row.price} is not in {MIN_PRICE}..{MAX_PRICE}")
    if not 1 <= row.lots <= MAX_LOTS:
        raise FlowError(source, number, f"{row.lots} lots are not in 1..{MAX_LOTS}")
    if row.action != TAKE and row.ref < 1:
        raise FlowError(source, number, f"a {row.action} needs a ref above 0")
    if row.ref > _MAX_REF:
        raise FlowError(source, number, f"ref {row.ref} is above {_MAX_REF}")
