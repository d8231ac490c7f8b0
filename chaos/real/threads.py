"""Runs work in threads, and waits for them even when it is cancelled."""

import asyncio
from collections.abc import Callable


async def run_in_threads[T](*works: Callable[[], T]) -> list[T]:
    """Call each of `works` in a thread of its own and return the results.

    If the caller is cancelled meanwhile, it still waits for all of them: otherwise a thread could
    create something, such as a mount, after everything was removed.
    """
    running = [asyncio.create_task(asyncio.to_thread(work)) for work in works]
    try:
        await asyncio.wait(running)
    except asyncio.CancelledError:
        await asyncio.gather(*running, return_exceptions=True)
        raise
    return [one.result() for one in running]
