"""A small market maker: it offers to buy YES and NO, each a little below its value."""

import asyncio
from decimal import Decimal

from quorumbook import Client, Intent, OrderFilled, Scope

MARKET = "Rain tomorrow"
VALUE = Decimal("0.50")  # of one share of YES, in your opinion
PROFIT = Decimal("0.01")  # that you want to make on each share
SIZE = 5  # shares in each order
MOST = 100  # shares that you are willing to hold
STEP = Decimal("0.002")  # how much less you pay for each share that you hold already


async def quote(client: Client) -> None:
    """Replace our orders by new ones, at prices that fit what we hold now."""
    await client.orders.cancel_all(MARKET)
    positions = await client.queries.positions(market=MARKET)
    held = sum(position.yes_shares - position.no_shares for position in positions)

    value = VALUE - STEP * held
    yes, no = round(value - PROFIT, 2), round(1 - value - PROFIT, 2)
    if held < MOST:
        await client.orders.place(MARKET, Intent.BUY_YES, price=yes, shares=SIZE)
    if held > -MOST:
        await client.orders.place(MARKET, Intent.BUY_NO, price=no, shares=SIZE)
    print(f"holding {held} YES; buying YES at {yes} and NO at {no}", flush=True)


async def main() -> None:
    """Quote now, and again after each fill."""
    async with Client.local(key="alice") as client:
        await client.accounts.cancel_on_disconnect(Scope.KEY)
        events = await client.market_data.executions()
        await quote(client)
        async for event in events:
            if isinstance(event, OrderFilled):
                await quote(client)


asyncio.run(main())
