"""Nodes load the compiled consensus library only if it matches the sources."""

import shutil
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

from quorumbook.node import _compiled
from quorumbook.node._compiled import COMPILED, CONSENSUS, library_name
from quorumbook.node.consensus.replica import Replica

SOURCES = Path(_compiled.__file__).parent / "consensus"
PROGRAM = """
from importlib import import_module
from quorumbook.node._compiled import COMPILED, CONSENSUS, use_compiled_consensus
assert use_compiled_consensus()
for name in COMPILED:
    module = import_module(f"{CONSENSUS}.{name}")
    assert module.__name__ == f"{CONSENSUS}.{name}"
print(type(import_module(f"{CONSENSUS}.replica").Replica.schedule_pass).__name__)
"""


def test_every_module_listed_as_compiled_exists() -> None:
    """With a wrong name in the list, the module would silently run uncompiled."""
    for name in COMPILED:
        assert find_spec(f"{CONSENSUS}.{name}") is not None


def test_changed_source_changes_the_library_name(tmp_path: Path) -> None:
    copied = Path(shutil.copytree(SOURCES, tmp_path / "consensus"))
    assert library_name(copied) == library_name(SOURCES)

    with (copied / "raft" / "timing.py").open("a", encoding="utf-8") as source:
        source.write("# changed\n")

    assert library_name(copied) != library_name(SOURCES)


@pytest.mark.integration
@pytest.mark.skipif(
    find_spec(f"{library_name(SOURCES)}__mypyc") is None,
    reason="the consensus has changed since it was compiled, or there is no C compiler",
)
def test_nodes_load_the_compiled_library_and_tests_load_the_sources() -> None:
    """Tests replace methods, which compiled classes do not allow."""
    found = subprocess.run(
        [sys.executable, "-c", PROGRAM], check=True, capture_output=True, text=True
    )

    assert found.stdout == "method_descriptor\n"
    assert type(Replica.schedule_pass).__name__ == "function"
