"""Every history that a node has applied. With a liar, there may be several."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from quorumbook.chaos.checkers.log_event import events_of
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.setting import replica_key
from quorumbook.chaos.simulation.signed.sent_commands import SentCommands
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.node.audit.replay import COMMANDS_KIND, Replay
from quorumbook.node.confirmation.statement import read_statement
from quorumbook.node.consensus.journal.journal import JournalEntry
from quorumbook.node.consensus.peers.peer_messages import Message, Stated
from quorumbook.node.domain import events, terms
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.storage.data_directory import genesis_hash
from quorumbook.node.storage.snapshot_meta import SnapshotMeta

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.chaos.simulation.world import World
    from quorumbook.node.assembly import Assembly

_LOTS: Final = {
    events.ORDER_RESTED: events.RESTED_LEAVES,
    events.ORDER_DELAYED: events.DELAYED_LOTS,
    events.ORDER_REDUCED: events.REDUCED_BY,
    events.ORDER_CLOSED: events.CLOSED_LEAVES,
}
_CANCELS: Final = frozenset(
    {
        *(terms.CLOSE_BY_USER, terms.CLOSE_BY_CANCEL_ALL, terms.CLOSE_BY_REDUCE),
        *(terms.CLOSE_BY_AMEND, terms.CLOSE_BY_REPLACE, terms.CLOSE_BY_SELF_TRADE),
        *(terms.CLOSE_BY_ORDER_GROUP, terms.CLOSE_BY_DISCONNECT, terms.CLOSE_BY_KEY_STOP),
    }
)


@dataclass(slots=True, eq=False)
class Link:
    """One entry, as the end of a history."""

    before: Link | None
    applied: Applied
    stamp_ns: int
    """The exchange's time, which is never below that of an earlier entry."""
    forgery: str
    """Which of its commands was executed other than it was sent; "" if none."""
    stake: int
    """The micro-USDC that a leader could gain by choosing later whether it counts."""
    depth: int
    """How many entries come before it."""
    honest_ns: dict[int, int] = field(default_factory=dict)
    """The true time at which each honest node first applied it."""
    is_accepted: bool = False
    """Whether an administrator has accepted it, or a later entry of its history."""

    def agrees_with(self, other: Link) -> bool:
        """Return whether the history of one of the two includes the other."""
        early, late = sorted((self, other), key=lambda one: one.depth)
        while late.before is not None and late.depth > early.depth:
            late = late.before
        return late is early

    def history(self) -> list[Link]:
        """Return all entries up to this one, the oldest first."""
        links: list[Link] = []
        link: Link | None = self
        while link is not None:
            links.append(link)
            link = link.before
        return links[::-1]


class SignedBatch(NamedTuple):
    """A batch that the honest settler beside `node` signs."""

    node: int
    sequence: int
    history: list[Link]
    """Up to the entry that has sealed it; empty if no node has applied one."""
    false_snapshot: int
    """The index of a false snapshot from which the node's state comes; 0 for none."""
    rivals: list[int]
    """The honest nodes that have stated a history without this batch's."""

    def __str__(self) -> str:
        """Say who signs what."""
        return f"settler {self.node} signs batch {self.sequence}"


def _stake(applied: Applied) -> int:
    """Return what hindsight on an entry's fills, new orders and cancels can be worth."""
    stake = 0
    for event in events_of(applied.events):
        if event.kind == events.FILL:
            price = event.i32(events.FILL_PRICE)
            stake += event.i64(events.FILL_LOTS) * max(price, PRICE_SCALE - price)
        elif event.kind != events.ORDER_CLOSED or event.i32(events.CLOSED_REASON) in _CANCELS:
            stake += event.i64(_LOTS[event.kind]) * PRICE_SCALE if event.kind in _LOTS else 0
    return stake


class Histories:
    """The entries by the chain digest after them, and the nodes whose state no history gives."""

    def __init__(self, world: World, sent: SentCommands) -> None:
        """Start before the first entry."""
        self._world = world
        self._sent = sent
        self._by_digest: dict[bytes, Link] = {}
        self._by_start: dict[tuple[int, bytes], list[Link]] = {}
        """By the index and the digest before it, as a batch names the entry that seals it."""
        self._false_states: dict[int, int] = {}
        """For each node that has installed a false snapshot, its index."""
        self._stated: dict[int, list[Link]] = {}
        """For each honest node, the last point that it has stated of each history."""

    def watch_store(self, host: Host) -> None:
        """Compare each snapshot that a machine installs with a replay of its history."""
        install = host.store.install

        def installed(*arguments: Any, **options: Any) -> SnapshotMeta:  # noqa: ANN401 - passed on
            meta = install(*arguments, **options)
            if self.replay_to(meta.chain_digest).digests().state == meta.state_digest:
                self._false_states.pop(host.number, None)
            else:
                self._false_states[host.number] = meta.index
            return meta

        host.store.install = installed  # type: ignore[method-assign]

    def watch_node(self, host: Host, node: Assembly, *, is_honest: bool) -> None:
        """Record what a new process applies."""
        machine, apply, world = node.machine, node.machine.apply, self._world

        def applied(index: int, term: int, entry: bytes) -> None:
            venue = machine.venue
            start = venue.digest
            keys = {number: one.key.public_key for number, one in venue.state.sessions.items()}
            apply(index, term, entry)
            link = self._by_digest.get(venue.digest)
            if link is None:
                keys |= {number: one.key.public_key for number, one in venue.state.sessions.items()}
                came_to = (venue.digest, venue.replies, venue.events)
                done = Applied(index, term, entry, *came_to, host.number, world.scheduler.now_ns)
                forgery = self._sent.find_forgery(done, keys, venue.stamp_ns)
                before = self._by_digest.get(start)
                depth = before.depth + 1 if before is not None else 0
                link = Link(before, done, venue.stamp_ns, forgery, _stake(done), depth)
                self._by_digest[venue.digest] = link
                self._by_start.setdefault((index, start), []).append(link)
            if is_honest:
                link.honest_ns.setdefault(host.number, world.wall_ns())

        machine.apply = applied  # type: ignore[method-assign]

    def watch_statements(self, host: Host, node: Assembly) -> None:
        """Record which histories an honest node tells its peers that it stands for."""
        outbound, send = node.replica.guard.outbound, node.replica.guard.outbound.send_now
        keys = {bytes(replica_key(number).verify_key) for number in host.setting.numbers}
        genesis, ends = genesis_hash(host.setting.genesis), self._stated.setdefault(host.number, [])
        last = b""

        def sent(peer: int, message: Message) -> None:
            nonlocal last
            if isinstance(message, Stated) and message.statement != last:
                last = message.statement
                statement = read_statement(last, genesis, keys)
                if statement and (link := self._by_digest.get(statement.point.digest)):
                    ends[:] = [*(end for end in ends if not end.agrees_with(link)), link]
            send(peer, message)

        outbound.send_now = sent

    def note_accepted(self, digest: bytes) -> None:
        """Note that an administrator has accepted the history with this digest, if one has it."""
        end = self._by_digest.get(digest)
        for link in end.history() if end is not None else ():
            link.is_accepted = True

    def signed_batch(self, header: Header, node: int) -> SignedBatch:
        """Return what is known about a batch that the settler beside `node` signs."""
        link = self._sealing(header, node)
        history = link.history() if link is not None else []
        rivals = [
            number
            for number, ends in self._stated.items()
            if link is not None and not all(end.agrees_with(link) for end in ends)
        ]
        return SignedBatch(node, header.sequence, history, self._false_states.get(node, 0), rivals)

    def _sealing(self, header: Header, node: int) -> Link | None:
        """Return the entry that has sealed a batch: the one that `node` applied, if it did."""
        links = self._by_start.get((header.log_index, header.state_digest), [])
        return max(links, key=lambda one: one.honest_ns.get(node, len(one.honest_ns)), default=None)

    def replay_to(self, digest: bytes) -> Replay:
        """Return a new exchange after the history with this digest; an empty one for no history."""
        replay = Replay(self._world.setting.genesis)
        link = self._by_digest.get(digest)
        entries = [one.applied for one in link.history()] if link is not None else []
        replay.feed(JournalEntry(one.index, one.term, COMMANDS_KIND, one.entry) for one in entries)
        return replay
