"""Options and functions with which commands print.

Commands print a table or a sentence for people, one JSON value with --json, and end with code 1 on
errors. All output goes through this module, because it may contain text that other people wrote:
`print_lines` and `print_table` escape control characters. `print_json` keeps the text exactly.
"""

import os
import signal
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final, TypeVar

import click
import orjson

from quorumbook.cluster.output import failure
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.output.visible_text import visible, visible_json
from quorumbook.config import ConfigError

_Decorated = TypeVar("_Decorated", bound=Callable[..., Any])

DEFAULT_DATA: Final = Path(".quorumbook")
FAILED: Final = failure.FAILED
BROKEN_PIPE: Final = 128 + signal.SIGPIPE
_WIDE: Final = "quorumbook.wide"


def data_option(command: _Decorated) -> _Decorated:
    """Add `--data DIR`, the cluster's folder, as the argument `data`.

    It is read before the other options, some of which look up names in it.
    """
    option = click.option(
        "--data",
        is_eager=True,
        type=click.Path(file_okay=False, path_type=Path),
        default=DEFAULT_DATA,
        show_default=True,
        envvar="QUORUMBOOK_DATA",
        help="The cluster's folder.",
    )
    return option(command)


def json_option(command: _Decorated) -> _Decorated:
    """Add `--json` as the argument `as_json`, for a command that prints while it runs."""
    option = click.option(
        "--json", "as_json", is_flag=True, help="Print one JSON value instead of text."
    )
    return option(command)


def wide_option(command: _Decorated) -> _Decorated:
    """Add `--wide`. Without it, tables leave out the columns that do not fit."""
    option = click.option(
        "--wide",
        is_flag=True,
        expose_value=False,
        callback=_note_wide,
        help="Show all columns, even if lines get long.",
    )
    return option(command)


def _note_wide(context: click.Context, _: click.Parameter, wanted: bool) -> None:  # noqa: FBT001 - click's signature
    context.meta[_WIDE] = wanted


def print_lines(*lines: str, err: bool = False) -> None:
    """Print lines of text. Control characters, line breaks included, are printed as escapes."""
    _write("\n".join(map(visible, lines)), err=err)


def print_json(content: Mapping[str, Any] | Sequence[Any]) -> None:
    """Print one JSON value on one line, with a text form of each number that jq may round."""
    from quorumbook.client.wide_numbers import with_text_forms  # Loads the client, which is slow.

    _write(visible_json(orjson.dumps(with_text_forms(content), option=orjson.OPT_NON_STR_KEYS)))


def print_table(title: str, columns: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Print a table with numbers aligned right. Put the most important columns first.

    In a terminal, long text is folded. If that is not enough, commands with `wide_option` leave out
    the last columns. Files and pipes get all columns, and one line for each row.
    """
    from quorumbook.cluster.output.tables import laid_out, output_width

    context = click.get_current_context(silent=True)
    wide = context.meta.get(_WIDE) if context is not None else None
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
    try:
        click.echo(text, err=err)
    except BrokenPipeError:
        # Redirect what is still buffered, or Python reports the closed pipe when it exits.
        nowhere = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nowhere, 2 if err else 1)
        sys.exit(BROKEN_PIPE)


@contextmanager
def failures_explained(*kinds: type[Exception]) -> Iterator[None]:
    """End the program with code 1 and one sentence for a known error, or for one of `kinds`."""
    explained: tuple[type[Exception], ...] = (DeploymentError, ConfigError, OSError, *kinds)
    try:
        yield
    except explained as error:
        raise click.ClickException(failure.reason_of(error)) from error


def shares(lots: int) -> str:
    """Return lots as shares with two decimals."""
    return f"{lots // 100:,}.{lots % 100:02d}"


def usdc(micro: int) -> str:
    """Return micro-USDC as USDC with six decimals."""
    sign = "-" if micro < 0 else ""
    return f"{sign}{abs(micro) // 1_000_000:,}.{abs(micro) % 1_000_000:06d}"


def price(units: int) -> str:
    """Return price units as a probability with four decimals."""
    return f"{units // 10_000}.{units % 10_000:04d}"
