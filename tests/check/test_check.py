"""`make check` sees every changed file, and chooses the tests that can notice a mistake in it."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.check.__main__ import run
from tests.check.changes import UnknownChangeError, changed_files
from tests.check.selection import commands_for


def plan(*changed: str) -> list[str]:
    return [" ".join(command) for command in commands_for(changed)]


def chosen(target: str, *changed: str) -> list[str]:
    """Return the files and folders for which the plan calls a target of the Makefile."""
    start = f"make {target} TESTS="
    lines = (line.removeprefix(start) for line in plan(*changed) if line.startswith(start))
    return next(lines, "").split()


@pytest.mark.parametrize(
    "file",
    [
        "node/engine/venue.py",
        "contracts/src/Vault.sol",
        "cluster/services/settlement/settler/chain_watcher.py",
        "cluster/runtime/chain/sender.py",
        "tests/support/terminal.py",
        "tests/conftest.py",
    ],
)
def test_change_to_code_that_guards_money_gets_all_of_ci(file: str) -> None:
    assert plan("README.md", file) == [".ci/run"]


def test_route_gets_the_static_checks_the_quick_tests_and_its_mirror() -> None:
    route = "cluster/services/web/api/routes/orders.py"

    assert plan(route)[0] == "make -j2 lint types imports docs"
    assert "tests.released names" in plan(route)[1]
    assert "--ignore=tests/cluster/services/web" in chosen("quick", route)
    assert "--ignore=tests/cluster/services/history" not in chosen("quick", route)
    assert "tests/cluster/services/web" in chosen("test", route)
    assert "tests/cluster/services/history" not in chosen("test", route)


def test_guide_gets_the_slow_test_that_follows_it() -> None:
    assert "tests/docs" in chosen("test", "docs/start/tutorial.md")
    assert "tests/docs/test_tutorial.py" in chosen("test-slow", "docs/start/tutorial.md")


def test_page_is_built_and_opened_in_a_browser() -> None:
    source = "cluster/web/page/src/main.ts"

    assert "npm run --silent --prefix cluster/web/page check" in plan(source)
    assert chosen("test-slow", source) == ["tests/cluster/services/web/test_page.py"]
    assert "tests/cluster/services/web/test_site.py" in chosen("test", source)


def test_test_in_another_folder_runs_if_it_imports_the_changed_module() -> None:
    assert "tests/docs/test_first_bot.py" in chosen("test", "client/local_cluster.py")


def test_changed_test_runs_although_make_test_leaves_it_out() -> None:
    assert "tests/node/test_failover.py" in chosen("test", "tests/node/test_failover.py")


def test_changed_slow_test_runs_and_a_deleted_one_is_not_asked_for() -> None:
    slow = "tests/cluster/services/web/test_page_site.py"

    assert chosen("test-slow", slow, "tests/cluster/services/web/test_gone.py") == [slow]


@pytest.mark.parametrize(
    "file",
    [
        "pyproject.toml",
        "cluster/operations/agents.py",
        "cluster/new/part.py",
        "client/client.py",
        "odd/name",
    ],
)
def test_unknown_or_widely_used_file_gets_all_of_make_test(file: str) -> None:
    assert "make test" in plan(file)


@pytest.mark.integration
def test_first_failing_command_ends_the_check(tmp_path: Path) -> None:
    touch = ("touch", str(tmp_path / "ran"))

    assert run([(sys.executable, "-c", "raise SystemExit(3)"), touch]) == 1
    assert run([("no-such-program",), touch]) == 1
    assert not (tmp_path / "ran").exists()
    assert run([touch]) == 0


@pytest.mark.integration
def test_committed_edited_moved_and_new_files_all_count(tmp_path: Path) -> None:
    def git(*words: str) -> None:
        author = ("-c", "user.name=test", "-c", "user.email=test@localhost")
        subprocess.run(["git", "-C", tmp_path, *author, *words], check=True, capture_output=True)

    git("init", "--initial-branch", "main")
    for name in ("same", "edited", "moved"):
        (tmp_path / name).write_text(name)
    git("add", ".")
    git("commit", "--no-gpg-sign", "-m", "Begin")
    with pytest.raises(UnknownChangeError, match="nothing has changed since main"):
        changed_files(tmp_path)
    with pytest.raises(UnknownChangeError, match="no commit mian"):
        changed_files(tmp_path, "mian")

    git("switch", "--create", "work")
    git("mv", "moved", "renamed")
    git("commit", "--no-gpg-sign", "-m", "Rename")
    (tmp_path / "edited").write_text("other")
    (tmp_path / "new file ü").touch()

    assert changed_files(tmp_path) == ["edited", "moved", "new file ü", "renamed"]
    assert changed_files(tmp_path, "HEAD") == ["edited", "new file ü"]
