"""A database that exists already is set up by an owner who is no superuser."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

import psycopg
import pytest

from quorumbook.client.history.database import DatabaseUnavailableError, open_database
from quorumbook.client.history.postgresql import COPIED_LEAST
from quorumbook.cluster.operations.launch.databases import existing
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import new_passwords
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.history.partitions import Month, Partitions
from quorumbook.cluster.services.web.exchange.leader_names import write_name
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.users.login.permissions import open_permissions
from tests.cluster.services.history.test_roles import query
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.slow
_NOW: Final = "SELECT extract(epoch FROM now())::bigint"
_CREATE: Final = ("CREATE ROLE owner LOGIN CREATEROLE", "CREATE DATABASE exchange OWNER owner")


@pytest.fixture
def server() -> Iterator[PostgresqlServer]:
    server = PostgresqlServer()
    try:
        server.start()
        server.sql("postgres", *_CREATE)
        yield server
    finally:
        server.remove()


def set_up(server: PostgresqlServer, name: str = "exchange") -> str:
    address = server.address(name, "owner")
    existing.set_up(address, new_passwords(), is_new=True)
    existing.bring_up_to_date(address)
    return address


def test_unsuitable_database_is_named_and_stays_unchanged(server: PostgresqlServer) -> None:
    for harm, repair, message in (
        ("ALTER ROLE owner NOCREATEROLE", "ALTER ROLE owner CREATEROLE", "CREATEROLE"),
        ("ALTER ROLE owner NOLOGIN", "ALTER ROLE owner LOGIN", "refuses the owner's login"),
        ("ALTER SCHEMA public OWNER TO tester", "ALTER SCHEMA public OWNER TO owner", "schema"),
        (
            "ALTER DATABASE exchange OWNER TO tester",
            "ALTER DATABASE exchange OWNER TO owner",
            "must own the database",
        ),
    ):
        server.sql("exchange", harm)
        with pytest.raises(FixedTextError, match=message):
            set_up(server)
        server.sql("exchange", repair)
    assert query(server.address(), "SELECT to_regrole('quorumbook_web')") == [(None,)]
    server.kill()
    with pytest.raises(FixedTextError, match="no server"):
        set_up(server)


def test_second_launch_never_changes_the_passwords_of_the_first(server: PostgresqlServer) -> None:
    server.sql("exchange", "CREATE EXTENSION pg_stat_statements")
    set_up(server)
    address = set_up(server)  # As after an interrupted `join`.
    query(address, "INSERT INTO web_keys VALUES ('id', 1, '', 1, '', 0, 0, 0)")
    passwords = "SELECT rolpassword FROM pg_authid ORDER BY oid"
    before = query(server.address(user=server.superuser), passwords)
    server.sql("postgres", "CREATE DATABASE staging OWNER owner")
    for name, message in (("exchange", "another exchange's data"), ("staging", "of its own")):
        with pytest.raises(FixedTextError, match=message):
            set_up(server, name)
    assert query(server.address(user=server.superuser), passwords) == before


def test_recorder_waits_for_the_owners_migration_and_then_nothing_is_written(
    server: PostgresqlServer,
) -> None:
    owner = set_up(server)
    query(owner, "DROP TABLE history_expiry")
    query(owner, "DELETE FROM schema_versions WHERE name = 'history_expiry'")
    with closing(open_database(server.address("exchange", "quorumbook_recorder"))) as recorder:
        with pytest.raises(DatabaseUnavailableError, match="machine sync"):
            prepare(recorder)
        existing.bring_up_to_date(owner)
        prepare(recorder)
        with recorder.transaction() as transaction:
            transaction.execute("DELETE FROM history_expiry")
    versions = "SELECT xmin::text FROM pg_class UNION ALL SELECT xmin::text FROM pg_proc"
    before = set(query(owner, versions))
    existing.bring_up_to_date(owner)
    assert set(query(owner, versions)) == before


def test_recorder_adds_each_months_partitions_and_no_other_table(server: PostgresqlServer) -> None:
    owner, address = set_up(server), server.address("exchange", "quorumbook_recorder")
    server.sql("exchange", "ALTER DATABASE exchange SET timezone = 'America/Los_Angeles'")
    month = Month(1_830_000_000 * 10**9)
    query(owner, "CREATE TABLE history_texts (number bigint PRIMARY KEY, word text)")
    existing.bring_up_to_date(owner)
    with closing(open_database(address)) as recorder, recorder.transaction() as transaction:
        for _ in range(14):
            Partitions().ensure(transaction, month.begins_ns)
            name = f"history_trades_{month.name}"
            bounds = "SELECT pg_get_expr(relpartbound, oid) FROM pg_class WHERE relname = ?"
            assert transaction.rows(bounds, (name,))[0][0].replace("'", "") == month.bounds
            transaction.execute(f"DELETE FROM {name}")  # noqa: S608
            month = Month(month.ends_ns)
        rows = [(number, "text") for number in range(COPIED_LEAST)]
        transaction.upsert("history_texts", ("number", "word"), rows, key=("number",))
    assert query(owner, "SELECT count(*) FROM history_texts") == [(COPIED_LEAST,)]
    for role, table in (("recorder", "web_keys"), ("web", "history_trades")):
        with pytest.raises(psycopg.errors.InsufficientPrivilege):
            query(
                server.address("exchange", f"quorumbook_{role}"),
                f"SELECT quorumbook_roles.add_partition('{table}', 0)",
            )


def test_stolen_recorder_login_adds_few_months_and_never_blocks_the_current_one(
    server: PostgresqlServer,
) -> None:
    owner, address = set_up(server), server.address("exchange", "quorumbook_recorder")
    month = Month(0)
    with psycopg.connect(address, autocommit=True) as thief:
        add = "SELECT quorumbook_roles.add_partition('history_trades', %s)"
        with pytest.raises(psycopg.errors.InsufficientPrivilege, match="more months"):  # noqa: PT012
            for _ in range(500):
                thief.execute(add, (month.begins_ns,))
                month = Month(month.ends_ns)
    months = "SELECT count(*) FROM pg_inherits WHERE inhparent = 'history_trades'::regclass"
    ((before,),) = query(owner, months)
    assert before >= 12

    with closing(open_database(address)) as recorder, recorder.transaction() as transaction:
        Partitions().ensure(transaction, int(query(owner, _NOW)[0][0]) * 10**9)
    assert query(owner, months) == [(before + 1,)]


def test_webs_role_can_leave_no_code_for_the_owner_to_run(server: PostgresqlServer) -> None:
    owner, web = set_up(server), server.address("exchange", "quorumbook_web")
    body = "LANGUAGE sql AS 'SELECT true'"
    for statement in (
        f"CREATE FUNCTION starts_with(name, text) RETURNS bool {body}",
        f"CREATE FUNCTION quorumbook_roles.f() RETURNS bool {body}",
        "CREATE VIEW history_loading AS SELECT 1",
        "CREATE DOMAIN to_regclass AS text",
        "CREATE SCHEMA owner",
        "UPDATE schema_versions SET version = 0",
        "ALTER TABLE web_keys ADD CHECK (true)",
        "ALTER FUNCTION web_keys_changed RENAME TO other",
        "CREATE RULE own AS ON INSERT TO web_keys DO NOTHING",
        "CREATE TRIGGER own BEFORE INSERT ON web_keys EXECUTE FUNCTION web_keys_changed()",
    ):
        with pytest.raises(psycopg.errors.InsufficientPrivilege):
            query(web, statement)
    owned = "SELECT 1 FROM pg_shdepend WHERE deptype = 'o' AND refobjid <> 'owner'::regrole"
    assert query(owner, f"{owned} AND dbid <> 0") == []


def test_upgraded_web_process_starts_and_waits_for_the_owners_migration(
    server: PostgresqlServer, tmp_path: Path
) -> None:
    owner, address = set_up(server), server.address("exchange", "quorumbook_web")
    settings = WebSettings(("127.0.0.1:1",), "broker.key", str(tmp_path / "server.key"), address)
    with closing(Store(open_database(address))) as store:
        open_permissions(store, settings).close()
        query(owner, "DROP TABLE web_key_uses")
        query(owner, "DELETE FROM schema_versions WHERE name = 'web_key_uses'")
        with closing(open_permissions(store, settings)) as permissions:
            assert "machine sync" in store.failure
            existing.bring_up_to_date(owner)
            permissions.compare()
            assert store.failure == ""
        with store.database.transaction() as transaction:
            transaction.execute("DELETE FROM web_key_uses")
            assert write_name(transaction, bytes(20), "Alice") == "Alice"


def test_server_gets_no_password_to_log(server: PostgresqlServer) -> None:
    server.sql("postgres", "ALTER ROLE owner SET log_statement = 'all'")
    passwords = new_passwords()
    existing.set_up(server.address("exchange", "owner"), passwords, is_new=True)
    log = (server.folder / "log").read_text()
    assert "ALTER ROLE quorumbook_recorder" in log
    assert not any(one in log for one in passwords.values())


def test_owner_creates_the_tables_of_play_money(server: PostgresqlServer) -> None:
    """The web's role may create no table there."""
    set_up(server)
    address = server.address("exchange", "quorumbook_web")

    with closing(open_database(address)) as database, database.transaction() as transaction:
        play_tables.change_settings(transaction, grant=5)
        assert play_tables.read_settings(transaction).grant == 5
