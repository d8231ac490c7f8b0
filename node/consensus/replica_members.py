"""What follows from the member list outside Raft: whom a node dials and admits, and its removal."""

import asyncio
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from quorumbook.node.consensus.errors import (
    MemberListError,
    NotLeaderError,
    RemovedError,
    RemovedPeerError,
)
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.peers.member_lists import FixedMembers
from quorumbook.node.consensus.peers.peer_handshake import PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import KnownMembers, Message
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.membership.member_list import NO_MEMBERS, Address, Membership

REMOVED_MARKER: Final = "removed"


class ReplicaMembers:
    """The newest list that is known to be committed, and all that is decided by it.

    A committed list is never cut, so it is safe to act on one that a peer tells. It is never used
    to count a majority: that is the list in the node's own log, in `history`.
    """

    def __init__(
        self,
        identity: PeerIdentity,
        settings: Mapping[int, Address],
        files: FileSystem,
        directory: Path,
        *,
        joins: bool,
    ) -> None:
        """Start with the members of `node.toml`. Raises RemovedError if this node was removed."""
        self._node = identity.node
        self._fixed = FixedMembers(identity)
        self._settings = settings
        self._files = files
        self._marker = directory / REMOVED_MARKER
        self._joins = joins
        self.committed = NO_MEMBERS if joins else Membership.founding(settings)
        self.history = MemberHistory(self.committed)
        self.on_committed: Callable[[Membership], None] = lambda _membership: None
        self._asked: list[tuple[Membership, asyncio.Future[Membership]]] = []
        if files.exists(self._marker):
            raise RemovedError(self._node)

    @property
    def counts_by_settings(self) -> bool:
        """Whether `node.toml` says who the members are, for all that is committed."""
        return not self._joins and self.committed.version == 0

    def learn(self, committed: Membership) -> None:
        """Take note of a committed list. Raises RemovedError if it has removed this node."""
        if committed.version <= self.committed.version:
            return
        self.committed = committed
        if committed.has_removed(self._node):
            self._files.close(self._files.create(self._marker))
            self._files.sync_directory(self._marker.parent)
            raise RemovedError(self._node)
        self.on_committed(committed)

    # Requests that wait for their entry.

    def when_applied(self, appended: Membership) -> asyncio.Future[Membership]:
        """Return a future for the list that this leader has just appended."""
        future: asyncio.Future[Membership] = asyncio.get_running_loop().create_future()
        self._asked.append((appended, future))
        return future

    def applied(self, index: int) -> None:
        """Continue after the entry at `index`, which has a list, was applied."""
        listed = self.history.at(index)
        self.learn(listed)
        for asked, future in self._asked:
            if asked == listed and not future.done():
                future.set_result(listed)
        self._asked = [one for one in self._asked if not one[1].done()]

    def fail_requests(self) -> None:
        """End the waiting: this node does not lead any more."""
        asked, self._asked = self._asked, []
        for _listed, future in asked:
            if not future.done():
                future.set_exception(NotLeaderError("the leader changed before the list did"))

    # Connections.

    def peer_addresses(self) -> dict[int, list[tuple[str, int]]]:
        """Return where each peer may be, the newest address first."""
        lists = sorted((self.committed, self.history.newest), key=lambda one: -one.version)
        places = [(one.number, one.address) for listed in lists for one in listed.members]
        found: dict[int, list[tuple[str, int]]] = {}
        for peer, address in (*places, *self._settings.items()):
            if peer != self._node and not self.committed.has_removed(peer):
                known = found.setdefault(peer, [])
                if address.peer not in known:
                    known.append(address.peer)
        return found

    def first_message(self) -> Message:
        """Return what this node says first on a connection."""
        if self.committed.version > 0:
            return KnownMembers(self.committed)
        if self._joins or self.history.newest.version > 0:
            return KnownMembers(NO_MEMBERS)
        return self._fixed.first_message()

    def require_admissible(self, peer: int, first: Message) -> None:
        """Return if `peer`, which began with `first`, may connect. Raises PeerRefusedError."""
        if self.committed.has_removed(peer):
            raise RemovedPeerError(peer)
        if isinstance(first, KnownMembers):
            return  # It counts by the log, or not at all.
        listed = self.committed if self.committed.version > 0 else self.history.newest
        if listed.version > 0:
            if peer >= listed.first_joined:
                # With a list of its own, it could elect a leader for another log.
                raise MemberListError(
                    peer,
                    f"node {peer} is none of the cluster's first nodes",
                    advice="add it with `quorumbook members add`, which sets `joins = true`",
                )
        elif not self._joins:
            self._fixed.require_admissible(peer, first)
