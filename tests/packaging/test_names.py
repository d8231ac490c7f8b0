"""Imports from `quorumbook` beside a user's own modules."""

import ast
import subprocess
import sys
import venv
from importlib import import_module
from pathlib import Path

import pytest

import quorumbook

ROOT = Path(quorumbook.__file__).resolve().parents[1]
OURS = ("chaos", "client", "cluster", "config", "contracts", "node")
BOT = """\
import client, config, node  # Mine, and PyPI's.
from quorumbook import Client, Intent, OrderFilled, QuoteLeg, Role, SyncClient

print(client.MINE, node.MINE, config.__file__, Client.__module__)
"""


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the packages of a fresh environment, installed as `setup.py` does it."""
    folder = tmp_path_factory.mktemp("environment")
    venv.create(folder, with_pip=False)
    (packages,) = folder.glob("lib/python3*/site-packages")
    for name in ("quorumbook", *(file.name for file in ROOT.glob("quorumbook__mypyc*"))):
        (packages / name).symlink_to(ROOT / name)
    others = Path(pytest.__file__).parents[1]  # A path file there is not read from here.
    (packages / "zz-dependencies.pth").write_text(f"{others}\n")
    return packages


def run(site: Path, folder: Path, *words: str) -> str:
    """Return what Python prints in `folder`, with the environment of `site`."""
    python = site.parents[2] / "bin" / "python"
    done = subprocess.run(
        [python, *words], cwd=folder, capture_output=True, text=True, check=False, env={}
    )
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout


@pytest.mark.integration
def test_user_modules_named_like_our_packages_do_not_conflict(site: Path, tmp_path: Path) -> None:
    another = site / "config.py"
    another.touch()
    for name in OURS:
        if name != "config":
            (tmp_path / f"{name}.py").write_text(f"MINE = '{name} of the bot'")
    (tmp_path / "bot.py").write_text(BOT)

    output = run(site, tmp_path, "bot.py")
    assert output.startswith("client of the bot node of the bot ")
    assert output.endswith("site-packages/config.py quorumbook.client.client\n")
    assert run(site, tmp_path, "-m", "quorumbook.cluster", "--version")
    another.unlink()


def test_public_names_match_between_type_checking_and_runtime() -> None:
    block = next(
        line
        for line in ast.parse(Path(quorumbook.__file__).read_text()).body
        if isinstance(line, ast.If)
    )
    seen = {
        name.name: line.module
        for line in block.body
        if isinstance(line, ast.ImportFrom)
        for name in line.names
    }

    assert sorted(seen) == sorted(quorumbook.__all__)
    for name, module in seen.items():
        assert getattr(quorumbook, name) is getattr(import_module(str(module)), name)


@pytest.mark.integration
def test_importing_the_node_does_not_import_the_client() -> None:
    program = """\
import sys
import quorumbook.node.runtime
from quorumbook import Intent

print([name for name in sys.modules if name.startswith("quorumbook.client")])
"""
    command = [sys.executable, "-c", program]
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == "[]\n"


@pytest.mark.integration
def test_entry_points_that_the_last_release_calls_still_start(tmp_path: Path) -> None:
    program = "from quorumbook.cluster.cli.app import main; main()"
    assert subprocess.check_output([sys.executable, "-c", program, "--version"])

    check = [sys.executable, "-m", "quorumbook.cluster.deploy.autostart_check", str(tmp_path)]
    done = subprocess.run([*check, "stop"], capture_output=True, text=True, check=False)
    assert (done.returncode, str(tmp_path) in done.stderr) == (1, True), done.stderr
