"""A launch with an existing database, or with a standby, comes back with its whole history."""

import re
import shutil
from contextlib import ExitStack
from pathlib import Path
from typing import Final

import pytest
from msgspec import structs

from quorumbook.cluster.operations.launch.databases import replication
from quorumbook.cluster.operations.launch.upkeep.dumps import dump_database
from quorumbook.cluster.operations.launch.upkeep.history_load import load_history
from quorumbook.cluster.operations.machines.database_roles import GROUP
from quorumbook.cluster.operations.public_file import database_field
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from tests.cluster.operations.launch.databases.loopback import LoopbackServer
from tests.cluster.operations.launch.databases.test_patroni import PAGE, PASSWORD
from tests.cluster.operations.launch.test_database_loss import Traders
from tests.cluster.services.history.test_roles import query
from tests.cluster.services.web.test_crowd import Site
from tests.support.free_ports import free_ports
from tests.support.reference import exchange as reference
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.public_file import SERVER, with_differences
from tests.support.reference.restoring import lose_all_and_resume, lose_server, replace_server
from tests.support.reference.servers import ReferenceMachine
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.integration, pytest.mark.timeout(1_800)]

PRIMARY, STANDBY = "127.0.0.7", "127.0.0.9"
WAITS: Final = {"resume_seconds": 0}


def start_server(host: str, port: int, rules: list[str], ending: ExitStack) -> LoopbackServer:
    server = LoopbackServer(host, port)
    ending.callback(server.remove)
    (server.settings / "pg_hba.conf").write_text("\n".join(["local all all trust", *rules, ""]))
    server.start()
    return server


def trade_around_a_dump(exchange: ReferenceExchange, traders: Traders, host: str) -> None:
    traders.trade()
    traders.await_all_fills()
    dump_database(exchange.machines[host])
    traders.trade()  # Only the backups and the nodes will have this one.
    traders.await_all_fills()


def trade_and_load(exchange: ReferenceExchange, traders: Traders, host: str) -> None:
    traders.log_in()
    traders.trade()
    assert traders.first("GET", "/v1/fills").json["code"] == "history_behind"
    assert load_history(exchange.machines[host], exchange.person(host))
    traders.await_all_fills()
    exchange.await_ready()


def test_launch_on_an_existing_database_survives_each_loss(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (port,) = free_ports(1)
    url = database_field.read(f"postgresql://exchange@{SERVER}:{port}/exchange")["database_url"]
    differences = Differences(waits=WAITS, database=(url, PASSWORD))
    create_owner, create_database = re.findall(r"(?m)^CREATE .*", PAGE)
    with ExitStack() as ending:
        server = start_server(SERVER, port, re.findall(r"(?m)^hostssl .*", PAGE), ending)
        server.sql(create_owner.replace("secret", PASSWORD) + create_database)
        exchange = ending.enter_context(reference_exchange(tmp_path, differences))
        traders = Traders(Site(exchange))
        trade_around_a_dump(exchange, traders, SERVER)

        lose_server(exchange, lambda _: None)  # The database survives, so nothing is loaded.
        replace_server(exchange)
        traders.log_in()
        traders.trade()
        traders.await_all_fills()

        monkeypatch.setenv("QUORUMBOOK_RPC", " ".join(exchange.chain.providers))
        lose_all_and_resume(
            exchange, lambda _: server.sql(f"DROP DATABASE exchange (FORCE); {create_database}")
        )
        trade_and_load(exchange, traders, SERVER)

        owners = "SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'"
        assert query(exchange.database, owners) == [("exchange",)]


class DatabaseMachine(ReferenceMachine):
    """A machine with a PostgreSQL server of its own."""

    server: LoopbackServer

    def install(self, folder: Path) -> None:
        """Set up its own server instead of the shared one."""
        self.server.sql((folder / "postgresql/setup.sql").read_text())
        shutil.rmtree(folder / "postgresql")
        super().install(folder)

    def database(self) -> str:
        """Return the owner's address."""
        place = f"host={self.server.sockets}&port={self.server.port}"
        return f"postgresql://quorumbook@/quorumbook?{place}"

    def postgresql(self) -> LoopbackServer:
        """Return its server."""
        return self.server

    def lose_power(self) -> None:
        """Also stop its server."""
        super().lose_power()
        self.server.stop()


class ExchangeWithStandby(ReferenceExchange):
    """Each new machine of the database has an empty server."""

    def new_machine(self, host: str) -> ReferenceMachine:
        """Return an empty machine."""
        if host not in self.file.hosts.databases:
            return super().new_machine(host)
        machine = self.machines[host] = DatabaseMachine(self.folder / host, self.postgresql, Path())
        rules = [f"hostssl quorumbook +{GROUP} all scram-sha-256"]
        machine.server = start_server(host, self.postgresql.port, rules, self._ending)
        with (machine.server.settings / "pg_hba.conf").open("a") as file:
            # On loopback, all connections come from the first address.
            file.write(
                f'hostssl replication,postgres "{replication.ROLE}" 127.0.0.1/32 scram-sha-256\n'
            )
        machine.forks = self._forks
        self._ending.callback(machine.lose_power)
        return machine


def test_restored_launch_has_a_standby_with_the_whole_history(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def with_standby(file: ExchangeFile, differences: Differences) -> ExchangeFile:
        hosts = structs.replace(file.hosts, database=PRIMARY, standby=STANDBY, recorder="")
        return with_differences(structs.replace(file, hosts=hosts), differences)

    monkeypatch.setattr(reference, "with_differences", with_standby)
    monkeypatch.setattr(reference, "ReferenceExchange", ExchangeWithStandby)
    with reference_exchange(tmp_path, Differences(waits=WAITS)) as exchange:
        traders = Traders(Site(exchange))
        trade_around_a_dump(exchange, traders, PRIMARY)

        monkeypatch.setenv("QUORUMBOOK_RPC", " ".join(exchange.chain.providers))
        lose_all_and_resume(exchange, lambda _: None)
        trade_and_load(exchange, traders, PRIMARY)

        copy = exchange.machines[STANDBY].database()
        state = "SELECT pg_is_in_recovery(), count(*) FROM history_trades"
        wait_until(lambda: query(copy, state) == [(True, traders.fills)])
        assert query(copy, "SELECT * FROM history_loading") == []
