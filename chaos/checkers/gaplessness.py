"""Checks that the event streams of accounts, markets and the venue have no gaps."""

from quorumbook.chaos.checkers.finding import GAPLESS, Findings
from quorumbook.chaos.checkers.log_event import LogEvent


class StreamCheck:
    """Follows all streams of one log, from its start or from a snapshot."""

    def __init__(self, *, from_start: bool) -> None:
        """Start without events. With `from_start`, the first event of each stream has number 1."""
        self._from_start = from_start
        self._next: dict[tuple[int, int], int] = {}
        self.findings = Findings()
        self.findings.add_checked("events followed", 0)

    def take(self, event: LogEvent) -> None:
        """Check the next event of the log."""
        stream = event.feed, event.stream
        wanted = self._next.get(stream, 1 if self._from_start else event.sequence)
        self._next[stream] = event.sequence + 1
        self.findings.add_checked("events followed")
        if event.sequence != wanted:
            self.findings.add(
                GAPLESS,
                f"stream {event.stream} of feed {event.feed} goes on with {event.sequence} at "
                f"index {event.log_index}, {wanted} was next",
            )
