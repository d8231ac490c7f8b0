"""Keeps parlays out of the history's lists whose readers look up each market."""

from collections.abc import Callable

from quorumbook.client.history.paging import Page
from quorumbook.client.history.records import FillRecord, PastOrder, StatementEntry


def without_parlays[Row: (FillRecord, PastOrder, StatementEntry)](
    read: Callable[..., Page[Row]], cursor: str, limit: int
) -> Page[Row]:
    """Return a page of the other rows from a list of `History`. It can be short."""
    return read(cursor=cursor, limit=limit, with_parlays=False)
