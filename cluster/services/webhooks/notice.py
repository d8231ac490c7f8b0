"""One event of the webhooks, with its ID and its body."""

from typing import Any, NamedTuple

from quorumbook.client.history.log_marks import LogMark
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.config.json_text import encode_json


class Notice(NamedTuple):
    """One event of the webhooks."""

    mark: LogMark
    """The event of the log that has caused it."""
    type: str
    data: dict[str, Any]
    part: int = 0
    """Tells apart several with the same cause."""

    @property
    def id(self) -> str:
        """A restored cluster uses log indexes again, but never with the same time."""
        _, log_index, ordinal, stamp_ns = self.mark
        return f"evt_{stamp_ns}_{log_index}_{ordinal}_{self.part}"

    @property
    def body(self) -> bytes:
        """The JSON that is sent."""
        timestamp = at_text(self.mark.stamp_ns)
        return encode_json({"type": self.type, "timestamp": timestamp, "data": self.data})
