"""Kill recorder, nodes and database repeatedly, then compare the history with a replay.

Run `python -m tests.cluster.services.history.kills [--commands N] [--kills N] [--postgresql]`.
It exits with 1 if any row is missing, duplicated or different.
"""

import asyncio
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import click

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, DatabaseError, open_database
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import LoadOptions, replay_flow
from quorumbook.cluster.operations.deploy.history import history_process, start_history
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import start_node
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.history.rebuild import rebuild
from tests.support.history.postgresql_server import PostgresqlServer

TABLES = ("accounts", "markets", "trades", "candles", "orders", "entries", "positions", "balances")
DEADLINE_SECONDS = 3_600.0


@click.command()
@click.option("--commands", default=5_000_000, show_default=True)
@click.option("--kills", default=100, show_default=True)
@click.option("--seed", default=1, show_default=True)
@click.option("--postgresql", is_flag=True, help="Record there, and kill the server, too.")
def main(*, commands: int, kills: int, seed: int, postgresql: bool) -> None:
    """Trade while everything is killed, then compare."""
    random = Random(seed)
    with ExitStack() as ending:
        folder = Path(ending.enter_context(TemporaryDirectory(prefix="quorumbook-kills-")))
        server = None
        address = str(folder / "history.db")
        if postgresql:
            server = PostgresqlServer()
            ending.callback(server.remove)
            server.start()
            address = server.create_database("history")
        deployment = ending.enter_context(temporary_cluster())
        start_history(deployment, address)
        archive = folder / "archive"  # Nodes delete what a snapshot covers.
        ending.enter_context(_archiving(deployment.folder(1), archive))
        asyncio.run(_trade(deployment, commands, kills, random, server))
        _await_recorded(deployment, address)
        expected = open_database(folder / "expected.db")
        for _ in rebuild(expected, [archive, deployment.folder(1)]):
            pass
        found = open_database(address)
        different = [name for name in TABLES if digest(found, name) != digest(expected, name)]
        events = sum(row[0] for row in counts(found))
        same = counts(found) == counts(expected)
        found.close()
        expected.close()
    click.echo(f"{events:,} events, {kills} kills; tables that differ: {different or 'none'}")
    sys.exit(0 if same and not different else 1)


@contextmanager
def _archiving(node: Path, archive: Path) -> Iterator[None]:
    """Copy each part of the node's log to `archive` once it is full."""
    archiving = ("-m", "quorumbook.cluster", "history", "archive", str(node), str(archive))
    with subprocess.Popen([sys.executable, *archiving], stdout=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


async def _trade(
    deployment: Deployment,
    commands: int,
    kills: int,
    random: Random,
    server: PostgresqlServer | None,
) -> None:
    """Send a flow, and kill something in between."""
    flow = generate_flow(commands)
    trading = asyncio.create_task(replay_flow(deployment, flow, LoadOptions()))
    for number in range(kills):
        await asyncio.sleep(random.random())
        kind = random.choice(("recorder", "recorder", "node", "database" if server else "recorder"))
        if kind == "node":
            await asyncio.to_thread(_restart_node, deployment, random.randint(1, 3))
        elif kind == "database" and server is not None:
            await asyncio.to_thread(server.kill)
            await asyncio.to_thread(server.start)
        else:
            process = history_process(deployment.root)
            if process is not None:
                with suppress(ProcessLookupError):
                    os.kill(process, signal.SIGKILL)
            await asyncio.to_thread(_start_again, deployment)
        click.echo(f"kill {number + 1}: {kind}", err=True)
    await trading


def _restart_node(deployment: Deployment, number: int) -> None:
    process = deployment.running(number)
    if process is not None:
        with suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)
    _until(lambda: deployment.running(number) is None)
    start_node(deployment, number)
    _until(lambda: all(one is not None for one in poll_status(deployment).values()))


def _start_again(deployment: Deployment) -> None:
    _until(lambda: history_process(deployment.root) is None)
    start_history(deployment)


def _await_recorded(deployment: Deployment, address: str) -> None:
    """Wait until the history has everything that a leader has applied."""

    def is_recorded() -> bool:
        applied = max(one.applied_index for one in poll_status(deployment).values() if one)
        with suppress(DatabaseError), History.open(address) as history:
            return history.recorded_index() >= applied
        return False

    _until(is_recorded)


def _until(condition: object) -> None:
    assert callable(condition)
    deadline = time.monotonic() + DEADLINE_SECONDS
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def digest(database: Database, table: str) -> tuple[int, int]:
    """Return the number of rows of a table, and the sum of their hashes: both ignore the order."""
    count = total = 0
    with database.transaction(read_only=True) as transaction:
        for rows in transaction.iterate(f"SELECT * FROM history_{table}"):  # noqa: S608
            count += len(rows)
            total += sum(map(hash, rows))
    return count, total


def counts(database: Database) -> list[tuple[int, ...]]:
    """Return the number of events of each feed."""
    with database.transaction(read_only=True) as transaction:
        return transaction.rows("SELECT events FROM history_streams ORDER BY feed")


if __name__ == "__main__":
    main()
