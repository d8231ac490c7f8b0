"""A running database gets new passwords, loses its standby, or gets another one."""

from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import psycopg
import pytest
from msgspec.structs import replace

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.launch.databases import existing, replication
from quorumbook.cluster.operations.launch.databases.logins import set_passwords
from quorumbook.cluster.operations.launch.kept_secrets import Kept, write_kept
from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.updating.database import DatabaseChange
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import new_passwords
from quorumbook.cluster.operations.machines.own_keys import verifier_of
from quorumbook.cluster.operations.public_file.exchange_file import Hosts
from tests.cluster.operations.launch.databases.loopback import HOSTS, LoopbackServer, Site
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow
OLD, NEW = "12" * 24, "34" * 24


class DatabaseMachine(Machine):
    """One of the two servers of a `Site`."""

    def __init__(self, site: Site, number: int, standby_password: str = "ab" * 24) -> None:
        super().__init__(site.folder / f"machine-{number}")
        self._server = site.servers[number]
        for folder in (self.settings, self.progress):
            folder.mkdir(parents=True, exist_ok=True)
        (self.settings / HOST).write_text(HOSTS[number])
        write_kept(self, Kept({"standby": standby_password}))

    def postgresql(self) -> LoopbackServer:
        return self._server


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    with ExitStack() as ending:
        yield Site(tmp_path, ending)


def is_followed(site: Site, note: str) -> None:
    site.servers[0].sql(f"INSERT INTO notes VALUES ('{note}')")  # noqa: S608
    wait_until(lambda: note in site.servers[1].sql("SELECT note FROM notes"))


def test_old_passwords_and_their_sessions_end_and_the_standby_still_follows(site: Site) -> None:
    primary, rules = site.servers[0], site.servers[0].settings / "pg_hba.conf"
    primary.write(
        rules, b"hostssl all quorumbook_operator all scram-sha-256\n" + primary.read(rules)
    )
    primary.sql(f"CREATE ROLE quorumbook_operator LOGIN PASSWORD '{OLD}'; SELECT pg_reload_conf()")

    def log_in(password: str) -> psycopg.Connection:
        place = f"{HOSTS[0]}:{primary.port}/postgres"
        return psycopg.connect(f"postgresql://quorumbook_operator:{password}@{place}")

    with closing(log_in(OLD)) as leaver:
        for number in (0, 1, 0):
            machine = DatabaseMachine(site, number, NEW)
            set_passwords(machine, site.file.hosts, {"operator": verifier_of(NEW)})
        with pytest.raises(psycopg.OperationalError):
            leaver.execute(f"ALTER ROLE quorumbook_operator PASSWORD '{OLD}'")
    with pytest.raises(psycopg.OperationalError, match="authentication failed"):
        log_in(OLD)
    log_in(NEW).close()
    assert site.pairs[1].state_of(HOSTS[0]) is None  # That is the standby's old password.
    site.servers[1].control("restart")
    is_followed(site, "later")


def test_only_the_primary_goes_on_alone_and_then_keeps_no_log(site: Site) -> None:
    hosts, primary = site.file.hosts, site.servers[0]
    alone = replace(hosts, database=HOSTS[1], standby="")
    with pytest.raises(FixedTextError, match="is not the primary"):
        DatabaseChange(DatabaseMachine(site, 1), HOSTS[1], hosts, alone).check()
    site.watches[0].step()
    change = DatabaseChange(DatabaseMachine(site, 0), HOSTS[0], hosts, replace(hosts, standby=""))
    change.end_replication()
    primary.permit.unlink()  # As a reboot does.
    change.end_replication()
    assert primary.sql("SELECT count(*) FROM pg_replication_slots") == "0"
    assert site.pairs[1].state_of(HOSTS[0]) is None
    assert not replication.is_gated(primary)


def test_new_standby_allows_the_connections_that_the_primary_has_kept(site: Site) -> None:
    for server, connections in zip(site.servers, (132, 116), strict=True):
        server.write(
            server.settings / "conf.d/quorumbook.conf", f"max_connections = {connections}\n"
        )
    site.servers[0].control("restart")
    replication.follow(site.pairs[1])
    is_followed(site, "copied")


def test_owner_of_an_existing_database_replaces_the_passwords(tmp_path: Path) -> None:
    server = PostgresqlServer()
    with ExitStack() as ending:
        ending.callback(server.remove)
        server.start()
        server.sql(
            "postgres", "CREATE ROLE owner LOGIN CREATEROLE", "CREATE DATABASE own OWNER owner"
        )
        address = server.address("own", "owner")
        existing.set_up(address, new_passwords(), is_new=True)

        class Recorder(Machine):
            def database(self) -> str:
                return address

        hashes = dict.fromkeys(("operator", "recorder"), verifier_of(NEW))
        set_passwords(Recorder(tmp_path), Hosts(nodes=(), web=(), database_url=address), hashes)
        roles = (
            "SELECT rolname::text FROM pg_authid WHERE rolpassword = ? AND rolcanlogin ORDER BY 1"
        )
        superuser = open_database(server.address(user=server.superuser))
        with closing(superuser), superuser.transaction() as transaction:
            found = transaction.rows(roles, (verifier_of(NEW),))
        assert found == [("quorumbook_operator",), ("quorumbook_recorder",)]
