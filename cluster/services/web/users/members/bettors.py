"""Counts the members who have bet on a question, with bounded work."""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.cluster.runtime.catalogue.refunds import MEMBER_ACCOUNTS

POSITIONS_READ: Final = 500


def count_bettors(transaction: Transaction, markets: Sequence[int]) -> tuple[int, bool]:
    """Return how many members have traded in these markets, and whether there may be more.

    An agent counts as its owner, and the market maker is no member.
    """
    accounts: list[int] = []
    for places, some in in_lists(markets):
        query = f"SELECT account FROM history_positions WHERE market IN ({places}) LIMIT ?"  # noqa: S608 - only placeholders
        rows = transaction.rows(query, (*some, POSITIONS_READ - len(accounts)))
        accounts += [account for (account,) in rows]
    members = {
        owner
        for places, some in in_lists(accounts)
        for (owner,) in transaction.rows(
            f"SELECT o.account FROM {MEMBER_ACCOUNTS} WHERE a.account IN ({places})",  # noqa: S608
            tuple(some),
        )
    }
    return len(members), len(accounts) == POSITIONS_READ
