"""The event queue of virtual time. Its order depends only on the seed."""

import asyncio
from collections import deque
from collections.abc import Callable
from heapq import heappop, heappush
from typing import Any

Action = Callable[[], None]
_NOTHING: tuple[()] = ()


class Scheduler:
    """Runs actions in order of time, and in order of scheduling where times are equal."""

    def __init__(self, now_ns: int) -> None:
        """Start at `now_ns` with nothing to do."""
        self.now_ns = now_ns
        self.steps = 0
        self.stopped = False
        self.running: asyncio.AbstractEventLoop | None = None
        """The loop that asyncio treats as the running one, until another one runs."""
        self._asked = 0
        self._due: deque[tuple[Callable[..., object], tuple[Any, ...]]] = deque()
        """Actions for the current time. They are half of all, and need no heap."""
        self._later: list[tuple[int, int, Callable[..., object], tuple[Any, ...]]] = []

    def at(
        self, time_ns: int, action: Callable[..., object], arguments: tuple[Any, ...] = _NOTHING
    ) -> None:
        """Run `action` at `time_ns`, or now when that is past."""
        if time_ns <= self.now_ns:
            self._due.append((action, arguments))
        else:
            self._asked = asked = self._asked + 1
            heappush(self._later, (time_ns, asked, action, arguments))

    def after(self, delay_ns: int, action: Action) -> None:
        """Run `action` when `delay_ns` have passed."""
        self.at(self.now_ns + delay_ns, action)

    def next_ns(self, is_void: Callable[[tuple[Any, ...]], bool]) -> int | None:
        """Return the time of the next action. Those whose arguments are void are dropped."""
        if self._due:
            return self.now_ns
        while self._later and is_void(self._later[0][3]):
            heappop(self._later)
        return self._later[0][0] if self._later else None

    def stop(self) -> None:
        """Stop time: `run_until` returns after the current action."""
        self.stopped = True

    def run_until(self, end_ns: int) -> None:
        """Let time pass until `end_ns`, or until `stop` is called."""
        try:
            self._pass_time(end_ns)
        finally:
            self.enter(None)
        if not self.stopped:
            self.now_ns = max(self.now_ns, end_ns)

    def enter(self, loop: asyncio.AbstractEventLoop | None) -> None:
        """Let asyncio treat `loop` as the running one. This costs a system call."""
        if self.running is not loop:
            asyncio._set_running_loop(loop)
            self.running = loop

    def _pass_time(self, end_ns: int) -> None:
        due, later = self._due, self._later
        while not self.stopped:
            # What was put off until now was asked for before now came: it goes before what is due.
            if later and (later[0][0] <= self.now_ns or not due):
                if later[0][0] > end_ns:
                    break
                self.now_ns, _, action, arguments = heappop(later)
            elif due:
                action, arguments = due.popleft()
            else:
                break
            self.steps += 1
            action(*arguments)
