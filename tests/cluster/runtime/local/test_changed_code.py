"""`upgrade` notices a `git pull`."""

import os
import time
from collections.abc import Callable
from importlib.machinery import EXTENSION_SUFFIXES
from pathlib import Path

import pytest

from quorumbook.cluster.cli.commands import upgrade
from quorumbook.cluster.runtime.local.changed_code import code_changed_at, require_built
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.support.terminal import Terminal


def write(file: Path, moment: int) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    os.utime(file, (moment, moment))


def test_code_and_page_count_as_changes_but_not_bytecode_or_data(tmp_path: Path) -> None:
    for name in ("cluster/__pycache__/app.pyc", ".quorumbook/programs.json", "markets.csv"):
        write(tmp_path / name, 9)
    names = (
        "cluster/services/web/app.py",
        "cluster/web/page/dist/index.html",
        "contracts/providers/lag.py",
    )
    for moment, name in enumerate(names):
        write(tmp_path / name, moment)
        assert code_changed_at(tmp_path) == moment


def test_packages_of_npm_do_not_count_as_changes(tmp_path: Path) -> None:
    write(tmp_path / "cluster/services/web/app.py", 1)
    write(tmp_path / "cluster/web/page/node_modules/flatted/python/flatted.py", 9)
    assert code_changed_at(tmp_path) == 1


def test_pulled_engine_must_be_compiled_first(tmp_path: Path) -> None:
    for name in ("Makefile", "node/engine/book.py", f"node/engine/book{EXTENSION_SUFFIXES[0]}"):
        write(tmp_path / name, 1)
    require_built(tmp_path)
    write(tmp_path / "node/engine/book.py", 2)

    with pytest.raises(DeploymentError, match="make server"):
        require_built(tmp_path)


@pytest.mark.integration
@pytest.mark.slow
def test_upgrade_restarts_only_what_is_older_than_the_code(
    make_cluster: Callable[[str], Terminal], monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = make_cluster("pulled")
    cluster("up", "--detach", "--history")
    assert cluster("upgrade")["restarted"] == []

    pulled = time.time()
    monkeypatch.setattr(upgrade, "code_changed_at", lambda: pulled)
    cluster("node", "stop", "2")
    cluster("node", "start", "2")

    assert sorted(cluster("upgrade")["restarted"]) == ["history", "node-1", "node-3"]
    assert cluster("upgrade")["restarted"] == []


def test_module_written_in_c_is_compared_with_its_own_source(tmp_path: Path) -> None:
    (tmp_path / "node").mkdir()
    module = tmp_path / f"node/pages{EXTENSION_SUFFIXES[0]}"
    for file in (tmp_path / "Makefile", tmp_path / "node/pages.c", module):
        file.touch()
    require_built(tmp_path)

    os.utime(module, (0, 0))
    with pytest.raises(DeploymentError, match=r"pages\.c has changed"):
        require_built(tmp_path)
