"""An installed version of Quorumbook, and clusters that its commands run on this machine."""

import json
import os
import re
import subprocess
import tarfile
import time
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, Self

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import open_to_stop
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.support.installations import install
from tests.support.paths import ROOT

SECONDS_MAX: Final = 300
_DAY_NS: Final = 86_400 * 10**9
_LEFT_OUT: Final = {
    "node.lock",
    "process.lock",
    "state.lmdb-lock",
    "node.jsonl",
    "stderr.log",
    "output.log",
    "__pycache__",
}
_LAST_LINES: Final = 20
_PORT: Final = re.compile(r"(port = |127\.0\.0\.1:)(\d+)")


class BrokenError(Exception):
    """Something was not as promised; the message says what."""


class Installed:
    """A version in a virtual environment of its own."""

    def __init__(self, folder: Path, sources: Path = ROOT) -> None:
        """Install `sources` into a new folder."""
        self.sources = sources
        self.commands = install(folder, sources)
        self.path = ""
        """Where its Python looks for packages first."""

    def run(
        self,
        *command: str | Path,
        codes: Collection[int] = (0,),
        seconds: float = SECONDS_MAX,
        variables: Mapping[str, str] | None = None,
    ) -> str:
        """Run a program as a user of this version does, and return what it printed.

        Raises BrokenError with the end of its error messages if it fails.
        """
        words = [str(word) for word in command]
        try:
            done = subprocess.run(
                words,
                capture_output=True,
                text=True,
                timeout=seconds,
                env={**self._environment(), **(variables or {})},
                cwd=self.commands,  # Python would import packages of a checkout in this folder.
                check=False,
            )
        except subprocess.TimeoutExpired as error:
            last = (error.stderr or b"").decode(errors="replace").splitlines()[-_LAST_LINES:]
            late = f"{' '.join(words[1:])} was not done in {seconds} s"
            raise BrokenError("\n".join([late, *last])) from error
        if done.returncode not in codes or (done.returncode and not done.stdout):
            printed = (done.stderr.strip() or done.stdout.strip()).splitlines()
            lines = [line.strip() for line in printed if line.strip(" ^~")]
            raise BrokenError("\n".join([f"code {done.returncode}, after:", *lines[-_LAST_LINES:]]))
        return done.stdout

    def start(self, *words: str) -> subprocess.Popen[str]:
        """Start a command that runs until it is stopped."""
        return subprocess.Popen(
            [self.commands / "quorumbook", *words],
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            env=self._environment(),
            cwd=self.commands,
        )

    def _environment(self) -> dict[str, str]:
        own = {name: one for name, one in os.environ.items() if not name.startswith("QUORUMBOOK_")}
        own.pop("PYTHONDONTWRITEBYTECODE", None)  # Each start would compile the sources again.
        path = f"{self.commands}{os.pathsep}{own.get('PATH', os.defpath)}"
        return {**own, "PATH": path, "PYTHONPATH": self.path}

    def python(self, *words: str | Path, variables: Mapping[str, str] | None = None) -> str:
        """Run a Python program with this version's packages."""
        return self.run(self.commands / "python", *words, variables=variables)

    def quorumbook(
        self, *words: str | Path, codes: Collection[int] = (0,), seconds: float = SECONDS_MAX
    ) -> str:
        """Run the command line."""
        return self.run(self.commands / "quorumbook", *words, codes=codes, seconds=seconds)


class Cluster:
    """A cluster in `data`. As a context, it is stopped at the end, whatever happens."""

    def __init__(self, installed: Installed, data: Path) -> None:
        """Start nothing yet."""
        self.installed = installed
        self.data = data

    def __enter__(self) -> Self:
        """Return the cluster."""
        return self

    def __exit__(self, *_: object) -> None:
        """Stop it, also if the installed version cannot."""
        try:
            self.quorumbook("down")
        except BrokenError:
            with suppress(DeploymentError):
                stop_all(open_to_stop(self.data))

    def create(self, *words: str) -> None:
        """Create and start a cluster at ports that are free."""
        self.quorumbook("up", "--detach", "--base-port", str(free_base_port()), *words)

    def start(self, made_ns: int, *words: str) -> None:
        """Start on data from that time, with new certificates if the old ones have expired."""
        self.renew_certificates(made_ns)
        self.up(*words)

    def renew_certificates(self, made_ns: int) -> None:
        """Replace the certificates of data from that time, if they have expired."""
        if time.time_ns() - made_ns > 360 * _DAY_NS:
            self.quorumbook("keys", "rotate")

    def up(self, *words: str) -> dict[str, Any]:
        """Start the stopped nodes, and return the output of `up --json`."""
        started = self.ask("up", "--detach", *words)
        assert isinstance(started, dict)
        return started

    def quorumbook(
        self, *words: str | Path, codes: Collection[int] = (0,), seconds: float = SECONDS_MAX
    ) -> str:
        """Run a command for this cluster."""
        return self.installed.quorumbook(*words, "--data", self.data, codes=codes, seconds=seconds)

    def ask(
        self, *words: str | Path, codes: Collection[int] = (0,), seconds: float = SECONDS_MAX
    ) -> Any:
        """Run a command and return its JSON."""
        return json.loads(self.quorumbook(*words, "--json", codes=codes, seconds=seconds))

    def run(self, program: Path, *words: str | Path) -> str:
        """Run a Python program of a user on this cluster."""
        variables = {"QUORUMBOOK_DATA": str(self.data)}
        return self.installed.python(program, *words, variables=variables)


def await_end(process: subprocess.Popen[str], name: str) -> str:
    """Close a process's input, and return its output. Raises BrokenError if it does not end."""
    try:
        return process.communicate(timeout=SECONDS_MAX)[0]
    except subprocess.TimeoutExpired as error:
        process.kill()
        raise BrokenError(f"{name} did not end in {SECONDS_MAX} s") from error


def replayed(installed: Installed, *folders: Path) -> list[dict[str, Any]]:
    """Return the results of replaying node folders offline. Raises BrokenError for a finding."""
    report = json.loads(installed.quorumbook("verify", *folders, "--json", codes=(0, 1)))
    if not report["ok"]:
        findings = [*report["findings"], *((report["agreement"] or {}).get("findings", ()))]
        raise BrokenError("\n".join(map(str, findings)) or "`quorumbook verify` fails")
    kept = ("genesis_hash", "end", "conservation")
    return [{name: node[name] for name in kept} for node in report["nodes"]]


def until_final(cluster: Cluster) -> None:
    """Wait until nothing is left to settle."""
    for _ in range(180):
        time.sleep(1)
        vault = cluster.ask("settlement", "status")["vault"]
        if vault["sequence"] and vault["final"] == vault["sequence"]:
            return
    raise BrokenError("the vault's batches do not become final")


def packed_member(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
    """Return a file as archives have it: without its owner; None for locks and logs."""
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return None if Path(member.name).name in _LEFT_OUT else member


def pack(folder: Path, archive: Path) -> None:
    """Write the content of a folder, without locks and logs."""
    with tarfile.open(archive, "w:xz", preset=9) as packed:
        packed.add(folder, ".", filter=packed_member)


def unpack(archive: Path, folder: Path) -> None:
    """Unpack an archive of ours into a new folder, with the modes that secrets have."""
    with tarfile.open(archive) as packed:
        # The Python of Debian 12 lacks the argument `filter`.
        packed.extraction_filter = lambda member, _path: member
        packed.extractall(folder)  # noqa: S202 - with the modes of keys


def unpack_cluster(archive: Path, data: Path) -> None:
    """Unpack the data folder of a cluster, and give it ports that are free on this machine."""
    unpack(archive, data)
    first = re.search(r"client_port = (\d+)", (data / "node-1" / "node.toml").read_text())
    assert first is not None
    shift = free_base_port() + 10 - int(first[1])
    patterns = ("node-*/node.toml", "settler-*/settler.toml", "web-*/web.toml", "chain/vault.json")
    for file in (file for pattern in patterns for file in data.glob(pattern)):
        text = file.read_text()
        file.write_text(_PORT.sub(lambda found: f"{found[1]}{int(found[2]) + shift}", text))
