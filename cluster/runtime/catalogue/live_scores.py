"""The score and the clock of running matches. The scheduler writes them for the web processes.

They decide no payout and are soon replaced, so backups leave them out.
"""

from collections.abc import Sequence
from typing import Final, Literal, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.config import clocks

_KEPT_NS: Final = 3_600 * 10**9
ScoreStatus = Literal["playing", "suspended", "finished"]


class LiveScore(NamedTuple):
    """How a match stands. The teams are in the order of its event's title."""

    event: int
    event_name: str
    """After a restore, another event may have the number."""
    status: ScoreStatus
    home: str
    away: str
    home_score: int | None
    away_score: int | None
    clock: str
    period: str
    read_ns: int
    stale_ns: int
    """When a newer reading is overdue."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_live_scores (event BIGINT PRIMARY KEY, event_name TEXT NOT NULL, "
        "status TEXT NOT NULL, home TEXT NOT NULL, away TEXT NOT NULL, home_score BIGINT, "
        "away_score BIGINT, clock TEXT NOT NULL, period TEXT NOT NULL, read_ns BIGINT NOT NULL, "
        "stale_ns BIGINT NOT NULL)"
    )


def read_scores(transaction: Transaction) -> list[LiveScore]:
    """Return the scores that were read in the last hour."""
    names = ", ".join(LiveScore._fields)
    query = f"SELECT {names} FROM web_live_scores WHERE read_ns >= ? ORDER BY event"  # noqa: S608 - names from the program
    return [LiveScore(*row) for row in transaction.rows(query, (clocks.time_ns() - _KEPT_NS,))]


def write_scores(transaction: Transaction, scores: Sequence[LiveScore]) -> None:
    """Replace some scores and delete old ones, if a web process has made the table."""
    if transaction.has_table("web_live_scores"):
        transaction.upsert("web_live_scores", LiveScore._fields, scores, key=("event",))
        oldest_ns = clocks.time_ns() - _KEPT_NS
        transaction.execute("DELETE FROM web_live_scores WHERE read_ns < ?", (oldest_ns,))
