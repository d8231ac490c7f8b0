"""One subscription of a simulated reader, and the events that it must receive."""

from collections import deque

from quorumbook.chaos.checkers.log_event import LogEvent, events_of
from quorumbook.chaos.simulation.committed_log import CommittedLog


class Following:
    """An unbroken run of a stream, from wherever the subscription began."""

    def __init__(self, log: CommittedLog, feed: int, stream: int) -> None:
        """Follow a stream, or with stream 0 all streams of a feed, in `log`."""
        self.feed = feed
        self.stream = stream
        self._log = log
        self._index = -1
        self._owed: deque[bytes] = deque()

    def __str__(self) -> str:
        """Name the stream."""
        return f"stream {self.stream} of feed {self.feed}"

    @property
    def begun(self) -> bool:
        """Return whether the starting position is known."""
        return self._index >= 0

    def begin(self, index: int) -> None:
        """Expect everything after `index`."""
        self._index = index

    @property
    def has_missing_events(self) -> bool:
        """Return whether the log has an event that did not arrive yet."""
        while not self._owed and self._index < self._log.last_index:
            self._index += 1
            applied = self._log.by_index.get(self._index)
            if applied is not None:
                self._owed.extend(
                    event.frame for event in events_of(applied.events) if self._has(event)
                )
        return bool(self._owed)

    def take(self) -> bytes | None:
        """Return the next expected event; None if there is none."""
        return self._owed.popleft() if self.has_missing_events else None

    def _has(self, event: LogEvent) -> bool:
        return event.feed == self.feed and self.stream in {0, event.stream}
