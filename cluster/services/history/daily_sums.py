"""Keeps the sums for each day that `History.revenue` reads."""

from operator import add
from typing import Final

import structlog

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.positions import PROFIT_BEFORE_FIRST
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import (
    ACCOUNT_SUMS,
    ALL,
    ALL_PARLAYS,
    DAY_NS,
    MARKET_SUMS,
    is_summed,
)
from quorumbook.cluster.services.history.accounting import Accounting
from quorumbook.cluster.services.history.batch import Batch
from quorumbook.node.protocol.messages import EXECUTIONS

_FILL: Final = int(EntryType.FILL)
_RECEIVED: Final = int(EntryType.FEE_RECEIVED)
_FEES, _REBATES, _CREDITED, _CREDITED_OTHER, _LOTS, _FILLS = range(6)
_Sums = dict[tuple[int, ...], list[int]]
_log = structlog.get_logger()


def add_entries(batch: Batch, accounting: Accounting) -> None:
    """Add the entries that are being written."""
    markets: _Sums = {}
    accounts: _Sums = {}
    for entry in accounting.entries:
        account, stamp_ns, _, _, _, kind, market, order_id = entry[:8]
        if not market and kind != _RECEIVED:
            continue
        position = accounting.positions[account, market]
        day, market = stamp_ns - stamp_ns % DAY_NS, min(market, ALL_PARLAYS)
        sums = markets.get((market, day)) or markets.setdefault((market, day), [0] * 6)
        key = market, day, account
        own = accounts.get(key) or accounts.setdefault(key, [0, 0])
        own[1] += entry[-1] - position.summed_profit
        position.summed_profit = entry[-1]
        lots, fee, amount = entry[13:16]
        if kind == _FILL:
            sums[_FEES] += fee
            sums[_LOTS] += lots
            sums[_FILLS] += 1
            own[0] += 1
        elif kind == _RECEIVED:
            sums[_REBATES if order_id else _CREDITED if market else _CREDITED_OTHER] += amount
    _add(batch, "history_market_days", ("market", "day_ns"), MARKET_SUMS, markets)
    _add(batch, "history_account_days", ("market", "day_ns", "account"), ACCOUNT_SUMS, accounts)


def _add(
    batch: Batch, table: str, key: tuple[str, ...], names: tuple[str, ...], sums: _Sums
) -> None:
    totals: _Sums = {}
    for place, values in sums.items():
        of_all = (ALL, *place[1:])
        before = totals.get(of_all)
        totals[of_all] = values if before is None else [*map(add, before, values, strict=True)]
    rows = [(*place, *values) for place, values in (sums | totals).items()]
    changes = {name: f"{table}.{name} + excluded.{name}" for name in names}
    batch.upsert(table, (*key, *names), rows, key=key, changes=changes)


def mark_summed(transaction: Transaction, events: int, stamp_ns: int) -> None:
    """Note how many private events the sums include, and the time of the last one."""
    row = (1, events, stamp_ns)
    transaction.upsert("history_summed", ("id", "events", "stamp_ns"), [row], key=("id",))


def catch_up(database: Database) -> None:
    """Compute the sums of the days that a recorder of an older version has written."""
    with database.transaction(read_only=True) as transaction:
        if is_summed(transaction):
            return
    _log.info("history_summing")
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock("history")
        events, newest_ns = transaction.row(
            "SELECT events, stamp_ns FROM history_streams WHERE feed = ?", (EXECUTIONS,)
        ) or (0, 0)
        summed, since_ns = transaction.row("SELECT events, stamp_ns FROM history_summed") or (0, 0)
        if summed > events:  # The history was rewound.
            since_ns = 0
        (removed_ns,) = transaction.row("SELECT before_ns FROM history_removed") or (0,)
        _sum_again(transaction, max(since_ns - since_ns % DAY_NS, removed_ns))
        mark_summed(transaction, events, newest_ns)


def _sum_again(transaction: Transaction, since_ns: int) -> None:
    day = f"stamp_ns / {DAY_NS} * {DAY_NS}"  # Rounds down.
    market = f"CASE WHEN market < {ALL_PARLAYS} THEN market ELSE {ALL_PARLAYS} END"
    fill, received = f"kind = {_FILL}", f"kind = {_RECEIVED}"
    wanted = (
        f"stamp_ns >= ? AND (market > 0 OR {received}) AND kind <> {int(EntryType.BROUGHT_FORWARD)}"
    )
    parts = (
        (fill, "fee"),
        (f"{received} AND order_id <> 0", "amount"),
        (f"{received} AND order_id = 0 AND market > 0", "amount"),
        (f"{received} AND order_id = 0 AND market = 0", "amount"),
        (fill, "lots"),
        (fill, "1"),
    )
    sums = [f"SUM(CASE WHEN {when} THEN {value} ELSE 0 END)" for when, value in parts]
    gains = (
        "SELECT account, stamp_ns, market, kind, profit - COALESCE(LAG(profit) OVER (PARTITION BY "  # noqa: S608
        "account, market ORDER BY stamp_ns, log_index, ordinal, part), "
        f"{PROFIT_BEFORE_FIRST}) AS gain FROM history_entries"
    )
    for table, keys, names, values, source in (
        ("history_market_days", "", MARKET_SUMS, sums, "history_entries"),
        (
            "history_account_days",
            ", account",
            ACCOUNT_SUMS,
            [sums[-1], "SUM(gain)"],
            f"({gains}) g",
        ),
    ):
        insert = f"INSERT INTO {table} (market, day_ns{keys}, {', '.join(names)})"
        totals = ", ".join(f"SUM({name})" for name in names)
        for statement in (
            f"DELETE FROM {table} WHERE day_ns >= ?",  # noqa: S608 - names from the program
            (
                f"{insert} SELECT {market}, {day}{keys}, {', '.join(values)} FROM {source} "  # noqa: S608
                f"WHERE {wanted} GROUP BY {market}, {day}{keys}"
            ),
            (
                f"{insert} SELECT {ALL}, day_ns{keys}, {totals} FROM {table} "  # noqa: S608
                f"WHERE day_ns >= ? GROUP BY day_ns{keys}"
            ),
        ):
            transaction.execute(statement, (since_ns,))
