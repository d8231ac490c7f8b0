"""What archived markets cost: `python -m tests.benchmarks.past_markets [MARKETS]`.

Runs two exchanges of three nodes and a web process each, with 30 open markets. One also has
1,000,000 archived events with one market each, all with keys and terms. They take turns, so that
both meet the same load of the machine. Times are processor time, the median of the turns. Fails if
a node needs over 400 MB more, or an order or `GET /v1/events` over a tenth longer.
"""

import asyncio
import http.client
import json
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from statistics import median
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.operations.deploy.web import prepare_web, start_web
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.domain.terms import Intent
from tests.support.node.past_markets import add_past_markets

MARKETS: Final = 1_000_000
OPEN_MARKETS: Final = 30
TURNS: Final = 15
ORDERS: Final = 1_000
REQUESTS: Final = 200
MOST_MB: Final = 400
MOST_RATIO: Final = 1.1


class Exchange(NamedTuple):
    """A running exchange, with the IDs of its processes."""

    deployment: Deployment
    nodes: list[int]
    web: int
    address: str
    market: int


@contextmanager
def exchange_with(past: int) -> Iterator[Exchange]:
    """Run an exchange with so many archived markets."""
    with temporary_cluster() as deployment:
        nodes = add_past_markets(deployment, past)
        market = asyncio.run(_open_markets(deployment))
        file = prepare_web(deployment).folder / "web.toml"
        file.write_text(file.read_text() + "\n[rates]\nreads = 1000000\n")
        address = start_web(deployment).rpartition("/")[2]
        web = running(file.parent)
        assert web is not None
        yield Exchange(deployment, nodes, web, address, market)


async def _open_markets(deployment: Deployment) -> int:
    async with Client.local(deployment.root) as operator:
        for number in range(OPEN_MARKETS):
            event = (await operator.admin.create_event(f"open {number}", exclusive=False)).result
            market = (await operator.admin.create_market(event, f"open {number}")).result
            await operator.admin.open_market(market)
        await operator.admin.open_account(b"\1" * 20, b"\1" * 32)
        await operator.admin.deposit(1, 10**15, 1)
        return (await operator.queries.treasury()).markets


def _processor_ns(exchange: Exchange) -> int:
    """Return how long all threads of the nodes and the web process have run."""
    processes = [*exchange.nodes, exchange.web]
    tasks = [one for process in processes for one in Path(f"/proc/{process}/task").iterdir()]
    return sum(int((one / "schedstat").read_text().split()[0]) for one in tasks)


def _memory_mb(process: int) -> int:
    status = Path(f"/proc/{process}/status").read_text(encoding="ascii")
    return int(status.partition("VmRSS:")[2].split()[0]) * 1_024 // 10**6


def order_us(exchange: Exchange) -> float:
    """Return the processor time of an order, sent one after the other."""

    async def place() -> float:
        async with Client.local(exchange.deployment.root) as client:
            began = _processor_ns(exchange)
            for _ in range(ORDERS):
                await client.orders.place(exchange.market, Intent.BUY_YES, 1_000, 100, account=1)
            used = _processor_ns(exchange) - began
            await client.orders.cancel_all(account=1)
        return used / ORDERS / 1_000

    return asyncio.run(place())


def events_us(exchange: Exchange) -> float:
    """Return the processor time of `GET /v1/events`."""
    with closing(http.client.HTTPConnection(exchange.address)) as connection:
        began = _processor_ns(exchange)
        for _ in range(REQUESTS):
            connection.request("GET", "/v1/events")
            assert len(json.load(connection.getresponse())["data"]) == OPEN_MARKETS
        return (_processor_ns(exchange) - began) / REQUESTS / 1_000


def in_turns(both: tuple[Exchange, Exchange], measure: Callable[[Exchange], float]) -> list[int]:
    """Return the median of each exchange."""
    turns = [[measure(one) for one in both] for _ in range(TURNS)]
    return [round(median(each)) for each in zip(*turns, strict=True)]


def main(arguments: list[str]) -> int:
    """Measure, print, and return the exit code."""
    past = int(arguments[0]) if arguments else MARKETS
    began = time.process_time()
    with exchange_with(0) as empty, exchange_with(past) as full:
        print(f"built in {time.process_time() - began:.0f} s of processor time", flush=True)
        both = (empty, full)
        order, events = in_turns(both, order_us), in_turns(both, events_us)
        node = [max(map(_memory_mb, one.nodes)) for one in both]
        rows = [
            ("an order, us", *order),
            ("GET /v1/events, us", *events),
            ("node, MB", *node),
            ("web process, MB", *(_memory_mb(one.web) for one in both)),
        ]
    print_table("archived markets", ("what", "none", f"{past:,}"), rows)
    is_slower = any(after > MOST_RATIO * before for before, after in (order, events))
    return int(is_slower or node[1] - node[0] > MOST_MB)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
