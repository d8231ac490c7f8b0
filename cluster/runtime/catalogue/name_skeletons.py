"""An index of how the names on the leaderboard look, so that no name can imitate another.

It is derived from the names, so backups leave it out. It has migrations of its own, so an older
program can still use the other tables.
"""

from collections.abc import Iterable
from typing import Final

from blake3 import blake3

from quorumbook.client.history.database import Row, Transaction
from quorumbook.cluster.runtime.parsing.look_alikes import skeleton

TABLE: Final = "web_name_skeletons"
_AT_ONCE: Final = 1_000


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    # An older dump may have been restored beside the table.
    transaction.execute(
        f"CREATE TABLE IF NOT EXISTS {TABLE} (address BYTEA PRIMARY KEY, "
        "as_written BYTEA NOT NULL, in_lower_case BYTEA NOT NULL)"
    )
    for column in ("as_written", "in_lower_case"):
        transaction.execute(f"CREATE INDEX IF NOT EXISTS {TABLE}_{column} ON {TABLE} ({column})")
    index_all_names(transaction)


def index_all_names(transaction: Transaction) -> None:
    """Index the names that an older version or a restore has written."""
    query = "SELECT address, name FROM web_leaderboard WHERE address > ? ORDER BY address LIMIT ?"
    last = b""
    while rows := transaction.rows(query, (last, _AT_ONCE)):
        index_names(transaction, rows)
        last = rows[-1][0]


def index_names(transaction: Transaction, names: Iterable[Row]) -> None:
    """Index pairs of an address and its name."""
    rows = [(address, *_digests(name)) for address, name in names]
    transaction.upsert(TABLE, ("address", "as_written", "in_lower_case"), rows, key=("address",))


def forget_name(transaction: Transaction, address: bytes) -> None:
    """Delete what is derived from a wallet's name."""
    transaction.execute("DELETE FROM web_name_skeletons WHERE address = ?", (address,))


def is_look_alike(transaction: Transaction, address: bytes, name: str) -> bool:
    """Return whether another wallet has a name that looks like this one."""
    query = (
        "SELECT 1 FROM web_name_skeletons s JOIN web_leaderboard l ON l.address = s.address "
        "WHERE (as_written = ? OR in_lower_case = ?) AND s.address <> ?"
    )
    return transaction.row(query, (*_digests(name), address)) is not None


def _digests(name: str) -> list[bytes]:
    """Return two, because a single form without case would take "Ian" for "Lan"."""
    return [blake3(skeleton(one).encode()).digest(length=12) for one in (name, name.casefold())]
