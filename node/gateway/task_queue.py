"""Runs the work of many clients in round robin, a little in each step of the event loop.

Examples are answering a query, searching past events and answering a TLS handshake. A thousand of
them at once would keep the node from its peers until those elect another leader.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from quorumbook.node.round_robin import RoundRobin

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

    from quorumbook.node.gateway.budgets import Budgets, Client

Task = Callable[[], None]

LEAST_PAUSE: Final = 0.002
"""Seconds. Shorter pauses would cost more in timers than they save."""
_LOOKS_A_TURN: Final = 256
"""Bounds the work of a turn that finds only removed tasks, or clients that must wait."""


class TaskQueue:
    """Takes one task from each client in turn, and skips clients that have used their budget."""

    def __init__(self, loop: AbstractEventLoop, budgets: Budgets, tasks_a_turn: int = 1) -> None:
        """Run at most `tasks_a_turn` tasks in a step of the loop. The tasks charge `budgets`."""
        self._loop = loop
        self._budgets = budgets
        self._tasks_a_turn = tasks_a_turn
        self._turns: RoundRobin[Client, Task] = RoundRobin()
        self._waiting: set[Task] = set()
        """The tasks that are still wanted. `_turns` keeps a removed one until its turn."""
        self._is_called = False

    def add(self, client: Client, task: Task) -> None:
        """Call `task` in a turn of `client`, unless it is waiting already."""
        if task not in self._waiting:
            self._waiting.add(task)
            self._turns.add(client, task)
            self._call()

    def remove(self, task: Task) -> None:
        """Remove `task` if it is waiting."""
        self._waiting.discard(task)

    def clear(self) -> None:
        """Remove all tasks."""
        self._waiting.clear()
        self._turns.clear()

    def _call(self) -> None:
        if self._turns.owners and not self._is_called:
            self._is_called = True
            self._loop.call_soon(self._take_turn)

    def _resume(self, client: Client) -> None:
        self._turns.resume(client)
        self._call()

    def _take_turn(self) -> None:
        left = self._tasks_a_turn
        try:
            for _ in range(_LOOKS_A_TURN):
                if not left or not self._turns.owners:
                    break
                left -= self._run_next()
        finally:
            self._is_called = False
            self._call()

    def _run_next(self) -> bool:
        """Run the next task; return False if it was removed, or if its client must wait."""
        client, task = self._turns.peek()
        if task not in self._waiting:
            self._turns.pop()
            return False
        wait = self._budgets.wait(client)
        if wait:
            self._turns.suspend(client)
            self._loop.call_later(max(wait, LEAST_PAUSE), self._resume, client)
            return False
        self._turns.pop()
        self._waiting.remove(task)
        task()
        return True
