"""A sparse Merkle tree whose proofs OpenZeppelin's `MerkleProof` verifies."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final, Self

from quorumbook.node.wallet.keccak import keccak

EMPTY_ROOT: Final = bytes(32)


class MerkleTree:
    """Hashes at places below 2**height. The root depends on them alone, not on earlier updates.

    A node with one child equals that child, so empty places cost no hash and no step of a proof.
    """

    def __init__(self, height: int) -> None:
        self._levels: list[dict[int, bytes]] = [{} for _ in range(height + 1)]  # from the bottom

    @classmethod
    def of(cls, hashes: Sequence[bytes]) -> Self:
        """Return the tree with these hashes at places 0, 1, 2 and so on."""
        tree = cls((len(hashes) - 1).bit_length())
        tree.update(dict(enumerate(hashes)))
        return tree

    @property
    def root(self) -> bytes:
        """Return the top hash."""
        return self._levels[-1].get(0, EMPTY_ROOT)

    def update(self, changed: Mapping[int, bytes | None]) -> None:
        """Set hashes by place; None empties a place. Each node above them is hashed once."""
        for level in self._levels:
            for place, node in changed.items():
                if node is None:
                    level.pop(place, None)
                else:
                    level[place] = node
            parents = {place >> 1 for place in changed}
            changed = {at: _parent(level.get(2 * at), level.get(2 * at + 1)) for at in parents}

    def path(self, place: int) -> tuple[bytes, ...]:
        """Return the siblings on the way from a place to the root."""
        siblings = (level.get((place >> up) ^ 1) for up, level in enumerate(self._levels))
        return tuple(sibling for sibling in siblings if sibling is not None)


def root_from(leaf: bytes, path: Iterable[bytes]) -> bytes:
    """Return the root to which a path leads from a leaf's hash."""
    for sibling in path:
        leaf = _hash_pair(leaf, sibling)
    return leaf


def _parent(left: bytes | None, right: bytes | None) -> bytes | None:
    return left or right if left is None or right is None else _hash_pair(left, right)


def _hash_pair(one: bytes, other: bytes) -> bytes:
    return keccak(one + other if one < other else other + one)
