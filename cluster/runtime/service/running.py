"""Runs a program's work until it is stopped."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from contextlib import ExitStack, suppress
from functools import partial
from wsgiref.types import WSGIApplication

import structlog

from quorumbook.cluster.runtime.service.health import Figures, serve
from quorumbook.cluster.runtime.service.log_rotation import reopen_on_signal
from quorumbook.cluster.runtime.service.memory import keep_freeing_memory
from quorumbook.cluster.runtime.service.provider_metrics import ProviderMetrics
from quorumbook.cluster.runtime.service.steps import StepMetrics
from quorumbook.config import Endpoint
from quorumbook.node.passing_errors import wait_out
from quorumbook.node.stop_signals import stopping_with

_log = structlog.get_logger()


def patiently[Result](listen: Callable[[], Result], address: tuple[str, int]) -> Result:
    """Call `listen` until its address exists and is free. This blocks the running task.

    Raises OSError, at the latest after the seconds in QUORUMBOOK_START_WAIT_SECONDS.
    """
    task = asyncio.current_task()

    def attempt() -> Result:
        if task is not None and task.cancelling():  # By Ctrl-C.
            raise asyncio.CancelledError
        try:
            return listen()
        except OSError as error:
            error.filename = str(Endpoint(*address))
            raise

    return wait_out(attempt, lambda reason: _log.warning("program_waits", reason=reason))


async def until_stopped(
    work: Callable[[], Awaitable[None]],
    figures: Figures,
    metrics: tuple[str, int] | None,
    pages: Mapping[str, WSGIApplication] | None = None,
) -> None:
    """Do work until SIGTERM or SIGINT, and serve metrics, health and `pages`. Raises OSError."""
    with ExitStack() as ending:
        if metrics is not None:
            listen = partial(
                serve, figures, *metrics, figures.trouble, pages, [ProviderMetrics(), StepMetrics()]
            )
            ending.callback(patiently(listen, metrics))

        async def logged() -> None:
            _log.info("program_started")
            await work()

        task = asyncio.ensure_future(logged())
        ending.enter_context(stopping_with(task.cancel))
        ending.callback(asyncio.create_task(keep_freeing_memory()).cancel)
        reopen_on_signal()
        with suppress(asyncio.CancelledError):
            await task
    _log.info("program_stopped")
