"""What a command returns, and how it is printed: as text, or with --json as one JSON value."""

import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import wraps
from typing import Any, NamedTuple

import click

from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.runtime.output.console import FAILED, print_json, print_lines, print_table


class Table(NamedTuple):
    """A part of a command's text. Put the most important columns first."""

    columns: Sequence[str]
    rows: Iterable[Sequence[object]]
    title: str = ""


class Result:
    """The result of a command, for programs and for people.

    Iterators are read only when their form is printed, so a long list is built once.
    """

    def __init__(
        self,
        record: Mapping[str, Any] | Iterable[Any],
        *text: str | Table,
        failed: bool = False,
    ) -> None:
        """Print `record` with --json, else the lines and tables of `text`; exit 1 if `failed`."""
        self._record = record
        self.text = text
        self._failed = failed

    def show(self, *, as_json: bool) -> None:
        """Print the result, and end the program with code 1 if it is a failure."""
        if as_json:
            print_json(self._record if isinstance(self._record, Mapping) else list(self._record))
        else:
            for part in self.text:
                if isinstance(part, Table):
                    columns = [one.replace("USDC", currency()) for one in part.columns]
                    print_table(part.title, columns, part.rows)
                else:
                    print_lines(part)
        if self._failed:
            sys.exit(FAILED)


def prints_result(command: Callable[..., Result]) -> Callable[..., None]:
    """Add `--json` to a command that returns a Result, and print what it returns."""

    @wraps(command)
    def run(*arguments: object, as_json: bool, **options: object) -> None:
        command(*arguments, **options).show(as_json=as_json)

    option = click.option(
        "--json", "as_json", is_flag=True, help="Print one JSON value instead of text."
    )
    return option(run)
