"""One planted bug."""

from typing import Final, NamedTuple

RESTORED: Final = ("one log", "replay equals live", "snapshot and log give the live digest")
"""Invariants that break if a node starts with another state than the saved one."""
STALE: Final = (*RESTORED, "snapshots miss no change")
"""Invariants that break if a snapshot has other bytes than the state."""


class Mutant(NamedTuple):
    """A small patch to one file, and the invariants that it breaks."""

    name: str
    what: str
    """What goes wrong, in a sentence."""
    file: str
    old: str
    """The text to replace. It occurs exactly once in the file."""
    new: str
    breaks: tuple[str, ...]
    """The invariants that must detect it. Another violation, or a crash, does not count."""
    options: tuple[str, ...] = ()
    """Options for `sim` besides the defaults."""
    guards_off: bool = False
    """Whether it removes the guard against a fault of the Raft core itself."""

    @property
    def area(self) -> str:
        """The part of the node that it is in."""
        return self.file.split("/")[1]
