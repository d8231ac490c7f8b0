"""Where the time of one order goes: `python -m tests.benchmarks.order_latency [ORDERS]`.

Starts a cluster of three on this machine and sends it orders with the Python client, each after the
reply to the one before. Every second order fills the one before it. Prints p50 and p99 of the whole
call, the processor time that an order costs each node, and a table of stages, whose times add up.

The table is from a second cluster, whose nodes note the times. They run the consensus from its
sources, which takes longer than its compiled form. It holds means over the middle fifth of the
orders, by their whole time. It follows the entry through the follower that acknowledged it first.
"""

import json
import subprocess
import sys
from bisect import bisect_left
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import fmean, quantiles
from tempfile import TemporaryDirectory
from time import monotonic_ns
from typing import Final, NamedTuple

import uvloop

from quorumbook.client import Client
from quorumbook.client.transport.connection import Connection
from quorumbook.cluster.demo.load.benchmark import machine
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from quorumbook.node.domain.terms import Intent
from tests.benchmarks.fanout import PRICE, prepare, processor_ns

ORDERS: Final = 4_000
WARM_UP: Final = 500
STAGES: Final = (
    "The client encodes the order and writes it to its socket",
    "The leader's gateway has it",
    "It is an entry of the leader's log",
    "The leader begins to send it to the follower",
    "The follower has received and decrypted it",
    "The follower has checked it and hands it to its disk",
    "The follower's disk has synced it",
    "The follower's event loop knows",
    "The follower begins to send its acknowledgement",
    "The leader has received and decrypted it",
    "The entry is committed; the leader begins to execute it",
    "The order is executed; the leader begins to send the reply",
    "The client has received the reply",
    "The call returns",
)


class Order(NamedTuple):
    """One call as the client saw it, in nanoseconds of the machine's clock."""

    log_index: int
    called: int
    written: int
    received: int
    returned: int


class Marks:
    """The timestamps that one node recorded: see `marked_node`."""

    def __init__(self, file: Path) -> None:
        """Read them."""
        self._times: dict[tuple[str, int, int], int] = {}
        self._in_order: dict[str, list[int]] = {"received": [], "replying": []}
        self.disk_ns: dict[int, int] = {}
        for line in file.read_text().splitlines():
            name, index, peer, at = json.loads(line)
            if name == "flushed":
                self.disk_ns[index], peer = peer, 0
            if name in self._in_order:
                self._in_order[name].append(at)
            else:
                self._times.setdefault((name, index, peer), at)

    def at(self, name: str, index: int, peer: int = 0) -> int:
        """Return when it happened first for a log index. Raises KeyError if it never did."""
        return self._times[name, index, peer]

    def first_since(self, name: str, since: int) -> int:
        """Return when it happened next. Raises IndexError if it never did."""
        times = self._in_order[name]
        return times[bisect_left(times, since)]


def way(order: Order, leader: int, nodes: dict[int, Marks]) -> list[int]:
    """Return when each stage of an order ended, after the time of the call."""
    index, lead = order.log_index, nodes[leader]
    followers = [node for node in nodes if node != leader]
    heard, first = min((lead.at("heard", index, node), node) for node in followers)
    follower = nodes[first]
    flushing = follower.at("flushing", index)
    executing = lead.at("applying", index)
    return [
        order.called,
        order.written,
        lead.first_since("received", order.written),
        lead.at("proposed", index),
        lead.at("sending", index, first),
        follower.at("heard", index, leader),
        flushing,
        flushing + follower.disk_ns[index],
        follower.at("flushed", index),
        follower.at("sending", index, leader),
        heard,
        executing,
        lead.first_since("replying", executing),
        order.received,
        order.returned,
    ]


async def send_orders(deployment: Deployment, count: int) -> list[Order]:
    """Place orders one after the other."""
    endpoints = [member.client for member in deployment.members]
    operator = BulkSession(endpoints, deployment.operator_key())
    await operator.open()
    await prepare(operator)
    await operator.close()
    written, received = note_times(Connection, "write"), note_times(Connection, "data_received")
    orders = []
    async with Client(endpoints, deployment.operator_key()) as client:
        for number in range(WARM_UP + count):
            intent = Intent.BUY_NO if number % 2 else Intent.BUY_YES
            written.clear()
            called = monotonic_ns()
            reply = await client.orders.place(1, intent, PRICE, 10, account=1 + number % 2)
            returned = monotonic_ns()
            orders.append(Order(reply.log_index, called, written[0], received[-1], returned))
    return orders[WARM_UP:]


def note_times(owner: type, name: str) -> list[int]:
    """Return a list that gets the time whenever a method is called."""
    times: list[int] = []
    method = getattr(owner, name)

    def noted(self: object, data: bytes) -> None:
        times.append(monotonic_ns())
        method(self, data)

    setattr(owner, name, noted)
    return times


@contextmanager
def running_cluster(
    folder: Path, module: Callable[[int], list[str]] = lambda _: ["quorumbook.node"]
) -> Iterator[Deployment]:
    """Run three nodes. `module` returns the module that runs a node, with its first arguments."""
    deployment = create_deployment(folder / "cluster", Plan(3, free_base_port(), "default"))
    processes = []
    try:
        for member in deployment.members:
            words = [*module(member.number), "--config", str(deployment.config_file(member.number))]
            processes.append(subprocess.Popen([sys.executable, "-m", *words]))
        yield deployment
    finally:
        for process in processes:
            process.terminate()
        for process in processes:
            process.wait()


class Measured(NamedTuple):
    """The orders, and what each cost the nodes."""

    orders: list[Order]
    leader: int
    leader_us: float
    """Of processor time, for one order."""
    followers_us: float


def ran_ns(deployment: Deployment) -> dict[int, int]:
    """Return the processor time that each node has taken so far."""
    processes = {node: deployment.running(node) for node in (1, 2, 3)}
    return {node: processor_ns(process)[0] for node, process in processes.items() if process}


def measure(deployment: Deployment, count: int) -> Measured:
    """Send the orders to a cluster."""
    leader = await_leader(deployment).node
    before = ran_ns(deployment)
    orders = uvloop.run(send_orders(deployment, count))
    after = ran_ns(deployment)
    assert await_leader(deployment).node == leader, "the leader has changed: try again"
    spent = {node: (after[node] - before[node]) / 1e3 / (WARM_UP + count) for node in after}
    leader_us = spent.pop(leader)
    return Measured(orders, leader, leader_us, fmean(spent.values()))


def measure_ways(count: int) -> list[list[int]]:
    """Return the stage times of the orders for which every stage was recorded."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as name:
        folder = Path(name)

        def marked(number: int) -> list[str]:
            return ["tests.benchmarks.marked_node", str(folder / str(number))]

        with running_cluster(folder, marked) as deployment:
            measured = measure(deployment, count)
        nodes = {node: Marks(folder / str(node)) for node in (1, 2, 3)}
    ways = []
    for order in measured.orders:
        try:
            ways.append(way(order, measured.leader, nodes))
        except (KeyError, IndexError):
            continue  # A follower took it together with the next one, say.
    return ways


def main(arguments: list[str]) -> None:
    """Measure and print."""
    count = int(arguments[0]) if arguments else ORDERS
    with (
        TemporaryDirectory(prefix="quorumbook-bench-") as name,
        running_cluster(Path(name)) as deployment,
    ):
        orders, _, leader, follower = measure(deployment, count)
    ways = measure_ways(count)
    percentiles = quantiles([order.returned - order.called for order in orders], n=100)
    ways.sort(key=lambda one: one[-1] - one[0])
    middle = ways[len(ways) * 2 // 5 : len(ways) * 3 // 5]
    ends = [fmean(one[stage] - one[0] for one in middle) / 1_000 for stage in range(len(middle[0]))]
    rows = [
        (stage, round(end) - round(begin), round(end))
        for stage, begin, end in zip(STAGES, ends, ends[1:], strict=False)
    ]
    print_lines(", ".join(f"{name} {value}" for name, value in machine().items()))
    p50, p99 = percentiles[49] / 1e6, percentiles[98] / 1e6
    print_lines(f"{len(orders)} orders: p50 {p50:.2f} ms, p99 {p99:.2f} ms")
    print_lines(
        f"processor time of an order: leader {leader:.0f} us, each follower {follower:.0f} us"
    )
    print_table("", ("until", "us", "sum"), rows)


if __name__ == "__main__":
    main(sys.argv[1:])
