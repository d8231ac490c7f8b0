"""A dict by address or public key that never pauses to grow.

A dict of a million entries now and then copies itself as a whole, while everybody waits. This one
is split: a command copies a small part of the entries at most. `tests.benchmarks.scaling` opens a
million accounts.
"""

from typing import Final

PARTS: Final = 256


class PartitionedDict[Found]:
    """A dict in parts, by the last byte of a name."""

    def __init__(self) -> None:
        """Start empty."""
        self.parts: list[dict[bytes, Found]] = [{} for _ in range(PARTS)]
        self.count: int = 0

    def __len__(self) -> int:
        """Return how many names there are."""
        return self.count

    def __contains__(self, name: bytes) -> bool:
        """Return whether something has this name."""
        return name in self.parts[name[-1]]

    def get(self, name: bytes) -> Found | None:
        """Return the value of a key, or None."""
        return self.parts[name[-1]].get(name)

    def add(self, name: bytes, found: Found) -> None:
        """Add a value under a key that is not in use."""
        self.parts[name[-1]][name] = found
        self.count += 1

    def drop(self, name: bytes) -> None:
        """Delete a key."""
        del self.parts[name[-1]][name]
        self.count -= 1
