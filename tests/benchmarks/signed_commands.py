"""What signed commands cost: two protected clusters take turns, and one requires signatures.

Arguments: the loads, of `lone`, `pipelined`, `32` and `256`; by default all. `ROUNDS=2` sets the
pairs of rounds of each start, and `STARTS=3` how often both clusters are started.
The last line is everything as JSON.
"""

import asyncio
import json
import os
import sys
import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import AsyncExitStack, contextmanager, suppress
from functools import partial
from itertools import count
from statistics import median
from typing import Final

import uvloop
from nacl.signing import SigningKey

from quorumbook import Client, Intent
from quorumbook.cluster.demo.load.benchmark import machine
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import frame_offsets
from quorumbook.cluster.runtime.local.deployment import Deployment, read_key
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.roles import require_signatures
from quorumbook.node.domain import terms
from quorumbook.node.domain.limits import Limit
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.signatures import is_signed_by
from tests.benchmarks.builds import THIS
from tests.benchmarks.by_turns import Figures, Ratio, print_ratios, ratios_of, take_turns

NAMES: Final = tuple(f"trader-{number}" for number in range(8))
MARKET: Final = 1
LONE_ORDERS: Final = 200
PIPELINED_PAIRS: Final = 5_000
"""Of an order and its cancel, for each connection."""
CROWD_ORDERS: Final = 2_048
NODES: Final = 3


class Stage:
    """A protected cluster with an open market and eight funded accounts."""

    def __init__(self, deployment: Deployment, *, signs: bool) -> None:
        """Set the cluster up."""
        self.deployment = deployment
        self.signs = signs
        self._ids = count(1)
        data = deployment.root
        self.accounts = [
            THIS.ask(data, "account", "create", name, "--deposit", "100000")["account"]
            for name in NAMES
        ]
        THIS.ask(data, "event", "create", "Benchmark", "--independent")
        THIS.ask(data, "market", "create", "1", "One", "--open")
        self._agree(lambda client: client.admin.configure(Limit.SESSIONS_PER_KEY, 64))
        if signs:
            self._agree(require_signatures)

    def _agree(self, vote: Callable[[Client], Awaitable[object]]) -> None:
        with suppress(VotesMissingError):
            trade(self.deployment.root, vote)
        trade(self.deployment.root, vote, "operator-2")

    async def clients(self, stack: AsyncExitStack, number: int) -> list[Client]:
        """Return open clients, which take the accounts in turn."""
        names = [NAMES[place % len(NAMES)] for place in range(number)]
        made = [Client.local(self.deployment.root, name) for name in names]
        for client in made:
            await stack.enter_async_context(client)
            assert (client.session.signer is not None) == self.signs
        return made

    def pairs(self, account: int, first_sequence: int) -> tuple[bytes, list[int]]:
        """Return orders with their cancels, and the offsets of the frames."""
        frames = CommandFrames(first_sequence)
        for _ in range(PIPELINED_PAIRS):
            name = next(self._ids)
            frames.place(
                account, MARKET, name, 100 * (1 + name % 40), terms.BUY_YES, terms.GTC, 100
            )
            frames.cancel(account, MARKET, 0, name)
        content = frames.take()
        return content, frame_offsets(content)


async def one_after_another(client: Client, orders: int) -> list[float]:
    """Return the seconds of each order."""
    seconds = []
    for _ in range(orders):
        began = time.perf_counter()
        await client.orders.place(MARKET, Intent.BUY_YES, 1_000, 100)
        seconds.append(time.perf_counter() - began)
    return seconds


async def lone(stage: Stage) -> Figures:
    """Send one order after another."""
    async with AsyncExitStack() as stack:
        (client,) = await stage.clients(stack, 1)
        seconds = await one_after_another(client, LONE_ORDERS)
        await client.orders.cancel_all()
    return {"one order after another, p50 in us": 1e6 * median(seconds)}


async def crowd(number: int, stage: Stage) -> Figures:
    """Let each client send one order at a time."""
    async with AsyncExitStack() as stack:
        clients = await stage.clients(stack, number)
        began = time.perf_counter()
        await asyncio.gather(*(one_after_another(one, CROWD_ORDERS // number) for one in clients))
        seconds = time.perf_counter() - began
        for client in clients[: len(NAMES)]:
            await client.orders.cancel_all()
    return {f"{number} clients with one order each, orders a second": CROWD_ORDERS / seconds}


async def pipelined(stage: Stage) -> Figures:
    """Keep the windows of eight connections full."""
    deployment = stage.deployment
    endpoints = [member.client for member in deployment.members]
    async with AsyncExitStack() as stack:
        loads = []
        for name, account in zip(NAMES, stage.accounts, strict=True):
            key = read_key(deployment.key_file(name))
            session = BulkSession(endpoints, key, authorities=deployment.client_authorities())
            await session.open()
            stack.push_async_callback(session.close)
            loads.append(partial(session.send, *stage.pairs(account, session.next_sequence)))
        began = time.perf_counter()
        deliveries = await asyncio.gather(*(send() for send in loads))
        seconds = time.perf_counter() - began
    sent = sum(one.count for one in deliveries)
    assert not any(any(one.code_numbers()) for one in deliveries), "a command was rejected"
    return {"eight pipelined connections, commands a second": sent / seconds}


LOADS: Final[dict[str, tuple[Callable[[Stage], Awaitable[Figures]], int]]] = {
    "lone": (lone, 40),
    "pipelined": (pipelined, 30),
    "32": (partial(crowd, 32), 10),
    "256": (partial(crowd, 256), 10),
}
"""Each load, and its pairs of rounds."""


@contextmanager
def staged(*, signs: bool) -> Iterator[Stage]:
    """Run a cluster of three nodes with their settlers."""
    with THIS.cluster("--protect") as deployment:
        yield Stage(deployment, signs=signs)


def measure(name: str, stage: Stage) -> Figures:
    """Run one round of a load."""

    async def run() -> Figures:
        return await LOADS[name][0](stage)

    return uvloop.run(run())


def signature_us(orders: int) -> float:
    """Return the time to sign one order and verify it once for each node, without an exchange."""
    key, statement = SigningKey.generate(), bytes(64)
    public_key = bytes(key.verify_key)
    began = time.perf_counter()
    for _ in range(orders):
        signature = key.sign(statement).signature
        assert all(is_signed_by(public_key, statement, signature) for _ in range(NODES))
    return 1e6 * (time.perf_counter() - began) / orders


def say_least_cost() -> None:
    """Print what the library alone takes. No change of ours can make signatures cheaper."""
    cores = len(os.sched_getaffinity(0))
    with ProcessPoolExecutor(cores) as pool:
        most = sum(1e6 / one for one in pool.map(signature_us, [CROWD_ORDERS] * cores))
    print(
        f"one signature and {NODES} verifications: {signature_us(CROWD_ORDERS):.0f} us; "
        f"all cores together do that {most:,.0f} times a second"
    )


def main(names: Sequence[str]) -> None:
    """Compare, and print the ratios."""
    if unknown := [name for name in names if name not in LOADS]:
        sys.exit(f"no load is called {unknown[0]!r}; there are {', '.join(LOADS)}")
    pairs: dict[str, list[tuple[Figures, Figures]]] = {name: [] for name in names or LOADS}
    for start in range(int(os.environ.get("STARTS") or 1)):
        with staged(signs=False) as plain, staged(signs=True) as signed:
            for name in pairs:
                rounds = max(2, int(os.environ.get("ROUNDS") or LOADS[name][1]))
                print(f"start {start + 1}, {name}: {rounds} rounds of each", file=sys.stderr)
                pairs[name] += take_turns(
                    partial(measure, name, plain), partial(measure, name, signed), rounds
                )
    ratios: list[Ratio] = [ratio for found in pairs.values() for ratio in ratios_of(found)]
    print_ratios(ratios, "without signatures", "with them")
    say_least_cost()
    print(json.dumps({"machine": machine(), "ratios": [one._asdict() for one in ratios]}))


if __name__ == "__main__":
    main(sys.argv[1:])
