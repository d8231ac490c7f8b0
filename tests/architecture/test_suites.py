"""The suites are fixed, and an interrupted run goes on."""

import subprocess
import sys
from pathlib import Path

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


def test_new_test_is_in_a_suite_without_being_listed() -> None:
    markers = ((), ("integration",), ("slow",), ("soak",))
    found = [suite_of("test_new.py", "test_new", one) for one in markers]

    assert found == ["test", "test", "rest", "rest"]


def test_make_test_has_tests_of_every_part() -> None:
    files = {file.relative_to(TESTS): file.read_text() for file in TESTS.rglob("test_*.py")}
    kept = {file for file, text in files.items() if may_have("test", file.as_posix(), text)}
    parts = {one.parent.parts[:2] for one in files if one.parts[0] in {"node", "client", "cluster"}}

    assert parts - {one.parent.parts[:2] for one in kept} == set()


def test_long_properties_follow_the_loaded_profile() -> None:
    assert max(1, settings().max_examples // 2) == FEWER


@pytest.mark.integration
def test_resumed_run_repeats_only_the_files_that_have_not_passed(tmp_path: Path) -> None:
    (tmp_path / "test_a.py").write_text("def test_a(): pass\n")
    second = tmp_path / "test_b.py"

    def run(body: str, first: str = "pass") -> tuple[int, str]:
        second.write_text(f"def test_b(): {first}\ndef test_c(): {body}\n")
        options = ("--disable-plugin-autoload", "-p", "tests.support.resuming", "-q")
        words = [sys.executable, "-m", "pytest", *options, f"--resume={tmp_path}/passed", "."]
        variables = {"PYTHONPATH": str(ROOT)}
        done = subprocess.run(
            words, cwd=tmp_path, env=variables, capture_output=True, text=True, check=False
        )
        return done.returncode, done.stdout.splitlines()[-1].partition(" in ")[0]

    assert run("raise KeyboardInterrupt") == (2, "2 passed")
    assert run("assert False") == (1, "1 failed, 1 passed, 1 deselected")
    assert run("pass", first="assert False") == (1, "1 failed, 1 passed, 1 deselected")
    assert run("pass") == (0, "2 passed, 1 deselected")
    assert run("pass") == (0, "3 deselected")
