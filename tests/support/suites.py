"""The pytest option `--suite`. Each test is in exactly one suite, as tests/suites.toml says."""

import re
import tomllib
from collections.abc import Collection
from functools import cache
from pathlib import Path
from typing import Final

import pytest

from tests.support.paths import ROOT

SUITES: Final = ("test", "ci", "rest")
LISTS: Final[dict[str, list[str]]] = tomllib.loads((ROOT / "tests" / "suites.toml").read_text())
_LONG: Final = re.compile(r"mark\.(slow|soak)\b")
_ALL_LONG: Final = re.compile(r"^pytestmark = .*mark\.(slow|soak)\b", re.MULTILINE)


def suite_of(file: str, name: str, markers: Collection[str]) -> str:
    """Return the suite of a test. `file` is its path below tests/."""
    if "slow" not in markers and "soak" not in markers:
        return "ci" if file in LISTS["short_in_ci"] else "test"
    entries = {file, f"{file}::{name}", f"{file}::{name.partition('[')[0]}"}
    return "ci" if entries & set(LISTS["long_in_ci"]) else "rest"


def may_have(suite: str, file: str, text: str) -> bool:
    """Return whether a file with this text can have a test of a suite. Imports take seconds."""
    if suite == "test":
        return file not in LISTS["short_in_ci"] and not _ALL_LONG.search(text)
    if suite == "ci":
        return _place_in_lists(file) is not None
    return bool(_LONG.search(text))


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option."""
    parser.addoption("--suite", action="append", choices=SUITES, help="run this suite")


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


def _suite(item: pytest.Item) -> str:
    markers = {one.name for one in item.iter_markers()}
    return suite_of(_file(item.path), item.name, markers)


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
