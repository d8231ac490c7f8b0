"""Splits a long request into steps, between which the event loop serves other clients."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.metering import current_step
from quorumbook.config.clocks import thread_time

STEP_SECONDS: Final = 0.001
AT_ONCE: Final = 16


async def end_long_step() -> None:
    """Let others run if this step has been long. Its time is charged when it ends."""
    meter = current_step.meter
    if meter is None or thread_time() - meter.step_began > STEP_SECONDS:
        await asyncio.sleep(0)


async def next_turn() -> None:
    """Do the same, and also wait while the client has no processor time left."""
    await end_long_step()
    meter = current_step.meter
    if meter is not None and meter.processor.must_wait:
        await meter.processor.turn(next_turn)


async def parts_of[Item](items: Sequence[Item], size: int) -> AsyncIterator[Sequence[Item]]:
    """Yield `size` items at a time, with a `next_turn` between two parts."""
    for begin in range(0, len(items), size):
        if begin:
            await next_turn()
        yield items[begin : begin + size]


async def map_in_parts[Item, Result](
    work: Callable[[Item], Result], items: Sequence[Item], size: int = 100
) -> list[Result]:
    """Return `work` of each item."""
    return [work(one) async for some in parts_of(items, size) for one in some]


async def gather_in_parts[Item, Result](
    work: Callable[[Item], Awaitable[Result]], items: Sequence[Item], size: int = AT_ONCE
) -> list[Result]:
    """Return `work` of each item. The items of one part wait for their queries at the same time."""
    found: list[Result] = []
    async for some in parts_of(items, size):
        found += await asyncio.gather(*map(work, some)) if len(some) > 1 else [await work(some[0])]
    return found
