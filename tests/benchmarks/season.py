"""How long another writer waits while a season begins, and all members' totals are saved."""

import argparse
import secrets
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from threading import Event

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, open_database
from quorumbook.client.history.source import update_source
from quorumbook.cluster.runtime.catalogue.play_tables import change_settings
from quorumbook.cluster.runtime.catalogue.season_totals import PAUSE_SECONDS, save_next_page
from quorumbook.cluster.runtime.catalogue.seasons import begin_season
from quorumbook.cluster.runtime.catalogue.store import LIMITS
from quorumbook.cluster.services.web.play import admit
from tests.support.history.many_members import fill
from tests.support.history.postgresql_server import PostgresqlServer


def keep_writing(database: Database, ending: Event) -> list[float]:
    """Take the locks of a new member and of the recorder, and return how long each write took."""
    seconds = []
    while not ending.wait(0.02):
        began = time.perf_counter()
        with database.transaction() as transaction:
            admit(transaction, secrets.token_bytes(20), "")
            transaction.lock("history")
            update_source(transaction, confirmed_ns=time.time_ns())
        seconds.append(time.perf_counter() - began)
    return sorted(seconds)


def measure(database: Database, members: int) -> None:
    """Fill a new database, begin a season as a web process does, and print the times."""
    fill(database, members)
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        change_settings(transaction, invitation_only=False)
    ending = Event()
    with ThreadPoolExecutor(1) as pool:
        writer, began = pool.submit(keep_writing, database, ending), time.perf_counter()
        try:
            with database.transaction() as transaction:
                begin_season(transaction, "Spring")
            print(f"the season began in {time.perf_counter() - began:.2f} s", flush=True)
            while save_next_page(database):
                time.sleep(PAUSE_SECONDS)
        finally:
            ending.set()
    print(f"the totals of {members:,} members were saved in {time.perf_counter() - began:.0f} s")
    writes = writer.result()
    median = writes[len(writes) // 2]
    print(f"{len(writes):,} other writes: median {median:.3f} s, longest {writes[-1]:.3f} s")
    with database.transaction(read_only=True, limits=MAINTENANCE_LIMITS) as transaction:
        query = "SELECT COUNT(*) FROM web_play_results WHERE profit = 7 AND volume = 499993"
        assert transaction.row(query) == (members,)


def main() -> None:
    """Measure one kind of database."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgresql"])
    parser.add_argument("--members", type=int, default=1_000_000)
    options = parser.parse_args()
    with ExitStack() as ending:
        if options.database == "sqlite":
            address = f"{ending.enter_context(tempfile.TemporaryDirectory())}/history.db"
        else:
            server = PostgresqlServer()
            ending.callback(server.remove)
            server.start()
            address = server.create_database("history")
        with closing(open_database(address, limits=LIMITS)) as database:
            measure(database, options.members)


if __name__ == "__main__":
    main()
