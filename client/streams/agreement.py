"""Decides when enough nodes have given the same answer.

An honest node's word is not enough by itself. A leader can give it a history that never settles, in
which a number stands for another account or market, and replace that history later.
"""

from collections import defaultdict
from collections.abc import Collection, Hashable
from typing import NamedTuple

from quorumbook.client.transport.connection import Address


class Word(NamedTuple):
    """One answer of one node."""

    node: int
    content: Hashable
    log_index: int
    stated_index: int
    """How far the node had stated its history before it answered; -1 if it was not asked."""


class Agreement:
    """The answers to one question."""

    def __init__(self, addresses: Collection[Address]) -> None:
        """Expect answers from these addresses."""
        self._addresses = frozenset(addresses)
        self._majority = max(2, (len(addresses) + 1) // 2)
        self._first: dict[Hashable, dict[Address, Word]] = defaultdict(dict)
        self._stating: dict[Hashable, set[int]] = defaultdict(set)

    def add(self, address: Address, word: Word) -> None:
        """Note an answer. A node that repeats it after stating it is bound to it."""
        first = self._first[word.content].setdefault(address, word)
        if word.stated_index >= first.log_index:
            self._stating[word.content].add(first.node)

    def holds(self, content: Hashable, absent: Collection[Address]) -> bool:
        """Return whether an answer counts. `absent` are the addresses that cannot be reached.

        It needs two of three nodes, or three of five. They must have stated it, unless so many
        agree that no other history could settle, or no other node is there.
        """
        givers = self._first[content]
        count = len({one.node for one in givers.values()})  # Two addresses may lead to one node.
        return count >= self._majority and (
            count >= len(self._addresses) - self._majority + 2
            or len(self._stating[content]) >= self._majority
            or self._addresses <= {*givers, *absent}
        )

    def describe(self, address: Address, content: Hashable) -> str:
        """Return why a node's answer does not count yet."""
        givers = self._first[content]
        node = givers[address].node
        if len({one.node for one in givers.values()}) < self._majority:
            return f"(node {node}) is outnumbered"
        is_stated = node in self._stating[content]
        return f"(node {node}) agrees" + ("" if is_stated else ", but has not stated that entry")
