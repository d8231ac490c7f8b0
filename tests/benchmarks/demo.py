"""How soon `make run` is open, and how it grows: `python -m tests.benchmarks.demo --minutes 60`.

Ends with code 1 if the second half of the run grows faster than the limits for half an hour.
"""

import argparse
import os
import re
import sys
import time
from collections import Counter
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from quorumbook.cluster.deploy.programs import OTHER_FOLDERS
from quorumbook.cluster.load.example_exchange import PageAnswers
from quorumbook.cluster.local.deployment import open_deployment
from quorumbook.cluster.local.side_processes import SETTLEMENT, found
from tests.support.demo import Demo, running_demo

MEMORY_MB_MAX = 100
DISK_MB_MAX = 200


class Sample(NamedTuple):
    """What each program and each folder has used."""

    memory_mb: dict[str, float]
    disk_mb: dict[str, float]
    processor_seconds: dict[str, float]


def sample(demo: Demo) -> Sample:
    """Measure resident memory, allocated blocks and processor time."""
    deployment = open_deployment(demo.data)
    processes = found(demo.data, (*SETTLEMENT, *OTHER_FOLDERS)) | {"demo": demo.process.pid}
    processes |= {f"node-{one}": deployment.running(one) for one in deployment.numbers_here()}
    memory, seconds, blocks = {}, {}, Counter[str]()
    for name, process in processes.items():
        assert process, f"{name} has ended"
        fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
        seconds[name] = (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        memory[name] = int(fields[21]) * os.sysconf("SC_PAGE_SIZE") / 1e6
    for file in demo.data.rglob("*"):
        with suppress(FileNotFoundError):
            blocks[file.relative_to(demo.data).parts[0]] += file.stat().st_blocks
    return Sample(memory, {name: count * 512 / 1e6 for name, count in blocks.items()}, seconds)


def by_kind(after: dict[str, float], before: dict[str, float] | None = None) -> str:
    """Return the total and its parts, or their growth."""
    kinds: dict[str, float] = {}
    for name, value in after.items():
        kind = re.sub(r"-\d$", "", name)
        kinds[kind] = kinds.get(kind, 0) + value - (before or {}).get(name, 0)
    parts = ", ".join(f"{kind} {value:.1f}" for kind, value in kinds.items() if abs(value) >= 0.1)
    return f"{sum(kinds.values()):.1f} ({parts})"


def watch(demo: Demo, minutes: int) -> list[Sample]:
    """Return a sample for the start and for each minute."""
    samples = [sample(demo)]
    for minute in range(1, minutes + 1):
        page = PageAnswers()
        for _ in range(12):
            time.sleep(5)
            page.ask(demo.url)
        samples.append(last := sample(demo))
        print(
            f"minute {minute}: memory {sum(last.memory_mb.values()):.0f} MB, disk "
            f"{sum(last.disk_mb.values()):.0f} MB; the page answered {page.answered} of "
            f"{page.asked}, the slowest in {page.slowest_ns / 1e6:.0f} ms",
            flush=True,
        )
    return samples


def main() -> None:
    """Run a demonstration, and print what it uses."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=int, default=60, help="0 measures only the start")
    minutes, began = parser.parse_args().minutes, time.monotonic()
    with TemporaryDirectory(prefix="quorumbook-") as folder, running_demo(Path(folder)) as demo:
        print(f"{demo.url} is open after {time.monotonic() - began:.1f} s, in {folder}")
        print(f"processor seconds: {by_kind(sample(demo).processor_seconds)}", flush=True)
        demo.await_report()
        print(*demo.lines, f"the report is there after {time.monotonic() - began:.1f} s", sep="")
        print(f"processor seconds: {by_kind(sample(demo).processor_seconds)}", flush=True)
        samples = watch(demo, minutes)
    if not minutes:
        return
    middle, last, span = samples[minutes // 2], samples[-1], minutes - minutes // 2
    print(f"added in the last {span} minutes:")
    for name, after, before in zip(Sample._fields, last, middle, strict=True):
        print(f"  {name}: {by_kind(after, before)}")
    memory = (sum(last.memory_mb.values()) - sum(middle.memory_mb.values())) * 30 / span
    disk = (sum(last.disk_mb.values()) - sum(middle.disk_mb.values())) * 30 / span
    print(f"at that rate, half an hour adds {memory:.0f} MB of memory and {disk:.0f} MB of disk")
    sys.exit(memory > MEMORY_MB_MAX or disk > DISK_MB_MAX)


if __name__ == "__main__":
    main()
