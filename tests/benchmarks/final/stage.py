"""The reference exchange with makers, and with users who have deposited and logged in."""

import asyncio
import shutil
import sys
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook import ClientTiming
from quorumbook.client.approvals import DAY_NS, ApprovalTerms
from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.cluster.demo.rehearsal.processes import Process
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.machines.server_settings import connections_for
from quorumbook.cluster.operations.machines.units import unit_name
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.config import Endpoint
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.final.connections import Proxy
from tests.benchmarks.process_usage import seconds_of, seconds_with_children
from tests.benchmarks.real.timeline import read_metrics
from tests.support.free_ports import free_ports
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.forking import fork_server
from tests.support.reference.public_file import SERVER
from tests.support.web import browser
from tests.support.web.lean_client import Connection

MAKERS: Final = [f"maker{number}" for number in range(4)]
TAKERS: Final = ["buyer", "seller"]
BETTORS: Final = [f"bettor{number}" for number in range(20)]
"""Each stands for a web process: it has its own session, and signs its own writes."""
_DIFFERENCES: Final = Differences(
    limits={"rate_refill": 20_000, "rate_burst": 20_000},  # Two bots make 1,000 fills a second.
    waits={"challenge_seconds": 1},
    named_outcomes=False,
)
WEB_PROCESSES_MAX: Final = 16
_AT_ONCE: Final = 8


def address_of(number: int) -> str:
    """Return a user's own address, as the proxy would name it. Nothing is sent there."""
    return f"127.1.{number // 250}.{number % 250 + 1}"


class Stage:
    """An exchange on which several runs take place."""

    def __init__(self, exchange: ReferenceExchange) -> None:
        self.exchange = exchange
        self.users: list[browser.Browser] = []
        self.web_ports = [*exchange.web_ports]
        self._copies: list[Process] = []
        self._ending = ExitStack()
        exchange.add_traders([*MAKERS, *TAKERS, *BETTORS], 10**13)

    def add_web_processes(self, total: int) -> None:
        """Start copies of the first web process, until so many run."""
        machine, ports = self.exchange.machines[SERVER], self.web_ports
        first = machine.data / "web-1"
        settings = (first / "web.toml").read_text()
        machine.forks = machine.forks or self._ending.enter_context(
            closing(fork_server(machine.python))
        )
        for port in free_ports(total - len(ports)):
            ports.append(port)
            own = shutil.copytree(first, machine.data / f"web-{len(ports)}", dirs_exist_ok=True)
            (own / "web.toml").write_text(settings.replace(f':{ports[0]}"', f':{port}"'))
            machine.start([unit := unit_name(WEB, len(ports))])
            self._copies.append(machine.processes.pop(unit))
        self.exchange.wait(
            lambda: [*filter(None, (why_unready(Endpoint(SERVER, n)) for n in ports))]
        )

    def end_web_processes(self) -> None:
        """End all but the first."""
        del self.web_ports[1:]
        while self._copies:
            self._copies.pop().kill()
        self._ending.close()
        self.exchange.machines[SERVER].forks = None

    def add_users(self, total: int) -> None:
        """Let new wallets deposit on the chain, approve the web process and log in."""
        if new := range(len(self.users), total):
            print(f"{len(new)} users deposit", file=sys.stderr)
            self.exchange.deposit([Wallet(_secret(one)).address for one in new], 10**10)
        while (first := len(self.users)) < total:
            numbers = range(first, min(first + 500, total))
            self.users += uvloop.run(self._join_all(numbers))
            print(f"{len(self.users)} of {total} users have logged in", file=sys.stderr)

    async def _join_all(self, numbers: range) -> list[browser.Browser]:
        exchange, room = self.exchange, asyncio.Semaphore(_AT_ONCE)
        terms = ApprovalTerms(exchange.broker_key, 10**11, time.time_ns() + 7 * DAY_NS)
        registry = KeyRegistry(
            exchange.nodes, tls=exchange.authorities, timing=ClientTiming(connect=20)
        )
        form = await registry.prepare_approval(bytes(20), terms, vault=exchange.bound_vault)

        async def join(number: int) -> browser.Browser:
            async with room:
                wallet = Wallet(_secret(number))
                approval = form._replace(grant=form.grant._replace(owner=wallet.address))
                await registry.register(approval, wallet.sign(approval))
                return await self._log_in(number)

        return await asyncio.gather(*map(join, numbers))

    async def _log_in(self, number: int) -> browser.Browser:
        wallet, user = browser.Wallet(_secret(number)), browser.Browser("")
        link = await Connection.open(self.exchange.web_ports[0])
        host = self.exchange.url.removeprefix("http://")
        headers = {"X-Forwarded-For": address_of(number), "Host": host}
        asked = await link.ask("POST", "/v1/login/challenge", {"address": wallet.address}, headers)
        signed = {"message": asked.json["message"], "signature": wallet.sign(asked.json["message"])}
        done = await link.ask("POST", "/v1/login", signed, headers)
        link.close()
        assert done.status == 200, done
        user.cookie, user.token = done.headers["set-cookie"].split(";")[0], done.json["csrf_token"]
        return user

    def processor_seconds(self, leader: int, proxy: Proxy | None = None) -> Counter[str]:
        """Return the processor time of each program so far. `leader` counts from 0."""
        processes = self.exchange.process_ids()
        main_thread = Path("/proc/{0}/task/{0}/schedstat".format(processes["node"][leader]))
        nodes = [*map(seconds_of, processes.pop("node"))]
        found = {
            "web": sum(
                map(seconds_of, [*processes.pop("web"), *(one.pid for one in self._copies)])
            ),
            "leader": nodes.pop(leader),
            "leader's event loop": int(main_thread.read_text().split()[0]) / 1e9,
            "followers": sum(nodes),
            "recorder": seconds_of(*processes.pop("recorder")),
            "database": seconds_with_children(*processes.pop("postgresql")),
            "others": sum(seconds_of(one) for some in processes.values() for one in some),
            "generator": time.process_time(),
        }
        return Counter(found | ({"proxy": seconds_of(proxy.process)} if proxy else {}))

    def leader_counts(self, leader: int) -> Counter[str]:
        """Return what the leader has handled so far. That varies less than its time."""
        metrics = read_metrics(self.exchange.address("node", leader + 1))
        process = self.exchange.process("node", leader + 1).pid
        lines = Path(f"/proc/{process}/task/{process}/io").read_text().splitlines()
        calls = dict(one.split(": ") for one in lines)
        found = {
            "log entries": metrics["applied_index"],
            "leader's reads": int(calls["syscr"]),
            "leader's writes": int(calls["syscw"]),
            "bytes from its clients": metrics["received_bytes_total"],
            "bytes to its clients": metrics["sent_bytes_total"],
        }
        return Counter(found)


@contextmanager
def staged(build: Build = THIS) -> Iterator[Stage]:
    """Start a build's exchange, and delete it afterwards."""
    with (
        TemporaryDirectory(prefix="quorumbook-bench-") as folder,
        reference_exchange(Path(folder), _DIFFERENCES, build.python) as exchange,
    ):
        database = exchange.postgresql
        database.options += ["-N", str(connections_for(WEB_PROCESSES_MAX))]
        database.kill()
        database.start()
        yield Stage(exchange)


def _secret(number: int) -> bytes:
    return (number + 1_000).to_bytes(32)
