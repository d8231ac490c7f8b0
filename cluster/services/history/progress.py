"""How far a recorder or a publisher is, for its metrics."""

from quorumbook.config import clocks


class Progress:
    """Figures since the process began."""

    def __init__(self) -> None:
        """Begin with nothing recorded."""
        self.is_recording = False
        self.applied_index = 0
        """How far the exchange is."""
        self.recorded_index = 0
        """Up to here, everything is in the database."""
        self.events = 0
        self.transactions = 0
        self.delay_seconds = 0.0
        """From the log's time to the database, for the newest event of the last transaction."""
        self.failures = {"database": 0, "exchange": 0}
        self.trouble = "starting"
        """Why this process neither records nor stands by; "" if it does."""
        self.has_gap = False
        """Whether the nodes have deleted events that the database lacks."""
        self._behind_since: float | None = clocks.monotonic()
        self._awaited_index = 0
        """Where the exchange was at that time."""

    def advance(self, applied_index: int, recorded_index: int) -> None:
        """Note where exchange and database are."""
        self.applied_index = max(self.applied_index, applied_index)
        self.recorded_index = recorded_index
        if recorded_index >= self.applied_index:
            self._behind_since = None
        elif self._behind_since is None or recorded_index >= self._awaited_index:
            # While others trade, the exchange is always a little ahead.
            self._behind_since, self._awaited_index = clocks.monotonic(), self.applied_index

    def fail(self, part: str, reason: str = "") -> None:
        """Count a failure of the database or the exchange; until it works again, we are behind."""
        self.failures[part] += 1
        self.trouble = reason or f"the {part} has failed"
        if self._behind_since is None:
            self._behind_since = clocks.monotonic()

    @property
    def lag_seconds(self) -> float:
        """For how long the exchange has had something that the database lacks."""
        return 0.0 if self._behind_since is None else clocks.monotonic() - self._behind_since


class PublisherProgress:
    """Figures of a publisher since the process began."""

    def __init__(self) -> None:
        """Begin with nothing published."""
        self.events = 0
        self.failures = 0
        self.trouble = "starting"
        """Why this process does not publish; "" if it does."""
        self.has_worked = False
        self._failing_since: float | None = clocks.monotonic()
        self._waiting: dict[str, int] = {}
        """By feed, the time of the oldest event that was recorded and not published."""

    def wait(self, feed: str, stamp_ns: int) -> None:
        """Note the oldest event of a feed that waits."""
        self._waiting[feed] = stamp_ns

    def finish(self, feed: str) -> None:
        """Note that all events of a feed are published."""
        self._waiting.pop(feed, None)

    def fail(self, reason: str) -> None:
        """Count a failure of the broker or the database."""
        self.failures += 1
        self.trouble = reason
        if self._failing_since is None:
            self._failing_since = clocks.monotonic()

    def succeed(self) -> None:
        """Note that all feeds work."""
        self.trouble, self.has_worked, self._failing_since = "", True, None

    @property
    def lag_seconds(self) -> float:
        """The age of the oldest event that waits; 0 if there is none.

        During a failure nobody knows what waits, so it is at least as long as the failure.
        """
        oldest_ns = min([*self._waiting.values()], default=0)
        age = (clocks.time_ns() - oldest_ns) / 1e9 if oldest_ns else 0.0
        since = self._failing_since
        return max(age, 0.0 if since is None else clocks.monotonic() - since)
