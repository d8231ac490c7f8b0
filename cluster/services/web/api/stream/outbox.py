"""Writes the messages of streams: once for each socket, and clients in round robin.

A system call costs more than ten messages. So messages gather until it is their socket's turn.
"""

import asyncio
from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.config.clocks import thread_time
from quorumbook.node.round_robin import RoundRobin

_STEP_SECONDS: Final = 0.001


def step_end(paused_at: float) -> float:
    """Return the processor time at which a writer of streams must let other work run again.

    It gets a third of a busy loop, however long the rounds are, so that prices keep flowing.
    """
    now = thread_time()
    return now + max(_STEP_SECONDS, (now - paused_at) / 2)


class Outbox:
    """The sockets that have messages waiting."""

    def __init__(self) -> None:
        """Start empty."""
        self._waiting: RoundRobin[Hashable, Callable[[], None]] = RoundRobin()
        self._is_running = False

    def add(self, client: Hashable, flush: Callable[[], None]) -> None:
        """Call `flush` in a turn of its client."""
        self._waiting.add(client, flush)
        if not self._is_running:
            self._plan()

    def _plan(self) -> None:
        self._is_running = bool(self._waiting)
        if self._is_running:
            asyncio.get_running_loop().call_soon(self._write, thread_time())

    def _write(self, paused_at: float) -> None:
        until = step_end(paused_at)
        try:
            while self._waiting and thread_time() < until:
                self._waiting.pop()[1]()
        finally:
            self._plan()
