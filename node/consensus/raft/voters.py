"""The one answer to "is this a majority?", for commits, elections and reads."""

from collections.abc import Collection, Iterable

from quorumbook.node.consensus.raft.peer_progress import Progress


class Voters:
    """The voters of the newest member list in this node's log."""

    def __init__(self, node: int, peers: dict[int, Progress]) -> None:
        """Begin with this node and all its `peers` as voters."""
        self._node = node
        self._peers = peers
        self.numbers: frozenset[int] = frozenset()
        """The voters. This node is not among them while it is a learner."""
        self.others: list[Progress] = []
        """The voters besides this node."""
        self.majority = 0
        """More than half of `numbers`, so that any two majorities have a voter in common."""
        self.replace([node, *peers])

    def replace(self, numbers: Collection[int]) -> None:
        """Count by `numbers` from now on. All but this node must be among the peers."""
        self.numbers = frozenset(numbers)
        self.others = [self._peers[number] for number in numbers if number != self._node]
        self.majority = len(numbers) // 2 + 1

    @property
    def include_this_node(self) -> bool:
        """Whether this node may stand for election."""
        return self._node in self.numbers

    def is_majority(self, peers: Iterable[int]) -> bool:
        """Return whether these other voters are a majority, together with this node."""
        others = set(peers)
        assert self._node not in others, "this node counts once"
        assert others <= self.numbers, "only voters count"
        return len(others) + int(self.include_this_node) >= self.majority
