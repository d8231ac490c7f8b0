"""The last heartbeat of each API key that sends them. Times are in ms.

A row matters for seconds, so backups leave it out.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction

SCHEMA: Final = "web_heartbeats"
_KEYS_MAX: Final = 500
"""In one statement."""


class Heartbeat(NamedTuple):
    """A key's last heartbeat, and when a web process should cancel its orders."""

    api_key: str
    account: int
    sent_at: int
    due_at: int


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_heartbeats (api_key TEXT PRIMARY KEY, account BIGINT NOT NULL, "
        "sent_at BIGINT NOT NULL, due_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_heartbeats_by_due ON web_heartbeats (due_at)")


MIGRATIONS: Final = [_create]


def write_heartbeat(one: Heartbeat, transaction: Transaction) -> None:
    """Replace a key's heartbeat."""
    transaction.upsert("web_heartbeats", Heartbeat._fields, [one], key=("api_key",))


def last_heartbeats(keys: Sequence[str], transaction: Transaction) -> dict[str, int]:
    """Return when each of these keys sent its last heartbeat, if it has a row."""
    found: dict[str, int] = {}
    for begin in range(0, len(keys), _KEYS_MAX):
        some = keys[begin : begin + _KEYS_MAX]
        places = ", ".join("?" * len(some))
        query = f"SELECT api_key, sent_at FROM web_heartbeats WHERE api_key IN ({places})"  # noqa: S608 - only placeholders
        found.update(transaction.rows(query, some))
    return found


def due_heartbeats(now: int, transaction: Transaction) -> list[Heartbeat]:
    """Return some of the keys whose orders should be cancelled, the longest due first."""
    query = (
        "SELECT api_key, account, sent_at, due_at FROM web_heartbeats "
        "WHERE due_at <= ? ORDER BY due_at LIMIT ?"
    )
    return [Heartbeat(*row) for row in transaction.rows(query, (now, _KEYS_MAX))]


def postpone(due: Sequence[Heartbeat], until: int, transaction: Transaction) -> list[Heartbeat]:
    """Make rows due later, and return those that nobody else has changed meanwhile."""
    statement = "UPDATE web_heartbeats SET due_at = ? WHERE api_key = ? AND due_at = ?"
    return [
        one
        for one in sorted(due)  # One order of locks in all processes.
        if transaction.execute(statement, (until, one.api_key, one.due_at))
    ]


def remove_heartbeats(done: Sequence[Heartbeat], transaction: Transaction) -> None:
    """Remove rows, except those of keys that have sent another heartbeat."""
    statement = "DELETE FROM web_heartbeats WHERE api_key = ? AND sent_at = ?"
    transaction.execute_many(statement, [(one.api_key, one.sent_at) for one in sorted(done)])
