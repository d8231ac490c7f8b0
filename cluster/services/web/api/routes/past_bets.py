"""What an account has staked in markets and parlays, and what they have paid."""

from collections.abc import Iterable, Sequence
from functools import partial
from itertools import pairwise
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.client.history.records import EntryType, PositionCost, StatementEntry
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay
from quorumbook.cluster.services.web.api.routes.public import show_market
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.api.trading.agents import agent_accounts
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.held_legs import HeldLeg, held_leg
from quorumbook.cluster.services.web.views.market_views import MarketView

operations: Final = Operations("History")
ENTRIES_READ: Final = 200
"""So many of an account's entries in one market are read for its stake."""


class PastBetsQuery(msgspec.Struct, frozen=True):
    """Up to 25 markets or parlays, with commas between their numbers."""

    markets: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10}){0,24}$")]


class BetMarketsQuery(msgspec.Struct, frozen=True):
    """Up to 100 markets, with commas between their numbers."""

    ids: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10}){0,99}$")]


class PaidShares(msgspec.Struct, frozen=True):
    """The shares that were held at the result, their cost with fees, and what they paid."""

    yes: str
    no: str
    stake: str
    paid: str


class PastBet(msgspec.Struct, frozen=True):
    """A market or a parlay in which the account has traded. Only a parlay has `legs`.

    `stake` is what all its purchases have cost with fees, also those that were sold. `profit` is
    what its sales and its payout have realized. `payout` is null before the result, and if no
    shares were left by then. `stake` and `payout` can be missing for a very busy account or a
    removed history.
    """

    market: int
    legs: list[HeldLeg]
    payout: PaidShares | None
    profit: str
    stake: str | None = None


@operations.get("/v1/past-bets", Access.READ, for_play_money=True)
async def list_past_bets(call: Call, query: PastBetsQuery) -> Page[PastBet]:
    """List the account's stake, payout and profit in some markets or parlays."""
    account, markets = call.account, [*map(int, query.markets.split(","))]
    await call.services.history_lag.require_account(account)

    def read(history: History) -> list[PastBet]:
        traded = [cost for cost in history.costs(account, markets) if cost.market]
        legs = history.parlay_legs([cost.market for cost in traded if is_parlay(cost.market)])
        return [_bet(history, account, cost, legs.get(cost.market, ())) for cost in traded]

    return Page(await call.services.past.ask(read))


@operations.get("/v1/past-bets/markets", Access.READ, for_play_money=True)
async def list_markets_of_bets(call: Call, query: BetMarketsQuery) -> Page[MarketView]:
    """List the markets of the account's bets.

    These are those of `ids` in which it or its agents have traded, or have placed one of their last
    200 orders. A banned member of an invitation-only exchange can read no others.
    """
    services, wanted = call.services, {*map(int, query.ids.split(","))}
    accounts = [call.account, *await agent_accounts(call)]
    await services.history_lag.require_accounts(accounts)

    def read(history: History) -> list[int]:
        own = {cost.market for one in accounts for cost in history.costs(one, [*wanted])}
        # An order without a fill leaves no position.
        for account in accounts:
            own.update(one.market for one in history.orders(account, limit=ENTRIES_READ).items)
        return sorted(wanted & own, reverse=True)

    numbers = await services.past.ask(read)
    await services.load(Kind.MARKET, numbers)
    known = [one for one in numbers if one in services.markets.markets]
    return Page(await gather_in_parts(partial(show_market, services), known))


def _bet(history: History, account: int, cost: PositionCost, legs: Iterable[ParlayLeg]) -> PastBet:
    entries, cursor = history.entries(account, market=cost.market, limit=ENTRIES_READ)
    is_whole = entries and not cursor and entries[-1].kind != EntryType.BROUGHT_FORWARD
    return PastBet(
        cost.market,
        [held_leg(leg) for leg in legs],
        None if cost.yes or cost.no else _payout(entries),
        money_text(cost.profit),
        money_text(_stake(entries)) if is_whole else None,
    )


def _stake(entries: Sequence[StatementEntry]) -> int:
    """Return by how much the cost of a position has risen in all. The newest entry is first."""
    costs = [*(one.yes_cost + one.no_cost for one in entries), 0]
    return sum(max(0, after - before) for after, before in pairwise(costs))


def _payout(entries: Sequence[StatementEntry]) -> PaidShares | None:
    for entry, before in pairwise(entries):
        if entry.kind == EntryType.REDEEM:
            return PaidShares(
                shares_text(before.yes),
                shares_text(before.no),
                money_text(before.yes_cost + before.no_cost),
                money_text(entry.amount),
            )
    return None
