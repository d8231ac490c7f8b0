"""Tables for people, as wide as the terminal, with the most important columns first."""

import shutil
import sys
from collections.abc import Sequence
from typing import Final, NamedTuple

import tabulate
from wcwidth import wcswidth, wrap

tabulate.MIN_PADDING = 0  # Otherwise each column is two places wider than its name.

_GAP: Final = 2
"""The spaces that tabulate puts between two columns."""
_USUAL_WIDTH: Final = 80
_FOLDED_WIDTH: Final = 24
"""Columns narrower than this are not folded."""


class _Column(NamedTuple):
    name: str
    cells: list[str]
    width: int
    is_figure: bool

    @property
    def least_width(self) -> int:
        if self.is_figure:
            return self.width
        return max(wcswidth(self.name), min(self.width, _FOLDED_WIDTH))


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
    if width is not None:
        shown = _fitted(shown, width)
    text = tabulate.tabulate(
        zip(*(column.cells for column in shown), strict=True),
        names[: len(shown)],
        colalign=["right" if column.is_figure else "left" for column in shown],
        disable_numparse=True,
        preserve_whitespace=True,
    )
    return Table(text.split("\n"), list(names[len(shown) :]))


def _column(name: str, cells: list[str]) -> _Column:
    width = max(map(wcswidth, (name, *cells)))
    return _Column(name, cells, width, bool(cells) and all(map(_is_figure, cells)))


def _is_figure(cell: str) -> bool:
    return cell == "-" or cell.translate(_FIGURE_MARKS).isdigit()


_FIGURE_MARKS: Final = dict.fromkeys(map(ord, ",.-%/ "))


def _fitting(columns: Sequence[_Column], width: int) -> int:
    """Return how many columns fit; at least one."""
    used = -_GAP
    for number, column in enumerate(columns):
        used += _GAP + column.least_width
        if used > width:
            return max(number, 1)
    return len(columns)


def _fitted(columns: Sequence[_Column], width: int) -> list[_Column]:
    """Give text columns the remaining width, starting with the first one, and fold their cells."""
    spare = width - sum(column.least_width for column in columns) - _GAP * (len(columns) - 1)
    fitted = []
    for column in columns:
        more = min(max(spare, 0), column.width - column.least_width)
        spare -= more
        room = column.least_width + more
        fitted.append(column._replace(cells=[_folded(cell, room) for cell in column.cells]))
    return fitted


def _folded(text: str, width: int) -> str:
    """Return `text` in lines of at most `width`.

    tabulate's own `maxcolwidths` converts cells: it prints "False" as "True", and fails on "1,000".
    """
    if wcswidth(text) <= width:
        return text
    return "\n".join(wrap(text, width, break_on_hyphens=False))
