"""An account's positions: all of them at any moment, or some of them now."""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.markets import trading_periods
from quorumbook.client.history.moments import FOREVER_NS, opened_ns, time_before
from quorumbook.client.history.moved_months import enter_moved_months, local_since_ns
from quorumbook.client.history.paging import array_text, in_lists
from quorumbook.client.history.past_prices import NOW, read_prices
from quorumbook.client.history.records import EntryType, PastPosition, PositionCost
from quorumbook.client.valuation import Estimate, value_of
from quorumbook.node.domain.units import PRICE_SCALE

PROFIT_BEFORE_FIRST: Final = (
    f"profit - CASE WHEN kind = {EntryType.FEE_RECEIVED:d} THEN amount ELSE 0 END"
)
"""The profit in a market before an entry that follows no other, because the others were removed.

The account had no shares, or an entry would have brought them forward. So it has sold none.
"""
_COLUMNS: Final = ", ".join(PositionCost._fields)
_OWN: Final = (
    "FROM history_entries WHERE account = p.account AND market = p.market AND stamp_ns >= ?"
)
_LAST: Final = f"""{_OWN} AND stamp_ns <= ? AND log_index <= ?
    ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1"""
_FIRST: Final = f"{_OWN} ORDER BY stamp_ns, log_index, ordinal, part LIMIT 1"
_WITH_ENTRY: Final = {
    "sqlite": """history_positions p JOIN history_entries e ON e.account = p.account
        AND e.market = p.market AND (e.stamp_ns, e.log_index, e.ordinal, e.part) = (
            SELECT stamp_ns, log_index, ordinal, part {entry})""",
    # Written like the other one, it would look for the entry once for each entry.
    "postgresql": "history_positions p, LATERAL (SELECT * {entry}) e",
}


def read_positions(
    transaction: Transaction,
    account: int,
    market: int,
    moment: tuple[int, int],
    *,
    with_closed: bool = True,
) -> list[PastPosition]:
    """Return the answer of `History.positions` at a time and a log index."""
    costs = read_costs_at(transaction, account, market, moment, with_closed=with_closed)
    return with_prices(transaction, account, costs, moment)


def read_costs_at(
    transaction: Transaction,
    account: int,
    market: int,
    moment: tuple[int, int],
    *,
    with_closed: bool = True,
) -> list[PositionCost]:
    """Return the same without prices."""
    transaction.use_indexes()
    chosen = f"p.account = {account:d}" + (f" AND p.market = {market:d}" if market else "")
    query = f"SELECT {_COLUMNS} FROM history_positions p WHERE {chosen}"  # noqa: S608 - numbers
    if moment == NOW and not with_closed:
        query += " AND yes + no > 0"
    found = {row[0]: PositionCost(*row) for row in transaction.rows(query)}
    if moment != NOW:
        found = _at_moment(transaction, account, chosen, found, moment)
    return sorted(one for one in found.values() if with_closed or one.yes + one.no)


def _at_moment(
    transaction: Transaction,
    account: int,
    chosen: str,
    now: dict[int, PositionCost],
    moment: tuple[int, int],
) -> dict[int, PositionCost]:
    """Return what positions were at a moment. Moved months are read only if they must be."""

    def entries(columns: str, entry: str, *values: int) -> dict[int, PositionCost]:
        source = _WITH_ENTRY[transaction.kind].format(entry=entry)
        query = f"SELECT {columns} FROM (SELECT e.* FROM {source} WHERE {chosen}) AS found"  # noqa: S608 - names of this program
        return {row[0]: PositionCost(*row) for row in transaction.rows(query, values)}

    def closed_before_first(since_ns: int) -> dict[int, PositionCost]:
        return entries(f"market, 0, 0, 0, 0, {PROFIT_BEFORE_FIRST}", _FIRST, since_ns)

    local_ns, (at_ns, log_index) = local_since_ns(transaction), moment
    if local_ns and log_index < FOREVER_NS:
        at_ns = time_before(transaction, log_index)
    since_ns = local_ns if at_ns >= local_ns else 0
    if since_ns < local_ns:
        enter_moved_months(transaction)
    found = entries(_COLUMNS, _LAST, since_ns, *moment)
    if not since_ns and transaction.row("SELECT 1 FROM history_removed") is None:
        return found
    later = closed_before_first(since_ns)
    periods = trading_periods(transaction, [*later.keys() - found.keys()] if since_ns else [])
    if opened_ns(transaction, account) < since_ns and any(
        created_ns < since_ns for created_ns, _ in periods.values()
    ):
        enter_moved_months(transaction)
        found, later = entries(_COLUMNS, _LAST, 0, *moment), closed_before_first(0)
    unchanged = {market: one for market, one in now.items() if market not in later}
    return unchanged | {market: one for market, one in later.items() if one.profit} | found


def with_prices(
    transaction: Transaction,
    account: int,
    positions: Sequence[PositionCost],
    moment: tuple[int, int] = NOW,
) -> list[PastPosition]:
    """Return positions with their prices and values at a moment."""
    prices = read_prices(transaction, account, {held.market for held in positions}, moment)
    found = []
    for held in positions:
        of_market = prices.of_markets.get(held.market) or _price_of_purchase(held)
        value = value_of(held.yes, held.no, prices.of_account.get(held.market, of_market))
        found.append(PastPosition(account, *held, of_market.price, value.total))
    return found


def _price_of_purchase(parlay: PositionCost) -> Estimate:
    """Return the price of a parlay whose legs an older recorder has not kept."""
    if parlay.yes:
        return Estimate(parlay.yes_cost // parlay.yes)
    return Estimate(PRICE_SCALE - parlay.no_cost // parlay.no if parlay.no else 0)


def read_costs(
    transaction: Transaction, account: int, markets: Sequence[int]
) -> list[PositionCost]:
    """Return the answer of `History.costs`."""
    wanted = sorted(set(markets))
    if transaction.kind == "postgresql":
        # With IN, the plan of a prepared statement reads all rows of the account.
        rows = transaction.rows(
            "SELECT p.* FROM unnest(CAST(? AS BIGINT[])) AS wanted (number), LATERAL "  # noqa: S608 - names from the program
            f"(SELECT {_COLUMNS} FROM history_positions "
            "WHERE account = ? AND market = wanted.number LIMIT 1) AS p ORDER BY market",
            (array_text(wanted), account),
        )
        return [PositionCost(*row) for row in rows]
    return [
        PositionCost(*row)
        for places, some in in_lists(wanted)
        for row in transaction.rows(
            f"SELECT {_COLUMNS} FROM history_positions "  # noqa: S608 - only placeholders
            f"WHERE account = ? AND market IN ({places}) ORDER BY market",
            (account, *some),
        )
    ]
