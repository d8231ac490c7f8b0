"""A lock in PostgreSQL that ends with its process, and soon after its machine has died.

It is the lock of an open transaction, because a pooler would keep that of a session forever. A
thread renews it. If the renewals stop, the server ends the transaction.
"""

import threading
from typing import Final

import psycopg

from quorumbook.client.history.driver import Claim, WaitLimits
from quorumbook.client.history.postgresql_connection import LimitedConnection, beginning

_RENEWALS: Final = 5
"""Within the time after which a claim expires."""


class PostgresqlClaim(Claim):
    """Owns a connection, and holds a lock on it."""

    def __init__(self, connection: LimitedConnection, key: tuple[int, int], seconds: float) -> None:
        """Prepare a claim that expires `seconds` after its last renewal."""
        self._connection = connection
        self._key = f"{key[0]}, {key[1]}"
        self._limits = WaitLimits(seconds, seconds, seconds, seconds)
        self._ended = threading.Event()
        self._in_use = threading.Lock()
        self._reason = ""

    def take(self) -> bool:
        """Take the lock if it is free; otherwise close the connection."""
        is_taken = False
        try:
            self._connection.begin(self._limits, read_only=False)
            # Without parameters: a statement with them keeps its snapshot, which holds up VACUUM.
            answer = self._connection.execute(f"SELECT pg_try_advisory_xact_lock({self._key})")
            is_taken = bool(answer.fetchone() == (True,))
            if not is_taken:
                self._connection.rollback()  # Or a pooler would drop its own connection.
        finally:
            if not is_taken:
                self._connection.close()
        if is_taken:
            threading.Thread(target=self._renew, name="database claim", daemon=True).start()
        return is_taken

    @property
    def lost(self) -> str:
        """Why the claim has ended by itself; "" while it holds."""
        return self._reason

    def __call__(self) -> None:
        """Give the claim up."""
        self._ended.set()
        with self._in_use:
            self._connection.close()

    def _renew(self) -> None:
        # A new transaction each time, so that none gets old. The lock of the session covers the
        # moment between two, and a pooler does not switch sessions within one message.
        renewal = (
            f"SELECT pg_advisory_lock({self._key}); COMMIT; "
            f"{beginning(self._limits, read_only=False)}; "
            f"SELECT pg_advisory_xact_lock({self._key}); SELECT pg_advisory_unlock({self._key})"
        )
        while not self._ended.wait(self._limits.idle / _RENEWALS):
            with self._in_use:
                try:
                    self._connection.execute(renewal, prepare=False)
                except psycopg.Error as error:
                    self._reason = str(error)
                    self._connection.close()
                    return
