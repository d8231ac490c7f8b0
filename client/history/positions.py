"""An account's positions: all of them at any moment, or some of them now."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.candles import last_price
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import array_text, in_lists
from quorumbook.client.history.records import PastPosition, PositionCost
from quorumbook.node.domain.terms import FIRST_PARLAY, RESOLVED, VOIDED
from quorumbook.node.domain.units import PRICE_SCALE

_LAST_ENTRY: Final = """
    FROM history_entries WHERE account = p.account AND market = p.market
    AND stamp_ns <= ? AND log_index <= ?
    ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1"""
_POSITIONS: Final = {
    "sqlite": f"""
        SELECT e.account, e.market, e.yes, e.no, e.yes_cost, e.no_cost, e.profit
        FROM history_positions p JOIN history_entries e ON e.account = p.account
        AND e.market = p.market AND (e.stamp_ns, e.log_index, e.ordinal, e.part) = (
            SELECT stamp_ns, log_index, ordinal, part {_LAST_ENTRY})
        WHERE p.account = ?""",  # noqa: S608
    # Written like the other one, it would look for the last entry once for each entry.
    "postgresql": f"""
        SELECT e.account, e.market, e.yes, e.no, e.yes_cost, e.no_cost, e.profit
        FROM history_positions p, LATERAL (SELECT * {_LAST_ENTRY}) e
        WHERE p.account = ?""",  # noqa: S608
}
"""An account's last entry in each market up to a moment."""


def read_positions(
    transaction: Transaction, account: int, market: int, moment: tuple[int, int]
) -> list[PastPosition]:
    """Return the answer of `History.positions` at a time and a log index."""
    one = "AND p.market = ? " if market else ""
    rows = transaction.rows(
        f"{_POSITIONS[transaction.kind]} {one}ORDER BY e.market",
        (*moment, account, *([market] if market else [])),
    )
    prices = _prices(transaction, [row[1] for row in rows], moment)
    for _, number, yes, no, yes_cost, no_cost, _ in rows:
        if number >= FIRST_PARLAY and prices[number] is None and yes + no:  # Its trade was removed.
            prices[number] = yes_cost // yes if yes else PRICE_SCALE - no_cost // no
    return [PastPosition._make((*row, prices[row[1]])) for row in rows]


def _prices(
    transaction: Transaction, markets: Sequence[int], moment: tuple[int, int]
) -> dict[int, int | None]:
    """Return the price of each market at a moment: the resolution's, or the last trade's."""
    prices: dict[int, int | None] = {}
    for places, some in in_lists(markets):
        prices.update(
            transaction.rows(
                f"SELECT market, price FROM history_market_states WHERE market IN ({places}) "  # noqa: S608 - only placeholders
                "AND state IN (?, ?) AND stamp_ns <= ? AND log_index <= ? "
                "ORDER BY market, stamp_ns, log_index, ordinal",
                (*some, RESOLVED, VOIDED, *moment),
            )
        )
    for market in markets:
        if market not in prices:
            prices[market] = last_price(transaction, market, *moment)
    return prices


def read_costs(
    transaction: Transaction, account: int, markets: Sequence[int]
) -> list[PositionCost]:
    """Return the answer of `History.costs`."""
    columns, wanted = ", ".join(PositionCost._fields), sorted(set(markets))
    if transaction.kind == "postgresql":
        # With IN, the plan of a prepared statement reads all rows of the account.
        rows = transaction.rows(
            "SELECT p.* FROM unnest(CAST(? AS BIGINT[])) AS wanted (number), LATERAL "  # noqa: S608 - names from the program
            f"(SELECT {columns} FROM history_positions "
            "WHERE account = ? AND market = wanted.number LIMIT 1) AS p ORDER BY market",
            (array_text(wanted), account),
        )
        return [PositionCost(*row) for row in rows]
    return [
        PositionCost(*row)
        for places, some in in_lists(wanted)
        for row in transaction.rows(
            f"SELECT {columns} FROM history_positions "  # noqa: S608 - only placeholders
            f"WHERE account = ? AND market IN ({places}) ORDER BY market",
            (account, *some),
        )
    ]
