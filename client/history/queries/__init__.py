"""Questions about the past: fills, orders, candles, positions, profit, books."""

import time
from pathlib import Path
from typing import Final, Self

from quorumbook.client.history.database import Database, WaitLimits, open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.history.moments import FOREVER_NS as FOREVER_NS
from quorumbook.client.history.moments import Moment as Moment
from quorumbook.client.history.moments import read_recorded_index
from quorumbook.client.history.queries import lists
from quorumbook.client.history.queries.accounts import AccountQueries
from quorumbook.client.history.queries.activity import ActivityQueries
from quorumbook.client.history.queries.markets import MarketQueries
from quorumbook.client.history.record_lists import LIMIT_MOST as LIMIT_MOST
from quorumbook.client.history.revenue import Revenue, read_revenue
from quorumbook.client.history.schema import check_recorded
from quorumbook.client.history.source import HistoryBehindError, Source, read_source
from quorumbook.client.local_cluster import folder_of

ORDERS_SEARCHED: Final = lists.ORDERS_SEARCHED
_LOOK_SECONDS: Final = 0.05
QUERY_LIMITS: Final = WaitLimits(statement=600.0)
"""A ranking or an export may read a whole table."""


class History(ActivityQueries, MarketQueries, AccountQueries):
    """Reads a history. Its methods block, and several threads can use it at once.

    Prices are in units of 0.0001 USDC, sizes in lots of 0.01 share, money in micro-USDC, and times
    in nanoseconds since 1970. Periods include `since_ns` and end before `until_ns`. Whoever can
    read the database can read all accounts. Queries raise HistoryMismatchError if the cluster has
    lost events that are recorded. They return only what is recorded, so call `await_index` before
    you rely on the absence of an order or a fill.

    A page can be short or even empty, so go on while it has a cursor: it looks at 5,000 rows for
    those of a kind or a state, and ends early if a server with moved months does not answer.
    """

    def __init__(self, database: Database) -> None:
        """Read from a database. Raises DatabaseError if it has no history."""
        check_recorded(database)
        self._database = database

    @classmethod
    def open(cls, address: str | Path) -> Self:
        """Open the history in a SQLite file or at `postgresql://...`."""
        database = open_database(address, create=False, limits=QUERY_LIMITS)
        try:
            return cls(database)
        except BaseException:
            database.close()
            raise

    @classmethod
    def local(cls, data: Path | str | None = None) -> Self:
        """Open the history of a cluster on this machine, by default that in `.quorumbook`."""
        return cls.open(history_address(folder_of(data)))

    def close(self) -> None:
        """Close the connections to the database."""
        self._database.close()

    def __enter__(self) -> Self:
        """Return the open history."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close."""
        self.close()

    @property
    def name(self) -> str:
        """Where the history is, without a password."""
        return self._database.name

    def source(self) -> Source:
        """Return which cluster the history belongs to, and whether it may be read."""
        with self._database.transaction(read_only=True) as transaction:
            return read_source(transaction)

    def recorded_index(self) -> int:
        """Return the log index up to which everything is recorded."""
        with self._reading() as transaction:
            return read_recorded_index(transaction)

    def await_index(self, log_index: int, seconds: float = 5.0) -> None:
        """Wait until everything up to a log index is recorded. Raises HistoryBehindError.

        Take the index from a reply, or from `queries.status(linearizable=True)`.
        """
        end = time.monotonic() + seconds
        while (recorded := self.recorded_index()) < log_index:
            if time.monotonic() >= end:
                raise HistoryBehindError(
                    f"the history is behind: it has {recorded:,} of {log_index:,} log entries"
                )
            time.sleep(_LOOK_SECONDS)

    def revenue(
        self,
        since_ns: int = 0,
        until_ns: int = (1 << 63) - 1,
        *,
        maker: bytes = b"",
        limit: int = 20,
    ) -> Revenue:
        """Return the figures of each day in UTC that the period touches, and of `limit` markets.

        `maker` is the address of the market maker's wallet.
        """
        with self._reading() as transaction:
            return read_revenue(transaction, since_ns, until_ns, maker, limit)
