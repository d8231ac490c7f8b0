"""Prints text, tables and JSON.

Commands print a table or a sentence for people, one JSON value with --json, and end with code 1 on
errors. All output goes through this module, because it may contain text that other people wrote:
`print_lines` and `print_table` escape control characters. `print_json` keeps the text exactly.
"""

import codecs
import os
import signal
import sys
from collections.abc import Iterable, Mapping, Sequence
from contextvars import ContextVar
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.runtime.output import failure
from quorumbook.cluster.runtime.output.visible_text import visible, visible_json

CURRENCY_FILE: Final = "currency"
"""In a cluster's folder. It names the play money."""
FAILED: Final = failure.FAILED
BROKEN_PIPE: Final = 128 + signal.SIGPIPE
WIDE: Final = ContextVar[bool | None]("wide", default=None)
"""Whether the command was given `--wide`; None if it has no such option."""


def print_lines(*lines: str, err: bool = False) -> None:
    """Print lines of text. Control characters, line breaks included, are printed as escapes."""
    _write("\n".join(map(visible, lines)), err=err)


def print_json(content: Mapping[str, Any] | Sequence[Any]) -> None:
    """Print one JSON value on one line, with a text form of each number that jq may round."""
    from quorumbook.client.wide_numbers import with_text_forms  # Loads the client, which is slow.
    from quorumbook.config.json_text import encode_json

    _write(visible_json(encode_json(with_text_forms(content))))


def print_table(title: str, columns: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Print a table with numbers aligned right. Put the most important columns first.

    In a terminal, long text is folded. If that is not enough, commands with `--wide` leave out
    the last columns. Files and pipes get all columns, and one line for each row.
    """
    from quorumbook.cluster.runtime.output.tables import laid_out, output_width

    wide = WIDE.get()
    cells = [[_cell(value) for value in row] for row in rows]
    table = laid_out(columns, cells, None if wide else output_width(), complete=wide is None)
    if title:
        print_lines(title)
    _write("\n".join(table.lines))
    if table.left_out:
        print_lines(f"--wide also shows: {'; '.join(table.left_out)}", err=True)


def _cell(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return visible(str(value))


def _write(text: str | bytes, *, err: bool = False) -> None:
    """Write a line; end quietly if the reader has closed the pipe, as in `| head -1`."""
    stream = sys.stderr if err else sys.stdout
    if not stream:  # The program was started without it.
        return
    try:
        if isinstance(text, str) and codecs.lookup(stream.encoding or "utf-8").name == "ascii":
            text = text.encode(errors="replace")  # ASCII nearly always means a locale is missing.
        if isinstance(text, str):
            stream.write(f"{text}\n")
        else:
            stream.flush()
            stream.buffer.write(text + b"\n")
        stream.flush()
    except BrokenPipeError:
        # Redirect what is still buffered, or Python reports the closed pipe when it exits.
        nowhere = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nowhere, 2 if err else 1)
        sys.exit(BROKEN_PIPE)


def shares(lots: int) -> str:
    """Return lots as shares with two decimals."""
    return f"{lots // 100:,}.{lots % 100:02d}"


def currency_in(folder: Path) -> str:
    """Return the name of the money of the cluster in a folder."""
    try:
        return (folder / CURRENCY_FILE).read_text(encoding="utf-8").strip()
    except OSError, ValueError:
        return "USDC"


def usdc(micro: int) -> str:
    """Return micro-USDC as USDC with six decimals."""
    sign = "-" if micro < 0 else ""
    return f"{sign}{abs(micro) // 1_000_000:,}.{abs(micro) % 1_000_000:06d}"


def ether(wei: int) -> str:
    """Return wei as ETH with six decimals."""
    return usdc((wei + 10**12 // 2) // 10**12)


def price(units: int) -> str:
    """Return price units as a probability with four decimals."""
    return f"{units // 10_000}.{units % 10_000:04d}"
