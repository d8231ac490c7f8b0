"""Latency between distant nodes that have a core each: `python -m tests.benchmarks.own_cores`.

It compares this checkout with `AGAINST=COMMIT` in interleaved rounds, and needs root. The event
loops of the leader and of one follower each get a core with real-time priority; `model_node.py`
has the rest of the model. Disk, TLS and consensus are real. The client gets only the time that is
left, so each latency is also counted without it, from its write to the leader's reply.

`LOADS=4:1000,8:1000,4:2000` are round trips in ms, with signed writes a second. `ROUNDS=10` sets
the pairs of rounds. `CORES=shared` keeps only the distance, and lets all programs share the cores.
"""

import gc
import os
import signal
import subprocess
import sys
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from statistics import quantiles
from struct import iter_unpack
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import open_deployment
from tests.benchmarks.builds import THIS, Build
from tests.benchmarks.by_turns import Figures, print_ratios, ratios_of, take_turns
from tests.benchmarks.own_cores.model_node import ARE_CORES_SHARED
from tests.benchmarks.own_cores.writers import Command, send_writes
from tests.benchmarks.signed_commands import Stage
from tests.support.waiting import wait_until

ROUND_SECONDS: Final = 2.0
SETTLING_NS: Final = 400_000_000
"""The beginning of a round does not count."""
_TIMING: Final = "\n[timing]\nelection_min_ms = 1500\nelection_max_ms = 3000\n"
"""The nodes of the build whose turn it is not may get no core for a while."""


class Model:
    """Three nodes of one build, of which node 1 leads."""

    def __init__(self, build: Build, data: Path) -> None:
        """Create a cluster that requires signatures, and stop it."""
        options = "--detach", "--protect", "--client-tls", "--base-port", str(free_base_port())
        try:
            build.ask(data, "up", *options)
            self._stage = Stage(open_deployment(data), signs=True)
        finally:
            build.ask(data, "down")
        for member in self._stage.deployment.members:
            file = self._stage.deployment.config_file(member.number)
            file.write_text(file.read_text() + _TIMING)
        self._build, self._replies, self._leader = build, data / "replies", 0

    @contextmanager
    def running(self, round_trip_ms: str) -> Iterator[None]:
        """Run the nodes with this distance between them."""
        deployment, script = self._stage.deployment, Path(__file__).with_name("model_node.py")
        with ExitStack() as stack:
            nodes = []
            for number in (member.number for member in deployment.members):
                words = [self._build.python, "-P", script, round_trip_ms, self._replies, number]
                words += ["--config", deployment.config_file(number)]
                nodes.append(stack.enter_context(subprocess.Popen([*map(str, words)])))
                stack.callback(nodes[-1].kill)
            transfer = [THIS.python.with_name("quorumbook"), "leader", "transfer", "1"]
            ask = partial(subprocess.run, [*transfer, "--data", deployment.root], stdout=sys.stderr)
            wait_until(lambda: ask().returncode == 0, every=1)
            favoured = [] if ARE_CORES_SHARED else nodes[:2]
            for core, node in zip(sorted(os.sched_getaffinity(0)), favoured, strict=False):
                os.sched_setaffinity(node.pid, {core})
                policy = os.SCHED_FIFO | os.SCHED_RESET_ON_FORK
                os.sched_setscheduler(node.pid, policy, os.sched_param(1))
            self._leader = nodes[0].pid
            yield

    def measure(self, name: str, rate: int) -> Figures:
        """Send one round, and return its latencies."""
        gc.collect()
        commands = uvloop.run(send_writes(self._stage, rate, ROUND_SECONDS))
        settled_ns = min(one.due_ns for one in commands) + SETTLING_NS
        commands = [one for one in commands if one.due_ns >= settled_ns]
        latencies = {
            "without the client": self._at_leader(commands),
            "with the client": [one.answered_ns - one.due_ns for one in commands],
        }
        return {
            f"{name}, {how}, p{share} in us": quantiles(took_ns, n=100)[share - 1] / 1e3
            for how, took_ns in latencies.items()
            for share in (50, 99)
        }

    def _at_leader(self, commands: list[Command]) -> list[int]:
        """Return the nanoseconds from the write of each command to the leader's reply."""
        self._replies.unlink(missing_ok=True)
        os.kill(self._leader, signal.SIGUSR2)
        wait_until(self._replies.exists)
        replies: dict[int, list[tuple[int, int]]] = defaultdict(list)
        for session, newest, left_ns in iter_unpack("qqq", self._replies.read_bytes()):
            replies[session].append((newest, left_ns))
        return [
            (own := replies[one.session])[bisect_left(own, (one.sequence, 0))][1] - one.written_ns
            for one in commands
        ]


def main() -> None:
    """Compare the builds with each load, and print the ratios."""
    if os.geteuid() != 0 and not ARE_CORES_SHARED:
        sys.exit("real-time priorities need root")
    other, ratios = Build.of(os.environ.get("AGAINST") or "HEAD"), []
    loads = [one.split(":") for one in os.environ.get("LOADS", "4:1000,8:1000,4:2000").split(",")]
    gc.disable()  # A collection in the client would count as latency.
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        theirs, ours = Model(other, Path(folder, "other")), Model(THIS, Path(folder, "this"))
        for round_trip_ms, rate in loads:
            name = f"{round_trip_ms} ms, {rate} a second"
            print(name, file=sys.stderr)
            with theirs.running(round_trip_ms), ours.running(round_trip_ms):
                old, new = (partial(one.measure, name, int(rate)) for one in (theirs, ours))
                ratios += ratios_of(take_turns(old, new, int(os.environ.get("ROUNDS") or 10)))
    print_ratios(ratios, other.name, THIS.name)


if __name__ == "__main__":
    main()
