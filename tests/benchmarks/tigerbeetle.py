"""Three replicas of TigerBeetle on this machine, driven by that program's own benchmark."""

import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from tests.benchmarks.figures import Figures
from tests.benchmarks.large_book import sustained_figures
from tests.benchmarks.process_usage import seconds_of
from tests.support.free_ports import free_ports

_REPLICAS: Final = 3
_BATCH: Final = re.compile(r"batch \d+: \d+ tx in (\d+) ms")


def transfer(
    program: Path, transfers: int, accounts: int, clients: int, intervals: int = 1
) -> Figures:
    """Send the largest batches to new replicas, which get slower as their tables grow.

    The figures count from when the first batch of transfers was sent.
    """
    with _replicas(program) as (addresses, processes):
        command = [
            *(str(program), "benchmark", f"--addresses={addresses}", f"--clients={clients}"),
            *(f"--account-count={accounts}", f"--transfer-count={transfers}"),
            *("--query-count=0", "--print-batch-timings"),
        ]
        with subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        ) as load:
            times, used, lines = list[float](), list[float](), list[str]()
            for line in load.stdout or ():
                lines.append(line)
                if batch := _BATCH.search(line):
                    now = time.perf_counter()
                    times += [now] if times else [now - int(batch[1]) / 1e3, now]
                    used.append(sum(map(seconds_of, (*processes, load.pid))))
    if load.returncode or len(used) <= intervals:
        raise RuntimeError(f"TigerBeetle's benchmark has failed:\n{''.join(lines[-30:])}")
    # The first sample of the processor time is from after the first batch.
    seconds = (used[-1] - used[0]) * len(used) / (len(used) - 1)
    ends = [round(len(used) * number / intervals) for number in range(intervals + 1)]
    return sustained_figures([(transfers * end / len(used), times[end]) for end in ends], seconds)


@contextmanager
def _replicas(program: Path) -> Iterator[tuple[str, list[int]]]:
    """Run a cluster with its default settings, and yield its addresses and processes."""
    addresses, processes = ",".join(f"127.0.0.1:{port}" for port in free_ports(_REPLICAS)), []
    with TemporaryDirectory(prefix="quorumbook-peer-") as folder, ExitStack() as stack:
        for number in range(_REPLICAS):
            file = Path(folder) / f"{number}.tigerbeetle"
            place = ("--cluster=0", f"--replica={number}", f"--replica-count={_REPLICAS}")
            subprocess.run([program, "format", *place, file], check=True, capture_output=True)
            start = [str(program), "start", f"--addresses={addresses}", str(file)]
            process = stack.enter_context(subprocess.Popen(start, stderr=subprocess.DEVNULL))
            stack.callback(process.kill)
            processes.append(process.pid)
        yield addresses, processes
