"""Three replicas of TigerBeetle on this machine, driven by that program's own benchmark."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from tests.support.free_ports import free_ports

_REPLICAS: Final = 3
_ACCOUNTS: Final = 1_000
_SECONDS_MAX: Final = 1_800


class Figures(NamedTuple):
    """Transfers a second, and the latency of a batch in whole milliseconds, rounded down."""

    per_second: int
    p50_ms: int
    p99_ms: int


class Replicas(NamedTuple):
    """A running cluster."""

    program: Path
    addresses: str

    def run(
        self, transfers: int, clients: int, batch: int | None = None, accounts: int = _ACCOUNTS
    ) -> Figures:
        """Let each client send one batch after another; without `batch`, the largest ones."""
        command = [
            *(str(self.program), "benchmark", f"--addresses={self.addresses}"),
            *(f"--account-count={accounts}", f"--transfer-count={transfers}"),
            *(f"--clients={clients}", "--query-count=0"),
            *([f"--transfer-batch-count={batch}"] if batch else []),
        ]
        done = subprocess.run(
            command, capture_output=True, text=True, check=False, timeout=_SECONDS_MAX
        )
        return read_figures(done.stdout + done.stderr)


def read_figures(output: str) -> Figures:
    """Return the figures in what its benchmark has printed."""
    labels = ("load accepted", "batch latency p50", "batch latency p99")
    found = [re.search(rf"^{label} += (\d+)", output, re.MULTILINE) for label in labels]
    if not all(found):
        raise RuntimeError(f"TigerBeetle's benchmark printed no figures:\n{output[-2_000:]}")
    return Figures(*(int(one[1]) for one in found if one))


@contextmanager
def replicas(program: Path) -> Iterator[Replicas]:
    """Run a cluster with its default settings, and delete it afterwards."""
    addresses = ",".join(f"127.0.0.1:{port}" for port in free_ports(_REPLICAS))
    with TemporaryDirectory(prefix="quorumbook-peer-") as folder, ExitStack() as stack:
        for number in range(_REPLICAS):
            file = Path(folder) / f"{number}.tigerbeetle"
            place = ("--cluster=0", f"--replica={number}", f"--replica-count={_REPLICAS}")
            subprocess.run([program, "format", *place, file], check=True, capture_output=True)
            start = [str(program), "start", f"--addresses={addresses}", str(file)]
            process = stack.enter_context(subprocess.Popen(start, stderr=subprocess.DEVNULL))
            stack.callback(process.kill)
        yield Replicas(program, addresses)
