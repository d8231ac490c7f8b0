"""The suites are fixed, and an interrupted run goes on."""

import re
import subprocess
import sys
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path
from tempfile import gettempdir

import pytest
from hypothesis import settings

from tests.support.example_counts import FEWER
from tests.support.paths import ROOT
from tests.support.suites import LISTS, may_have, suite_of

TESTS = ROOT / "tests"


def test_lists_name_only_tests_that_exist() -> None:
    for entry in (*LISTS["short_in_ci"], *LISTS["long_in_ci"]):
        file, _, name = entry.partition("[")[0].partition("::")
        assert (f"def {name}(" if name else "def test_") in (TESTS / file).read_text(), entry


def test_thorough_list_names_only_tests_that_exist() -> None:
    for entry in LISTS["thorough"]:
        files, _, pattern = entry.partition("::")
        text = "".join(file.read_text() for file in TESTS.glob(files))
        names = re.findall(r"def (test_\w+)", text)
        # A pattern that begins otherwise selects by parameter.
        wanted = pattern if pattern.startswith("test_") else "*"
        assert any(fnmatchcase(name, wanted) for name in names), entry


def test_new_test_is_in_a_suite_without_being_listed() -> None:
    markers = ((), ("integration",), ("slow",), ("soak",))
    found = [suite_of("test_new.py", "test_new", one) for one in markers]

    assert found == ["test", "test", "rest", "rest"]


def test_make_test_has_tests_of_every_part() -> None:
    files = {file.relative_to(TESTS): file.read_text() for file in TESTS.rglob("test_*.py")}
    kept = {file for file, text in files.items() if may_have("test", file.as_posix(), text)}
    depths = {"node": 2, "client": 2, "cluster": 3}

    def parts_of(tests: Iterable[Path]) -> set[tuple[str, ...]]:
        return {test.parent.parts[: depths.get(test.parts[0], 0)] for test in tests}

    assert parts_of(files) - parts_of(kept) == set()


def test_long_properties_follow_the_loaded_profile() -> None:
    assert max(1, settings().max_examples // 2) == FEWER


def run_pytest(folder: Path, *options: str) -> tuple[int, list[str]]:
    """Run the tests in a folder with our plugins. Return the exit code and the printed lines."""
    plugins = (f"-ptests.support.{name}" for name in ("resuming", "suites", "skips"))
    words = [sys.executable, "-m", "pytest", "--disable-plugin-autoload", *plugins, "-q", *options]
    # In the shared /tmp, pytest would spend minutes on deleting the folders of earlier runs.
    variables = {"PYTHONPATH": str(ROOT), "TMPDIR": gettempdir()}
    done = subprocess.run(
        [*words, "."], cwd=folder, env=variables, capture_output=True, text=True, check=False
    )
    return done.returncode, done.stdout.splitlines()


@pytest.mark.integration
def test_run_counts_skips_by_reason_and_fails_only_for_unexpected_ones(tmp_path: Path) -> None:
    (tmp_path / "test_a.py").write_text(
        "import pytest\n"
        "def test_a(): pytest.skip('no IPv6 here')\n"
        "@pytest.mark.skip('no IPv6 here')\n"
        "def test_b(): pass\n"
        "@pytest.mark.xfail\n"
        "def test_c(): assert False\n"
    )
    strict = ("--strict-skips", "-pxdist.plugin", "-n1")
    code, lines = run_pytest(tmp_path, *strict)
    assert (code, lines[-2]) == (0, "skipped 2: no IPv6 here")

    (tmp_path / "test_b.py").write_text("import pytest\npytest.importorskip('gone', reason='Gone')")
    code, lines = run_pytest(tmp_path, *strict)
    assert (code, lines[-2]) == (1, "FAILED test_b.py - unexpected skip: Gone")
    assert run_pytest(tmp_path)[0] == 0


@pytest.mark.integration
def test_run_with_a_seed_shuffles_whole_files_repeatably(tmp_path: Path) -> None:
    for number in range(20):
        (tmp_path / f"test_{number}.py").write_text("def test_a(): pass\ndef test_b(): pass\n")

    def order(seed: int) -> list[str]:
        run_pytest(tmp_path, f"--shuffle={seed}", "--record=new/record")
        return (tmp_path / "new" / "record").read_text().split()[2::3]

    first = order(0)
    assert first == order(0) != order(1)
    assert "".join(name[-1] for name in first) == "ab" * 20


@pytest.mark.integration
def test_resumed_run_repeats_only_the_files_that_have_not_passed(tmp_path: Path) -> None:
    (tmp_path / "test_a.py").write_text("def test_a(): pass\n")
    second = tmp_path / "test_b.py"

    def run(body: str, first: str = "pass") -> tuple[int, str]:
        second.write_text(f"def test_b(): {first}\ndef test_c(): {body}\n")
        code, lines = run_pytest(tmp_path, f"--resume={tmp_path}/passed")
        return code, lines[-1].partition(" in ")[0]

    assert run("raise KeyboardInterrupt") == (2, "2 passed")
    assert run("assert False") == (1, "1 failed, 1 passed, 1 deselected")
    assert run("pass", first="assert False") == (1, "1 failed, 1 passed, 1 deselected")
    assert run("pass") == (0, "2 passed, 1 deselected")
    assert run("pass") == (0, "3 deselected")
