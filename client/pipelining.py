"""Lets independent requests share their round trips, with the results and errors of a loop."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, Final

AT_ONCE: Final = 64
"""Far below a session's window. A reader itself keeps to a node's limit on waiting queries."""


async def each[Item, Result](
    work: Callable[[Item], Awaitable[Result]], items: Iterable[Item], at_once: int = AT_ONCE
) -> list[Result]:
    """Return `work` of each item. They start in their order, and up to `at_once` run at a time.

    It raises the error of the first item that fails, once the earlier ones are done. Later ones
    are cancelled then, but a command that they have sent may still be executed.
    """
    running: deque[asyncio.Future[Result]] = deque()
    results: list[Result] = []
    try:
        for item in items:
            if len(running) == at_once:
                results.append(await running.popleft())
            running.append(asyncio.ensure_future(work(item)))
        while running:
            results.append(await running.popleft())
    finally:
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)
    return results


async def each_after_first[Item, Result](
    work: Callable[[Item], Awaitable[Result]], items: Sequence[Item], at_once: int = AT_ONCE
) -> list[Result]:
    """Do as `each`, but finish the first item alone. So what fails for all is sent only once."""
    return [*await each(work, items[:1]), *await each(work, items[1:], at_once)]


if TYPE_CHECKING:
    together = asyncio.gather  # For its overloads, which give each result its own type.
else:

    async def together(*requests: Awaitable[Any]) -> tuple[Any, ...]:
        """Return the results of a few different requests. Errors are raised as by `each`."""
        return tuple(await each(lambda request: request, requests, len(requests)))
