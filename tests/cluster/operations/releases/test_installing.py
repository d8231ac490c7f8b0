"""The first installation, locked packages, and a release's check of the data."""

import hashlib
import subprocess
import sys
import zipfile
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history import schema
from quorumbook.client.history.database import open_database
from quorumbook.cluster.releases.installing import (
    InstallError,
    Releases,
    install_first,
    pack,
    receipt_in,
)
from tests.cluster.operations.releases.server import Server
from tests.support.paths import ROOT
from tests.support.releases import commit_release

pytestmark = pytest.mark.integration


def test_clone_installs_the_same_release_without_any_package(tmp_path: Path) -> None:
    release, clone = commit_release(tmp_path / "source", "1"), tmp_path / "clone"
    settings = ["-c", "tar.umask=077"]
    subprocess.run(["git", "clone", "-q", *settings, tmp_path / "source", clone], check=True)
    script = [sys.executable, "-IS", str(clone / "cluster/releases/installing.py")]
    output = subprocess.check_output([*script, "--root", tmp_path], text=True, umask=0o77)
    assert output == f'release = "{release}"\n'
    command = [str(tmp_path / "usr/local/bin/quorumbook"), "release", "show"]
    assert subprocess.check_output(command, text=True) == output
    assert (tmp_path / "opt/quorumbook/VERSION").stat().st_mode & 0o777 == 0o644
    (clone / "VERSION").write_text("edited")
    with pytest.raises(InstallError, match="not committed"):
        pack(clone)


def test_installer_does_not_replace_the_release_of_an_exchange(
    server: Server, tmp_path: Path
) -> None:
    commit_release(tmp_path / "other", "4")
    with pytest.raises(InstallError, match=r"upgrade RELEASE.* check out [0-9a-f]{40}$"):
        install_first(tmp_path / "other", server.releases)


@pytest.mark.parametrize("change", ["Python is gone", "Python is newer", "rebuild was interrupted"])
def test_installer_builds_the_release_in_use_again(tmp_path: Path, change: str) -> None:
    release, releases = commit_release(tmp_path / "source", "1"), Releases(tmp_path)
    install_first(tmp_path / "source", releases)
    (tmp_path / "var/lib/quorumbook/node-1").mkdir(parents=True)
    environment, receipt = releases.link / ".venv", receipt_in(releases.link)
    (environment / "left over").touch()
    install_first(tmp_path / "source", releases)
    assert (environment / "left over").exists()

    if change == "Python is gone":
        (environment / "bin/python").unlink()
        (environment / "bin/python").symlink_to(tmp_path / "gone")
    elif change == "Python is newer":
        next(environment.glob("lib/python3.*")).rename(environment / "lib/python3.0")
    else:
        (releases.link / "rebuilding").touch()

    assert install_first(tmp_path / "source", releases) == release
    assert not (environment / "left over").exists()
    assert not (releases.link / "rebuilding").exists()
    assert receipt_in(releases.link) == receipt  # Its time decides which releases are newer.
    subprocess.run([tmp_path / "usr/local/bin/quorumbook", "--version"], check=True)


@pytest.mark.slow
def test_changed_package_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    wheel = tmp_path / "tool-1-py3-none-any.whl"
    with zipfile.ZipFile(wheel, "w") as packed:
        packed.writestr("tool-1.dist-info/METADATA", "Name: tool\nVersion: 1\n")
    lock = f"tool==1 --hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}\n"
    names = (
        "Makefile",
        "pyproject.toml",
        "setup.py",
        "node/_compiler_hints.py",
        "node/_prefetch.h",
    )
    files = {name: (ROOT / name).read_text() for name in names}
    commit_release(tmp_path / "source", "1", {**files, "config/requirements/build.txt": lock})
    with zipfile.ZipFile(wheel, "a") as packed:
        packed.writestr("tool.py", "changed = True")
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    monkeypatch.setenv("PIP_FIND_LINKS", str(tmp_path))
    with pytest.raises(InstallError, match="DO NOT MATCH THE HASHES"):
        install_first(tmp_path / "source", releases := Releases(tmp_path))
    assert not releases.link.is_symlink()
    assert not list(releases.folder.glob("*/"))


@pytest.mark.slow
def test_release_refuses_tables_of_a_newer_one(server: Server, tmp_path: Path) -> None:
    commit_release(tmp_path / "source", "1")
    release, steps = server.releases.install(pack(tmp_path / "source")), server.command().steps
    (folder := server.deployment.root / "history").mkdir()
    assert "were not checked" in steps.why_unreadable(release, must_know=True)
    with closing(open_database(folder / "history.db")) as database:
        database.migrate(schema.SCHEMA, schema.MIGRATIONS)
        assert steps.why_unreadable(release) == ""
        database.migrate(schema.SCHEMA, [*schema.MIGRATIONS, lambda _: None])
    assert steps.why_unreadable(release) == "a newer version has migrated the history tables"


def test_installed_release_repairs_itself_without_a_checkout(tmp_path: Path) -> None:
    release, releases = commit_release(tmp_path / "source", "1"), Releases(tmp_path)
    install_first(tmp_path / "source", releases)
    (tmp_path / "var/lib/quorumbook/node-1").mkdir(parents=True)
    (releases.link / ".venv/bin/python").unlink()

    script = [sys.executable, "-IS", str(releases.link / "cluster/releases/installing.py")]
    assert release in subprocess.check_output([*script, "--root", tmp_path], text=True)
    subprocess.run([tmp_path / "usr/local/bin/quorumbook", "--version"], check=True)
