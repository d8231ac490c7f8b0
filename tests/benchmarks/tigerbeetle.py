"""Three replicas of TigerBeetle on this machine, driven by that program's own benchmark."""

import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory, gettempdir
from typing import Final, NamedTuple

from tests.benchmarks.figures import Figures
from tests.benchmarks.large_book import sustained_figures
from tests.benchmarks.process_usage import seconds_of
from tests.support.free_ports import free_ports

_REPLICAS: Final = 3
_BATCH: Final = re.compile(r"batch \d+: (\d+) tx in (\d+) ms")
_FREE_BYTES_LEAST: Final = 8 << 30


class Run(NamedTuple):
    """One run of the benchmark, from when the first batch of transfers was sent."""

    marks: list[tuple[int, float]]
    """The transfers and the seconds so far, at the start and after each batch."""
    processor_seconds: float

    def figures(self, intervals: int = 1) -> Figures:
        """Return the rates, also of equal parts of the run."""
        batches = len(self.marks) - 1
        intervals = min(intervals, batches)
        ends = [round(batches * number / intervals) for number in range(intervals + 1)]
        return sustained_figures([self.marks[end] for end in ends], self.processor_seconds)

    def rate_within(self, seconds: float) -> float:
        """Return the rate of the run's first seconds."""
        transfers, took = next((one for one in self.marks if one[1] >= seconds), self.marks[-1])
        return transfers / took


def transfer(program: Path, transfers: int, accounts: int, clients: int) -> Run:
    """Send the largest batches to new replicas, which get slower as their tables grow.

    The run ends early if the replicas would fill the disk.
    """
    if shutil.disk_usage(gettempdir()).free < 2 * _FREE_BYTES_LEAST:
        sys.exit(f"TigerBeetle needs {2 * _FREE_BYTES_LEAST >> 30} GiB of free disk, or more")
    with _replicas(program) as (addresses, processes):
        command = [
            *(str(program), "benchmark", f"--addresses={addresses}", f"--clients={clients}"),
            *(f"--account-count={accounts}", f"--transfer-count={transfers}"),
            *("--query-count=0", "--print-batch-timings"),
        ]
        marks, used, lines, began, is_full = [(0, 0.0)], list[float](), list[str](), 0.0, False
        with subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        ) as load:
            for line in load.stdout or ():
                lines.append(line)
                if batch := _BATCH.search(line):
                    now = time.perf_counter()
                    began = began or now - int(batch[2]) / 1e3
                    marks.append((min(transfers, marks[-1][0] + int(batch[1])), now - began))
                    used.append(sum(map(seconds_of, (*processes, load.pid))))
                    if is_full := shutil.disk_usage(gettempdir()).free < _FREE_BYTES_LEAST:
                        print(f"the disk has room for {marks[-1][0]:,} transfers", file=sys.stderr)
                        load.kill()
                        break
    if (load.returncode and not is_full) or len(used) < 2:
        raise RuntimeError(f"TigerBeetle's benchmark has failed:\n{''.join(lines[-30:])}")
    # The first sample of the processor time is from after the first batch.
    return Run(marks, (used[-1] - used[0]) * len(used) / (len(used) - 1))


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
