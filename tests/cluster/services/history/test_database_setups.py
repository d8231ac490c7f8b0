"""PostgreSQL and SQLite as people run them: each setup works, or is refused with the reason."""

import os
import shutil
import signal
import sqlite3
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client.history import History, sqlite
from quorumbook.client.history.database import (
    Database,
    DatabaseUnavailableError,
    LoginError,
    UnsuitableDatabaseError,
    WaitLimits,
    open_database,
)
from quorumbook.client.history.schema import MIGRATIONS, SCHEMA, TABLES
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_database import create_notes, rows_of
from tests.support.commands import basic as c
from tests.support.history.exchange import ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration

SHORT: Final = WaitLimits(lock=0.2, statement=0.3)
ENDLESS: Final = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT MAX(i) FROM n"
CLAIMING: Final = """
import sys, time
from quorumbook.client.history.database import open_database
claim = open_database(sys.argv[1]).claim("work", 2)
print(claim is not None, flush=True)
sys.stdin.readline()
while not claim.lost:
    time.sleep(0.05)
"""


def notes_in(address: str | Path) -> closing[Database]:
    database = open_database(address)
    database.migrate("notes", [create_notes])
    return closing(database)


def traded(folder: Path) -> Exchange:
    exchange = Exchange(folder)
    exchange.trade(Intent.BUY_YES, 1, 0.40)
    return exchange


def await_claim(database: Database) -> None:
    while (claim := database.claim("work")) is None:
        time.sleep(0.05)
    claim()


def test_statement_times_out_at_its_limit(address: str) -> None:
    with notes_in(address) as database:
        with (
            pytest.raises(DatabaseUnavailableError, match="statement timeout"),
            database.transaction(read_only=True, limits=SHORT) as transaction,
        ):
            transaction.rows(ENDLESS)
        assert rows_of(database) == []


def test_lock_wait_times_out_at_its_limit(address: str) -> None:
    with notes_in(address) as database, database.transaction() as holder:
        holder.lock("notes")
        with (
            pytest.raises(DatabaseUnavailableError, match=r"lock timeout|is locked"),
            database.transaction(limits=SHORT) as waiter,
        ):
            waiter.lock("notes")


def test_wait_for_a_frozen_server_times_out(postgresql: PostgresqlServer) -> None:
    with notes_in(postgresql.create_database("frozen")) as database:
        with database.transaction(read_only=True) as transaction:
            ((process,),) = transaction.rows("SELECT pg_backend_pid()")
        os.kill(process, signal.SIGSTOP)
        try:
            with (
                pytest.raises(DatabaseUnavailableError, match="no answer within"),
                database.transaction(limits=WaitLimits(connect=0.2)),
            ):
                pass
        finally:
            os.kill(process, signal.SIGCONT)
        assert rows_of(database) == []


def test_idle_connection_that_the_server_closed_is_replaced(postgresql: PostgresqlServer) -> None:
    with notes_in(postgresql.create_database("closed")) as database:
        postgresql.sql(
            "postgres",
            "SELECT pg_terminate_backend(pid, 9000) FROM pg_stat_activity WHERE datname = 'closed'",
        )
        assert rows_of(database) == []


@pytest.mark.slow
def test_lease_of_a_frozen_process_expires_through_a_connection_pooler(
    postgresql: PostgresqlServer,
) -> None:
    postgresql.create_database("claimed")
    with (
        postgresql.pooled("claimed") as address,
        subprocess.Popen(
            [sys.executable, "-c", CLAIMING, address], stdin=subprocess.PIPE, stdout=subprocess.PIPE
        ) as holder,
    ):
        try:
            assert holder.stdout is not None
            assert holder.stdout.readline() == b"True\n"
            database = open_database(address)
            renewed_until = time.monotonic() + 2.5
            while time.monotonic() < renewed_until:
                assert database.claim("work") is None
                time.sleep(0.1)
            holder.send_signal(signal.SIGSTOP)
            await_claim(database)
            holder.send_signal(signal.SIGCONT)
            holder.communicate(b"\n")  # It ends when it has noticed the loss.
            assert holder.returncode == 0
            await_claim(database)
        finally:
            holder.kill()


def test_history_works_through_a_transaction_pooler(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    postgresql.create_database("pooled")
    exchange = traded(tmp_path)
    with postgresql.pooled("pooled") as address:
        exchange.history(address).close()
        for _ in range(300):  # Enough orders for the temporary table.
            exchange.trade(Intent.BUY_YES, 1, 0.40)
        with exchange.history(address) as one, exchange.history(address) as other:
            for history in (one, other) * 10:  # psycopg prepares a statement at its sixth use.
                assert len(history.fills(ME, limit=1_000).items) == 301


def test_statement_pooler_is_refused(postgresql: PostgresqlServer) -> None:
    postgresql.create_database("statements")
    with (
        postgresql.pooled("statements", "statement") as address,
        pytest.raises(UnsuitableDatabaseError, match="statement pooling"),
    ):
        open_database(address).check_writable()


@pytest.mark.parametrize(
    ("encoding", "stored"), [("SQL_ASCII", "2 \N{EURO SIGN}"), ("LATIN1", "2 \\u20ac")]
)
def test_non_ascii_market_name_is_recorded_in_a_non_utf8_database(
    postgresql: PostgresqlServer, tmp_path: Path, encoding: str, stored: str
) -> None:
    name = encoding.lower()
    postgresql.sql(
        "postgres",
        f"CREATE DATABASE {name} OWNER tester ENCODING '{encoding}' LOCALE 'C' TEMPLATE template0",
    )
    if encoding == "LATIN1":
        with (
            closing(open_database(postgresql.address(name))) as database,
            pytest.raises(UnsuitableDatabaseError, match="encoding LATIN1"),
        ):
            database.migrate(SCHEMA, MIGRATIONS)
        versions = "CREATE TABLE schema_versions (name TEXT PRIMARY KEY, version BIGINT)"
        postgresql.sql(name, "SET ROLE tester", versions)
    exchange = Exchange(tmp_path)
    exchange.execute(c.MarketCreate(1, name="2 \N{EURO SIGN}".encode()))
    with exchange.history(postgresql.address(name)) as history:
        assert history.markets()[-1].name == stored


def test_each_missing_privilege_is_named(postgresql: PostgresqlServer, tmp_path: Path) -> None:
    owner = postgresql.create_database("rights")
    database = open_database(postgresql.address("rights", "recorder"))
    with pytest.raises(LoginError, match="does not exist"):
        database.check_writable()
    traded(tmp_path).history(owner).close()
    steps = {
        "CREATE USER recorder; REVOKE ALL ON SCHEMA public FROM PUBLIC": "search_path has no",
        "GRANT USAGE ON SCHEMA public TO recorder": "GRANT CREATE ON SCHEMA public TO recorder",
        "GRANT CREATE ON SCHEMA public TO recorder; REVOKE TEMP ON DATABASE rights FROM PUBLIC": (
            "GRANT TEMPORARY ON DATABASE rights TO recorder"
        ),
        "GRANT TEMPORARY ON DATABASE rights TO recorder": "belongs to tester",
    }
    for statement, reason in steps.items():
        postgresql.sql("rights", statement)
        with pytest.raises(UnsuitableDatabaseError, match=reason):
            database.check_writable("history_")
    database.close()


def test_read_only_user_needs_no_grant_on_tables_added_by_an_upgrade(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    traded(tmp_path).history(postgresql.create_database("readers")).close()
    tables = ", ".join((*TABLES, "history_removed", "schema_versions"))
    postgresql.sql("readers", "CREATE USER reader", f"GRANT SELECT ON {tables} TO reader")
    with History.open(postgresql.address("readers", "reader")) as history:
        assert len(history.fills(ME).items) == 1


def test_history_works_with_other_server_defaults(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    # Another schema, time zone and isolation level, and a publication for logical replication.
    address = postgresql.create_database("defaults")
    settings = (
        'search_path = "Past Events"',
        "timezone = 'Pacific/Kiritimati'",
        "default_transaction_isolation = serializable",
        "bytea_output = escape",
        "client_encoding = LATIN1",
    )
    postgresql.sql(
        "defaults",
        'CREATE SCHEMA "Past Events" AUTHORIZATION tester',
        "CREATE PUBLICATION everything FOR ALL TABLES",
        *(f"ALTER DATABASE defaults SET {setting}" for setting in settings),
    )
    exchange = traded(tmp_path)
    with exchange.history(address) as history, exchange.history() as expected:
        assert history.entries(ME) == expected.entries(ME)
        assert history.book(1) == expected.book(1)


def test_replica_answers_queries_and_refuses_a_writer(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    address = postgresql.create_database("replicated")
    with (
        traded(tmp_path).history(address) as history,
        closing(open_database(address)) as database,
        postgresql.replica(),
    ):
        assert len(history.fills(ME).items) == 1
        with pytest.raises(UnsuitableDatabaseError, match="read-only replica"):
            database.check_writable()
        with pytest.raises(DatabaseUnavailableError), database.transaction():
            pass


def test_new_month_is_recorded_during_a_dump(postgresql: PostgresqlServer, tmp_path: Path) -> None:
    address = postgresql.create_database("dumped")
    with closing(open_database(address)) as database:
        database.migrate(SCHEMA, MIGRATIONS)
        with database.transaction(read_only=True) as dump:
            dump.execute("LOCK history_trades, history_entries, history_log IN ACCESS SHARE MODE")
            with traded(tmp_path).history(address) as history:
                assert len(history.fills(ME).items) == 1


def test_write_ahead_log_shrinks_after_a_long_read(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sqlite, "LOG_BYTES_KEPT", 1 << 20)
    log = tmp_path / "notes.db-wal"
    with notes_in(tmp_path / "notes.db") as database:
        with database.transaction(read_only=True) as reader:
            reader.rows("SELECT * FROM notes")
            with database.transaction() as writer:
                writer.execute("INSERT INTO notes (id, data) VALUES (0, zeroblob(6000000))")
        assert log.stat().st_size > 6_000_000
        for number in (1, 2):
            with database.transaction() as writer:
                writer.execute("INSERT INTO notes (id) VALUES (?)", (number,))
        assert log.stat().st_size <= 1 << 20


def test_full_sqlite_file_is_a_temporary_failure(tmp_path: Path) -> None:
    with notes_in(tmp_path / "notes.db") as database:
        with database.transaction() as transaction:
            transaction.execute("PRAGMA max_page_count = 10")
        with (
            pytest.raises(DatabaseUnavailableError, match="full"),
            database.transaction() as transaction,
        ):
            transaction.execute("INSERT INTO notes (id, data) VALUES (0, zeroblob(1000000))")
        assert rows_of(database) == []


def test_nothing_is_written_to_a_deleted_sqlite_file(tmp_path: Path) -> None:
    file = tmp_path / "data" / "notes.db"
    with notes_in(file) as database:
        shutil.rmtree(file.parent)
        with pytest.raises(DatabaseUnavailableError, match="No such file"), database.transaction():
            pass
        file.parent.mkdir()
        with closing(sqlite3.connect(file)) as restored:
            restored.executescript("CREATE TABLE notes (id); INSERT INTO notes VALUES (7)")
        assert rows_of(database) == [(7,)]


@pytest.mark.parametrize(
    "mistake", ["postgresql+psycopg://u:secret@h/n", "mysql://h/n", "host=h password=secret"]
)
def test_unsupported_database_url_is_not_treated_as_a_file_name(mistake: str) -> None:
    with pytest.raises(UnsuitableDatabaseError, match="USER@HOST") as refusal:
        open_database(mistake)
    assert "secret" not in str(refusal.value)
