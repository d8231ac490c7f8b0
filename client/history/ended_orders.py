"""Finds the orders that the exchange has ended, by the time of their end.

Their index leaves out what the owner has cancelled or replaced, which is nearly every order of a
market maker. It has a migration of its own, and the database keeps it under an older recorder too.
"""

from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moved_months import local_orders
from quorumbook.client.history.record_lists import Part, Where, market_is, period
from quorumbook.client.history.records import OrderState
from quorumbook.node.domain.terms import FIRST_PARLAY, CloseReason

COLUMNS: Final = ("changed_ns", "order_id")
"""What the list is sorted by."""
_ASKED_FOR: Final = (
    *(CloseReason.USER, CloseReason.CANCEL_ALL, CloseReason.REDUCED_TO_ZERO),
    *(CloseReason.AMENDED_TO_ZERO, CloseReason.REPLACED, CloseReason.IMMEDIATE, CloseReason.SPENT),
)
_IS_ENDED: Final = (
    f"state = {OrderState.CLOSED:d} AND market < {FIRST_PARLAY} "
    f"AND reason NOT IN ({', '.join(f'{reason:d}' for reason in _ASKED_FOR)})"
)
"""A database uses the index only for exactly this condition, so a change needs a new index."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE INDEX IF NOT EXISTS history_orders_ended "
        f"ON history_orders (account, {', '.join(COLUMNS)}) WHERE {_IS_ENDED}"
    )


def ended_parts(
    transaction: Transaction, account: int, market: int, since_ns: int, until_ns: int
) -> list[Part]:
    """Return the list's only part. The orders of moved months have no such index, and stay out."""
    where: Where = [(f"account = ? AND {_IS_ENDED}", [account])]
    where += period("changed_ns", since_ns, until_ns)
    return [Part(local_orders(transaction), where, [*market_is(market)])]
