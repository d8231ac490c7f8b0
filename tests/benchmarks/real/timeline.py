"""What the programs did in each second of a load, which explains its slow seconds."""

import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from typing import Final, NamedTuple
from urllib.request import ProxyHandler, build_opener

from quorumbook.config import Endpoint

Figures = dict[str, float]
_direct: Final = build_opener(ProxyHandler({}))


class Sample(NamedTuple):
    """The state at one moment."""

    at: float
    processor_seconds: Figures
    unused_seconds: Figures
    metrics: Figures
    """Of the leader."""
    event_files: frozenset[Path]

    def cores_since(self, before: Sample) -> Figures:
        """Return what percentage of a core each program has used, and what none has."""

        def shares(new: Figures, old: Figures) -> Figures:
            return {name: 100 * (new[name] - old[name]) / (self.at - before.at) for name in new}

        used = shares(self.processor_seconds, before.processor_seconds)
        unused = shares(self.unused_seconds, before.unused_seconds)
        return used | {"all": sum(used.values())} | unused


def unused_seconds() -> Figures:
    """Return how long the cores were idle, and how long a virtual machine's host took them."""
    ticks = map(int, Path("/proc/stat").read_text().split()[4:9])
    idle, for_disk, _, _, stolen = (one / os.sysconf("SC_CLK_TCK") for one in ticks)
    return {"idle": idle + for_disk, "stolen": stolen}


def read_metrics(address: Endpoint) -> Figures:
    """Return a program's metrics, without their prefix and labels."""
    with _direct.open(f"http://{address}/metrics", timeout=60) as answer:
        lines = [one.rsplit(" ", 1) for one in answer.read().decode().splitlines() if one[0] != "#"]
    return {name.partition("{")[0].removeprefix("quorumbook_"): float(one) for name, one in lines}


@contextmanager
def sampling(sample: Callable[[], Sample]) -> Iterator[list[Sample]]:
    """Take a sample before and after a block, and each second in it."""
    samples, ended = [sample()], threading.Event()

    def work() -> None:
        while not ended.wait(1 - time.monotonic() % 1):
            samples.append(sample())

    thread = threading.Thread(target=work)
    thread.start()
    try:
        yield samples
    finally:
        ended.set()
        thread.join()
    samples.append(sample())


def rows_of(samples: list[Sample], began: float, slowest: list[float]) -> Iterator[Figures]:
    """Yield a row for each second. `slowest` has the worst latency of each, from `began` on."""
    for old, new in pairwise(samples):
        second = round(old.at - began)
        if 0 <= second < len(slowest):
            more = {name: one - old.metrics.get(name, 0) for name, one in new.metrics.items()}
            yield {
                "second": second,
                "slowest, ms": slowest[second],
                "queued kB": new.metrics["pending_bytes"] / 1e3,
                "entries": more["applied_index"],
                "pushed back, ms": 1e3 * more["backpressure_seconds_total"],
                "syncs, ms": 1e3 * more["fsync_seconds_sum"],
                "snapshot, ms": 1e3 * more["checkpoint_pause_seconds_sum"],
                "deleted event files": len(old.event_files - new.event_files),
                **new.cores_since(old),
            }
