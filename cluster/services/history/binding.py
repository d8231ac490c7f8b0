"""Ties a database to one cluster and its log, and tells its readers when that no longer holds."""

import asyncio
from typing import TYPE_CHECKING

from quorumbook.client.history import (
    source,
)
from quorumbook.client.history.database import Database
from quorumbook.client.history.log_marks import Verified, check_mark, read_mark
from quorumbook.client.history.source import HistoryMismatchError, OtherClusterError, update_source
from quorumbook.cluster.services.history.migrations import MIGRATIONS

if TYPE_CHECKING:
    from quorumbook.client.streams.reader import Reader


def create_tables(database: Database) -> None:
    """Create the tables of the history, or bring them up to date. Raises DatabaseError."""
    with database.transaction(read_only=True) as transaction:
        source.require_loaded(transaction, only_dump=True)
    database.migrate_all(MIGRATIONS)


def prepare(database: Database) -> None:
    """Make sure that a recorder can work with a database. Raises UnsuitableDatabaseError."""
    database.check_writable("history_")
    create_tables(database)


def prepare_recording(database: Database) -> None:
    """Do the same, after a restore has ended: positions and totals continue those of its dump."""
    with database.transaction(read_only=True) as transaction:
        source.require_loaded(transaction)
    prepare(database)


async def bind(database: Database, reader: Reader) -> Verified:
    """Return a node whose log continues the history.

    Raises HistoryMismatchError; from then on, queries raise it too.
    """
    mark = await asyncio.to_thread(read_mark, database)
    try:
        verified = await check_mark(mark, reader)
    except OtherClusterError:
        raise  # The history is right, and this recorder has the wrong address.
    except HistoryMismatchError as error:
        await asyncio.to_thread(_update, database, mismatch=str(error))
        raise
    cluster_id = verified.connection.cluster
    await asyncio.to_thread(_update, database, cluster_id=cluster_id, mismatch="")
    return verified


def _update(database: Database, **values: object) -> None:
    with database.transaction() as transaction:
        update_source(transaction, **values)
