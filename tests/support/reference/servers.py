"""The reference exchange's servers, each in a folder, and its PostgreSQL."""

import re
import shutil
import subprocess
from pathlib import Path
from typing import Final

from quorumbook.cluster.demo.rehearsal.local_machine import LocalMachine
from quorumbook.cluster.demo.rehearsal.processes import Process
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.machines.database_roles import GROUP, OWNER
from quorumbook.cluster.operations.public_file.placement import DATABASE_PORT
from quorumbook.cluster.runtime.local.fork_server import ForkServer
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.paths import ROOT
from tests.support.reference.forking import ForkedProcess
from tests.support.reference.public_file import SERVER

_CERTIFICATE: Final = (
    "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout server.key -out server.crt"
)
_TUNING: Final = ROOT / "config/deployment/postgresql-memory.sh"
_SERVER_MIB: Final = 8_192, 160_000
"""The memory and the disk of the server for which PostgreSQL is tuned."""


class LaunchedPostgresql(PostgresqlServer):
    """As on a launched server, it is tuned, syncs to disk, and asks for TLS and passwords."""

    def __init__(self, port: int) -> None:
        super().__init__()
        self.port, self.options = port, ["-h", SERVER, "-l"]
        data = self.folder / "data"
        words = _CERTIFICATE.split()
        subprocess.run(words, cwd=data, user=self._user, check=True, capture_output=True)
        rules = f"local all all trust\nhostssl quorumbook +{GROUP} all scram-sha-256\n"
        (data / "pg_hba.conf").write_text(rules)
        with (data / "postgresql.conf").open("ab") as settings:
            settings.write(subprocess.check_output(["sh", _TUNING, *map(str, _SERVER_MIB)]))

    def address(self, database: str = "postgres", user: str = "tester") -> str:
        """Return an address that needs no password."""
        return f"{super().address(database, user)}&port={self.port}"

    def moved(self, address: str) -> str:
        """Return a program's address of the database with this server's port."""
        return re.sub(rf":{DATABASE_PORT}(?=[,/])", f":{self.port}", address)


class ReferenceMachine(LocalMachine):
    """Unlike a rehearsal's machine, it has PostgreSQL with the programs' roles, and markets."""

    def __init__(self, root: Path, postgresql: LaunchedPostgresql, socket: Path) -> None:
        super().__init__(root, Path(), socket)
        self._postgresql = postgresql
        self.forks: ForkServer | None = None

    def install(self, folder: Path) -> None:
        """Also set up the database, and copy the markets and the settings of the servers."""
        super().install(folder)
        places = {name: self.root / "etc" / name for name in ("caddy", "prometheus")}
        for name, place in (places | {"markets": self.settings}).items():
            if (folder / name).exists():
                shutil.copytree(folder / name, place, dirs_exist_ok=True)
        for script in folder.glob("postgresql/setup.sql"):
            self._postgresql.script("postgres", script)

    def database(self) -> str:
        """Return the owner's address."""
        existing = Machine.database(self)
        return (
            self._postgresql.address("quorumbook", "quorumbook") if existing == OWNER else existing
        )

    def admit_web(self, verifier: str) -> None:
        """Set the password as on a real server."""
        Machine.admit_web(self, verifier)

    def _local_database(self, address: str) -> str:
        return self._postgresql.moved(address)

    def _urls(self, listen: str) -> list[str]:
        return [f"http://{listen.replace(SERVER, 'localhost')}", f"http://{listen}"]

    def _run(self, words: list[str], variables: dict[str, str], log: Path) -> Process:
        if self.forks is None or "quorumbook.node" in words:
            # As under systemd: in one session, all would share one process's part of the cores.
            return super()._run(["setsid", *words], variables, log)
        return ForkedProcess(self.forks, words, variables, log)
