"""The exchange of the run: launched as the manual says, on machines with real systemd."""

import re
import shutil
import subprocess
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, redirect_stdout, suppress
from dataclasses import dataclass
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import pytest
from msgspec import structs

from quorumbook.cluster.operations.machines.roles import read_roles
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    exchange_text,
    parse_exchange,
)
from tests.support import sports
from tests.support.history.postgresql_server import find_programs
from tests.support.monitoring.alert_stack import receiving_alerts
from tests.support.namespaces.hosts import (
    OPERATORS,
    PROGRAMS,
    S3,
    SERVER,
    prepare_outside,
)
from tests.support.namespaces.network import Network, _ip, isolated_network
from tests.support.namespaces.team import NAMES, Team
from tests.support.reference.public_file import GUIDE, guide_text
from tests.support.releases import commit_release
from tests.support.s3_server import S3Server, running_s3
from tests.support.settlement.development_chain import need_anvil
from tests.unattended.chain import Chain, running_chain
from tests.unattended.leak import LEAK_NOTICE, LEAKING_MACHINE, LEAKING_UNIT, plant_leak
from tests.unattended.services import PROVIDERS, SOURCES, VARIABLES, Services, markets_file

NODES: Final = (11, 12, 13)
_RESOLVERS: Final = (SERVER, 4, 5)
SERVERS: Final = (*NODES, *_RESOLVERS)
GREEDY_ADDRESS: Final = "10.0.0.253"
"""A second address of the run itself, because quotas count by address."""
_FIRST, _SECOND, _ = OPERATORS
_MAKERS_MONEY: Final = 100_000 * 10**6
"""It includes the cash that the maker moves to the house."""
_SLOW_ELECTIONS: Final = "etc/systemd/system/quorumbook-node@.service.d/timing.conf"
"""Other tests of a launch lengthen the election timeout with this file."""
_NODE_PRIORITY: Final = """[Service]
Nice=-10
ExecStartPost=-+sh -c 'echo -10 >/proc/$MAINPID/autogroup'
"""
"""A real node has its own cores. Where Linux schedules by session, only the last line counts."""
_BOOT: Final = "journalctl --flush; systemctl start --no-block multi-user.target timers.target"
_SHUT_DOWN: Final = "systemctl start shutdown.target"


@dataclass
class Site:
    """The machines, and the services that they depend on."""

    network: Network
    team: Team
    chain: Chain
    services: Services
    bucket: S3Server
    webhook: str
    """The address that takes all alerts."""
    is_flooded: bool = False
    """Whether the greedy client sends without pauses."""
    has_leak: bool = False
    """Whether `install` plants a leak in one node."""

    def install(self, late_limit: int) -> str:
        """Start all machines, and return the exchange's public file."""
        team = self.team
        release = commit_release(team.outside / "source", "1")
        for number in (*OPERATORS, *SERVERS):
            machine = team.add(number)
            (machine.root / _SLOW_ELECTIONS).unlink()
            (machine.root / _SLOW_ELECTIONS).with_stem("priority").write_text(_NODE_PRIORITY)
            (machine.root / "etc/ssl/certs/ca-certificates.crt").write_bytes(
                self.services.authority
            )
            if self.has_leak and number == LEAKING_MACHINE:
                plant_leak(machine.root)
            machine.run("mkdir /var/log/journal; journalctl --flush")
            team.export(number, dict.fromkeys(VARIABLES, sports.TOKEN))
        # Debian's packages do this when they are installed.
        team.machines[SERVER].run(
            "systemctl enable caddy postgresql prometheus prometheus-alertmanager"
        )
        file = self._public_file(release, late_limit)
        team.export(SERVER, dict.fromkeys(file.alerts.values(), self.webhook))
        return exchange_text(file)

    def _public_file(self, release: str, late_limit: int) -> ExchangeFile:
        """Return the launch guide's file, with this chain, markets, parlays and an audit."""
        file, chain = parse_exchange(guide_text(), str(GUIDE)), self.chain
        resolvers = tuple(f"10.0.0.{number}" for number in _RESOLVERS)
        shown = {
            name: self.team.type(number, "quorumbook keys init operator")
            for number, name in NAMES.items()
        }
        return structs.replace(
            file,
            release=release,
            late_limit=late_limit,
            markets="markets.toml",
            parlays={"cash": 20_000},
            operators={name: re.findall("[0-9a-f]{64}", text)[0] for name, text in shown.items()},
            hosts=structs.replace(
                file.hosts, resolvers=resolvers, maker=resolvers[1], audit=resolvers[2]
            ),
            vault=structs.replace(
                file.vault,
                chain_id=31_337,
                usdc=chain.usdc,
                guardian=chain.guardian,
                fee_owner=chain.fee_owner,
            ),
        )

    def launch(self, file: str, tell: Callable[[str], None]) -> None:
        """Launch the exchange, give the maker its money, and send the operators home."""
        team = self.team
        (team.home(_FIRST) / "exchange.toml").write_text(file)
        (team.home(_FIRST) / "markets.toml").write_text(markets_file())
        team.export(_FIRST, self.bucket.environment)
        tell("the launch begins")
        team.begin(_FIRST, "quorumbook launch exchange.toml")
        self.chain.give_gas(team.read(_FIRST, r"ETH at (\w+)")[1])
        for number in (*SERVERS, *OPERATORS[1:]):
            team.accept(_FIRST, number, f"quorumbook {'join' if number in SERVERS else 'approve'}")
        team.call(OPERATORS, SERVERS)
        tell("all have joined, and the machines install themselves")
        team.finish()
        self.chain.use_vault(team.read(_SECOND, r"vault: (\w+)")[1])
        maker = read_roles(team.home(_FIRST) / "exchange").public("maker-wallet")
        self.chain.deposit(maker, _MAKERS_MONEY)
        for number in NODES:
            assert "[timing]" not in (self.node_folder(number) / "node.toml").read_text()
        if self.has_leak:
            command = f"journalctl --sync; journalctl -o cat -u {LEAKING_UNIT}"
            journal = team.machines[LEAKING_MACHINE].run(command)
            assert LEAK_NOTICE in journal, f"the node has not loaded the planted leak:\n{journal}"
            tell(f"{LEAK_NOTICE} in {LEAKING_UNIT}")
        for number in OPERATORS:
            team.machines[number].switch_off()

    def node_folder(self, number: int) -> Path:
        """Return the data folder of the node on a machine."""
        return self.team.machines[number].root / f"var/lib/quorumbook/node-{number - 10}"

    def _freeze(self, numbers: Sequence[int]) -> None:
        """Halt the programs of all these machines at once, so that none can react to the crash."""
        cgroups = filter(None, (self.team.machines[number].cgroup for number in numbers))
        units = [one for cgroup in cgroups for one in cgroup.rglob("quorumbook-*.service")]
        assert units
        for unit in sorted(units, key=lambda one: "node@" not in one.name):
            with suppress(OSError):  # A timer's unit may have just ended.
                (unit / "cgroup.freeze").write_text("1")

    @contextmanager
    def switched_off(self, numbers: Sequence[int], *, is_orderly: bool) -> Iterator[None]:
        """Keep machines off during the block. Then their systemd starts what is enabled."""

        def stop(number: int) -> None:
            machine = self.team.machines[number]
            if is_orderly:
                machine.run(_SHUT_DOWN)
            machine.disconnect()
            machine.switch_off()

        if not is_orderly:
            self._freeze(numbers)
        with ThreadPoolExecutor(len(numbers)) as threads:
            list(threads.map(stop, numbers))
        yield
        for number in numbers:
            self.network.boot(self.team.machines[number])
        for number in numbers:
            self.team.machines[number].run(_BOOT)

    def failed_units(self) -> list[str]:
        """Return the units that systemd does not start again."""
        command = "systemctl --failed --no-legend --plain"
        return [
            f"10.0.0.{number} {line.split()[0]}"
            for number in SERVERS
            for line in self.team.machines[number].run(command).splitlines()
        ]

    def difference_from_vault(self) -> str:
        """Compare every account with the vault; return "" if all agree."""
        settings = "/var/lib/quorumbook/settler-1/settler.toml"
        command = f"quorumbook settlement reconcile --config {settings}"
        return self.team.type(NODES[0], f'found=$({command} 2>&1) || echo "reconcile: $found"')

    def restorable_index(self) -> int:
        """Run the nightly trial restore, and return up to which entry the nodes confirm it."""
        unit = "quorumbook-backup-trial"
        command = f"systemctl start {unit}; journalctl --sync; journalctl -o cat -u {unit}"
        return int(re.findall(r'"confirmed_index": ?(\d+)', self.team.type(SERVER, command))[-1])

    def save_logs(self, folder: Path) -> None:
        """Write each machine's journal of all boots, and each node's own log."""
        folder.mkdir(parents=True, exist_ok=True)
        for number, machine in self.team.machines.items():
            words = ["journalctl", "-qa", "--utc", "-o", "with-unit", "--no-hostname"]
            with (folder / f"10.0.0.{number}.log").open("wb") as file:
                journal = machine.root / "var/log/journal"
                subprocess.run([*words, "-D", str(journal)], stdout=file, check=False)
            for log in machine.root.glob("var/lib/quorumbook/node-*/log/node.jsonl"):
                shutil.copyfile(log, folder / f"{log.parts[-3]}.log")
            for screen in self.team.home(number).glob("screen"):
                shutil.copyfile(screen, folder / f"10.0.0.{number}-launch.txt")


@contextmanager
def running_site(logs: Path) -> Iterator[Site]:
    """Move this thread into a network without a way out. At the end, only `logs` is left."""
    if find_programs() is None:
        pytest.skip("PostgreSQL is not installed")
    need_anvil()
    with ExitStack() as quiet, ExitStack() as ending:
        folder = Path(ending.enter_context(TemporaryDirectory(prefix="unattended-")))
        programs = (*PROGRAMS, "git", "make", "journalctl")
        network = ending.enter_context(isolated_network(folder / "machines", S3, programs))
        _ip(f"address add {GREEDY_ADDRESS}/24 dev switch")
        network.names |= {"trade.example": f"10.0.0.{SERVER}", SOURCES: S3}
        prepare_outside(folder / "outside")
        site = Site(
            network,
            Team(network, folder / "outside", PROVIDERS),
            ending.enter_context(running_chain()),
            ending.enter_context(Services(folder).running()),
            ending.enter_context(running_s3(folder / "s3", host=S3)),
            f"http://{S3}:{ending.enter_context(receiving_alerts([], S3))}/",
        )
        try:
            yield site
        finally:
            site.save_logs(logs)
            quiet.enter_context(redirect_stdout(StringIO()))  # Machines print their last lines.
