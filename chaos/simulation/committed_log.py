"""The log of the whole cluster, recorded by the first replica that applies each index."""

from collections import Counter
from typing import NamedTuple

from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType


class Applied(NamedTuple):
    """One entry and its results."""

    index: int  # type: ignore[assignment]  # a field here, not tuple's method
    term: int
    entry: bytes
    digest: bytes
    replies: bytes
    events: bytes
    by: int
    """The node that applied it first."""
    at_ns: int


class CommittedLog:
    """Entries by index."""

    def __init__(self) -> None:
        """Start empty."""
        self.by_index: dict[int, Applied] = {}
        self.last_index = 0

    def add(self, applied: Applied) -> bool:
        """Write `applied` down unless its index is there already; return whether it was new."""
        if applied.index in self.by_index:
            return False
        self.by_index[applied.index] = applied
        self.last_index = max(self.last_index, applied.index)
        return True

    def in_order(self) -> list[Applied]:
        """Return all entries by index."""
        return [self.by_index[index] for index in sorted(self.by_index)]

    def count_accepted(self) -> dict[str, int]:
        """Return how many commands of each type were not rejected."""
        found: Counter[str] = Counter()
        for applied in self.by_index.values():
            pairs = zip(records_of(applied.entry), replies_of(applied.replies), strict=True)
            found.update(
                CommandType(record.kind).name for record, reply in pairs if reply.code == Code.OK
            )
        return dict(found)
