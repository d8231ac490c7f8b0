"""The program `quorumbook` loads the web's compiled modules only where that is safe."""

import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

from quorumbook.cluster import _compiled
from quorumbook.node._compiled import name_for

LIBRARY = name_for("services", [Path(_compiled.__file__).parent / one for one in _compiled.FILES])
PROGRAM = """
from contextlib import suppress
from importlib import import_module
from quorumbook.cluster.__main__ import main
from quorumbook.cluster._compiled import COMPILED
{before}
with suppress(SystemExit):
    main()
print({{type(import_module(name).__loader__).__name__ for name in COMPILED}})
"""

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(
        find_spec(f"{LIBRARY}__mypyc") is None,
        reason="these modules have changed since they were compiled, or there is no C compiler",
    ),
]


@pytest.mark.parametrize(
    ("before", "pure", "loader"),
    [
        ("", "0", "ExtensionFileLoader"),
        ("", "1", "SourceFileLoader"),
        # A compiled module would crash on the classes of an interpreted neighbour.
        ("import_module(COMPILED[0])", "0", "SourceFileLoader"),
    ],
)
def test_all_modules_are_compiled_or_none(before: str, pure: str, loader: str) -> None:
    found = subprocess.run(
        [sys.executable, "-c", PROGRAM.format(before=before), "--version"],
        env={**os.environ, "QUORUMBOOK_PURE": pure},
        check=True,
        capture_output=True,
        text=True,
    )

    assert found.stdout.splitlines()[-1] == str({loader})
