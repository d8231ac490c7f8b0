"""The house gets the cash of its settings exactly once, whatever it has won or lost since."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from quorumbook.client import Client
from quorumbook.cluster.services.markets.maker.house import cash
from quorumbook.cluster.services.markets.maker.house.cash import CashError, move_cash, moved_cash
from quorumbook.cluster.services.markets.sports.parlay_settings import USDC_MAX
from quorumbook.node.domain.terms import Intent, Scope
from tests.support.markets import USDC
from tests.support.node.gateway_node import set_up_market, with_single_node
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration
MAKER, HOUSE = 1, 4


class Maker:
    """An owner with 10,000 USDC, whose subaccount is the house."""

    def __init__(self, node: SingleNode, client: Client, operator: Client) -> None:
        self.node, self.client, self.operator = node, client, operator

    async def move(self, wanted: int) -> tuple[int, int, int]:
        """Move cash. Return the house's cash, the number of transfers, and their total."""
        await move_cash(self.client, HOUSE, wanted)
        house = self.node.venue.account(HOUSE)
        assert house is not None
        return house.cash_free, *await moved_cash(self.client)

    async def deposit(self, account: int, amount: int) -> None:
        """Stand in for a profit, or for new money."""
        cursor = self.node.venue.state.treasury.deposit_cursor + 1
        await self.operator.orders.sender.execute(lambda out: out.deposit(account, amount, cursor))


@asynccontextmanager
async def maker_at(node: SingleNode) -> AsyncIterator[Maker]:
    node.begins_ns = 1_800_000_000 * 10**9  # A transfer's number may not be ahead of the time.
    await set_up_market(node)
    address = [("127.0.0.1", node.port)]
    async with Client(address, TRADERS[0]) as client, Client(address, OPERATOR) as operator:
        assert await moved_cash(client) == (0, 0)
        assert (await client.accounts.open_subaccount()).result == HOUSE
        yield Maker(node, client, operator)


@with_single_node()
async def test_total_follows_the_setting_and_zero_also_returns_the_profit(node: SingleNode) -> None:
    async with maker_at(node) as maker:
        assert await maker.move(0) == (0, 0, 0)
        assert await maker.move(USDC) == await maker.move(USDC) == (USDC, 1, USDC)
        assert await maker.move(10_000 * USDC) == (10_000 * USDC, 2, 10_000 * USDC)
        await maker.deposit(HOUSE, 1_500_000)
        assert await maker.move(5 * USDC) == (6_500_000, 3, 5 * USDC)
        assert await maker.move(0) == (0, 4, 0)
        await maker.deposit(HOUSE, 7)
        assert await maker.move(0) == (0, 5, 0)


@with_single_node()
async def test_locked_cash_stays_in_the_total_and_a_part_of_a_usdc_counts_whole(
    node: SingleNode,
) -> None:
    async with maker_at(node) as maker:
        await maker.move(10 * USDC)
        await maker.client.orders.place(
            1, Intent.BUY_YES, 5_000, 1_300, account=HOUSE
        )  # It locks 6.50.
        assert await maker.move(USDC) == (500_000, 2, 7 * USDC)
        assert await maker.move(USDC) == (500_000, 2, 7 * USDC)
        assert await maker.move(0) == (0, 3, 7 * USDC)


@with_single_node()
async def test_largest_setting_does_not_spill_into_the_count(node: SingleNode) -> None:
    async with maker_at(node) as maker:
        await maker.deposit(MAKER, USDC_MAX * USDC)
        assert await maker.move(USDC_MAX * USDC) == (USDC_MAX * USDC, 1, USDC_MAX * USDC)


@with_single_node()
async def test_cash_that_cannot_be_moved_is_reported(node: SingleNode) -> None:
    async with maker_at(node) as maker:
        client = maker.client
        with pytest.raises(CashError, match="deposit 10,001"):
            await move_cash(client, HOUSE, 10_001 * USDC)
        await maker.move(USDC)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(cash, "_TRANSFERS_MAX", 1)
            await maker.move(2 * USDC)
            with pytest.raises(CashError, match="by hand"):
                await move_cash(client, HOUSE, 3 * USDC)
        await maker.operator.accounts.activate_kill_switch(Scope.ACCOUNT, MAKER)
        with pytest.raises(CashError, match="cannot be moved"):
            await move_cash(client, HOUSE, 3 * USDC)
