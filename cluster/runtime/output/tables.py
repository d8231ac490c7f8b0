"""Tables for people, as wide as the terminal, with the most important columns first."""

import shutil
import sys
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import Final, NamedTuple

from rich.cells import cell_len, chop_cells

_GAP: Final = "  "
_USUAL_WIDTH: Final = 80
_FOLDED_WIDTH: Final = 24
"""Columns narrower than this are not folded."""


class _Column(NamedTuple):
    cells: list[str]
    """The column's name, followed by one cell for each row."""
    width: int
    is_figure: bool

    @property
    def least_width(self) -> int:
        if self.is_figure:
            return self.width
        return max(_size(self.cells[0]), min(self.width, _FOLDED_WIDTH))


class Table(NamedTuple):
    """The lines of a table, and the names of the columns that did not fit."""

    lines: list[str]
    left_out: list[str]


def output_width() -> int | None:
    """Return how many characters fit on a line of the output; None for files and pipes."""
    usual = _USUAL_WIDTH if sys.stdout.isatty() else 0
    return shutil.get_terminal_size((usual, 0)).columns or None


def laid_out(
    names: Sequence[str], rows: Sequence[Sequence[str]], width: int | None, *, complete: bool
) -> Table:
    """Return a table in lines of `width`: numbers are aligned right, long text is folded.

    Unless the table must be `complete`, columns that do not fit are left out, starting from the
    right.
    """
    columns = [_column(name, [row[at] for row in rows]) for at, name in enumerate(names)]
    shown = columns if complete or width is None else columns[: _fitting(columns, width)]
    widest = [column.width for column in shown]
    if width is not None:
        shown = _narrowed(shown, width)
    is_folded = [column.width for column in shown] != widest
    lines = _folded_lines(shown) if is_folded else _whole_lines(shown)
    rule = _GAP.join("-" * column.width for column in shown)
    return Table([next(lines), rule, *lines], list(names[len(shown) :]))


def _column(name: str, cells: list[str]) -> _Column:
    width = max(map(_size, (name, *cells)))
    return _Column([name, *cells], width, bool(cells) and all(map(_is_figure, cells)))


def _is_figure(cell: str) -> bool:
    return cell == "-" or cell.translate(_FIGURE_MARKS).isdigit()


_FIGURE_MARKS: Final = dict.fromkeys(map(ord, ",.-%/ "))


def _fitting(columns: Sequence[_Column], width: int) -> int:
    """Return how many columns fit; at least one."""
    used = -len(_GAP)
    for number, column in enumerate(columns):
        used += len(_GAP) + column.least_width
        if used > width:
            return max(number, 1)
    return len(columns)


def _narrowed(columns: Sequence[_Column], width: int) -> list[_Column]:
    """Give text columns the remaining width, starting with the first one."""
    spare = width - sum(one.least_width for one in columns) - len(_GAP) * (len(columns) - 1)
    narrowed = []
    for column in columns:
        more = min(max(spare, 0), column.width - column.least_width)
        spare -= more
        narrowed.append(column._replace(width=column.least_width + more))
    return narrowed


def _whole_lines(columns: Sequence[_Column]) -> Iterator[str]:
    """Yield a line for each row.

    A table may have 100,000 rows, so whole columns are padded at once.
    """
    padded = []
    for column in columns:
        if "".join(column.cells).isascii():
            align = str.rjust if column.is_figure else str.ljust
            padded.append([align(cell, column.width) for cell in column.cells])
        else:
            padded.append([_padded(cell, column) for cell in column.cells])
    for row in zip(*padded, strict=True):
        yield _GAP.join(row).rstrip()


def _folded_lines(columns: Sequence[_Column]) -> Iterator[str]:
    """Yield one line for each row, or more if a cell is folded."""
    for row in zip(*(column.cells for column in columns), strict=True):
        folded = [_folded(cell, column.width) for cell, column in zip(row, columns, strict=True)]
        for pieces in zip_longest(*folded, fillvalue=""):
            yield _GAP.join(map(_padded, pieces, columns)).rstrip()


def _padded(text: str, column: _Column) -> str:
    space = " " * (column.width - _size(text))
    return space + text if column.is_figure else text + space


def _size(text: str) -> int:
    """Return how many places `text` takes in a terminal, where some characters take two."""
    return len(text) if text.isascii() else cell_len(text)


def _folded(text: str, width: int) -> list[str]:
    """Return `text` in pieces of at most `width`, cut between words where that is possible."""
    if _size(text) <= width:
        return [text]
    pieces = [""]
    for word in text.split(" "):
        longer = f"{pieces[-1]} {word}" if pieces[-1] else word
        if _size(longer) <= width:
            pieces[-1] = longer
        else:
            pieces[-1:] = [*filter(None, pieces[-1:]), *(chop_cells(word, width) or [""])]
    return pieces
