"""Reads a file of wallets and amounts, and names each row that cannot be right."""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import product
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.delimited_text import (
    DelimitedText,
    DelimitedTextError,
    saved_text,
)
from quorumbook.cluster.runtime.parsing.written_numbers import is_decimal_mark, written_number
from quorumbook.config.text_files import TextFileError
from quorumbook.contracts.addresses import checksummed, parse_address
from quorumbook.node.domain.units import MAX_SUPPLY, MICRO_USDC_PER_USDC

_WALLETS: Final = ("wallet", "address", "wallet_address")
_AMOUNTS: Final = (
    *("amount", "balance", "usdc"),
    *("amount_usdc", "balance_usdc", "amount_(usdc)", "balance_(usdc)"),
)
"""The first name of each list is the column's own. The others count if they are alone."""
_CURRENCY: Final = re.compile(r"^(?:\$|USDC?)\s?|\s?(?:\$|USDC?)$", re.IGNORECASE)
_TWO_READINGS: Final = re.compile(r"([1-9]\d{0,2})([.,])(\d{3})", re.ASCII)
_NUMBER: Final = re.compile(r"\d+(?:\.\d+)?", re.ASCII)
_END_OF_AMOUNT: Final = re.compile(r"\d{1,2}|\d{3}(?:\.\d+)?", re.ASCII)
_THOUSANDS: Final = re.compile(r"\d([.,])\d{3}[.,]\d", re.ASCII)
_ADDRESS: Final = re.compile(r"\b(?:0[xX])?([0-9a-fA-F]{40})\b")
_KEYLESS: Final = 1 << 32
"""Nobody has the key of a lower address, such as 0 or 0xdead."""


class Row(NamedTuple):
    """What a wallet is to get, in micro-USDC."""

    line: int
    owner: bytes
    amount: int


class Problem(NamedTuple):
    """Why a row cannot be taken."""

    line: int
    reason: str


class Balances(NamedTuple):
    """The content of a file."""

    rows: dict[bytes, Row]
    """By owner, without those that have a problem or the amount 0."""
    problems: list[Problem]
    notes: list[str]


def read_balances(file: Path) -> Balances:
    """Return the rows of a file. Raises OSError, and DeploymentError if it has no such table."""
    found = Balances({}, [], [])
    misfits: list[DelimitedTextError] = []
    try:
        text = saved_text(file.read_bytes(), str(file), found.notes)
        table, places = _table(text)
        lines = list(table.whole_rows(misfits))
    except TextFileError as error:
        raise DeploymentError(str(error)) from error
    except DelimitedTextError as error:
        raise DeploymentError(f"{file}, line {error.line}: {error}") from error
    if not lines and not misfits:
        raise DeploymentError(f"{file} has no rows below its headings")
    found.notes.extend(table.notes)
    if unused := [one for place, one in enumerate(table.heading[1]) if one and place not in places]:
        found.notes.append(f"these columns are not used: {', '.join(unused)}")
    found.problems.extend(Problem(one.line, str(one)) for one in misfits)
    found.problems.extend(_shifted(table, lines, places[1]))
    cells = [(line, fields[places[0]], fields[places[1]]) for line, fields in lines]
    found.problems.extend(_unread(text, cells, {one.line for one in misfits}))
    _add_rows(found, cells, _decimal_mark([one[2] for one in cells], table.thousands))
    found.problems.sort()
    return found


def _table(text: str) -> tuple[DelimitedText, list[int]]:
    """Return the table, and the places of its wallets and its amounts."""
    errors = []
    for columns in product(_WALLETS, _AMOUNTS):
        try:
            table = DelimitedText(text, columns)
        except DelimitedTextError as error:
            errors.append(error)
            continue
        line, names = table.heading
        for column, known in zip(columns, (_WALLETS, _AMOUNTS), strict=True):
            if column != known[0] and len(found := [one for one in names if one in known]) > 1:
                reason = f"of the columns {' and '.join(found)}, call only the right one {known[0]}"
                raise DelimitedTextError(line, reason)
        return table, [*map(names.index, columns)]
    raise errors[0]


def _shifted(
    table: DelimitedText, lines: Sequence[tuple[int, list[str]]], place: int
) -> Iterator[Problem]:
    """Find rows in which a separator without quotes, as in 1,000, has moved the later cells."""
    split = _split_amounts(table, lines, place) if table.thousands == "," else {}
    for line, row in lines:
        if line in split:
            yield Problem(
                line,
                f"'{row[place]},{split[line]}' may be one amount; if not, write {row[place]}.0",
            )
        elif line in table.too_wide and len(table.too_wide) < len(lines):
            yield Problem(
                line, "it has more cells than the headings; a separator in one needs quotes"
            )


def _split_amounts(
    table: DelimitedText, lines: Sequence[tuple[int, list[str]]], place: int
) -> dict[int, str]:
    """Return, by line, the cells that may be the end of the whole amount before them."""
    is_unnamed = not any(table.heading[1][place + 1 : place + 2])
    sure, unsure, others = {}, {}, []
    for line, row in lines:
        amount, after = (_CURRENCY.sub("", one) for one in (*row[place : place + 2], "")[:2])
        is_odd = is_unnamed or line in table.too_wide
        if amount.isdecimal() and is_odd and _NUMBER.fullmatch(after):
            sure[line] = after
        elif amount.isdecimal() and _END_OF_AMOUNT.fullmatch(after):
            unsure[line] = after
        elif after:
            others.append(after)
    # A column of nothing but numbers explains those of its own kind: with a point, or without.
    kinds = {"." in one for one in others} if all(map(_NUMBER.fullmatch, others)) else set()
    return sure | {
        line: after
        for line, after in unsure.items()
        if not kinds or ("." in after and True not in kinds)
    }


def _unread(text: str, cells: Sequence[tuple[int, str, str]], named: set[int]) -> Iterator[Problem]:
    """Find wallets above the headings, or in lines that a stray quotation mark has swallowed."""
    rows, wallets = named | {one[0] for one in cells}, {one[1][-40:] for one in cells}
    for line, content in enumerate(text.split("\n"), 1):
        if line not in rows and {*_ADDRESS.findall(content)} - wallets:
            yield Problem(line, "it has an address, but stands above the headings or inside quotes")


def _decimal_mark(amounts: Sequence[str], thousands: str) -> str:
    """Return the mark that separates decimals, if nothing in the file says otherwise; else ""."""
    marks = [one for one in ".," if is_decimal_mark(one, amounts)]
    grouping = {thousands, *(mark for one in amounts for mark in _THOUSANDS.findall(one))}
    return marks[0] if len(marks) == 1 and marks[0] not in grouping else ""


def _add_rows(found: Balances, cells: Sequence[tuple[int, str, str]], decimal_mark: str) -> None:
    first_lines: dict[bytes, int] = {}
    empty = unchecked = 0
    for line, wallet, written in cells:
        reasons, owner, amount = [], b"", 0
        try:
            owner = _owner(wallet)
        except ValueError as error:
            reasons.append(str(error))
        if owner and first_lines.setdefault(owner, line) != line:
            reasons.append(f"{wallet} is also in line {first_lines[owner]}; give it one row")
        try:
            amount = _amount(written, decimal_mark)
        except ValueError as error:
            reasons.append(str(error))
        found.problems.extend(Problem(line, one) for one in reasons)
        if not reasons and amount:
            found.rows[owner] = Row(line, owner, amount)
            unchecked += wallet[-40:] != checksummed(owner)[2:]
        empty += not reasons and not amount
    if empty:
        found.notes.append(f"rows with the amount 0, which get no deposit: {empty:,}")
    if unchecked:
        found.notes.append(f"addresses without a checksum, so no typing error shows: {unchecked:,}")


def _owner(text: str) -> bytes:
    if not text:
        raise ValueError("the wallet is missing")
    owner = parse_address(text)
    if int.from_bytes(owner) < _KEYLESS:
        raise ValueError(f"nobody has the key of {text}")
    return owner


def _amount(text: str, decimal_mark: str) -> int:
    """Return micro-USDC. `decimal_mark` is the one that other amounts of the file clearly have."""
    if not text:
        raise ValueError("the amount is missing")
    digits = _CURRENCY.sub("", text, count=1)
    if unclear := _TWO_READINGS.fullmatch(digits):
        whole, mark, rest = unclear.groups()
        if mark != decimal_mark:
            raise ValueError(
                f"{text!r} can be read in two ways; write {whole}{rest} or {whole}{mark}{rest}0"
            )
        digits += "0"
    number = written_number(digits, "")
    if number < 0:
        raise ValueError(f"{text} is negative")
    if number > Decimal(MAX_SUPPLY) / MICRO_USDC_PER_USDC:
        raise ValueError(f"{text} USDC are more than the exchange can hold")
    numerator, denominator = number.as_integer_ratio()
    amount, remainder = divmod(numerator * MICRO_USDC_PER_USDC, denominator)
    if remainder:
        raise ValueError(f"{text} has more than 6 decimals; round it")
    return amount
