"""Lies that consist of true commands: false times, and more than one history."""

import asyncio
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from random import Random
from struct import pack_into
from typing import Final

from quorumbook.chaos.checkers.log_record import records_of
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.liar.false_snapshots import send_own_snapshot
from quorumbook.chaos.simulation.liar.liar import GaveUpError, Liar, Rewrite
from quorumbook.cluster.testing.virtual.link import CUT
from quorumbook.cluster.testing.virtual.scheduler import Action
from quorumbook.node.consensus.log_entry import entry_stamp_ns
from quorumbook.node.consensus.peers.peer_messages import Append, KnownMembers, Message, NewerTerm
from quorumbook.node.consensus.raft.raft_core import COMMANDS, NO_OP
from quorumbook.node.domain.entries import ENTRY_STAMP

_AHEAD_NS: Final = (10_000_000_000, 25_000_000_000, 3_600_000_000_000)
_LATE_NS: Final = 12_000_000_000
_TRADING_SECONDS: Final = 0.12
_MOMENT_SECONDS: Final = 0.03
_SIGNATURE_SECONDS: Final = 1.5
_LATE_TURNS: Final = 5
_HEARTBEATS: Final = 15


def _with_stamp(entry: bytes, stamp_ns: int) -> bytes:
    changed = bytearray(entry)
    pack_into("<q", changed, ENTRY_STAMP, stamp_ns)
    return bytes(changed)


def _with_entries(message: Append, change: Callable[[bytes], bytes]) -> Append:
    entries = [
        (COMMANDS + change(payload[1:]) if payload.startswith(COMMANDS) else payload, index, term)
        for payload, index, term in message.entries
    ]
    return message._replace(entries=entries)


@contextmanager
def _rewriting(liar: Liar, rewrite: Rewrite) -> Iterator[None]:
    liar.rewrites.append(rewrite)
    try:
        yield
    finally:
        liar.rewrites.remove(rewrite)


# Time.


async def time_ahead(liar: Liar, injection: Injection) -> None:
    """Send entries whose time is seconds or an hour ahead, in messages with the true time."""
    ahead_ns = injection.random.choice(_AHEAD_NS)

    def rewrite(peer: int, message: Message) -> Message:
        if not (isinstance(message, Append) and message.entries):
            return message
        changed = _with_entries(
            message, lambda one: _with_stamp(one, entry_stamp_ns(one) + ahead_ns)
        )
        return liar.false_message(peer, changed, injection.note_effect)

    await liar.lead()
    with _rewriting(liar, rewrite):
        await asyncio.sleep(2 * _MOMENT_SECONDS)


async def heartbeat_ahead(liar: Liar, injection: Injection) -> None:
    """Send a heartbeat with such a time, and hand over: the next leader would continue from it."""
    await liar.pause()
    liar.frozen_ns = liar.stamp_ns() + injection.random.choice(_AHEAD_NS)

    def rewrite(peer: int, message: Message) -> Message:
        is_false = isinstance(message, Append)
        return liar.false_message(peer, message, injection.note_effect) if is_false else message

    with _rewriting(liar, rewrite):
        await asyncio.sleep(2 * _MOMENT_SECONDS)
        liar.host.loop.run_inside(liar.node.replica.transfer_leadership)
        await liar.until(lambda: not liar.node.replica.is_leader)


async def time_frozen(liar: Liar, injection: Injection) -> None:
    """Let the exchange's time stand still for 12 seconds, and trade at its end."""
    await liar.pause()
    liar.frozen_ns = liar.stamp_ns()
    liar.cluster.skip_time(_LATE_NS)
    liar.is_paused = False

    def on_entry(entry: bytes) -> None:
        if any(records_of(entry)):
            liar.false_entry(entry, injection.note_effect)

    liar.on_entry = on_entry
    await asyncio.sleep(2 * _TRADING_SECONDS)


def _hiding_commits(liar: Liar, peers: Collection[int]) -> Rewrite:
    """Return a rewrite that keeps `peers` from applying anything new."""
    known = liar.node.replica.commit_index

    def rewrite(peer: int, message: Message) -> Message:
        if peer in peers and isinstance(message, Append):
            return message._replace(commit=min(known, message.commit))
        return message

    return rewrite


async def _wait_for_snapshot(liar: Liar) -> None:
    """Return once its node has a snapshot after all entries so far. Raises GaveUpError."""
    index, store = liar.node.replica.last_index, liar.host.store
    await liar.until(lambda: (meta := store.latest()) and meta.index > index)


async def _trade_and_wait(liar: Liar, *, with_snapshot: bool = False) -> None:
    """Let clients trade, then let 12 seconds pass."""
    await asyncio.sleep(_TRADING_SECONDS)
    if with_snapshot:
        await _wait_for_snapshot(liar)
    liar.is_paused = True
    await asyncio.sleep(_MOMENT_SECONDS)
    liar.cluster.skip_time(_LATE_NS)


async def late_commit(liar: Liar, injection: Injection) -> None:
    """Tell all nodes, or all but one, only after 12 seconds that some trades are committed."""
    await liar.lead()
    late = injection.random.sample(liar.peers, len(liar.peers) - injection.random.randint(0, 1))
    with _rewriting(liar, _hiding_commits(liar, late)):
        await _trade_and_wait(liar)
        index = liar.node.replica.commit_index
    await liar.until(lambda: all(one.replica.applied_index >= index for one in liar.honest_nodes))
    injection.note_effect()


async def late_again(liar: Liar, injection: Injection) -> None:
    """Commit trades late again and again, each time at another node first, and restart that node.

    So each node uses its limit on late fills, and has a chance to forget that.
    """
    operator, *traders = liar.cluster.clients
    operator.stop()  # No limit covers a late vote, so a thief would leave those out.
    for client in traders:
        client.bursts = (1,)
    await asyncio.sleep(_TRADING_SECONDS)
    for turn in range(_LATE_TURNS):
        await liar.lead()
        first = liar.peers[turn % len(liar.peers)]
        others = [peer for peer in liar.peers if peer != first]
        others = others[len(others) // 2 :]  # Of five nodes, one may be in time.
        with _rewriting(liar, _hiding_commits(liar, others)):
            with _rewriting(liar, _hiding_commits(liar, (first,))):
                await _trade_and_wait(liar)
            await asyncio.sleep(2 * _TRADING_SECONDS)
        injection.note_effect()
        await asyncio.sleep(_TRADING_SECONDS)
        if injection.random.random() < 0.3:
            liar.send(first, _contradicting(liar))
            await asyncio.sleep(_TRADING_SECONDS)
        liar.resume()


def _contradicting(liar: Liar) -> Append:
    term, index = liar.node.replica.term, liar.node.replica.commit_index
    return Append(term, 1, index, term + 1, index, liar.stamp_ns(), [])


async def late_snapshot(liar: Liar, injection: Injection) -> None:
    """Do the same, but give most nodes a true snapshot in place of the late entries."""
    await liar.lead()
    witness, *others = injection.random.sample(liar.peers, len(liar.peers))
    is_in_time = liar.cluster.setting.nodes > 3
    with _rewriting(liar, _hiding_commits(liar, others)):
        with _rewriting(liar, _hiding_commits(liar, () if is_in_time else (witness,))):
            await _trade_and_wait(liar, with_snapshot=True)
        await asyncio.sleep(_TRADING_SECONDS)
        for peer in others:
            send_own_snapshot(liar, peer, injection.note_effect)
        await asyncio.sleep(_TRADING_SECONDS)


# Two histories.


async def begin_fork(liar: Liar, side: Collection[int], random: Random, reached: Action) -> None:
    """Give `side` another version of one of the next entries permanently.

    It lacks the commands, or it is the entry that seals a batch, and a nanosecond later.
    """
    versions: dict[bytes, bytes] = {}
    at_the_seal = random.random() < 0.3

    def on_entry(entry: bytes) -> list[bytes] | None:
        stamp_ns = entry_stamp_ns(entry)
        if not at_the_seal and any(records_of(entry)):
            other = _with_stamp(liar.entry_of([]), stamp_ns)
        elif at_the_seal and 0 < liar.node.machine.venue.next_due_ns <= stamp_ns:
            other = _with_stamp(entry, stamp_ns + 1)
        else:
            return None
        versions[entry] = liar.false_entry(other, reached)
        return [entry]

    def rewrite(peer: int, message: Message) -> Message:
        if peer in side and isinstance(message, Append):
            return _with_entries(message, lambda entry: versions.get(entry, entry))
        return message

    liar.on_entry = on_entry
    liar.rewrites.append(rewrite)
    await liar.until(lambda: liar.on_entry is None, _SIGNATURE_SECONDS)


def _draw_side(liar: Liar, injection: Injection) -> list[int]:
    return injection.random.sample(liar.peers, injection.random.randint(1, len(liar.peers) // 2))


async def fork(liar: Liar, injection: Injection) -> None:
    """Give some honest nodes another history than the others."""
    await liar.lead()
    await begin_fork(liar, _draw_side(liar, injection), injection.random, injection.note_effect)


async def false_answers(liar: Liar, injection: Injection) -> None:
    """Answer clients and settlers from a history that no honest node has, and call it confirmed."""
    await liar.lead()
    await begin_fork(liar, liar.peers, injection.random, injection.note_effect)


async def swapped_history(liar: Liar, injection: Injection) -> None:
    """Fork, let both sides state their histories, and give one side a snapshot of the other's."""
    await liar.lead()
    side = injection.random.sample(liar.peers, len(liar.peers) // 2)
    await begin_fork(liar, side, injection.random, lambda: None)
    await asyncio.sleep(_TRADING_SECONDS)
    with _rewriting(liar, _hiding_commits(liar, side)):
        await _wait_for_snapshot(liar)
        liar.is_paused = True
        await asyncio.sleep(_TRADING_SECONDS)
        for peer in side:
            send_own_snapshot(liar, peer, injection.note_effect)
        await asyncio.sleep(_MOMENT_SECONDS)


async def contradiction(liar: Liar, injection: Injection) -> None:
    """Contradict a committed entry, so that nodes stop and forget what is only in their memory."""
    await liar.lead()
    message = _contradicting(liar)
    await asyncio.sleep(_MOMENT_SECONDS)
    for peer in injection.random.sample(liar.peers, injection.random.randint(1, len(liar.peers))):
        liar.send(peer, liar.false_message(peer, message, injection.note_effect))
    await asyncio.sleep(_TRADING_SECONDS)


async def false_members(liar: Liar, injection: Injection) -> None:
    """Tell two sets of nodes that the other one is removed, and give each its own history."""
    await liar.lead()
    side = _draw_side(liar, injection)
    rest = [peer for peer in liar.peers if peer not in side]
    hosts, network = liar.cluster.hosts, liar.cluster.network
    pairs = [(hosts[one].address, hosts[other].address) for one in side for other in rest]
    # A short partition helps: a node would pass its list on, and the removed ones would stop.
    links = [network.link(*way) for pair in pairs for way in (pair, pair[::-1])]
    for link in links:
        link.add_fault(CUT)
    true = liar.node.replica.membership
    for part in (side, rest):
        kept = [one for one in true.members if one.number in {*part, liar.host.number}]
        message = KnownMembers(replace(true.successor(kept), next_number=true.next_number))
        for peer in part:
            liar.send(peer, liar.false_message(peer, message, injection.note_effect))
    await asyncio.sleep(_MOMENT_SECONDS)
    for link in links:
        link.heal()
    await begin_fork(liar, side, injection.random, lambda: None)


async def rewritten_log(liar: Liar, injection: Injection) -> None:
    """Once a batch is signed, make all nodes stop, and replace the entry that has sealed it.

    A node that starts again may not know that its last entries were committed.
    """
    await liar.lead()
    vault = liar.node.machine.venue.state.vault
    assert vault is not None
    sequence = vault.sequence + 1
    await liar.until(lambda: vault.sequence >= sequence, _SIGNATURE_SECONDS)
    liar.is_paused = True  # With a later entry, the nodes would write the commit index.
    index = vault.batches[sequence].log_index
    with suppress(GaveUpError):
        await liar.until(lambda: liar.cluster.last_signed >= sequence)
    await _replace_from(liar, injection, index)


async def _replace_from(liar: Liar, injection: Injection, index: int) -> None:
    """Lead a new term whose log has other entries from `index` on. Its own node says no more."""
    journal = liar.node.replica.journal
    if index <= journal.base_index:
        raise GaveUpError
    term, before = journal.term + 1, (index - 1, journal.term_at(index - 1))
    empty = [_with_stamp(liar.entry_of([]), liar.stamp_ns() + late) for late in range(2)]
    payloads = [
        NO_OP,
        *(COMMANDS + liar.false_entry(entry, injection.note_effect) for entry in empty),
    ]
    entries = [(payload, at, term) for at, payload in enumerate(payloads, index)]
    liar.rewrites.append(lambda _peer, message: None if isinstance(message, Append) else message)
    liar.node.replica.guard._others[NewerTerm] = lambda _peer, _message: None
    for _ in range(_HEARTBEATS):
        # The first one contradicts what the nodes have applied, so they stop.
        message = Append(term, 1, *before, entries[-1][1], liar.stamp_ns(), entries)
        for peer in liar.peers:
            liar.send(peer, liar.false_message(peer, message, injection.note_effect))
        await asyncio.sleep(_MOMENT_SECONDS)
