"""A web process learns of each changed key, login and text, without reading the others."""

import asyncio
import itertools
import secrets
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.client.history import sqlite
from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue import change_log
from quorumbook.cluster.runtime.catalogue.store import LIMITS, Store, now_ms
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects, write_entry
from quorumbook.cluster.services.web.exchange.catalogue import Catalogue
from quorumbook.cluster.services.web.users.login import permissions
from quorumbook.cluster.services.web.users.login.local_copy import LocalCopy
from quorumbook.cluster.services.web.users.login.permissions import Permissions
from quorumbook.cluster.services.web.users.login.tables import (
    KEYS,
    LOGIN_SECONDS,
    LOGINS,
    ApiKey,
    Login,
)
from tests.support.history.postgresql_server import PostgresqlServer

ON_SERVER = pytest.param("postgresql", marks=[pytest.mark.integration, pytest.mark.slow])
only_sqlite = pytest.mark.parametrize("store", ["sqlite"], indirect=True)
only_postgresql = pytest.mark.parametrize("store", [ON_SERVER], indirect=True)


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresqlServer]:
    server = PostgresqlServer()
    try:
        server.start()
        yield server
    finally:
        server.remove()


@pytest.fixture(params=["sqlite", ON_SERVER])
def store(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Store]:
    address = str(tmp_path / "web.db")
    if request.param == "postgresql":
        address = request.getfixturevalue("server").create_database(f"w{secrets.token_hex(4)}")
    limits = LIMITS._replace(connect=60.0, statement=60.0, idle=60.0)
    with closing(Store(open_database(address, limits=limits))) as store:
        store.migrate()
        yield store


class Machine:
    """The keys and logins of one machine."""

    def __init__(self, store: Store, folder: Path) -> None:
        self.copy = LocalCopy(folder)
        self.permissions = Permissions(store, self.copy, 3_600)
        self.permissions.compare()

    def valid(self) -> set[str]:
        """Compare with the database, and return the logins that the copy accepts."""
        self.permissions.compare()
        assert not self.permissions.copy_failure
        return {one.name for one in self.copy.select(LOGINS, "1 = 1", ()) if not one.ended_at}


@pytest.fixture
def machine(store: Store, tmp_path: Path) -> Iterator[Machine]:
    machine = Machine(store, tmp_path / "machine")
    with closing(machine.permissions):
        yield machine


@pytest.fixture
def steps_of(monkeypatch: pytest.MonkeyPatch) -> Callable[[Callable[[], object]], int]:
    """Return what counts the steps of SQLite's virtual machine during some work."""
    steps: list[None] = []

    def counted(connection: sqlite3.Connection) -> sqlite3.Connection:
        connection.set_progress_handler(lambda: steps.append(None), 1)
        return connection

    def count(work: Callable[[], object]) -> int:
        steps.clear()
        with monkeypatch.context() as patch:
            patch.setattr(sqlite._Connection, "timed", counted)
            work()
        return len(steps)

    return count


def login(name: str, expires_at: int = 1 << 50, ended_at: int = 0) -> Login:
    return Login(name, b"wallet", expires_at, 2, "cluster", ended_at)


def add(store: Store, *logins: Login) -> None:
    with store.database.transaction() as transaction:
        transaction.insert(LOGINS.name, LOGINS.columns, logins)


def sql(store: Store, *statements: str) -> None:
    with store.database.transaction() as transaction:
        for statement in statements:
            transaction.execute(statement)


def column(store: Store, query: str) -> list[Any]:
    with store.database.transaction(read_only=True) as transaction:
        return [row[0] for row in transaction.rows(query)]


def test_changes_made_with_sql_arrive_at_the_next_comparison(
    store: Store, machine: Machine
) -> None:
    add(store, *map(login, ("a1", "a2", "b1", "b2")))
    with store.database.transaction() as transaction:
        KEYS.insert(transaction, ApiKey("k1", 1, "", 2, "10.0.0.1", 1, 0, "owner", 0))
    assert machine.valid() == {"a1", "a2", "b1", "b2"}

    sql(
        store,
        "UPDATE web_logins SET ended_at = 1 WHERE name = 'a1'",
        "DELETE FROM web_logins WHERE name = 'a2'",
        "UPDATE web_logins SET name = 'c1' WHERE name = 'b1'",
        "UPDATE web_keys SET networks = '10.0.0.2'",
    )

    assert machine.valid() == {"b2", "c1"}
    assert [one.networks for one in machine.copy.find(KEYS, ["k1"])] == ["10.0.0.2"]
    sql(store, f"{'DELETE FROM' if store.database.kind == 'sqlite' else 'TRUNCATE'} web_logins")
    assert machine.valid() == set()


def test_ends_that_the_database_lacks_are_written_to_it(
    store: Store, machine: Machine, monkeypatch: pytest.MonkeyPatch
) -> None:
    add(store, login("a1"), login("a2"), login("a3", ended_at=1))
    machine.valid()
    machine.copy.end(LOGINS, ["a1"])
    machine.valid()
    assert column(store, "SELECT name FROM web_logins WHERE ended_at = 0") == ["a2"]

    monkeypatch.setattr(permissions, "_LATE_END_MS", -60_000)  # These ends are old now.
    sql(store, "UPDATE web_logins SET ended_at = 0")

    assert machine.valid() == {"a2"}
    assert column(store, "SELECT name FROM web_logins WHERE ended_at = 0") == ["a2"]


def test_restored_log_with_the_same_numbers_hides_no_change(store: Store, machine: Machine) -> None:
    add(store, login("a1"), login("a2"))
    assert machine.valid() == {"a1", "a2"}
    (last,) = column(store, "SELECT max(number) FROM web_changes")

    sql(store, "DELETE FROM web_logins WHERE name = 'a2'")
    sql(store, f"DELETE FROM web_changes WHERE number > {last}")  # noqa: S608
    sql(store, "UPDATE web_changes SET token = token / 2 - 1")
    add(store, login("b1"))

    assert machine.valid() == {"a1", "b1"}


def test_old_logins_and_changes_are_removed_and_a_late_reader_misses_nothing(
    store: Store, machine: Machine, monkeypatch: pytest.MonkeyPatch
) -> None:
    now, week = now_ms(), LOGIN_SECONDS * 1_000
    add(store, login("a1"), login("a2", 0, now - week // 2), login("a3", 0, now - 2 * week))
    add(store, *(login(f"b{one}", now - 1) for one in range(5)))
    machine.valid()
    monkeypatch.setattr(change_log, "CHANGES_KEPT", 2)
    monkeypatch.setattr(permissions, "_REMOVED_AT_ONCE", 3)

    asyncio.run(machine.permissions.remove_old_rows())

    assert column(store, "SELECT name FROM web_logins ORDER BY 1") == ["a1", "a2"]
    assert len(column(store, "SELECT number FROM web_changes")) <= 5
    assert machine.valid() == {"a1"}


def test_changes_arrive_while_a_trigger_is_missing(store: Store, machine: Machine) -> None:
    trigger = {"sqlite": "web_changes_web_logins_insert", "postgresql": "web_changes ON web_logins"}
    sql(store, f"DROP TRIGGER {trigger[store.database.kind]}")
    add(store, login("a1"))
    assert machine.valid() == {"a1"}

    sql(store, "DELETE FROM schema_versions WHERE name = 'web_changes'")  # As in an older dump.
    machine.valid()
    add(store, login("a2"))
    assert column(store, "SELECT name FROM web_changes ORDER BY number")[-1] == "a2"


@only_postgresql
def test_open_transaction_delays_nobody_and_its_change_arrives_late(
    store: Store, machine: Machine
) -> None:
    add(store, login("a1"))
    with store.database.transaction() as slow:
        LOGINS.end(slow, ["a1"], 1)
        add(store, login("a2"))
        assert machine.valid() == {"a1", "a2"}

    assert machine.valid() == {"a2"}


@only_postgresql
def test_change_that_bypasses_the_triggers_arrives_with_the_comparison_of_all_rows(
    store: Store, machine: Machine, monkeypatch: pytest.MonkeyPatch
) -> None:
    add(store, login("a1"))
    machine.valid()
    sql(store, "SET LOCAL session_replication_role = replica", "DELETE FROM web_logins")
    assert machine.valid() == {"a1"}

    monkeypatch.setattr(permissions, "_COMPARE_ALL_MS", -1)
    assert machine.valid() == set()


@only_sqlite
def test_login_and_comparison_cost_the_same_with_many_other_logins(
    store: Store,
    machine: Machine,
    steps_of: Callable[[Callable[[], object]], int],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def work() -> None:
        asyncio.run(machine.permissions.add(LOGINS, login(secrets.token_hex(8))))
        machine.permissions.compare()
        asyncio.run(machine.permissions.remove_old_rows())

    monkeypatch.setattr(permissions, "_LATE_END_MS", -60_000)
    alone = steps_of(work)
    add(store, *(login(secrets.token_hex(8)) for _ in range(1_000)))
    add(store, *(login(secrets.token_hex(8), 0, now_ms()) for _ in range(1_000)))
    machine.valid()

    assert steps_of(work) < 1.5 * alone


class Texts:
    """A catalogue about events, with a clock that makes every reading due."""

    def __init__(self, store: Store) -> None:
        self.store = store
        self.events: dict[int, Any] = {}
        self.subjects = Subjects(b"cluster", self.events, {})
        clock = itertools.count(step=2.0).__next__
        self.catalogue = Catalogue(store, clock, lambda: self.subjects, lambda: asyncio.sleep(0))

    def describe(self, *numbers: int, **texts: str) -> None:
        with self.store.database.transaction() as transaction:
            for number in numbers:
                self.events[number] = SimpleNamespace(name=f"Event {number}", started=False)
                write_entry(transaction, Kind.EVENT, number, texts, self.subjects)

    def rules(self, number: int) -> str:
        asyncio.run(self.catalogue._read())
        return self.catalogue.about(Kind.EVENT, number, "").rules


def test_catalogue_follows_changed_deleted_and_reloaded_entries(store: Store) -> None:
    texts = Texts(store)
    texts.describe(1, rules="first", slug="rain")
    texts.describe(2, 3, rules="first")
    assert (texts.rules(1), texts.catalogue.number(Kind.EVENT, "rain")) == ("first", 1)
    archived = texts.events.pop(3)
    assert texts.rules(3) == ""

    sql(
        store,
        "UPDATE web_catalogue SET rules = 'second', slug = replace(slug, 'rain', 'snow')",
        "DELETE FROM web_catalogue WHERE number = 2",
    )

    assert [texts.rules(1), texts.rules(2)] == ["second", ""]
    assert [texts.catalogue.number(Kind.EVENT, one) for one in ("rain", "snow")] == [0, 1]
    texts.events[3] = archived
    assert texts.rules(3) == "second"


@only_sqlite
def test_reading_the_catalogue_costs_the_same_with_many_other_entries(
    store: Store, steps_of: Callable[[Callable[[], object]], int]
) -> None:
    texts = Texts(store)

    def steps_after_a_change(rules: str) -> int:
        texts.rules(1)
        texts.describe(1, rules=rules)
        return steps_of(lambda: [texts.rules(1) for _ in range(4)])

    alone = steps_after_a_change("first")
    texts.describe(*range(2, 200), rules="other")

    assert steps_after_a_change("second") < 1.5 * alone
    assert texts.rules(1) == "second"
