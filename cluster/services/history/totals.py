"""Keeps the totals of accounts, and the counts of users, that `client.history.totals` describes."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import ALL, ALL_PARLAYS, DAY_NS
from quorumbook.client.history.totals import NEVER, TABLES, totaled_events
from quorumbook.cluster.services.history.accounting import Accounting, Entry
from quorumbook.cluster.services.history.batch import Batch
from quorumbook.node.protocol.messages import EXECUTIONS

_FILL: Final = int(EntryType.FILL)
_RESULTS: Final = ("profit", "volume", "fees")
_OWNER: Final = "COALESCE(NULLIF(a.owner, 0), d.account)"
_OWNER_DAYS: Final = f"""
    SELECT DISTINCT {_OWNER} AS owner, d.market, d.day_ns
    FROM history_account_days d LEFT JOIN history_accounts a ON a.account = d.account
    WHERE d.fills > 0"""  # noqa: S608
Counted = set[tuple[int, int, int]]
"""Days, owners and markets that the counts of users include already."""
_COUNTED_MOST: Final = 200_000
_log = structlog.get_logger()


def add_to_totals(
    batch: Batch, accounting: Accounting, owners: Mapping[int, int], events: int, counted: Counted
) -> None:
    """Add the entries that are being written. `owners` has the owner of each subaccount.

    Call it before `add_entries`, which marks the profit of the positions as summed. `counted` saves
    queries, and the caller must forget it if a transaction fails.
    """
    fills = [entry for entry in accounting.entries if entry[5] == _FILL]
    _add_results(batch, accounting, fills, events)
    if active := _newly_active(fills, owners, counted):
        batch.add(partial(_count_users, active))


def _add_results(batch: Batch, accounting: Accounting, fills: Sequence[Entry], events: int) -> None:
    changes: defaultdict[int, list[int]] = defaultdict(lambda: [0, 0, 0])
    for account, market in accounting.changed_positions:
        position = accounting.positions[account, market]
        if market or position.profit:
            changes[account][0] += position.profit - position.summed_profit
    for entry in fills:
        price, lots, fee = entry[12:15]
        change = changes[entry[0]]
        change[1] += price * lots
        change[2] += fee
    if changes:
        table = "history_account_totals"
        batch.upsert(
            table,
            ("account", *_RESULTS, "events"),
            [(account, *change, events) for account, change in changes.items()],
            key=("account",),
            changes={name: f"{table}.{name} + excluded.{name}" for name in _RESULTS},
        )


def _newly_active(fills: Sequence[Entry], owners: Mapping[int, int], counted: Counted) -> Counted:
    """Return the days, owners and markets of fills that `counted` lacks, and add them to it."""
    active = {
        (entry[1] - entry[1] % DAY_NS, owners.get(entry[0], entry[0]), min(entry[6], ALL_PARLAYS))
        for entry in fills
    }
    active |= {(day, owner, ALL) for day, owner, _ in active}
    active = active.difference(counted)
    if len(counted) > _COUNTED_MOST:
        counted.clear()
    counted |= active
    return active


def _count_users(active: Counted, transaction: Transaction) -> None:
    """Count each owner's first fill of a day, in its market and in all."""
    last = _last_days(transaction, [*{(owner, market) for _, owner, market in active}])
    newer: dict[tuple[int, int], int] = {}
    counts: Counter[tuple[int, int, int]] = Counter()
    for day, owner, market in sorted(active):
        previous = last.get((owner, market), NEVER)
        if previous < day:
            counts[market, day, previous] += 1
            last[owner, market] = newer[owner, market] = day
    if newer:
        rows = [(*pair, day) for pair, day in newer.items()]
        key: tuple[str, ...] = ("owner", "market")
        transaction.upsert("history_last_fills", (*key, "day_ns"), rows, key=key)
        key = ("market", "day_ns", "previous_ns")
        transaction.upsert(
            "history_user_days",
            (*key, "users"),
            [(*place, users) for place, users in counts.items()],
            key=key,
            changes={"users": "history_user_days.users + excluded.users"},
        )


def _last_days(
    transaction: Transaction, pairs: Sequence[tuple[int, int]]
) -> dict[tuple[int, int], int]:
    """Return the day of the last fill for those pairs of owner and market that have had one."""
    found = transaction.rows_for_each(
        # Not a join: with old statistics, PostgreSQL could read the whole table for that.
        "v.column1, v.column2, (SELECT day_ns FROM history_last_fills "
        "WHERE owner = v.column1 AND market = v.column2)",
        pairs,
    )
    return {(owner, market): day for owner, market, day in found if day is not None}


def mark_totaled(transaction: Transaction, events: int, stamp_ns: int) -> None:
    """Note how many private events the totals include, and the time of the last one."""
    row = (1, events, stamp_ns)
    transaction.upsert("history_totaled", ("id", "events", "stamp_ns"), [row], key=("id",))


def catch_up_totals(database: Database) -> None:
    """Compute the totals again if an older recorder has written. The sums of days come first."""
    with database.transaction(read_only=True) as transaction:
        if totaled_events(transaction) is not None:
            return
    _log.info("history_totaling")
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock("history")
        events, stamp_ns = transaction.row(
            "SELECT events, stamp_ns FROM history_streams WHERE feed = ?", (EXECUTIONS,)
        ) or (0, 0)
        for table in TABLES:
            transaction.execute(f"DELETE FROM {table}")  # noqa: S608 - names from the program
        transaction.execute(
            "INSERT INTO history_account_totals SELECT account, SUM(profit), SUM(volume), "
            "SUM(fees), CAST(? AS BIGINT) FROM history_positions GROUP BY account",
            (events,),
        )
        transaction.execute(
            "INSERT INTO history_last_fills SELECT owner, market, MAX(day_ns) "  # noqa: S608
            f"FROM ({_OWNER_DAYS}) AS days GROUP BY owner, market"
        )
        transaction.execute(
            "INSERT INTO history_user_days SELECT market, day_ns, previous_ns, COUNT(*) FROM ("  # noqa: S608
            "SELECT market, day_ns, COALESCE(LAG(day_ns) OVER (PARTITION BY owner, market "
            f"ORDER BY day_ns), {NEVER}) AS previous_ns FROM ({_OWNER_DAYS}) AS days) AS pairs "
            "GROUP BY market, day_ns, previous_ns"
        )
        mark_totaled(transaction, events, stamp_ns)
