"""The Makefile deletes nothing but its own files, whatever paths it is given."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

# Each test's paths and home folder are inside its temporary folder.
ODD_NAMES = (
    "exchange 2",
    "exchange\t2",
    "exchange\n2",
    "exchange ",
    "exch*",
    "exchang?",
    "exchange;touch ran",
    "exchange&",
    "exchange'",
    'exchange""',
    "exchange$x",
    "exchange`touch${IFS}ran`",
    "{exchange,other}",
    "exchange#2",
)


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """Return a folder with the Makefile. Its neighbour `exchange` has a key that must survive."""
    (tmp_path / "exchange").mkdir()
    (tmp_path / "exchange" / "operator.key").write_text("secret")
    folder = tmp_path / "exchange sources"
    (folder / "node").mkdir(parents=True)
    shutil.copy(ROOT / "Makefile", folder)
    shutil.copytree(ROOT / "config" / "requirements", folder / "config" / "requirements")
    for name in ("pyproject.toml", "setup.py", "node/_compiler_hints.py", "node/_prefetch.h"):
        (folder / name).touch()
    return folder


def make(checkout: Path, *words: str) -> str:
    """Run a `make` that fails, check that it did no harm, and return its errors."""
    home = checkout.parent
    done = subprocess.run(
        ["make", "-s", *words],
        cwd=checkout,
        env={"PATH": os.environ["PATH"], "HOME": str(home), "TMPDIR": str(home)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert (home / "exchange" / "operator.key").read_text() == "secret"
    assert not list(home.rglob("ran"))
    assert done.returncode != 0
    return done.stderr


@pytest.mark.parametrize("name", ODD_NAMES)
@pytest.mark.parametrize("words", ["install PREFIX", "server VENV", "clean VENV"])
def test_path_that_make_or_the_shell_would_change_is_refused(
    checkout: Path, words: str, name: str
) -> None:
    target, variable = words.split()
    errors = make(checkout, target, f"{variable}={checkout.parent}/{name}", "PYTHON=false")
    assert f"path of {variable} may contain only letters" in errors


@pytest.mark.parametrize("prefix", ["../exchange", "../missing/../exchange", "~/exchange"])
def test_existing_prefix_is_refused_however_it_is_written(checkout: Path, prefix: str) -> None:
    assert "exchange exists" in make(checkout, "install", f"PREFIX={prefix}", "PYTHON=false")


def test_relative_prefix_in_a_checkout_with_spaces_is_refused(checkout: Path) -> None:
    assert "full path of PREFIX" in make(checkout, "install", "PREFIX=server", "PYTHON=false")


@pytest.mark.parametrize("target", ["server", "clean"])
def test_folder_that_is_no_virtual_environment_is_not_deleted(checkout: Path, target: str) -> None:
    errors = make(checkout, target, "VENV=../exchange", "PYTHON=false")
    assert "is not a virtual environment" in errors


def test_installation_copies_files_with_odd_names_and_uses_a_python_in_such_a_folder(
    checkout: Path,
) -> None:
    (checkout / "notes; touch ran").touch()
    python = checkout / "my python"
    python.write_text('#!/bin/sh\nls >"$HOME/copied"; echo "$@" >>"$HOME/calls"; exit 1\n')
    python.chmod(0o700)

    errors = make(checkout, "install", "PREFIX=~/börse-2", f"PYTHON={python}")

    assert "cannot make" in errors
    assert "notes; touch ran" in (checkout.parent / "copied").read_text()
    assert f"-m venv {checkout.parent}/börse-2\n" in (checkout.parent / "calls").read_text()


def test_without_a_supported_python_make_says_how_to_get_one(checkout: Path) -> None:
    errors = make(checkout, "run", "PYTHON=")
    assert "uv python install 3.14" in errors
    assert "export PATH=~/python3.14/bin:$PATH" in errors


@pytest.mark.parametrize("version", [(3, 11), (3, 14, 4), (3, 15, 0)])
def test_environment_with_another_python_is_refused_and_kept(
    checkout: Path, version: tuple[int, ...]
) -> None:
    programs = checkout / ".venv" / "bin"
    programs.mkdir(parents=True)
    (programs / "pip").touch()
    (programs / "python").write_text(
        f'#!/bin/sh\nexec {sys.executable} -c "import sys; sys.version_info = {version}; $2" "$3"\n'
    )
    (programs / "python").chmod(0o700)

    assert "does not have Python 3.14" in make(checkout, "server")
    assert (programs / "pip").exists()
