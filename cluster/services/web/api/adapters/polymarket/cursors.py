"""Lists in pages, as Polymarket has them: a cursor is base64, and there is always a next one."""

from base64 import b64decode, urlsafe_b64encode
from binascii import Error
from typing import Any, Final, Self

import msgspec

from quorumbook.cluster.services.web.transport.http.problems import Problem

LIMIT: Final = 500
"""Items on a page."""
_FIRST: Final = frozenset({"", "0"})
_LAST: Final = "-1"


class Listed[Item](msgspec.Struct, frozen=True):
    """A page of a list."""

    data: list[Item]
    next_cursor: str
    limit: int
    count: int

    @classmethod
    def of(cls, items: list[Item], next_cursor: str) -> Self:
        """Return a page with these items."""
        return cls(items, next_cursor, LIMIT, len(items))


def read_cursor(text: str) -> str:
    """Return what a cursor says, "" for the first page. Raises Problem."""
    try:
        content = b64decode(text, b"-_", validate=True).decode("ascii")
    except (Error, ValueError) as error:
        raise _wrong() from error
    if content in _FIRST:
        return ""
    if not all(
        one.isdigit() and len(one) < 20 and int(one) < 1 << 63 for one in content.split("-")
    ):
        raise _wrong()
    return content


def read_numbers(text: str, count: int) -> tuple[int, ...]:
    """Return the place of the last item that was seen, () for the first page. Raises Problem."""
    content = read_cursor(text)
    numbers = tuple(map(int, content.split("-"))) if content else ()
    if len(numbers) not in {0, count}:
        raise _wrong()
    return numbers


def read_number(text: str) -> int:
    """Return the number of the last item that was seen, 0 for the first page. Raises Problem."""
    return (read_numbers(text, 1) or (0,))[0]


def write_cursor(content: str) -> str:
    """Return the cursor for the next page; "" says that there is none."""
    return urlsafe_b64encode((content or _LAST).encode()).decode()


def data_page(items: list[dict[str, Any]], cursor: str) -> dict[str, Any]:
    """Return a page for version 2 of the Data API; a cursor of "" says that it is the last."""
    next_cursor = write_cursor(cursor) if cursor else None
    return {"data": items, "pagination": {"has_more": bool(cursor), "next_cursor": next_cursor}}


def _wrong() -> Problem:
    return Problem(400, "cursor_invalid", "a cursor is the next_cursor of the page before")
