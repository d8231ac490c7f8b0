"""Queries that sum up one account's orders and positions."""

from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import EntryType
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, FIRST_PARLAY

_PURCHASES: Final = f"""
    SELECT p.market, e.intent, SUM(e.lots), SUM(-e.amount), p.profit
    FROM history_positions p LEFT JOIN history_entries e
    ON e.account = p.account AND e.market = p.market
    AND e.kind = {EntryType.FILL:d} AND e.intent IN ({BUY_YES}, {BUY_NO})
    WHERE p.account = ? AND p.yes = 0 AND p.no = 0 AND p.market < {FIRST_PARLAY} AND {{markets}}
    GROUP BY p.market, p.profit, e.intent ORDER BY MIN(e.log_index) DESC, e.intent"""  # noqa: S608 - constants


class ClosedPosition(NamedTuple):
    """A market in which an account has no shares left, and the outcome that it bought first."""

    market: int
    is_yes: bool
    lots: int
    """All that it has bought of this outcome. Shares from a split do not count."""
    cost: int
    """Of those lots, with fees."""
    profit: int
    """In the whole market."""


def closed_positions(
    account: int, markets: Collection[int] | None, transaction: Transaction
) -> list[ClosedPosition]:
    """Return those in some markets, or in all."""
    filters = [(f"p.market IN ({places})", some) for places, some in in_lists(list(markets or ()))]
    found: dict[int, ClosedPosition] = {}
    for condition, some in [("p.market > 0", ())] if markets is None else filters:
        rows = transaction.rows(_PURCHASES.format(markets=condition), (account, *some))
        for market, intent, lots, cost, profit in rows:
            bought = int(lots or 0), int(cost or 0)
            found[market] = ClosedPosition(market, intent != BUY_NO, *bought, profit)
    return list(found.values())


def placing_times(account: int, order_ids: Sequence[int], transaction: Transaction) -> list[int]:
    """Return when those of the orders that are recorded were placed, in ns."""
    query = "SELECT opened_ns FROM history_orders WHERE account = ? AND order_id IN ({})"
    return [
        row[0]
        for places, some in in_lists(order_ids)
        for row in transaction.rows(query.format(places), (account, *some))
    ]
