"""The wallets that have logged in with a signature of their own key."""

import time
from typing import Final

from quorumbook.client.history.database import Transaction

SCHEMA: Final = "web_key_wallets"


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_key_wallets (address BYTEA PRIMARY KEY, noted_at BIGINT NOT NULL)"
    )


MIGRATIONS: Final = [_create]


def note(transaction: Transaction, address: bytes) -> None:
    """Remember for good that a wallet has a key."""
    transaction.execute(
        "INSERT INTO web_key_wallets VALUES (?, ?) ON CONFLICT DO NOTHING",
        (address, time.time_ns() // 10**6),
    )


def is_noted(transaction: Transaction, address: bytes) -> bool:
    """Return whether a wallet has logged in with its key."""
    return bool(transaction.rows("SELECT 1 FROM web_key_wallets WHERE address = ?", (address,)))
