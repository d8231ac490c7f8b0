"""When each API key was last used, in ms. Only keys with a row count towards their owner's quota.

Keys of older versions and of the command line have none. Backups leave the table out, because an
outdated time could end a key that is in use.
"""

from collections.abc import Mapping
from typing import Final

from quorumbook.client.history.database import Transaction

SCHEMA: Final = "web_key_uses"


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_key_uses "
        "(id TEXT PRIMARY KEY, since BIGINT NOT NULL, used_at BIGINT NOT NULL)"
    )


MIGRATIONS: Final = [_create]


def add_key(key: str, created_at: int, transaction: Transaction) -> None:
    """Begin to record the uses of a new key."""
    transaction.execute("INSERT INTO web_key_uses VALUES (?, ?, ?)", (key, created_at, created_at))


def write_uses(used_at: Mapping[str, int], transaction: Transaction) -> None:
    """Move the times of some keys forward."""
    transaction.execute_many(
        "UPDATE web_key_uses SET used_at = ? WHERE id = ? AND used_at < ?",
        [(at, key, at) for key, at in sorted(used_at.items())],  # One order of locks.
    )
