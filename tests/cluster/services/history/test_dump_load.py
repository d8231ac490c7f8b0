"""A dump loads into a database that is in use, without a superuser, and nobody sees half of it."""

import asyncio
import dataclasses
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator
from contextlib import closing
from itertools import count
from pathlib import Path
from typing import Any
from urllib.parse import quote

import psycopg
import pytest
from blake3 import blake3

from quorumbook.client.history import History, HistoryBehindError
from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.launch.databases import existing
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.upkeep import dumps
from quorumbook.cluster.operations.launch.upkeep.dump_archive import APPLICATION
from quorumbook.cluster.operations.launch.upkeep.history_load import (
    Load,
    give_up,
    load_history,
    plan_load,
)
from quorumbook.cluster.operations.launch.upkeep.postgresql_programs import Programs
from quorumbook.cluster.operations.machines.database_roles import new_passwords, roles_script
from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.backup_key import BackupKey, parse_key
from quorumbook.cluster.services.backups.encryption import EncryptedFiles
from quorumbook.cluster.services.backups.files import FolderFiles
from quorumbook.cluster.services.history.binding import create_tables, prepare_recording
from quorumbook.cluster.services.history.completeness import await_recorded
from quorumbook.cluster.services.history.expiry import read_expiry, set_expiry
from quorumbook.cluster.services.history.other_servers import move_before
from quorumbook.cluster.services.history.partitions import Month
from quorumbook.cluster.services.rewards.day import recorded_until
from quorumbook.cluster.services.rewards.running import run_payer
from quorumbook.cluster.services.rewards.status import PayerStatus
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_roles import migrate_web
from tests.support.history.exchange import ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer, find_programs
from tests.support.reference.public_file import guide_text
from tests.support.waiting import eventually

pytestmark = [pytest.mark.integration, pytest.mark.slow]
LINE, KEY = BackupKey.new().for_reading().line, bytes(32)
DAY_NS = 86_400 * 10**9
_numbers = count(1)


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresqlServer]:
    """Return a server on which `tester` only owns its databases."""
    server = PostgresqlServer(is_managed=True)
    try:
        server.start()
        yield server
    finally:
        server.remove()


class Killed(BaseException):
    """Nothing in the load catches it."""


class Loss(Machine):
    """A history of two months, a bucket, and a new machine with an empty database."""

    def __init__(self, server: PostgresqlServer, folder: Path) -> None:
        super().__init__(folder)
        self.progress.mkdir(parents=True)
        self.old_name, self.name = (f"{one}_{next(_numbers)}" for one in ("lost", "new"))
        self.old, self.new = map(server.create_database, (self.old_name, self.name))
        self.exchange, self.screen = Exchange(folder, step_ns=2 * DAY_NS), list[str]()
        for _ in range(8):
            self.exchange.trade(Intent.BUY_YES, 10, 0.6)
        self.exchange.history(self.old).close()
        self.source = Load(str(folder / "store"), LINE, {}, KEY)
        self.person = Person({}, self.screen.append, str, folder)

    def database(self) -> str:
        return self.new

    def dump_and_plan(self) -> None:
        self.source.dumps().write(dumps.dump_of(self.old))
        assert plan_load(self, self.source, self.person)

    def load(self) -> bool:
        return load_history(self, self.person)


@pytest.fixture
def loss(server: PostgresqlServer, tmp_path: Path) -> Loss:
    return Loss(server, tmp_path)


def content(address: str) -> dict[str, Any]:
    """Return the history's rows, indexes and versions."""
    own = "starts_with({0}, 'history') AND {0} <> 'history_loading'"
    with closing(open_database(address)) as database, database.transaction() as one:
        queries = {
            name: f"SELECT * FROM {name}"  # noqa: S608
            for (name,) in one.rows(
                f"SELECT tablename FROM pg_tables WHERE {own.format('tablename')}"  # noqa: S608
            )
        }
        queries["versions"] = f"SELECT * FROM schema_versions WHERE {own.format('name')}"  # noqa: S608
        queries["indexes"] = (
            "SELECT pg_get_indexdef(oid), indisvalid, relispartition FROM pg_class "  # noqa: S608
            f"JOIN pg_index ON indexrelid = oid WHERE {own.format('relname')}"
        )
        return {name: sorted(one.rows(query)) for name, query in queries.items()}


def assert_nobody_uses(address: str) -> None:
    with closing(open_database(address)) as database:

        def rewards() -> None:
            with database.transaction(read_only=True) as transaction:
                recorded_until(transaction)

        users: tuple[Callable[[], object], ...] = (
            lambda: History(database),
            lambda: prepare_recording(database),
            lambda: await_recorded(database, 0, 0, 0),
            lambda: next(dumps.dump_of(address)),
            rewards,
        )
        for user in users:
            with pytest.raises(HistoryBehindError, match="being restored"):
                user()


def test_load_goes_on_after_each_interruption_and_nobody_sees_a_part(
    loss: Loss, monkeypatch: pytest.MonkeyPatch
) -> None:
    loss.dump_and_plan()
    run, done = Programs.run, list[object]()

    def interrupted(programs: Programs, *words: Any, **options: Any) -> None:
        """Stop after each step that changes the database, and halfway through the parallel one."""
        assert_nobody_uses(loss.new)
        if "--verbose" in words and not done:
            listed = dumps.load_folder(loss) / "entries.txt"
            lines = listed.read_text().splitlines(keepends=True)
            listed.write_text("".join([one for one in lines if "TABLE DATA" in one][::2]))
        run(programs, *words, **options)
        if "--verbose" in words:
            done.append(words)
        # Tables that are empty in the dump are loaded in each attempt.
        if words[0] == "psql" or ("--verbose" in words and len(done) <= 2):
            raise Killed

    monkeypatch.setattr(Programs, "run", interrupted)
    for _ in range(4):  # The tables, half of the rows, the rest with the indexes, and the versions.
        with pytest.raises(Killed):
            loss.load()
        assert_nobody_uses(loss.new)
    assert loss.load()
    assert content(loss.new) == content(loss.old)
    assert not dumps.load_folder(loss).exists()
    assert not loss.load()

    loss.exchange.trade(Intent.SELL_YES, 30, 0.7)
    with loss.exchange.history(loss.new) as new, loss.exchange.history(loss.old) as old:
        assert new.positions(ME) == old.positions(ME) != []
        assert new.standings([ME]) == old.standings([ME])


def test_reader_of_the_lost_database_is_refused_too_and_learns_why(loss: Loss) -> None:
    with closing(open_database(loss.new)) as database:
        create_tables(database)  # A recorder on another machine was faster than `join`.
    with History.open(loss.new) as history:
        loss.dump_and_plan()
        bucket = loss.root / "store-dumps"
        (bucket / "postgresql").rename(bucket / "away")
        (bucket / "postgresql").touch()
        with pytest.raises(OSError, match="Not a directory"):
            loss.load()
        with pytest.raises(HistoryBehindError, match="last attempt has failed: Not a directory"):
            history.fills(ME)

        (bucket / "postgresql").unlink()
        (bucket / "away").rename(bucket / "postgresql")
        with psycopg.connect(loss.new, application_name=APPLICATION) as of_a_killed_load:
            assert loss.load()
            with pytest.raises(psycopg.OperationalError):
                of_a_killed_load.execute("SELECT 1")
        assert len(history.fills(ME).items) == 8


def test_payer_waits_for_the_load(loss: Loss) -> None:
    class Payer:
        status, rounds = PayerStatus(), 0

        def made(self, _: object, status: PayerStatus) -> Payer:
            self.status = status
            return self

        async def pay_due(self) -> bool:
            self.rounds += 1
            return False

        async def close(self) -> None:
            """It has no connections."""

    async def run(payer: Payer) -> None:
        running = asyncio.create_task(run_payer(loss.new, payer.made, loss.root / "maker", None))
        await eventually(lambda: "being restored" in payer.status.failures["paying"])
        assert not payer.rounds
        await asyncio.to_thread(loss.load)
        await eventually(lambda: payer.rounds)
        running.cancel()
        await asyncio.wait([running])

    loss.dump_and_plan()
    asyncio.run(run(Payer()))


def test_missing_piece_or_room_stops_the_load_until_it_is_back(
    loss: Loss, monkeypatch: pytest.MonkeyPatch
) -> None:
    loss.dump_and_plan()
    (piece,) = loss.root.rglob("*.dump")
    piece.rename(away := loss.root / "away")
    with pytest.raises(DeploymentError, match="has no whole dump"):
        loss.load()
    assert_nobody_uses(loss.new)
    away.rename(piece)

    (disk := loss.root / "var/lib/postgresql").mkdir()
    usage = shutil.disk_usage(disk)
    with monkeypatch.context() as patch:
        patch.setattr(
            shutil, "disk_usage", lambda one: usage._replace(free=0) if one == disk else usage
        )
        with pytest.raises(DeploymentError, match=f"more room in {disk}"):
            loss.load()
    assert loss.load()
    assert content(loss.new) == content(loss.old)


@pytest.mark.parametrize("way_out", ["again", "give up", "give up at once"])
def test_load_that_cannot_finish_has_a_way_out(loss: Loss, way_out: str) -> None:
    def failing(_: object) -> None:
        raise DeploymentError("the backups lack the log after this dump")

    loss.dump_and_plan()
    if way_out != "give up at once":
        with pytest.raises(DeploymentError, match="backups lack"):
            loss.source.dumps().load_newest(loss, loss.person, failing)
    if way_out == "again":
        loss.exchange.trade(Intent.BUY_YES, 1, 0.5)
        loss.exchange.history(loss.old).close()
        loss.source.dumps().write(dumps.dump_of(loss.old))
        assert load_history(loss, loss.person, again=True)
    else:
        assert "the history ends at log index" in give_up(loss)
    with History.open(loss.new) as history:
        assert len(history.fills(ME).items) == {"again": 9, "give up": 8}.get(way_out, 0)
    assert not loss.load()


def test_database_with_events_is_left_alone(loss: Loss) -> None:
    loss.source.dumps().write(dumps.dump_of(loss.old))
    loss.exchange.trade(Intent.BUY_YES, 1, 0.5)
    loss.exchange.history(loss.new).close()
    before = content(loss.new)
    assert not plan_load(loss, loss.source, loss.person)
    assert not loss.load()
    assert content(loss.new) == before


def test_dump_of_a_released_version_loads_and_keeps_newer_web_tables(
    server: PostgresqlServer, loss: Loss, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Those versions dumped everything as the superuser, into one file of any size."""
    script = loss.root / "roles.sql"
    script.write_text(roles_script("tester", new_passwords()))
    for name, address in ((loss.old_name, loss.old), (loss.name, loss.new)):
        server.script(name, script)
        migrate_web(address)
    expected = content(loss.old)
    server.sql(
        loss.old_name,
        "INSERT INTO web_public_accounts VALUES ('old', 1)",
        "CREATE TABLE notes AS SELECT 'of the administrator' AS note",
        "DROP TABLE history_expiry",
        "DELETE FROM schema_versions WHERE name = 'history_expiry'",
    )
    server.sql(loss.name, "INSERT INTO web_public_accounts VALUES ('new', 1)")
    words = ("--format=custom", "--exclude-table-data=web_key_uses")
    dump = subprocess.check_output(
        [f"{find_programs()}/pg_dump", *words, server.address(loss.old_name, server.superuser)]
    )
    plain, name = FolderFiles(loss.root / "store-dumps"), "postgresql/1798761600000000000"
    plain.create()
    key, digest = dataclasses.replace(parse_key(LINE, ""), encrypts=True), blake3(dump).digest()
    EncryptedFiles(plain, key).write(f"{name}.dump", dump)
    plain.write(f"{name}.hash", digest + blake3(digest + name.encode(), key=KEY).digest())
    monkeypatch.setattr(dumps, "PIECE_BYTES", len(dump) // 3)

    loss.source.dumps().load_newest(loss, loss.person)

    assert loss.screen == ["The history was loaded from the newest dump."]
    assert content(loss.new) == expected
    with psycopg.connect(loss.new) as new:
        assert new.execute("SELECT address FROM web_public_accounts").fetchall() == [(b"new",)]
        assert new.execute("SELECT * FROM notes").fetchall() == [("of the administrator",)]
    loss.exchange.trade(Intent.BUY_YES, 1, 0.5)
    loss.exchange.history(server.address(loss.name, "quorumbook_recorder")).close()
    with History.open(server.address(loss.name, "quorumbook_web")) as history:
        assert len(history.fills(ME).items) == 9


def test_list_of_hosts_with_a_password_and_a_providers_table(
    server: PostgresqlServer, loss: Loss, monkeypatch: pytest.MonkeyPatch
) -> None:
    server.sql(loss.old_name, "CREATE SCHEMA provider", "CREATE TABLE provider.jobs (id INT)")
    server.sql(loss.old_name, f"ALTER ROLE tester PASSWORD '{(password := 'a b@c')}'")
    server.ask_for_password(f"{loss.old_name},{loss.name}", "tester")
    hosts = quote(f"{loss.root},{server.folder}", safe="")  # No server is in the first folder.
    loss.old, loss.new = (
        f"postgresql://tester:{quote(password)}@/{name}?host={hosts}&target_session_attrs=read-write"
        for name in (loss.old_name, loss.name)
    )
    popen, commands = subprocess.Popen, list[str]()

    def noted(words: Any, **options: Any) -> Any:
        commands.append(" ".join(map(str, words)))
        return popen(words, **options)

    monkeypatch.setattr(subprocess, "Popen", noted)
    loss.dump_and_plan()
    assert loss.load()
    assert content(loss.new) == content(loss.old)
    assert any("pg_dump" in one for one in commands)
    assert not any(password in one for one in commands)


def test_programs_have_their_rights_after_a_load_into_an_existing_database(tmp_path: Path) -> None:
    server = PostgresqlServer(is_managed=True)  # The programs' roles must be the owner's.
    try:
        server.start()
        server.sql("postgres", "ALTER ROLE tester CREATEROLE")
        loss = Loss(server, tmp_path)
        loss.settings.mkdir(parents=True)
        url = 'database = "postgresql://tester@10.0.0.20/exchange"'
        text = re.sub(r"(?m)^database = .*\n", "", guide_text())
        (loss.settings / FILE).write_text(text.replace("[hosts]", f"[hosts]\n{url}"))
        existing.set_up(loss.new, new_passwords(), is_new=False)
        with closing(open_database(loss.old)) as old:
            set_expiry(old, 36_500 * DAY_NS)
        loss.dump_and_plan()
        existing.bring_up_to_date(loss.new)
        assert_nobody_uses(server.address(loss.name, "quorumbook_recorder"))

        assert loss.load()
        with closing(open_database(loss.new)) as new:
            days = read_exchange(loss.settings / FILE).keep_unfilled_orders_days
            assert read_expiry(new).keep_ns == days * DAY_NS
        for _ in range(8):  # Into a new month.
            loss.exchange.trade(Intent.BUY_YES, 10, 0.6)
        loss.exchange.history(server.address(loss.name, "quorumbook_recorder")).close()
        with History.open(server.address(loss.name, "quorumbook_web")) as history:
            assert len(history.fills(ME).items) == 16
    finally:
        server.remove()


def test_moved_months_wait_for_their_server(server: PostgresqlServer, loss: Loss) -> None:
    server.create_database(archive := f"archive_{loss.name}")
    for name in (loss.old_name, loss.name):
        server.sql(name, "CREATE EXTENSION postgres_fdw", "CREATE EXTENSION dblink")
    statements = server.foreign_server("archive", archive)
    server.sql(loss.old_name, *statements)
    with closing(open_database(loss.old)) as database:
        newest_ns = History(database).fills(ME).items[0].stamp_ns
        assert list(move_before(database, Month(newest_ns).begins_ns, ["archive"]))
    loss.dump_and_plan()
    with pytest.raises(DeploymentError, match="other servers: archive"):
        loss.load()
    server.sql(loss.name, *statements)
    assert loss.load()
    for _ in range(8):  # Into a new month, which must get all indexes.
        loss.exchange.trade(Intent.BUY_YES, 10, 0.6)
    found = []
    for address in (loss.new, loss.old):
        with loss.exchange.history(address) as history:
            # PostgreSQL calls a restored index of all months invalid if one is on another server.
            indexes = [one[0] for one in content(address)["indexes"] if " ONLY " not in one[0]]
            found.append((history.fills(ME).items, indexes))
    assert found[0] == found[1]
    assert len(found[0][0]) == 16


def test_recording_and_reads_pass_a_dump_that_waits_for_the_bucket(
    server: PostgresqlServer, loss: Loss
) -> None:
    noise = "SELECT md5(n::text) FROM generate_series(1, 200000) n"
    server.sql(loss.old_name, f"CREATE TABLE noise AS {noise}", "GRANT SELECT ON noise TO tester")
    with closing(dumps.dump_of(loss.old)) as parts:
        next(parts)
        for _ in range(8):  # Into a new month.
            loss.exchange.trade(Intent.BUY_YES, 10, 0.6)
        with loss.exchange.history(loss.old) as history:
            assert len(history.fills(ME).items) == 16
        with psycopg.connect(loss.old) as database:
            running = "SELECT 1 FROM pg_stat_activity WHERE application_name = 'quorumbook dump'"
            assert database.execute(running).fetchall()
