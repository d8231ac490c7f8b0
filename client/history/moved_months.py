"""Keeps questions away from the months that `history move` has put on other PostgreSQL servers.

PostgreSQL connects to every server that a query might need, before it reads a row. So a question
about today must exclude the moved months by their time, or it fails while one server is down.
"""

import time
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Final
from weakref import WeakKeyDictionary

from quorumbook.client.history.database import (
    DatabaseUnavailableError,
    Row,
    Transaction,
    WaitLimits,
)

READERS_MOST: Final = 4
"""Transactions of all programs together that may read moved months at the same time."""
_TURN_SECONDS: Final = 0.5
_LOOK_SECONDS: Final = 0.02
# A moved month is itself partitioned, by server, and its orders are a foreign table. Their names
# end with the year and the month.
_NEWEST_MOVED: Final = (
    "SELECT MAX(c.relname), current_setting('transaction_isolation') = 'repeatable read' "
    "FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid "
    "WHERE i.inhparent = CAST('{}' AS regclass) AND c.relkind IN ('p', 'f')"
)
_newest_in_snapshot: Final = WeakKeyDictionary[Transaction, dict[str, str | None]]()
"""That query reads three buffers for each month, and a reader may need it for each market."""


class _WithoutGrace(WaitLimits):
    @property
    def grace(self) -> float:
        return 0.2  # A process that waits for a silent server reports no timeout.


BRIEFLY: Final = _WithoutGrace(connect=3.0, statement=1.0)
"""For moved months that would only add to an answer."""


def local_since_ns(transaction: Transaction, table: str = "history_log") -> int:
    """Return the time from which all rows are on this server; 0 if no month was moved.

    It is the same for all events. Moved orders stay when the events of their month are removed.
    """
    if transaction.kind != "postgresql":
        return 0
    known = _newest_in_snapshot.setdefault(transaction, {})
    if table in known:
        newest = known[table]
    else:
        ((newest, has_one_snapshot),) = transaction.rows(_NEWEST_MOVED.format(table))
        if has_one_snapshot:
            known[table] = newest
    if newest is None:
        return 0
    year, month = map(int, newest.split("_")[-2:])
    return int(datetime(year + month // 12, month % 12 + 1, 1, tzinfo=UTC).timestamp()) * 10**9


def local_orders(transaction: Transaction) -> str:
    """Return the table of orders without the moved ones, whose tables inherit from it."""
    return "ONLY history_orders" if transaction.kind == "postgresql" else "history_orders"


def enter_moved_months(transaction: Transaction) -> None:
    """Take a turn to read moved months until the transaction ends. Raises DatabaseUnavailableError.

    No timeout ends a server process that waits for a silent server. Without turns, each question
    would leave one behind, until the recorder and the web processes get no connection.
    """
    deadline = time.monotonic() + _TURN_SECONDS
    while not any(transaction.try_lock(f"moved months {turn}") for turn in range(READERS_MOST)):
        if time.monotonic() > deadline:
            raise DatabaseUnavailableError(
                "the servers with the moved months are busy or do not answer: try again later"
            )
        time.sleep(_LOOK_SECONDS)


def enter_if_moved(transaction: Transaction, since_ns: int) -> None:
    """Take a turn if events from a time on include moved ones. Raises DatabaseUnavailableError."""
    if since_ns < local_since_ns(transaction):
        enter_moved_months(transaction)


def newest_row(
    transaction: Transaction, query: str, parameters: Sequence[object], earliest_ns: int = 0
) -> Row | None:
    """Return a query's first row. It needs moved months only if the others have none.

    The query sorts the newest row first, and has one more parameter at the end, for
    `stamp_ns >= ?`. No row is older than `earliest_ns`.
    """
    local_ns = local_since_ns(transaction)
    row = transaction.row(query, (*parameters, max(local_ns, earliest_ns)))
    if row is None and earliest_ns < local_ns:
        enter_moved_months(transaction)
        return transaction.row(query, (*parameters, earliest_ns))
    return row
