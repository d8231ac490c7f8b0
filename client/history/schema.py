"""The tables of the history.

Everything is an integer: prices in units of 0.0001 USDC, sizes in lots, money in micro-USDC, times
in nanoseconds. `(log_index, ordinal)` names an event. Large tables are ordered by time first: the
time of the log never goes back, and PostgreSQL partitions them by it.
"""

from typing import Final

from quorumbook.client.history.database import Database, DatabaseError, Transaction
from quorumbook.client.history.source import require_loaded

SCHEMA: Final = "history"
PARTITIONED: Final = {
    "history_log": ("feed", "stamp_ns", "log_index", "ordinal"),
    "history_trades": ("market", "stamp_ns", "log_index", "ordinal"),
    "history_entries": ("account", "stamp_ns", "log_index", "ordinal", "part"),
}
"""Tables that grow without end, with their keys. PostgreSQL keeps each month in a partition."""

ENTRY_COLUMNS: Final = (
    "account",
    "stamp_ns",
    "log_index",
    "ordinal",
    "part",  # An event that changes several positions has an entry for each.
    "kind",
    "market",
    "order_id",
    "client_order_id",
    "fill_id",
    "intent",
    "liquidity",
    "price",
    "lots",
    "fee",
    "amount",  # Change of the account's cash, fee included.
    "cash",  # This and what follows: after the event.
    "yes",
    "no",
    "yes_cost",
    "no_cost",
    "profit",
)
TRADE_COLUMNS: Final = (
    "market",
    "stamp_ns",
    "log_index",
    "ordinal",
    "fill_id",
    "price",
    "lots",
    "kind",
    "taker_side",
    "maker_order_id",
    "taker_order_id",
)


def _integers(columns: tuple[str, ...]) -> str:
    return ", ".join(f"{name} BIGINT NOT NULL" for name in columns)


TABLES: Final = {
    # How far each feed is recorded. `complete_index`: nothing up to there is missing.
    "history_streams": """
        feed BIGINT PRIMARY KEY, log_index BIGINT NOT NULL, ordinal BIGINT NOT NULL,
        events BIGINT NOT NULL, complete_index BIGINT NOT NULL, stamp_ns BIGINT NOT NULL""",
    # All events as the exchange sent them, compressed. A row begins with the event that it names.
    "history_log": """
        feed BIGINT NOT NULL, stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL,
        ordinal BIGINT NOT NULL, events BIGINT NOT NULL, frames BYTEA NOT NULL""",
    "history_accounts": """
        account BIGINT PRIMARY KEY, mode BIGINT NOT NULL, owner BIGINT NOT NULL,
        address BYTEA NOT NULL, stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL""",
    "history_events": """
        event BIGINT PRIMARY KEY, kind BIGINT NOT NULL, name TEXT NOT NULL,
        stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL""",
    "history_markets": """
        market BIGINT PRIMARY KEY, name TEXT NOT NULL, event BIGINT NOT NULL,
        stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL""",
    "history_market_states": """
        market BIGINT NOT NULL, stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL,
        ordinal BIGINT NOT NULL, state BIGINT NOT NULL, price BIGINT NOT NULL,
        PRIMARY KEY (market, stamp_ns, log_index, ordinal)""",
    "history_trades": _integers(TRADE_COLUMNS),
    # Candles of a minute, an hour, and a past day and its quarters. Others are computed.
    "history_candles": """
        market BIGINT NOT NULL, width_ns BIGINT NOT NULL, start_ns BIGINT NOT NULL,
        open BIGINT NOT NULL, high BIGINT NOT NULL, low BIGINT NOT NULL, close BIGINT NOT NULL,
        lots BIGINT NOT NULL, value BIGINT NOT NULL, trades BIGINT NOT NULL,
        PRIMARY KEY (market, width_ns, start_ns)""",
    # A market's depth at some log indexes; `history_log` has what changed since. Market 0: all of
    # them were looked at, and those without a row have not changed.
    "history_books": """
        market BIGINT NOT NULL, log_index BIGINT NOT NULL, ordinal BIGINT NOT NULL,
        events BIGINT NOT NULL, levels BYTEA NOT NULL,
        PRIMARY KEY (market, log_index, ordinal)""",
    "history_orders": """
        account BIGINT NOT NULL, order_id BIGINT NOT NULL, client_order_id BIGINT NOT NULL,
        market BIGINT NOT NULL, intent BIGINT NOT NULL, price BIGINT NOT NULL,
        leaves BIGINT NOT NULL, filled BIGINT NOT NULL, value BIGINT NOT NULL, fee BIGINT NOT NULL,
        state BIGINT NOT NULL, reason BIGINT NOT NULL, opened_ns BIGINT NOT NULL,
        changed_ns BIGINT NOT NULL, PRIMARY KEY (account, order_id)""",
    # Every change of an account's cash or shares, with what it had afterwards.
    "history_entries": _integers(ENTRY_COLUMNS),
    # What accounts have now.
    "history_balances": """
        account BIGINT PRIMARY KEY, cash BIGINT NOT NULL, deposited BIGINT NOT NULL""",
    "history_positions": """
        account BIGINT NOT NULL, market BIGINT NOT NULL, yes BIGINT NOT NULL, no BIGINT NOT NULL,
        yes_cost BIGINT NOT NULL, no_cost BIGINT NOT NULL, profit BIGINT NOT NULL,
        fees BIGINT NOT NULL, volume BIGINT NOT NULL, PRIMARY KEY (account, market)""",
}
INDEXES: Final = {
    "history_log_index": ("history_log", "(feed, log_index, ordinal)"),
    "history_entries_market": (
        "history_entries",
        "(account, market, stamp_ns, log_index, ordinal, part)",
    ),
    "history_orders_open": ("history_orders", "(intent) WHERE state = 1"),
    "history_positions_market": ("history_positions", "(market)"),
}


def create_tables(transaction: Transaction) -> None:
    """Create everything; partitions come with their first row."""
    for table, columns in TABLES.items():
        key = f", PRIMARY KEY ({', '.join(PARTITIONED[table])})" if table in PARTITIONED else ""
        options = ""
        if transaction.kind == "sqlite":
            # Rows are stored in the order of their key, and not once more in an index.
            options = "" if "BYTEA" in columns else " WITHOUT ROWID"
        elif table in PARTITIONED:
            # Each partition has the key: with one for all, none could be on another server.
            key, options = "", " PARTITION BY RANGE (stamp_ns)"
        transaction.execute(f"CREATE TABLE {table} ({columns}{key}){options}")
    for name, (table, columns) in INDEXES.items():
        transaction.execute(f"CREATE INDEX {name} ON {table} {columns}")


def create_removed(transaction: Transaction) -> None:
    """Create the table that says which events were removed."""
    transaction.execute(
        "CREATE TABLE history_removed (before_ns BIGINT PRIMARY KEY, log_index BIGINT NOT NULL)"
    )


MIGRATIONS: Final = (create_tables, create_removed)


def check_recorded(database: Database) -> None:
    """Raise DatabaseError if nothing was recorded, or by another version, or during a restore."""
    with database.transaction(read_only=True) as transaction:
        require_loaded(transaction)
    version = database.version(SCHEMA)
    if version == 0:
        raise DatabaseError(
            f"{database.name} has no history yet: `quorumbook up --history` records one"
        )
    if version != len(MIGRATIONS):
        raise DatabaseError(
            f"the history in {database.name} has version {version}, and this program reads "
            f"{len(MIGRATIONS)}: use the same version of Quorumbook as the recorder"
        )
