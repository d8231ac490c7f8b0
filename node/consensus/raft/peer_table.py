"""The peers that a node has to do with, as members come and go."""

from quorumbook.node.consensus.raft.peer_progress import Progress
from quorumbook.node.membership.member_list import Membership


class PeerTable:
    """The listed peers, and others while they are connected.

    A node listens to numbers that its list lacks, because it may be the one that is behind. It
    sends them no entries, and they count for nothing.
    """

    def __init__(self, node: int) -> None:
        """Start without peers."""
        self._node = node
        self.listed: dict[int, Progress] = {}
        """The other members of the newest list."""
        self.known: dict[int, Progress] = {}
        """These, and all connected nodes."""

    def progress_of(self, peer: int) -> Progress:
        """Return the state of a peer; a new one if it was not known."""
        if peer not in self.known:
            self.known[peer] = Progress(peer)
        return self.known[peer]

    def forget_if_gone(self, progress: Progress) -> None:
        """Drop a peer that is neither listed nor connected."""
        if not progress.is_listed and not progress.connected:
            del self.known[progress.peer]

    def follow(self, newest: Membership) -> tuple[list[Progress], list[Progress]]:
        """List the members of `newest`; return the peers that were added, and those dropped."""
        numbers = self._receivers(newest)
        dropped = [self.listed.pop(peer) for peer in list(self.listed) if peer not in numbers]
        added = [self.progress_of(peer) for peer in numbers if peer not in self.listed]
        for progress in dropped:
            progress.is_listed = False
            self.forget_if_gone(progress)
        for progress in added:
            progress.is_listed = True
            self.listed[progress.peer] = progress
        return added, dropped

    def _receivers(self, newest: Membership) -> list[int]:
        """Return who gets entries. A removed node does not get the one that removes it.

        With that entry it could not lead, and its longer log would keep others from leading.
        """
        return [number for number in newest.numbers if number != self._node]
