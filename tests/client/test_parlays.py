"""Parlays, heartbeats and rate factors through the SDK and the gateway."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import NamedTuple

import pytest

from quorumbook.client import ArgumentError, Client, QueryRefusedError
from quorumbook.client.errors import LegRejectedError
from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
from quorumbook.cluster.services.web.exchange.venue.account_worth import worth_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import MARKET_CLOSE, MARKET_OPEN, MARKET_RESOLVE
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    NET,
    DeclineReason,
    Intent,
    LegResult,
    ParlayState,
)
from tests.client.test_client import client_of
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, set_leader, three_nodes

pytestmark = pytest.mark.integration

ALICE, HOUSE = 2, 3
USDC = 10**6
LEGS = (ParlayLeg(1, is_yes=True, price=5_000), ParlayLeg(2, is_yes=False, price=4_000))


class Exchange(NamedTuple):
    """Three unprotected nodes, so the operator can act as a broker."""

    nodes: list[SingleNode]
    operator: Client
    maker: Client
    alice: Client

    async def buy(self, account: int = ALICE) -> int:
        """Let Alice pay 10 USDC for 50, and return the parlay's number."""
        reply = await self.operator.parlays.place(LEGS, parlay_price(LEGS), 5_000, account=account)
        bid = await self.maker.queries.parlay(reply.result, HOUSE)
        assert bid is not None
        await self.maker.parlays.accept(bid.parlay, bid.order_id, account=HOUSE)
        return bid.parlay

    async def resolve(self, market: int, price: int) -> None:
        execute = self.operator.orders.sender.execute
        await execute(lambda f: f.lifecycle(MARKET_CLOSE, market, 0))
        await execute(lambda f: f.lifecycle(MARKET_RESOLVE, market, price))

    def wait(self, seconds: int) -> None:
        node = self.nodes[0]
        node.begins_ns = node.venue.stamp_ns + seconds * 10**9
        node.commit([], 0)


@asynccontextmanager
async def exchange() -> AsyncIterator[Exchange]:
    async with asyncio.timeout(120), three_nodes() as nodes, client_of(nodes, OPERATOR) as operator:
        execute = operator.orders.sender.execute
        await execute(lambda f: f.account_open(NET, b"m" * 20, bytes(TRADERS[0].verify_key)))
        await execute(lambda f: f.account_open(NET, b"a" * 20, bytes(TRADERS[1].verify_key)))
        await execute(lambda f: f.deposit(1, 1_000 * USDC, 1))
        await execute(lambda f: f.deposit(ALICE, 100 * USDC, 2))
        await execute(lambda f: f.event_create(0, "weather"))
        await execute(lambda f: f.market_create(1, 100, 0, 0, "rain"))
        await execute(lambda f: f.market_create(1, 100, 0, 0, "wind"))
        await execute(lambda f: f.lifecycle(MARKET_OPEN, 1, 0))
        await execute(lambda f: f.lifecycle(MARKET_OPEN, 2, 0))
        assert await operator.queries.house() is None
        assert (await operator.admin.set_house(b"m" * 20, 10)).result == HOUSE
        await execute(lambda f: f.transfer(1, HOUSE, 1_000 * USDC, 1))
        async with client_of(nodes, TRADERS[0]) as maker, client_of(nodes, TRADERS[1]) as alice:
            yield Exchange(nodes, operator, maker, alice)


def on_exchange(test: Callable[[Exchange], Awaitable[None]]) -> Callable[[], None]:
    """Run a test with an exchange of its own."""

    async def run() -> None:
        async with exchange() as at:
            await test(at)

    return lambda: asyncio.run(run())


@on_exchange
async def test_parlay_is_listed_for_both_sides_until_it_pays(at: Exchange) -> None:
    number = await at.buy()
    (held,) = await at.alice.queries.parlays()
    assert (held.parlay, held.state, held.legs) == (number, ParlayState.OPEN, LEGS)
    assert await at.maker.queries.parlays(HOUSE) == [held]
    assert await at.alice.queries.house() == (HOUSE, 1, 10, 1, 1)
    assert [one.number for one in await at.alice.queries.markets()] == [1, 2]

    await at.resolve(1, 10_000)
    await at.resolve(2, 5_000)

    paid, account = await at.alice.queries.parlay(number), await at.alice.queries.account()
    assert paid is not None
    assert account is not None
    assert [one.result for one in paid.legs] == [LegResult.WON, LegResult.DROPPED]
    assert (paid.final_price, account.cash_free) == (4_000, 110 * USDC)
    assert await at.alice.queries.parlays() == []
    at.wait(61)
    assert await at.alice.queries.parlay(number) is None
    assert await at.alice.queries.market(number) is None


@on_exchange
async def test_owner_sees_an_agents_parlay_valued_at_its_stake(at: Exchange) -> None:
    agent = (await at.alice.orders.sender.execute(lambda f: f.subaccount_open(ALICE, NET))).result
    await at.alice.accounts.transfer(agent, 10 * USDC, 1)
    await at.buy(agent)

    for reader in (at.alice, at.operator):
        assert (await worth_of(reader.queries, [agent]))[agent].value == 10 * USDC


@on_exchange
async def test_other_accounts_cannot_read_a_parlay(at: Exchange) -> None:
    number = await at.buy()

    assert await at.maker.queries.parlay(number) is None
    with pytest.raises(QueryRefusedError):
        await at.maker.queries.parlay(number, ALICE)
    with pytest.raises(QueryRefusedError):
        await at.alice.queries.parlays(HOUSE)


@on_exchange
async def test_house_declines_one_cash_out_and_accepts_the_next(at: Exchange) -> None:
    number = await at.buy()
    sale = await at.operator.parlays.cash_out(number, 9_000, account=ALICE)
    await at.maker.parlays.decline(number, sale.result, DeclineReason.STALE_PRICE, 2, account=HOUSE)
    sale = await at.operator.parlays.cash_out(number, 1_900, account=ALICE)
    set_leader(at.nodes, at.nodes[1])

    await at.maker.parlays.accept(number, sale.result, account=HOUSE)

    sold = await at.operator.queries.parlay(number)
    assert sold is not None
    assert (sold.state, sold.final_price) == (ParlayState.CASHED_OUT, 1_900)


@on_exchange
async def test_rejection_names_the_leg(at: Exchange) -> None:
    await at.resolve(2, 0)

    with pytest.raises(LegRejectedError) as caught:
        await at.buy()

    assert (caught.value.code, caught.value.leg) == (Code.MARKET_NOT_OPEN, 2)
    for legs in (LEGS * 5, [LEGS[0]._replace(price=70_000), LEGS[1]]):
        with pytest.raises(ArgumentError):
            await at.operator.parlays.place(legs, 2_000, 5_000, account=ALICE)


@on_exchange
async def test_orders_last_as_long_as_the_heartbeats_also_after_a_failover(at: Exchange) -> None:
    await at.alice.orders.place(1, Intent.BUY_YES, 4_000, 500)
    for earlier in (0, 1, 1):
        assert (await at.alice.orders.heartbeat(10 * 10**9)).filled == earlier
        at.wait(9)
    set_leader(at.nodes, at.nodes[1])
    assert len(await at.alice.queries.open_orders()) == 1

    at.wait(2)

    assert await at.alice.queries.open_orders() == []


@on_exchange
async def test_owner_reads_its_raised_rate(at: Exchange) -> None:
    await at.operator.admin.configure(Limit.RATE_REFILL, 100)
    await at.operator.admin.set_rate_factor(b"m" * 20, 20)

    rates = [await at.maker.queries.rate_limit(HOUSE), await at.alice.queries.rate_limit()]

    assert [one[:3] for one in rates if one] == [(1, 20, 2_000), (ALICE, 1, 100)]
    assert await at.operator.queries.rate_factors() == {1: 20}
    with pytest.raises(QueryRefusedError):
        await at.alice.queries.rate_factors()
