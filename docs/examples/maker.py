"""A small market maker: it offers to buy YES and NO, each a little below its value."""

import asyncio
from contextlib import suppress
from decimal import Decimal

from quorumbook import Client, Intent, OrderClosed, OrderFilled, RejectedError, Scope, TimeInForce

MARKET = "Rain tomorrow"
VALUE = Decimal("0.50")  # of one share of YES, in your opinion
PROFIT = Decimal("0.01")  # that you want to make on each share
SIZE = 5  # shares in each order
MOST = 100  # shares that you are willing to hold
STEP = Decimal("0.002")  # how much less you pay for each share that you hold already
RETRY = 2  # seconds after a rejection


async def quote(client: Client) -> set[int]:
    """Replace our orders by new ones, at prices that fit what we hold now. Return their IDs."""
    await client.orders.cancel_all(MARKET)
    positions = await client.queries.positions(market=MARKET)
    held = sum(position.yes_shares - position.no_shares for position in positions)

    value = VALUE - STEP * held
    yes, no = round(value - PROFIT, 2), round(1 - value - PROFIT, 2)
    orders = set()
    for intent, price, shares_held in ((Intent.BUY_YES, yes, held), (Intent.BUY_NO, no, -held)):
        if shares_held < MOST:
            # A post-only order never takes, so it pays no taker's fee and never has to wait.
            reply = await client.orders.place(
                MARKET, intent, price=price, shares=SIZE, time_in_force=TimeInForce.POST_ONLY
            )
            orders.add(reply.result)
    print(f"holding {held} YES; buying YES at {yes} and NO at {no}", flush=True)
    return orders


async def main() -> None:
    """Quote now, and again whenever one of our orders fills or is cancelled."""
    async with Client.local(key="alice") as client:
        await client.accounts.cancel_on_disconnect(Scope.KEY)
        events = await client.market_data.executions()
        while True:
            try:
                orders = await quote(client)
            except RejectedError as error:  # Such as a halt, or a price that would take.
                print(f"trying again in {RETRY} s: {error.explanation}", flush=True)
                await asyncio.sleep(RETRY)
                continue
            async for event in events:
                if isinstance(event, OrderFilled | OrderClosed) and event.order_id in orders:
                    break


with suppress(KeyboardInterrupt):
    asyncio.run(main())
