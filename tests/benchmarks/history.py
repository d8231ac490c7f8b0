"""The history: events recorded a second, the delay until a row is there, and a year of candles.

`python -m tests.benchmarks.history [COMMANDS]`. PostgreSQL is measured where it is installed.
"""

from __future__ import annotations

import asyncio
import json
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client import Client
from quorumbook.client.history import History
from quorumbook.client.history.candles import HOUR_NS
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.demo.load.flow_frames import PARTICIPANTS, encode
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.operations.deploy.history import start_history
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain.terms import Intent
from quorumbook.node.protocol.event_routes import event_count
from tests.benchmarks.stage import GROUP_COMMANDS, PUBLISHED_RULES, SESSION, Stage
from tests.support.commands.frames import records_of
from tests.support.history.postgresql_server import PostgresqlServer, find_programs
from tests.support.history.venue_log import feeds_of

COMMANDS: Final = 300_000
WRITE_BYTES: Final = 4 << 20
ORDERS: Final = 300
"""Placed one after the other, to see how soon each is in the database."""
YEAR_HOURS: Final = 365 * 24

Parts = list[dict[int, bytes]]
Figures = dict[str, float]


def main(arguments: list[str]) -> None:
    """Measure and print."""
    figures = measure(int(arguments[0]) if arguments else COMMANDS)
    say_history(figures)
    print(json.dumps(figures))


def say_history(figures: Figures) -> None:
    """Print the figures as a table."""
    rows = [(name.replace("_", " "), f"{value:,}") for name, value in figures.items()]
    print_table("history", ("what", "found"), rows)


def measure(commands: int = COMMANDS) -> Figures:
    """Return all figures."""
    parts = events_of(commands)
    figures: Figures = {}
    with databases() as addresses:
        for name, address in addresses.items():
            by_clock, by_processor = recorded_per_second(address, parts)
            figures[f"{name}_events_per_second"] = by_clock
            figures[f"{name}_events_per_processor_second"] = by_processor
            figures[f"{name}_year_of_candles_ms"] = candles_ms(address)
    return figures | delays()


def events_of(commands: int) -> Parts:
    """Return the events of a generated flow, as a recorder writes them."""
    flow = generate_flow(commands)
    recorded = _RecordedStage(PARTICIPANTS, len(flow.runners))
    markets, sequence = range(1, len(flow.runners) + 1), recorded.frames.next_sequence
    frames = bytes(encode(flow.rows, range(1, PARTICIPANTS + 1), markets, sequence))
    records = records_of(SESSION, frames)
    for at in range(0, len(records), GROUP_COMMANDS):
        part = records[at : at + GROUP_COMMANDS]
        recorded.apply(build_entry(part, len(part), recorded.venue.stamp_ns + 1))
    recorded.cut()
    return recorded.parts


class _RecordedStage(Stage):
    """Collects events in parts of some size."""

    def __init__(self, accounts: int, markets: int) -> None:
        self.parts: Parts = []
        self._waiting: list[bytes] = []
        self._size = 0
        super().__init__(accounts, markets, PUBLISHED_RULES)

    def apply(self, group: bytes) -> None:
        """Apply a group, and take its events."""
        super().apply(group)
        events = self.venue.events
        self._waiting.append(events)
        self._size += len(events)
        if self._size >= WRITE_BYTES:
            self.cut()

    def cut(self) -> None:
        """End a part."""
        self.parts.append(feeds_of(b"".join(self._waiting)))
        self._waiting, self._size = [], 0


@contextmanager
def databases() -> Iterator[dict[str, str]]:
    """Give the addresses of empty databases."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        found = {"sqlite": str(Path(folder) / "history.db")}
        if find_programs() is None:
            yield found
            return
        server = PostgresqlServer()
        try:
            server.start()
            yield {**found, "postgresql": server.create_database("history")}
        finally:
            server.remove()


def recorded_per_second(address: str, parts: Parts) -> tuple[int, int]:
    """Write all events. Return the events per second of wall time and of processor time.

    The second figure covers only the recorder, and does not change on a busy machine.
    """
    database = open_database(address)
    writer = HistoryWriter(database)
    began, worked = time.perf_counter(), time.process_time()
    for frames in parts:
        writer.write(frames, {})
    seconds, work = time.perf_counter() - began, time.process_time() - worked
    database.close()
    events = sum(event_count(own) for frames in parts for own in frames.values())
    return int(events / seconds), int(events / work)


def candles_ms(address: str) -> float:
    """Return how long the hourly candles of a year take, in a market that traded in each hour."""
    random, market, database = Random(1), 999, open_database(address)
    rows = []
    for hour in range(YEAR_HOURS):
        price = random.randint(1_000, 9_000)
        rows.append((market, HOUR_NS, hour * HOUR_NS, *[price] * 4, 100, price * 100, 1))
    columns = ("market", "width_ns", "start_ns", "open", "high", "low", "close", "lots")
    with database.transaction() as transaction:
        transaction.insert("history_candles", (*columns, "value", "trades"), rows)
    until = YEAR_HOURS * HOUR_NS
    with History(database) as history:
        history.candles(market, HOUR_NS, since_ns=0, until_ns=until)
        began = time.perf_counter()
        found = history.candles(market, HOUR_NS, since_ns=0, until_ns=until)
        taken = time.perf_counter() - began
    assert len(found) == YEAR_HOURS
    return round(taken * 1e3, 1)


def delays() -> Figures:
    """Return how long after its acknowledgement an order is in the database of a cluster."""
    with temporary_cluster() as deployment:
        start_history(deployment)
        file = deployment.root / "history" / "history.db"
        _await_recorder(file)
        seen: dict[int, float] = {}
        stop = threading.Event()
        looking = threading.Thread(target=_look, args=(file, seen, stop))
        looking.start()
        try:
            acknowledged = asyncio.run(_place(deployment.root, seen))
        finally:
            stop.set()
            looking.join()
    taken = sorted(seen[order] - at for order, at in acknowledged.items())
    return {
        "delay_p50_ms": round(taken[len(taken) // 2] * 1e3, 1),
        "delay_p99_ms": round(taken[len(taken) * 99 // 100] * 1e3, 1),
    }


def _await_recorder(file: Path) -> None:
    """Return once a recorder has begun: its start is not part of the delay."""
    while True:
        with suppress(DatabaseError), History.open(file) as history:
            if history.recorded_index():
                return
        time.sleep(0.05)


def _look(file: Path, seen: dict[int, float], stop: threading.Event) -> None:
    """Note when each order appears."""
    newest = 0
    while not stop.wait(0.002):
        try:
            database = open_database(file, create=False)
            with database.transaction(read_only=True) as transaction:
                row = transaction.row("SELECT MAX(order_id) FROM history_orders")
            database.close()
        except DatabaseError:
            continue  # It is being created.
        now = time.perf_counter()
        last = int(row[0] or 0) if row else 0
        seen.update(dict.fromkeys(range(newest + 1, last + 1), now))
        newest = last


async def _place(root: Path, seen: dict[int, float]) -> dict[int, float]:
    """Place orders, and return when each was acknowledged."""
    acknowledged = {}
    async with Client.local(root) as venue:
        event = (await venue.admin.create_event("benchmark", exclusive=False)).result
        market = (await venue.admin.create_market(event, "benchmark")).result
        await venue.admin.open_market(market)
        account = (await venue.admin.open_account(address=bytes(20), public_key=bytes(32))).result
        await venue.admin.deposit(account, 10**12, 1)
        for _ in range(ORDERS):
            reply = await venue.orders.place(market, Intent.BUY_YES, 100, 1_000, account=account)
            acknowledged[reply.result] = time.perf_counter()
            await asyncio.sleep(0.01)
        while len(seen) < ORDERS:
            await asyncio.sleep(0.01)
    return acknowledged


if __name__ == "__main__":
    main(sys.argv[1:])
