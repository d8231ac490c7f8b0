"""The PostgreSQL server that Debian's package has created on this machine."""

import os
import re
import subprocess
import sys
from collections.abc import Mapping
from importlib.resources import files
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.machines.server_settings import (
    CONNECTIONS_OF_A_WEB_PROCESS,
    connections_for,
)
from quorumbook.cluster.operations.machines.users import acting_as
from quorumbook.cluster.operations.public_file.placement import DATABASE_PORT
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.durable_files import write_whole

_UNTUNED: Final = {
    "max_connections": "100",
    "shared_buffers": "128MB",
    "effective_cache_size": "4GB",
    "maintenance_work_mem": "64MB",
    "max_wal_size": "1GB",
    "backend_flush_after": "0",
}
"""The values of a new server."""
_LOG_BYTES: Final = 1 << 16
# A refused client is FATAL too, but its line has a user and a database after the process ID.
_FATAL: Final = re.compile(r"\] (?:FATAL|PANIC):  .*(?:\n.*\] (?:DETAIL|HINT):  .*)*")
_MESSAGE: Final = re.compile(r"\] [A-Z]+:  (.*)")


class Timeline(NamedTuple):
    """Which history a server has. Each promotion raises the number."""

    system: str
    """The same on a primary and all its copies."""
    number: int


class LocalServer:
    """Methods need root, and raise DeploymentError or OSError."""

    def __init__(self, settings: Path, root: Path = Path("/")) -> None:
        """Take the folder of postgresql.conf."""
        self.settings: Final = settings
        self.root: Final = root
        self.version: Final = settings.parent.name
        self.port = DATABASE_PORT
        self.sockets = root / "run/postgresql"
        self.log = root / f"var/log/postgresql/postgresql-{self.version}-main.log"
        self.permit: Final = root / "run/quorumbook-database/may-run"
        """With a standby, the server starts only while this file exists. A reboot deletes it."""

    @property
    def data(self) -> Path:
        """The data folder."""
        text = (self.settings / "postgresql.conf").read_text()
        named = re.findall(r"(?m)^\s*data_directory\s*=\s*'([^']+)'", text)
        return Path(named[-1]) if named else self.root / f"var/lib/postgresql/{self.version}/main"

    @property
    def is_standby(self) -> bool:
        """Whether it follows another server. It need not run."""
        return (self.data / "standby.signal").exists()

    def timeline(self) -> Timeline:
        """Read the timeline from the disk. The control file's own number lags after a promotion."""
        data = self.data
        with (data / "global/pg_control").open("rb") as control:
            system = int.from_bytes(control.read(8), sys.byteorder, signed=True)
        numbers = (int(one.stem, 16) for one in data.glob(f"pg_wal/{'[0-9A-F]' * 8}.history"))
        return Timeline(str(system), max(numbers, default=1))

    def last_fatal_error(self) -> str:
        """Return the last FATAL or PANIC near the end of the log, with its details; else ""."""
        if not self.log.exists():
            return ""
        with acting_as(self._owner()), self.log.open("rb") as log:
            log.seek(max(0, log.seek(0, os.SEEK_END) - _LOG_BYTES))
            found = _FATAL.findall(log.read().decode(errors="replace"))
        return " ".join(_MESSAGE.findall(found[-1])) if found else ""

    def control(self, *words: str) -> None:
        """Run systemctl on its unit."""
        _run(["systemctl", *words, f"postgresql@{self.version}-main"])

    def reload_units(self) -> None:
        """Let systemd read the units' files again."""
        _run(["systemctl", "daemon-reload"])

    def sql(self, script: str, database: str = "postgres") -> str:
        """Run statements as the superuser, and return their rows."""
        place = ("-h", str(self.sockets), "-p", str(self.port), "-d", database)
        return self.run("psql", "-qXAt", "-v", "ON_ERROR_STOP=1", *place, given=script).strip()

    def run(
        self, program: str, *words: str, given: str = "", variables: Mapping[str, str] | None = None
    ) -> str:
        """Run one of PostgreSQL's programs as its user. Its messages go to our standard error."""
        path = f"/usr/lib/postgresql/{self.version}/bin/{program}"
        return _run([path, *words], given, variables, name=program, owner=self._owner())

    def read(self, file: Path) -> bytes:
        """Read one of the server's files. Its user could plant a link to root's secrets."""
        with acting_as(self._owner()):
            return file.read_bytes()

    def write(self, file: Path, content: str | bytes, mode: int = 0o644) -> None:
        """Write a file as the server's user, who could also replace a folder with a link."""
        with acting_as(self._owner()):
            write_whole(file, content.encode() if isinstance(content, str) else content, mode)

    def _owner(self) -> os.stat_result:
        """Return the highest folder of the server's user, which that user cannot replace."""
        found = [one.lstat() for one in (*reversed(self.settings.parents[:2]), self.settings)]
        return next((one for one in found if one.st_uid), found[-1])

    def missing_tuning(self, connections: int) -> dict[Path, str]:
        """Return the files that are untuned, or for fewer web processes. Edited values stay."""
        own, memory = (self.settings / f"conf.d/quorumbook{one}.conf" for one in ("", "-memory"))
        missing = {}
        text = self.read(own).decode() if own.exists() else ""
        found = re.search(r"(?m)^max_connections = (\d+)$", text)
        fewer = range(connections_for(1), connections, CONNECTIONS_OF_A_WEB_PROCESS)
        if text and "max_connections" not in text:
            missing[own] = f"{text.rstrip()}\nmax_connections = {connections}\n"
        elif found and int(found[1]) in fewer:
            missing[own] = text.replace(found[0], f"max_connections = {connections}")
        if own.exists() and not memory.exists():
            script = files("quorumbook.config") / "deployment" / "postgresql-memory.sh"
            missing[memory] = _run(["sh", str(script)])
        # conf.d is read last, so it would override what an administrator has tuned by hand.
        chosen = self._tuned_by_hand()
        return {
            file: "".join(
                f"# postgresql.conf sets {name}.\n" if name in chosen else line
                for line in text.splitlines(keepends=True)
                for name in [line.partition(" =")[0]]
            )
            for file, text in missing.items()
        }

    def _tuned_by_hand(self) -> set[str]:
        text = (self.settings / "postgresql.conf").read_text()
        found = dict(re.findall(r"(?m)^\s*(\w+)\s*=\s*'?([^\s'#]+)", text))
        return {name for name, usual in _UNTUNED.items() if found.get(name, usual) != usual}


def find_server(root: Path) -> LocalServer | None:
    """Return the server of a machine; None without Debian's package."""
    found = list(root.glob("etc/postgresql/*/main"))
    if len(found) > 1:  # pg_upgradecluster keeps the old one, at another port.
        usual = re.compile(rf"(?m)^port = '?{DATABASE_PORT}\b")
        files = [one / "postgresql.conf" for one in found]  # pg_dropcluster leaves our conf.d.
        found = [one.parent for one in files if one.exists() and usual.search(one.read_text())]
    return LocalServer(found[0], root) if found else None


def _run(
    words: list[str],
    given: str = "",
    variables: Mapping[str, str] | None = None,
    name: str = "",
    owner: os.stat_result | None = None,
) -> str:
    # Without the person's variables: they have the passphrase, and may point psql elsewhere.
    environment = {"PATH": os.environ.get("PATH", os.defpath), **(variables or {})}
    # Not with setpriv, which makes a system call that the unit of `machine sync` forbids.
    other = owner if owner and owner.st_uid != os.geteuid() else None
    done = subprocess.run(
        words,
        input=given,
        stdout=subprocess.PIPE,
        text=True,
        env=environment,
        cwd="/",
        check=False,
        user=other.st_uid if other else None,
        group=other.st_gid if other else None,
        extra_groups=[] if other else None,
    )
    if done.returncode:
        raise DeploymentError(f"`{name or ' '.join(words)}` has failed with code {done.returncode}")
    return done.stdout
