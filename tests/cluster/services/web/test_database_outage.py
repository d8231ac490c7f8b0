"""Trading continues while PostgreSQL is down, frozen or slow; restores undo no revocation."""

import os
import secrets
import signal
import sqlite3
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.web.exchange.venue.history_threads import THREADS
from quorumbook.cluster.services.web.users.login.local_copy import FILE
from tests.support.history.postgresql_server import PostgresqlServer, find_programs
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, SignedRequest
from tests.support.web.web_process import (
    OtherWeb,
    account_stream,
    at,
    checks_of,
    closing_of,
    is_ready,
    new_program,
    new_trader,
    revoke_itself,
    status_of,
)

pytestmark = [pytest.mark.integration, pytest.mark.slow, pytest.mark.xdist_group("web-outage")]
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}


class Site(NamedTuple):
    """A cluster with one market, a web process and a recorder, on PostgreSQL."""

    terminal: Terminal
    server: PostgresqlServer
    url: str

    def trader(self) -> Browser:
        """Return a logged-in browser for a new account."""
        return new_trader(self.terminal, self.url)


@pytest.fixture(scope="module")
def running_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    server = PostgresqlServer()
    try:
        server.start()
        with running_cluster(tmp_path_factory.mktemp("outage") / "cluster") as terminal:
            terminal("up", "--detach", "--web", "--history", server.create_database("past"))
            terminal("event", "create", "Weather", "--independent")
            terminal("market", "create", "1", "Rain", "--open")
            terminal("web", "describe", "market", "1", "--rules", "If it rains.")
            yield Site(terminal, server, terminal("status")["web"][0]["url"])
    finally:
        server.remove()


@pytest.fixture
def site(running_site: Site) -> Site:
    wait_until(lambda: all(checks_of(running_site.url).values()), 60)
    return running_site


def assert_trades(browser: Browser) -> None:
    """Do what a trading program does: read, place, list and cancel."""
    for path in ("/v1/markets/1", "/v1/events", "/v1/balances", "/v1/positions", "/v1/status"):
        assert status_of(browser, path) == 200, path
    assert browser("POST", "/v1/orders", ORDER).status == 200
    assert len(browser("GET", "/v1/orders").json["data"]) == 1
    assert browser("DELETE", "/v1/orders").status == 200
    assert browser("GET", "/v1/orders").json["data"] == []


def test_trading_continues_without_the_database_even_after_a_restart(
    site: Site, tmp_path: Path
) -> None:
    alice = site.trader()
    bot, stolen = new_program(alice), new_program(alice)
    wait_until(lambda: b"If it rains." in alice("GET", "/v1/markets/1").content)
    other = OtherWeb(site.terminal.data, tmp_path)
    with other.running():
        pass  # This process has not yet served a request with these keys or this login.
    site.server.kill()
    try:
        wait_until(lambda: not checks_of(site.url)["database"])
        assert_trades(alice)
        assert b"If it rains." in alice("GET", "/v1/markets/1").content
        assert alice("GET", "/v1/status").json["history"] is False
        assert alice("GET", "/v1/fills").json["code"] == "database_unavailable"
        assert status_of(alice, f"/v1/pictures/{'0' * 32}") == 503
        wait_until(lambda: site.terminal("status")["web"][0]["health"] == "degraded: database")
        with other.running():
            assert_trades(at(other.url, bot))
            assert_trades(at(other.url, alice))
        assert (revoke_itself(stolen), status_of(stolen)) == (504, 401)
    finally:
        site.server.start()
    with other.running():
        wait_until(lambda: status_of(at(other.url, stolen)) == 401)


def test_copy_of_a_signed_order_does_not_run_without_the_database(
    site: Site, tmp_path: Path
) -> None:
    bot, other = new_program(site.trader()), OtherWeb(site.terminal.data, tmp_path)
    with other.running():
        site.server.kill()
        try:
            plain = SignedRequest(bot, "POST", "/v1/orders", ORDER)
            first = plain.send(site.url)
            assert plain.send(other.url) == {**first, "repeated": True}
            copied = SignedRequest(bot, "POST", "/v1/orders", ORDER)
            copied.send(site.url)
            assert copied.send(other.url, {"Idempotency-Key": "a"})["code"] == "signature_reused"
            keyed = SignedRequest(bot, "POST", "/v1/orders", ORDER)
            second = keyed.send(site.url, {"Idempotency-Key": "b"})
            assert keyed.send(other.url, {"Idempotency-Key": "c"})["status"] == "refused"
            elsewhere = at(other.url, bot)
            retry = elsewhere("POST", "/v1/orders", ORDER, Idempotency_Key="b").json
            assert retry == {**second, "repeated": True}
            assert elsewhere("POST", "/v1/orders", ORDER).json["repeated"] is False
            assert elsewhere("DELETE", "/v1/orders").json["cancelled"] == 4
        finally:
            site.server.start()


def test_api_keys_can_only_cancel_and_revoke_after_a_long_database_outage(
    site: Site, tmp_path: Path
) -> None:
    other = OtherWeb(site.terminal.data, tmp_path, database_outage_seconds=1)
    alice = site.trader()
    bot, stolen = (at(other.url, new_program(alice)) for _ in range(2))
    with other.running(), account_stream(bot) as stream:
        assert bot("POST", "/v1/orders", ORDER).status == 200
        site.server.kill()
        try:
            wait_until(lambda: not checks_of(other.url)["permissions"])
            assert not is_ready(other.url)
            assert bot("POST", "/v1/orders", ORDER).json["code"] == "database_unavailable"
            assert closing_of(stream) == (1008, "database_unavailable")
            assert bot("DELETE", "/v1/orders").status == 200
            assert at(site.url, bot)("GET", "/v1/orders").json["data"] == []
            assert (revoke_itself(stolen), status_of(stolen)) == (504, 401)
        finally:
            site.server.start()
        wait_until(lambda: status_of(bot) == 200)


def test_trading_continues_while_every_query_hangs(site: Site) -> None:
    alice = site.trader()
    bot = new_program(alice)
    database = open_database(site.server.address("past"))
    with database.transaction() as transaction:
        transaction.execute("LOCK web_keys, web_logins, web_catalogue, history_positions")
        assert_trades(bot)
        assert alice("POST", "/v1/api-keys", {}).json["code"] == "database_unavailable"
        wait_until(lambda: not checks_of(site.url)["database"])
        assert_trades(alice)
    database.close()


@contextmanager
def frozen(server: PostgresqlServer) -> Iterator[None]:
    """Stop all processes of a server: connections stay open, and nothing is answered."""
    first = int((server.folder / "data" / "postmaster.pid").read_text().split()[0])
    os.kill(first, signal.SIGSTOP)
    children = [
        int(one) for one in Path(f"/proc/{first}/task/{first}/children").read_text().split()
    ]
    try:
        for process in children:
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGSTOP)
        yield
    finally:
        for process in (*children, first):
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGCONT)


def test_trading_continues_while_the_database_is_frozen(site: Site) -> None:
    alice = site.trader()
    bot = new_program(alice)
    with frozen(site.server):
        assert_trades(bot)
        assert alice("GET", "/v1/fills").json["code"] == "database_unavailable"
        wait_until(lambda: not checks_of(site.url)["database"])
        assert_trades(alice)


def test_slow_history_queries_of_one_user_block_nobody_else(site: Site) -> None:
    slow, alice = site.trader(), site.trader()
    wait_until(lambda: status_of(slow, "/v1/fills") == 200)
    database = open_database(site.server.address("past"))

    def waiting() -> int:
        with database.transaction(read_only=True) as one:
            statement = "SELECT 1 FROM pg_locks WHERE NOT granted AND mode = 'AccessShareLock'"
            return len(one.rows(statement))

    with ThreadPoolExecutor(4 * THREADS) as threads:
        with database.transaction() as transaction:
            transaction.execute("LOCK history_entries")
            asked = [threads.submit(status_of, slow, "/v1/fills") for _ in range(4 * THREADS)]
            wait_until(lambda: waiting() >= 2)
            assert alice("DELETE", "/v1/orders").status == 200
            assert status_of(alice, "/v1/markets/1/trades") == 200
            assert waiting() <= 2
        assert {one.result() for one in asked} <= {200, 503}
    database.close()


def test_restored_dump_does_not_reactivate_revoked_keys_or_logins(
    site: Site, tmp_path: Path
) -> None:
    programs = find_programs()
    assert programs is not None
    alice, bob = site.trader(), site.trader()
    revoked, kept = new_program(alice), new_program(alice)
    dump = tmp_path / "night.dump"
    subprocess.run(
        [programs / "pg_dump", "-Fc", "-f", dump, site.server.address("past")], check=True
    )
    assert revoke_itself(revoked) == bob("POST", "/v1/logout").status == 200
    name = f"restored_{secrets.token_hex(4)}"
    address = site.server.create_database(name)
    subprocess.run([programs / "pg_restore", "-d", address, dump], check=True)

    # The first has the copy of the machine that took the revocation. The second is a new machine.
    with (
        closing(sqlite3.connect(site.terminal.data / "web" / FILE)) as in_use,
        closing(sqlite3.connect(tmp_path / FILE)) as copy,
    ):
        in_use.backup(copy)
    first = OtherWeb(site.terminal.data, tmp_path / "first", database=address, state=str(tmp_path))
    second = OtherWeb(site.terminal.data, tmp_path / "second", database=address)
    for web in (first, second):
        with web.running():
            statuses = [status_of(at(web.url, one)) for one in (revoked, bob, kept, alice)]
            assert statuses == [401, 401, 200, 200]
            assert len(at(web.url, alice)("GET", "/v1/api-keys").json["data"]) == 1


def test_dump_can_be_restored_while_the_web_process_runs(site: Site, tmp_path: Path) -> None:
    """The process creates no tables during the restore, and keeps trading."""
    programs = find_programs()
    assert programs is not None
    web = OtherWeb(site.terminal.data, tmp_path, database=site.server.create_database("alone"))
    dump, address = tmp_path / "night.dump", site.server.address("alone")
    with web.running():
        alice = new_trader(site.terminal, web.url)
        revoked, kept = new_program(alice), new_program(alice)
        subprocess.run([programs / "pg_dump", "-Fc", "-f", dump, address], check=True)
        assert revoke_itself(revoked) == 200
        site.server.sql("postgres", "DROP DATABASE alone WITH (FORCE)", "CREATE DATABASE alone")
        wait_until(lambda: not checks_of(web.url)["database"])
        assert_trades(kept)
        subprocess.run([programs / "pg_restore", "-1", "-d", address, dump], check=True)
        wait_until(lambda: checks_of(web.url)["database"])

        assert [status_of(revoked), status_of(kept)] == [401, 200]
