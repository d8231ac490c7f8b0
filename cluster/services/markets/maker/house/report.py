"""The house's profit and exposure, from the history."""

from typing import Final, NamedTuple

from quorumbook.client.history import History
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.parlays import IS_OPEN, LEGS, PARLAYS
from quorumbook.node.domain.terms import LegResult
from quorumbook.node.domain.units import PRICE_SCALE

_LEGS_SHOWN: Final = 10


class LegExposure(NamedTuple):
    """The open parlays that wait for one side of a market."""

    market: int
    event: str
    side: str
    parlays: int
    payout: int


class HouseReport(NamedTuple):
    """Money is in micro-USDC."""

    account: int
    cash: int
    realized: int
    unrealized: int
    open_parlays: int
    payout: int
    """What the open parlays pay if all win."""
    at_risk: int
    """That payout, less the bettors' stakes."""
    legs: list[LegExposure]
    """Those with the highest payouts."""


def read_house(database: Database, maker: int) -> HouseReport | None:
    """Return the figures of the maker's house, if it has one. Raises DatabaseError."""
    with database.transaction(read_only=True) as transaction:
        query = "SELECT account FROM history_accounts WHERE owner > 0 AND owner = ?"
        own = [row[0] for row in transaction.rows(query, (maker,))]
        if not own or not transaction.has_table(PARLAYS):
            return None
        query = "SELECT COALESCE(MAX(market), 0) FROM history_positions WHERE account = ?"
        # Parlays have the highest numbers, so this is the subaccount that has sold the newest.
        house = max(own, key=lambda one: (transaction.rows(query, (one,)), one))
        ((count, lots, stakes),) = transaction.rows(
            f"SELECT COUNT(*), SUM(lots), SUM(lots * price) FROM {PARLAYS} "  # noqa: S608 - names from the program
            f"WHERE house = ? AND {IS_OPEN}",
            (house,),
        )
        legs = _largest_legs(transaction, house)
    history, payout = History(database), int(lots or 0) * PRICE_SCALE
    cash, realized = (
        history.balance(house).cash,
        sum(one.profit for one in history.standings([house])),
    )
    unrealized = sum(held.unrealized for held in history.positions(house, with_closed=False))
    at_risk = payout - int(stakes or 0)
    return HouseReport(house, cash, realized, unrealized, count, payout, at_risk, legs)


def _largest_legs(transaction: Transaction, house: int) -> list[LegExposure]:
    rows = transaction.rows(
        "SELECT leg, e.name, is_yes, parlays, lots FROM ("  # noqa: S608 - names from the program
        f"SELECT leg, is_yes, COUNT(*) AS parlays, SUM(lots) AS lots FROM {PARLAYS} "
        f"JOIN {LEGS} USING (account, market) WHERE house = ? AND {IS_OPEN} AND result = ? "
        "GROUP BY leg, is_yes) AS sums JOIN history_markets m ON m.market = leg "
        "JOIN history_events e USING (event) ORDER BY lots DESC, leg, is_yes LIMIT ?",
        (house, int(LegResult.OPEN), _LEGS_SHOWN),
    )
    return [
        LegExposure(market, event, "yes" if is_yes else "no", count, int(lots) * PRICE_SCALE)
        for market, event, is_yes, count, lots in rows
    ]
