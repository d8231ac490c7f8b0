"""Runs mutmut on the code that handles money: `python -m tests.mutation [MODULE ...]`.

Each surviving mutant must be listed in `explained.toml`, with the changed line and the
reason why no test can detect it (most are equivalent code). Exits with code 1 if one is not listed.
It works in a copy of the tree, needs `mutmut` (the developer extras), and takes some minutes per
module.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path
from typing import NamedTuple

from tests.support.paths import ROOT

MODULES = {"ledger": "state", "matching": "matching", "fees": "state"}
"""Each module, and its folder in `node/engine`."""
TESTS = (
    "tests/node/engine/scenarios",
    "tests/node/engine/test_integer_limits.py",
    "tests/node/engine/test_fairness.py",
    "tests/node/engine/properties/test_reference_model.py",
)
NOTICED = frozenset({"killed", "timeout"})
"""The statuses that mutmut gives a mutant that made a test fail or time out."""
COPIED = ("node", "client", "cluster", "config", "chaos", "contracts", "tests", "docs")


class Survivor(NamedTuple):
    """A change to a line that no test noticed."""

    module: str
    before: str
    after: str


def main(arguments: list[str]) -> int:
    """Run the mutants, and print the survivors that have no explanation."""
    modules = arguments or list(MODULES)
    explained = tomllib.loads((ROOT / "tests/mutation/explained.toml").read_text("utf-8"))
    reasons = {
        Survivor(module, one["before"], one["after"]): one["why"]
        for module, changes in explained.items()
        for one in changes
    }
    unexplained = 0
    for module in modules:
        mutants, survivors = mutate(module)
        print(f"{module}: {len(survivors)} of {mutants} mutants survived")
        for survivor in survivors:
            why = reasons.get(survivor)
            unexplained += why is None
            print(f"  - {survivor.before}\n  + {survivor.after}\n    {why or 'NOT EXPLAINED'}")
    return 1 if unexplained else 0


def mutate(module: str) -> tuple[int, list[Survivor]]:
    """Run mutmut over one module of the engine; return how many mutants, and which survived."""
    with tempfile.TemporaryDirectory(prefix="quorumbook-mutation-") as folder:
        place = Path(folder)
        for name in COPIED:
            shutil.copytree(ROOT / name, place / name, ignore=shutil.ignore_patterns("*.so"))
        settings = (ROOT / "pyproject.toml").read_text("utf-8")
        (place / "pyproject.toml").write_text(settings + _settings(module), "utf-8")
        _mutmut(place, "run")
        results = _mutmut(place, "results", "--all", "true")
        names = re.findall(r"^\s*(\S+): (\w[\w ]*)$", results, re.MULTILINE)
        survived = [name for name, verdict in names if verdict not in NOTICED]
        return len(names), [_survivor(module, _mutmut(place, "show", one)) for one in survived]


def _settings(module: str) -> str:
    return (
        f"\n[tool.mutmut]\nsource_paths = ['node/engine/{MODULES[module]}/{module}.py']\n"
        f"also_copy = {list(COPIED)}\npytest_add_cli_args_test_selection = {list(TESTS)}\n"
    )


def _mutmut(place: Path, *words: str) -> str:
    # A fifth of the examples: every survivor goes through all of them.
    environment = {**os.environ, "QUORUMBOOK_PURE": "1", "HYPOTHESIS_PROFILE": "brief"}
    command = [sys.executable, "-m", "mutmut", *words]
    done = subprocess.run(
        command, cwd=place, env=environment, check=True, stdout=subprocess.PIPE, text=True
    )
    return done.stdout


def _survivor(module: str, diff: str) -> Survivor:
    (before,) = re.findall(r"^-(?!--)(.*)$", diff, re.MULTILINE)
    (after,) = re.findall(r"^\+(?!\+\+)(.*)$", diff, re.MULTILINE)
    return Survivor(module, before.strip(), after.strip())


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
