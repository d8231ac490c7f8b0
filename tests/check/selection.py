"""Chooses the commands that check a change. A file that no rule knows gets more tests, not none."""

import re
from collections.abc import Collection, Iterator
from functools import cache
from pathlib import PurePosixPath
from typing import Final

from tests.support.paths import ROOT

Command = tuple[str, ...]

_CRITICAL: Final = (
    *("node/", "contracts/", "cluster/services/settlement/", "cluster/runtime/chain/"),
    *("tests/support/", "tests/conftest.py"),
)
"""A mistake here can lose money, or hide one that does. Such a change gets all of `.ci/run`."""
_WIDELY_USED: Final = (
    *(
        "client/",
        "config/",
        "cluster/cli/commands/",
        "cluster/operations/deploy/",
        "cluster/runtime/local/",
    ),
    *("cluster/operations/monitoring/", "cluster/runtime/output/", "cluster/runtime/service/"),
)
"""The tests of many other folders depend on these."""
_PRODUCT: Final = ("chaos/", "client/", "cluster/", "config/", "quorumbook/")
_PAGE: Final = "cluster/web/page"
_NPM_PACKAGES: Final = (_PAGE, "cluster/web/typescript")
_BROWSER_TESTS: Final = ("tests/cluster/services/web/test_page.py",)
"""All browser tests are slow. This file visits every screen."""
_PAGE_MARKS: Final = ("web/page", '"page"')
"""A test that contains one of these may read the page's files."""
_ENGINE_TESTS: Final = "tests/node/engine"
"""The engine imports nothing outside `node`, so no other change can break it."""
_ALL_SOAK: Final = re.compile(r"^pytestmark = .*mark\.soak\b", re.MULTILINE)


def commands_for(changed: Collection[str]) -> list[Command]:
    """Return the commands for these files, the likeliest to fail first. Paths start at the root."""
    if any(file.startswith(_CRITICAL) for file in changed):
        return [(".ci/run",)]
    commands: list[Command] = [("make", "-j2", "lint", "types", "imports", "docs")]
    for package in _NPM_PACKAGES:
        if any(file.startswith(f"{package}/") for file in changed):
            commands.append(("npm", "ci", "--silent", "--prefix", package))
            commands.append(("npm", "run", "--silent", "--prefix", package, "check"))
    if any(file.startswith(_PRODUCT) and file.endswith(".py") for file in changed):
        commands.append((".venv/bin/python", "-m", "tests.released", "names"))
    short = _short_tests(changed)
    commands.append(("make", "test", f"TESTS={' '.join(short)}"))
    if slow := _slow_tests(changed):
        commands.append(("make", "test-slow", f"TESTS={' '.join(slow)}"))
    if any(map(_is_in_doubt, changed)):
        commands.append(("make", "test"))
    else:
        ignored = (f"--ignore={one}" for one in (*short, _ENGINE_TESTS))
        commands.append(("make", "quick", f"TESTS={' '.join(ignored)}"))
    return commands


def _mirror_of(file: str) -> str | None:
    """Return the folder with the tests of a file's package, if there is one."""
    if file.startswith("docs/") or file.endswith(".md") or file == "mkdocs.yml":
        return "tests/docs"
    if file.startswith(f"{_PAGE}/"):
        return "tests/architecture"  # The page's own tests run with npm, and in a browser.
    folders = PurePosixPath(file.removeprefix("tests/")).parent.parts
    depth = {"cluster": 3, "node": 2}.get("".join(folders[:1]), 1)
    mirror = "/".join(("tests", *folders[:depth]))
    return mirror if len(folders) >= depth and (ROOT / mirror).is_dir() else None


def _is_in_doubt(file: str) -> bool:
    """Return whether tests outside the file's mirror are likely to notice the change."""
    return _mirror_of(file) is None or (file.startswith(_WIDELY_USED) and not file.endswith(".md"))


def _short_tests(changed: Collection[str]) -> list[str]:
    """Return the mirrors, and other tests that have changed, or import or name a changed file."""
    folders = {"tests/architecture", *filter(None, map(_mirror_of, changed))}
    users = {test for file in changed for test in _users_of(file)}
    users |= {file for file in changed if file in _test_files()}
    inside = tuple(f"{folder}/" for folder in folders)
    return sorted(folders | {test for test in users if not test.startswith(inside)})


def _slow_tests(changed: Collection[str]) -> list[str]:
    """Return the slow tests that have changed, follow a changed guide, or use the page."""
    tests = {file for file in changed if file in _test_files()}
    guides = (file for file in changed if file.endswith(".md"))
    tests |= {test for one in guides for test in _users_of(one) if test.startswith("tests/docs/")}
    if any(file.startswith(f"{_PAGE}/") for file in changed):
        tests |= set(_BROWSER_TESTS)
    texts = {test: _test_files()[test] for test in sorted(tests)}
    return [
        test for test, text in texts.items() if "mark.slow" in text and not _ALL_SOAK.search(text)
    ]


def _users_of(file: str) -> Iterator[str]:
    """Yield the test files that import a module, or contain the name of any other file."""
    path = PurePosixPath(file)
    if path.suffix == ".py":
        module = ".".join(path.with_suffix("").parts).removesuffix(".__init__")
        package, _, name = module.rpartition(".")
        marks: tuple[str, ...] = (f"{module} import", f"{package} import {name}")
    else:
        marks = (f'"{path.name}"', f'/{path.name}"')
    if file.startswith(f"{_PAGE}/"):
        marks += _PAGE_MARKS
    return (test for test, text in _test_files().items() if any(one in text for one in marks))


@cache
def _test_files() -> dict[str, str]:
    found = (ROOT / "tests").rglob("test_*.py")
    return {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in found}
