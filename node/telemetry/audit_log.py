"""What is to be audited, on its way to its file: in order, in a thread, and never without bound."""

import asyncio
from collections import Counter, deque
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final, NamedTuple

import structlog

if TYPE_CHECKING:
    from quorumbook.node.telemetry.audit_file import AuditFile

FLUSH_SECONDS: Final = 0.02
"""Time from a line to its file. A crash may lose the lines of this time."""
SUM_SECONDS: Final = 10.0
RETRY_SECONDS: Final = 5.0
LINES_A_WRITE: Final = 1_000
MOST_WAITING: Final = 50_000
MOST_SUMS: Final = 32
"""Largest number of different sums in `SUM_SECONDS`.

Above it, events are summed by their first field alone.
"""
_MILLISECOND_NS: Final = 1_000_000

log = structlog.get_logger("audit")
Note = Callable[..., None]
"""Takes an event's name and its fields, as `AuditLog.note` does."""


def note_nothing(event: str, **facts: object) -> None:
    """Discard an event, where there is no audit log."""
    del event, facts


class LogRateLimit(NamedTuple):
    """The rate limit for lines of an event, and the fields by which further events are summed.

    `burst` lines at once, then `a_second`, for each value of the first field of `summed_by`, which
    has few values.
    """

    burst: int
    a_second: int
    summed_by: tuple[str, ...]


class _Budget:
    """The remaining lines of a rate limit."""

    def __init__(self, allowance: LogRateLimit, now: float) -> None:
        self.allowance = allowance
        self._left = float(allowance.burst)
        self._at = now

    def take(self, now: float) -> bool:
        self._left += (now - self._at) * self.allowance.a_second
        self._left = min(self._left, self.allowance.burst)
        self._at = now
        if self._left < 1:
            return False
        self._left -= 1
        return True


class AuditLog:
    """Collects lines in the event loop and writes them in a thread.

    Events that unauthenticated clients can cause without limit are rate-limited. Further events are
    counted, and the counts are written: the sum of `count` over all lines is how often an event
    happened.
    """

    def __init__(
        self, file: AuditFile, allowances: Mapping[str, LogRateLimit], wall_ns: Callable[[], int]
    ) -> None:
        """Write to `file`, with times from `wall_ns`. Create it inside the running loop."""
        self._file = file
        self._wall_ns = wall_ns
        self._loop = asyncio.get_running_loop()
        self._allowances = allowances
        self._budgets: dict[tuple[str, object], _Budget] = {}
        """By event and the first of the facts that it is summed by: no trader hides an operator."""
        self._waiting: deque[dict[str, Any]] = deque()
        self._sums: Counter[tuple[tuple[str, object], ...]] = Counter()
        self._summing: asyncio.TimerHandle | None = None
        self._timer: asyncio.TimerHandle | None = None
        self._task: asyncio.Task[None] | None = None
        self._failing = False

    def note(self, event: str, **facts: object) -> None:
        """Write a line, or count it if there are too many. `time_ms` is now unless given."""
        allowance = self._allowances.get(event)
        if allowance is not None:
            now = self._loop.time()
            which = event, facts.get(allowance.summed_by[0])
            budget = self._budgets.setdefault(which, _Budget(allowance, now))
            if not budget.take(now) or len(self._waiting) >= MOST_WAITING:
                self._sum(event, facts, allowance.summed_by)
                return
            facts["count"] = 1
        elif len(self._waiting) >= MOST_WAITING:
            self._sum("lines_lost", {"event_lost": event}, ("event_lost",))
            return
        self._waiting.append(self._dated(event, facts))
        self._wake(FLUSH_SECONDS)

    def _dated(self, event: str, facts: Mapping[str, object]) -> dict[str, Any]:
        return {"time_ms": self._wall_ns() // _MILLISECOND_NS, "event": event, **facts}

    def _sum(self, event: str, facts: Mapping[str, object], by: tuple[str, ...]) -> None:
        key = (("event", event), *((name, facts.get(name)) for name in by))
        if key not in self._sums and len(self._sums) >= MOST_SUMS:
            key = key[:2]
        self._sums[key] += 1
        if self._summing is None:
            self._summing = self._loop.call_later(SUM_SECONDS, self._tell_sums)

    def _tell_sums(self) -> None:
        self._summing = None
        for key, count in self._sums.items():
            (_, event), *facts = key
            self._waiting.append(self._dated(str(event), {**dict(facts), "count": count}))
        self._sums.clear()
        self._wake(FLUSH_SECONDS)

    def _wake(self, seconds: float) -> None:
        if self._timer is None and self._task is None:
            self._timer = self._loop.call_later(seconds, self._begin_writing)

    def _begin_writing(self) -> asyncio.Task[None]:
        """Have all that waits written, by one task at a time."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._task is None:
            self._task = self._loop.create_task(self._write())
        return self._task

    async def _write(self) -> None:
        """Write all waiting lines.

        If that fails, the node continues, and the log tries again later.
        """
        pause = FLUSH_SECONDS
        while self._waiting:
            lines = [self._waiting[at] for at in range(min(len(self._waiting), LINES_A_WRITE))]
            try:
                await self._loop.run_in_executor(None, self._file.append, lines)
            except OSError as error:
                if not self._failing:
                    log.error("audit_not_written", reason=str(error))  # noqa: TRY400 - the disk's
                self._failing = True
                pause = RETRY_SECONDS
                break
            self._failing = False
            for _ in lines:
                self._waiting.popleft()
        self._task = None
        if self._waiting:
            self._wake(pause)

    async def stop(self) -> None:
        """Write the remaining lines, as far as the disk accepts them, and close the file."""
        if self._summing is not None:
            self._summing.cancel()
            self._tell_sums()
        await self._begin_writing()
        await self._begin_writing()  # Lines that arrived while a write failed, or ended.
        if self._timer is not None:
            self._timer.cancel()
        self._file.close()
