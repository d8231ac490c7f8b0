"""The part of a host's log that would survive a power loss, read from its disk."""

from collections.abc import Sequence
from pathlib import Path

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.journal.journal_record import (
    BASE,
    ENTRY,
    RESET,
    TRUNCATE,
    VOTE,
    Record,
)
from quorumbook.node.consensus.journal.journal_recovery import recover


class DurableLog:
    """Follows one journal flush by flush, or reads the disk again if its state is unknown."""

    def __init__(self, disk: SimulatedDisk, directory: Path) -> None:
        """Start with an unknown state."""
        self._disk = disk
        self._directory = directory
        self._terms: dict[int, int] | None = None
        self._vote = (0, 0)
        """The newest term and its vote, known while the terms are."""

    def forget(self) -> None:
        """Read the disk at the next question: a process began or ended."""
        self._terms = None

    def take(self, records: Sequence[Record]) -> None:
        """Process the records of a flush. They count if all of them were synced."""
        terms = self._terms
        if terms is None:
            return
        if not self._disk.everything_is_durable:
            self._terms = None
            return
        for record in records:
            if record.kind == ENTRY:
                terms[record.index] = record.term
            elif record.kind == TRUNCATE:
                _keep(terms, range(record.index))
            elif record.kind == BASE:
                _keep(terms, range(record.index, 1 << 62))
            elif record.kind == RESET:
                terms.clear()
                terms[record.index] = record.term
            elif record.kind == VOTE:
                self._vote = record.term, record.index

    def holds(self, index: int, term: int) -> bool:
        """Return whether the entry of `term` at `index` would survive."""
        if self._terms is None:
            self._terms = self._read()
        return self._terms.get(index) == term

    def voted(self, term: int, candidate: int) -> bool:
        """Return whether a vote for `candidate` in `term`, the newest one, would survive."""
        if self._terms is None:
            self._terms = self._read()
        return self._vote == (term, candidate)

    def _read(self) -> dict[int, int]:
        self._vote = 0, 0
        try:
            stored = recover(self._disk.after_power_loss(), self._directory)
        except ConsensusError:
            return {}
        self._vote = stored.term, stored.vote
        return {index: term for _payload, index, term in stored.entries}


def _keep(terms: dict[int, int], indexes: range) -> None:
    for index in [index for index in terms if index not in indexes]:
        del terms[index]
