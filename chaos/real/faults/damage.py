"""Faults that damage stored files. The node must detect it, refuse to run, and be rebuilt."""

import asyncio
import re
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from random import Random
from time import monotonic_ns
from typing import Final

from quorumbook.chaos.disks.aimed_damage import CLUSTER_KEY, GENESIS, damage_anything
from quorumbook.chaos.disks.damage import (
    DamageKind,
    NothingToDamageError,
    Part,
    Reaction,
    damage_node,
)
from quorumbook.chaos.real.catalogue import DISK, kind
from quorumbook.chaos.real.cluster_nodes import UnsuitableError
from quorumbook.chaos.real.context import Context
from quorumbook.chaos.real.faults.processes import stop_cleanly
from quorumbook.chaos.real.node_process import FAIL_STOPPED, STOPPED, NodeFailedError
from quorumbook.node.audit.directory import read_journal
from quorumbook.node.audit.verify import UNREADABLE

_TYPED: Final = re.compile(r"\w+Error: .{20,}")
_DAMAGE_EVENTS: Final = (b"journal_tail_dropped", b"journal_behind_snapshot", b"state_replaced")
_RECOGNISED: Final = (
    "JournalDamageError",
    "JournalLostError",
    "SnapshotDamagedError",
    "SnapshotGapError",
)


@asynccontextmanager
async def _damaged(
    context: Context, random: Random, damage: Callable[[Path, Random], str]
) -> AsyncIterator[str]:
    """Stop a node, damage its folder, check that it refuses to start, then rebuild it.

    `damage` returns what it did, or raises NothingToDamageError. Raises NodeFailedError.
    """
    cluster = context.cluster
    numbers = sorted(cluster.damageable & cluster.free)
    if not numbers:
        raise UnsuitableError("no node that may be damaged is whole")
    number = random.choice(numbers)
    node = cluster.nodes[number]
    ends = (STOPPED, FAIL_STOPPED)
    with cluster.unavailable(number, ends=ends), cluster.damaging(number):
        await stop_cleanly(context, number)
        try:
            what = await asyncio.to_thread(damage, node.folder, random)
        except NothingToDamageError as error:
            await cluster.restart_node(number)
            raise UnsuitableError(str(error)) from error
        yield f"node {number}: {what}"
        refusal = await node.start_or_refuse()
        if refusal is None:
            raise NodeFailedError(f"node {number} runs although {what}")
        if refusal.code != FAIL_STOPPED or not refusal.words.startswith(_RECOGNISED):
            raise NodeFailedError(
                f"node {number} does not say what is wrong ({what}), but ended with code "
                f"{refusal.code}: {refusal.words}"
            )
        await cluster.restart_node(number, recover=True)
        await cluster.rebuilt(number)


def _damager(part: Part, kind: DamageKind) -> Callable[[Path, Random], str]:
    """Return a function that damages a file in such a way that the node must refuse to start."""
    return lambda folder, random: (
        damage_node(folder, random, part=part, kind=kind, owed=Reaction.REFUSE).description
    )


def _lose_journal(folder: Path, random: Random) -> str:
    del random
    for file in (folder / "journal").iterdir():
        file.unlink()
    return "all files of the journal were lost"


@kind("damage", DISK, (0.0, 0.1))
async def any_damage(context: Context, random: Random) -> AsyncIterator[str]:
    """Damage any file of a stopped node: it refuses to start, or reports it and catches up."""
    cluster = context.cluster
    numbers = sorted(cluster.damageable & cluster.free)
    if not numbers:
        raise UnsuitableError("no node that may be damaged is whole")
    number = random.choice(numbers)
    node = cluster.nodes[number]
    with cluster.unavailable(number, ends=(STOPPED, FAIL_STOPPED)), cluster.damaging(number):
        await stop_cleanly(context, number)
        before = await asyncio.to_thread(_promised, node.folder)
        damage = await asyncio.to_thread(damage_anything, node.folder, random)
        after = await asyncio.to_thread(_promised, node.folder)
        yield f"node {number}: {damage.description}"
        log = node.folder / "log" / "node.jsonl"
        logged = log.stat().st_size
        began_ns = monotonic_ns()
        refusal = await node.start_or_refuse()
        if refusal is None:
            is_reported = any(event in log.read_bytes()[logged:] for event in _DAMAGE_EVENTS)
            silent = damage.reaction is Reaction.TELL and before != after and not is_reported
            if damage.reaction is Reaction.REFUSE or silent:
                raise NodeFailedError(
                    f"node {number} runs and says nothing: {damage.description}, {damage.why}"
                )
            # The end of the round checks that it reaches the state of its peers.
            await cluster.catch_up(number, began_ns)
            return
        typed = refusal.code == FAIL_STOPPED and _TYPED.match(refusal.words)
        if damage.reaction is Reaction.START or not typed:
            raise NodeFailedError(
                f"node {number} ended with code {refusal.code} ({refusal.words}): "
                f"{damage.description}, "
                f"{damage.why}"
            )
        if damage.file.name in {GENESIS, CLUSTER_KEY}:  # To be put back from another node.
            damage.undo()
            await cluster.restart_node(number)
        else:
            await cluster.restart_node(number, recover=True)
            await cluster.rebuilt(number)


def _promised(folder: Path) -> tuple[object, ...]:
    """Return what a stopped node's journal promises; nothing if it cannot be read."""
    try:
        summary, entries = read_journal(folder / "journal")
    except UNREADABLE:
        return ()
    return summary.base_index, summary.term, summary.vote, hash(tuple(entries))


@kind("journal-flip", DISK, (0.0, 0.5))
async def journal_flip(context: Context, random: Random) -> AsyncIterator[str]:
    """Flip a bit of a stopped node's journal; rebuild the node."""
    async with _damaged(context, random, _damager(Part.JOURNAL, DamageKind.FLIPPED_BIT)) as what:
        yield what


@kind("journal-cut", DISK, (0.0, 0.5))
async def journal_cut(context: Context, random: Random) -> AsyncIterator[str]:
    """Truncate a segment of a stopped node's journal; rebuild the node."""
    async with _damaged(context, random, _damager(Part.JOURNAL, DamageKind.TRUNCATED)) as what:
        yield what


@kind("segment-lost", DISK, (0.0, 0.5))
async def segment_lost(context: Context, random: Random) -> AsyncIterator[str]:
    """Delete a segment of a stopped node's journal; rebuild the node."""
    async with _damaged(context, random, _damager(Part.JOURNAL, DamageKind.REMOVED)) as what:
        yield what


@kind("journal-lost", DISK, (0.0, 0.5))
async def journal_lost(context: Context, random: Random) -> AsyncIterator[str]:
    """Delete the whole journal of a stopped node; rebuild the node."""
    async with _damaged(context, random, _lose_journal) as what:
        yield what


@kind("snapshot-flip", DISK, (0.0, 0.5))
async def snapshot_flip(context: Context, random: Random) -> AsyncIterator[str]:
    """Flip a bit of a stopped node's snapshot; rebuild the node."""
    async with _damaged(context, random, _damager(Part.SNAPSHOT, DamageKind.FLIPPED_BIT)) as what:
        yield what


@kind("snapshot-cut", DISK, (0.0, 0.5))
async def snapshot_cut(context: Context, random: Random) -> AsyncIterator[str]:
    """Truncate a stopped node's snapshot; rebuild the node."""
    async with _damaged(context, random, _damager(Part.SNAPSHOT, DamageKind.TRUNCATED)) as what:
        yield what
