"""Runs three nodes with TLS and signed commands under callgrind, and prints their counts as JSON.

Their clock nearly stands still, so the leader's work for an order hardly depends on how busy the
machine is. A follower's count does, so it is left out. So is the work of the kernel.

It runs with the build that is measured, so it uses only what release 0.7 has. Its argument is a
folder, which gets callgrind's files.
"""

import asyncio
import json
import os
import select
import struct
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack, ExitStack, contextmanager
from pathlib import Path
from typing import Final

import uvloop

from quorumbook import Client, Intent
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import open_deployment
from tests.benchmarks.builds import THIS
from tests.benchmarks.node_instructions.stage import MARKET, Stage
from tests.support.terminal import Terminal

ORDERS: Final = 40
_TIMING: Final = (
    "\n[timing]\nheartbeat_ms = 1000\nelection_min_ms = 5000\nelection_max_ms = 10000\n"
)
_DISK_REST_SECONDS: Final = 11
"""After a slow write, such as one under valgrind, a node syncs in a thread for ten seconds."""
_CALLGRIND: Final = "valgrind -q --tool=callgrind --instr-atstart=no --compress-strings=no"


def rest(seconds: float) -> None:
    """Sleep by the real clock. `time.sleep` would use the slow one."""
    select.select([], [], [], seconds)


def await_idle(nodes: list[int]) -> None:
    """Wait until the nodes have done all that an order has caused."""
    for _ in range(3):
        rest(0.01)
        while any("State:\tS" not in Path(f"/proc/{one}/status").read_text() for one in nodes):
            rest(0.005)


def tell_callgrind(nodes: list[int], *words: str) -> None:
    """Give each node's callgrind a command."""
    for node in nodes:
        subprocess.run(["vgdb", f"--pid={node}", *words], capture_output=True, check=True)


def without_verification(dump: Path) -> int:
    """Return the instructions in a file of callgrind, except those of libsodium."""
    total, is_counted = 0, True
    lines = iter(dump.read_text().splitlines())
    for line in lines:
        if line.startswith("ob="):
            is_counted = "_sodium" not in line
        elif line.startswith("calls="):
            next(lines)  # It has the cost of the called function, which has lines of its own.
        elif is_counted and line and line[0] in "0123456789+-*":
            total += sum(map(int, line.split()[1:]))
    return total


async def send_orders(nodes: list[int], client: Client) -> None:
    """Send one order after another, each when all nodes are idle."""
    for _ in range(ORDERS):
        await client.orders.place(MARKET, Intent.BUY_YES, 1_000, 100)
        await_idle(nodes)


async def measure(stage: Stage, processes: dict[int, int], folder: Path) -> dict[str, int]:
    """Return the instructions of an order in the leader. `processes` has each node's ID."""
    (client,) = await stage.clients(AsyncExitStack(), 1)  # A logout would wait for the slow clock.
    nodes = list(processes.values())
    await asyncio.sleep(_DISK_REST_SECONDS)
    slow_down_clocks()
    tell_callgrind(nodes, "instrumentation", "on")
    print("counting", file=sys.stderr)
    await send_orders(nodes, client)  # The interpreter specialises its code.
    tell_callgrind(nodes, "zero")
    await send_orders(nodes, client)
    tell_callgrind(nodes, "dump")
    address = client.session.leader  # On a busy machine, it may have changed since the login.
    assert address is not None
    leader = next(one.number for one in stage.deployment.members if one.client_port == address.port)
    dump = folder / f"{processes[leader]}.out.1"
    assert "Flush___run" not in dump.read_text(), "the leader has synced in a thread: count again"
    return {"leader": without_verification(dump) // ORDERS}


def slow_down_clocks() -> None:
    """Tell slow_clock.c in all processes to begin."""
    with Path(os.environ["SLOW_CLOCK"]).open("r+b", buffering=0) as clock:
        clock.write(struct.pack("qq", time.time_ns(), time.monotonic_ns()))


def new_stage(data: Path) -> Stage:
    """Create a cluster with its accounts at full speed, and stop it."""
    options = "--detach", "--protect", "--client-tls", "--base-port", str(free_base_port())
    try:
        Terminal(data)("up", *options)
        return Stage(open_deployment(data))
    finally:
        THIS.ask(data, "down")


@contextmanager
def under_callgrind(stage: Stage, folder: Path) -> Iterator[dict[int, int]]:
    """Start the nodes, and yield their processes' IDs once they have a leader."""
    with ExitStack() as stack:
        nodes = {}
        for member in stage.deployment.members:
            file = stage.deployment.config_file(member.number)
            file.write_text(file.read_text() + _TIMING)
            words = [*_CALLGRIND.split(), f"--callgrind-out-file={folder}/%p.out", sys.executable]
            words += ["-P", "-m", "quorumbook.node", "--config", str(file)]
            nodes[member.number] = stack.enter_context(subprocess.Popen(words, stdout=sys.stderr))
            stack.callback(nodes[member.number].kill)
        status = THIS.python.with_name("quorumbook"), "status", "--data", stage.deployment.root
        while subprocess.run(status, capture_output=True, check=False).returncode:
            assert all(one.poll() is None for one in nodes.values()), "a node has ended"
            rest(5)
        yield {number: one.pid for number, one in nodes.items()}


def main(folder: Path) -> None:
    """Print the counts."""
    stage = new_stage(folder / "cluster")
    with under_callgrind(stage, folder) as processes:
        counts = uvloop.new_event_loop().run_until_complete(measure(stage, processes, folder))
    print(json.dumps(counts), flush=True)
    os._exit(0)  # The clients are still open.


if __name__ == "__main__":
    main(Path(sys.argv[1]))
