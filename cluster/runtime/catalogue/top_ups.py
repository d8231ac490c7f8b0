"""Tells a season's top-up from other deposits of play money, which look the same in the log."""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import opened_ns
from quorumbook.client.history.records import StatementEntry
from quorumbook.cluster.runtime.catalogue.moderation_tables import page_of_requests

PAID: Final = "paid"
"""In a top-up's progress: the log indexes before and after the payments of each page of members.
Only one request pays at a time."""
_CLOCKS_DIFFER_NS: Final = 60 * 10**9
_TOP_UPS_READ: Final = 2


def seasons_of(
    transaction: Transaction, deposits: Sequence[StatementEntry]
) -> dict[StatementEntry, str]:
    """Return the name of the season for each deposit that was its top-up."""
    found = {}
    for deposit in deposits:
        before_ns = deposit.stamp_ns + _CLOCKS_DIFFER_NS
        for request in page_of_requests(transaction, _TOP_UPS_READ, before_ns, actions=["top_up"]):
            pages = request.progress.get(PAID, ())
            is_among = any(first < deposit.log_index <= last for first, last in pages)
            # A new member's grant, which opens the account, can come between two payments.
            if is_among and opened_ns(transaction, deposit.account) < request.asked_ns:
                found[deposit] = request.arguments["name"]
    return found
