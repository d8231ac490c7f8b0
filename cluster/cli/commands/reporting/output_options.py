"""The options `--json` and `--wide`."""

from collections.abc import Callable
from typing import Any

import click

from quorumbook.cluster.runtime.output.console import WIDE


def json_option[Decorated: Callable[..., Any]](command: Decorated) -> Decorated:
    """Add `--json` as the argument `as_json`, for a command that prints while it runs."""
    option = click.option(
        "--json", "as_json", is_flag=True, help="Print one JSON value instead of text."
    )
    return option(command)


def wide_option[Decorated: Callable[..., Any]](command: Decorated) -> Decorated:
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
    WIDE.set(wanted)
    context.find_root().call_on_close(lambda: WIDE.set(None))
