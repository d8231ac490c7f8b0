"""`make lock`: writes the versions and hashes of all packages into config/requirements.

One resolution serves every supported processor. It is split into files that build on
each other. Arguments go to uv, such as `--upgrade`; without them, locked versions stay.
"""

import re
import subprocess
import sys
import tomllib
from collections.abc import Iterable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from tests.support.paths import ROOT

FOLDER: Final = ROOT / "config" / "requirements"
_PYTHON: Final = "--python-version=" + (ROOT / ".python-version").read_text().strip()
_PLATFORMS: Final = ("x86_64-manylinux_2_35", "aarch64-manylinux_2_35")
_WITHOUT_WHEEL: Final = ("pysyncobj", "nkeys")
"""They are pure Python, and need only setuptools."""


class Lock(NamedTuple):
    """One file."""

    lists: tuple[str, ...]
    """Names of extras in pyproject.toml, or `base` or `build`."""
    after: tuple[str, ...] = ()
    """The files that are installed before it. It leaves their packages out."""


LOCKS: Final = {
    "build": Lock(("build",)),
    "run": Lock(("base", "settlement", "web", "agent")),
    "server": Lock(("nats", "parquet", "postgresql", "s3"), ("run",)),
    "test": Lock(("test",), ("run", "server")),
    "developer": Lock(("developer",), ("run", "server", "test")),
    "docs": Lock(("docs",), ("run",)),
}


def declared() -> dict[str, list[str]]:
    """Return the lists of requirements in pyproject.toml."""
    file = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
    own = {"build": file["build-system"]["requires"], "base": file["project"]["dependencies"]}
    return {**own, **file["project"]["optional-dependencies"]}


def entries(text: str) -> list[str]:
    """Return each requirement of a file, with its hashes."""
    return re.findall(r"^\w.*\n(?: +--hash.*\n)*", text, re.MULTILINE)


def _resolve(names: Iterable[str], *options: str | Path) -> str:
    lists = declared()
    wanted = "\n".join(one for name in names for part in LOCKS[name].lists for one in lists[part])
    words = (sys.executable, "-m", "uv", "pip", "compile", "-", "--no-header", "--no-annotate")
    return subprocess.check_output(
        [*words, "--no-python-downloads", *options], input=wanted, text=True
    )


def _require_wheels(whole: Path) -> None:
    """Fail if a server would have to compile a package, with build tools that are not locked."""
    sources = ("--only-binary=:all:", *(f"--no-binary={one}" for one in _WITHOUT_WHEEL))
    for platform in _PLATFORMS:
        target = (_PYTHON, f"--python-platform={platform}")
        _resolve(("build", "run", "server", "test"), *target, *sources, "-c", whole)


def main() -> None:
    """Resolve everything together, then write each file."""
    universal = ("--universal", _PYTHON, "--generate-hashes")
    with TemporaryDirectory() as scratch:
        whole = Path(scratch, "whole.txt")
        whole.write_text("".join(file.read_text() for file in FOLDER.glob("*.txt")))
        _resolve(LOCKS, *universal, "-o", whole, *sys.argv[1:])
        _require_wheels(whole)
        # Each file takes its entries from the whole, so a package has the same markers in all.
        by_pin = {one.split()[0]: one for one in entries(whole.read_text())}
        parts = {name: entries(_resolve([name], *universal, "-c", whole)) for name in LOCKS}
        found = {name: [by_pin[one.split()[0]] for one in parts[name]] for name in LOCKS}
    for name, lock in LOCKS.items():
        earlier = {one for other in lock.after for one in found[other]}
        after = "".join(f" -r {other}.txt" for other in lock.after)
        head = f"# Written by `make lock`. Use: pip install --no-deps{after} -r {name}.txt\n"
        own = (one for one in found[name] if one not in earlier)
        (FOLDER / f"{name}.txt").write_text(head + "".join(own))


if __name__ == "__main__":
    main()
