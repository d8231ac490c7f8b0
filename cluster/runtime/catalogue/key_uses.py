"""When each API key was last used, in ms.

Only keys with a row under their own ID count towards their owner's quota. Keys of older versions
and of the command line have none, so their uses are stored under a marked ID. Backups leave the
table out, because an outdated time could end a key that is in use.
"""

from collections.abc import Mapping, Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists

_EXEMPT: Final = "exempt "


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE web_key_uses "
        "(id TEXT PRIMARY KEY, since BIGINT NOT NULL, used_at BIGINT NOT NULL)"
    )


def add_key(key: str, created_at: int, transaction: Transaction) -> None:
    """Begin to record the uses of a new key."""
    transaction.execute("INSERT INTO web_key_uses VALUES (?, ?, ?)", (key, created_at, created_at))


def write_uses(used_at: Mapping[str, int], transaction: Transaction) -> None:
    """Move the times of some keys forward."""
    uses = sorted(used_at.items())  # One order of locks.
    transaction.execute_many(
        "UPDATE web_key_uses SET used_at = ? WHERE id = ? AND used_at < ?",
        [(at, key, at) for key, at in uses],
    )
    transaction.execute_many(
        "INSERT INTO web_key_uses SELECT CAST(? AS TEXT), 0, CAST(? AS BIGINT) "
        "WHERE NOT EXISTS (SELECT 1 FROM web_key_uses WHERE id = ?) ON CONFLICT (id) "
        "DO UPDATE SET used_at = excluded.used_at WHERE web_key_uses.used_at < excluded.used_at",
        [(_EXEMPT + key, at, key) for key, at in uses],
    )


def last_uses(keys: Sequence[str], transaction: Transaction) -> dict[str, int]:
    """Return the times of those of some keys for which a use is recorded."""
    query = "SELECT id, used_at FROM web_key_uses WHERE used_at > since AND id IN"
    return {
        key.removeprefix(_EXEMPT): used_at
        for places, some in in_lists([*keys, *(_EXEMPT + key for key in keys)])
        for key, used_at in transaction.rows(f"{query} ({places})", tuple(some))
    }
