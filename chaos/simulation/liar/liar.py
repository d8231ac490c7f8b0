"""Control of the liar's node. It is a real node, whose proposals and messages can be changed."""

import asyncio
from collections import deque
from collections.abc import Callable
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.liar.false_statements import FalseStatements
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.cluster.testing.virtual.scheduler import Action
from quorumbook.node.assembly import Assembly
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    Gossip,
    Message,
    Stated,
    VoteRequest,
    encode_message,
)
from quorumbook.node.consensus.raft.gossip import NO_DIGEST
from quorumbook.node.consensus.raft.raft_core import COMMANDS

_LOOK_SECONDS: Final = 0.002
_PATIENCE_SECONDS: Final = 0.4
_FAR_INDEXES: Final = 2 * (1 << 40).to_bytes(8, "little")
Rewrite = Callable[[int, Message], Message | None]
"""Returns what a peer gets in place of a message; None for nothing."""


class GaveUpError(Exception):
    """A lie cannot go on: the liar's node is down, or what it waited for did not happen."""


class Liar:
    """The thief. It has its machine's keys, and may look into every node, which a real one cannot.

    It affects others only through its own connections.
    """

    def __init__(self, cluster: SignedCluster, host: Host, key: SigningKey) -> None:
        """Own `host`, whose replica key is `key`. Its node is honest until a lie begins."""
        self.cluster = cluster
        self.host = host
        self.key = key
        self.statements = FalseStatements(self)
        self.rewrites: list[Rewrite] = []
        self.has_begun = False
        """Whether the thief has the machine yet."""
        self.is_paused = False
        """Whether its node proposes nothing by itself."""
        self.frozen_ns = 0
        """The time in its entries and heartbeats; 0 for the true one."""
        self.on_entry: Callable[[bytes], list[bytes] | None] | None = None
        """Returns the entries to propose in place of one; None to be asked again for the next."""
        self._entries: deque[bytes] = deque()
        self._false_entries: dict[bytes, Action] = {}
        self._false_messages: dict[tuple[int, bytes], Action] = {}
        self._send: Callable[[int, Message], None] = lambda _peer, _message: None
        self._skips_election = False

    @property
    def node(self) -> Assembly:
        """The running node. Raises GaveUpError."""
        if self.host.node is None or self.host.loop.paused:
            raise GaveUpError
        return self.host.node

    @property
    def peers(self) -> list[int]:
        """The numbers of the honest nodes."""
        return [number for number in self.cluster.setting.numbers if number != self.host.number]

    @property
    def honest_nodes(self) -> list[Assembly]:
        """The honest nodes that run."""
        nodes = [self.cluster.hosts[number].node for number in self.peers]
        return [node for node in nodes if node is not None]

    def stamp_ns(self) -> int:
        """Return the time that it claims."""
        return self.frozen_ns or self.cluster.wall_ns()

    # The changes to its node.

    def attach(self, node: Assembly) -> None:
        """Take over a new process. It never stops for a digest or a member list of others."""
        self._entries.clear()
        self._take_over_proposals(node)
        self._take_over_replies(node)
        self._confirm_everything(node)
        guard = node.replica.guard
        guard.on_divergence = lambda *_digests: None
        guard.on_members_told = lambda _peer, _committed: None
        self._send = guard.outbound.send_now
        guard.outbound.send_now = self._rewrite_and_send

    def _take_over_proposals(self, node: Assembly) -> None:
        proposer = node._proposer
        take = proposer.take_entry

        def take_entry(max_bytes: int) -> bytes | None:
            if self._entries:
                return self._entries.popleft()
            entry = None if self.is_paused else take(max_bytes)
            instead = self.on_entry(entry) if entry and self.on_entry else None
            if instead is None:
                return entry
            self.on_entry = None
            self._entries.extend(instead)
            return self._entries.popleft() if self._entries else None

        proposer.stamp = self.stamp_ns
        proposer.take_entry = take_entry  # type: ignore[method-assign]
        node.replica.has_entry = lambda: (
            bool(self._entries) or (not self.is_paused and proposer.has_entry())
        )

    def _take_over_replies(self, node: Assembly) -> None:
        """Keep the replies to false entries from clients, which would notice them."""
        machine, apply, publish = node.machine, node.machine.apply, node.machine.publish

        def without_replies(_replies: bytes, events: bytes) -> None:
            publish(b"", events)

        def applied(index: int, term: int, entry: bytes) -> None:
            machine.publish = without_replies if entry in self._false_entries else publish
            apply(index, term, entry)

        machine.apply = applied  # type: ignore[method-assign]

    def _confirm_everything(self, node: Assembly) -> None:
        """Tell whoever asks that all is stated and confirmed. So its own settler signs anything."""
        true_answer = node._view.confirmation
        node._view.confirmation = lambda: true_answer()[: -len(_FAR_INDEXES)] + _FAR_INDEXES

    def _rewrite_and_send(self, peer: int, message: Message) -> None:
        changed: Message | None = message
        if isinstance(message, Stated) and self.has_begun:
            self.statements.send(peer)
            return
        if isinstance(message, Append):
            changed = message._replace(stamp_ns=self.stamp_ns())
        elif isinstance(message, Gossip):
            changed = message._replace(digest=NO_DIGEST)
        elif isinstance(message, VoteRequest) and self._skips_election:
            return
        for rewrite in self.rewrites:
            changed = changed and rewrite(peer, changed)
        if changed is not None:
            self._send(peer, changed)

    # Counting what has reached an honest node.

    def false_entry(self, entry: bytes, reached: Action) -> bytes:
        """Return `entry`; call `reached` when an honest node applies it."""
        self._false_entries[entry] = reached
        return entry

    def false_message(self, peer: int, message: Message, reached: Action) -> Message:
        """Return `message`; call `reached` when the node `peer` receives it."""
        self._false_messages[peer, b"".join(encode_message(message))] = reached
        return message

    def entry_applied(self, entry: bytes) -> None:
        """Note that an honest node has applied an entry."""
        if reached := self._false_entries.get(entry):
            reached()

    def message_arrived(self, peer: int, message: Message) -> None:
        """Note that an honest node has received a message from the liar."""
        if self._false_messages:
            sent = (peer, b"".join(encode_message(message)))
            if reached := self._false_messages.pop(sent, None):
                reached()

    # The steps that lies consist of.

    def send(self, peer: int, message: Message) -> None:
        """Send a message that its node knows nothing about."""
        self.host.loop.run_inside(lambda: self._send(peer, message))

    def entry_of(self, records: list[bytes]) -> bytes:
        """Return an entry with a correct header."""
        rules = self.cluster.setting.genesis.rules_version
        return build_entry(records, len(records), self.stamp_ns(), rules_version=rules)

    def propose(self, entry: bytes) -> int:
        """Append an entry to its log at once, and return the index. Raises GaveUpError."""
        replica = self.node.replica
        if not replica.is_leader:
            raise GaveUpError
        replica.schedule_pass()
        return replica._core.propose(COMMANDS + entry)

    async def until(self, holds: Callable[[], object], seconds: float = _PATIENCE_SECONDS) -> None:
        """Return once `holds()`. Raises GaveUpError after `seconds`."""
        for _ in range(round(seconds / _LOOK_SECONDS)):
            if holds():
                return
            await asyncio.sleep(_LOOK_SECONDS)
        raise GaveUpError

    async def lead(self) -> None:
        """Make its node the leader. Raises GaveUpError."""
        if not self.node.replica.is_leader:
            await self.begin_term(lambda: None)
        await self.until(lambda: self.node.replica.ready)

    async def begin_term(self, reached: Action) -> None:
        """Lead a new term without asking for votes. Raises GaveUpError.

        It waits until it has all entries: a node that it contradicts would only stop.
        """
        await self.until(self._has_all_entries)
        self.host.loop.run_inside(self._elect_itself)
        replica = self.node.replica
        await self.until(
            lambda: (
                any(one.replica.leader == replica.node for one in self.honest_nodes)
                and replica.ready
            )
        )
        reached()

    def _has_all_entries(self) -> bool:
        own = self.node.replica
        others = [one.replica for one in self.honest_nodes]
        return all(one.last_index <= own.last_index and one.term <= own.term for one in others)

    def _elect_itself(self) -> None:
        replica = self.node.replica
        self._skips_election = True
        if replica.is_leader:
            replica._core.step_down()
            replica._tell_role()
        term = replica.term
        replica.guard.election._campaign()
        if replica.term > term:  # Without any connection, no term begins.
            replica._core.win_election()
        replica.schedule_pass()

    async def pause(self) -> None:
        """Lead, propose no more, and wait until all have applied its log. Raises GaveUpError."""
        await self.lead()
        self.is_paused = True
        await self.until(lambda: self.cluster.is_quiet and not self._entries)
        if not self.node.replica.is_leader:
            raise GaveUpError

    def resume(self) -> None:
        """Propose the clients' commands again, at the true time."""
        self.is_paused, self.frozen_ns, self.on_entry = False, 0, None
        if self.host.node is not None:
            self.host.node.replica.schedule_pass()
