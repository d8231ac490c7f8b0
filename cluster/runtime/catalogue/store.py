"""The tables of the web processes, in the database that the history is in, too."""

import asyncio
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from quorumbook.client.history.database import (
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Transaction,
    WaitLimits,
)
from quorumbook.client.history.driver import read_versions
from quorumbook.cluster.runtime.catalogue import (
    change_log,
    gas_days,
    heartbeats,
    key_uses,
    key_wallets,
    live_prices,
    live_scores,
    member_tables,
    moderation_tables,
    name_skeletons,
    parlay_legs,
    public_accounts,
    recent_prices,
    reward_tables,
    season_boundaries,
)

SCHEMA: Final = "web"
LIMITS: Final = WaitLimits(connect=3.0, lock=5.0, statement=5.0, idle=10.0)
WAIT_SECONDS: Final = 8.0
"""The longest wait of a request for these tables, with its wait for a thread."""
_THREADS: Final = 4
_OTHER_SCHEMAS: Final = (
    change_log,
    live_prices,
    live_scores,
    heartbeats,
    key_uses,
    public_accounts,
    reward_tables,
    key_wallets,
    moderation_tables,
    member_tables,
    name_skeletons,
    recent_prices,
    season_boundaries,
    parlay_legs,
    gas_days,
)
"""Modules with tables and migrations of their own, which an older program does not look at."""


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_logins (name TEXT PRIMARY KEY, address BYTEA NOT NULL, "
        "expires_at BIGINT NOT NULL)"
    )
    transaction.execute(
        "CREATE TABLE web_keys (id TEXT PRIMARY KEY, account BIGINT NOT NULL, label TEXT NOT NULL, "
        "access BIGINT NOT NULL, networks TEXT NOT NULL, created_at BIGINT NOT NULL, "
        "expires_at BIGINT NOT NULL, revoked_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_keys_of_accounts ON web_keys (account)")
    transaction.execute(
        "CREATE TABLE web_catalogue (kind TEXT NOT NULL, number BIGINT NOT NULL, "
        "slug TEXT NOT NULL, category TEXT NOT NULL, description TEXT NOT NULL, "
        "rules TEXT NOT NULL, source TEXT NOT NULL, source_url TEXT NOT NULL, "
        "picture TEXT NOT NULL, changed_at BIGINT NOT NULL, PRIMARY KEY (kind, number))"
    )
    transaction.execute(
        "CREATE TABLE web_pictures (name TEXT PRIMARY KEY, kind TEXT NOT NULL, "
        "content BYTEA NOT NULL)"
    )


def _add_access(transaction: Transaction) -> None:
    transaction.execute("ALTER TABLE web_logins ADD COLUMN access BIGINT NOT NULL DEFAULT 2")


def _add_identities(transaction: Transaction) -> None:
    """Say whom a row is about: after a restore, the cluster gives its numbers to others."""
    for table, column in (
        ("web_keys", "owner TEXT NOT NULL DEFAULT ''"),
        ("web_catalogue", "subject TEXT NOT NULL DEFAULT ''"),
        ("web_logins", "cluster TEXT NOT NULL DEFAULT ''"),
        ("web_logins", "ended_at BIGINT NOT NULL DEFAULT 0"),
    ):
        transaction.execute(f"ALTER TABLE {table} ADD COLUMN {column}")
    transaction.execute("UPDATE web_logins SET ended_at = ? WHERE expires_at = 0", (now_ms(),))


def _add_requests(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_requests (name TEXT PRIMARY KEY, content TEXT NOT NULL, "
        "expires_at BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX web_requests_by_end ON web_requests (expires_at)")


def _add_titles(transaction: Transaction) -> None:
    for column in (
        *("title", "changes", "evidence", "game_start"),
        *("series", "period_start", "period_end", "price_to_beat"),
    ):
        transaction.execute(
            f"ALTER TABLE web_catalogue ADD COLUMN {column} TEXT NOT NULL DEFAULT ''"
        )
    for columns in ("changed_at", "slug", "subject", "series, number"):
        name = columns.partition(",")[0]
        transaction.execute(f"CREATE INDEX web_catalogue_by_{name} ON web_catalogue ({columns})")


def _add_refusals(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_refusals (approval TEXT NOT NULL, place BIGINT NOT NULL, "
        "at BIGINT NOT NULL, api_key TEXT NOT NULL, action TEXT NOT NULL, code TEXT NOT NULL, "
        "message TEXT NOT NULL, PRIMARY KEY (approval, place))"
    )
    transaction.execute("CREATE INDEX web_refusals_by_time ON web_refusals (at)")


def _add_leaderboard(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_leaderboard (address BYTEA PRIMARY KEY, name TEXT NOT NULL, "
        "name_key TEXT NOT NULL UNIQUE)"
    )


def _add_acceptances(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE web_acceptances (address BYTEA NOT NULL, version TEXT NOT NULL, "
        "accepted_at BIGINT NOT NULL, text_sha256 TEXT NOT NULL, api_key TEXT NOT NULL, "
        "peer TEXT NOT NULL, country TEXT NOT NULL, PRIMARY KEY (address, version))"
    )
    transaction.execute(
        "CREATE INDEX web_acceptances_by_time ON web_acceptances (version, accepted_at)"
    )


def _add_resolver_rules(transaction: Transaction) -> None:
    transaction.execute(
        "ALTER TABLE web_catalogue ADD COLUMN resolver_rule TEXT NOT NULL DEFAULT ''"
    )


MIGRATIONS: Final = [
    _create,
    _add_access,
    _add_identities,
    _add_requests,
    _add_titles,
    _add_refusals,
    _add_leaderboard,
    _add_acceptances,
    _add_resolver_rules,
]


def now_ms() -> int:
    """Return the time in the unit of keys and logins."""
    return time.time_ns() // 1_000_000


class Store:
    """Runs transactions in threads of its own, each with a time limit."""

    def __init__(self, database: Database) -> None:
        """Use a database; `migrate` it first."""
        self.database: Final = database
        self.failure = ""
        """Why the last regular check of the database failed. Until one succeeds, nobody waits."""
        self._had_tables = False
        self._threads = ThreadPoolExecutor(_THREADS, "store")

    def migrate(self) -> None:
        """Make the tables, or bring them up to date. Raises DatabaseError."""
        with self.database.transaction(read_only=True) as transaction:
            names = [one.SCHEMA for one in _OTHER_SCHEMAS]
            version, *versions = read_versions(transaction, SCHEMA, *names)
        if self._had_tables and not version:
            # A dump is being restored, which would fail on tables that we create meanwhile.
            raise DatabaseUnavailableError(
                f"{self.database.name} has lost its tables: restore it, or restart this process"
            )
        if version != len(MIGRATIONS):
            self.database.migrate(SCHEMA, MIGRATIONS)
        self._had_tables = True
        for one, found in zip(_OTHER_SCHEMAS, versions, strict=True):
            if found != len(one.MIGRATIONS):
                self.database.migrate(one.SCHEMA, one.MIGRATIONS)

    async def read[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` reads. Raises DatabaseError."""
        return await self._in_thread(work, read_only=True)

    async def write[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` returns once its changes are durable. Raises DatabaseError."""
        return await self._in_thread(work, read_only=False)

    def check(self) -> None:
        """Raise DatabaseError if the database is known to fail."""
        if self.failure:
            raise DatabaseUnavailableError(self.failure)

    def close(self) -> None:
        """Drop the work that waits, and close the connections."""
        self._threads.shutdown(wait=False, cancel_futures=True)
        self.database.close()

    async def _in_thread[Found](
        self, work: Callable[[Transaction], Found], *, read_only: bool
    ) -> Found:
        def run() -> Found:
            with self.database.transaction(read_only=read_only) as transaction:
                return work(transaction)

        self.check()
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                return await asyncio.wrap_future(self._threads.submit(run))
        except TimeoutError as error:
            raise too_slow(self.database, WAIT_SECONDS) from error


def too_slow(database: Database, seconds: float) -> DatabaseError:
    """Return the error for a wait that has reached its limit."""
    return DatabaseUnavailableError(f"{database.name} did not answer within {seconds:g} s")
