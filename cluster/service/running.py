"""Runs a program's work until it is stopped."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import ExitStack, suppress

from quorumbook.client.transport.connection import Address
from quorumbook.cluster.service.health import Figures, serve
from quorumbook.cluster.service.log_rotation import reopen_on_signal
from quorumbook.node.stop_signals import stopping_with


async def until_stopped(
    work: Callable[[], Awaitable[None]],
    figures: Figures,
    metrics: Address | None,
) -> None:
    """Do work until SIGTERM or SIGINT, and serve its metrics and health. Raises OSError."""
    with ExitStack() as ending:
        if metrics is not None:
            ending.callback(serve(figures, *metrics, trouble=figures.trouble))
        task = asyncio.ensure_future(work())
        ending.enter_context(stopping_with(task.cancel))
        reopen_on_signal()
        with suppress(asyncio.CancelledError):
            await task
