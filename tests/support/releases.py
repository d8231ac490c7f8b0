"""Checkouts whose releases install in a second, because they use this environment's packages."""

import shutil
import subprocess
import sys
import sysconfig
from collections.abc import Mapping
from pathlib import Path

import pytest

from quorumbook.cluster.releases.installing import hash_of, pack
from tests.released.release import upgraded_release
from tests.support.paths import ROOT

_COPIED = ("config/deployment", "config/monitoring", "config/requirements", "cluster/releases")
_SITE = f".venv/lib/python{sysconfig.get_python_version()}/site-packages"
_MAKEFILE = f"""\
server:
\t{sys.executable} -I -m venv --without-pip .venv
\techo 'import site; site.addsitedir("{sysconfig.get_path("purelib")}")' >{_SITE}/shared.pth
\techo '#!$(CURDIR)/.venv/bin/python' >.venv/bin/quorumbook
\techo 'from quorumbook.cluster.__main__ import main; main()' >>.venv/bin/quorumbook
\tchmod 755 .venv/bin/quorumbook
\ttouch shared__mypyc.so
"""


def commit_release(checkout: Path, version: str, files: Mapping[str, str] | None = None) -> str:
    """Commit a version in a new or an earlier checkout, with that tag; return its release."""
    for name in _COPIED:
        unwanted = shutil.ignore_patterns("__pycache__")
        shutil.copytree(ROOT / name, checkout / name, ignore=unwanted, dirs_exist_ok=True)
    for name, text in {"Makefile": _MAKEFILE, "VERSION": version, **(files or {})}.items():
        (checkout / name).parent.mkdir(exist_ok=True)
        (checkout / name).write_text(text)
    return _commit(checkout, version)


def unpack_released(folder: Path, *paths: str) -> None:
    """Write the sources of the last release. Skip the test if this clone lacks them."""
    commit = upgraded_release().name
    words = ["git", "-C", str(ROOT), "archive", commit, *paths]
    packed = subprocess.run(words, capture_output=True, check=False)
    if packed.returncode:
        pytest.skip(f"this checkout lacks the commit {commit}")
    folder.mkdir(exist_ok=True)
    subprocess.run(["tar", "-xC", folder], input=packed.stdout, check=True)


def commit_released(checkout: Path) -> str:
    """Make a release that runs the code of the last release, uncompiled; return its hash."""
    unpack_released(checkout, ":!tests", ":!docs")
    places = f"\tprintf '%s\\n' $(CURDIR) {sysconfig.get_path('purelib')} >{_SITE}/shared.pth\n"
    (checkout / "Makefile").write_text(_MAKEFILE + places)
    return _commit(checkout, "released")


def _commit(checkout: Path, version: str) -> str:
    git = ["git", "-C", str(checkout), "-c", "user.name=Test", "-c", "user.email=test@example.org"]
    for words in ("init", "add --all", f"commit --no-gpg-sign -m {version}", f"tag {version}"):
        subprocess.run([*git, *words.split()], check=True, capture_output=True)
    return hash_of(pack(checkout))
