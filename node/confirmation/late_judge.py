"""Decides which late entries a node states without other nodes or a person."""

from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.node.confirmation.history import History
from quorumbook.node.confirmation.late_effects import (
    Assessment,
    assess,
    auctions_of,
    changes_a_market,
    sizes_before,
)
from quorumbook.node.confirmation.late_entries import LateEntries, LateReport, Spent, share_of
from quorumbook.node.confirmation.lateness import TIME_LIMIT_NS, is_in_time
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, ENTRY_STAMP
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.fields import field_i64

_QUIET_STEPS: Final = 3
"""For so many statements, a node first waits for others that were in time: that costs nothing."""
_EARLY: Final = Assessment(unbounded=("a time that is ahead of this node's clock",))

log = structlog.get_logger("confirmation")


class LateJudge:
    """Lets harmless entries pass at once, and others as far as the voted limit covers them."""

    def __init__(self, spent: tuple[Spent, ...], index: int, wall_ns: Callable[[], int]) -> None:
        """Begin with the state after the entry at `index`."""
        self.entries = LateEntries(spent, index)
        self._wall_ns = wall_ns
        self._sizes: dict[int, int] | None = None
        self._quiet_steps = 0
        self._auctions: tuple[int, list[Market]] = (-1, [])
        """As of a log index. A run of late entries looks for them only once."""

    def state_replaced(self, index: int) -> None:
        """Go on from a snapshot, whose entries this node has not seen."""
        self.entries = LateEntries(self.entries.spent, index)
        self._auctions = (-1, [])

    def before_entry(self, history: History, venue: Venue, entry: bytes) -> None:
        """Note what an entry that will be late is about to change."""
        self._sizes = None
        if self._examines(history, venue.log_index + 1) and len(entry) >= ENTRY_HEADER_SIZE:
            stamp_ns = max(venue.stamp_ns, field_i64(entry, ENTRY_STAMP))
            if self._wall_ns() - stamp_ns > TIME_LIMIT_NS // 2:  # Applying it takes time too.
                self._sizes = sizes_before(venue, entry)

    def passes(self, history: History, venue: Venue, entry: bytes) -> bool:
        """Return whether the entry that was just applied is in time, or harmless."""
        wall_ns = self._wall_ns()
        if is_in_time(venue, entry, wall_ns):
            return True
        found = None
        if self._examines(history, venue.log_index):
            found = self._assess(venue, entry) if venue.stamp_ns < wall_ns else _EARLY
            if not found.value and not found.unbounded:
                return True
        self.entries.add(venue.log_index, found)
        self._quiet_steps = 0
        return False

    def _assess(self, venue: Venue, entry: bytes) -> Assessment:
        index, auctions = self._auctions
        if index + 1 != venue.log_index or changes_a_market(venue):
            auctions = auctions_of(venue)
        self._auctions = (venue.log_index, auctions)
        return assess(venue, entry, self._sizes, auctions)

    def _examines(self, history: History, index: int) -> bool:
        return index > history.vouched.log_index and not self.entries.is_full

    def step(self, history: History, venue: Venue, others: int) -> LateReport | None:
        """Use the limit if that helps; return what still waits. `others` replicas are running.

        The caller saves `entries.spent` together with the new point.
        """
        self.entries.forget_until(history.vouched.log_index)
        if history.doubt is None or not history.continues:
            return None
        # A late vote for a higher limit is itself among the entries, and needs a person.
        share = share_of(venue.state.registers.late_limit.amount, len(history.replicas))
        self._quiet_steps = self._quiet_steps + 1 if others + 1 >= history.needed else 0
        if self._quiet_steps >= _QUIET_STEPS and (
            paid := self.entries.spend(share, self._wall_ns())
        ):
            history.accept(history.tip)
            first, last, value = paid[:3]
            log.warning("late_entries_stated", first_index=first, last_index=last, micro_usdc=value)
        return self.entries.report(share, self._wall_ns())
