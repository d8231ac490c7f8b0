"""What follows from an account's statement: its cash at a moment, and its disposals."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import Moment, opened_ns
from quorumbook.client.history.moved_months import enter_if_moved, newest_row
from quorumbook.client.history.records import Disposal, PastBalance, StatementEntry
from quorumbook.client.history.tax_lots import disposals_of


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
    names = ", ".join(StatementEntry._fields)
    first_ns = opened_ns(transaction, account)
    enter_if_moved(transaction, first_ns)
    rows = transaction.iterate(
        f"SELECT {names} FROM history_entries WHERE account = ? AND stamp_ns >= ? "  # noqa: S608
        "AND stamp_ns < ? ORDER BY stamp_ns, log_index, ordinal, part",
        (account, first_ns, until_ns),
    )

    def entries() -> Iterator[StatementEntry]:
        for page in rows:
            yield from map(StatementEntry._make, page)
            if on_page is not None:
                on_page(StatementEntry._make(page[-1]).stamp_ns)

    return [one for one in disposals_of(entries()) if one.disposed_ns >= since_ns]
