"""A community that SQL has filled, and the work on it that must not grow with its size.

`python -m tests.support.history.many_members NEW_DATABASE` times that with a million members.
"""

import sys
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any

from quorumbook.client.formats import events as formats
from quorumbook.client.history.database import (
    MAINTENANCE_LIMITS,
    Database,
    Transaction,
    open_database,
)
from quorumbook.client.history.queries import History
from quorumbook.client.history.records import EntryType, StatementEntry
from quorumbook.client.history.schema import ENTRY_COLUMNS, PARTITIONED
from quorumbook.client.history.source import update_source
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.name_skeletons import is_look_alike
from quorumbook.cluster.runtime.catalogue.refunds import refunds_of, refunds_since
from quorumbook.cluster.runtime.catalogue.seasons import begin_season
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.history.compression import pack_frames
from quorumbook.cluster.services.history.totals import mark_totaled
from quorumbook.cluster.services.play.moderation.refunding import note_page
from quorumbook.cluster.services.play.moderation.top_up import read_holdings
from quorumbook.cluster.services.web.users.members.bettors import count_bettors
from quorumbook.cluster.services.web.users.members.listing import list_members
from quorumbook.cluster.services.web.users.members.partners import FILLS, find_partners
from quorumbook.node.domain.events import FILLED_SIZE, ORDER_FILLED
from quorumbook.node.domain.terms import RESOLVED
from quorumbook.node.protocol.messages import EXECUTIONS

_EVENTS_A_ROW = 601
"""Nearly the recorder's largest row. It is odd, so some fills are in two rows."""
_MARKET = MarketRecord._make([0] * len(MarketRecord._fields))._replace(number=1)
_ROWS = {
    "web_play_users": "address, '', 1, 0",
    "web_leaderboard": "address, 'Name ' || account, 'name' || account",
    "web_name_skeletons": "address, address, address",
    "history_balances": "account, 900000000, 1000000000",
    "history_positions": "account, 1, 100, 0, 500000, 0, 0, 0, 500000",
    "history_account_totals": "account, 0, 500000, 0, 0",
    "web_member_refunds": "2, 1, address, 0, -7, 7, 'earlier', 1",
}
WORK: dict[str, Callable[[Transaction], Any]] = {
    "list": lambda one: list_members(one, limit=100),
    "search by name": lambda one: list_members(one, "Name 77", limit=100),
    "search without a match": lambda one: list_members(one, "a stranger", limit=100),
    "bettors": lambda one: count_bettors(one, [1]),
    "look-alike name": lambda one: is_look_alike(one, b"", "Name 77"),
    "partners": lambda one: find_partners(one, range(1, 101), 0),
    "refunded markets": lambda one: refunds_of(one, b"%020d" % 7, [2]),
    "own refunds": lambda one: refunds_since(one, b"%020d" % 7, 0, 50),
    "page of a refund": lambda one: note_page(one, [_MARKET], "new", 101),
    "page of a top-up": lambda one: read_holdings(one, 101),
    "new season": lambda one: begin_season(one, "Spring"),
}


def fill(database: Database, members: int) -> None:
    """Add members who have all traded in market 1, in pairs, and got a refund of market 2."""
    prepare(database)
    Store(database).migrate()
    migrate(database)
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        run, address = transaction.execute, "CAST(printf('%020d', n) AS BLOB)"
        if database.kind == "postgresql":
            address = "CAST(lpad(CAST(n AS TEXT), 20, '0') AS BYTEA)"
            for table, key in PARTITIONED.items():
                columns = ", ".join(key)
                run(
                    f"CREATE TABLE {table}_0 PARTITION OF {table} (PRIMARY KEY ({columns})) DEFAULT"
                )
        run(
            "INSERT INTO history_accounts WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL "  # noqa: S608
            f"SELECT n + 1 FROM numbers WHERE n < {members}) "
            f"SELECT n, 0, 0, {address}, 1, 1 FROM numbers"
        )
        for table, values in _ROWS.items():
            run(f"INSERT INTO {table} SELECT {values} FROM history_accounts")  # noqa: S608
        for market in (1, 2):
            run("INSERT INTO history_markets VALUES (?, '', 1, 1, 1)", (market,))
            run("INSERT INTO history_market_states VALUES (?, 1, 1, 1, ?, 0)", (market, RESOLVED))
        for number in range(FILLS):
            _add_fills(transaction, number * members, _EVENTS_A_ROW - 1 if number else members)
        _mark_recorded(transaction)
        if database.kind == "postgresql":
            run("ANALYZE")


def _mark_recorded(transaction: Transaction) -> None:
    """Note that a recorder has written all these rows, and is up to date."""
    row = (EXECUTIONS, 2**40, 2**40)
    transaction.execute("INSERT INTO history_streams VALUES (?, ?, 1, 1, ?, 1)", row)
    mark_totaled(transaction, 1, 1)
    update_source(transaction, confirmed_ns=2**62)


def _add_fills(transaction: Transaction, after: int, members: int) -> None:
    """Let account 1 trade with 2, 3 with 4, and so on. A fill's id is also its log index."""
    values = dict.fromkeys(ENTRY_COLUMNS, "1") | {
        "account": "account",
        "kind": f"{EntryType.FILL:d}",
    }
    values["log_index"] = values["fill_id"] = f"{after} + (account + 1) / 2"
    transaction.execute(
        f"INSERT INTO history_entries SELECT {', '.join(values.values())} "  # noqa: S608
        f"FROM history_accounts WHERE account <= {members}"
    )
    for first in range(1, members + 1, _EVENTS_A_ROW):
        accounts = range(first, min(members + 1, first + _EVENTS_A_ROW))
        frames = b"".join(_event(one, after + (one + 1) // 2) for one in accounts)
        row = (EXECUTIONS, after + (first + 1) // 2, first, len(accounts), pack_frames(frames))
        transaction.execute("INSERT INTO history_log VALUES (?, 1, ?, ?, ?, ?)", row)


def _event(account: int, number: int) -> bytes:
    head = formats.HEADER.pack(FILLED_SIZE, ORDER_FILLED, number, account, account, 0, 1)
    return head + formats.ORDER_FILLED.pack(1, 1, 1, 1, 1, 0, number, 0, 1, 0, 1)[len(head) :]


def print_times(database: Database) -> None:
    """Print how long each piece of work takes."""
    history = History(database)
    of_history: dict[str, Callable[[Transaction], Any]] = {
        "own payouts": lambda _: history.entries(7, kind=EntryType.REDEEM, since_ns=1, limit=50),
        "statement": lambda _: history.scan(StatementEntry, account=7, limit=1_000),
    }
    for name, work in (WORK | of_history).items():
        began = time.perf_counter()
        with database.transaction(read_only=name in of_history) as transaction:
            work(transaction)
        sys.stdout.write(f"{name}: {1_000 * (time.perf_counter() - began):,.0f} ms\n")


if __name__ == "__main__":
    with closing(open_database(sys.argv[1])) as opened:
        fill(opened, 1_000_000)
        print_times(opened)
