"""A server in a folder, with a clock that the test drives and a stand-in for systemd."""

import time
from collections.abc import Callable
from pathlib import Path

from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.operations.releases.services import Services
from quorumbook.cluster.operations.releases.signing import SignedRelease, sign_release
from quorumbook.cluster.operations.releases.upgrading import MachineUpgrade
from quorumbook.cluster.releases.installing import Releases, hash_of
from quorumbook.cluster.runtime.local.deployment import Deployment
from tests.cluster.operations.machines.example_file import EXAMPLE, KEYS, RELEASE

SIGNER = "quorumbook-signer"


class Server(Services):
    """It runs version 1. A unit ends at once with a version in `broken`."""

    def __init__(self, root: Path, deployment: Deployment, archives: dict[str, bytes]) -> None:
        super().__init__(root, deployment)
        self.releases, self.deployment, self.archives = Releases(root), deployment, archives
        self.file = root / "etc/quorumbook/exchange.toml"
        self.running, self.broken = {SIGNER: "1"}, set[str]()
        self.ended: dict[str, str] = {}
        """The states that systemd shows for units without a process."""
        self.output: list[str] = []
        self.on_call: Callable[[str], None] = lambda _: None
        for folder in (self._settings, self._units):
            folder.mkdir(parents=True)
        self.file.write_text(EXAMPLE.replace(RELEASE, hash_of(archives["1"])))
        (self._settings / "units").write_text(f"{SIGNER}\nquorumbook-backup-trial.timer\n")
        with self.releases.locked():
            self.releases.switch(self.releases.install(archives["1"]))
        self.write_units(self.releases.link, [])
        self.time = time.time()

    @property
    def version(self) -> str:
        return (self.releases.link / "VERSION").read_text()

    def systemctl(self, *words: str) -> str:
        verb, *units = words
        self.on_call(verb)
        for unit in units:
            if verb == "stop":
                self.running.pop(unit, None)
            elif verb == "start" and self.version not in self.broken:
                self.running.setdefault(unit, self.version)
        states = self.ended | dict.fromkeys(self.running, "active running")
        return "".join(f"{one}.service loaded {state} A title\n" for one, state in states.items())

    def signed(self, version: str, *operators: int, cluster_id: str = "") -> SignedRelease:
        self.time += 1
        path, file = self.releases.root / "next.release", read_exchange(self.file)
        path.unlink(missing_ok=True)
        given = (path, self.archives[version], file, cluster_id or self.deployment.cluster_id)
        now = int(self.time * 1e9)
        return [sign_release(*given, KEYS[one], now) for one in operators or (0, 2)][-1]

    def command(self) -> MachineUpgrade:
        """Return a new run of the command, which remembers nothing."""
        upgrade = MachineUpgrade(self.releases, self.releases.root, self.output.append, 600)
        steps = upgrade.steps
        steps.services, steps.now, steps.sleep = self, lambda: self.time, self._sleep
        return upgrade

    def _sleep(self, seconds: float) -> None:
        self.time += seconds
        self.on_call("sleep")
