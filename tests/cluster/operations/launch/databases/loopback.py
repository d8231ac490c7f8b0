"""Two PostgreSQL servers and three nodes' reporters, on loopback addresses."""

import os
import shutil
import subprocess
import tempfile
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Final

import msgspec
import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch.databases import replication
from quorumbook.cluster.operations.launch.databases.replication import Pair
from quorumbook.cluster.operations.launch.upkeep.reporter import STATUS, Reporter, Status
from quorumbook.cluster.operations.launch.upkeep.watching import Watch
from quorumbook.cluster.operations.machines.local_server import LocalServer
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Hosts, VaultTerms
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.health import serve
from tests.support.history.postgresql_server import find_programs

HOSTS: Final = ("127.0.0.1", "127.0.0.2")
NODES: Final = ("127.0.0.11", "127.0.0.12", "127.0.0.13")
DUMP_KEY: Final = bytes(range(32))
_CERTIFICATE: Final = (
    "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db "
    "-keyout server.key -out server.crt"
)


class LoopbackServer(LocalServer):
    """Its files are where Debian has them. pg_ctl stands in for systemd."""

    def __init__(self, host: str, port: int) -> None:
        programs = find_programs() or pytest.skip("PostgreSQL is not installed")
        root = Path(tempfile.mkdtemp(prefix="quorumbook-pg-", dir="/tmp"))
        super().__init__(root / f"etc/postgresql/{programs.parent.name}/main", root)
        self.port, self.has_gate, self.log = port, False, root / "log"
        data = root / f"var/lib/postgresql/{self.version}/main"
        for folder in (self.settings / "conf.d", self.sockets, self.permit.parent, data.parent):
            folder.mkdir(parents=True)
        subprocess.run(_CERTIFICATE.split(), cwd=self.settings, check=True, capture_output=True)
        (self.settings / "postgresql.conf").write_text(
            f"data_directory = '{data}'\nlisten_addresses = '{host}'\nport = {port}\n"
            f"unix_socket_directories = '{self.sockets}'\nfsync = off\nssl = on\n"
            f"ssl_cert_file = '{self.settings}/server.crt'\n"
            f"ssl_key_file = '{self.settings}/server.key'\ninclude_dir = 'conf.d'\n"
            "min_wal_size = 2MB\nmax_wal_size = 4MB\nwal_retrieve_retry_interval = 100ms\n"
            "log_line_prefix = '%m [%p] %q%u@%d '\n"
        )
        rules = "local all all trust\nhost postgres program all trust\n"
        (self.settings / "pg_hba.conf").write_text(rules)
        (self.settings / "pg_ident.conf").touch()
        if os.geteuid() == 0:
            subprocess.run(["chown", "-R", "postgres:", root], check=True)
        self.run("initdb", "-D", str(data), "--no-sync", "-A", "trust", "--wal-segsize=1")

    def control(self, *words: str) -> None:
        """Like the unit, start only with a permit."""
        if words[0] != "start":
            self.stop("fast")
        if words[0] != "stop" and (self.permit.exists() or not self.has_gate):
            self.start()

    def start(self) -> None:
        """Start, with or without a permit."""
        self.run("pg_ctl", "start", "-st600", "-D", str(self.settings), "-l", str(self.log))

    def stop(self, mode: str = "immediate") -> None:
        """Stop it, if it runs."""
        if (self.data / "postmaster.pid").exists():
            self.run("pg_ctl", "stop", "-st600", "-D", str(self.data), "-m", mode)

    def reload_units(self) -> None:
        """Do without systemd."""

    def remove(self) -> None:
        """Stop it, and delete its files."""
        with suppress(DeploymentError):
            self.stop()
        shutil.rmtree(self.root)


class Site:
    """A primary with the table `notes`, and its standby. Tests move the watches' clock."""

    def __init__(self, folder: Path, ending: ExitStack) -> None:
        self.folder, self.now = folder, 0.0
        self.file = ExchangeFile(
            url="",
            release="",
            backups="",
            base_port=free_base_port(),
            operators={},
            hosts=Hosts(nodes=NODES, web=(), database=HOSTS[0], standby=HOSTS[1]),
            vault=VaultTerms(guardian="", fee_owner=""),
        )
        port = self.file.base_port + 1
        self.address = (
            f"postgresql://program@{HOSTS[0]}:{port},{HOSTS[1]}:{port}/postgres"
            "?target_session_attrs=read-write"
        )
        self.servers: list[LoopbackServer] = []
        for host in HOSTS:
            self.servers.append(LoopbackServer(host, port))
            ending.callback(self.servers[-1].remove)
            (folder / host).mkdir()
        self.pairs = [Pair(self.servers[n], HOSTS[n], HOSTS[1 - n], "ab" * 24) for n in (0, 1)]
        for pair in self.pairs:
            replication.prepare(pair)
        self.servers[0].start()
        self.servers[0].sql(
            "CREATE ROLE program LOGIN; CREATE TABLE notes (note text);"
            "GRANT ALL ON notes TO program"
        )
        replication.admit_standby(self.pairs[0], DUMP_KEY)
        replication.follow(self.pairs[1])
        self.watches = [
            Watch(one, self.file, folder / one.host, lambda: self.now) for one in self.pairs
        ]
        self.nodes = ending.enter_context(ExitStack())
        """Closing it cuts both servers off from the nodes."""
        self.start_nodes()

    def start_nodes(self, timeline: int = 1) -> None:
        """Serve what the nodes' machines have noted."""
        self.nodes.close()
        status = Status(timelines={self.servers[1].timeline().system: timeline})
        (self.folder / STATUS).write_bytes(msgspec.json.encode(status))
        reporter, port = Reporter(self.folder), REPORTER.port_of(self.file.base_port)
        for host in NODES:
            self.nodes.callback(serve(reporter, host, port, reporter.trouble, reporter.pages))
