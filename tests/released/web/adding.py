"""Creates a release's cluster with a web process, and records what it answers."""

import json
import sqlite3
import time
from contextlib import closing
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.services.web.users.login.logins import NONCE_SIZE
from quorumbook.cluster.services.web.users.login.seals import login_seal
from quorumbook.cluster.services.web.users.login.server_key import ServerKey, read_server_key
from quorumbook.cluster.services.web.users.login.tables import Login
from tests.released.filling import FAR
from tests.released.installed import Cluster, Installed, pack, unpack_cluster, until_final
from tests.released.release import Release
from tests.released.web import databases, filling, published, reading
from tests.released.web.callers import callers
from tests.released.web.trading import Trading
from tests.support.history.nats_server import nats_server

_HISTORY: Final = """
history fills alice
history orders alice
history orders bob --open
history statement alice
history statement bob
history statement carol
history positions alice
history profit alice
history profit alice --fifo
history trades 1
history book 1
history markets
history leaders
"""
_LOGINS_END_MS: Final = FAR // 10**6
"""A login lasts a week, but the check needs it for years. Nothing else is edited."""
_LONG_LOGINS: Final = (
    f"UPDATE web_logins SET expires_at = {_LOGINS_END_MS} WHERE expires_at > 0 "  # noqa: S608 - a constant
    "RETURNING name, address, access"
)


def add_web(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `web-data` and `web`."""
    _record(release, installed, work, _create(release, installed, work))


def _create(release: Release, installed: Installed, work: Path) -> dict[str, Any]:
    """Store one cluster with both databases; return the credentials in each."""
    credentials: dict[str, Any] = {}
    with Cluster(installed, work / "web") as cluster, databases.empty_postgresql() as postgresql:
        cluster.create("--web")
        cluster.quorumbook("config", "limit", "batch_seconds", "1")
        filling.trade(cluster)
        until_final(cluster)
        address = databases.web_address(cluster.data)
        for name, database in (("postgresql", postgresql), ("sqlite", databases.SQLITE)):
            cluster.quorumbook("down")
            databases.use_database(cluster.data, database)
            cluster.up("--web")
            credentials[name] = filling.register(cluster, address)
            users = callers(address, cluster.data, credentials[name])
            credentials["orders"] = Trading(users).place_same_orders()
            time.sleep(5)  # The recorder catches up.
        cluster.quorumbook("down")
        _extend_logins(cluster.data, postgresql, credentials)
        databases.save(postgresql, cluster.data / databases.DUMP)
    pack(cluster.data, release.archive("web-data"))
    return credentials


def _record(
    release: Release, installed: Installed, work: Path, credentials: dict[str, Any]
) -> None:
    """Start copies of the stored cluster, and store what they answer."""
    expected: dict[str, Any] = {"orders": credentials["orders"]}
    with Cluster(installed, work / "web-sqlite") as cluster:
        unpack_cluster(release.archive("web-data"), cluster.data)
        expected["messages"] = _messages(cluster, work)
        expected["sqlite"] = _answers(cluster, credentials["sqlite"])
        users = callers(databases.web_address(cluster.data), cluster.data, credentials["sqlite"])
        expected["openapi"] = users["nobody"]("GET", "/v1/openapi.json")
        expected["fields"] = reading.fields(reading.read(users, reading.requests(users)[1]))
        expected["trading"] = Trading(users).run({"all that come until the time is up"})
    with (
        Cluster(installed, work / "web-postgresql") as cluster,
        databases.empty_postgresql() as new,
    ):
        unpack_cluster(release.archive("web-data"), cluster.data)
        databases.load(new, cluster.data / databases.DUMP)
        databases.use_database(cluster.data, new)
        expected["postgresql"] = _answers(cluster, credentials["postgresql"])
        cluster.quorumbook("down")
    release.write("web", expected)


def _extend_logins(data: Path, postgresql: str, credentials: dict[str, Any]) -> None:
    import psycopg  # noqa: PLC0415 - optional

    key = read_server_key(data / "web" / "server.key")
    with closing(sqlite3.connect(data / "history" / "history.db")) as file, file:
        _seal_again(key, file.execute(_LONG_LOGINS).fetchall(), credentials["sqlite"])
    with psycopg.connect(postgresql) as server:
        _seal_again(key, server.execute(_LONG_LOGINS).fetchall(), credentials["postgresql"])


def _seal_again(key: ServerKey, rows: list[Any], credentials: dict[str, Any]) -> None:
    """Replace the seal at the end of each login's cookie, because it covers the expiry."""
    seals = {
        name: login_seal(key, Login(name, bytes(address), _LOGINS_END_MS, access, "", 0))
        for name, address, access in rows
    }
    for headers in credentials["logins"].values():
        cookie = headers["Cookie"]
        if seal := seals.get(cookie.partition("=")[2][:NONCE_SIZE]):  # One has logged out.
            headers["Cookie"] = cookie[: -len(seal)] + seal


def _answers(cluster: Cluster, credentials: dict[str, Any]) -> dict[str, Any]:
    """Start the cluster, and return the answers that depend on its database."""
    cluster.up("--web")
    time.sleep(5)  # The web process reads the catalogue and the prices.
    users = callers(databases.web_address(cluster.data), cluster.data, credentials)
    users["browser"]("GET", "/v1/balances")  # Otherwise a broken login would be stored as right.
    commands = _HISTORY.strip().splitlines()
    printed = cluster.installed.python("-m", "tests.released.answers", cluster.data, *commands)
    history = json.loads(printed)
    del history["history book 1"]["log_index"]  # The newest one, which every start changes.
    return {
        "credentials": credentials,
        "values": reading.values(reading.read(users, reading.requests(users)[0])),
        "history": history,
    }


def _messages(cluster: Cluster, work: Path) -> published.Messages:
    """Return all messages for the events in the stopped cluster's history."""
    (work / "nats").mkdir()
    with nats_server(work / "nats") as server:
        return published.publish_all(cluster, server.address)
