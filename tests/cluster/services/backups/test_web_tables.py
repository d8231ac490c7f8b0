"""API keys from before a restored point stay valid; later and revoked ones do not."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.catalogue.migrations import FIRST, MIGRATIONS, migrate
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import contents
from quorumbook.cluster.services.backups.database_restore import RestoredTables, restore_tables
from quorumbook.cluster.services.backups.expiry import TABLES_COPIES_KEPT
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.backups.store import Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.web.users.login.tables import KEYS, LOGINS, ApiKey, Login
from tests.support.backups import GrowingNode, flip_bit
from tests.support.history.postgresql_server import PostgresqlServer

POINT = RestorePoint("", "", 1, 0, 100 * 10**6, 500 * 10**6, "", "", "")
"""Cut at 100 ms and restored at 500 ms."""
Maker = Callable[[str], tuple[str, Database]]


@pytest.fixture(
    params=["sqlite", pytest.param("postgresql", marks=[pytest.mark.integration, pytest.mark.slow])]
)
def make(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Maker]:
    """Return what makes an empty database, and returns it after its address."""
    server = request.getfixturevalue("server") if request.param == "postgresql" else None

    def made(name: str) -> tuple[str, Database]:
        name = f"{name}_{tmp_path.name}"
        address = server.create_database(name) if server else str(tmp_path / name)
        return address, ending.enter_context(closing(open_database(address)))

    with ExitStack() as ending:
        yield made


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresqlServer]:
    started = PostgresqlServer()
    try:
        started.start()
        yield started
    finally:
        started.remove()


def add_key(database: Database, name: str, created_at: int, revoked_at: int = 0) -> None:
    migrate(database, until=FIRST)
    with database.transaction() as transaction:
        KEYS.insert(transaction, ApiKey(name, 1, "Bot", 2, "", created_at, 0, "owner", revoked_at))


def valid(database: Database) -> set[str]:
    with database.transaction(read_only=True) as transaction:
        return {one.id for one in KEYS.select(transaction, "revoked_at = 0")}


def restore(store: Store, database: Database, scratch: Path) -> RestoredTables:
    scratch.mkdir()
    return restore_tables(store, database, POINT, scratch, print)


def test_new_database_gets_keys_revocations_and_pictures_but_no_logins(
    make: Maker, node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    address, old = make("old")
    add_key(old, "early", 10)
    add_key(old, "stolen", 20)
    with old.transaction() as transaction:
        transaction.execute("INSERT INTO web_pictures VALUES ('sun', 'png', ?)", (b"\0\xff",))
        LOGINS.insert(transaction, Login("login", b"wallet", 10**15, 2, "", 0))
    node.grow(10)
    schedule = node.schedule(store, address)
    schedule.run_once()
    add_key(old, "after the backup", 90)
    add_key(old, "after the point", 110)
    with old.transaction() as transaction:
        KEYS.end(transaction, ["stolen"], 120)
    (job,) = (one for one in schedule.jobs if one.name == "database")
    assert [job.run(), job.run(), len(store.tables_copies())] == [True, True, 1]

    _, new = make("new")
    result = restore(store, new, tmp_path / "first")

    assert valid(new) == {"early", "after the backup"}
    assert (result.keys, result.later_keys) == ((2, 2), 1)
    with new.transaction() as transaction:
        assert transaction.rows("SELECT * FROM web_pictures") == [("sun", "png", b"\0\xff")]
        assert LOGINS.select(transaction, "1 = 1") == []

    add_key(new, "of the new cluster", 600)
    restore(store, new, tmp_path / "repeated")
    assert valid(new) == {"early", "after the backup", "of the new cluster"}


@pytest.mark.parametrize("has_tables", [False, True])
def test_empty_successor_of_a_lost_database_does_not_hide_its_copies(
    make: Maker, node: GrowingNode, store: Store, tmp_path: Path, *, has_tables: bool
) -> None:
    def back_up(address: str) -> None:
        schedule = node.schedule(store, address)
        schedule.run_once()
        assert all(job.run() for job in schedule.jobs)

    (lost_address, lost), (address, new) = make(f"lost{has_tables:d}"), make(f"new{has_tables:d}")
    node.grow(10)
    add_key(lost, "early", 10)
    with lost.transaction() as transaction:
        transaction.execute("INSERT INTO web_pictures VALUES ('sun', 'png', ?)", (b"\0",))
    schedule = node.schedule(store, lost_address)
    schedule.run_once()
    add_key(lost, "after the backup", 20)
    assert all(job.run() for job in schedule.jobs)
    if has_tables:
        migrate(new, until=FIRST)
    for _ in range(TABLES_COPIES_KEPT):
        back_up(address)

    restore(store, new, tmp_path / "scratch")

    assert valid(new) == {"early", "after the backup"}
    with new.transaction() as transaction:
        assert transaction.rows("SELECT * FROM web_pictures") == [("sun", "png", b"\0")]


def test_surviving_database_keeps_its_revocations_and_loses_later_keys(
    make: Maker, node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    address, database = make("old")
    add_key(database, "early", 10)
    add_key(database, "stolen", 20)
    node.grow(10)
    node.schedule(store, address).run_once()
    add_key(database, "after the point", 110)
    with database.transaction() as transaction:
        KEYS.end(transaction, ["stolen"], 120)

    restore(store, database, tmp_path / "scratch")

    assert valid(database) == {"early"}


def test_key_that_is_revoked_during_a_backup_stays_revoked(
    node: GrowingNode, store: Store, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    node.grow(10)
    schedule = node.schedule(store, str(tmp_path / "old"))
    (job,) = (one for one in schedule.jobs if one.name == "database")
    with closing(open_database(tmp_path / "old")) as old:
        add_key(old, "stolen", 10)

        def copy_and_revoke(database: Database, target: Path) -> None:
            copy_tables(database, target)
            with old.transaction() as transaction:
                KEYS.end(transaction, ["stolen"], 20)
            assert job.run()

        monkeypatch.setattr(contents, "copy_tables", copy_and_revoke)
        schedule.run_once()
    assert job.run()

    with closing(open_database(tmp_path / "new")) as new:
        assert restore(store, new, tmp_path / "scratch").keys == (0, 1)


def test_tables_of_an_older_version_are_copied_unchanged_and_migrated_at_the_restore(
    make: Maker, tmp_path: Path
) -> None:
    (_, old), (_, new) = make("old"), make("new")
    old.migrate(FIRST, MIGRATIONS[FIRST][:2])
    with old.transaction() as transaction:
        transaction.execute("INSERT INTO web_keys VALUES ('early', 1, '', 2, '', 10, 0, 0)")
    copy_tables(old, tmp_path / "copy")
    load_tables(tmp_path / "copy", new)

    assert (old.version(FIRST), valid(new)) == (2, {"early"})


def test_damaged_copy_gives_way_to_the_one_before_with_a_warning(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    warnings: list[str] = []
    with closing(open_database(tmp_path / "old")) as database:
        add_key(database, "early", 10)
    node.grow(10)
    schedule = node.schedule(store, str(tmp_path / "old"))
    schedule.run_once()
    assert all(job.run() for job in schedule.jobs)
    flip_bit(Path(store.address, store.tables_copies()[-1].name))

    with closing(open_database(tmp_path / "new")) as database:
        restore_tables(store, database, None, tmp_path, warnings.append)
        assert valid(database) == {"early"}
    assert "differs from what was written" in warnings[0]


def test_database_that_fails_does_not_prevent_the_backup_of_the_node_but_shows(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    node.grow(10)
    schedule = node.schedule(store, str(tmp_path / "missing.db"))
    with pytest.raises(DeploymentError, match="was saved, but it lacks the database"):
        schedule.run_once()

    assert [job.name for job in schedule.jobs if not job.run()] == ["database", "backup"]
    assert len(store.backups()) == 1
    assert schedule.trouble().startswith("database: ")
