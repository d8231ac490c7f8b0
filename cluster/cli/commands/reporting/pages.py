"""Options that print long lists one page at a time."""

import sys
from collections.abc import Callable, Sequence
from functools import wraps
from typing import Final

import click

from quorumbook.cluster.runtime.output.console import print_lines

_USUAL_LIMIT: Final = 100


class Page:
    """A part of a list: at most `limit` items with numbers above `after`.

    A limit of 0 means all.
    """

    def __init__(self, after: int, limit: int) -> None:
        """Show at most `limit` items."""
        self._after = after
        self._limit = limit
        self.rest = ""
        """How to see the items that were left out; "" if there are none."""

    def of[Item](self, items: Sequence[Item], number: Callable[[Item], int]) -> Sequence[Item]:
        """Return this part of `items`, which are in ascending order of `number`."""
        behind = [item for item in items if number(item) > self._after] if self._after else items
        if not self._limit or len(behind) <= self._limit:
            return behind
        last = number(behind[self._limit - 1])
        self.rest = (
            f"{self._limit:,} of {len(items):,} are shown; --after {last} shows the next, "
            "--limit 0 shows all"
        )
        return behind[: self._limit]


def page_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add `--after` and `--limit`; the command gets them as `page`."""

    @wraps(command)
    def run(*, after: int, limit: int | None, as_json: bool, **rest: object) -> None:
        if limit is None:
            limit = 0 if as_json or not sys.stdout.isatty() else _USUAL_LIMIT
        page = Page(after, limit)
        command(page=page, as_json=as_json, **rest)
        if page.rest and not as_json:
            print_lines(page.rest, err=True)

    after = click.option(
        "--after",
        type=click.IntRange(0),
        default=0,
        help="Show only items with a higher number than this.",
    )
    limit = click.option(
        "--limit",
        type=click.IntRange(0),
        help=f"Show at most this many; 0 shows all. The default is {_USUAL_LIMIT} in a "
        "terminal, else all.",
    )
    return after(limit(run))
