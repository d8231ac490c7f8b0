"""Suspends one build's exchange, so that it takes no time from the one that is being measured."""

import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from quorumbook.cluster.operations.public_file.exchange_file import LAUNCH_LIMITS
from tests.support.reference.exchange import ReferenceExchange


@contextmanager
def suspended(exchange: ReferenceExchange) -> Iterator[None]:
    """Stop all its programs during a block."""
    _signal(exchange, signal.SIGSTOP)
    try:
        yield
    finally:
        _signal(exchange, signal.SIGCONT)


@contextmanager
def resumed(exchange: ReferenceExchange) -> Iterator[None]:
    """Let a suspended exchange trade during a block."""
    _signal(exchange, signal.SIGCONT)
    await_trading(exchange)
    yield
    _signal(exchange, signal.SIGSTOP)


def await_trading(exchange: ReferenceExchange) -> None:
    """Wait until orders can fill again after a pause."""
    exchange.await_ready()
    time.sleep(2 * LAUNCH_LIMITS["resume_seconds"])


def _signal(exchange: ReferenceExchange, number: signal.Signals) -> None:
    for processes in exchange.process_ids().values():
        for process in processes:
            _signal_with_children(process, number)


def _signal_with_children(process: int, number: signal.Signals) -> None:
    """Backups and PostgreSQL's vacuum run in child processes."""
    with suppress(FileNotFoundError, ProcessLookupError):  # A child may have just ended.
        os.kill(process, number)
        for task in Path(f"/proc/{process}/task").iterdir():
            for child in (task / "children").read_text().split():
                _signal_with_children(int(child), number)
