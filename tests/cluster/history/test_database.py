"""What SQLite and PostgreSQL promise alike."""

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
    """Add a column to it."""
    transaction.execute("ALTER TABLE notes ADD COLUMN count BIGINT NOT NULL DEFAULT 0")


def rows_of(database: Database) -> list[tuple[object, ...]]:
    """Return all notes."""
    with database.transaction(read_only=True) as transaction:
        return transaction.rows("SELECT * FROM notes ORDER BY id")


def test_values_come_back_as_they_went_in(address: str) -> None:
    """Integers of 64 bits, any text, and bytes; sums are integers, too."""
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


def test_a_transaction_that_fails_changes_nothing(address: str) -> None:
    """And the database can be used afterwards."""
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


def test_migrations_run_once(address: str) -> None:
    """Also when several processes start together; a newer database is refused by an older one."""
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


def test_writers_wait_for_each_other(address: str) -> None:
    """Who holds a lock reads what nobody else changes until the end of the transaction."""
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


def test_a_reader_sees_one_state(address: str) -> None:
    """And does not stop a writer."""
    database = open_database(address)
    database.migrate("notes", [create_notes])
    with database.transaction(read_only=True) as reader:
        assert reader.row("SELECT COUNT(*) FROM notes") == (0,)
        with database.transaction() as transaction:
            transaction.execute("INSERT INTO notes (id) VALUES (1)")
        assert reader.row("SELECT COUNT(*) FROM notes") == (0,)
    assert len(rows_of(database)) == 1
    database.close()


def test_a_server_that_restarts_can_be_used_again(postgresql: PostgresqlServer) -> None:
    """The transaction at that moment fails; the next one connects again."""
    database = open_database(postgresql.create_database("restarted"))
    database.migrate("notes", [create_notes])
    postgresql.kill()
    with pytest.raises(DatabaseUnavailableError):
        rows_of(database)
    postgresql.start()
    assert rows_of(database) == []
    database.close()


def test_files_are_private_and_missing_ones_are_named(tmp_path: Path) -> None:
    """What accounts did is for the owner of the folder."""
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


def test_no_message_repeats_a_password() -> None:
    """Addresses can hold one."""
    pytest.importorskip("psycopg")
    database = open_database("postgresql://user:secret@127.0.0.1:1/name")
    with pytest.raises(DatabaseUnavailableError) as failure:
        database.version("notes")
    assert "secret" not in str(failure.value)
    with pytest.raises(DatabaseError, match="USER@HOST") as refusal:
        open_database("postgresql://user:secret@host:port:port/name?what")
    assert "secret" not in str(refusal.value)


def test_where_the_database_is(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A file in the cluster's folder, unless the environment or a saved address says otherwise."""
    monkeypatch.delenv("QUORUMBOOK_HISTORY", raising=False)
    assert history_address(tmp_path) == str(tmp_path / "history" / "history.db")
    (tmp_path / "history").mkdir()
    (tmp_path / "history" / "address").write_text("postgresql://one\n")
    assert history_address(tmp_path) == "postgresql://one"
    monkeypatch.setenv("QUORUMBOOK_HISTORY", "two.db")
    assert history_address(tmp_path) == "two.db"
