"""Databases on the Citus coordinator that QUORUMBOOK_CITUS names, set up as the docs say."""

import os
import re
import secrets
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from typing import Any, Final
from urllib.parse import urlsplit

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.history.binding import prepare
from tests.support.paths import ROOT

VARIABLE: Final = "QUORUMBOOK_CITUS"
PAGE: Final = (ROOT / "docs" / "operate" / "history.md").read_text()
DISTRIBUTED: Final[dict[str, str]] = dict(
    re.findall(r"SELECT create_distributed_table\('(\w+)', '(\w+)'\);", PAGE)
)
"""The tables that the page distributes, with their distribution columns."""


@contextmanager
def distributed_history() -> Iterator[str]:
    """Yield the address of a new history without events, and drop it afterwards.

    Citus needs the database on every server. So the address in the variable is a superuser's,
    whose login also works on the workers.
    """
    given = os.environ.get(VARIABLE)
    if not given:
        pytest.skip(f"{VARIABLE} names no Citus coordinator")
    name = f"quorumbook_test_{secrets.token_hex(6)}"
    nodes = _run(given, "SELECT nodename, nodeport, groupid FROM pg_dist_node WHERE isactive")
    workers = [(host, port) for host, port, group in nodes if group]
    assert workers, f"the coordinator in {VARIABLE} has no workers"
    query = urlsplit(given).query or "connect_timeout=60"  # Tests add parameters with "&".
    address = urlsplit(given)._replace(path=f"/{name}", query=query).geturl()
    with ExitStack() as ending:
        for server in ({}, *({"host": host, "port": port} for host, port in workers)):
            _run(given, f"CREATE DATABASE {name}", **server)
            ending.callback(_run, given, f"DROP DATABASE {name} WITH (FORCE)", **server)
            _run(address, "CREATE EXTENSION citus", **server)
        for host, port, group in sorted(nodes, key=lambda node: node[2]):
            function = "citus_add_node" if group else "citus_set_coordinator_host"
            _run(address, f"SELECT {function}('{host}', {port})")
        _run(address, f"ALTER DATABASE {name} SET citus.shard_count = {2 * len(workers)}")
        with closing(open_database(address)) as database:
            prepare(database)
        for table, column in DISTRIBUTED.items():
            _run(address, f"SELECT create_distributed_table('{table}', '{column}')")
        yield address


def _run(address: str, statement: str, **server: Any) -> list[Any]:
    psycopg = pytest.importorskip("psycopg")

    with psycopg.connect(address, autocommit=True, **server) as connection:
        cursor = connection.execute(statement.encode())
        return cursor.fetchall() if cursor.description else []
