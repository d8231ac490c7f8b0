"""Tables in text files: CSV as any program or person saves it.

Columns are found by their names, which may be in any order and letter case, below title lines and
among other columns. Commas, semicolons, tabs or bars separate them.
"""

import csv
import re
from collections.abc import Iterator, Sequence
from io import StringIO
from itertools import islice
from operator import itemgetter
from textwrap import shorten
from typing import Final, NamedTuple

from quorumbook.config.text_files import TextFileError, decode

_WORKBOOKS: Final = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
_NOT_WESTERN: Final = re.compile(
    r"[^\x00-\x7f]{4}|[a-z][\u00c0-\u00de\u0152\u0160\u0178\u017d]|[a-z][\u00a1-\u00b3\u00b5-\u00bf][a-z]"
    r"|[\u00c2\u00c3][^\x00-\x7f]|\u00e2\u20ac|\x00"
)
"""What other code pages and damaged UTF-8 look like when they are read as Windows-1252."""
_DELIMITERS: Final = (",", ";", "\t", "|")
_TITLE_LINES_MAX: Final = 20
_EXCERPT_MAX: Final = 60
_THOUSANDS: Final = {",": ",", ";": "."}
"""Spreadsheets separate columns by semicolons where the comma is the decimal point."""


class DelimitedTextError(ValueError):
    """The table cannot be read; the message gives the reason, and `line` the position."""

    def __init__(self, line: int, reason: str) -> None:
        super().__init__(reason)
        self.line = line


class WorkbookError(TextFileError):
    """A spreadsheet was saved in its own format."""

    def __str__(self) -> str:
        """Return a sentence about the file."""
        return f"{self.source} {self.reason}"


def saved_text(content: bytes, file: str, notes: list[str]) -> str:
    """Return the text of a file that a spreadsheet may have saved. Raises TextFileError."""
    if content.startswith(_WORKBOOKS):
        raise WorkbookError(file, "is a workbook; save the table as CSV")
    try:
        return decode(content, file)
    except TextFileError:
        text = content.decode("cp1252", errors="replace")  # Excel's plain "CSV" on Windows.
        if "\ufffd" in text or _NOT_WESTERN.search(text):
            raise
        notes.append("the file is not UTF-8 and is read as Windows-1252")
        return decode(text.encode(), file)


class _Heading(NamedTuple):
    line: int
    delimiter: str
    names: list[str]
    last_line: int
    """A spreadsheet saves a wrapped heading on several lines."""


class DelimitedText:
    """The rows of a table, with the wanted columns in the wanted order."""

    def __init__(self, text: str, columns: Sequence[str]) -> None:
        """Find the names of `columns` in `text`. Raises DelimitedTextError."""
        self._lines = StringIO(text)
        self._heading = _heading(text, columns)
        self._places = [self._heading.names.index(name) for name in columns]
        self._columns = set(columns)
        above = [self._lines.readline() for _ in range(self._heading.last_line)]
        self.notes = [
            f"line {number} stands above the headings and is not used: {_excerpt(line)}"
            for number, line in enumerate(above[: self._heading.line - 1], start=1)
            if line.replace(self._heading.delimiter, "").strip(' "\n\t')
        ]
        """A sentence for each line that has text and is not a row. `whole_rows` adds to them."""
        self.too_wide: set[int] = set()
        """The lines of the rows in which `whole_rows` has found empty fields beyond the names."""

    @property
    def thousands(self) -> str:
        """Return the separator of thousands in such a file, "" if it is unknown."""
        return _THOUSANDS.get(self._heading.delimiter, "")

    @property
    def heading(self) -> tuple[int, list[str]]:
        """Return the line that names the columns, and all names in it."""
        return self._heading.line, self._heading.names

    def whole_rows(
        self, misfits: list[DelimitedTextError] | None = None
    ) -> Iterator[tuple[int, list[str]]]:
        """Yield the first line and all fields of each row that is not empty or another heading.

        Raises DelimitedTextError for a row that does not fit under the names, unless `misfits` is
        there to collect those.
        """
        _, delimiter, names, above = self._heading
        lines = self._lines.readlines()
        reader = csv.reader(lines, delimiter=delimiter, skipinitialspace=True, strict=True)
        done = 0
        try:
            for fields in reader:
                line = above + done + 1
                try:
                    row = [*map(str.strip, self._completed(fields, least=1))]
                except csv.Error as error:
                    if misfits is None:
                        raise
                    misfits.append(DelimitedTextError(line, str(error)))
                    row = []
                full = [
                    one.count(delimiter) >= len(names) - 1 for one in lines[done : reader.line_num]
                ]
                if full[0] and any(full[1:]):
                    self.notes.append(
                        f"lines {line} to {above + reader.line_num} are read as one row, because "
                        f"a quotation mark in line {line} begins a text"
                    )
                if [*map(_name, row)] == names:
                    self.notes.append(f"line {line} repeats the headings and is not used")
                elif self._columns <= {*map(_name, row)}:
                    raise DelimitedTextError(
                        line, "these headings differ from the first; a file has one table"
                    )
                elif row:
                    if len(fields) > len(names):
                        self.too_wide.add(line)
                    yield line, row
                done = reader.line_num
        except csv.Error as error:
            raise DelimitedTextError(above + done + 1, str(error)) from error

    def rows(self) -> Iterator[tuple[int, list[str]]]:
        """Yield the line and the fields of each row that is not empty, without blanks around them.

        Raises DelimitedTextError for a row that does not fit under the names.
        """
        width = len(self._heading.names)
        chosen = itemgetter(*self._places)
        reader = csv.reader(self._lines, delimiter=self._heading.delimiter, strict=True)
        try:
            for fields in reader:
                row = fields if len(fields) == width and fields[0] else self._completed(fields)
                if row:
                    yield self._heading.last_line + reader.line_num, [*map(str.strip, chosen(row))]
        except csv.Error as error:
            raise DelimitedTextError(
                self._heading.last_line + reader.line_num, str(error)
            ) from error

    def _completed(self, fields: list[str], least: int = 2) -> list[str]:
        """Return a row with a field for each name, none if it is empty; csv.Error if it is none."""
        width = len(self._heading.names)
        filled = [field for field in fields if field.strip()]
        if 0 < len(filled) < least:
            raise csv.Error(
                f"{filled[0]!r} is alone in its row: remove what is no part of the table"
            )
        if any(map(str.strip, fields[width:])):
            raise csv.Error(
                f"{len(fields)} values stand under {width} names; a value that contains "
                f"{self._heading.delimiter!r} needs quotes"
            )
        return (fields + [""] * width)[:width] if filled else []


def _heading(text: str, columns: Sequence[str]) -> _Heading:
    """Return the line that names most of `columns`; an error if it does not name each once."""
    first_lines = list(islice(StringIO(text), 2 * _TITLE_LINES_MAX))
    headings = [
        _heading_at(first_lines, index, delimiter)
        for index in range(min(len(first_lines), _TITLE_LINES_MAX))
        for delimiter in _DELIMITERS
    ]
    found = max(headings, key=lambda one: len(set(columns) & set(one.names)), default=None)
    if found is None or not set(columns) & set(found.names):
        raise DelimitedTextError(1, f"no line names the columns: {','.join(columns)}")
    for name in columns:
        if found.names.count(name) != 1:
            many = "is there twice" if name in found.names else "is missing"
            raise DelimitedTextError(found.line, f"the column {name} {many}")
    return found


def _heading_at(lines: list[str], index: int, delimiter: str) -> _Heading:
    reader = csv.reader(lines[index:], delimiter=delimiter, skipinitialspace=True)
    try:
        names = [*map(_name, next(reader, []))]
    except csv.Error:
        names = []
    return _Heading(index + 1, delimiter, names, index + reader.line_num)


def _excerpt(line: str) -> str:
    return repr(shorten(line.strip(",;|\t\n"), _EXCERPT_MAX, placeholder="..."))


def _name(field: str) -> str:
    """Return a heading in lower case, with underscores for blanks and hyphens."""
    return "_".join(re.split(r"(?:[\s_]|-(?!\d))+", field.strip().casefold()))
