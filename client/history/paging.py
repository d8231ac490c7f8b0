"""Long answers, a page at a time."""

from collections.abc import Callable, Iterator, Sequence
from typing import Final, NamedTuple

from quorumbook.client.errors import ArgumentError

_LISTED_MOST: Final = 500


class Page[Item](NamedTuple):
    """Items, and what the next query needs to go on behind them; "" at the end."""

    items: Sequence[Item]
    cursor: str


class Order(NamedTuple):
    """Columns by which rows are sorted, all of them up or all down, and where to begin."""

    columns: tuple[str, ...]
    oldest_first: bool
    cursor: str

    @property
    def clause(self) -> str:
        """Return the ORDER BY."""
        direction = "" if self.oldest_first else " DESC"
        return "ORDER BY " + ", ".join(f"{name}{direction}" for name in self.columns)

    def conditions(self) -> Iterator[tuple[str, list[int]]]:
        """Yield the condition for rows behind the cursor, if there is one."""
        if self.cursor:
            places = ", ".join("?" * len(self.columns))
            sign = ">" if self.oldest_first else "<"
            position = self.position()
            # PostgreSQL chooses partitions by single columns only.
            yield f"{self.columns[0]} {sign}= ?", position[:1]
            yield f"({', '.join(self.columns)}) {sign} ({places})", position

    def position(self) -> list[int]:
        """Return the cursor's value in each column. Raises ArgumentError."""
        parts = self.cursor.split("-")
        if len(parts) != len(self.columns) or not all(
            part.isascii() and part.isdigit() and len(part) < 20 for part in parts
        ):
            raise ArgumentError("cursor", self.cursor, "the `cursor` of an earlier page")
        return [int(part) for part in parts]


def all_items[Item](
    ask: Callable[..., Page[Item]], *arguments: object, **options: object
) -> Iterator[Item]:
    """Yield what all pages of a question have: `all_items(history.fills, 7, market=1)`."""
    cursor = ""
    while True:
        page = ask(*arguments, **{"limit": 1_000, **options}, cursor=cursor)
        yield from page.items
        cursor = page.cursor
        if not cursor:
            return


def full_page[Item](ask: Callable[..., Page[Item]], *, limit: int, cursor: str = "") -> Page[Item]:
    """Return a page that is short only at the end, however many questions that takes."""
    items: list[Item] = []
    while True:
        page = ask(limit=limit - len(items), cursor=cursor)
        items += page.items
        cursor = page.cursor
        if not cursor or len(items) == limit:
            return Page(items, cursor)


def cursor_of(values: Sequence[int]) -> str:
    """Return the cursor behind a row with these values in the sorted columns."""
    return "-".join(map(str, values))


def in_lists[Item](
    values: Sequence[Item], place: str = "?"
) -> Iterator[tuple[str, Sequence[Item]]]:
    """Yield as many values at a time as one statement may have, each time with their places."""
    for start in range(0, len(values), _LISTED_MOST):
        some = values[start : start + _LISTED_MOST]
        yield ", ".join([place] * len(some)), some


def array_text(values: Sequence[int]) -> str:
    """Return integers as an array for PostgreSQL. The driver is many times slower with a list."""
    return "{" + ",".join(map(str, values)) + "}"
