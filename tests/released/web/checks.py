"""Checks a release's web data: its keys, logins, catalogue and history, and all answers."""

import json
import shutil
import time
from collections.abc import Callable, Iterable
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Final

from tests.released import comparison
from tests.released.installed import Cluster, Installed, unpack_cluster
from tests.released.release import Release
from tests.released.report import Report
from tests.released.web import databases, openapi, published, reading
from tests.released.web.callers import callers
from tests.released.web.trading import Trading
from tests.support.history.nats_server import nats_server
from tests.support.history.postgresql_server import find_programs

_START_SECONDS: Final = 20
"""A web process reads the catalogue and the prices after it has begun to answer."""


class WebChecks:
    """Checks the promises about the web and the history. `work` is a folder for the data."""

    def __init__(self, release: Release, installed: Installed, work: Path, report: Report) -> None:
        self._release = release
        self._installed = installed
        self._work = work
        self._report = report
        self._expected = release.read("web")

    def sqlite(self) -> None:
        """Open the data with SQLite, and use every route and stream."""
        expected, check = self._expected, self._report.check
        with self._unpacked("sqlite") as cluster:
            users = self._stored_data(cluster, "sqlite", "web")
            if not users:
                return
            check(
                "web: every operation, parameter and field of the OpenAPI document",
                lambda: openapi.differences(
                    expected["openapi"], users["nobody"]("GET", "/v1/openapi.json")
                ),
            )
            check(
                "web: the fields of other answers, also under /polymarket and /forkast",
                lambda: comparison.state(
                    expected["fields"], reading.fields(reading.read(users, expected["fields"]))
                ),
            )
            check(
                "web: an order that is sent again after the upgrade runs once",
                lambda: comparison.state(expected["orders"], Trading(users).place_same_orders()),
            )
            check("web: old keys trade, and streams keep their fields", lambda: self._trade(users))
            self._nats(cluster)

    def postgresql(self) -> None:
        """Open the same data with a restored dump of PostgreSQL."""
        if find_programs() is None or find_spec("psycopg") is None:
            self._report.skip("postgresql: a dump opens", "needs PostgreSQL and psycopg")
            return
        with databases.empty_postgresql() as address, self._unpacked("postgresql") as cluster:
            databases.load(address, cluster.data / databases.DUMP)
            databases.use_database(cluster.data, address)
            if users := self._stored_data(cluster, "postgresql", "postgresql"):
                self._report.check("postgresql: old keys trade", lambda: self._trade(users))

    def _unpacked(self, name: str) -> Cluster:
        cluster = Cluster(self._installed, self._work / f"web-{name}")
        unpack_cluster(self._release.archive("web-data"), cluster.data)
        return cluster

    def _stored_data(self, cluster: Cluster, database: str, part: str) -> dict[str, Any]:
        """Start the cluster and read what its database holds; return callers if it runs."""
        expected, check = self._expected[database], self._report.check
        users: dict[str, Any] = {}

        def start() -> None:
            cluster.start(self._release.read("expected")["made_ns"], "--web")
            address = databases.web_address(cluster.data)
            users.update(callers(address, cluster.data, expected["credentials"]))

        def history() -> Iterable[str]:
            words = ["-m", "tests.released.answers", str(cluster.data), *expected["history"]]
            return comparison.state(expected["history"], json.loads(self._installed.python(*words)))

        if check(f"{part}: nodes, recorder and web process start", start):
            check(f"{part}: `quorumbook history` gives the same answers", history)
            check(
                f"{part}: keys, logins, the catalogue and past fills are unchanged",
                lambda: self._until_kept(
                    lambda: comparison.state(
                        expected["values"], reading.read(users, expected["values"])
                    )
                ),
            )
        return users

    def _until_kept(self, find: Callable[[], Iterable[str]]) -> list[str]:
        deadline = time.monotonic() + _START_SECONDS
        while self._report.uncorrected(findings := list(find())) and time.monotonic() < deadline:
            time.sleep(1)
        return findings

    def _trade(self, users: dict[str, Any]) -> Iterable[str]:
        expected = self._expected["trading"]
        return comparison.state(expected, Trading(users).run(expected["messages"]))

    def _nats(self, cluster: Cluster) -> None:
        if shutil.which("nats-server") is None or find_spec("nats") is None:
            self._report.skip("web: messages in NATS", "needs nats-server and nats-py")
            return
        messages = self._expected["messages"]
        counts = {name: len(stream) for name, stream in messages.items()}
        half = {name: stream[: len(stream) // 2] for name, stream in messages.items()}
        (self._work / "nats").mkdir()
        with nats_server(self._work / "nats") as server:

            def compare(sent: published.Messages) -> Iterable[str]:
                found = published.publish(cluster, server.address, counts, sent)
                return comparison.state(messages, found)

            check = self._report.check
            check("web: messages in NATS keep their subjects and fields", lambda: compare({}))
            check("web: the publisher continues old streams in NATS", lambda: compare(half))
