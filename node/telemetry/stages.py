"""Where an entry's time goes, from the socket to the acknowledgement.

Five clocks read an entry, none a command.
"""

from collections import deque
from collections.abc import Callable
from typing import Final, NamedTuple

from quorumbook.node.telemetry.histogram import Histogram, TracedValue

STAGES: Final = ("waiting", "quorum", "apply", "reply", "total")
"""The stages of an entry.

From its first byte at the gateway to its proposal; to its commit; applying it; writing its replies;
and the total.
"""

_MARKS_MAX: Final = 4_096
_USUAL_SLOWDOWN: Final = 2
_SLOWDOWN_MAX: Final = 16
_ENTRIES_AVERAGED: Final = 16
_SMALL_BYTES: Final = 4_096
"""Up to this size, entries are never reduced. Their processor time is not worth a system call."""


class EntryTimes(NamedTuple):
    """When an entry went from stage to stage, by the monotonic clock."""

    proposed_ns: int
    committed_ns: int
    applied_ns: int


class StageClock:
    """Times the entries that this node proposed as a leader; sizes of all entries applied."""

    def __init__(
        self, now_ns: Callable[[], int], processor_ns: Callable[[], int] | None = None
    ) -> None:
        """Start with nothing proposed; `now_ns` is the monotonic clock.

        With `processor_ns`, waiting for a core makes an entry the slowest only if that is the rule.
        """
        self._processor_ns = processor_ns
        self._used_ns = 0
        self._slowdown = 1.0
        """A moving average of the elapsed time of large entries, over their processor time."""
        self.least_quorum_ns = 1 << 40
        """About the shortest time from a proposal to its commit, of the last hundred entries."""
        self._now_ns = now_ns
        self.histograms = {stage: Histogram() for stage in STAGES}
        self.entry_commands = Histogram()
        self.entry_bytes = Histogram()
        self._marks: deque[tuple[int, int, int]] = deque(maxlen=_MARKS_MAX)
        self._current: tuple[int, int] | None = None
        self._began = 0
        self._applied = 0
        self._size = 0
        self._slowest = (0, 0)
        self._trace: tuple[str, int] | None = None

    def proposed(self, stamp_ns: int, received_ns: int) -> None:
        """Record that the entry with this timestamp was proposed.

        `received_ns` is when its oldest command arrived.
        """
        now = self._now_ns()
        self._marks.append((stamp_ns, received_ns, now))
        self.histograms["waiting"].observe(now - received_ns)

    def committed(self, stamp_ns: int, count: int, size: int) -> None:
        """Record that an entry is about to be applied. Entries arrive in order.

        Lost proposals are skipped.
        """
        self.entry_commands.observe(count)
        self.entry_bytes.observe(size)
        self._size = size
        if size > _SMALL_BYTES and self._processor_ns is not None:
            self._used_ns = self._processor_ns()
        self._began = self._now_ns()
        self._current = None
        marks = self._marks
        while marks and marks[0][0] <= stamp_ns:
            stamp, received_ns, proposed_ns = marks.popleft()
            if stamp == stamp_ns:
                self._current = (received_ns, proposed_ns)
                took_ns = self._began - proposed_ns
                self.histograms["quorum"].observe(took_ns)
                self.least_quorum_ns = min(took_ns, self.least_quorum_ns + took_ns // 256)
                break

    def applied(self) -> None:
        """Record that the entry was applied."""
        self._applied = self._now_ns()
        took_ns = self._applied - self._began
        self.histograms["apply"].observe(took_ns)
        if self._processor_ns is not None:
            is_large = self._size > _SMALL_BYTES
            took_ns = self._cost(self._processor_ns() - self._used_ns, took_ns) if is_large else 0
        if took_ns > self._slowest[0]:
            self._slowest = took_ns, self._size

    def _cost(self, used_ns: int, elapsed_ns: int) -> int:
        """Return an entry's processor time, scaled up if this node gets less than half a core.

        With a fifth of a core, 40 ms of work keep a leader silent for long enough to be deposed.
        """
        slowdown = min(_SLOWDOWN_MAX, elapsed_ns / max(1, used_ns))
        self._slowdown += (slowdown - self._slowdown) / _ENTRIES_AVERAGED
        return int(used_ns * max(1.0, self._slowdown / _USUAL_SLOWDOWN))

    def times(self) -> EntryTimes | None:
        """Return the times of the entry just applied; None if another node proposed it."""
        if self._current is None:
            return None
        return EntryTimes(self._current[1], self._began, self._applied)

    def take_slowest(self) -> tuple[int, int]:
        """Return how long the slowest entry since the last call took to apply, and its bytes."""
        slowest, self._slowest = self._slowest, (0, 0)
        return slowest

    def replied(self) -> None:
        """Note that the entry's replies are written."""
        now = self._now_ns()
        self.histograms["reply"].observe(now - self._applied)
        if self._current is not None:
            self.histograms["total"].observe(now - self._current[0])
        if self._trace is not None:
            self._link(now)

    def link(self, trace_id: str, at_ns: int) -> None:
        """Link the entry just applied to the trace of one of its commands, at a wall clock time."""
        self._trace = trace_id, at_ns

    def _link(self, replied_ns: int) -> None:
        trace, self._trace = self._trace, None
        if trace is None or self._current is None:
            return
        received_ns, proposed_ns = self._current
        took_ns = {
            "waiting": proposed_ns - received_ns,
            "quorum": self._began - proposed_ns,
            "apply": self._applied - self._began,
            "reply": replied_ns - self._applied,
            "total": replied_ns - received_ns,
        }
        for stage, value in took_ns.items():
            self.histograms[stage].link(TracedValue(value, *trace))

    def forget(self) -> None:
        """Drop the proposals that were not committed, because the leader has changed."""
        self._marks.clear()
