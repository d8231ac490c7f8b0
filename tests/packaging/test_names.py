"""Imports from `quorumbook` beside a user's own modules, and the old import names."""

import ast
import subprocess
import sys
import venv
from importlib import import_module
from importlib.util import find_spec
from inspect import unwrap
from pathlib import Path

import pytest

import quorumbook
from quorumbook import _old_names
from quorumbook.client.blocking import BlockingAccounts
from quorumbook.client.commands.accounts import Accounts
from quorumbook.client.record_types import life_records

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
    (packages / "quorumbook-old-names.pth").write_text(old_names_file())
    others = Path(pytest.__file__).parents[1]  # A path file there is not read from here.
    (packages / "zz-dependencies.pth").write_text(f"{others}\n")
    return packages


def old_names_file() -> str:
    """Return what `setup.py` writes for Python to read whenever it starts."""
    found: dict[str, str] = {}
    for line in ast.parse((ROOT / "setup.py").read_text()).body:
        if isinstance(line, ast.Assign) and ast.unparse(line.targets[0]).startswith("OLD_"):
            exec(ast.unparse(line), found)  # noqa: S102 - our own file
    return found["OLD_NAMES"]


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


def test_renamed_classes_and_methods_keep_their_old_names() -> None:
    for module, names in _old_names.RENAMED.items():
        found = import_module(module)
        assert all(hasattr(found, new) for new in names.values())
    old_name = "client.life_records"  # Python's type checkers do not know these modules.
    import_module("client")
    assert import_module(old_name).StopRecord is life_records.KillSwitchRecord
    assert unwrap(Accounts.stop) is unwrap(Accounts.activate_kill_switch)
    assert BlockingAccounts.stop is BlockingAccounts.activate_kill_switch


@pytest.mark.integration
def test_old_import_paths_give_the_same_classes(site: Path, tmp_path: Path) -> None:
    program = """\
import quorumbook
from client import Client
from client.private_events import OrderFilled
from node.domain.terms import Intent

assert Client is quorumbook.Client
assert OrderFilled is quorumbook.OrderFilled
assert Intent is quorumbook.Intent
"""
    run(site, tmp_path, "-c", program)


def test_moved_modules_exist_only_at_their_new_path() -> None:
    for old, new in _old_names.MOVED.items():
        assert find_spec(f"quorumbook.{new}"), new
        assert not find_spec(f"quorumbook.{old}"), old


def test_what_moved_inside_cluster_keeps_its_released_names() -> None:
    def module(name: str) -> object:
        return import_module(f"quorumbook.cluster.{name}")

    for old, new in _old_names.MOVED_IN_CLUSTER.items():
        if old.endswith(".__main__"):
            assert vars(module(old))["__file__"] == vars(module(new))["__file__"]
        else:
            assert module(old) is module(new)
    for old, homes in _old_names.MOVED_NAMES.items():
        assert not hasattr(module(old), "never_there")
        for new, names in homes.items():
            for name, _, now in (one.partition("=") for one in names.split()):
                assert getattr(module(old), name) is getattr(module(new), now or name)


@pytest.mark.parametrize("package", ["contracts", "quorumbook.contracts"])
@pytest.mark.integration
def test_functions_that_left_contracts_keep_their_released_names(package: str) -> None:
    """In a process of its own, because a released program need not import `cluster` first."""
    names = "await_receipt, deploy_usdc, deploy_vault, send_signed, usdc_of"
    program = f"from {package}.deploy import {names}; print(send_signed.__module__)"

    printed = subprocess.check_output([sys.executable, "-c", program], text=True)

    assert printed == "quorumbook.cluster.chain.old_sending\n"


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
