"""Operations on the caller's account."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import ClientError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import AccountRecord, PositionRecord
from quorumbook.client.valuation import Prices, lots_of, value_of
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.venue.account_worth import KeptPrices
from quorumbook.cluster.services.web.exchange.venue.market_prices import read_prices
from quorumbook.cluster.services.web.exchange.venue.position_costs import PositionCosts
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.order_views import average_text

operations: Final = Operations("Account")


class Balances(msgspec.Struct, frozen=True, omit_defaults=True):
    """Cash of an account in USDC: free, set aside for open orders, and on its way out.

    `play_currency` is there only if the cash is play money, and names it.
    """

    cash: str
    locked: str
    withdrawing: str
    play_currency: str | None = None


class Position(msgspec.Struct, frozen=True):
    """Shares in one market, including those set aside for sales.

    `value` is what a final or proposed result pays, or else what they are worth at the last price,
    kept between the best bid and the best offer. `profit` is that less their cost. The average
    price and the profit need the history, and are null while it is missing or behind.

    In an agent's subaccount, shares without a result count as what other owners bid for them.
    `without_bid` of them count as 0.
    """

    market: int
    yes: str
    yes_locked: str
    no: str
    no_locked: str
    value: str | None
    average_price: str | None = None
    profit: str | None = None
    without_bid: str | None = None


class Positions(msgspec.Struct, frozen=True):
    """All positions."""

    data: list[Position]


class Holdings(NamedTuple):
    """What an account has."""

    balances: Balances
    positions: list[Position]


class Valuer:
    """Values the positions of one account."""

    def __init__(self, services: Services, account: int, agent_prices: KeptPrices | None) -> None:
        """Use `of`."""
        self._services = services
        self._account = account
        self._agent_prices = agent_prices

    @classmethod
    async def of(cls, services: Services, account: int, *, has_budget: bool) -> Valuer:
        """Return the one for an account, read with or without a key that has a budget."""
        of_agent = await is_agent(services, account, has_budget=has_budget)
        return cls(services, account, KeptPrices() if of_agent else None)

    async def positions(
        self, held: Sequence[tuple[PositionRecord, int | None]], *, linearizable: bool
    ) -> list[Position]:
        """Return positions with their values, given their costs. Raises ClientError."""
        lots = {position.market: lots_of(position) for position, _ in held}
        prices: Mapping[int, Prices]
        if self._agent_prices is None:
            prices = await read_prices(self._services.markets, lots)
        else:
            queries = self._services.exchange.client.queries
            prices = await self._agent_prices.of(
                queries, self._account, lots, linearizable=linearizable
            )
        return await map_in_parts(lambda pair: _position(*pair, prices[pair[0].market]), held)


async def is_agent(services: Services, account: int, *, has_budget: bool) -> bool:
    """Return whether a caller trades with a budget in a subaccount. Raises ClientError."""
    if not has_budget:
        return False
    family = await services.exchange.client.queries.subaccounts(account, linearizable=False)
    return bool(family) and family[0].owner > 0


@operations.get("/v1/balances", Access.READ, for_play_money=True)
async def get_balances(call: Call) -> Balances:
    """Get the cash of the account."""
    balances = await read_balances(call.services, call.account, linearizable=True)
    name = await call.services.play_currency()
    return msgspec.structs.replace(balances, play_currency=name or None)


@operations.get("/v1/positions", Access.READ, for_play_money=True)
async def list_positions(call: Call) -> Positions:
    """List the shares that the account holds."""
    return Positions(await read_positions(call))


async def read_positions(call: Call) -> list[Position]:
    """Return the shares of the caller's account."""
    services, account = call.services, call.account
    found = await services.exchange.client.queries.positions(account)
    held = [position for position in found if is_listed(position)]
    feed = services.account_feeds.running(account)
    costs = await PositionCosts(services.past, services.history_lag, account, feed).of(held)
    valuer = await Valuer.of(services, account, has_budget=call.caller.slot > 0)
    with_costs = [(position, costs[position.market]) for position in held]
    return await valuer.positions(with_costs, linearizable=True)


async def read_balances(services: Services, account: int, *, linearizable: bool) -> Balances:
    """Return the cash of an account."""
    queries = services.exchange.client.queries
    record, withdrawals = await asyncio.gather(
        queries.account(account, linearizable=linearizable),
        queries.withdrawals(account, linearizable=linearizable),
    )
    if record is None:
        raise ClientError(f"a node does not know account {account} yet")
    return balances_of(record, sum(one.amount for one in withdrawals))


def balances_of(record: AccountRecord, withdrawing: int) -> Balances:
    """Return an account's cash as the API shows it."""
    return Balances(
        money_text(record.cash_free), money_text(record.cash_locked), money_text(withdrawing)
    )


def has_shares(one: PositionRecord) -> bool:
    """Return whether a position has any shares. One with only open orders has none."""
    return bool(one.yes_free or one.yes_locked or one.no_free or one.no_locked)


def is_listed(one: PositionRecord) -> bool:
    """Return whether a position is shown. Programs look up its market, and a parlay has none."""
    return has_shares(one) and not is_parlay(one.market)


def _position(held: PositionRecord, cost: int | None, prices: Prices) -> Position:
    yes, no = lots_of(held)
    value = value_of(yes, no, prices)
    return Position(
        held.market,
        shares_text(yes),
        shares_text(held.yes_locked),
        shares_text(no),
        shares_text(held.no_locked),
        money_text(value.total),
        None if cost is None or (yes and no) else average_text(cost, yes or no),
        None if cost is None else money_text(value.total - cost),
        None if value.lots_without_bid is None else shares_text(value.lots_without_bid),
    )
