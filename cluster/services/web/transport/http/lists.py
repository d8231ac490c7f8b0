"""Lists in pages: a cursor names the last item that was seen."""

from collections.abc import Callable, Sequence
from typing import Annotated, Final

import msgspec
from msgspec import Meta

LIMIT_DEFAULT: Final = 50
LIMIT_MAX: Final = 500
EVENTS_AT_ONCE: Final = 3
"""Shown in one step of a request. Each can have many markets."""
Search = Annotated[str, Meta(max_length=500)]


class PageQuery(msgspec.Struct, frozen=True):
    """Which page of a list."""

    cursor: Annotated[int, Meta(ge=0, description="`next_cursor` of the page before")] | None = None
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


class Page[View](msgspec.Struct, frozen=True):
    """A part of a list. `next_cursor` asks for the next one, and is null at the end."""

    data: list[View]
    next_cursor: str | None = None


def paginate[Item, View](
    items: Sequence[Item],
    query: PageQuery,
    number: Callable[[Item], int],
    view: Callable[[Item], View],
) -> Page[View]:
    """Return a page of items whose numbers fall."""
    cursor = query.cursor
    wanted = items if cursor is None else [one for one in items if number(one) < cursor]
    found = wanted[: query.limit]
    more = len(wanted) > len(found)
    return Page([view(one) for one in found], str(number(found[-1])) if more else None)
