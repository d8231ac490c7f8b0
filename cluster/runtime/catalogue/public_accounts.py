"""The wallets that have chosen to make their positions public.

The table has migrations of its own, so an older program can still use the other tables.
"""

from typing import Final

from quorumbook.client.history.database import Transaction

TABLE: Final = "web_public_accounts"


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_public_accounts (address BYTEA PRIMARY KEY, is_public BIGINT NOT NULL)"
    )


def is_public(address: bytes, transaction: Transaction) -> bool:
    """Return whether everybody may read a wallet's positions."""
    query = "SELECT is_public FROM web_public_accounts WHERE address = ?"
    return transaction.row(query, (address,)) == (1,)


def set_public(address: bytes, transaction: Transaction, *, public: bool) -> None:
    """Store a wallet's choice. A no is stored too, so that a backup's older yes never wins."""
    transaction.upsert(TABLE, ("address", "is_public"), [(address, int(public))], key=("address",))
