"""The number of users with a fill, and the market maker's profit, for the revenue report."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.totals import totaled_events

People = tuple[int, int]
"""Owners with a fill, without the market maker, and the maker's profit."""

_OWNER: Final = "COALESCE(NULLIF(a.owner, 0), d.account)"
_FROM_ACCOUNTS: Final = f"""
    COUNT(DISTINCT CASE WHEN d.fills > 0 AND {_OWNER} <> ? THEN {_OWNER} END),
    COALESCE(SUM(CASE WHEN {_OWNER} = ? THEN d.profit ELSE 0 END), 0)
    FROM history_account_days d LEFT JOIN history_accounts a ON a.account = d.account
    WHERE d.market = ? AND d.day_ns >= ? AND d.day_ns < ?"""
"""Reads a row for each account and day. It is for a history without current totals."""
_PERIOD: Final = "FROM history_user_days WHERE market = ? AND day_ns >= ? AND day_ns < ?"


class ActiveUsers:
    """Answers for one period."""

    def __init__(
        self, transaction: Transaction, maker: int, period: tuple[int, int], days: Sequence[int]
    ) -> None:
        """Take the maker's account or 0, and the days of the period that have any activity."""
        self._transaction = transaction
        self._maker = maker
        self._period = period
        self._days = days
        self._has_totals = totaled_events(transaction) is not None
        self._maker_accounts: list[int] = []
        if maker and self._has_totals:
            query = "SELECT account FROM history_accounts WHERE owner > 0 AND owner = ?"
            self._maker_accounts = [maker, *(row[0] for row in transaction.rows(query, (maker,)))]

    def in_period(self, market: int) -> People:
        """Return the figures of a market. Each owner counts once."""
        if not self._has_totals:
            ((users, profit),) = self._transaction.rows(
                f"SELECT {_FROM_ACCOUNTS}", (self._maker, self._maker, market, *self._period)
            )
            return users, profit
        ((owners,),) = self._transaction.rows(
            f"SELECT COALESCE(SUM(users), 0) {_PERIOD} AND previous_ns < ?",
            (market, *self._period, self._period[0]),
        )
        days = self._maker_days(market).values()
        return owners - any(fills for fills, _ in days), sum(profit for _, profit in days)

    def by_day(self, market: int) -> dict[int, People]:
        """Return the figures of a market for each day. Days without any may be missing."""
        if not self._has_totals:
            rows = self._transaction.rows(
                f"SELECT day_ns, {_FROM_ACCOUNTS} GROUP BY day_ns",
                (self._maker, self._maker, market, *self._period),
            )
            return {day: (users, profit) for day, users, profit in rows}
        rows = self._transaction.rows(
            f"SELECT day_ns, SUM(users) {_PERIOD} GROUP BY day_ns", (market, *self._period)
        )
        found = {day: (owners, 0) for day, owners in rows}
        for day, (fills, profit) in self._maker_days(market).items():
            found[day] = found.get(day, (0, 0))[0] - bool(fills), profit
        return found

    def _maker_days(self, market: int) -> dict[int, tuple[int, int]]:
        """Return the fills and the profit of the maker's accounts for each day."""
        found: dict[int, tuple[int, int]] = {}
        for account_places, accounts in in_lists(self._maker_accounts):
            # With a range of days, the database would read the rows of all accounts.
            for day_places, days in in_lists(self._days):
                for day, fills, profit in self._transaction.rows(
                    "SELECT day_ns, fills, profit FROM history_account_days WHERE market = ? "  # noqa: S608 - only placeholders
                    f"AND day_ns IN ({day_places}) AND account IN ({account_places})",
                    (market, *days, *accounts),
                ):
                    before = found.get(day, (0, 0))
                    found[day] = before[0] + fills, before[1] + profit
        return found
