"""How soon a launched exchange trades after losing its database, and when its history is back.

With `ARGS="--days 365"` as its size, it gives the reference exchange the dump of a made-up
past, and replaces the machine with the database and the web process. The times begin with
`apply --replace`, and everybody answers at once. Two users trade once a second during the load.
"""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import click

from quorumbook.client.history.database import MAINTENANCE_LIMITS, open_database
from quorumbook.cluster.operations.launch.upkeep.dump_archive import JOBS
from quorumbook.cluster.operations.launch.upkeep.dumps import dump_of, own_dumps
from quorumbook.cluster.operations.launch.upkeep.history_load import load_history
from tests.cluster.operations.launch.test_database_loss import Traders
from tests.cluster.services.web.test_crowd import Site
from tests.support.history.made_up_past import MadeUpPast
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.public_file import SERVER
from tests.support.reference.restoring import lose_server, replace_server


@click.command()
@click.option("--days", default=365, show_default=True)
@click.option("--past", default="", help="The address of a database that has such a past already.")
def main(*, days: int, past: str) -> None:
    """Lose the database, and restore it."""
    with TemporaryDirectory() as folder, reference_exchange(Path(folder)) as exchange:
        traders = Traders(Site(exchange))
        traders.trade()
        if not past:
            past = exchange.postgresql.create_database("past")
            MadeUpPast(days=days).write(past, click.echo)
        began, dumps = time.monotonic(), own_dumps(exchange.machines[SERVER])
        dumps.write(dump_of(past))
        size = (dumps.newest_bytes() or 0) / 1e9
        click.echo(f"a dump of {size:.2f} GB took {time.monotonic() - began:.0f} s")
        lose_server(exchange)
        _restore(exchange, traders)
        rows, size = _size(exchange.database)
        assert rows == _size(past)[0]
        click.echo(f"it has {rows:,} rows in {size:.1f} GB")


def _restore(exchange: ReferenceExchange, traders: Traders) -> None:
    began, taken = time.monotonic(), []
    replace_server(exchange)
    with ThreadPoolExecutor(1) as pool:  # As its unit does, the load starts with the programs.
        load = pool.submit(load_history, exchange.machines[SERVER], exchange.person(SERVER))
        traders.log_in()
        traders.trade()
        click.echo(f"users have logged in and traded after {time.monotonic() - began:.0f} s")
        while not load.done():
            sent = time.monotonic()
            traders.trade()
            taken.append(time.monotonic() - sent)
            time.sleep(1)
        assert load.result()
    click.echo(f"the history is loaded after {time.monotonic() - began:.0f} s, with {JOBS} jobs")
    if taken:
        click.echo(f"meanwhile, two orders took {median(taken):.3f} s, at most {max(taken):.3f} s")


def _size(address: str) -> tuple[int, float]:
    """Return the rows of a history, and the GB of its database."""
    with (
        closing(open_database(address, limits=MAINTENANCE_LIMITS)) as database,
        database.transaction(read_only=True) as one,
    ):
        tables = one.rows("SELECT tablename FROM pg_tables WHERE tablename ~ '^history_'")
        rows = sum(one.rows(f"SELECT COUNT(*) FROM ONLY {name}")[0][0] for (name,) in tables)  # noqa: S608
        return rows, one.rows("SELECT pg_database_size(current_database())")[0][0] / 1e9
