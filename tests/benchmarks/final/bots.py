"""The makers that requote, and the bots that trade or bet. Each has its own key."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from itertools import count, cycle, islice
from pathlib import Path
from random import Random
from typing import Any, Final

from quorumbook import Client, ClientError, Intent, NewOrder, QuoteLeg, Reply, TimeInForce, usdc
from quorumbook.client.commands.batch import run_all

_TICK_SECONDS: Final = 0.1
_LOTS: Final = 10**7
_names: Final = count(time.time_ns() // 1_000)


async def at_rate(a_second: float, tick: float = _TICK_SECONDS) -> AsyncIterator[int]:
    """Yield how many are due. After a delay it catches up, but with at most a second's worth."""
    due, last = 0.0, time.monotonic()
    while True:
        await asyncio.sleep(last + tick - time.monotonic())
        now = time.monotonic()
        due, last = due % 1 + min(1, now - last) * a_second, now
        if due >= 1:
            yield int(due)


async def requote(
    data: Path, name: str, markets: Sequence[int], a_second: float, counts: Counter[str]
) -> None:
    """Keep three offers on each side of each market, and replace them in turn."""
    sides = Intent.BUY_YES, Intent.BUY_NO
    places = [
        (one, side, price) for price in (4900, 4800, 4700) for side in sides for one in markets
    ]
    resting = dict.fromkeys(places, 0)

    async def replace(place: tuple[int, Intent, int]) -> Reply:
        (market, intent, price), new = place, next(_names)
        terms = {"price": price, "lots": _LOTS + new % 1_000 * 100, "client_order_id": new}
        old, resting[place] = resting[place], new
        leg = QuoteLeg(market=market, intent=intent, replaces=old, **terms)
        reply = await client.orders.quote([leg])
        counts["requotes"] += 1
        return reply

    async with Client.local(data, name) as client:
        await asyncio.gather(*map(replace, places))
        turns = cycle(places)
        async for due in at_rate(a_second):
            await run_all(map(replace, islice(turns, due)))


async def trade(
    data: Path, name: str, order: NewOrder, a_second: float, counts: Counter[str]
) -> None:
    """Place the same order again and again, and count those that fill at once."""
    async with Client.local(data, name) as client:
        async for due in at_rate(a_second):
            for reply in await client.orders.place_many([order] * due):
                if isinstance(reply, ClientError):
                    counts["bot's order failed"] += 1
                else:
                    counts["fills"] += reply.filled > 0


async def bet(
    data: Path, name: str, market: int, a_second: float, counts: Counter[str], *, previews: bool
) -> None:
    """Send the leader a signed order for each bet, and with `previews` a preview before it."""
    random = Random(name)
    terms: dict[str, Any] = {"shares": "19", "spend": usdc("10"), "time_in_force": TimeInForce.IOC}

    async def one_bet(intent: Intent) -> None:
        try:
            if previews:
                await client.queries.preview(market, intent, "0.56", linearizable=False, **terms)
            # A web process learns the result of the delay from the account's stream.
            await client.orders.place(market, intent, "0.56", wait=False, **terms)
            counts["bots' bets"] += 1
        except ClientError:
            counts["bot's order failed"] += 1

    async with Client.local(data, name) as client, asyncio.TaskGroup() as bets:
        await client.queries.status(linearizable=True)  # Its queries now go to the leader.
        counts["bots that bet"] += 1
        due = time.monotonic()
        while True:  # Users do not wait for each other, so their bets come at random times.
            due += random.expovariate(a_second)
            await asyncio.sleep(due - time.monotonic())
            bets.create_task(one_bet(random.choice((Intent.BUY_YES, Intent.BUY_NO))))
