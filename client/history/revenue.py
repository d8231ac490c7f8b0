"""Fees, rebates, volume and active users, from sums that the recorder keeps for each day in UTC.

These tables have migrations of their own, so a program that does not know them can still read the
others. They stay when old events are removed.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import face_value
from quorumbook.client.history.totals import NEVER, totaled_events
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.protocol.messages import EXECUTIONS

TABLES: Final = ("history_market_days", "history_account_days", "history_summed")
DAY_NS: Final = 86_400 * 10**9
ALL: Final = -1
"""In place of a market: the sum of all."""
ALL_PARLAYS: Final = FIRST_PARLAY
"""In place of a market: all parlays, which would otherwise add a row with each bet."""
MARKET_SUMS: Final = ("fees", "rebates", "credited", "credited_other", "lots", "fills")
"""`credited` went to the fee account for fills, `credited_other` without one. Both sides of a fill
count in `lots` and `fills`."""
ACCOUNT_SUMS: Final = ("fills", "profit")
People = tuple[int, int]
"""Owners with a fill, without the market maker, and the maker's profit."""

_OWNER: Final = "COALESCE(NULLIF(a.owner, 0), d.account)"
_FROM_ACCOUNTS: Final = f"""
    COUNT(DISTINCT CASE WHEN d.fills > 0 AND {_OWNER} <> ? THEN {_OWNER} END),
    COALESCE(SUM(CASE WHEN {_OWNER} = ? THEN d.profit ELSE 0 END), 0)
    FROM history_account_days d LEFT JOIN history_accounts a ON a.account = d.account
    WHERE d.market = ? AND d.day_ns >= ? AND d.day_ns < ?"""
"""Reads a row for each account and day. It is for a history without current totals."""
_SAME_DAY: Final = "a.market = d.market AND a.day_ns = d.day_ns"
_PERIOD: Final = "FROM history_user_days WHERE market = ? AND day_ns >= ? AND day_ns < ?"


class Figures(NamedTuple):
    """What has happened in a day or a market. Money is in micro-USDC."""

    fees: int = 0
    """Paid for fills, conversions and withdrawals."""
    rebates: int = 0
    net: int = 0
    """Fees less rebates: what the exchange keeps."""
    maker: int = 0
    """Realized profit of the market maker, after its fees and rebates."""
    lots: int = 0
    """Traded lots. Each fill counts once."""
    trades: int = 0
    users: int = 0
    """Owners with a fill, without the market maker."""

    @property
    def volume(self) -> int:
        """The face value of the traded lots."""
        return face_value(self.lots)


class Revenue(NamedTuple):
    """The figures of a period."""

    total: Figures
    days: list[tuple[int, Figures]]
    """The beginning of each day with activity, the newest first."""
    markets: list[tuple[int, str, str, Figures]]
    """Number, name, name of the event, and figures; the highest `net` first, then by volume."""
    credited: int
    """What the fee account has received in the period."""
    maker_account: int
    """0 if there is no market maker."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    options = " WITHOUT ROWID" if transaction.kind == "sqlite" else ""
    for table, key, sums in (
        ("history_market_days", ("day_ns", "market"), MARKET_SUMS),
        ("history_account_days", ("market", "day_ns", "account"), ACCOUNT_SUMS),
    ):
        columns = ", ".join(f"{name} BIGINT NOT NULL" for name in (*key, *sums))
        transaction.execute(
            f"CREATE TABLE {table} ({columns}, PRIMARY KEY ({', '.join(key)})){options}"
        )
    transaction.execute(
        "CREATE INDEX history_market_days_market ON history_market_days (market, day_ns)"
    )
    # The number of private events that the sums include, and the time of the last one.
    transaction.execute(
        "CREATE TABLE history_summed "
        "(id BIGINT PRIMARY KEY, events BIGINT NOT NULL, stamp_ns BIGINT NOT NULL)"
    )


def is_summed(transaction: Transaction) -> bool:
    """Return whether the sums include all recorded events. An older recorder keeps none."""
    if not transaction.has_table("history_summed"):
        return False
    ((recorded, summed),) = transaction.rows(
        "SELECT (SELECT events FROM history_streams WHERE feed = ?), "
        "(SELECT events FROM history_summed)",
        (EXECUTIONS,),
    )
    return bool((recorded or 0) == (summed or 0))


def read_revenue(
    transaction: Transaction, since_ns: int, until_ns: int, maker: bytes, limit: int
) -> Revenue:
    """Return the answer of `History.revenue`."""
    require_sums(transaction)
    period = since_ns - since_ns % DAY_NS, until_ns
    account = read_owner_at(transaction, maker)
    sums = [one for one in _days(transaction) if period[0] <= one[0] < until_ns]
    users = ActiveUsers(transaction, account, period, [one[0] for one in sums])
    people = users.by_day(ALL)
    days = [(one[0], _figures(*one[1:5], *people.get(one[0], (0, 0)))) for one in sums]
    totals = [sum(one[place] for one in sums) for place in range(1, 6)]
    total = _figures(*totals[:4], *users.in_period(ALL))
    markets = _markets(transaction, users, period, limit)
    return Revenue(total, days[::-1], markets, totals[4], account)


def read_owner_at(transaction: Transaction, address: bytes) -> int:
    """Return the main account of a wallet; 0 if it has none, or if the address is empty."""
    query = "SELECT account FROM history_accounts WHERE address = ? AND owner = 0"
    rows = transaction.rows(query, (address,)) if address else []
    return int(min((row[0] for row in rows), default=0))


def read_new_users(
    transaction: Transaction, maker: int, since_ns: int, until_ns: int
) -> dict[int, int]:
    """Return how many owners had their first fill on each day, without the maker's account."""
    if totaled_events(transaction) is None:
        raise DatabaseError(
            "the history has no counts of users yet: start a recorder of this version"
        )
    query = f"SELECT day_ns, users {_PERIOD} AND previous_ns = {NEVER}"
    new_users: dict[int, int] = dict(transaction.rows(query, (ALL, since_ns, until_ns)))
    days = [day[0] for day in _days(transaction) if day[0] < until_ns]
    of_maker = ActiveUsers(transaction, maker, (0, until_ns), days).maker_days(ALL)
    first_ns = min((day_ns for day_ns, (fills, _) in of_maker.items() if fills), default=NEVER)
    if first_ns in new_users:
        new_users[first_ns] -= 1
    return new_users


def read_net_fees(transaction: Transaction) -> int:
    """Return what the exchange has kept of all fees. It reads one row for each day."""
    require_sums(transaction)
    return sum(fees - rebates for _, fees, rebates, *_ in _days(transaction))


def require_sums(transaction: Transaction) -> None:
    """Raise DatabaseError unless a recorder has brought the sums of days up to date."""
    if not is_summed(transaction):
        raise DatabaseError("the history has no sums by day yet: start a recorder of this version")


def _days(transaction: Transaction) -> list[list[int]]:
    """Return day, fees, rebates, lots, fills and what was credited, for all days.

    The first fee account also receives what the treasury has kept. The fees of fills in that sum
    count on their own days, and the rest was paid for conversions and withdrawals.
    """
    days, kept = [], 0
    for day, fees, rebates, credited, other, lots, fills in transaction.rows(
        f"SELECT day_ns, {', '.join(MARKET_SUMS)} FROM history_market_days "  # noqa: S608
        "WHERE market = ? ORDER BY day_ns",
        (ALL,),
    ):
        kept += fees - rebates - credited
        counted = min(kept, other)
        kept -= counted
        days.append([day, fees + other - counted, rebates, lots, fills, credited + other])
    return days


def _markets(
    transaction: Transaction, users: ActiveUsers, period: tuple[int, int], limit: int
) -> list[tuple[int, str, str, Figures]]:
    rows = transaction.rows(
        "SELECT top.market, m.name, e.name, fees, rebates, lots, fills FROM ("
        "SELECT market, SUM(fees) AS fees, SUM(rebates) AS rebates, SUM(lots) AS lots, "
        "SUM(fills) AS fills FROM history_market_days WHERE day_ns >= ? AND day_ns < ? "
        "AND market + 0 > 0 GROUP BY market + 0, market "  # Not by the index of markets.
        "ORDER BY SUM(fees) - SUM(rebates) DESC, SUM(lots) DESC, market LIMIT ?) AS top "
        "LEFT JOIN history_markets m ON m.market = top.market "
        "LEFT JOIN history_events e ON e.event = m.event "
        "ORDER BY fees - rebates DESC, lots DESC, top.market",
        (*period, limit),
    )
    people = users.of_markets([row[0] for row in rows])
    return [
        (
            *(market, name or "parlays" * (market == ALL_PARLAYS), event or ""),
            _figures(*map(int, sums), *people[market]),
        )
        for market, name, event, *sums in rows
    ]


def _figures(*sums: int) -> Figures:
    fees, rebates, lots, fills, users, maker = sums
    return Figures(fees, rebates, fees - rebates, maker, lots // 2, fills // 2, users)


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
        days = self.maker_days(market).values()
        return owners - any(fills for fills, _ in days), sum(profit for _, profit in days)

    def of_markets(self, markets: Sequence[int]) -> dict[int, People]:
        """Return `in_period` of many markets. An export of all must not cost queries for each."""
        if not self._has_totals:
            return {market: self.in_period(market) for market in markets}
        rows, period = self._transaction.rows, self._period
        owners: Counter[int] = Counter()
        profits: Counter[int] = Counter()
        with_maker: set[int] = set()
        for places, some in in_lists(sorted(markets)):
            for market, users in rows(
                f"SELECT market, SUM(users) FROM history_user_days WHERE market IN ({places}) "  # noqa: S608 - only placeholders
                "AND day_ns >= ? AND day_ns < ? AND previous_ns < ? GROUP BY market",
                (*some, *period, period[0]),
            ):
                owners[market] = int(users)
            # By the markets' own days: with a range, the database would read all accounts' rows.
            for account in self._maker_accounts:
                own = f"FROM history_account_days a WHERE {_SAME_DAY} AND a.account = ?"
                for market, fills, profit in rows(
                    f"SELECT market, (SELECT fills {own}), (SELECT profit {own}) "  # noqa: S608 - only placeholders
                    f"FROM history_market_days d WHERE market IN ({places}) "
                    "AND day_ns >= ? AND day_ns < ?",
                    (account, account, *some, *period),
                ):
                    profits[market] += profit or 0
                    with_maker.update([market] if fills else ())
        return {
            market: (owners[market] - (market in with_maker), profits[market]) for market in markets
        }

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
        for day, (fills, profit) in self.maker_days(market).items():
            found[day] = found.get(day, (0, 0))[0] - bool(fills), profit
        return found

    def maker_days(self, market: int) -> dict[int, tuple[int, int]]:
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
