"""Rules for the folders and module names of the source tree."""

import ast
import re
import subprocess
import tomllib
from importlib.metadata import distribution
from pathlib import Path

import pytest

from tests.support.paths import ROOT

PACKAGES = ("node", "client", "cluster", "contracts", "chaos", "config")
TOP_LEVEL = {
    *PACKAGES,
    "tests",
    "docs",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "mkdocs.yml",
    "LICENSE",
    "Makefile",
    "README.md",
    "pyproject.toml",
    "quorumbook",
    "quorumbook-client",
    "setup.py",
}
VAGUE_NAMES = {
    "base",
    "common",
    "core",
    "helper",
    "helpers",
    "manager",
    "misc",
    "shared",
    "util",
    "utils",
}


def sources(*folders: str) -> list[Path]:
    """Return every Python file of the given top-level folders."""
    return sorted(path for folder in folders for path in (ROOT / folder).rglob("*.py"))


def relative(path: Path) -> str:
    """Return `path` as seen from the root of the project."""
    return str(path.relative_to(ROOT))


def tracked_files() -> list[str]:
    """Return what git has in the tree, or skip where this is not a clone."""
    result = subprocess.run(
        ["git", "-C", str(ROOT), "ls-files"], capture_output=True, text=True, check=False
    )
    if result.returncode != 0 or not result.stdout:
        pytest.skip("not a git clone with commits")
    return result.stdout.splitlines()


@pytest.mark.integration
def test_top_level_has_only_the_listed_files_and_folders() -> None:
    """Add a new top-level folder to `TOP_LEVEL` and to docs/contributors/architecture.md."""
    found = {name.split("/")[0] for name in tracked_files()}

    assert {name for name in found if not name.startswith(".")} <= TOP_LEVEL


def test_no_module_or_folder_has_a_vague_name() -> None:
    vague = [relative(path) for path in sources(*PACKAGES, "tests") if path.stem in VAGUE_NAMES]
    vague += [
        relative(path) for path in sources(*PACKAGES, "tests") if path.parent.name in VAGUE_NAMES
    ]

    assert vague == []


def test_every_source_folder_is_a_package_with_a_docstring() -> None:
    folders = {path.parent for path in sources(*PACKAGES, "tests")}
    undocumented = [
        relative(folder)
        for folder in sorted(folders)
        if not (folder / "__init__.py").exists()
        or ast.get_docstring(ast.parse((folder / "__init__.py").read_text())) is None
    ]

    assert undocumented == []


def test_architecture_page_has_the_folders_of_cluster_in_the_order_of_the_import_rule() -> None:
    page = (ROOT / "docs/contributors/architecture.md").read_text()
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"]
    (rule,) = (contract for contract in settings["contracts"] if contract["id"] == "cluster")

    assert re.findall(r"(?m)^\| `cluster/(\w+)` \|", page) == [
        layer for layer in rule["layers"] if layer not in {"__main__", "releases"}
    ]


def test_engine_docstring_lists_all_its_subpackages() -> None:
    folder = ROOT / "node" / "engine"
    docstring = ast.get_docstring(ast.parse((folder / "__init__.py").read_text())) or ""
    listed = re.findall(r"^- ([a-z]+): ", docstring, re.MULTILINE)

    assert sorted(listed) == sorted(path.parent.name for path in folder.glob("*/__init__.py"))


def test_console_script_is_called_quorumbook() -> None:
    scripts = {
        entry.name: entry.value
        for entry in distribution("quorumbook").entry_points.select(group="console_scripts")
    }

    assert scripts == {"quorumbook": "quorumbook.cluster.__main__:main"}
