"""Totals that the recorder keeps, so that rankings and counts of users read few rows.

These tables have migrations of their own, so an older program can still use the others. While an
older recorder writes, they are out of date, and queries compute the same answers without them.
"""

from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.records import Standing
from quorumbook.client.history.source import read_source
from quorumbook.node.protocol.messages import EXECUTIONS

NEVER: Final = -1
"""In place of the day of an owner's previous fill."""
_COLUMNS: Final = {
    # `events`: the number of private events when the row last changed.
    "history_account_totals": (("account",), ("profit", "volume", "fees", "events")),
    # The day of each owner's last fill in a market, and in all markets.
    "history_last_fills": (("owner", "market"), ("day_ns",)),
    # The owners with a fill on a day, by the day of their previous one. Those of a period are the
    # sum of the rows in which that day is before the period: each owner is in exactly one.
    "history_user_days": (("market", "day_ns", "previous_ns"), ("users",)),
    # The number of private events that these tables include, and the time of the last one.
    "history_totaled": (("id",), ("events", "stamp_ns")),
}
TABLES: Final = tuple(_COLUMNS)


class TotalsMark(NamedTuple):
    """How far the totals were when they were read."""

    rewinds: int
    events: int


class ChangedStandings(NamedTuple):
    """The accounts whose results have changed."""

    mark: TotalsMark | None
    """For the next question. None while no totals are kept."""
    standings: list[Standing] | None
    """None if any account may have changed."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    options = " WITHOUT ROWID" if transaction.kind == "sqlite" else ""
    for table, (key, values) in _COLUMNS.items():
        columns = ", ".join(f"{name} BIGINT NOT NULL" for name in (*key, *values))
        transaction.execute(
            f"CREATE TABLE {table} ({columns}, PRIMARY KEY ({', '.join(key)})){options}"
        )
    for index in (
        "history_account_totals_events ON history_account_totals (events)",
        "history_accounts_address ON history_accounts (address)",
        "history_accounts_owner ON history_accounts (owner) WHERE owner > 0",
    ):
        transaction.execute(f"CREATE INDEX {index}")


_READABLE: Final = "SELECT " + " AND ".join(
    f"has_table_privilege(to_regclass('{table}'), 'SELECT')" for table in TABLES
)


def totaled_events(transaction: Transaction) -> int | None:
    """Return how many private events are recorded, if this user can read totals of them all."""
    if transaction.kind == "postgresql":
        if transaction.row(_READABLE) != (True,):
            return None
    elif not transaction.has_table("history_totaled"):
        return None
    ((events, stamp_ns, *totaled),) = transaction.rows(
        "SELECT COALESCE(MAX(events), 0), COALESCE(MAX(stamp_ns), 0), "
        "(SELECT events FROM history_totaled), (SELECT stamp_ns FROM history_totaled) "
        "FROM history_streams WHERE feed = ?",
        (EXECUTIONS,),
    )
    return int(events) if [events, stamp_ns] == [one or 0 for one in totaled] else None


def results_table(transaction: Transaction) -> str:
    """Return the smallest table in which the rows of an account add up to its results."""
    return "history_positions" if totaled_events(transaction) is None else "history_account_totals"


def read_changed_standings(transaction: Transaction, since: TotalsMark | None) -> ChangedStandings:
    """Return the answer of `History.changed_standings`."""
    events = totaled_events(transaction)
    if events is None:
        return ChangedStandings(None, None)
    mark = TotalsMark(read_source(transaction).rewinds, events)
    if since is None or since.rewinds != mark.rewinds or since.events > events:
        return ChangedStandings(mark, None)
    rows = transaction.rows(
        # With both ends, the planners choose the index even without statistics.
        "SELECT account, profit, volume, fees FROM history_account_totals "
        "WHERE events > ? AND events <= ?",
        (since.events, events),
    )
    return ChangedStandings(mark, [Standing(*row) for row in rows])
