"""The results and prices that `valuation` needs, as they were known at a recorded moment."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.books import Levels
from quorumbook.client.history.candles import last_price
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.order_lists import read_resting
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.parlays import read_legs
from quorumbook.client.history.past_books import books_at
from quorumbook.client.history.proposals import read_proposed
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay
from quorumbook.client.valuation import (
    Bids,
    Estimate,
    Prices,
    Result,
    estimate,
    has_winner,
    price_of_legs,
)
from quorumbook.node.domain.terms import ASK, BID, RESOLVED, VOIDED, Intent, LegResult

NOW: Final = (FOREVER_NS, FOREVER_NS)
"""As a moment: after everything that is recorded."""


class PastPrices(NamedTuple):
    """By market. An open parlay whose legs are not recorded is left out."""

    of_markets: dict[int, Result | Estimate]
    of_account: dict[int, Prices]
    """The same, except that others' bids count for a subaccount."""


def read_prices(
    transaction: Transaction, account: int, markets: Collection[int], moment: tuple[int, int]
) -> PastPrices:
    """Return what an account's markets and parlays count as at a time and a log index."""
    final = _final(transaction, [*markets], moment)
    running = [market for market in markets if is_parlay(market) and market not in final]
    parlays = read_legs(transaction, 0, running)
    of_legs = {leg.market for legs in parlays.values() for leg in legs}
    final |= _final(transaction, [*of_legs.difference(markets)], moment)
    undecided = {market for market in of_legs.union(markets) if not is_parlay(market)} - {*final}
    results = final | _proposed(transaction, undecided, moment)
    books = books_at(transaction, undecided - {*results}, moment)
    of_markets: dict[int, Result | Estimate] = {**results}
    for market, levels in books.items():
        bid = max((price for side, price in levels if side == BID), default=0)
        ask = min((price for side, price in levels if side == ASK), default=0)
        of_markets[market] = estimate(bid, ask, last_price(transaction, market, *moment) or 0)
    of_account: dict[int, Prices] = {**of_markets}
    if books and moment == NOW:  # Whose orders a past book had is not recorded.
        of_account |= _bids_of_others(transaction, account, books)
    for parlay, legs in parlays.items():
        known = legs if moment == NOW else [_as_known(leg, final) for leg in legs]
        of_markets[parlay] = price_of_legs(known, of_markets)
        of_account[parlay] = price_of_legs(known, of_account)
    return PastPrices(of_markets, of_account)


def _as_known(leg: ParlayLeg, final: Collection[int]) -> ParlayLeg:
    """Return a leg without the result that it got later. Only its last state is recorded."""
    return leg if leg.market in final else leg._replace(result=LegResult.OPEN)


def _final(
    transaction: Transaction, markets: Sequence[int], moment: tuple[int, int]
) -> dict[int, Result]:
    return {
        market: Result(price)
        for places, some in in_lists(markets)
        for market, price in transaction.rows(
            f"SELECT market, price FROM history_market_states WHERE market IN ({places}) "  # noqa: S608 - only placeholders
            "AND state IN (?, ?) AND stamp_ns <= ? AND log_index <= ? "
            "ORDER BY market, stamp_ns, log_index, ordinal",
            (*some, RESOLVED, VOIDED, *moment),
        )
    }


def _proposed(
    transaction: Transaction, markets: Collection[int], moment: tuple[int, int]
) -> dict[int, Result]:
    """Return the proposed results. A proposal for an exclusive event names only the winner."""
    events = _exclusive_events(transaction, [*markets])
    answers = {market for own in events for market in own}
    proposed = read_proposed(transaction, [*answers.union(markets)], moment)
    results = {market: Result(price) for market, price in proposed.items()}
    results |= _final(transaction, [*answers.difference(markets)], moment)
    for own in events:
        if has_winner(map(results.get, own)):
            results |= {market: Result(0) for market in own if market not in results}
    return {market: results[market] for market in markets if market in results}


def _exclusive_events(transaction: Transaction, markets: Sequence[int]) -> list[set[int]]:
    """Return all markets of each exclusive event to which some markets belong."""
    events: defaultdict[int, set[int]] = defaultdict(set)
    for places, some in in_lists(markets):
        for event, market in transaction.rows(
            "SELECT event, market FROM history_markets WHERE event IN (SELECT event FROM "  # noqa: S608 - only placeholders
            f"history_markets JOIN history_events USING (event) WHERE market IN ({places}) "
            "AND kind = 1)",
            tuple(some),
        ):
            events[event].add(market)
    return [*events.values()]


def _bids_of_others(
    transaction: Transaction, account: int, books: Mapping[int, Levels]
) -> dict[int, Bids]:
    """Return the books without the orders of a subaccount's family; nothing for other accounts."""
    row = transaction.row("SELECT owner FROM history_accounts WHERE account = ?", (account,))
    if not row or not (owner := row[0]):
        return {}
    found = {market: Bids(Counter(), Counter()) for market in books}
    for market, levels in books.items():
        for (side, price), lots in levels.items():
            found[market].add(Intent.BUY_YES if side == BID else Intent.SELL_YES, price, lots)
    query = "SELECT account FROM history_accounts WHERE owner > 0 AND owner = ?"
    for (member,) in [(owner,), *transaction.rows(query, (owner,))]:
        for market, intent, price, leaves in read_resting(transaction, member):
            if market in found:
                found[market].add(Intent(intent), price, -leaves)
    return found
