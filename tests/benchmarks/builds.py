"""Builds of Quorumbook that a benchmark compares: this checkout, and any commit."""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, NamedTuple, Self

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from tests.released.rolling import sources_of
from tests.support.paths import ROOT

KEPT_BUILDS: Final = ROOT / ".builds"


class Build(NamedTuple):
    """A checkout with its own `.venv`."""

    name: str
    folder: Path

    @classmethod
    def of(cls, commit: str) -> Self:
        """Build a commit unless that was done before. The folder of a built checkout will do."""
        if (Path(commit) / ".venv" / "bin" / "quorumbook").exists():
            return cls(Path(commit).name, Path(commit).resolve())
        words = ["git", "-C", str(ROOT), "rev-parse", "--short", "--verify", f"{commit}^{{commit}}"]
        name = subprocess.run(words, capture_output=True, text=True, check=False).stdout.strip()
        if not name:
            sys.exit(f"{commit!r} is neither a commit nor a built checkout")
        folder = KEPT_BUILDS / name
        if not (folder / ".venv" / ".installed").exists():
            sources_of(name, folder)
            make = ["make", "-C", str(folder), ".venv/.installed", f"PYTHON={sys.executable}"]
            subprocess.run(make, stdout=sys.stderr, check=True)
        return cls(name, folder)

    @property
    def python(self) -> Path:
        """The interpreter that imports this build."""
        return self.folder / ".venv" / "bin" / "python"

    def install_for_server(self) -> None:
        """Add the packages that the programs of a launch need."""
        if not (self.folder / ".venv" / ".server").exists():
            subprocess.run(["make", "-C", self.folder, "server"], stdout=sys.stderr, check=True)

    def run(self, *words: str | Path) -> str:
        """Return the output of its command line."""
        command = [self.python.with_name("quorumbook"), *words]
        return subprocess.check_output(command, text=True, cwd=self.folder)

    def ask(self, data: Path, *words: str) -> Any:
        """Run a command for a cluster, and return its JSON."""
        return json.loads(self.run(*words, "--data", data, "--json").splitlines()[-1])

    @contextmanager
    def cluster(self, *options: str) -> Iterator[Deployment]:
        """Run a cluster with this build's defaults, and delete it afterwards."""
        with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
            data = Path(folder) / "cluster"
            try:
                self.ask(data, "up", "--detach", "--base-port", str(free_base_port()), *options)
                yield open_deployment(data)
            finally:
                self.ask(data, "down")


THIS: Final = Build("this checkout", ROOT)
