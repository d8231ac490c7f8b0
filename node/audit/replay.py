"""Replay: feed a log to a venue and record what any other replay of it must come to."""

from bisect import bisect_right
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Final

from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.snapshot.encoder import Snapshot
from quorumbook.node.engine.snapshot.format import NewerRulesError
from quorumbook.node.engine.venue import Venue, restore

COMMANDS_KIND: Final = 0
"""The kind of log entry that has commands. Others do not reach the venue."""

_STEP_PAGES: Final = 1 << 30

Pages = Iterable[tuple[bytes, bytes]]
Observer = Callable[[int, bytes, bytes], None]
"""Called after each entry with (log index, replies, events)."""


@dataclass(frozen=True, slots=True)
class StateDigests:
    """The digests of the state at one index.

    They are equal on every replica that applied the same log.
    """

    index: int
    chain: bytes
    state: bytes
    ledger: bytes
    page_count: int

    @classmethod
    def of(cls, snapshot: Snapshot) -> StateDigests:
        """Return those of a complete snapshot."""
        return cls(
            snapshot.log_index,
            snapshot.chain_digest,
            snapshot.state_digest,
            snapshot.ledger_digest,
            snapshot.page_count,
        )


def whole_snapshot(venue: Venue) -> Snapshot:
    """Return a complete snapshot of the state as it is now; no other may be under way."""
    snapshot = venue.freeze()
    while not snapshot.step(_STEP_PAGES):
        pass
    return snapshot


class Replay:
    """One venue, fed from genesis or from a snapshot, with its digests on record."""

    def __init__(self, genesis: Genesis, pages: Pages | None = None) -> None:
        """Start before the first entry, or from a snapshot's pages.

        Raises SnapshotError when the pages contradict each other.
        """
        self.pages: dict[bytes, bytes] = {}
        if pages is None:
            self.venue = Venue(genesis)
        else:
            self.pages = dict(pages)
            self.venue = restore(genesis, sorted(self.pages.items()))
        self.start_index: Final = self.venue.log_index
        self._start_commands: Final = self.venue.state.commands
        self._start_fills: Final = self.venue.state.treasury.fills
        self.entry_count = 0
        self.entry_bytes = 0
        self.snapshots: list[StateDigests] = []
        """The state digests at every snapshot in the log, in order."""
        self._chain_indexes = [self.venue.log_index]
        self._chain_digests = [self.venue.digest]

    def feed(self, entries: Iterable[JournalEntry], observe: Observer | None = None) -> None:
        """Apply those `entries` with commands that come after those applied so far.

        Raises InvariantError if the venue contradicts itself: the log or the engine is wrong.
        """
        venue = self.venue
        for entry in entries:
            if entry.kind != COMMANDS_KIND or entry.index <= venue.log_index:
                continue
            venue.apply(entry.index, entry.payload)
            if venue.state.unknown_rules:
                raise NewerRulesError(venue.state.unknown_rules)
            self.entry_count += 1
            self.entry_bytes += len(entry.payload)
            self._chain_indexes.append(entry.index)
            self._chain_digests.append(venue.digest)
            if observe is not None:
                observe(entry.index, venue.replies, venue.events)
            if venue.snapshot_due:
                self.snapshots.append(self.digests())

    def digests(self) -> StateDigests:
        """Return the digests of the state as it is now, from every page changed so far."""
        snapshot = whole_snapshot(self.venue)
        for key, value in snapshot.changes:
            if value:
                self.pages[key] = value
            else:
                self.pages.pop(key, None)
        return StateDigests.of(snapshot)

    def canonical_pages(self) -> list[tuple[bytes, bytes]]:
        """Return all pages as of the last `digests`, in key order."""
        return sorted(self.pages.items())

    def chain_at(self, index: int) -> bytes | None:
        """Return the chain digest as of `index`, None before the replay's start."""
        place = bisect_right(self._chain_indexes, index)
        return self._chain_digests[place - 1] if place else None

    @property
    def chain(self) -> list[tuple[int, bytes]]:
        """Return (log index, chain digest) of the start and of every entry."""
        return list(zip(self._chain_indexes, self._chain_digests, strict=True))

    @property
    def commands(self) -> int:
        """Return the number of commands in the replayed entries."""
        return self.venue.state.commands - self._start_commands

    @property
    def fills(self) -> int:
        """Return the number of fills in the replayed entries."""
        return self.venue.state.treasury.fills - self._start_fills

    def rejections(self) -> dict[str, int]:
        """Return how many commands were rejected, by the name of the code."""
        return {
            Code(number).name: count for number, count in enumerate(self.venue.rejections) if count
        }
