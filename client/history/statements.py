"""What follows from an account's statement: its cash at a moment, and its disposals."""

import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Final

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.moments import Moment, opened_ns
from quorumbook.client.history.moved_months import enter_if_moved, newest_row
from quorumbook.client.history.records import Disposal, PastBalance, StatementEntry
from quorumbook.client.history.tax_lots import (
    UNKNOWN_NS,
    Purchase,
    Purchases,
    disposals_of,
    purchases_after,
)

CARRIED_PURCHASES: Final = "history_carried_purchases"
"""The table with the purchases in removed months whose shares were still held. Removal makes it."""


def read_balance(transaction: Transaction, account: int, moment: Moment) -> PastBalance:
    """Return the answer of `History.balance`."""
    transaction.use_indexes()
    row = newest_row(
        transaction,
        "SELECT account, cash, log_index FROM history_entries WHERE account = ? "
        "AND stamp_ns <= ? AND log_index <= ? AND stamp_ns >= ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1",
        (account, *moment),
        opened_ns(transaction, account),
    )
    return PastBalance(*row) if row else PastBalance(account, 0, 0)


def read_disposals(
    transaction: Transaction,
    account: int,
    since_ns: int,
    until_ns: int,
    on_page: Callable[[int], object] | None = None,
) -> list[Disposal]:
    """Return the answer of `History.disposals`."""
    removed = transaction.row("SELECT before_ns FROM history_removed")
    if removed is not None and max(since_ns, opened_ns(transaction, account)) < removed[0]:
        day = time.strftime("%Y-%m-%d", time.gmtime(removed[0] // 10**9))
        raise DatabaseError(f"the disposals before {day} were removed: begin on that day or later")
    entries = _entries(transaction, account, until_ns, on_page)
    every = disposals_of(entries, _carried(transaction, account))
    disposals = [disposal for disposal in every if disposal.disposed_ns >= since_ns]
    for disposal in disposals:
        if disposal.acquired_ns == UNKNOWN_NS:
            raise DatabaseError(
                f"account {account} has disposed of shares in market {disposal.market} whose "
                "purchases an earlier release has removed: use a complete copy of the history"
            )
    return disposals


def read_purchases(transaction: Transaction, account: int, until_ns: int) -> Purchases:
    """Return the purchases behind the shares that an account held just before a time."""
    return purchases_after(_entries(transaction, account, until_ns), _carried(transaction, account))


def _carried(transaction: Transaction, account: int) -> Purchases:
    carried: defaultdict[tuple[int, bool], list[Purchase]] = defaultdict(list)
    if transaction.has_table(CARRIED_PURCHASES):
        for market, is_yes, *purchase in transaction.rows(
            f"SELECT market, is_yes, lots, cost, stamp_ns FROM {CARRIED_PURCHASES} "  # noqa: S608
            "WHERE account = ? ORDER BY place",
            (account,),
        ):
            carried[market, bool(is_yes)].append(Purchase(*purchase))
    return carried


def _entries(
    transaction: Transaction,
    account: int,
    until_ns: int,
    on_page: Callable[[int], object] | None = None,
) -> Iterator[StatementEntry]:
    names = ", ".join(StatementEntry._fields)
    first_ns = opened_ns(transaction, account)
    enter_if_moved(transaction, first_ns)
    for page in transaction.iterate(
        f"SELECT {names} FROM history_entries WHERE account = ? AND stamp_ns >= ? "  # noqa: S608
        "AND stamp_ns < ? ORDER BY stamp_ns, log_index, ordinal, part",
        (account, first_ns, until_ns),
    ):
        yield from map(StatementEntry._make, page)
        if on_page is not None:
            on_page(StatementEntry._make(page[-1]).stamp_ns)
