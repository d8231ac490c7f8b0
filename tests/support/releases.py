"""Checkouts whose releases install in a second, because they use this environment's packages."""

import shutil
import subprocess
import sys
import sysconfig
from collections.abc import Mapping
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.releases.installing import hash_of, pack
from tests.released.release import upgraded_release
from tests.support.paths import ROOT

_COPIED: Final = (
    "config/deployment",
    "config/monitoring",
    "config/requirements",
    "cluster/releases",
)
FORMAT_8: Final = "6a824b67"
"""The commit of 0.8.0, whose folders have no exchange.toml and fewer settings."""


def _makefile(places: str) -> str:
    """Return a Makefile whose environment finds its packages by the line `places`."""
    return f"""\
server:
\t{sys.executable} -I -m venv --without-pip .venv
\tcd .venv/lib/*/site-packages; echo '{places}' >shared.pth
\techo '#!$(CURDIR)/.venv/bin/python' >.venv/bin/quorumbook
\techo 'from quorumbook.cluster.__main__ import main; main()' >>.venv/bin/quorumbook
\tchmod 755 .venv/bin/quorumbook
\ttouch shared__mypyc.so
"""


def commit_release(
    checkout: Path,
    version: str,
    files: Mapping[str, str] | None = None,
) -> str:
    """Commit a version in a new or an earlier checkout, with that tag; return its release."""
    for name in _COPIED:
        unwanted = shutil.ignore_patterns("__pycache__")
        shutil.copytree(ROOT / name, checkout / name, ignore=unwanted, dirs_exist_ok=True)
    makefile = _makefile(f'import site; site.addsitedir("{sysconfig.get_path("purelib")}")')
    for name, text in {"Makefile": makefile, "VERSION": version, **(files or {})}.items():
        (checkout / name).parent.mkdir(exist_ok=True)
        (checkout / name).write_text(text)
    return _commit(checkout, version)


def unpack_released(folder: Path, commit: str, *paths: str) -> None:
    """Write the sources of a release. Skip the test if this clone lacks them."""
    words = ["git", "-C", str(ROOT), "archive", commit, *paths]
    packed = subprocess.run(words, capture_output=True, check=False)
    if packed.returncode:
        pytest.skip(f"this checkout lacks the commit {commit}")
    folder.mkdir(exist_ok=True)
    subprocess.run(["tar", "-xC", folder], input=packed.stdout, check=True)


def commit_released(checkout: Path, *edits: tuple[str, str, str]) -> str:
    """Make a release that runs the last release's code, uncompiled, and return its hash.

    An edit has a file, a text in it, and its replacement.
    """
    unpack_released(checkout, upgraded_release().name, ":!tests", ":!docs")
    for name, old, new in edits:
        source = (checkout / name).read_text()
        assert old in source
        (checkout / name).write_text(source.replace(old, new))
    places = f'import sys; sys.path += ["$(CURDIR)", "{sysconfig.get_path("purelib")}"]'
    (checkout / "Makefile").write_text(_makefile(places))
    return _commit(checkout, "released")


def _commit(checkout: Path, version: str) -> str:
    git = ["git", "-C", str(checkout), "-c", "user.name=Test", "-c", "user.email=test@example.org"]
    for words in ("init", "add --all", f"commit --no-gpg-sign -m {version}", f"tag {version}"):
        subprocess.run([*git, *words.split()], check=True, capture_output=True)
    return hash_of(pack(checkout))
