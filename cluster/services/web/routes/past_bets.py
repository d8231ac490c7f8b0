"""What an account has staked in markets and parlays, and what they have paid."""

from itertools import pairwise
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.client.history.records import EntryType
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.services.web.http.lists import Page
from quorumbook.cluster.services.web.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.held_legs import HeldLeg, held_leg

operations: Final = Operations("History")
_LAST_ENTRIES: Final = 4
"""A payout is among the last entries in its market, and the one before it has the stake."""


class PastBetsQuery(msgspec.Struct, frozen=True):
    """Up to 25 markets or parlays, with commas between their numbers."""

    markets: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10}){0,24}$")]


class PaidShares(msgspec.Struct, frozen=True):
    """The shares that were held at the result, their cost with fees, and what they paid."""

    yes: str
    no: str
    stake: str
    paid: str


class PastBet(msgspec.Struct, frozen=True):
    """A market or a parlay in which the account has traded. Only a parlay has `legs`.

    `profit` is what its sales and its payout have realized. `payout` is null before the result, and
    if no shares were left by then. It can be missing for a very busy account or a removed history.
    """

    market: int
    legs: list[HeldLeg]
    payout: PaidShares | None
    profit: str


@operations.get("/v1/past-bets", Access.READ)
async def list_past_bets(call: Call, query: PastBetsQuery) -> Page[PastBet]:
    """List the account's stake, payout and profit in some markets or parlays."""
    account, markets = call.account, [*map(int, query.markets.split(","))]
    await call.services.history_lag.require_account(account)

    def read(history: History) -> list[PastBet]:
        traded = [cost for cost in history.costs(account, markets) if cost.market]
        legs = history.parlay_legs([cost.market for cost in traded if is_parlay(cost.market)])
        return [
            PastBet(
                cost.market,
                [held_leg(leg) for leg in legs.get(cost.market, ())],
                None if cost.yes or cost.no else _payout(history, account, cost.market),
                money_text(cost.profit),
            )
            for cost in traded
        ]

    return Page(await call.services.past.ask(read))


def _payout(history: History, account: int, market: int) -> PaidShares | None:
    entries = history.entries(account, market=market, limit=_LAST_ENTRIES).items
    for entry, before in pairwise(entries):
        if entry.kind == EntryType.REDEEM:
            return PaidShares(
                shares_text(before.yes),
                shares_text(before.no),
                money_text(before.yes_cost + before.no_cost),
                money_text(entry.amount),
            )
    return None
