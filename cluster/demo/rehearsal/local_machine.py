"""A server of a rehearsal: a folder, in which the units' commands run without systemd or root."""

import json
import re
import shutil
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from string import Template
from typing import Final

from quorumbook.cluster.demo.rehearsal.processes import QUORUMBOOK, Process
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.machines.units import (
    MARKETS_FOLDER,
    REPORTER,
    unit_name,
    unit_text,
)
from quorumbook.cluster.operations.releases.services import program_of
from quorumbook.cluster.runtime.local.settings_files import read_values
from quorumbook.config.durable_files import write_whole

_SOCKET: Final = "/run/quorumbook-signer/socket"
_DATABASE: Final = r"postgresql://[^\s\"]+"
_TIMING: Final = "\n[timing]\nheartbeat_ms = 250\nelection_min_ms = 3000\nelection_max_ms = 6000\n"
"""All machines share a few cores."""


class LocalMachine(Machine):
    """SQLite stands in for PostgreSQL. There is no proxy and no Prometheus."""

    own_settings: tuple[str, ...] = ("timing.", "signer", "urls", "prometheus")
    python = sys.executable
    """Runs its programs. It may belong to another installation."""
    slow_elections = True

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
        for file in self.data.glob("node-*/node.toml") if self.slow_elections else ():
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
        self._rewrite_settings()
        for unit in units:
            kind, number = (REPORTER, 1) if unit == unit_name(REPORTER) else program_of(unit)
            if kind and unit not in self.processes:
                text = unit_text(kind).replace("%i", str(number))
                self.processes[unit] = self._process(text, self.root / f"{unit}.log")

    def begin(self, unit: str) -> None:
        """Do without the jobs of timers."""

    def stop(self, units: Sequence[str]) -> None:
        """End the units' programs."""
        for unit in self.processes.keys() & set(units):
            self.processes.pop(unit).kill()

    def restart(self, units: Sequence[str], *, if_running: bool = False) -> None:
        """Restart those that run."""
        del if_running
        for unit in self.processes.keys() & set(units):
            self.processes[unit].restart()

    def lose_power(self) -> None:
        """Kill all its programs."""
        while self.processes:
            self.processes.popitem()[1].kill()

    def _local_database(self, address: str) -> str:
        del address
        return self._database

    def _urls(self, listen: str) -> list[str]:
        return [f"http://{listen}"]

    def _rewrite_settings(self) -> None:
        def quoted(found: re.Match[str]) -> str:
            return json.dumps(self._local_database(found[1]), ensure_ascii=False)

        def urls(found: re.Match[str]) -> str:
            listen = re.findall(r'(?m)^listen = "(.*)"', found.string)[0]
            return f"urls = {json.dumps(self._urls(listen))}"

        for file in (*self.settings.glob("*.env"), *self.data.glob("history/address")):
            _rewrite(file, _DATABASE, lambda found: self._local_database(found[0]))
        for file in self.data.glob("settler-*/settler.toml"):
            _rewrite(file, _SOCKET, lambda _: self._socket)
        for file in self.data.glob("web-*/web.toml"):
            _rewrite(file, r"(?m)^prometheus = .*\n", lambda _: "")
            _rewrite(file, r"(?m)^urls = .*", urls)
            _rewrite(file, f'"({_DATABASE})"', quoted)

    def _process(self, unit: str, log: Path) -> Process:
        def values(name: str) -> list[str]:
            return re.findall(f"(?m)^{name}=-?(.*)", unit)

        variables = dict(line.split("=", 1) for line in values("Environment"))
        for name in values("EnvironmentFile"):
            variables |= read_values(self.root / name.lstrip("/"))
        for name in values("StateDirectory"):
            (self.data.parent / name).mkdir(mode=0o700, exist_ok=True)
        program, *arguments = values("ExecStart")[0].split()
        words = [self.python, *(() if program.endswith("python") else QUORUMBOOK[1:])]
        if self.python != sys.executable:
            variables["PYTHONPATH"] = ""  # It could lead back to this installation.
        for word in (one for one in arguments if not re.fullmatch(r"\$\w+", one)):
            whole = Template(word).substitute(variables).replace(MARKETS_FOLDER, str(self.settings))
            words.append(
                whole.replace("/var/lib/", f"{self.data.parent}/").replace(_SOCKET, self._socket)
            )
        return self._run(words, variables, log)

    def _run(self, words: list[str], variables: dict[str, str], log: Path) -> Process:
        return Process(words, variables, log)


def _rewrite(file: Path, pattern: str, replacement: Callable[[re.Match[str]], str]) -> None:
    before = file.read_text()
    if (text := re.sub(pattern, replacement, before)) != before:
        write_whole(file, text.encode())
