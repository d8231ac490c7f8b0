"""The results that were proposed, and their disputes. A withdrawal is stored like a dispute.

This table has migrations of its own, so a program that does not know it can still read the others.
It stays when old events are removed.
"""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists

TABLE: Final = "history_proposals"
COLUMNS: Final = ("market", "stamp_ns", "log_index", "ordinal", "is_disputed", "price")


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    options = " WITHOUT ROWID" if transaction.kind == "sqlite" else ""
    columns = ", ".join(f"{name} BIGINT NOT NULL" for name in COLUMNS)
    key = ", ".join(COLUMNS[:4])
    transaction.execute(f"CREATE TABLE {TABLE} ({columns}, PRIMARY KEY ({key})){options}")
    # A proposal for the winner of an event also values that event's other markets.
    transaction.execute(
        "CREATE INDEX IF NOT EXISTS history_markets_event ON history_markets (event)"
    )


def read_proposed(
    transaction: Transaction, markets: Sequence[int], moment: tuple[int, int]
) -> dict[int, int]:
    """Return the price of each market that had an undisputed proposal at a time and log index."""
    last: dict[int, tuple[int, int]] = {}
    for places, some in in_lists(markets) if markets and transaction.has_table(TABLE) else ():
        rows = transaction.rows(
            f"SELECT market, is_disputed, price FROM {TABLE} WHERE market IN ({places}) "  # noqa: S608 - only placeholders
            "AND stamp_ns <= ? AND log_index <= ? ORDER BY market, stamp_ns, log_index, ordinal",
            (*some, *moment),
        )
        last |= {market: (is_disputed, price) for market, is_disputed, price in rows}
    return {market: price for market, (is_disputed, price) in last.items() if not is_disputed}
