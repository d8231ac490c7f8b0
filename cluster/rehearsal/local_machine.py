"""A server of a rehearsal: a folder, in which the units' commands run without systemd or root."""

import json
import re
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path
from string import Template
from typing import Final

from quorumbook.cluster.launch.machine import Machine
from quorumbook.cluster.machines.units import REPORTER, unit_name, unit_text
from quorumbook.cluster.rehearsal.processes import QUORUMBOOK, Process
from quorumbook.cluster.releases.services import program_of

_SOCKET: Final = "/run/quorumbook-signer/socket"
_DATABASE: Final = r"postgresql://[^\s\"]+"
_TIMING: Final = "\n[timing]\nheartbeat_ms = 250\nelection_min_ms = 3000\nelection_max_ms = 6000\n"
"""All machines share a few cores."""


class LocalMachine(Machine):
    """SQLite stands in for PostgreSQL. There is no proxy and no Prometheus."""

    own_settings = ("timing.", "signer", "urls", "prometheus")

    def __init__(self, root: Path, database: Path, socket: Path) -> None:
        """Take a short path for the signer's socket: it may have only 107 bytes."""
        super().__init__(root)
        self._database, self._socket = str(database), str(socket)
        self.processes: Final[dict[str, Process]] = {}
        self.data.parent.mkdir(parents=True)

    def check(self, host: str, parts: Sequence[str]) -> None:
        """Check only the address."""
        del parts
        super().check(host, ())

    def install(self, folder: Path) -> None:
        """Copy the files that install.sh would."""
        shutil.copytree(folder / "data", self.data, dirs_exist_ok=True)
        self.settings.mkdir(parents=True, exist_ok=True)
        for file in (folder / "units", *folder.glob("env/*")):
            shutil.copy(file, self.settings)
        for file in self.data.glob("node-*/node.toml"):
            file.write_text(file.read_text() + _TIMING)

    def own(self, path: Path, user: str) -> None:
        """Keep the owner: one user runs everything."""

    def database(self) -> str:
        """Return the file that all machines share."""
        return self._database

    def admit_web(self, verifier: str) -> None:
        """Do nothing: a file has no logins."""

    def start(self, units: Sequence[str]) -> None:
        """Start the units' programs."""
        if not self.processes:
            self._rewrite_settings()
        for unit in units:
            kind, number = (REPORTER, 1) if unit == unit_name(REPORTER) else program_of(unit)
            if kind and unit not in self.processes:
                text = unit_text(kind).replace("%i", str(number))
                self.processes[unit] = self._process(text, self.root / f"{unit}.log")

    def restart(self, units: Sequence[str], *, if_running: bool = False) -> None:
        """Restart those that run."""
        del if_running
        for unit in self.processes.keys() & set(units):
            self.processes[unit].restart()

    def lose_power(self) -> None:
        """Kill all its programs."""
        while self.processes:
            self.processes.popitem()[1].kill()

    def _rewrite_settings(self) -> None:
        for file in (*self.settings.glob("*.env"), *self.data.glob("history/address")):
            file.write_text(re.sub(_DATABASE, lambda _: self._database, file.read_text()))
        for file in self.data.glob("settler-*/settler.toml"):
            file.write_text(file.read_text().replace(_SOCKET, self._socket))
        quoted = json.dumps(self._database, ensure_ascii=False)
        for file in self.data.glob("web-*/web.toml"):
            text = re.sub(r"(?m)^(urls|prometheus) = .*\n", "", file.read_text())
            text = re.sub(r'(?m)^listen = "(.*)"', r'\g<0>\nurls = ["http://\1"]', text)
            file.write_text(re.sub(f'"{_DATABASE}"', lambda _: quoted, text))

    def _process(self, unit: str, log: Path) -> Process:
        def values(name: str) -> list[str]:
            return re.findall(f"(?m)^{name}=-?(.*)", unit)

        lines = values("Environment")
        for file in (self.root / name.lstrip("/") for name in values("EnvironmentFile")):
            lines += file.read_text().splitlines() if file.exists() else []
        variables = dict(line.split("=", 1) for line in lines)
        for name in values("StateDirectory"):
            (self.data.parent / name).mkdir(mode=0o700, exist_ok=True)
        program, *arguments = values("ExecStart")[0].split()
        words = [sys.executable] if program.endswith("python") else [*QUORUMBOOK]
        for word in (one for one in arguments if not re.fullmatch(r"\$\w+", one)):
            whole = Template(word).substitute(variables)
            words.append(
                whole.replace("/var/lib/", f"{self.data.parent}/").replace(_SOCKET, self._socket)
            )
        return Process(words, variables, log)
