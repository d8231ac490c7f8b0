"""What an account has in all, its profit, and the most that it can win."""

import asyncio
from contextlib import suppress
from typing import Final, NamedTuple

import msgspec

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.positions import read_costs
from quorumbook.client.history.profits import read_standings
from quorumbook.client.history.records import PositionCost
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.valuation import best_payout, best_result, value_of
from quorumbook.cluster.runtime.catalogue.refunds import refunded_totals
from quorumbook.cluster.services.web.api.routes.account import is_agent
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.venue.account_worth import (
    Worth,
    market_worth_of,
    worth_of,
)
from quorumbook.cluster.services.web.exchange.venue.market_prices import read_questions
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.order_views import Outcome

operations: Final = Operations("Account")


class Holding(msgspec.Struct, frozen=True):
    """Shares of one side of a market. `stake` is their cost with fees, and needs the history."""

    market: int
    outcome: Outcome
    shares: str
    stake: str | None
    value: str
    profit: str | None
    to_win: str


class Portfolio(msgspec.Struct, frozen=True):
    """What the account has in all, in USDC.

    `total` is the sum of `cash`, `positions_value`, `parlays_value` and `agents_value`. `cash`
    includes what is set aside for orders or on its way out.

    `profit` is `realized` plus the gain on what is still held. Both include the account's agents,
    whose part of `profit` is `agents_profit`. The leaderboard ranks by `realized`. These three and
    `stake` need the history, and are null while it is missing or behind.

    `to_win` is what the account's own shares and parlays, which have cost `stake`, pay at the best
    possible results. With `to_win_is_bound`, parlays link too many matches to try all results, and
    the best may pay less.
    """

    total: str
    cash: str
    positions_value: str
    parlays_value: str
    agents_value: str
    stake: str | None
    to_win: str
    to_win_is_bound: bool
    profit: str | None
    realized: str | None
    agents_profit: str | None
    holdings: list[Holding]


class _Recorded(NamedTuple):
    """What the history has of one account."""

    realized: int
    costs: dict[int, PositionCost]


@operations.get("/v1/portfolio", Access.READ, for_play_money=True)
async def get_portfolio(call: Call) -> Portfolio:
    """Get what the account has in all, its profit, and the most that it can win."""
    services, account = call.services, call.account
    queries = services.exchange.client.queries
    family, withdrawals = await asyncio.gather(
        queries.subaccounts(account), queries.withdrawals(account)
    )
    agents = [record.account for record in family if record.owner == account]
    if await is_agent(services, account, has_budget=call.caller.slot > 0):
        worth = await worth_of(queries, [account])
    else:
        worth = await worth_of(queries, agents)
        worth[account] = await market_worth_of(queries, services.markets, account)
    own = worth[account]
    shares = {market: lots for market, lots in own.lots.items() if not is_parlay(market)}
    markets = {market: found for market, found in own.prices.items() if not is_parlay(market)}
    bets = {number: bet for number, bet in own.parlays.items() if bet.account == account}
    best = best_result(
        shares, bets.values(), markets, await read_questions(services.markets, markets)
    )
    # A parlay that has ended waits for its payout, and a house has the other side of its parlays.
    to_win = best.amount + sum(
        best_payout(*lots, own.prices[market]).total
        for market, lots in own.lots.items()
        if market not in shares and market not in bets
    )
    recorded = await _read_history(services, worth)
    profits = {number: _profit(worth[number], found) for number, found in recorded.items()}
    costs = recorded[account].costs if recorded else {}
    cash = own.cash + sum(withdrawal.amount for withdrawal in withdrawals)
    in_shares = sum(own.value_in(market).total for market in shares)
    with_agents = sum(worth[agent].cash + worth[agent].value for agent in agents)

    def if_recorded(amount: int) -> str | None:
        return money_text(amount) if recorded else None

    sides = await map_in_parts(lambda market: _holdings(own, market, costs.get(market)), [*shares])
    return Portfolio(
        total=money_text(cash + own.value + with_agents),
        cash=money_text(cash),
        positions_value=money_text(in_shares),
        parlays_value=money_text(own.value - in_shares),
        agents_value=money_text(with_agents),
        stake=if_recorded(sum(cost.yes_cost + cost.no_cost for cost in costs.values())),
        to_win=money_text(to_win),
        to_win_is_bound=best.is_bound,
        profit=if_recorded(sum(profits.values())),
        realized=if_recorded(sum(found.realized for found in recorded.values())),
        agents_profit=if_recorded(sum(profits.get(agent, 0) for agent in agents)),
        holdings=[holding for both in sides for holding in both],
    )


async def _read_history(services: Services, worth: dict[int, Worth]) -> dict[int, _Recorded]:
    """Return the costs and realized profits of one moment; nothing if the history lacks them."""
    is_play = bool(await services.play_currency())
    # Accounts with one address share its refunds, which then count for the oldest of them.
    accounts = {services.owners.last_address_of(number): number for number in sorted(worth)[::-1]}

    def read(transaction: Transaction) -> dict[int, _Recorded]:
        realized = dict.fromkeys(worth, 0)
        realized |= {found.account: found.profit for found in read_standings(transaction, [*worth])}
        refunded = refunded_totals(transaction, [*accounts]) if is_play else {}
        for address, (profit, _) in refunded.items():
            realized[accounts[address]] -= profit
        return {
            number: _Recorded(
                realized[number],
                {cost.market: cost for cost in read_costs(transaction, number, [*held.lots])},
            )
            for number, held in worth.items()
        }

    with suppress(Problem, DatabaseError):
        for number in worth:
            await services.history_lag.require_account(number)
        return await services.past.try_read(read) or {}
    return {}


def _profit(worth: Worth, recorded: _Recorded) -> int:
    """Value the shares that the history has, so that a sale meanwhile does not count twice."""
    return recorded.realized + sum(
        value_of(cost.yes, cost.no, worth.prices[market]).total - cost.yes_cost - cost.no_cost
        for market, cost in recorded.costs.items()
    )


def _holdings(worth: Worth, market: int, cost: PositionCost | None) -> list[Holding]:
    lots = worth.lots[market]
    stakes = (cost.yes_cost, cost.no_cost) if cost and (cost.yes, cost.no) == lots else (None, None)
    values, payouts = worth.value_in(market)[:2], best_payout(*lots, worth.prices[market])[:2]
    return [
        Holding(
            market,
            outcome,
            shares_text(held),
            None if stake is None else money_text(stake),
            money_text(value),
            None if stake is None else money_text(value - stake),
            money_text(payout),
        )
        for outcome, held, stake, value, payout in zip(
            (Outcome.YES, Outcome.NO), lots, stakes, values, payouts, strict=True
        )
        if held
    ]
