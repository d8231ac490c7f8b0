"""Draws the kind, time and duration of each fault from one seed."""

from collections.abc import Sequence
from random import Random
from typing import Final, NamedTuple

from quorumbook.chaos.real.catalogue import Kind

GAP_SECONDS: Final = (0.1, 0.9)
AT_ONCE_MOST: Final = 3
"""Faults that overlap, at most."""

_ALONE_SHARE: Final = {"kill-leader": 0.6, "damage": 1.0}
"""How often a kind is injected while nothing else is broken.

Always for damage: a node cannot detect all of it on its own disk, and then needs its peers.
"""
_ALONE_SHARE_ELSE: Final = 0.1
_COPIES: Final = {"kill-leader": 3}
"""In the cycle, where it is not one: failovers are counted and timed."""


class Drawn(NamedTuple):
    """One fault to inject."""

    number: int
    kind: Kind
    seconds: float
    """How long it lasts before it is healed."""
    gap_seconds: float
    """Before the next one begins."""
    alone: bool
    """Whether all other faults must be healed first, to measure this one alone."""
    random: Random
    """The random generator for the fault's other choices."""
    again: bool = False
    """Whether it was dealt before and was unsuitable then."""


class _Draw(NamedTuple):
    kind: Kind
    again: bool


class Schedule:
    """Draws the kinds of faults in shuffled cycles: each comes once before any comes twice.

    Each fault has a random generator of its own, so its choices do not depend on the progress of
    others. Its target depends on the current leader: only the selection of faults is deterministic,
    a real cluster is not.
    """

    def __init__(self, seed: str, kinds: Sequence[Kind]) -> None:
        """Draw from `kinds`, at least one."""
        assert kinds, "no kind of fault is left"
        self._seed = seed
        self._kinds = sorted(kinds, key=lambda kind: kind.name)
        self._random = Random(f"{seed} schedule")
        self._cycle: list[_Draw] = []
        """The next kind is the last one."""
        self._number = 0

    def draw(self, busy: frozenset[str] = frozenset()) -> Drawn | None:
        """Return the next fault whose kind is not in `busy`; None if all are."""
        if not self._cycle:
            dealt = [kind for kind in self._kinds for _ in range(_COPIES.get(kind.name, 1))]
            shuffled = self._random.sample(dealt, len(dealt))
            self._cycle = [_Draw(kind, again=False) for kind in shuffled]
        for place in range(len(self._cycle) - 1, -1, -1):
            if self._cycle[place].kind.name not in busy:
                chosen, again = self._cycle.pop(place)
                break
        else:
            return None
        self._number += 1
        return Drawn(
            self._number,
            chosen,
            self._random.uniform(*chosen.seconds),
            self._random.uniform(*GAP_SECONDS),
            self._random.random() < _ALONE_SHARE.get(chosen.name, _ALONE_SHARE_ELSE),
            Random(f"{self._seed} fault {self._number}"),
            again,
        )

    def put_back(self, drawn: Drawn) -> None:
        """Return a fault that was not possible: its kind comes again, as the last of this cycle.

        If it is not possible then either, it waits for the next cycle, so no kind is drawn for ever
        while others wait.
        """
        if not drawn.again:
            self._cycle.insert(0, _Draw(drawn.kind, again=True))
