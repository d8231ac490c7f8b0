"""Three operators and five servers in folders, with a folder as their bucket."""

import re
import shutil
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.invitations import invitations_in, parse_invitation
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, Letter
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.waiting import Waits
from quorumbook.cluster.runtime.local.deployment import write_key
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.settlement.development_chain import Development

NODES: Final = ("127.0.0.11", "127.0.0.12", "127.0.0.13")
WEBS: Final = ("127.0.0.4", "127.0.0.5")
HOSTS: Final = (*NODES, *WEBS)
OTHERS: Final = ("ben", "cleo")
_FILE: Final = """\
url = "https://trade.example"
release = "{release}"
backups = "{bucket}"
base_port = {port}
[operators]
{operators}
[vault]
chain_id = {chain.web3.eth.chain_id}
usdc = "{chain.terms.usdc}"
guardian = "{chain.terms.guardian}"
fee_owner = "{chain.terms.fee_owner}"
providers = 1
[hosts]
nodes = {nodes}
web = {web}
"""


class FolderMachine(Machine):
    """It has no systemd and no servers. tests/docs/test_launch.py has real ones."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.started: list[str] = []
        self.restarted: list[str] = []
        self.stopped: list[str] = []

    def check(self, host: str, parts: Sequence[str]) -> None:
        """Check only the address."""
        del parts
        super().check(host, ())

    def install(self, folder: Path) -> None:
        """Copy the files."""
        shutil.copytree(folder / "data", self.data, dirs_exist_ok=True)
        others = shutil.ignore_patterns("data")
        shutil.copytree(folder, self.settings, ignore=others, dirs_exist_ok=True)
        for file in folder.glob("env/*"):
            shutil.copy(file, self.settings)

    def own(self, path: Path, user: str) -> None:
        """Keep the owner."""

    def admit_web(self, verifier: str) -> None:
        """Do without a database."""

    def start(self, units: Sequence[str]) -> None:
        """Note the units."""
        self.started += units

    def begin(self, unit: str) -> None:
        """Note the unit."""
        self.started.append(unit)

    def stop(self, units: Sequence[str]) -> None:
        """Note the units."""
        self.stopped += units

    def restart(self, units: Sequence[str], *, if_running: bool = False) -> None:
        """Note the units."""
        del if_running
        self.restarted += units


class Founders:
    """Ana leads. A test lets each person's command take one step at a time."""

    def __init__(self, folder: Path, chain: Development, ending: ExitStack) -> None:
        self.folder, self.chain, self._ending = folder, chain, ending
        self.keys = {name: SigningKey.generate() for name in ("ana", *OTHERS)}
        self.machines = {host: FolderMachine(folder / host) for host in HOSTS}
        self.screens: dict[str, str] = defaultdict(str)
        self.commands: dict[str, Waits[Agreement]] = {}
        self.caller, self.leader = NODES[0], "ana"
        self.nodes: dict[str, subprocess.Popen[bytes]] = {}
        for name, key in self.keys.items():
            (folder / name).mkdir()
            write_key(folder / name / "operator.key", key)
        write_key(folder / "ana/gas.key", SigningKey(development_keys()[0]))
        operators = (f'{name} = "{messages.public_of(key)}"' for name, key in self.keys.items())
        self.file = folder / "exchange.toml"
        self.file.write_text(
            _FILE.format(
                release="ab" * 32,
                bucket=folder / "bucket",
                port=free_base_port(),
                operators="\n".join(operators),
                chain=chain,
                nodes=list(NODES),
                web=list(WEBS),
            )
        )

    def person(self, name: str) -> Person:
        """Return an operator or an administrator. Each has a provider's key of their own."""

        def tell(line: str) -> None:
            self.screens[name] += f"{line}\n"

        variables = {"QUORUMBOOK_RPC": f"{self.chain.url}/?key-of={name}"}
        variables["WEBHOOK_CHAT"] = "https://chat.example/hidden"
        return Person(variables, tell, lambda: "a long passphrase", self.folder)

    def operator(self, name: str) -> Operator:
        """Return an operator who hears the fingerprint of the machine `caller`."""

        def heard(_: str) -> str:
            return str(re.findall(r"each operator: (\S+)", self.screens[self.caller])[-1]).upper()

        return Operator(self.folder / name, self.person(name), heard)

    def invitation(self, name: str) -> str:
        """Return what the leader sends a person."""
        return invitations_in(self.folder / self.leader)[name]

    def step(self, *names: str) -> str:
        """Run each command until it waits; return what the last waits for, or "" at its end."""
        awaited = ""
        for name in names:
            if name not in self.commands:
                self.commands[name] = self._command(name)
                self._ending.callback(self.commands[name].close)
            awaited = next(self.commands[name], "")
        return awaited

    def _command(self, name: str) -> Waits[Agreement]:
        if name == self.leader == "ana":
            return launch(self.file, self.operator(name))
        if name in self.keys:
            return approve(self.invitation(name), self.operator(name))
        return join(self.invitation(name), self.machines[name], self.person(name))

    def kill(self, *names: str) -> None:
        """End commands. Their next step repeats them."""
        for name in names:
            self.commands.pop(name).close()

    def run_until(self, text: str, others: Sequence[str] = (*HOSTS, *OTHERS)) -> None:
        """Let people work until the leader waits for something."""
        end = time.monotonic() + 300
        while text not in (awaited := self.step(self.leader)):
            assert awaited, f"the leader has ended without waiting for {text}"
            assert time.monotonic() < end, awaited
            self.step(*others)
            time.sleep(0.1)

    def letter(self, name: str) -> Letter:
        """Return the letter that the bucket has for a person."""
        invitation = parse_invitation(self.invitation(name))
        return invitation.unwrap(invitation.read_letter(), Letter)[1]

    def forge(self, name: str, change: Callable[[Letter], Letter], writer: str = "ana") -> None:
        """Replace that letter, with a valid signature."""
        invitation = parse_invitation(self.invitation(name))
        content = invitation.wrap(change(self.letter(name)), self.keys[writer])
        Path(invitation.letter_link).write_bytes(content)

    def start_nodes(self, hosts: Sequence[str] = NODES) -> None:
        """Run the installed nodes until the test ends."""
        for host in hosts:
            file = next(self.machines[host].data.glob("node-*/journal")).with_name("node.toml")
            timing = "[timing]\nelection_min_ms = 2000\nelection_max_ms = 4000\n"
            file.write_text(file.read_text().removesuffix(timing) + timing)
            words = [sys.executable, "-m", "quorumbook.node", "--config", str(file)]
            process = self._ending.enter_context(subprocess.Popen(words))
            self._ending.callback(process.kill)
            self.nodes[host] = process
