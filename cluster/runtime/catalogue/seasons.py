"""Seasons of the leaderboard.

A member's result in a season is the difference between their totals at its end and its beginning.
Beginning or ending a season records a boundary in the log. The web processes then save everybody's
totals at that boundary, so that reading a result does not depend on how much anybody has traded.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.catalogue.play_tables import LOCK
from quorumbook.cluster.runtime.catalogue.refunds import refunded_totals
from quorumbook.cluster.runtime.catalogue.season_boundaries import add_boundary, unsaved_boundaries
from quorumbook.cluster.runtime.catalogue.season_totals import read_page, save_page, totals_at
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.parsing.joiners import without_joiners

NAME_CHARACTERS_MAX: Final = 40


class Season(NamedTuple):
    """Times are in ms. `ended_at` is 0 while it runs."""

    number: int
    name: str
    began_at: int
    ended_at: int


def all_seasons(transaction: Transaction) -> list[Season]:
    """Return the seasons, the newest first."""
    query = "SELECT number, name, began_at, ended_at FROM web_play_seasons ORDER BY number DESC"
    return [Season(*row) for row in transaction.rows(query)]


def begin_season(transaction: Transaction, written: str) -> Season:
    """End the season that runs, and begin the next. Raises ValueError, DatabaseError."""
    name = " ".join(written.split())
    if not (0 < len(name) <= NAME_CHARACTERS_MAX and without_joiners(name).isprintable()):
        raise ValueError(f"a season's name has 1 to {NAME_CHARACTERS_MAX} visible characters")
    transaction.lock(LOCK)
    seasons = all_seasons(transaction)
    if any(one.name.casefold() == name.casefold() for one in seasons):
        raise ValueError(f"there is a season {name!r} already")
    season = Season(len(seasons) + 1, name, _cut(transaction, seasons), 0)
    transaction.execute("INSERT INTO web_play_seasons VALUES (?, ?, ?, ?)", season)
    return season


def end_season(transaction: Transaction) -> Season:
    """End the season that runs. Raises ValueError, DatabaseError."""
    transaction.lock(LOCK)
    seasons = all_seasons(transaction)
    if not seasons or seasons[0].ended_at:
        raise ValueError("no season runs")
    return seasons[0]._replace(ended_at=_cut(transaction, seasons))


def _cut(transaction: Transaction, seasons: Sequence[Season]) -> int:
    """Add a boundary, end the season that runs, and return the time."""
    if not require_readable(transaction).is_current:
        raise ValueError(
            "the history is not up to date, so trades would count in the wrong season: see "
            "`quorumbook status`"
        )
    # The time is the key of the totals, so it rises also if the clock does not.
    now = max([now_ms(), *(max(one.began_at, one.ended_at) + 1 for one in seasons)])
    # The first page is all that a small community has. The recorder waits while it is read.
    transaction.lock("history")
    save_page(transaction, read_page(transaction, add_boundary(transaction, now)))
    transaction.execute("UPDATE web_play_seasons SET ended_at = ? WHERE ended_at = 0", (now,))
    return now


def saved_totals(
    transaction: Transaction, saved_at: int, addresses: Sequence[bytes]
) -> dict[bytes, tuple[int, int]]:
    """Return profit and volume of those wallets that had traded when a season began or ended."""
    totals = {
        bytes(address): (profit, volume)
        for places, some in in_lists(addresses)
        for address, profit, volume in transaction.rows(
            "SELECT address, profit, volume FROM web_play_results "  # noqa: S608 - only placeholders
            f"WHERE saved_at = ? AND address IN ({places})",
            (saved_at, *some),
        )
    }
    for boundary in unsaved_boundaries(transaction):
        if boundary.saved_at == saved_at:
            unsaved = [one for one in addresses if one >= boundary.next_address]
            totals |= totals_at(transaction, boundary, unsaved)
    for address, (profit, volume) in refunded_totals(transaction, [*totals], saved_at).items():
        totals[address] = totals[address][0] - profit, totals[address][1] - volume
    return totals
