"""The pytest options `--suite` and `--shuffle`. tests/suites.toml gives each test one suite."""

import re
import tomllib
from collections.abc import Collection, Generator
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from random import Random
from typing import Final

import pytest

from tests.support.paths import ROOT

SUITES: Final = ("test", "thorough", "ci", "rest")
LISTS: Final[dict[str, list[str]]] = tomllib.loads((ROOT / "tests" / "suites.toml").read_text())
_LONG: Final = re.compile(r"mark\.(slow|soak)\b")
_ALL_LONG: Final = re.compile(r"^pytestmark = .*mark\.(slow|soak)\b", re.MULTILINE)


def is_expected_skip(reason: str) -> bool:
    """Return whether `.ci/run` may skip a check for this reason."""
    return any(fnmatchcase(reason, one) for one in LISTS["expected_skips"])


def suite_of(file: str, name: str, markers: Collection[str]) -> str:
    """Return the suite of a test. `file` is its path below tests/."""
    if "slow" not in markers and "soak" not in markers:
        if file in LISTS["short_in_ci"]:
            return "ci"
        return "thorough" if any(fnmatchcase(name, one) for one in _thorough(file)) else "test"
    entries = {file, f"{file}::{name}", f"{file}::{name.partition('[')[0]}"}
    return "ci" if entries & set(LISTS["long_in_ci"]) else "rest"


def may_have(suite: str, file: str, text: str) -> bool:
    """Return whether a file with this text can have a test of a suite. Imports take seconds."""
    if suite in {"test", "thorough"}:
        if file in LISTS["short_in_ci"] or _ALL_LONG.search(text):
            return False
        return "*" not in _thorough(file) if suite == "test" else bool(_thorough(file))
    if suite == "ci":
        return _place_in_lists(file) is not None
    return bool(_LONG.search(text))


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options."""
    parser.addoption("--suite", action="append", choices=SUITES, help="run this suite")
    parser.addoption("--shuffle", type=int, metavar="SEED", help="run the files in random order")


def pytest_configure(config: pytest.Config) -> None:
    """Let the suites alone decide about long tests."""
    if config.getoption("suite"):
        config.option.markexpr = "not endurance"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a file that has no test of the suites."""
    if (suites := config.getoption("suite")) and collection_path.match("test_*.py"):
        file, text = _file(collection_path), collection_path.read_text("utf-8")
        if not any(may_have(suite, file, text) for suite in suites):
            return True
    return None


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    """Let each worker import its own share of a folder first, which leaves bytecode for the others.

    In a fresh clone, all workers would otherwise compile the same file at the same time.
    """
    report = yield
    config = collector.config
    worker = getattr(config, "workerinput", None)
    if worker and config.getoption("suite") == ["test"]:
        files = [one for one in report.result if isinstance(one, pytest.Module)]
        for file in files[int(worker["workerid"].removeprefix("gw")) :: worker["workercount"]]:
            with suppress(Exception, pytest.skip.Exception):  # Its collection reports that.
                _ = file.obj
    return report


def pytest_itemcollected(item: pytest.Item) -> None:
    """Refuse a test that its own suite would not find."""
    if not may_have(suite := _suite(item), _file(item.path), _text(item.path)):
        raise pytest.UsageError(
            f"the suite `{suite}` cannot find {item.nodeid}: mark it in its file"
        )


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Keep the tests of the suites. Those of `ci` run in the order of its lists."""
    if suites := config.getoption("suite"):
        config.hook.pytest_deselected(items=[one for one in items if _suite(one) not in suites])
        items[:] = [one for one in items if _suite(one) in suites]
        if suites == ["ci"]:
            items.sort(key=lambda one: _place_in_lists(_file(one.path)) or 0)
    if (seed := config.getoption("shuffle")) is not None:
        # The tests of one file keep their order, because they may build on each other.
        items.sort(key=lambda one: Random(f"{seed} {_file(one.path)}").random())


def _suite(item: pytest.Item) -> str:
    markers = {one.name for one in item.iter_markers()}
    return suite_of(_file(item.path), item.name, markers)


@cache
def _thorough(file: str) -> list[str]:
    """Return patterns for the names of a file's tests in the suite `thorough`."""
    entries = (one.partition("::") for one in LISTS["thorough"])
    return [name or "*" for files, _, name in entries if fnmatchcase(file, files)]


@cache
def _place_in_lists(file: str) -> int | None:
    files = [one.partition("::")[0] for one in (*LISTS["long_in_ci"], *LISTS["short_in_ci"])]
    return files.index(file) if file in files else None


@cache
def _file(path: Path) -> str:
    return path.as_posix().removeprefix(f"{ROOT}/tests/")


@cache
def _text(path: Path) -> str:
    return path.read_text("utf-8")
