"""The recent values of each series' source, for charts. They decide nothing, so backups omit them.

Each series has a ring buffer for each of several step sizes. So the table never grows with time,
and a period of any length up to a month has enough points for a chart.
"""

from typing import Final

from quorumbook.client.history.database import Row, Transaction
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_TABLE: Final = "web_recent_prices"
SLOTS: Final = 750
_STEPS_NS: Final = tuple(seconds * NANOSECONDS_PER_SECOND for seconds in (1, 15, 240, 3_600))
_KEY: Final = ("series", "step_ns", "slot")


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        f"CREATE TABLE IF NOT EXISTS {_TABLE} (series TEXT NOT NULL, step_ns BIGINT NOT NULL, "
        "slot BIGINT NOT NULL, at_ns BIGINT NOT NULL, value TEXT NOT NULL, "
        "PRIMARY KEY (series, step_ns, slot))"
    )


def note_price(transaction: Transaction, series: str, at_ns: int, value: str) -> None:
    """Keep a value, once a web process of this version has made the table."""
    if transaction.has_table(_TABLE):
        rows = [(series, step, at_ns // step % SLOTS, at_ns, value) for step in _STEPS_NS]
        transaction.upsert(_TABLE, (*_KEY, "at_ns", "value"), rows, key=_KEY)


def prices_between(
    transaction: Transaction, series: str, since_ns: int, until_ns: int
) -> list[Row]:
    """Return times and values, the oldest first. A long period is thinned to `SLOTS` of them."""
    rows = transaction.rows(
        "SELECT DISTINCT at_ns, value FROM web_recent_prices "
        "WHERE series = ? AND at_ns >= ? AND at_ns <= ? ORDER BY at_ns",
        (transaction.storable(series), since_ns, until_ns),
    )
    if len(rows) <= SLOTS:
        return rows
    first_ns = rows[0][0]
    step_ns = (rows[-1][0] - first_ns) // SLOTS + 1
    return list({(row[0] - first_ns) // step_ns: row for row in rows}.values())
