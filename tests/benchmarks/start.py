"""Processor time of `up --web`: `python -m tests.benchmarks.start [CHECKOUT...]`.

It adds up all processes until the command ends. Other built checkouts get interleaved runs.
"""

import argparse
import json
import resource
import subprocess
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.benchmarks.process_usage import processor_seconds
from tests.support.paths import ROOT


def seconds_of_start(checkout: Path) -> dict[str, float]:
    """Start and stop a new exchange; return the processor time of each process."""
    program = checkout / ".venv" / "bin" / "quorumbook"
    with TemporaryDirectory() as folder:
        data = ("--data", f"{folder}/cluster", "--json")
        options = ("--web", "--detach", "--base-port", str(free_base_port()))
        before = _seconds_of_children()
        started = json.loads(subprocess.check_output([program, "up", *options, *data], cwd=folder))
        nodes = {f"node-{one['node']}": one["process"] for one in started["nodes"]}
        found = {
            name: processor_seconds(one) for name, one in (nodes | started["programs"]).items()
        }
        found["up"] = _seconds_of_children() - before
        subprocess.check_output([program, "down", *data])
    return found


def _seconds_of_children() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def main() -> None:
    """Print the medians of each checkout."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("others", nargs="*", type=Path, metavar="CHECKOUT")
    parser.add_argument("--rounds", type=int, default=3)
    given = parser.parse_args()
    checkouts = [ROOT, *map(Path.resolve, given.others)]
    rounds = [list(map(seconds_of_start, checkouts)) for _ in range(given.rounds)]
    for checkout, runs in zip(checkouts, zip(*rounds, strict=True), strict=True):
        parts = ", ".join(f"{name} {median(run[name] for run in runs):.1f}" for name in runs[0])
        print(f"{checkout}: {median(sum(run.values()) for run in runs):.1f} s ({parts})")


if __name__ == "__main__":
    main()
