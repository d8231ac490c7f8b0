"""One build's reference exchange with a million open orders, and the steps that measure it."""

import os
import shlex
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

import uvloop

from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.cluster.demo.load.replaying import operator_session
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks import filling
from tests.benchmarks.builds import Build, Script
from tests.benchmarks.filling import MARKETS, ORDERS
from tests.benchmarks.process_usage import seconds_with_children
from tests.benchmarks.real import distant_node, makers
from tests.benchmarks.real.timeline import (
    Figures,
    Sample,
    read_metrics,
    rows_of,
    sampling,
    unused_seconds,
)
from tests.benchmarks.suspending import await_trading
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.priorities import set_priorities

RECORDER_LAG: Final = "recorder's time to catch up, s"
_DIFFERENCES: Final = Differences(
    limits={"rate_refill": 1_000_000, "rate_burst": 10**8, "open_orders_per_account": 250_000},
    slow_elections=False,  # Rarer heartbeats would also make the leader push back earlier.
    named_outcomes=False,
)


class Stage:
    """Runs loads on an exchange."""

    def __init__(self, exchange: ReferenceExchange, load: Script, python: Path) -> None:
        self.exchange, self._load, self._python = exchange, load, python

    def ask(self, *words: object) -> Any:
        """Return the result of a method of `makers.Load`."""
        return self._load.ask(*words)

    def requote(self, *terms: int, has_snapshot: bool = False) -> Figures:
        """Measure `Load.requote`, and wait until the exchange has finished all its work."""
        leader = leader_of(self.exchange)
        snapshot = self.begin_snapshot() if has_snapshot else 0
        address, has_timeline = self.exchange.address("node", leader), os.environ.get("TIMELINE")
        term = read_metrics(address)["term"]
        with sampling(
            partial(self._sample_all if has_timeline else self._sample, leader)
        ) as samples:
            figures = self.ask("requote", *terms)
        began, slowest = figures.pop("began"), figures.pop("slowest")
        ended = began + figures.pop("seconds")
        await_recorder(self.exchange)
        figures[RECORDER_LAG] = time.perf_counter() - ended
        self.await_snapshot(snapshot)
        if has_timeline and (rows := list(rows_of(samples, began, slowest))):
            title = f"{terms[0]} commands a second; programs in % of a core"
            print_table(title, list(rows[0]), [[*map(round, one.values())] for one in rows])
        first, *_, last = [one for one in samples if began - 0.5 <= one.at <= ended + 0.5]
        cores = {f"{name}, % of a core": one for name, one in last.cores_since(first).items()}
        return {**figures, "elections": read_metrics(address)["term"] - term, **cores}

    def set_round_trip(self, milliseconds: int) -> None:
        """Start the nodes again, as if they were so far apart. With 0, they run unchanged."""
        python = self._python
        if milliseconds:
            python = self.exchange.folder / "distant-python"
            words = shlex.join([str(self._python), "-P", distant_node.__file__, str(milliseconds)])
            skip_module = 'until [ "$1" = quorumbook.node ]; do shift; done; shift'
            python.write_text(f'#!/bin/sh\n{skip_module}\nexec {words} "$@"\n')
            python.chmod(0o700)
        self.exchange.restart(["node"], python)
        await_trading(self.exchange)
        set_priorities(self.exchange)

    def begin_snapshot(self) -> int:
        """Return its log index."""
        return int(uvloop.run(self.exchange.vote(lambda admin: admin.checkpoint())).result)

    def await_snapshot(self, index: int) -> None:
        """Wait until each node has saved it."""
        nodes = [self.exchange.address("node", one) for one in (1, 2, 3)]
        while min(read_metrics(one)["checkpoint_index"] for one in nodes) < index:
            time.sleep(1)

    def _sample(self, leader: int) -> Sample:
        set_priorities(
            self.exchange, ["postgresql"]
        )  # It starts a new session for each connection.
        processes = self.exchange.process_ids() | {"generator": [self._load.process.pid]}
        nodes = processes.pop("node")
        parts = {"leader": [nodes.pop(leader - 1)], "followers": nodes}
        for name in ("recorder", "postgresql", "settler", "backup", "web", "generator"):
            parts[name] = processes.pop(name)
        parts["others"] = [one for some in processes.values() for one in some]
        used = {name: sum(map(seconds_with_children, some)) for name, some in parts.items()}
        return Sample(time.perf_counter(), used, unused_seconds(), {}, frozenset())

    def _sample_all(self, leader: int) -> Sample:
        """Add the leader's metrics. To collect them each second delays some orders."""
        sample, address = self._sample(leader), self.exchange.address("node", leader)
        files = self.exchange.machines[address.host].data.glob("node-*/*/*.events")
        return sample._replace(metrics=read_metrics(address), event_files=frozenset(files))


def await_recorder(exchange: ReferenceExchange) -> None:
    """Wait until the history has all commands so far."""
    needed = exchange.read(lambda one: one.queries.status(linearizable=True)).log_index
    with closing(open_database(exchange.database)) as database:
        history = History(database)
        exchange.wait(lambda: "the recorder" * (history.recorded_index() < needed))


def leader_of(exchange: ReferenceExchange) -> int:
    """Return the number of the node that leads."""
    return max((1, 2, 3), key=lambda one: read_metrics(exchange.address("node", one))["is_leader"])


async def open_markets(exchange: ReferenceExchange, markets: int) -> None:
    """Open the first markets of an exchange."""
    async with operator_session(open_deployment(exchange.data)) as operator:
        await filling.open_markets(operator, markets)


@contextmanager
def staged(build: Build) -> Iterator[Stage]:
    """Start and fill an exchange, and delete it afterwards."""
    with (
        TemporaryDirectory(prefix="quorumbook-bench-") as folder,
        reference_exchange(Path(folder), _DIFFERENCES, build.python) as exchange,
        build.script(Path(makers.__file__), exchange.data, ORDERS, MARKETS) as load,
    ):
        exchange.restart(["node"])  # Forks share memory, and lack a node's huge pages.
        uvloop.run(open_markets(exchange, MARKETS))
        exchange.add_traders([*makers.MAKERS, makers.TRADER], 10**14)
        print(f"{build.name}: placing and recording {ORDERS:,} orders", file=sys.stderr)
        stage = Stage(exchange, load, build.python)
        stage.ask("fill")
        stage.await_snapshot(stage.begin_snapshot())
        await_recorder(exchange)
        set_priorities(exchange)
        yield stage
