"""The tree over what is owed to every account; its root is in each batch."""

from collections.abc import Iterable

from quorumbook.client.inclusion import EMPTY, Inclusion, Sum, joined, leaf


class Liabilities:
    """A Merkle sum tree over the accounts in the order of their numbers.

    Changing k of n accounts costs at most k log n hashes; neighbours share theirs.
    """

    def __init__(self) -> None:
        self._levels: list[list[Sum]] = [[]]  # from the leaves up; the last has at most one

    @property
    def root(self) -> bytes:
        """Return the hash above all accounts; zeros above none."""
        return self._top[0]

    @property
    def owed(self) -> int:
        """Return all cash together, in micro-USDC."""
        return self._top[1]

    @property
    def _top(self) -> Sum:
        return self._levels[-1][0] if self._levels[-1] else EMPTY

    def update(self, changed: Iterable[tuple[int, bytes, int]]) -> None:
        """Update accounts, each with its owner and cash; new ones are added at the end."""
        leaves = self._levels[0]
        places = []
        for account, owner, cash in sorted(changed):
            if account == len(leaves) + 1:
                leaves.append(EMPTY)
            leaves[account - 1] = leaf(account, owner, cash)
            places.append(account - 1)
        height = 0
        while len(self._levels[height]) > 1:
            if len(self._levels) == height + 1:
                self._levels.append([])
                places = list(range(len(self._levels[height])))  # a new level starts complete
            places = self._join(height, places)
            height += 1

    def _join(self, height: int, changed: list[int]) -> list[int]:
        """Update the parents of the changed nodes of a level, and return their indexes."""
        below, above = self._levels[height], self._levels[height + 1]
        places = sorted({place >> 1 for place in changed})
        for place in places:
            right = below[2 * place + 1] if 2 * place + 1 < len(below) else EMPTY
            node = joined(below[2 * place], right)
            if place == len(above):
                above.append(node)
            else:
                above[place] = node
        return places

    def prove(self, account: int, owner: bytes) -> Inclusion:
        """Return the proof of an account that the tree has."""
        place = account - 1
        cash = self._levels[0][place][1]
        siblings = []
        for level in self._levels[:-1]:
            beside = place ^ 1
            siblings.append(level[beside] if beside < len(level) else EMPTY)
            place >>= 1
        return Inclusion(account, owner, cash, tuple(siblings))
