"""Throughput and latency of a cluster of three, with the load generator on the same machine."""

import os
import platform
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any, Final

import uvloop

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.replaying import LoadOptions, ReplayResult, replay_flow
from quorumbook.cluster.operations.deploy.settlement import NONE, SettlementOptions, begin, complete
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, start_node, stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.bound_vault import DEVELOPMENT

MANY_CONNECTIONS: Final = 8
OPEN_LOOP_RATE: Final = 5_000
OPEN_LOOP_SECONDS: Final = 4


@dataclass(frozen=True, slots=True)
class Load:
    """One way to drive the cluster."""

    name: str
    pace: LoadOptions
    rows: int | None = None
    """Number of rows to send; None means all."""


@dataclass(frozen=True, slots=True)
class Measurement:
    """The runs of one load. Medians are over the runs, not over commands."""

    load: Load
    results: tuple[ReplayResult, ...]
    vault: bool = False

    def as_dict(self) -> dict[str, Any]:
        """Return the figures as JSON types."""
        return {
            "load": self.load.name,
            "vault": self.vault,
            "connections": self.load.pace.connections,
            "rate": self.load.pace.rate,
            "window": self.load.pace.window,
            "commands": self.results[0].commands,
            "per_second": [result.per_second for result in self.results],
            "median_per_second": int(median(result.per_second for result in self.results)),
            "median_p50_ns": self._latency("p50_ns"),
            "median_p99_ns": self._latency("p99_ns"),
            "median_p999_ns": self._latency("p999_ns"),
            "median_most_ns": self._latency("most_ns"),
        }

    def _latency(self, name: str) -> int:
        return int(median(getattr(result.latency, name) for result in self.results))


LOADS: Final = (
    Load("pipelined, one connection", LoadOptions()),
    Load(
        f"pipelined, {MANY_CONNECTIONS} connections",
        LoadOptions(connections=MANY_CONNECTIONS, window=2_048),
    ),
    Load(
        f"open loop, {OPEN_LOOP_RATE} a second",
        LoadOptions(rate=OPEN_LOOP_RATE),
        OPEN_LOOP_RATE * OPEN_LOOP_SECONDS,
    ),
)


def measure_cluster(
    flow: Flow, runs: int, print_line: Callable[[str], None], *, vault: bool = False
) -> list[Measurement]:
    """Drive a fresh cluster of three with every load, `runs` times each."""
    measurements = []
    for load in LOADS:
        with temporary_cluster(vault=vault) as deployment:
            sent = Flow(flow.name, flow.runners, flow.rows[: load.rows])
            results = []
            for number in range(runs):
                result = uvloop.run(replay_flow(deployment, sent, load.pace))
                print_line(f"{load.name}, run {number + 1}: {result.per_second:,} a second")
                results.append(result)
        measurements.append(Measurement(load, tuple(results), vault))
    return measurements


@contextmanager
def temporary_cluster(nodes: int = 3, *, vault: bool = False) -> Iterator[Deployment]:
    """Run a cluster that is deleted afterwards, with its data.

    With `vault`, a development chain holds its money, and a settler runs beside each node.
    """
    options = SettlementOptions(DEVELOPMENT if vault else NONE)
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        deployment = create_deployment(
            Path(folder) / "cluster", Plan(nodes, free_base_port(), "default")
        )
        try:
            begin(deployment, options)
            for member in deployment.members:
                start_node(deployment, member.number)
            await_leader(deployment)
            complete(deployment, options)
            yield deployment
        finally:
            stop_side_processes(deployment.root)
            stop_all(deployment)


def machine() -> dict[str, Any]:
    """Describe this machine as far as the figures depend on it."""
    return {
        "processor": _processor(),
        "cores": os.cpu_count(),
        "memory_gib": os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") >> 30,
        "system": f"{platform.system()} {platform.release()}",
        "python": platform.python_version(),
    }


def _processor() -> str:
    try:
        lines = Path("/proc/cpuinfo").read_text().splitlines()
    except OSError:
        return platform.machine()
    names = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.machine()
