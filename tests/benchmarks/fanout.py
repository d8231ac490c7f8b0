"""What 1,000 subscribers of a market cost its traders: `python -m tests.benchmarks.fanout`.

One market gets 5,000 orders a second: first without subscribers, then with subscribers to every
event, then to tickers, and so on in turn. Nodes, subscribers and traders share this machine.

Prints medians of the latency of replies and private executions (from when the order was due), the
age of the subscribers' data, and the leader's memory, processor time and wait for a processor. If
it waited longer than it ran, the machine was busy and the figures are unreliable.
"""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from struct import Struct
from time import perf_counter_ns
from typing import Any, Final

import uvloop

from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address, Connection
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import Delivery, frame_offsets, latencies
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.events import ORDER_FILLED, ORDER_RESTED
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_subscribe

RATE: Final = 5_000
SECONDS: Final = 3
RUNS: Final = 3
FOLLOWERS: Final = 1_000
CROWDS: Final = (
    ("nobody", 0, 0),
    ("every event", messages.MARKET_DATA, FOLLOWERS),
    ("tickers", messages.TICKERS, FOLLOWERS),
)
PRICE: Final = 5_000
DEPOSIT: Final = 10**14
_EVENT: Final = Struct("<ih42xq")
"""Length, type, and the client order id of an event about an order."""


class Executions:
    """Measures the latency of all private executions, from when their orders were due."""

    def __init__(self, trading: BulkSession) -> None:
        """Measure what `trading` sends."""
        self._trading = trading
        self.durations: list[int] = []

    def take_events(self, frames: bytes) -> None:
        """Measure the events about orders of the delivery that is on its way."""
        delivery = self._trading.delivery
        if delivery is None:
            return
        now_ns = perf_counter_ns() - delivery.started_ns
        at = 0
        while at < len(frames):
            length, kind, order = _EVENT.unpack_from(frames, at)
            if kind in {ORDER_RESTED, ORDER_FILLED}:
                number = order - delivery.first_sequence
                self.durations.append(now_ns - number * 1_000_000_000 // RATE)
            at += length

    def take_replies(self, frames: bytes) -> None:
        """Ignore them: the session has its own."""

    def take_message(self, kind: int, frame: bytes) -> None:
        """Ignore it."""

    def take_loss(self, connection: Connection) -> None:
        """Ignore it."""


async def prepare(trading: BulkSession) -> None:
    """Open a market and two accounts with money."""
    keys = [bytes([number]) * 32 for number in (1, 2)]

    def write(out: CommandFrames) -> None:
        for number, key in enumerate(keys, 1):
            out.account_open(terms.NET, key[:20], key)
            out.deposit(number, DEPOSIT, number)
        out.event_create(False, "Fan-out")
        out.market_create(1, 1, 0, 0, "One market")
        out.lifecycle(commands.MARKET_OPEN, 1, 0)

    await execute(trading, write)


async def trade(trading: BulkSession) -> Delivery:
    """Send orders at the rate; every second one fills the one before it."""
    out = CommandFrames(trading.next_sequence)
    for number in range(RATE * SECONDS):
        intent = terms.BUY_NO if number % 2 else terms.BUY_YES
        out.place(1 + number % 2, 1, out.next_sequence, PRICE, intent, terms.GTC, 10)
    frames = out.take()
    return await trading.send(frames, frame_offsets(frames), RATE)


@contextmanager
def crowd(deployment: Deployment, feed: int, count: int) -> Iterator[dict[str, Any]]:
    """Run `count` subscribers, spread over the nodes. Fill in their results at the end."""
    found: dict[str, Any] = {}
    if not count:
        yield found
        return
    ports = [str(member.client.port) for member in deployment.members]
    command = [sys.executable, "-m", "tests.benchmarks.followers", str(feed), str(count), *ports]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdin is not None
        assert process.stdout is not None
        print(bytes(deployment.operator_key()).hex(), file=process.stdin, flush=True)
        assert process.stdout.readline() == "ready\n"
        yield found
        print(file=process.stdin, flush=True)
        found.update(json.loads(process.stdout.readline()))


def memory_bytes(process: int) -> int:
    """Return what a process has in memory now."""
    status = Path(f"/proc/{process}/status").read_text()
    (line,) = [one for one in status.splitlines() if one.startswith("VmRSS:")]
    return int(line.split()[1]) << 10


def processor_ns(process: int) -> tuple[int, int]:
    """Return how long the threads of a process have run, and how long they have waited to."""
    tasks = Path(f"/proc/{process}/task").glob("*/schedstat")
    spans = [tuple(map(int, task.read_text().split()[:2])) for task in tasks]
    return sum(ran for ran, _ in spans), sum(waited for _, waited in spans)


def figures(name: str, delivery: Delivery, executions: list[int]) -> dict[str, Any]:
    """Return how long replies and executions took."""
    executions.sort()
    latency = latencies(delivery.durations)
    return {
        "followed": name,
        "reply_p50_ns": latency.p50_ns,
        "reply_p99_ns": latency.p99_ns,
        "execution_p50_ns": executions[len(executions) // 2],
        "execution_p99_ns": executions[len(executions) * 99 // 100],
    }


async def measure_in(deployment: Deployment) -> list[dict[str, Any]]:
    """Trade with each kind of subscriber in turn."""
    key = deployment.operator_key()
    endpoints = [member.client for member in deployment.members]
    leader = await_leader(deployment).node
    process = deployment.running(leader)
    assert process is not None
    trading = BulkSession(endpoints, key)
    await trading.open()
    watching = Executions(trading)
    connection, _ = await Connection.connect(
        Address(*deployment.member(leader).client),
        key,
        watching,
        ClientTiming(),
        purpose=messages.READ,
    )
    connection.write(encode_subscribe(1, messages.EXECUTIONS, 0, 0, 0, 0))
    await prepare(trading)
    runs: list[list[dict[str, Any]]] = [[] for _ in CROWDS]
    for _ in range(RUNS):
        for found, (name, feed, count) in zip(runs, CROWDS, strict=True):
            with crowd(deployment, feed, count) as got:
                watching.durations.clear()
                before = processor_ns(process)
                delivery = await trade(trading)
                spent = [
                    one - other for one, other in zip(processor_ns(process), before, strict=True)
                ]
                memory = memory_bytes(process)
            ran, waited = (100 * one // (delivery.ended_ns - delivery.started_ns) for one in spent)
            one = figures(name, delivery, watching.durations)
            node = {"memory_bytes": memory, "ran_percent": ran, "waited_percent": waited}
            found.append({**one, **node, "followers": count, **got})
    connection.log_out()
    await trading.close()
    return [medians(found, runs[0]) for found in runs]


def medians(runs: list[dict[str, Any]], alone: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the median of each figure, and of the slowdown of executions by subscribers."""
    found = {
        name: value if isinstance(value, str) else int(median(one[name] for one in runs))
        for name, value in runs[0].items()
    }
    name = "execution_p50_ns"
    slower = median(one[name] / other[name] for one, other in zip(runs, alone, strict=True))
    return {
        **found,
        "slower": round(slower, 2),
        "all_execution_p50_ns": [one[name] for one in runs],
    }


def measure() -> list[dict[str, Any]]:
    """Return the figures of each crowd."""
    with temporary_cluster() as deployment:
        return uvloop.run(measure_in(deployment))


COLUMNS: Final = (
    "followers",
    "of",
    "reply p50, p99 ms",
    "execution p50, p99 ms",
    "against nobody",
    "age of data p50, p99 ms",
    "cut",
    "leader ran, waited",
    "its memory",
)


def row(one: dict[str, Any]) -> tuple[object, ...]:
    """Return the figures of one crowd for a table."""

    def span(name: str) -> str:
        return ", ".join(f"{one.get(f'{name}_{part}_ns', 0) / 1e6:.2f}" for part in ("p50", "p99"))

    return (
        f"{one['followers']:,}",
        one["followed"],
        span("reply"),
        span("execution"),
        f"x {one['slower']}",
        span("age") if one["followers"] else "-",
        one.get("cut", "-"),
        f"{one['ran_percent']} %, {one['waited_percent']} %",
        f"{one['memory_bytes'] >> 20} MiB",
    )


def say_fanout(found: list[dict[str, Any]]) -> None:
    """Print what was measured."""
    title = f"{RATE:,} orders a second in one market, medians of {RUNS} runs"
    print_table(title, COLUMNS, [row(one) for one in found])


if __name__ == "__main__":
    result = measure()
    say_fanout(result)
    print(json.dumps({"fanout": result}))
