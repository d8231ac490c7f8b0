"""The maker's profit and loss, from the history."""

from typing import Final, NamedTuple

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.markets import trading_periods
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.past_prices import NOW
from quorumbook.client.history.positions import read_costs, read_positions
from quorumbook.client.history.profits import read_standings
from quorumbook.client.history.revenue import read_net_fees
from quorumbook.node.domain.terms import FIRST_PARLAY

_MARKETS_AT_ONCE: Final = 200


class EventResult(NamedTuple):
    """What the maker has won or lost in an event, in micro-USDC after fees."""

    event: int
    name: str
    is_settled: bool
    realized: int
    unrealized: int
    """Of the shares that it holds, valued like everybody's."""


class Report(NamedTuple):
    """The maker's account, and its events from the newest. `account` is 0 before a deposit."""

    account: int
    cash: int
    events: list[EventResult]
    fees: int = 0
    """What the whole exchange has kept of all fees."""
    realized: int = 0
    unrealized: int = 0
    """Of all events, also of those that are not listed."""


def read_report(database: Database, address: bytes, limit: int = FOREVER_NS) -> Report:
    """Return the results of an address's account, with `limit` events. Raises DatabaseError."""
    history = History(database)
    with database.transaction(read_only=True) as transaction:
        row = transaction.row("SELECT account FROM history_accounts WHERE address = ?", (address,))
        fees = read_net_fees(transaction)
    if row is None:
        return Report(0, 0, [], fees)
    account, cash = row[0], history.balance(row[0]).cash
    with database.transaction(read_only=True) as transaction:
        realized = sum(one.profit for one in read_standings(transaction, [account]))
        held = read_positions(transaction, account, 0, NOW, with_closed=False)
        unrealized = {one.market: one.unrealized for one in held}
        events = _newest_events(transaction, account, unrealized, limit)
    return Report(account, cash, events, fees, realized, sum(unrealized.values()))


def _newest_events(
    transaction: Transaction, account: int, unrealized: dict[int, int], limit: int
) -> list[EventResult]:
    """Return the results of the newest events in which an account has traded."""
    of_market = {
        market: (event, name)
        for places, some in in_lists(_last_traded(transaction, account, limit))
        for market, event, name in transaction.rows(
            "SELECT market, event, e.name FROM history_markets JOIN history_events e "  # noqa: S608 - only placeholders
            f"USING (event) WHERE event IN ({places})",
            some,
        )
    }
    periods = trading_periods(transaction, [*of_market])
    events: dict[int, EventResult] = {}
    for position in read_costs(transaction, account, [*of_market]):
        event, name = of_market[position.market]
        before = events.get(event, EventResult(event, name, True, 0, 0))  # noqa: FBT003
        events[event] = before._replace(
            is_settled=before.is_settled and periods[position.market][1] < FOREVER_NS,
            realized=before.realized + position.profit,
            unrealized=before.unrealized + unrealized.get(position.market, 0),
        )
    return sorted(events.values(), reverse=True)


def _last_traded(transaction: Transaction, account: int, limit: int) -> list[int]:
    """Return the events of the newest markets in which an account has traded."""
    events: dict[int, None] = {}
    below = FIRST_PARLAY
    while len(events) < limit:
        rows = transaction.rows(
            "SELECT market FROM history_positions WHERE account = ? AND market > 0 AND market < ? "
            "ORDER BY market DESC LIMIT ?",
            (account, below, _MARKETS_AT_ONCE),
        )
        if not rows:
            break
        for places, some in in_lists([market for (market,) in rows]):
            query = (
                f"SELECT event FROM history_markets WHERE market IN ({places}) ORDER BY market DESC"  # noqa: S608 - only placeholders
            )
            events |= dict.fromkeys(event for (event,) in transaction.rows(query, some))
        below = rows[-1][0]
    return [*events][:limit]
