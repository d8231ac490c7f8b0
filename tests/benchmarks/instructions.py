"""Does the engine still cost what it did? `python -m tests.benchmarks.instructions [--store]`.

Counts the instructions of a fixed order flow, as `tests.benchmarks.rules` does, and compares them
with `instructions.json`. Ends with code 1 if one rule costs over 5% more, and with code 3 if it
cannot compare: valgrind is missing, or the compiler or Python is another one than in that file.
`--store` writes the file again, after a change that is worth its cost. It refuses a count that is
over 10% above the lowest one ever stored, so that small rises cannot add up over the releases.
"""

import json
import platform
import shutil
import subprocess
import sys
from collections.abc import Callable
from importlib.metadata import version
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.node._pure import build_form
from tests.benchmarks.rules import PAIRS, count

STORED: Final = Path(__file__).with_suffix(".json")
RULES: Final = ("plain", "curved_fee", "guards", "order_terms", "traders")
MORE_MOST: Final = 0.05
DRIFT_MOST: Final = 0.10
NOT_COMPARED: Final = 3

Counts = dict[str, int]


def build() -> dict[str, str]:
    """Return the versions on which the number of instructions depends."""
    compiler = subprocess.run(["cc", "--version"], capture_output=True, text=True, check=True)
    return {
        "compiler": compiler.stdout.splitlines()[0],
        "mypyc": version("mypy"),
        "python": platform.python_version(),
    }


def why_not() -> str | None:
    """Return why nothing can be counted here, or None."""
    if build_form() != "compiled":
        return "the core is not compiled"
    return None if shutil.which("valgrind") else "valgrind is missing"


def main(arguments: list[str]) -> int:
    """Count and compare, or store what was counted."""

    def per_command() -> Counts:
        return {name: round(total / (2 * PAIRS)) for name, total in count(list(RULES)).items()}

    return compare(STORED, per_command, "a command", stores="--store" in arguments)


def compare(file: Path, measure: Callable[[], Counts], unit: str, *, stores: bool) -> int:
    """Compare new counts with those in a file, or store them there. Return the exit code."""
    reason = why_not()
    if reason is not None:
        print_lines(f"not compared: {reason}")
        return NOT_COMPARED
    here = build()
    stored: dict[str, Any] = json.loads(file.read_text())
    if not stores and stored["build"] != here:
        print_lines(f"not compared: stored for {stored['build']}, here is {here}")
        return NOT_COMPARED
    counted = measure()
    lowest = lowest_counts(stored, here, counted)
    for name, now in counted.items():
        more, drift = now / stored["instructions"][name] - 1, now / lowest[name] - 1
        print_lines(f"{name}: {now:,} instructions {unit}, {more:+.1%}; {drift:+.1%} in all")
    if names := over(counted, lowest, DRIFT_MOST):
        print_lines(f"over {DRIFT_MOST:.0%} above the lowest count: {names}. Make them faster")
        return 1
    if stores:
        new = {"build": here, "instructions": counted, "lowest": lowest}
        file.write_text(json.dumps(new, indent=2) + "\n")
    elif names := over(counted, stored["instructions"], MORE_MOST):
        print_lines(f"over {MORE_MOST:.0%} more: {names}. Find out why, or keep it with --store")
        return 1
    return 0


def lowest_counts(stored: dict[str, Any], here: dict[str, str], counted: Counts) -> Counts:
    """Return the lowest count that each rule has had, the new one included.

    Another compiler or Python changes all counts, so the drift so far is carried over to it.
    """
    lowest: Counts = stored["lowest"]
    if stored["build"] != here:
        before = stored["instructions"]
        return {name: round(lowest[name] * now / before[name]) for name, now in counted.items()}
    return {name: min(lowest[name], now) for name, now in counted.items()}


def over(counted: Counts, earlier: Counts, most: float) -> str:
    """Return the names of the rules whose count has risen by more than the share `most`."""
    return ", ".join(name for name, now in counted.items() if now / earlier[name] - 1 > most)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
