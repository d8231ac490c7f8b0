"""One interface to SQLite and PostgreSQL: transactions, and tables that grow by migrations.

    database = open_database("history.db")  # or "postgresql://user@host/name"
    database.migrate("notes", [create_notes])
    with database.transaction() as transaction:
        transaction.execute("INSERT INTO notes VALUES (?, ?)", (1, "text"))

Statements use `?` for parameters on both. Use the types BIGINT, TEXT and BYTEA, which both have.
"""

import re
from pathlib import Path

from quorumbook.client.history.driver import (
    CLAIM_SECONDS,
    IDLE_CONNECTIONS_MAX,
    MAINTENANCE_LIMITS,
    POSTGRESQL,
    USUAL_LIMITS,
    Claim,
    ConstraintError,
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Kind,
    LoginError,
    Migration,
    Row,
    Transaction,
    UnsuitableDatabaseError,
    WaitLimits,
    on_conflict,
)

__all__ = [
    "CLAIM_SECONDS",
    "IDLE_CONNECTIONS_MAX",
    "MAINTENANCE_LIMITS",
    "POSTGRESQL",
    "USUAL_LIMITS",
    "Claim",
    "ConstraintError",
    "Database",
    "DatabaseError",
    "DatabaseUnavailableError",
    "Kind",
    "LoginError",
    "Migration",
    "Row",
    "Transaction",
    "UnsuitableDatabaseError",
    "WaitLimits",
    "on_conflict",
    "open_database",
]


def open_database(
    address: str | Path, *, create: bool = True, limits: WaitLimits = USUAL_LIMITS
) -> Database:
    """Open `postgresql://user@host/name`, or else the SQLite file at the path `address`.

    A file that does not exist is created, unless `create` is False. Raises DatabaseError.
    """
    if isinstance(address, str) and address.startswith(POSTGRESQL):
        from quorumbook.client.history.postgresql import PostgresqlDatabase  # noqa: PLC0415 - optional driver

        return PostgresqlDatabase(address, limits)
    if isinstance(address, str) and re.match(r"[\w+]+://|(host|dbname|user)=", address):
        # As the name of a file, it would record somewhere else than the user believes.
        raise UnsuitableDatabaseError(
            "the address of a database is postgresql://USER@HOST/NAME, or the path of a file"
        )
    from quorumbook.client.history.sqlite import SqliteDatabase  # noqa: PLC0415

    return SqliteDatabase(Path(address), create=create, limits=limits)
