"""The findings of a checker, and counts of what it checked."""

from typing import Final, NamedTuple

LOST: Final = "no acknowledged command is lost"
ALTERED: Final = "no acknowledged command is altered"
TWICE: Final = "no command takes effect twice"
REAL_TIME: Final = "what ended first is first in the log"
SESSION_ORDER: Final = "a session's commands take effect in order"
DURABLE: Final = "what is acknowledged is on a majority"
AGREEMENT: Final = "replicas agree at every index"
CONSERVED: Final = "nothing appears or vanishes"
GAPLESS: Final = "sequences have no gaps"
ANSWERED: Final = "an answer is what the log holds at its index"
LINEARIZABLE: Final = "clients see one order that explains all answers"
SOUND: Final = "damage is found before it is used"
LOOKED: Final = "checkers have something to look at"

_MOST_EXAMPLES: Final = 50


class Finding(NamedTuple):
    """One error: which invariant, and what happened, with numbers."""

    invariant: str
    what: str


class Findings:
    """All findings of a checker, and the number of things that it checked.

    Every finding is counted, and the first fifty of each invariant are stored.
    """

    def __init__(self) -> None:
        """Start with nothing seen."""
        self.examples: list[Finding] = []
        self.found: dict[str, int] = {}
        """How many findings each invariant has."""
        self.counts: dict[str, int] = {}
        """The number of things checked, by kind."""

    @property
    def ok(self) -> bool:
        """Return whether nothing is wrong."""
        return not self.found

    @property
    def total(self) -> int:
        """Return how many findings there are, the ones that were not kept too."""
        return sum(self.found.values())

    def add(self, invariant: str, what: str) -> None:
        """Add one finding."""
        count = self.found.get(invariant, 0) + 1
        self.found[invariant] = count
        if count <= _MOST_EXAMPLES:
            self.examples.append(Finding(invariant, what))

    def add_checked(self, kind: str, times: int = 1) -> None:
        """Count checked things; 0 makes the count appear."""
        self.counts[kind] = self.counts.get(kind, 0) + times

    def expect(self, kind: str) -> None:
        """Add a finding if nothing of `kind` was checked."""
        self.add_checked(kind, 0)
        if not self.counts[kind]:
            self.add(LOOKED, f"no {kind} to look at")

    def take(self, other: Findings) -> None:
        """Add the findings and counts of `other`."""
        for invariant, count in other.found.items():
            self.found[invariant] = self.found.get(invariant, 0) + count
        self.examples += other.examples
        for kind, count in other.counts.items():
            self.add_checked(kind, count)
