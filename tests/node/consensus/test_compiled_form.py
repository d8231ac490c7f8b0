"""Nodes load the compiled consensus library only if it matches the sources."""

import ast
import shutil
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

from quorumbook.node import _compiled
from quorumbook.node._compiled import COMPILED, OTHER_FILES, library_name
from quorumbook.node.consensus.replica import Replica

SOURCES = Path(_compiled.__file__).parent
PROGRAM = """
from importlib import import_module
from quorumbook.node._compiled import COMPILED, use_compiled_consensus
assert use_compiled_consensus()
for name in COMPILED:
    assert import_module(name).__name__ == name
print(type(import_module("quorumbook.node.consensus.replica").Replica.schedule_pass).__name__)
print(type(import_module("quorumbook.node.proposer").Proposer.has_entry).__name__)
print(import_module("quorumbook.node.telemetry.histogram").cumulative([0] * 48, 0, 1)[0][1][0])
"""
FAILING_PROGRAM = """
import sys
from pathlib import Path
from quorumbook.node._compiled import use_compiled_consensus
assert use_compiled_consensus()
from quorumbook.node.consensus.journal.journal import Journal
Journal(Path(sys.argv[1])).append(b"entry", 5, 1)
"""
needs_library = pytest.mark.skipif(
    find_spec(f"{library_name(SOURCES)}__mypyc") is None,
    reason="the consensus has changed since it was compiled, or there is no C compiler",
)


def test_every_module_listed_as_compiled_exists() -> None:
    """With a wrong name in the list, the module would silently run uncompiled."""
    for name in COMPILED:
        assert find_spec(name) is not None


def test_constants_that_are_compiled_in_come_from_files_that_make_watches() -> None:
    """Otherwise nodes would keep a constant's old value after it has changed."""
    folders = ("consensus", "domain", "engine", "protocol")
    watched = (*COMPILED, *(f"quorumbook.node.{folder}." for folder in folders))
    unwatched = [
        f"{statement.module}.{imported.name}"
        for name in OTHER_FILES
        for statement in ast.parse((SOURCES / name).read_text(encoding="utf-8")).body
        if isinstance(statement, ast.ImportFrom) and str(statement.module).startswith("quorumbook")
        for imported in statement.names
        if imported.name.isupper() and not str(statement.module).startswith(watched)
    ]

    assert unwatched == []


@pytest.mark.parametrize("changed", ["consensus/raft/timing.py", "gateway/command_queue.py"])
def test_changed_source_changes_the_library_name(tmp_path: Path, changed: str) -> None:
    built = shutil.ignore_patterns("*.so", "__pycache__")
    copied = Path(shutil.copytree(SOURCES, tmp_path / "node", ignore=built))
    assert library_name(copied) == library_name(SOURCES)

    with (copied / changed).open("a", encoding="utf-8") as source:
        source.write("# changed\n")

    assert library_name(copied) != library_name(SOURCES)


@pytest.mark.integration
@needs_library
def test_compiled_library_keeps_its_assertions(tmp_path: Path) -> None:
    words = [sys.executable, "-c", FAILING_PROGRAM, str(tmp_path)]
    done = subprocess.run(words, check=False, capture_output=True, text=True)

    assert done.stderr.endswith("AssertionError: entry 5 behind 0\n")


@pytest.mark.integration
@needs_library
def test_nodes_load_the_compiled_library_and_tests_load_the_sources() -> None:
    """Tests replace methods, which compiled classes do not allow."""
    found = subprocess.run(
        [sys.executable, "-c", PROGRAM], check=True, capture_output=True, text=True
    )

    assert found.stdout == "method_descriptor\n" * 2 + "1\n"
    assert type(Replica.schedule_pass).__name__ == "function"
