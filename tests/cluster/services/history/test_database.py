"""The database layer behaves the same on SQLite and PostgreSQL."""

import stat
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from quorumbook.client.history.database import (
    ConstraintError,
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Transaction,
    open_database,
)
from quorumbook.client.history.location import history_address
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration


def create_notes(transaction: Transaction) -> None:
    """Create a table."""
    transaction.execute("CREATE TABLE notes (id BIGINT PRIMARY KEY, text TEXT, data BYTEA)")


def add_count(transaction: Transaction) -> None:
    """Add a column to the table."""
    transaction.execute("ALTER TABLE notes ADD COLUMN count BIGINT NOT NULL DEFAULT 0")


def rows_of(database: Database) -> list[tuple[object, ...]]:
    """Return all notes."""
    with database.transaction(read_only=True) as transaction:
        return transaction.rows("SELECT * FROM notes ORDER BY id")


def test_integers_text_and_bytes_round_trip_through_the_database(address: str) -> None:
    database = open_database(address)
    database.migrate("notes", [create_notes])
    wanted = [(1, "100 % 'quoted' ? \N{SNOWMAN}", b"\0\xff"), ((1 << 63) - 1, None, None)]
    with database.transaction() as transaction:
        transaction.execute("INSERT INTO notes VALUES (?, ?, ?)", wanted[0])
        transaction.insert("notes", ("id", "text", "data"), wanted[1:])
    assert rows_of(database) == wanted
    with database.transaction(read_only=True) as transaction:
        assert transaction.row("SELECT SUM(id) FROM notes WHERE text LIKE '%quoted%'") == (1,)
        assert list(transaction.iterate("SELECT id FROM notes ORDER BY id", size=1)) == [
            [(1,)],
            [((1 << 63) - 1,)],
        ]
    database.close()


def test_failed_transaction_is_rolled_back(address: str) -> None:
    database = open_database(address)
    database.migrate("notes", [create_notes])
    with pytest.raises(ConstraintError), database.transaction() as transaction:  # noqa: PT012
        transaction.execute("INSERT INTO notes (id) VALUES (1)")
        transaction.execute("INSERT INTO notes (id) VALUES (1)")
    assert rows_of(database) == []
    with pytest.raises(DatabaseError), database.transaction() as transaction:
        transaction.execute("SELECT nonsense")
    assert rows_of(database) == []
    database.close()


def test_concurrent_migrations_run_once_and_a_newer_schema_is_refused(address: str) -> None:
    databases = [open_database(address) for _ in range(4)]
    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda one: one.migrate("notes", [create_notes]), databases))
    databases[0].migrate("other", [])
    databases[0].migrate("notes", [create_notes, add_count])
    assert databases[1].version("notes") == 2
    with databases[1].transaction() as transaction:
        transaction.execute("INSERT INTO notes (id) VALUES (1)")
    assert rows_of(databases[2]) == [(1, None, None, 0)]
    with pytest.raises(DatabaseError, match="written by a newer version"):
        databases[3].migrate("notes", [create_notes])
    for database in databases:
        database.close()


def test_lock_serializes_concurrent_writers(address: str) -> None:
    database = open_database(address)
    database.migrate("notes", [create_notes])
    with database.transaction() as transaction:
        transaction.execute("INSERT INTO notes (id, text) VALUES (0, '0')")

    def increment(_: int) -> None:
        with database.transaction() as transaction:
            transaction.lock("notes")
            row = transaction.row("SELECT text FROM notes")
            assert row is not None
            transaction.execute("UPDATE notes SET text = ?", (str(int(row[0]) + 1),))

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(increment, range(40)))
    assert rows_of(database) == [(0, "40", None)]
    database.close()


def test_reader_sees_one_snapshot_and_does_not_block_a_writer(address: str) -> None:
    database = open_database(address)
    database.migrate("notes", [create_notes])
    with database.transaction(read_only=True) as reader:
        assert reader.row("SELECT COUNT(*) FROM notes") == (0,)
        with database.transaction() as transaction:
            transaction.execute("INSERT INTO notes (id) VALUES (1)")
        assert reader.row("SELECT COUNT(*) FROM notes") == (0,)
    assert len(rows_of(database)) == 1
    database.close()


def test_database_reconnects_after_a_server_restart(postgresql: PostgresqlServer) -> None:
    database = open_database(postgresql.create_database("restarted"))
    database.migrate("notes", [create_notes])
    postgresql.kill()
    with pytest.raises(DatabaseUnavailableError):
        rows_of(database)
    postgresql.start()
    assert rows_of(database) == []
    database.close()


def test_sqlite_files_are_private_and_missing_or_corrupt_ones_are_reported(tmp_path: Path) -> None:
    file = tmp_path / "new" / "history.db"
    with pytest.raises(DatabaseError, match="there is no database"):
        open_database(file, create=False)
    database = open_database(file)
    database.migrate("notes", [create_notes])
    assert {stat.S_IMODE(one.stat().st_mode) for one in file.parent.iterdir()} == {0o600}
    database.close()
    file.write_text("this is not a database, whatever its name says")
    with pytest.raises(DatabaseError, match="not a database"):
        open_database(file).version("notes")


def test_connection_that_comes_back_after_close_is_closed_with_its_database(tmp_path: Path) -> None:
    database = open_database(tmp_path / "history.db")
    with database.transaction() as transaction:
        transaction.execute("CREATE TABLE numbers (number BIGINT)")
        database.close()
    log = tmp_path / "history.db-wal"
    assert log.exists()

    del database

    assert not log.exists()  # SQLite deletes it when the last connection closes.


def test_database_errors_do_not_contain_the_password() -> None:
    pytest.importorskip("psycopg")
    database = open_database("postgresql://user:secret@127.0.0.1:1/name")
    with pytest.raises(DatabaseUnavailableError) as failure:
        database.version("notes")
    assert "secret" not in str(failure.value)
    with pytest.raises(DatabaseError, match="USER@HOST") as refusal:
        open_database("postgresql://user:secret@host:port:port/name?what")
    assert "secret" not in str(refusal.value)


def test_history_address_comes_from_environment_then_saved_address_then_default(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("QUORUMBOOK_HISTORY", raising=False)
    assert history_address(tmp_path) == str(tmp_path / "history" / "history.db")
    (tmp_path / "history").mkdir()
    (tmp_path / "history" / "address").write_text("postgresql://one\n")
    assert history_address(tmp_path) == "postgresql://one"
    monkeypatch.setenv("QUORUMBOOK_HISTORY", "two.db")
    assert history_address(tmp_path) == "two.db"


@pytest.mark.parametrize("count", [0, 1, 2, 600])
@pytest.mark.parametrize("last", [-(1 << 62), None])
def test_upsert_adds_to_any_number_of_rows(address: str, count: int, last: int | None) -> None:
    rows: list[tuple[int, int | None]] = [(key, key + (1 << 61)) for key in range(count)]
    rows[-1:] = [(count, last)] if count else []
    database = open_database(address)
    with database.transaction() as transaction:
        transaction.execute("CREATE TABLE sums (id BIGINT PRIMARY KEY, n BIGINT)")
        for _ in range(2):
            adding = {"n": "sums.n + excluded.n"}
            transaction.upsert("sums", ("id", "n"), rows, key=("id",), changes=adding)
        found = transaction.rows("SELECT * FROM sums ORDER BY id")
    database.close()
    assert found == [(key, value and 2 * value) for key, value in rows]
