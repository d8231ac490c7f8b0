"""The people of a launch, who type the manual's commands on machines that are namespaces."""

import re
import shlex
import shutil
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.launch.invitations import invitations_in
from tests.support.namespaces.guide import WAIT_SECONDS
from tests.support.namespaces.hosts import (
    NEW_OPERATOR,
    OPERATORS,
    PEOPLE,
    PROXY,
    SERVER,
    start_machine,
)
from tests.support.namespaces.network import Machine, Network

NAMES: Final = dict(zip(OPERATORS, ("ana", "ben", "cleo"), strict=True))
_INVITED: Final = NAMES | {NEW_OPERATOR: "dan"}
_OWN_COMMANDS: Final = "mkdir -p /opt/local-bin; mount --bind /opt/local-bin /usr/local/bin\n"
"""The rest of /usr is this computer's."""
_INSTALL: Final = """cd /{home}; rm /opt/quorumbook
PATH=/usr/local/bin:/usr/bin:$PATH python3 -I source/cluster/releases/installing.py
chown -R --reference=. source
echo 'PATH=/usr/local/bin:$PATH' >.profile"""
_PATIENT_NODES: Final = """[Service]
ExecStartPre=sh -c 'cd /var/lib/quorumbook/node-%i; grep -q timing node.toml || \
cat /etc/timing.toml >>node.toml'
"""
_TIMING: Final = "\n[timing]\nheartbeat_ms = 250\nelection_min_ms = 3000\nelection_max_ms = 4500\n"
"""All machines share this computer's few cores."""


class Team:
    """Only invitations and the fingerprint pass between its people."""

    def __init__(self, network: Network, outside: Path, providers: str) -> None:
        """`outside` has the safes, the project's checkout `source`, and the proxy's certificate."""
        self.machines: Final[dict[int, Machine]] = {}
        self.outside: Final = outside
        self.network: Final = network
        self._providers = providers
        self._begun: set[int] = set()

    def add(self, number: int) -> Machine:
        """Start a machine, install the programs, and set its person's variables."""
        machine = start_machine(self.network, number, self.outside, has_systemd=True)
        self.machines[number] = machine
        folder = machine.root / "etc/systemd/system/quorumbook-node@.service.d"
        folder.mkdir()
        (folder / "timing.conf").write_text(_PATIENT_NODES)
        (machine.root / "etc/timing.toml").write_text(_TIMING)
        shutil.copytree(self.outside / "source", self.home(number) / "source", symlinks=True)
        home = self.home(number).relative_to(machine.root)
        machine.run(_OWN_COMMANDS + _INSTALL.format(home=home))
        data = "/var/lib/operator/exchange" if number in PEOPLE else "/var/lib/quorumbook"
        self.export(number, {"QUORUMBOOK_DATA": data, "QUORUMBOOK_RPC": self._providers})
        self.export(number, {"QUORUMBOOK_PASSPHRASE": f"the long passphrase of {number}"})
        if number in {PROXY, SERVER}:
            shutil.copy(self.outside / "trade.pem", self.home(number))
        return machine

    def boot(self, number: int, *, address_after: int = 0) -> None:
        """Switch a machine on again, with its enabled units. Its address may be seconds late."""
        machine = self.machines[number]
        self.network.boot(machine)
        machine.run(
            f"{_OWN_COMMANDS}"
            "[ ! -d /etc/postgresql ] || install -d -o postgres /run/postgresql\n"
            "ip -4 address flush dev eth0\n"
            "systemctl start --no-block multi-user.target timers.target\n"
            f"sleep {address_after}; ip address add 10.0.0.{number}/24 dev eth0"
        )

    def home(self, number: int) -> Path:
        """Return the folder in which a machine's person works."""
        return self.machines[number].root / ("var/lib/operator" if number in PEOPLE else "root")

    def export(self, number: int, variables: Mapping[str, str]) -> None:
        """Add to a person's profile."""
        with (self.home(number) / ".profile").open("a") as profile:
            profile.writelines(f"export {k}={shlex.quote(v)}\n" for k, v in variables.items())

    def type(self, number: int, commands: str) -> str:
        """Run commands that must succeed, and return their output."""
        user, home = ("operator", "") if number in PEOPLE else ("root", "export HOME=/root; ")
        script = shlex.quote(f"{home}cd; . ./.profile\n{commands}")
        return self.machines[number].run(f"timeout {WAIT_SECONDS} bash -euc {script}", user)

    def begin(self, number: int, command: str) -> None:
        """Start a command that waits for others."""
        self._begun.add(number)
        self.type(
            number,
            "rm -f keyboard code; mkfifo keyboard; : >screen; set +e\n"
            f"({command.strip()} <>keyboard & echo $! >pid; wait $!; echo $? >code) &>screen &",
        )

    def kill(self, number: int) -> None:
        """End that command as a crash does."""
        self.type(number, "kill -KILL $(cat pid); until [ -s code ]; do sleep 0.1; done")

    def accept(self, leader: int, number: int, command: str, *, is_new: bool = True) -> None:
        """Begin a command with the person's invitation, and the newest file of their safe."""
        self.read(leader, "invitations.txt")
        invitations = invitations_in(self.home(leader) / "exchange")
        command = self.with_safe(number, command).strip()
        # Without it, the proxy would ask Let's Encrypt.
        self.begin(
            number, command + " --certificate trade.pem" * (is_new and number in {PROXY, SERVER})
        )
        self.type(number, f"echo {invitations[_INVITED.get(number, f'10.0.0.{number}')]} >keyboard")

    def with_safe(self, number: int, command: str) -> str:
        """Fetch the file that a command calls SAFE."""
        if "SAFE" in command:
            newest = max((self.outside / f"safe-{number}").iterdir())
            shutil.copyfile(newest, self.home(number) / "from-safe")
        return command.replace("SAFE", "from-safe")

    def read(self, number: int, pattern: str) -> re.Match[str]:
        """Wait for a text on a person's screen."""
        end = time.monotonic() + WAIT_SECONDS
        while not (found := re.search(pattern, self._text(number, "screen"))):
            self._pause(end)
        return found

    def call(self, operators: Iterable[int], servers: Iterable[int]) -> None:
        """Let the administrators read out their fingerprints, and the operators type it."""
        (heard,) = {self.read(one, r"each operator: (\S+)\n")[1] for one in servers}
        for number in operators:
            self.read(number, "type their fingerprint")
            self.type(number, f"echo {heard} >keyboard")

    def finish(self) -> None:
        """Wait until all commands have succeeded, and fill the safes."""
        end = time.monotonic() + 2 * WAIT_SECONDS
        while any(self._text(number, "code") != "0\n" for number in self._begun):
            self._pause(end)
        for number in self._begun:
            (self.outside / f"safe-{number}").mkdir(exist_ok=True)
            for file in self.home(number).glob("*.safe"):
                shutil.move(file, self.outside / f"safe-{number}")
        self._begun.clear()

    def _text(self, number: int, name: str) -> str:
        file = self.home(number) / name
        return file.read_text() if file.exists() else ""

    def _pause(self, end: float) -> None:
        screens = {number: self._text(number, "screen")[-2_000:] for number in self._begun}
        for number in self._begun:
            assert self._text(number, "code") in {"", "0\n"}, self._text(number, "screen")
        assert time.monotonic() < end, screens
        time.sleep(0.5)
