"""A protected exchange with a vault, PostgreSQL, a recorder, a market maker and a web process."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, NamedTuple

import click

from quorumbook.chaos.measure.cluster import temporary_cluster
from quorumbook.client.history import History
from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, open_database
from quorumbook.cluster.operations.deploy.programs import CLAIMER, RECORDER, WEB
from quorumbook.cluster.operations.deploy.starter import start_program, state_of
from quorumbook.cluster.operations.deploy.web import prepare_web, start_web
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.side_processes import running, stop_side_processes
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.config.json_text import decode_json
from tests.benchmarks.crowd import filling
from tests.benchmarks.crowd.past import add_past
from tests.benchmarks.crowd.size import Size
from tests.benchmarks.process_usage import seconds_of, seconds_with_children
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.settlement.rpc_provider import Provider
from tests.support.web.browser import Browser, Wallet, approve

PATIENCE_SECONDS: Final = 1_800.0
_NO_ELECTIONS: Final = (
    "[timing]\nheartbeat_ms = 200\nelection_min_ms = 3000\nelection_max_ms = 6000"
)
_PROXY: Final = 'proxies = ["127.0.0.1/32"]\n'
"""Each visitor names an address of its own."""
_NO_RATES: Final = "\n[rates]\nreads = 1000000\nwrites = 1000000\n"


class Used(NamedTuple):
    """Seconds of processor time."""

    web: float
    database: float
    nodes: float

    def since(self, before: Used) -> Used:
        """Return the difference."""
        return Used(*(new - old for new, old in zip(self, before, strict=True)))


@dataclass
class Exchange:
    """Its processes, and those who trade there."""

    size: Size
    deployment: Deployment
    server: PostgresqlServer
    database: Database
    provider: Provider
    """Counts the web processes' calls of the chain."""
    bot: filling.Bot
    user: Browser = field(init=False)
    """Logged in, with an approval."""

    def __post_init__(self) -> None:
        """Find the processes."""
        self.user = Browser(f"http://127.0.0.1:{self.port()}")
        self._webs = [self.process("web-1")]
        self._nodes = [self.deployment.running(one) or 0 for one in self.deployment.voters]

    def port(self, web: int = 1) -> int:
        """Return where a web process listens."""
        return WEB.port_of(self.deployment.base_port, web)

    def process(self, name: str) -> int:
        """Return the process ID of a program beside the nodes."""
        process = running(self.deployment.root / name)
        assert process, (self.deployment.root / name / "output.log").read_text()[-2_000:]
        return process

    def used(self) -> Used:
        """Return the processor time so far."""
        return Used(
            sum(map(seconds_of, self._webs)),
            seconds_with_children(self.server.process),
            sum(map(seconds_of, self._nodes)),
        )

    def await_ready(self, name: str) -> None:
        """Wait until a program's health check passes."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not (state := state_of(self.deployment.root, name)).is_well:
            assert self.process(name)
            assert time.monotonic() < deadline, state
            time.sleep(0.5)

    @contextmanager
    def web_processes(self, count: int) -> Iterator[None]:
        """Have so many run for a while."""
        root, names = self.deployment.root, [f"web-{number}" for number in range(2, count + 1)]
        settings = (root / "web-1" / "web.toml").read_text()
        try:
            for number, name in enumerate(names, 2):
                (root / name).mkdir(exist_ok=True)
                shutil.copy(root / "web-1" / "broker.key", root / name)
                own = settings.replace(f':{self.port()}"', f':{self.port(number)}"')
                (root / name / "web.toml").write_text(own)
                start_program(self.deployment, WEB, n=number)
                self.await_ready(name)
                self._webs.append(self.process(name))
            yield
        finally:
            del self._webs[1:]
            stop_side_processes(root, names)


def await_recorded(deployment: Deployment, database: Database) -> None:
    """Wait until the history has everything that has happened."""
    index = read(deployment.root, lambda client: client.queries.status(linearizable=True)).log_index
    deadline, history = time.monotonic() + PATIENCE_SECONDS, History(database)
    while history.recorded_index() < index:
        assert running(deployment.root / RECORDER.folder)
        assert time.monotonic() < deadline
        time.sleep(0.5)


def run_command(root: Path, *words: object) -> Any:
    """Run `quorumbook` for a cluster, and return its JSON."""
    program = Path(sys.executable).with_name("quorumbook")
    command = [str(one) for one in (program, *words, "--data", root, "--json")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return decode_json(done.stdout)


@contextmanager
def crowded_exchange(size: Size) -> Iterator[Exchange]:
    """Start and fill an exchange, and delete it afterwards. Its claimer waits for SIGCONT."""
    began = time.monotonic()

    def say(step: str) -> None:
        click.echo(f"{size.wallets:,} wallets, {time.monotonic() - began:.0f} s: {step}", err=True)

    with ExitStack() as ending:
        say("starting")
        server = _start_postgresql(ending)
        address = server.create_database("history")
        deployment = ending.enter_context(temporary_cluster(settings=_NO_ELECTIONS, started=False))
        root, markets = deployment.root, deployment.root.with_name("markets.csv")
        ending.callback(stop_side_processes, root)
        filling.write_markets_file(markets)
        vault = "--chain", "dev", "--withdrawal-delay", 0, "--claimer"
        run_command(root, "up", *vault, "--history", address, "--markets", markets, "--detach")
        claimer = running(root / CLAIMER.folder)
        assert claimer
        os.kill(claimer, signal.SIGSTOP)  # Withdrawals pile up.
        ending.callback(os.kill, claimer, signal.SIGCONT)
        say("depositing and withdrawing on the chain")
        bot, user = filling.queue_withdrawals(deployment, size.withdrawals)
        say("adding wallets and markets")
        filling.add_wallets(deployment, size.wallets)
        filling.add_markets(deployment, size, bot, user)
        say("recording them")
        database = ending.enter_context(closing(open_database(address, limits=MAINTENANCE_LIMITS)))
        await_recorded(deployment, database)
        say("writing the past")
        add_past(database, size, deployment.cluster_id, user)
        server.sql("history", "VACUUM ANALYZE", "CHECKPOINT")
        say("starting the web process")
        provider = _start_web(deployment, ending)
        protect_cluster(deployment)
        exchange = Exchange(size, deployment, server, database, provider, bot)
        exchange.await_ready("web-1")
        wallet = Wallet(filling.USER_SECRET)
        assert exchange.user.log_in(wallet)["account"]
        assert (approved := approve(exchange.user, wallet)).status < 300, approved
        yield exchange


def _start_postgresql(ending: ExitStack) -> PostgresqlServer:
    """Start a server that does no work at moments of its own choice."""
    server = PostgresqlServer()
    ending.callback(server.remove)
    with (server.folder / "data" / "postgresql.conf").open("a") as settings:
        settings.write("autovacuum = off\nshared_buffers = 1GB\nmax_wal_size = 16GB\n")
        settings.write("checkpoint_timeout = 1d\n")
    server.start()
    return server


def _start_web(deployment: Deployment, ending: ExitStack) -> Provider:
    """Start the first web process; return what passes its calls on to the chain."""
    vault = bound_vault(deployment.root)
    assert vault is not None
    chain = Browser(vault.url)

    def pass_on(method: str, parameters: object) -> object:
        call = {"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters}
        answer = chain("POST", "/", call).json
        return answer["result"] if "result" in answer else {"error": answer["error"]}

    provider = ending.enter_context(Provider(pass_on).running())
    file = prepare_web(deployment).folder / "web.toml"
    file.write_text(_PROXY + file.read_text().replace(vault.url, provider.url) + _NO_RATES)
    start_web(deployment)
    return provider
