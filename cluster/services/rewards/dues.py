"""Who is paid next. An owner is owed all final earnings, less all payments.

The vault, or for play money the log, says what was paid. The database only has a copy, so restoring
an older one repeats no payment.

Paying by totals also corrects errors: if a day is calculated differently after a restore, the next
payment makes up the difference.
"""

import time
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.reward_earnings import totals_of
from quorumbook.cluster.runtime.catalogue.reward_tables import LOCK
from quorumbook.cluster.runtime.catalogue.reward_terms import LEAST, Settings
from quorumbook.node.domain.units import MAX_SUPPLY

RETRY_NS: Final = 3_600 * 10**9
_LARGEST: Final = (
    "SELECT address, amount FROM web_reward_due d WHERE amount BETWEEN ? AND ? AND retry_ns <= ? "
    "AND NOT EXISTS (SELECT 1 FROM web_reward_pending WHERE address = d.address) "
    "AND NOT EXISTS (SELECT 1 FROM web_reward_excluded WHERE address = d.address) "
    "ORDER BY amount DESC LIMIT ?"
)


class Due(NamedTuple):
    """An amount for an owner."""

    address: bytes
    amount: int


class Pending(NamedTuple):
    """A transaction that may pay an owner. Until its nonce is used permanently, no other may."""

    wallet: bytes
    nonce: int
    since_ns: int


def cursor_of(transaction: Transaction, settings: Settings, vault: bytes) -> int:
    """Return how far the payments in a vault are copied."""
    row = transaction.row("SELECT number FROM web_reward_cursors WHERE vault = ?", (vault,))
    return int(row[0]) if row else settings.inbox_cursor if vault == settings.vault else 0


def note_payments(
    transaction: Transaction, vault: bytes, cursor: int, payments: Sequence[tuple[int, bytes, int]]
) -> None:
    """Copy final payments, each with its number, owner and amount. A second time does no harm."""
    transaction.lock(LOCK)
    for number, address, amount in payments:
        transaction.execute(
            "INSERT INTO web_reward_payments VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
            (address, vault, number, amount, time.time_ns()),
        )
        _refresh(transaction, address)
    transaction.execute(
        "INSERT INTO web_reward_cursors VALUES (?, ?) ON CONFLICT (vault) DO UPDATE "
        "SET number = excluded.number WHERE web_reward_cursors.number < excluded.number",
        (vault, cursor),
    )


def next_dues(transaction: Transaction, most: int, limit: int) -> list[Due]:
    """Return the largest amounts up to `most` that may be paid now."""
    transaction.lock(LOCK)
    rows = transaction.rows(_LARGEST, (LEAST, most, time.time_ns(), limit))
    dues = (Due(bytes(address), _refresh(transaction, address)) for address, _ in rows)
    return [one for one in dues if one.amount >= LEAST]


def largest_due(transaction: Transaction) -> int:
    """Return the largest amount that may be paid now; 0 if there is none."""
    row = transaction.row(_LARGEST, (LEAST, MAX_SUPPLY, time.time_ns(), 1))
    return int(row[1]) if row else 0


def postpone(transaction: Transaction, addresses: Sequence[bytes]) -> None:
    """Leave owners who cannot be paid alone for an hour, so that others get their turn."""
    rows = [(time.time_ns() + RETRY_NS, one) for one in addresses]
    transaction.execute_many("UPDATE web_reward_due SET retry_ns = ? WHERE address = ?", rows)


def reserve(transaction: Transaction, wallet: bytes, dues: Mapping[int, Due]) -> int:
    """Note the first payments, by nonce, that no other payer has taken; return how many."""
    transaction.lock(LOCK)
    for count, (nonce, due) in enumerate(dues.items()):
        if totals_of(transaction, due.address).owed < due.amount or not transaction.execute(
            "INSERT INTO web_reward_pending VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
            (due.address, wallet, nonce, time.time_ns()),
        ):
            return count
    return len(dues)


def all_pending(transaction: Transaction) -> list[Pending]:
    """Return the transactions that are not final, the oldest first."""
    rows = transaction.rows("SELECT wallet, nonce, since_ns FROM web_reward_pending ORDER BY 3")
    return [Pending(bytes(wallet), nonce, since_ns) for wallet, nonce, since_ns in rows]


def end_pending(transaction: Transaction, wallet: bytes, used_nonces: int) -> int:
    """Forget a wallet's transactions below a nonce; return how many there were."""
    return transaction.execute(
        "DELETE FROM web_reward_pending WHERE wallet = ? AND nonce < ?", (wallet, used_nonces)
    )


def _refresh(transaction: Transaction, address: bytes) -> int:
    owed = totals_of(transaction, address).owed
    transaction.execute(
        "INSERT INTO web_reward_due VALUES (?, ?, 0) "
        "ON CONFLICT (address) DO UPDATE SET amount = excluded.amount",
        (address, owed),
    )
    return owed
