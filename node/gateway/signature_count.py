"""Counts the signatures that the engine will verify for the writes of one connection.

Each write includes the hash of the one before, so one signature covers a whole run of them. If each
write counted, a backlog of small writes would fill the log entries long before their bytes do, and
would drain more slowly than it grows. A client may omit the links, so they are checked here.
"""

from quorumbook.node.domain.commands import RECORD_FRAME
from quorumbook.node.engine.authority.signed_writes import Write, continues, read_run
from quorumbook.node.protocol.framing import writes_that_fit


class SignatureCount:
    """Admits writes that follow each other in a log entry, up to a number of signatures."""

    def __init__(self, most: int) -> None:
        """Begin without writes."""
        self._most = most
        self._last: Write | None = None
        self._unread = b""
        """A lone first write. Its hash is computed only if another write follows it."""
        self.used = 0

    def admit(self, records: bytes, end: int) -> int:
        """Return how many bytes fit, of the whole writes that `records` has before `end`."""
        if self.used == 0 and self._most > 0 and 0 < end == writes_that_fit(records, end, 1)[0]:
            self._unread, self.used = records[:end], 1
            return end
        if self._unread:
            first, self._unread = read_run(self._unread, 0, len(self._unread)), b""
            self._last = first[-1] if first else None
        offset = 0
        while offset < end:
            run, last = read_run(records, offset, end), self._last
            if not run or last is None or not continues(last, records, offset + RECORD_FRAME):
                if self.used == self._most:
                    break
                self.used += 1
            if run:
                self._last, offset = run[-1], run[-1].end
            else:  # The engine will refuse this write.
                self._last = None
                offset += writes_that_fit(records[offset:end], end - offset, 1)[0]
        return offset
