"""The late entries that a node has not stated yet, and what the voted limit still allows."""

from collections import deque
from typing import Final, NamedTuple

from quorumbook.node.confirmation.late_effects import Assessment, Effect
from quorumbook.node.domain.units import MAX_SUPPLY

HOUR_NS: Final = 3_600_000_000_000
DAY_NS: Final = 24 * HOUR_NS
EFFECTS_KEPT: Final = 20_000
"""With more, a node is catching up. It saves the work, and follows the others or a person."""
EFFECTS_SHOWN: Final = 200
_NOT_EXAMINED: Final = "entries that this node has not examined"


class Spent(NamedTuple):
    """Micro-USDC of the limit that were used within one hour, and the last time of that."""

    at_ns: int
    value: int


class LateReport(NamedTuple):
    """What a person needs to decide about the late entries up to `last_index`."""

    first_index: int
    last_index: int
    value: int
    room: int
    """What is left of this node's part of the limit."""
    effects: tuple[Effect, ...]
    """The largest ones."""
    effect_count: int
    unbounded: tuple[str, ...]


def share_of(limit: int, replicas: int) -> int:
    """Return how much of the limit one node may use, rounded down.

    Others follow a node that has used it. So a leader could use up one honest node after the other.
    """
    return limit // max(1, replicas - 1)


class LateEntries:
    """Adds up late entries. It has no clock or file."""

    def __init__(self, spent: tuple[Spent, ...], unknown_index: int) -> None:
        """Begin after the entry at `unknown_index`, with what was saved."""
        self.spent = spent
        self._unknown_index = unknown_index
        self._entries: deque[tuple[int, Assessment]] = deque()
        self._count = 0
        self._report: LateReport | None = None

    @property
    def is_full(self) -> bool:
        """Whether further entries are not worth examining."""
        return self._count + len(self._entries) >= EFFECTS_KEPT

    def add(self, index: int, found: Assessment | None) -> None:
        """Add a late entry; None for one that was not examined."""
        self._report = None
        if found is None:
            self._unknown_index = index
        else:
            self._entries.append((index, found))
            self._count += len(found.effects)

    def forget_until(self, index: int) -> None:
        """Drop the entries that the node now stands for."""
        if 0 < self._unknown_index <= index:
            self._unknown_index, self._report = 0, None
        while self._entries and self._entries[0][0] <= index:
            self._count -= len(self._entries.popleft()[1].effects)
            self._report = None

    def report(self, share: int, wall_ns: int) -> LateReport | None:
        """Return the sum of the entries, or None without any."""
        if self._report is None and (self._entries or self._unknown_index):
            self._report = self._sum()
        used = sum(one.value for one in self.spent if one.at_ns > wall_ns - DAY_NS)
        return self._report and self._report._replace(room=max(0, share - used))

    def _sum(self) -> LateReport:
        indexes = [index for index, _ in self._entries]
        effects = [one for _, found in self._entries for one in found.effects]
        unbounded = {one for _, found in self._entries for one in found.unbounded}
        if self._unknown_index:
            indexes.append(self._unknown_index)
            unbounded.add(_NOT_EXAMINED)
        effects.sort(key=lambda one: (one.what != "filled", -one.lots))
        value = min(sum(one.value for one in effects), MAX_SUPPLY + 1)  # It must fit 64 bits.
        shown = tuple(effects[:EFFECTS_SHOWN])
        return LateReport(
            min(indexes), max(indexes), value, 0, shown, len(effects), tuple(sorted(unbounded))
        )

    def spend(self, share: int, wall_ns: int) -> LateReport | None:
        """Charge all entries to the limit and return their sum; None if it does not cover them."""
        report = self.report(share, wall_ns)
        if report is None or report.unbounded or report.value > report.room:
            return None
        recent, value = [one for one in self.spent if one.at_ns > wall_ns - DAY_NS], report.value
        if recent and recent[-1].at_ns // HOUR_NS == wall_ns // HOUR_NS:
            value += recent.pop().value
        self.spent = (*recent, Spent(wall_ns, value))
        self.forget_until(report.last_index)
        return report
