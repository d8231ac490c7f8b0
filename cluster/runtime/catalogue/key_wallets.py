"""The wallets that have logged in with a signature of their own key."""

from collections.abc import Sequence

from quorumbook.client.history.database import Transaction
from quorumbook.config import clocks


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_key_wallets (address BYTEA PRIMARY KEY, noted_at BIGINT NOT NULL)"
    )


def note(transaction: Transaction, address: bytes) -> None:
    """Remember that a wallet has a key, and when it has last logged in."""
    transaction.execute(
        "INSERT INTO web_key_wallets VALUES (?, ?) "
        "ON CONFLICT (address) DO UPDATE SET noted_at = excluded.noted_at",
        (address, clocks.time_ns() // 10**6),
    )


def is_noted(transaction: Transaction, address: bytes) -> bool:
    """Return whether a wallet has logged in with its key."""
    return bool(transaction.rows("SELECT 1 FROM web_key_wallets WHERE address = ?", (address,)))


def notes_after(transaction: Transaction, after: bytes, most: int) -> list[tuple[bytes, int]]:
    """Return the next wallets in the order of their addresses, each with the time of its note."""
    rows = transaction.rows(
        "SELECT address, noted_at FROM web_key_wallets WHERE address > ? ORDER BY address LIMIT ?",
        (after, most),
    )
    return [(bytes(address), noted_at) for address, noted_at in rows]


def forget(transaction: Transaction, addresses: Sequence[bytes], before_ms: int) -> None:
    """Delete the notes of these wallets, unless they have logged in since `before_ms`."""
    transaction.execute_many(
        "DELETE FROM web_key_wallets WHERE address = ? AND noted_at < ?",
        [(one, before_ms) for one in addresses],
    )
