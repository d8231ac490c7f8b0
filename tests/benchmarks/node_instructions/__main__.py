"""Do the nodes still cost what they did? `python -m tests.benchmarks.node_instructions [--store]`.

Counts the instructions of a lone signed order in the leader of three nodes, apart
from verifying the signature. It compares them with `instructions.json` in this folder, by the
rules and with the exit codes of `tests.benchmarks.instructions`.

`BUILD=COMMIT` only prints that build's counts. `PROFILES=FOLDER` keeps callgrind's files in a new
folder, for `callgrind_annotate`.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.cluster.runtime.output.console import print_lines
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.instructions import Counts, compare

_HERE: Final = Path(__file__).parent


def count(build: Build = THIS) -> Counts:
    """Return the instructions of an order in the leader."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as temporary:
        folder = Path(os.environ.get("PROFILES") or f"{temporary}/profiles").resolve()
        folder.mkdir()
        library, clock = folder / "slow_clock.so", folder / "clock"
        compiler: list[str | Path] = [
            "cc",
            "-O2",
            "-shared",
            "-fPIC",
            "-o",
            library,
            _HERE / "slow_clock.c",
        ]
        subprocess.run(compiler, check=True)
        clock.write_bytes(bytes(16))
        variables = {"LD_PRELOAD": str(library), "SLOW_CLOCK": str(clock), "PYTHONHASHSEED": "0"}
        printed = subprocess.check_output(
            [build.python, "-P", _HERE / "counting.py", folder],
            env=os.environ | variables | {"PYTHONPATH": str(build.folder)},
        )
    return dict(json.loads(printed))


def main(arguments: list[str]) -> int:
    """Count and compare, or store what was counted."""
    if commit := os.environ.get("BUILD"):
        build = Build.of(commit)
        if not (build.folder / ".venv" / ".test").exists():  # The count imports its tests' code.
            subprocess.run(["make", "-C", build.folder, "build"], stdout=sys.stderr, check=True)
        counts = count(build)
        print_lines(*(f"{name}: {one:,} instructions an order" for name, one in counts.items()))
        return 0
    return compare(_HERE / "instructions.json", count, "an order", stores="--store" in arguments)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
