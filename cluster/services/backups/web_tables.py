"""API keys, catalogue and the other web tables: copied to a SQLite file, and back to a database."""

import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Final, NamedTuple

from blake3 import blake3

from quorumbook.client.history.database import (
    MAINTENANCE_LIMITS,
    Database,
    DatabaseError,
    Row,
    Transaction,
    open_database,
)
from quorumbook.cluster.runtime.catalogue import (
    member_tables,
    moderation_tables,
    name_skeletons,
    play_tables,
)
from quorumbook.cluster.runtime.catalogue.migrations import FIRST, MIGRATIONS, migrate
from quorumbook.cluster.runtime.catalogue.store import now_ms

PICTURES: Final = "web_pictures"
_NEVER_COPIED: Final = (
    name_skeletons.TABLE,
    member_tables.LINKS,
    "web_logins",
    "web_requests",
    "web_changes",
)
"""People log in again, so no login that has ended can return. Requests expire in minutes.
The log of changes comes last, because deleting the others adds to it."""
_LEADERBOARD: Final = "web_leaderboard"
_GROUPS_LEFT_OUT: Final = frozenset(
    {
        *("web_changes", "web_heartbeats", "web_key_uses", "web_name_skeletons"),
        *("web_live_prices", "web_live_scores", "web_recent_prices", "web_parlay_legs"),
    }
)
"""Their rows are short-lived, or derived from others. All others are copied, also a new one."""
_GROUPS: Final = {name: group for name, group in MIGRATIONS.items() if name not in _GROUPS_LEFT_OUT}
_ROWS: Final = 200
"""In memory at a time; a picture is a row."""


class KeyCounts(NamedTuple):
    """The API keys of a database."""

    valid: int
    revoked: int


def copy_tables(database: Database, target: Path, *, pictures: bool = True) -> bytes:
    """Write one state of the web tables to the new file `target`; return a digest of the rows.

    The file has the version of the database's tables. Raises DatabaseError.
    """
    versions = {name: database.version(name) for name in _GROUPS}
    if any(version > len(_GROUPS[name]) for name, version in versions.items()):
        raise DatabaseError(f"a newer version wrote {database.name}: back it up with that version")
    digest = blake3()
    with closing(open_database(target, limits=MAINTENANCE_LIMITS)) as copy:
        copy.migrate_all({name: _GROUPS[name][:version] for name, version in versions.items()})
        with (
            database.transaction(read_only=True, limits=MAINTENANCE_LIMITS) as source,
            copy.transaction() as written,
        ):
            for table, columns in _tables_in(written).items():
                if pictures or table != PICTURES:
                    for rows in _rows_of(source, table, columns):
                        written.insert(table, columns, rows)
                        digest.update(repr((table, rows)).encode())
    _keep_one_file(target)
    return digest.digest()


def has_rows(file: Path) -> bool:
    """Return whether a copy has any row. Otherwise its database may only replace a lost one."""
    with (
        closing(open_database(file, create=False, limits=MAINTENANCE_LIMITS)) as copy,
        copy.transaction(read_only=True) as source,
    ):
        queries = [f"SELECT 1 FROM {table} LIMIT 1" for table in _tables_in(source)]  # noqa: S608
        found = any(source.row(query) for query in queries)
    _keep_one_file(file)
    return found


def remove_tables_rows(file: Path) -> None:
    """Leave only the history in a copy of a SQLite database: the web tables have their own file."""
    with (
        closing(open_database(file, limits=MAINTENANCE_LIMITS)) as copy,
        copy.transaction() as transaction,
    ):
        transaction.rows("PRAGMA secure_delete = ON")
        for table in (*_tables_in(transaction), *_NEVER_COPIED):
            if transaction.has_table(table):
                transaction.execute(f"DELETE FROM {table}")  # noqa: S608 - names from the program
    _keep_one_file(file)


def _keep_one_file(file: Path) -> None:
    """Move the write-ahead log into the file, so that reading it later adds no other files."""
    with closing(sqlite3.connect(file)) as connection:
        connection.execute("PRAGMA journal_mode = DELETE")


def load_tables(file: Path, database: Database, *, only: str = "") -> None:
    """Add what a database lacks from a copy, which is changed to this version's tables.

    A key is revoked afterwards if it is in either of the two. Raises DatabaseError.
    """
    migrate(database, until=FIRST)
    with closing(open_database(file, create=False, limits=MAINTENANCE_LIMITS)) as copy:
        migrate(copy, until=FIRST)
        groups = {name: group for name, group in _GROUPS.items() if copy.version(name)}
        database.migrate_all(groups)
        copy.migrate_all(groups)
        with (
            copy.transaction(read_only=True) as source,
            database.transaction(limits=MAINTENANCE_LIMITS) as target,
        ):
            tables = _tables_in(source)
            if only:
                tables = {only: tables[only]}
            else:
                _take_changes(source, target)
                if target.row(f"SELECT 1 FROM {_LEADERBOARD} LIMIT 1"):  # noqa: S608
                    del tables[_LEADERBOARD]  # Whoever it lacks may have left it.
            for table, columns in tables.items():
                statement = (
                    f"INSERT INTO {table} ({', '.join(columns)}) "  # noqa: S608
                    f"VALUES ({', '.join('?' * len(columns))}) ON CONFLICT DO NOTHING"
                )
                for rows in _rows_of(source, table, columns):
                    target.execute_many(statement, rows)
            if _LEADERBOARD in tables and target.has_table(name_skeletons.TABLE):
                name_skeletons.index_all_names(target)
            if not only and target.has_table(moderation_tables.REQUESTS):
                # The copy's may have run since. The database's own may be ahead of the log.
                moderation_tables.note_restore(target)


def _take_changes(source: Transaction, target: Transaction) -> None:
    """Revoke the keys that the copy knows as revoked, and drop texts that it has newer ones for."""
    target.execute_many(
        "UPDATE web_keys SET revoked_at = ? WHERE id = ? AND revoked_at = 0",
        source.rows("SELECT revoked_at, id FROM web_keys WHERE revoked_at > 0"),
    )
    target.execute_many(
        "DELETE FROM web_catalogue WHERE kind = ? AND number = ? AND changed_at < ?",
        source.rows("SELECT kind, number, changed_at FROM web_catalogue"),
    )
    member_tables.drop_older_rows(source, target)
    if source.has_table("web_moderators"):
        target.execute_many(
            "DELETE FROM web_moderators WHERE address = ? AND changed_ns < ?",
            source.rows("SELECT address, changed_ns FROM web_moderators"),
        )
    if source.has_table("web_play_seasons"):  # A season or an invitation ends only once.
        target.execute_many(
            "UPDATE web_play_seasons SET ended_at = ? WHERE number = ? AND ended_at = 0",
            source.rows("SELECT ended_at, number FROM web_play_seasons"),
        )
        for one in play_tables.all_invitations(source):
            if one.has_ended:
                play_tables.end_invitation(target, one.code)


def revoke_keys_made_between(database: Database, after_ns: int, before_ns: int) -> int:
    """Revoke keys, and return how many. They stay listed, so every machine learns of their end."""
    with database.transaction() as transaction:
        return transaction.execute(
            "UPDATE web_keys SET revoked_at = ? "
            "WHERE created_at > ? AND created_at <= ? AND revoked_at = 0",
            (now_ms(), after_ns // 10**6, before_ns // 10**6),
        )


def revoke_keys_of(file: Path, database: Database, *, made_after_ns: int = 2**63 - 1) -> int:
    """Revoke the keys that are revoked in a copy, or that it has from after a time; count them."""
    with closing(open_database(file, create=False, limits=MAINTENANCE_LIMITS)) as copy:
        migrate(copy, until=FIRST)
        with copy.transaction(read_only=True) as source:
            ended = source.rows(
                "SELECT revoked_at, id FROM web_keys WHERE revoked_at > 0 OR created_at > ?",
                (made_after_ns // 10**6,),
            )
    with database.transaction(limits=MAINTENANCE_LIMITS) as target:
        valid = {key for (key,) in target.rows("SELECT id FROM web_keys WHERE revoked_at = 0")}
        rows = [(revoked_at or now_ms(), key) for revoked_at, key in ended if key in valid]
        target.execute_many("UPDATE web_keys SET revoked_at = ? WHERE id = ?", rows)
    return len(rows)


def count_keys(database: Database) -> KeyCounts:
    """Return how many keys a database with web tables has."""
    with database.transaction(read_only=True) as transaction:
        ((total, revoked),) = transaction.rows(
            "SELECT count(*), count(NULLIF(revoked_at, 0)) FROM web_keys"
        )
    return KeyCounts(total - revoked, revoked)


def _tables_in(file: Transaction) -> dict[str, list[str]]:
    """Return the columns of each web table of a SQLite file, so a new table is never forgotten."""
    names = file.rows("SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB 'web_*'")
    tables = {
        table: [row[0] for row in file.rows("SELECT name FROM pragma_table_info(?)", (table,))]
        for (table,) in sorted(names)
        if table not in _NEVER_COPIED
    }
    for table, columns in tables.items():  # The names go into statements on another database.
        if not all(re.fullmatch("[a-z0-9_]+", name) for name in (table, *columns)):
            raise DatabaseError(f"the table {table!r} has a name that no version has written")
    return tables


def _rows_of(transaction: Transaction, table: str, columns: list[str]) -> Iterator[list[Row]]:
    statement = f"SELECT {', '.join(columns)} FROM {table} ORDER BY 1, 2"  # noqa: S608
    return transaction.iterate(statement, size=_ROWS)
