"""Builds of Quorumbook that a benchmark compares: this checkout, and any commit."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, NamedTuple, Self
from zlib import crc32

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from tests.released.rolling import sources_of
from tests.support.paths import ROOT

KEPT_BUILDS: Final = ROOT / ".builds"


class Script(NamedTuple):
    """A load generator that answers each line of JSON with another."""

    process: subprocess.Popen[str]

    def ask(self, *words: object) -> Any:
        """Send a list, and return the answer."""
        assert self.process.stdout is not None
        print(json.dumps(words), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())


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
        """A Python that imports this build, with the interpreter that runs the benchmark."""
        own, interpreter = self.folder / ".venv" / "bin" / "python", Path(sys.executable).resolve()
        return own if own.samefile(interpreter) else _borrowing(own.parents[1], interpreter)

    def install_for_server(self) -> None:
        """Add the packages that the programs of a launch need."""
        if not (self.folder / ".venv" / ".server").exists():
            subprocess.run(["make", "-C", self.folder, "server"], stdout=sys.stderr, check=True)

    def run(self, *words: str | Path) -> str:
        """Return the output of its command line."""
        command = [self.python.with_name("quorumbook"), *words]
        return subprocess.check_output(command, text=True, cwd=self.folder)

    @contextmanager
    def script(self, file: Path, *arguments: object, **variables: str) -> Iterator[Script]:
        """Run a load generator that uses this build's client."""
        with subprocess.Popen(
            [self.python, "-P", file, *map(str, arguments)],
            env=os.environ | variables,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as process:
            yield Script(process)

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


@cache
def _borrowing(venv: Path, interpreter: Path) -> Path:
    """Return the Python of an environment that has another interpreter, and links to all else."""
    if not (venv / "lib" / "python{}.{}".format(*sys.version_info)).exists():
        sys.exit(f"{venv} is for another version of Python than {interpreter}")
    folder = KEPT_BUILDS / f"python-{crc32(f'{venv} {interpreter}'.encode()):08x}"
    python, command = folder / "bin" / "python", folder / "bin" / "quorumbook"
    python.parent.mkdir(parents=True, exist_ok=True)
    (folder / "pyvenv.cfg").write_text(f"home = {interpreter.parent}\n")
    command.write_text(f'#!/bin/sh\nexec "{python}" -P -m quorumbook.cluster "$@"\n')
    command.chmod(0o755)
    for source in (*venv.iterdir(), *(venv / "bin").iterdir()):
        link = folder / source.relative_to(venv)
        if not os.path.lexists(link):
            link.symlink_to(interpreter if source.name.startswith("python") else source)
    return python


THIS: Final = Build("this checkout", ROOT)


def chosen_builds() -> list[Build]:
    """Return the build that `AGAINST` names, if there is one, and then this checkout."""
    if not (commit := os.environ.get("AGAINST")):
        return [THIS]
    other = Build.of(commit)
    other.install_for_server()
    return [other, THIS]
