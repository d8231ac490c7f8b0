"""Launches the guide's exchange on this machine, with the code of `launch`, `join` and `approve`.

    with reference_exchange(folder, Differences(waits={"batch_seconds": 2})) as exchange:
        exchange.add_trader("alice", 100_000_000)

Each program runs the command of its systemd unit, and may end with the thread that started it.
The first processes are forks, which share memory. To measure one, `restart` it first.
"""

import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final
from unittest.mock import patch

from nacl.signing import SigningKey

from quorumbook.client import Client, RejectedError
from quorumbook.client.local_cluster import find_cluster
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.rehearsal.processes import Process
from quorumbook.cluster.operations.deploy.programs import BACKUP, CHAIN, PROGRAMS, WEB
from quorumbook.cluster.operations.launch import operator_folder
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.finishing import finish
from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.kept_secrets import OWNER_VARIABLE
from quorumbook.cluster.operations.launch.leading import GAS_KEY, launch
from quorumbook.cluster.operations.launch.messages import Agreement, public_of
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.waiting import Waits, retried
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import FILE, exchange_text
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.cluster.runtime.local.deployment import write_key
from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.config import Endpoint
from quorumbook.config.sealed_files import read_unsealed
from quorumbook.contracts.addresses import checksummed, parse_address
from quorumbook.node.domain.codes import Code
from tests.support.reference.chain import GAS, ReferenceChain
from tests.support.reference.differences import Differences
from tests.support.reference.forking import fork_server
from tests.support.reference.public_file import SERVER, local_file, with_differences
from tests.support.reference.servers import LaunchedPostgresql, ReferenceMachine
from tests.support.terminal import Terminal

_KINDS: Final = {kind.name: kind for kind in (*PROGRAMS, REPORTER)}
_WAIT_SECONDS: Final = 600


@contextmanager
def reference_exchange(
    folder: Path, differences: Differences | None = None, python: str | Path = sys.executable
) -> Iterator[ReferenceExchange]:
    """Run it in an empty folder. With another build's `python`, that build's programs run."""
    differences = differences or Differences()
    with ExitStack() as ending:
        exchange = ReferenceExchange(folder.resolve(), differences, str(python), ending)
        if differences.markets:
            exchange.import_markets(differences.markets)
            assert not finish(exchange.as_operator(exchange.data.name))  # As `launch` ends.
        exchange.await_ready()
        yield exchange


class ReferenceExchange:
    """A launched exchange. Amounts are in micro-USDC. Only `vote` is for an event loop."""

    def __init__(
        self, folder: Path, differences: Differences, python: str, ending: ExitStack
    ) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.folder, self._ending = folder, ending
        self._differences, self._python = differences, python
        self._forks = ending.enter_context(closing(fork_server(python)))
        port = CHAIN.port_of(free_base_port())
        self.chain = ReferenceChain(folder, port)
        ending.callback(self.chain.process.kill)
        self.postgresql = LaunchedPostgresql(port + 1)
        ending.callback(self.postgresql.remove)
        self.postgresql.start()
        keys = [SigningKey.generate() for _ in range(3)]
        file = local_file(folder / "bucket", [*map(public_of, keys)], self.chain.deploy_token())
        self.file = file = with_differences(file, differences)
        self.operators = [folder / name for name in file.operators]
        self.data = self.operators[0]
        self.screens: dict[str, list[str]] = defaultdict(list)
        """What each operator and each server's administrator was told."""
        self.machines: dict[str, ReferenceMachine] = {}
        if python != sys.executable:  # An older build's nodes know only its own rules.
            asked = "from quorumbook.node.rules_build import NEWEST_RULES; print(NEWEST_RULES)"
            rules = int(subprocess.check_output([python, "-I", "-c", asked]))
            ending.enter_context(
                patch("quorumbook.cluster.operations.launch.settings.NEWEST_RULES", rules)
            )
        with patch("os.fsync", lambda _: None):  # Only in this process, for 2,000 scratch files.
            self._launch(keys)
        self.vault, self.usdc = self.agreement.vault, file.vault.usdc
        self.chain_url, self.chain_id = self.chain.providers[0], file.vault.chain_id
        self.bound_vault = self.chain_id, parse_address(self.vault)
        """What `KeyRegistry` takes as `vault`."""
        self.chain.call_token("approve", self.vault, 2**256 - 1)
        self.broker_key = bytes.fromhex(self.agreement.keys[WEB.name])
        self.nodes, self.authorities = find_cluster(self.data)
        self.database = self.machines[SERVER].database()
        self.web_ports = [WEB.port_of(file.base_port, n + 1) for n in range(len(file.hosts.web))]
        self.urls = [f"http://localhost:{port}" for port in self.web_ports]
        self.url = self.urls[0]

    @property
    def agreement(self) -> Agreement:
        """What the operators have signed, with all public keys."""
        return operator_folder.own_files(self.data).agreement

    def _launch(self, keys: list[SigningKey]) -> None:
        for data, key in zip(self.operators, keys, strict=True):
            data.mkdir(mode=0o700)
            write_key(data / operator_folder.KEY, key)
        write_key(self.data / GAS_KEY, SigningKey(GAS))
        (self.folder / FILE).write_text(exchange_text(self.file))
        first, *others = self.file.operators
        with closing(launch(self.folder / FILE, self.as_operator(first))) as leading:
            next(leading)
            invited, hosts = invitations_in(self.data), self.file.hosts.all
            self.follow(
                leading,
                *(join(invited[one], self.new_machine(one), self.person(one)) for one in hosts),
                *(approve(invited[name], self.as_operator(name)) for name in others),
                until="a confirmed backup",
            )
        for data in self.operators:
            file = data / "history/address"
            address = self.postgresql.moved(read_unsealed(file).decode())
            operator_folder.write_secret(data, file, address.encode())

    def await_backup(self) -> None:
        """Finish `launch`, whose last step waits for a backup. That is slow on a busy machine."""
        self.follow(launch(self.folder / FILE, self.as_operator(self.data.name)))

    def new_machine(self, host: str) -> ReferenceMachine:
        """Return an empty server."""
        socket = Path(self._ending.enter_context(TemporaryDirectory()), "s")
        machine = self.machines[host] = ReferenceMachine(
            self.folder / host, self.postgresql, socket
        )
        machine.python, machine.slow_elections = self._python, self._differences.slow_elections
        machine.forks = self._forks
        self._ending.callback(machine.lose_power)
        return machine

    def person(self, name: str) -> Person:
        """Return the operator with that name, or the administrator of that host."""
        variables = {one: f"https://alerts.invalid/{one}" for one in self.file.alerts.values()}
        variables["QUORUMBOOK_RPC"] = " ".join(self.chain.providers)
        variables[OWNER_VARIABLE] = self._differences.database[1]
        return Person(variables, self.screens[name].append, lambda: "only a test", self.folder)

    def as_operator(self, name: str) -> Operator:
        """Return what `launch`, `approve` and `apply` need."""
        return Operator(self.folder / name, self.person(name), lambda fingerprint: fingerprint)

    def follow(self, *commands: Waits[Any], until: str | None = None) -> None:
        """Let several people's commands take turns until all end, or one waits for `until`."""

        def step() -> str:
            awaited = "; ".join(filter(None, [next(one, "") for one in commands]))
            return "" if until and until in awaited else awaited

        with ExitStack() as ending:
            for command in commands:
                ending.callback(command.close)
            self.wait(step)

    def wait(self, awaited: Callable[[], object]) -> None:
        """Wait until a function returns nothing. Meanwhile, start programs that have ended."""
        end = time.monotonic() + _WAIT_SECONDS
        while reason := awaited():
            assert time.monotonic() < end, f"still waiting for {reason}: see {self.folder}"
            for _, _, machine, unit in self._units():
                machine.processes[unit].keep_running()
            time.sleep(0.3)

    def await_ready(self) -> None:
        """Wait until the health checks pass, except those of the backups and reporters."""
        ends = {
            unit: self.address(name, number)
            for name, number, _, unit in self._units()
            if _KINDS[name].port is not None and name not in {REPORTER.name, BACKUP.name}
        }
        self.wait(lambda: {unit: why for unit in ends if (why := why_unready(ends[unit]))})

    def _units(self) -> Iterator[tuple[str, int, ReferenceMachine, str]]:
        """Yield each process's program, number, machine and unit."""
        counts: dict[str, int] = defaultdict(int)
        for machine in self.machines.values():
            for unit in sorted(machine.processes):
                name = unit.removeprefix("quorumbook-").partition("@")[0]
                counts[name] += 1
                yield name, counts[name], machine, unit

    def _unit(self, program: str, number: int) -> tuple[ReferenceMachine, str]:
        return {one[:2]: one[2:] for one in self._units()}[program, number]

    def process(self, program: str, number: int = 1) -> Process:
        """Return a process, such as that of "node" 2. Only `wait` starts one that has ended."""
        machine, unit = self._unit(program, number)
        return machine.processes[unit]

    def address(self, program: str, number: int = 1) -> Endpoint:
        """Return where a process serves its health check and metrics."""
        host = self._unit(program, number)[0].host
        return Endpoint(host, _KINDS[program].port_of(self.file.base_port, number))

    def process_ids(self) -> dict[str, list[int]]:
        """Return the IDs by program. That of PostgreSQL is the parent of its other processes."""
        found = {"postgresql": [self.postgresql.process], "chain": [self.chain.process.pid]}
        for name, _, machine, unit in self._units():
            found.setdefault(name, []).append(machine.processes[unit].pid)
        return found

    def restart(
        self, programs: Collection[str], python: str | Path | None = None, *, only: int = 0
    ) -> None:
        """Kill the processes of some programs, start them again, and wait until all are ready.

        `only` is the number of one process.
        """
        for name, number, machine, unit in list(self._units()):
            if name in programs and only in {0, number}:
                machine.processes.pop(unit).kill()
                machine.python, machine.forks = str(python or self._python), None
                machine.start([unit])
        self.await_ready()

    def read[T](self, question: Callable[[Client], Awaitable[T]]) -> T:
        """Ask as the first operator, and ask again while the nodes are too busy to answer."""
        found: list[T] = []
        self.follow(retried("the nodes", lambda: found.append(clients.read(self.data, question))))
        return found[0]

    def operator(self, number: int = 0) -> Client:
        """Return a client of operator 0, 1 or 2. It is not open yet."""
        return Client.local(self.operators[number])

    async def vote(self, command: Callable[[Any], Awaitable[Any]]) -> Any:
        """Call a function with the `admin` of as many operators as its command needs."""
        try:
            async with self.operator(0) as client:
                return await command(client.admin)
        except RejectedError as error:
            if error.code is not Code.VOTES_MISSING:
                raise
        async with self.operator(1) as client:
            return await command(client.admin)

    def command(self, *words: object) -> Any:
        """Return the JSON of an operator's command. Another repeats it if it needs a vote."""
        return self.terminal(*map(str, words))

    @property
    def terminal(self) -> Terminal:
        """The command line behind `command`."""
        return _TwoOperators(*self.operators[:2])

    def import_markets(self, file: Path) -> None:
        """List the markets of a file, and deposit what its maker needs."""
        self.wait(lambda: why_unready(self.address(WEB.name)))  # It creates the tables.
        self.command("market", "import", file)
        if cash := cash_needed(read_markets_file(file)):
            self.deposit([self.agreement.maker], cash + self.file.parlays.get("cash", 0) * 10**6)

    def give(self, address: str | bytes, usdc: int = 0, wei: int = 0) -> None:
        """Put USDC or ETH into a wallet."""
        if usdc:
            self.chain.call_token("mint", checksummed(_raw(address)), usdc)
        if wei:
            self.chain.send_ether(checksummed(_raw(address)), wei)

    def deposit(self, owners: Sequence[str | bytes], amount: int) -> None:
        """Deposit new USDC for each wallet, and wait until the exchange has credited them."""

        def credited() -> int:
            return self.read(lambda client: client.queries.treasury()).deposits

        wanted = credited() + amount * len(owners)
        self.chain.deposit(self.vault, [*map(_raw, owners)], amount)
        self.wait(lambda: "the deposits" * (credited() < wanted))

    def add_trader(self, name: str, amount: int) -> Wallet:
        """Fund a new wallet, and register the key that `Client.local(data, name)` uses."""
        return self.add_traders([name], amount)[0]

    def add_traders(self, names: Sequence[str], amount: int) -> list[Wallet]:
        """Do the same for several at once. Settlers look for final deposits only twice a minute."""
        files = [self.folder / f"{name}.wallet" for name in names]
        for file in files:
            write_key(file, SigningKey.generate())
        owners = [*map(Wallet.load, files)]
        self.deposit([one.address for one in owners], amount)
        for name, file in zip(names, files, strict=True):
            self.command("keys", "register", name, "--wallet", file, "--rights", "withdraw")
        return owners


class _TwoOperators(Terminal):
    def __init__(self, first: Path, second: Path) -> None:
        super().__init__(first)
        self._second = second

    def invoke(self, words: list[str]) -> Any:
        result = super().invoke(words)
        if result.exit_code == VOTE_COUNTED:
            return super().invoke([*words, "--data", str(self._second)])
        return result


def _raw(address: str | bytes) -> bytes:
    return parse_address(address) if isinstance(address, str) else address
