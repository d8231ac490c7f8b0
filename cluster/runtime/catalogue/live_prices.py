"""The newest value of each series' source. Resolvers write it, and web processes show it.

It decides nothing and is soon replaced, so backups leave it out.
"""

from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.recent_prices import note_price

_TABLE: Final = "web_live_prices"


class LivePrice(NamedTuple):
    """A value, the time that its source gives it, and when it was read. Times are in ns."""

    series: str
    value: str
    at_ns: int
    read_ns: int


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        f"CREATE TABLE {_TABLE} (series TEXT PRIMARY KEY, value TEXT NOT NULL, "
        "at_ns BIGINT NOT NULL, read_ns BIGINT NOT NULL)"
    )


def read_live_prices(transaction: Transaction) -> dict[str, LivePrice] | None:
    """Return the prices by series; None if no web process has made the table yet."""
    if not transaction.has_table(_TABLE):
        return None
    rows = transaction.rows(f"SELECT {', '.join(LivePrice._fields)} FROM {_TABLE}")  # noqa: S608 - names from the program
    return {row[0]: LivePrice(*row) for row in rows}


def write_live_price(transaction: Transaction, price: LivePrice) -> None:
    """Replace the price of a series, and add it to the chart."""
    transaction.upsert(_TABLE, LivePrice._fields, [price], key=("series",))
    note_price(transaction, price.series, price.at_ns, price.value)
