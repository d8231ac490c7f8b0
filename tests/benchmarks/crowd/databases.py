"""An empty history in each kind of database, with its size and the processor time that it takes."""

import json
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from tempfile import TemporaryDirectory
from typing import Final

import click

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, open_database
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.history.binding import prepare
from tests.benchmarks.process_usage import seconds_of
from tests.support.history.postgresql_server import PostgresqlServer

KINDS: Final = ("sqlite", "postgresql")
Figures = dict[str, float]
kinds_argument = click.argument("kinds", nargs=-1, type=click.Choice(KINDS))


class Measured:
    """A database that one thread uses at a time, so that it has one connection."""

    def __init__(self, database: Database, server: PostgresqlServer | None) -> None:
        self.database = database
        self._server = server

    def seconds(self, work: Callable[[], object]) -> tuple[float, float]:
        """Return the processor time of `work` in this process, and in the server's process."""
        if self._server is None:
            own = time.process_time()
            work()
            return time.process_time() - own, 0.0
        process = self._number("SELECT pg_backend_pid()")
        server, own = seconds_of(process), time.process_time()
        work()
        taken = time.process_time() - own, seconds_of(process) - server
        assert self._number("SELECT pg_backend_pid()") == process
        return taken

    def vacuum(self) -> None:
        """Do what PostgreSQL's autovacuum does from time to time."""
        if self._server is not None:
            self._server.sql("history", "VACUUM ANALYZE")

    def size(self) -> int:
        """Return the bytes of all tables and indexes, with the free space in them."""
        if self._server is None:
            return self._number(
                "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()"
            )
        return size_of(self.database)

    def _number(self, query: str) -> int:
        with self.database.transaction(read_only=True) as transaction:
            return int(transaction.rows(query)[0][0])


def size_of(database: Database, prefix: str = "history_") -> int:
    """Return the bytes of PostgreSQL's tables whose names begin so, with their indexes."""
    with database.transaction(read_only=True) as transaction:
        ((size,),) = transaction.rows(
            "SELECT SUM(pg_total_relation_size(oid)) FROM pg_class "
            "WHERE relkind = 'r' AND starts_with(relname, ?)",
            (prefix,),
        )
    return int(size)


@contextmanager
def empty_history(kind: str) -> Iterator[Measured]:
    """Yield a database with the history's tables, and delete it afterwards."""
    with ExitStack() as ending:
        server = None
        if kind == "sqlite":
            address = f"{ending.enter_context(TemporaryDirectory())}/history.db"
        else:
            server = PostgresqlServer()
            ending.callback(server.remove)
            server.start()
            server.sql("postgres", "ALTER SYSTEM SET autovacuum = off", "SELECT pg_reload_conf()")
            address = server.create_database("history")
        database = ending.enter_context(closing(open_database(address, limits=MAINTENANCE_LIMITS)))
        prepare(database)
        yield Measured(database, server)


def say(title: str, found: dict[str, Figures]) -> None:
    """Print the figures of each kind of database as a table, and then as JSON."""
    names = next(iter(found.values()))
    rows = [(name, *(f"{one[name]:,.1f}" for one in found.values())) for name in names]
    print_table(title, ("what", *found), rows)
    click.echo(json.dumps(found))
