"""What follows from the member list outside Raft: whom a node dials and admits, and its removal."""

import asyncio
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.node.consensus.errors import (
    NotLeaderError,
    RemovedError,
    RemovedPeerError,
)
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.member_record import MemberRecord
from quorumbook.node.consensus.peers.member_lists import FixedMembers, require_founder
from quorumbook.node.consensus.peers.peer_dialler import PeerDialler
from quorumbook.node.consensus.peers.peer_handshake import PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import KnownMembers, MemberList, Message
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.raft_guard import RaftGuard
from quorumbook.node.consensus.recovery_marker import RecoveryMarker
from quorumbook.node.membership.member_list import NO_MEMBERS, Address, Membership, Wanted

REMOVED_MARKER: Final = "removed"


class MemberLinks(NamedTuple):
    """The parts that act on a member list. Guard and dialler are created after the first load."""

    guard: Callable[[], RaftGuard]
    dialler: Callable[[], PeerDialler]
    on_members: Callable[[Membership], None]
    """Gets each newer list that is committed while the node runs."""
    fail: Callable[[BaseException], None]


class ReplicaMembers:
    """The newest list that is known to be committed, and all that is decided by it.

    A committed list is never cut, so it is safe to act on one that a peer tells. It is never used
    to count a majority: that is the list in the node's own log, in `history`.

    Once commands are signed, one node may lie. A told list then counts when two voters tell it.
    """

    def __init__(
        self,
        identity: PeerIdentity,
        settings: Mapping[int, Address],
        files: FileSystem,
        directory: Path,
        snapshot_members: Callable[[], bytes],
        links: MemberLinks,
        *,
        joins: bool,
        doubts_peers: Callable[[], bool],
    ) -> None:
        """Start with the members of `node.toml`. Raises RemovedError if this node was removed."""
        self._node = identity.node
        self._fixed = FixedMembers(identity)
        self._settings = settings
        self._files = files
        self._directory = directory
        self._snapshot_members = snapshot_members
        self._joins = joins
        self._doubts_peers = doubts_peers
        self._told: dict[int, Membership] = {}
        self._record: MemberRecord | None = None
        self.committed = NO_MEMBERS if joins else Membership.founding(settings)
        self.history = MemberHistory(self.committed)
        self._links = links
        self._asked: list[tuple[Membership, asyncio.Future[Membership]]] = []
        if files.exists(directory / REMOVED_MARKER):
            raise RemovedError(self._node)

    def load(self, snapshot_index: int, core: RaftCore) -> None:
        """Take the lists from snapshot and log at the start, when nobody has to be told.

        Raises RemovedError, or MembersChangedError if `node.toml` still counts and has changed.
        """
        self.history.load(snapshot_index, self._snapshot_members(), core.journal.entries)
        if self._believes_log(listed := self.history.at(core.commit_index)):
            self._adopt(listed)
        if not self._joins and self.committed.version == 0:
            self._record = MemberRecord(self._files, self._directory, self._settings)

    def installed(self, snapshot_index: int) -> None:
        """Take the lists from the log and a snapshot that was just installed."""
        guard = self._links.guard()
        self.history.load(snapshot_index, self._snapshot_members(), guard.journal.entries)
        guard.follow_newest_list()
        if self._believes_log(listed := self.history.at(guard.core.commit_index)):
            self.learn(listed)

    def dial(self) -> None:
        """Connect to the peers of the lists as they are now."""
        self._links.dialler().set_peers(self._peer_addresses())

    def told(self, peer: int, committed: Membership) -> None:
        """Take note of a list that a peer says is committed."""
        self._told[peer] = committed
        try:
            if not self._doubts_peers() or self._count_tellers(committed) > 1:
                self.learn(committed)
        except RemovedError as error:  # The transport would only close the connection.
            self._links.fail(error)
        guard = self._links.guard()
        if self._has_lost_its_disk(committed, guard.core):
            RecoveryMarker(self._files, self._directory).set()
            guard.recovery.start_without_votes()

    def _count_tellers(self, listed: Membership) -> int:
        """Count only voters, if any are known: a joining node repeats what one peer tells it."""
        voters = self.committed.voters + self.history.newest.voters
        tellers = [peer for peer, told in self._told.items() if told.encode() == listed.encode()]
        return len([peer for peer in tellers if peer in voters or not voters])

    def _has_lost_its_disk(self, committed: Membership, core: RaftCore) -> bool:
        """Return whether this node runs from a second copy of the folder that it joined with.

        A learner is promoted only after it has stored entries. So a voter without any has forgotten
        them, and its votes.
        """
        return self._joins and self._node in committed.voters and core.journal.last_term == 0

    def record_settings(self, commit_index: int) -> None:
        """Have the numbers of `node.toml` recorded, while they count: see `MemberRecord`."""
        if self._record is not None and self.committed.version == 0:
            self._record.update(commit_index)

    def _believes_log(self, listed: Membership) -> bool:
        # An honest leader never sends a node the entry that removes it.
        return not (listed.has_removed(self._node) and self._doubts_peers())

    def learn(self, committed: Membership) -> None:
        """Act on a committed list. Raises RemovedError if it has removed this node."""
        if self._adopt(committed):
            self._links.guard().tell_members(committed)
            self.dial()
            self._links.on_members(committed)

    def _adopt(self, committed: Membership) -> bool:
        """Keep a committed list, and return whether it is new. Raises RemovedError."""
        if committed.version <= self.committed.version:
            return False
        self.committed = committed
        if committed.has_removed(self._node):
            if not self._doubts_removal():
                self._files.close(self._files.create(self._directory / REMOVED_MARKER))
                self._files.sync_directory(self._directory)
            raise RemovedError(self._node)
        return True

    def _doubts_removal(self) -> bool:
        """Return whether the peers must tell the removal again after each start.

        A recovering voter can repeat a lie. So a voter stops permanently only if its log agrees.
        """
        own = self.history.newest.member(self._node)
        return self._doubts_peers() and own is not None and own.votes and own.wanted is Wanted.STAY

    # Requests that wait for their entry.

    def when_applied(self, appended: Membership) -> asyncio.Future[Membership]:
        """Return a future for the list that this leader has just appended."""
        future: asyncio.Future[Membership] = asyncio.get_running_loop().create_future()
        self._asked.append((appended, future))
        return future

    def applied(self, index: int) -> None:
        """Continue after the entry at `index`, which has a list, was applied."""
        listed = self.history.at(index)
        if self._believes_log(listed):
            self.learn(listed)
        for asked, future in self._asked:
            if asked == listed and not future.done():
                future.set_result(listed)
        self._asked = [request for request in self._asked if not request[1].done()]

    def fail_requests(self) -> None:
        """End the waiting: this node does not lead any more."""
        asked, self._asked = self._asked, []
        for _listed, future in asked:
            if not future.done():
                future.set_exception(NotLeaderError("the leader changed before the list did"))

    # Connections.

    def _peer_addresses(self) -> dict[int, list[tuple[str, int]]]:
        """Return where each peer may be, the newest address first."""
        lists = sorted((self.committed, self.history.newest), key=lambda listed: -listed.version)
        places = [(member.number, member.address) for listed in lists for member in listed.members]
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
            if isinstance(own := self.first_message(), MemberList):
                require_founder(first.committed, self._node, own, peer)
        elif self.committed.version > 0:
            require_founder(self.committed, peer, first, peer)
        elif self.history.newest.version > 0:
            require_founder(self.history.newest, peer, first, peer)
        elif not self._joins:
            self._fixed.require_admissible(peer, first)
