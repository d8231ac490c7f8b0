"""`machine sync` updates the roles and settings of a real PostgreSQL while programs use it."""

import os
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from quorumbook.cluster.operations.machines.database_roles import new_passwords
from quorumbook.cluster.operations.machines.local_server import find_server
from quorumbook.cluster.operations.machines.server_settings import database_setup
from quorumbook.cluster.releases.installing import Releases
from tests.cluster.operations.launch.databases.loopback import LoopbackServer
from tests.cluster.operations.launch.system.conftest import HOST, Server
from tests.support.free_ports import free_ports

pytestmark = pytest.mark.integration

_OLD = """CREATE TABLE web_live_scores (); REVOKE ALL ON web_live_scores FROM quorumbook_scheduler;
COMMENT ON SCHEMA quorumbook_roles IS NULL; ALTER ROLE quorumbook_operator NOLOGIN;"""
_LOGINS = "SELECT rolname, rolcanlogin, rolpassword FROM pg_authid ORDER BY 1"
_MAY_WRITE = "SELECT has_table_privilege('quorumbook_scheduler', 'web_live_scores', 'INSERT')"


@pytest.fixture
def database(server: Server, monkeypatch: pytest.MonkeyPatch) -> Iterator[LoopbackServer]:
    """Return a server whose roles lack a right, and whose conf.d is empty."""
    database = LoopbackServer(HOST, *free_ports(1))
    try:
        database.start()
        database.sql(database_setup("", new_passwords()) + _OLD)
        monkeypatch.setattr(server, "postgresql", lambda: database)
        yield database
    finally:
        database.remove()


def test_roles_get_new_rights_beside_a_writer_and_keep_their_logins(
    server: Server, database: LoopbackServer
) -> None:
    logins = database.sql(_LOGINS)
    assert server.findings()["database roles"].status == "error"
    place = f"host={database.sockets} port={database.port} dbname=quorumbook"
    with Releases(server.root).locked(), psycopg.connect(place, user="quorumbook_web") as web:
        web.execute("INSERT INTO web_live_scores DEFAULT VALUES")
        web.execute("SELECT FROM schema_versions")
        assert server.sync() == {"roles"}  # It gives up, and changes nothing.
        assert database.sql(_MAY_WRITE, "quorumbook") == "f"
        web.commit()
        web.execute("INSERT INTO web_live_scores DEFAULT VALUES")
        assert server.sync() == set()

    assert database.sql(_MAY_WRITE, "quorumbook") == "t"
    assert database.sql(_LOGINS) == logins
    assert server.findings()["database roles"].status == "ok"


def test_folder_that_a_dropped_cluster_has_left_is_ignored(tmp_path: Path) -> None:
    old, new = (tmp_path / f"etc/postgresql/{version}/main" for version in (15, 17))
    for folder in (old, new):
        (folder / "conf.d").mkdir(parents=True)
    (new / "postgresql.conf").write_text("port = 5432\n")
    found = find_server(tmp_path)
    assert found is not None
    assert found.settings == new


def test_new_cluster_gets_the_settings_that_it_lacks(
    server: Server, database: LoopbackServer
) -> None:
    assert server.sync() == set()
    assert database.sql("SHOW listen_addresses; SHOW max_connections").split() == [
        f"localhost,{HOST}",
        "116",
    ]
    assert "+quorumbook_programs" in (database.settings / "pg_hba.conf").read_text()

    public = server.settings / "exchange.toml"
    public.write_text(public.read_text().replace('"127.0.0.4"', '"127.0.0.4", "127.0.0.5"'))
    assert "quorumbook.conf" in server.findings()["server settings"].found
    assert server.sync() == set()
    assert database.sql("SHOW max_connections") == "132"


def test_link_in_the_servers_folder_leads_to_no_file_in_roots(
    server: Server, database: LoopbackServer
) -> None:
    (database.root / "of-root").mkdir(0o755 if os.geteuid() == 0 else 0o555)
    (database.settings / "conf.d").rmdir()
    (database.settings / "conf.d").symlink_to(database.root / "of-root")
    assert server.sync() == {"postgresql"}
    assert not any((database.root / "of-root").iterdir())


def test_doctor_notices_indexes_of_another_c_library(
    server: Server, database: LoopbackServer
) -> None:
    assert "database indexes" not in server.findings()
    database.sql(
        "DROP DATABASE quorumbook; CREATE DATABASE quorumbook TEMPLATE template0 "
        "ENCODING 'UTF8' LOCALE_PROVIDER icu ICU_LOCALE 'en' COLLATION_VERSION '1'"
    )
    assert server.findings()["database indexes"].status == "error"
