"""The last release's databases are copied whole, between SQLite and PostgreSQL."""

from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from itertools import count
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.statements import CARRIED_PURCHASES
from quorumbook.cluster.operations.database_copy import load_database, save_database
from quorumbook.cluster.services.history.retention import create_purchases_table
from tests.cluster.services.history.conftest import postgresql
from tests.released.installed import unpack
from tests.released.release import upgraded_release
from tests.released.web import databases
from tests.support.history.postgresql_server import PostgresqlServer

__all__ = ["postgresql"]
pytestmark = pytest.mark.integration
_numbers = count(1)


@pytest.fixture
def target(postgresql: PostgresqlServer) -> str:
    return postgresql.create_database(f"moved_{next(_numbers)}")


@pytest.fixture
def play(tmp_path: Path) -> Path:
    unpack(upgraded_release().archive("play-data"), tmp_path / "play")
    return tmp_path / "play/history/history.db"


def tables_of(file: Path) -> Iterator[tuple[str, str]]:
    with closing(open_database(file)) as database, database.transaction() as rows:
        for (table,) in rows.rows("SELECT name FROM sqlite_master WHERE type = 'table'"):
            if table not in {"schema_versions", "web_changes"}:
                columns = rows.rows("SELECT name FROM pragma_table_info(?)", (table,))
                yield table, ", ".join(name for (name,) in columns)


def content(address: str | Path, like: Path) -> dict[str, Counter[object]]:
    """Return the rows of all tables that the SQLite file `like` has."""
    tables = dict(tables_of(like))
    with closing(open_database(address)) as database, database.transaction() as rows:
        return {
            table: Counter(rows.rows(f"SELECT {columns} FROM {table}"))  # noqa: S608
            for table, columns in tables.items()
        }


def copy(source: str | Path, file: Path, target: str) -> list[str]:
    with closing(open_database(source)) as old, closing(open_database(target)) as new:
        unknown = save_database(old, file)
        load_database(file, new)
    return unknown


def test_each_row_of_a_community_arrives_and_its_file_is_unchanged(
    play: Path, target: str, tmp_path: Path
) -> None:
    before, written = content(play, play), play.read_bytes()

    assert copy(play, tmp_path / "copy.db", target) == []

    assert content(target, play) == before
    assert play.read_bytes() == written
    for table in ("web_keys", "web_logins", "web_moderators", "web_play_users", "history_trades"):
        assert before[table], table


def test_each_row_arrives_from_postgresql(
    postgresql: PostgresqlServer, target: str, tmp_path: Path
) -> None:
    unpack(upgraded_release().archive("web-data"), tmp_path / "web")
    source, file = postgresql.create_database("began_with_up"), tmp_path / "copy.db"
    databases.load(source, tmp_path / "web" / databases.DUMP)
    before = content(source, released := tmp_path / "web/history/history.db")

    assert copy(source, file, target) == []

    assert content(target, released) == before
    assert content(target, file) == content(source, file)
    assert before["history_log"]
    assert before["web_pictures"]


def test_rows_of_several_months_get_their_partitions(
    play: Path, target: str, tmp_path: Path
) -> None:
    with closing(open_database(play)) as database, database.transaction() as rows:
        rows.execute("UPDATE history_entries SET stamp_ns = stamp_ns - account * ?", (4 * 10**15,))

    copy(play, tmp_path / "copy.db", target)

    assert content(target, play) == content(play, play)


def test_second_attempt_replaces_what_the_first_has_loaded(
    play: Path, target: str, tmp_path: Path
) -> None:
    copy(play, tmp_path / "first.db", target)
    with closing(open_database(play)) as database, database.transaction() as rows:
        assert rows.execute("UPDATE web_keys SET revoked_at = 7")
        assert rows.execute("DELETE FROM web_moderators")

    copy(play, tmp_path / "second.db", target)

    assert content(target, play) == content(play, play)


def test_purchases_that_a_removal_has_kept_arrive(
    play: Path, postgresql: PostgresqlServer, target: str, tmp_path: Path
) -> None:
    purchase = (3, 0, 1, 1, 10, 4_000, 7)
    with closing(open_database(play)) as database, database.transaction() as rows:
        create_purchases_table(rows)
        rows.execute(f"INSERT INTO {CARRIED_PURCHASES} VALUES {purchase}")  # noqa: S608
    second = postgresql.create_database("moved_twice")

    assert copy(play, tmp_path / "first.db", target) == []
    assert copy(target, tmp_path / "second.db", second) == []

    assert content(second, play)[CARRIED_PURCHASES] == Counter([purchase])


def test_unknown_table_is_named_if_it_has_rows(play: Path, target: str, tmp_path: Path) -> None:
    with closing(open_database(play)) as database, database.transaction() as rows:
        rows.execute("CREATE TABLE web_notes AS SELECT 1 AS number")
        rows.execute("CREATE TABLE web_drafts (number BIGINT)")

    assert copy(play, tmp_path / "copy.db", target) == ["web_notes"]
