"""Queries about accounts: cash, positions and profit."""

from collections.abc import Callable, Sequence
from contextlib import suppress

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import (
    DatabaseUnavailableError,
)
from quorumbook.client.history.moments import (
    FOREVER_NS,
    read_moment,
)
from quorumbook.client.history.moved_months import (
    BRIEFLY,
)
from quorumbook.client.history.past_prices import NOW
from quorumbook.client.history.positions import read_costs, read_positions
from quorumbook.client.history.profits import (
    read_daily_profits,
    read_leaders,
    read_local_profits,
    read_profits,
    read_standings,
)
from quorumbook.client.history.queries.reading import Reader
from quorumbook.client.history.records import (
    Disposal,
    PastBalance,
    PastPosition,
    PositionCost,
    Standing,
)
from quorumbook.client.history.statements import read_balance, read_disposals
from quorumbook.client.history.totals import ChangedStandings, TotalsMark, read_changed_standings


class AccountQueries(Reader):
    """A past moment is after a log entry, or at a time."""

    def balance(self, account: int, *, log_index: int = 0, at_ns: int = 0) -> PastBalance:
        """Return an account's cash."""
        with self._reading() as transaction:
            moment = read_moment(transaction, log_index, at_ns)
            return read_balance(transaction, account, moment)

    def positions(
        self,
        account: int,
        *,
        market: int = 0,
        log_index: int = 0,
        at_ns: int = 0,
        with_closed: bool = True,
    ) -> list[PastPosition]:
        """Return an account's positions with their profit, by default also the closed ones."""
        with self._reading() as transaction:
            moment = read_moment(transaction, log_index, at_ns) if log_index or at_ns else NOW
            return read_positions(transaction, account, market, moment, with_closed=with_closed)

    def costs(self, account: int, markets: Sequence[int]) -> list[PositionCost]:
        """Return an account's newest positions in some markets, without prices.

        It reads one row for each of `markets`, however many others the account has traded in.
        """
        with self._reading() as transaction:
            return read_costs(transaction, account, markets)

    def disposals(
        self,
        account: int,
        *,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        on_page: Callable[[int], object] | None = None,
    ) -> list[Disposal]:
        """Return what an account has disposed of in a period, first in, first out.

        The period is for the sales; purchases can be older. So this reads the whole statement in
        pages, and calls `on_page` with the time that each has reached.
        """
        with self._reading() as transaction:
            return read_disposals(transaction, account, since_ns, until_ns, on_page)

    def leaders(self, *, by: str = "profit", market: int = 0, limit: int = 100) -> list[Standing]:
        """Return the accounts with the highest realized `profit`, `volume` or `fees`."""
        if by not in Standing._fields[1:]:
            raise ArgumentError("by", by, f"one of {', '.join(Standing._fields[1:])}")
        with self._reading() as transaction:
            return read_leaders(transaction, by, market, limit)

    def standings(self, accounts: Sequence[int]) -> list[Standing]:
        """Return the realized profit, volume and fees of those accounts that have traded."""
        with self._reading() as transaction:
            return read_standings(transaction, accounts)

    def changed_standings(self, since: TotalsMark | None) -> ChangedStandings:
        """Return the results of the accounts that have changed since the `mark` of an answer."""
        with self._reading() as transaction:
            return read_changed_standings(transaction, since)

    def profits(self, account: int, *, since_ns: int = 0) -> list[tuple[int, int]]:
        """Return times with the account's realized profit up to then, the oldest first.

        The first is where the period or the account begins. There are at most about 200. With over
        4,000 entries in the period, the others are the ends of days in UTC. While the server of a
        moved month is down, a period that needs it begins at the midnight before.
        """
        with self._reading() as transaction:
            course = read_local_profits(transaction, account, since_ns)
        if course is not None:
            return course
        with suppress(DatabaseUnavailableError), self._reading(BRIEFLY) as transaction:
            return read_profits(transaction, account, since_ns)
        with self._reading() as transaction:
            return read_daily_profits(transaction, account, since_ns)
