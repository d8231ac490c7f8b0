"""What support and finance ask: money in and out by day, who trades with whom, and whose order.

The recorder keeps these tables. They have migrations of their own, so an older program can still
use the others. They stay when old events are removed.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.records import face_value
from quorumbook.node.protocol.messages import EXECUTIONS

EVERYBODY: Final = -1
"""In place of a counterparty: the sum of all."""
ORDERS_A_BLOCK: Final = 256
FLAGGED_LOTS_LEAST: Final = 100_000
"""Two owners are flagged only from 1,000 shares on: the first bets of newcomers prove nothing."""
FLAGGED_READ_MAX: Final = 2_000
"""So many flagged pairs count, those that have traded last."""
_COLUMNS: Final = {
    "history_cash_days": (("day_ns",), ("deposits", "withdrawals")),
    # A row only if earlier events were removed before these sums began.
    "history_cash_start": (("day_ns",), ()),
    # Each pair of owners is here twice. `stamp_ns` is the time of their last trade.
    "history_counterparties": (("owner", "peer"), ("lots", "trades", "stamp_ns")),
    # In these two, `owner` is the lower number of the pair.
    "history_pair_markets": (("owner", "peer", "market"), ("lots",)),
    # The pairs that were flagged after one of their trades. Trades with others can end that, so
    # a reader checks each of them again.
    "history_flagged": (("owner", "peer"), ("stamp_ns",)),
    # The accounts with an order among each ORDERS_A_BLOCK IDs. An index of IDs would cost every
    # order a write, and here a market maker needs one row for hundreds.
    "history_order_blocks": (("block", "account"), ()),
    # The last private event that these tables include, and how often the history was rewound.
    "history_activity": (("id",), ("events", "stamp_ns", "log_index", "rewinds")),
}
TABLES: Final = tuple(_COLUMNS)
_OF_PAIR: Final = "FROM history_counterparties WHERE owner = v.column1 AND peer = v.column2"
_TOTAL: Final = f"SELECT lots FROM history_counterparties WHERE peer = {EVERYBODY} AND owner ="  # noqa: S608


class Pair(NamedTuple):
    """What two owners have traded with each other. Their subaccounts and agents count as them."""

    owner: int
    peer: int
    lots: int
    trades: int
    stamp_ns: int
    """Of their last trade."""
    owner_lots: int
    """What the owner has traded with anybody."""
    peer_lots: int

    @property
    def volume(self) -> int:
        """The face value of their trades, in micro-USDC."""
        return face_value(self.lots)

    @property
    def percentages(self) -> tuple[int, int]:
        """Their trades as a part of the owner's volume, and of the peer's, rounded down."""
        return 100 * self.lots // self.owner_lots, 100 * self.lots // self.peer_lots

    @property
    def is_flagged(self) -> bool:
        """Whether most of the volume of each is with the other, as in wash trading."""
        is_most = 2 * self.lots > max(self.owner_lots, self.peer_lots)
        return is_most and self.lots >= FLAGGED_LOTS_LEAST


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    options = " WITHOUT ROWID" if transaction.kind == "sqlite" else ""
    for table, (key, values) in _COLUMNS.items():
        columns = ", ".join(f"{name} BIGINT NOT NULL" for name in (*key, *values))
        transaction.execute(
            f"CREATE TABLE {table} ({columns}, PRIMARY KEY ({', '.join(key)})){options}"
        )
    for index in (
        "history_counterparties_lots ON history_counterparties (owner, lots)",
        "history_flagged_time ON history_flagged (stamp_ns)",
    ):
        transaction.execute(f"CREATE INDEX {index}")


def has_activity(transaction: Transaction) -> bool:
    """Return whether this user can read these tables, and they include all recorded events."""
    if not transaction.may_read("history_activity"):
        return False
    ((events, stamp_ns, *included),) = transaction.rows(
        "SELECT COALESCE(MAX(events), 0), COALESCE(MAX(stamp_ns), 0), "
        "(SELECT events FROM history_activity), (SELECT stamp_ns FROM history_activity) "
        "FROM history_streams WHERE feed = ?",
        (EXECUTIONS,),
    )
    return [events, stamp_ns] == [number or 0 for number in included]


def require_activity(transaction: Transaction) -> None:
    """Raise DatabaseError unless `has_activity`."""
    if not has_activity(transaction):
        raise DatabaseError(
            "the history has no sums of deposits, counterparties and orders that this login can "
            "read: start a recorder of this version, and grant SELECT on all history_ tables"
        )


def read_cash_days(
    transaction: Transaction, since_ns: int, until_ns: int
) -> dict[int, tuple[int, int]]:
    """Return the deposits and the withdrawals of each day that begins in a period."""
    require_activity(transaction)
    rows = transaction.rows(
        "SELECT day_ns, deposits, withdrawals FROM history_cash_days "
        "WHERE day_ns >= ? AND day_ns < ?",
        (since_ns, until_ns),
    )
    return {day_ns: (deposits, withdrawals) for day_ns, deposits, withdrawals in rows}


def read_cash_start(transaction: Transaction) -> int:
    """Return the first day whose deposits and withdrawals are known; 0 if all are."""
    return int((transaction.row("SELECT day_ns FROM history_cash_start") or (0,))[0])


def read_pairs(transaction: Transaction, pairs: Sequence[tuple[int, int]]) -> list[Pair]:
    """Return the figures of pairs of owners who have traded with each other, in the same order."""
    # Not a join: with old statistics, PostgreSQL could read the whole table for that.
    columns = ", ".join(f"(SELECT {name} {_OF_PAIR})" for name in ("lots", "trades", "stamp_ns"))
    selected = f"v.column1, v.column2, {columns}, ({_TOTAL} v.column1), ({_TOTAL} v.column2)"
    found = {row[:2]: Pair(*row) for row in transaction.rows_for_each(selected, pairs)}
    return [found[pair] for pair in pairs]


def read_counterparties(transaction: Transaction, owner: int, limit: int) -> list[Pair]:
    """Return those with whom an owner has traded the most, the largest first."""
    require_activity(transaction)
    transaction.use_indexes()
    rows = transaction.rows(
        "SELECT owner, peer FROM history_counterparties WHERE owner = ? AND peer + 0 > 0 "
        "ORDER BY lots DESC LIMIT ?",
        (owner, limit),
    )
    return read_pairs(transaction, rows)


def read_flagged(transaction: Transaction, maker: int) -> list[Pair]:
    """Return the flagged pairs, the one that has traded last first.

    Those with the account `maker` are left out: the maker's largest customer is no wash trader.
    """
    require_activity(transaction)
    transaction.use_indexes()
    rows = transaction.rows(
        "SELECT owner, peer FROM history_flagged ORDER BY stamp_ns DESC LIMIT ?",
        (FLAGGED_READ_MAX,),
    )
    pairs = read_pairs(transaction, [row for row in rows if maker not in row])
    return [pair for pair in pairs if pair.is_flagged]


def read_flagged_lots(transaction: Transaction, maker: int, first_market: int) -> dict[int, int]:
    """Return the lots that flagged pairs have traded with each other, from a market's number on."""
    lots: dict[int, int] = {}
    for pair in read_flagged(transaction, maker):
        for market, traded in transaction.rows(
            "SELECT market, lots FROM history_pair_markets "
            "WHERE owner = ? AND peer = ? AND market >= ?",
            (pair.owner, pair.peer, first_market),
        ):
            lots[market] = lots.get(market, 0) + traded
    return lots
