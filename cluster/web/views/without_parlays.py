"""Keeps parlays out of the history's lists whose readers look up each market."""

from collections.abc import Callable
from typing import Final, TypeVar

from quorumbook.client.history.paging import Page
from quorumbook.client.history.records import FillRecord, PastOrder, StatementEntry
from quorumbook.client.parlay_legs import is_parlay

_READINGS_MAX: Final = 50
_Row = TypeVar("_Row", FillRecord, PastOrder, StatementEntry)


def without_parlays(read: Callable[..., Page[_Row]], cursor: str, limit: int) -> Page[_Row]:
    """Return a page of other rows. It is short only at the end, or after very many parlays."""
    found: list[_Row] = []
    for _ in range(_READINGS_MAX):
        page = read(cursor=cursor, limit=limit - len(found))
        found += [one for one in page.items if not is_parlay(one.market)]
        cursor = page.cursor
        if not cursor or len(found) == limit:
            break
    return Page(found, cursor)
