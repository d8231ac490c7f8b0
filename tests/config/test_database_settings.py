"""A launch sets PostgreSQL up for its machine and its web processes."""

import subprocess
from contextlib import ExitStack, closing

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.machines.server_settings import (
    CONNECTIONS_OF_A_WEB_PROCESS,
    connections_for,
)
from quorumbook.cluster.services.web.exchange.venue.history_threads import THREADS
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration


def memory_settings(*sizes: int) -> str:
    words = ["sh", str(ROOT / "config/deployment/postgresql-memory.sh"), *map(str, sizes)]
    return subprocess.run(words, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize(
    ("memory", "disk", "buffers", "log"),
    [
        (400, 10_000, 128, 1_024),
        (8_192, 160_000, 2_048, 4_096),
        (8_192, 40_000, 2_048, 2_000),
        (2**19, 2**22, 32_768, 16_384),
    ],
)
def test_buffers_follow_the_memory_and_the_log_fits_the_disk(
    memory: int, disk: int, buffers: int, log: int
) -> None:
    lines = memory_settings(memory, disk).splitlines()
    assert {f"shared_buffers = {buffers}MB", f"max_wal_size = {log}MB"} <= set(lines)


def test_postgresql_takes_the_connections_of_nine_busy_web_processes() -> None:
    assert THREADS + 4 < CONNECTIONS_OF_A_WEB_PROCESS  # The store has four threads.
    server = PostgresqlServer()
    with ExitStack() as ending:
        ending.callback(server.remove)
        with (server.folder / "data/postgresql.conf").open("a") as settings:
            settings.write(
                f"max_connections = {connections_for(9)}\n" + memory_settings(1_024, 50_000)
            )
        server.start()
        database = ending.enter_context(closing(open_database(server.address())))
        busy = [ending.enter_context(database.transaction(read_only=True)) for _ in range(9 * 12)]
        assert len({one.row("SELECT pg_backend_pid()") for one in busy}) == 108
        assert busy[0].row("SELECT current_setting('shared_buffers')") == ("256MB",)
        assert busy[0].row("SELECT current_setting('backend_flush_after')") == ("256kB",)
