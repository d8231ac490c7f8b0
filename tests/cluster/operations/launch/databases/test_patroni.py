"""An exchange is launched on Debian's Patroni without a superuser, and outlives its leader."""

import json
import os
import re
import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Final

import psycopg
import pytest

from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.operations.launch.upkeep.syncing import sync
from quorumbook.cluster.operations.public_file import database_field
from tests.cluster.operations.launch.databases.loopback import LoopbackServer
from tests.cluster.services.history.test_roles import query
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import reference_exchange
from tests.support.reference.public_file import SERVER
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(1_800)]

PAGE: Final = (ROOT / "docs/operate/database.md").read_text()
PASSWORD: Final = "p@ss/w%rd #1"  # noqa: S105 - with characters that an address must escape


class Member:
    """Patroni and its PostgreSQL."""

    def __init__(self, etcd: int, port: int, api: int, ending: ExitStack) -> None:
        self.server = server = LoopbackServer("127.0.0.1", port)
        ending.callback(server.remove)
        shutil.rmtree(server.data)
        self.superuser = f"host={server.sockets} port={port} user=postgres"
        rules = ["local all all trust", "host all,replication postgres,copier 127.0.0.1/32 trust"]
        parameters = {
            "unix_socket_directories": str(server.sockets),
            "ssl": "on",
            "ssl_cert_file": f"{server.settings}/server.crt",
            "ssl_key_file": f"{server.settings}/server.key",
        }
        settings = {
            "scope": "exchange",
            "name": f"member{port}",
            "restapi": dict.fromkeys(("listen", "connect_address"), f"127.0.0.1:{api}"),
            "etcd3": {"host": f"127.0.0.1:{etcd}"},
            "bootstrap": {"dcs": {"loop_wait": 2}, "initdb": [{"encoding": "UTF8"}]},
            "watchdog": {"mode": "off"},
            "postgresql": {
                **dict.fromkeys(("listen", "connect_address"), f"127.0.0.1:{port}"),
                "data_dir": str(server.data),
                "bin_dir": f"/usr/lib/postgresql/{server.version}/bin",
                "pgpass": f"{server.root}/pgpass",
                "authentication": {
                    "superuser": {"username": "postgres"},
                    "replication": {"username": "copier"},
                },
                "pg_hba": rules + re.findall(r"(?m)^hostssl .*", PAGE),
                "parameters": parameters,
            },
        }
        (server.root / "patroni.yml").write_text(json.dumps(settings))
        self._ending = ending
        self.start()

    def start(self) -> None:
        self._process = subprocess.Popen(
            ["patroni", "patroni.yml"],
            cwd=self.server.root,
            user="postgres" if os.geteuid() == 0 else None,
            env={"PATH": os.defpath},
        )
        self._ending.enter_context(self._process)
        self._ending.callback(self._process.kill)

    def lose_power(self) -> None:
        self._process.send_signal(signal.SIGKILL)
        self.server.stop()

    def is_replica(self) -> bool | None:
        with suppress(psycopg.OperationalError):
            return bool(query(self.superuser, "SELECT pg_is_in_recovery()")[0][0])
        return None


@pytest.fixture
def members(tmp_path: Path) -> Iterator[list[Member]]:
    if not (shutil.which("patroni") and shutil.which("etcd")):
        pytest.skip("apt install patroni etcd-server")
    client, peer, *ports = free_ports(6)
    words = ["etcd", "--data-dir", str(tmp_path / "etcd"), "--name", "only"]
    words += [f"--{one}-client-urls=http://127.0.0.1:{client}" for one in ("listen", "advertise")]
    for name in ("listen-peer-urls=", "initial-advertise-peer-urls=", "initial-cluster=only="):
        words.append(f"--{name}http://127.0.0.1:{peer}")
    with ExitStack() as ending:
        ending.callback(ending.enter_context(subprocess.Popen(words)).kill)
        first = Member(client, ports[0], ports[1], ending)
        wait_until(lambda: first.is_replica() is False, every=0.5)
        second = Member(client, ports[2], ports[3], ending)
        wait_until(second.is_replica, every=0.5)
        yield [first, second]


def test_recording_goes_on_after_a_failover(members: list[Member], tmp_path: Path) -> None:
    first, second = members
    for statement in re.findall(r"(?m)^CREATE .*", PAGE):
        query(first.superuser, statement.replace("secret", PASSWORD))
    servers = ",".join(f"127.0.0.1:{one.server.port}" for one in members)
    url = database_field.read(f"postgresql://exchange@{servers}/exchange")["database_url"]
    markets = tmp_path / "markets.csv"
    markets.write_text("event,market\nFinal,Home wins\n")
    differences = Differences(markets=markets, database=(url, PASSWORD))
    with reference_exchange(tmp_path / "exchange", differences) as exchange:
        exchange.add_traders(["alice", "bob"], 100_000_000)

        def trade() -> None:
            for order in ("alice --buy yes --price 0.6", "bob --buy no --price 0.4"):
                exchange.command(*f"order place {order} --market 1 --shares 10".split())

        def fills() -> int:
            with (
                suppress(DatabaseError),
                closing(open_database(exchange.database)) as database,
                database.transaction(read_only=True) as transaction,
            ):
                return int(transaction.rows("SELECT count(*) FROM history_trades")[0][0])
            return 0

        trade()
        exchange.wait(lambda: "the first fill" * (fills() != 1))
        first.lose_power()
        trade()
        exchange.wait(lambda: "the second fill" * (fills() != 2))
        assert second.is_replica() is False
        first.start()
        wait_until(first.is_replica, every=0.5)
        exchange.restart(["web", "recorder"])
        trade()
        exchange.wait(lambda: "the third fill" * (fills() != 3))
        assert sync(exchange.machines[SERVER], exchange.person(SERVER)).failed == []
