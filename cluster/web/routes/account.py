"""Operations on the caller's account."""

import asyncio
from functools import partial
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import ClientError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import AccountRecord, PositionRecord
from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.web.fairness.long_work import map_in_parts
from quorumbook.cluster.web.services import Services
from quorumbook.cluster.web.serving.operations import Access, Call, Operations
from quorumbook.cluster.web.venue.agent_worth import KeptPrices, worth_of
from quorumbook.cluster.web.venue.position_costs import PositionCosts
from quorumbook.cluster.web.views.amounts import money_text, share_price, shares_text
from quorumbook.cluster.web.views.order_views import average_text
from quorumbook.node.domain.units import PRICE_SCALE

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

    `value` is what they are worth at the market's price, and `profit` that less their cost. The
    average price and the profit need the history, and are null while it is missing or behind.

    For a key with a budget of its own, `value` is what other owners bid for the shares, or what a
    proposed result pays. `without_bid` of its shares count as 0.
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


@operations.get("/v1/balances", Access.READ)
async def get_balances(call: Call) -> Balances:
    """Get the cash of the account."""
    balances = await read_balances(call.services, call.account, linearizable=True)
    name = await call.services.play_currency()
    return msgspec.structs.replace(balances, play_currency=name or None)


@operations.get("/v1/positions", Access.READ)
async def list_positions(call: Call) -> Positions:
    """List the shares that the account holds."""
    read = read_agent_positions if call.caller.slot else read_positions
    return Positions(await read(call.services, call.account, linearizable=True))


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


async def read_positions(services: Services, account: int, *, linearizable: bool) -> list[Position]:
    """Return the shares of an account."""
    found = await services.exchange.client.queries.positions(account, linearizable=linearizable)
    held = [one for one in found if is_listed(one)]
    costs = await _costs(services, account, held)
    return await map_in_parts(lambda one: valued_position(services, one, costs[one.market]), held)


async def read_agent_positions(
    services: Services, account: int, *, linearizable: bool, kept: KeptPrices | None = None
) -> list[Position]:
    """Return the same at prices that the account cannot move."""
    queries = services.exchange.client.queries
    worth = await worth_of(queries, [account], linearizable=linearizable, kept=kept)
    held = [one for one in worth[account].positions if is_listed(one.position)]
    costs = await _costs(services, account, [one.position for one in held])
    return [
        msgspec.structs.replace(
            _position(one, value, costs[one.market]), without_bid=shares_text(without_bid)
        )
        for one, value, without_bid in held
    ]


async def read_holdings(
    services: Services, account: int, agent_prices: KeptPrices | None = None
) -> Holdings:
    """Return cash and shares as any node has them now; with `agent_prices`, as an agent's."""
    read = partial(read_agent_positions, kept=agent_prices) if agent_prices else read_positions
    return Holdings(
        *await asyncio.gather(
            read_balances(services, account, linearizable=False),
            read(services, account, linearizable=False),
        )
    )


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


def valued_position(services: Services, one: PositionRecord, cost: int | None) -> Position:
    """Return a position with its value at the market's price."""
    return _position(one, _market_value(one, services.markets.tickers.get(one.market)), cost)


def _position(one: PositionRecord, value: int | None, cost: int | None) -> Position:
    yes, no = one.yes_free + one.yes_locked, one.no_free + one.no_locked
    return Position(
        one.market,
        shares_text(yes),
        shares_text(one.yes_locked),
        shares_text(no),
        shares_text(one.no_locked),
        None if value is None else money_text(value),
        None if cost is None or (yes and no) else average_text(cost, yes or no),
        None if cost is None or value is None else money_text(value - cost),
    )


async def _costs(
    services: Services, account: int, held: list[PositionRecord]
) -> dict[int, int | None]:
    return await PositionCosts(
        services.past, services.history_lag, account, services.account_feeds.running(account)
    ).of(held)


def _market_value(one: PositionRecord, ticker: Ticker | None) -> int | None:
    price = None if ticker is None else share_price(ticker.bid, ticker.ask, ticker.last_price)
    if price is None:
        return None
    yes, no = one.yes_free + one.yes_locked, one.no_free + one.no_locked
    return yes * price + no * (PRICE_SCALE - price)
