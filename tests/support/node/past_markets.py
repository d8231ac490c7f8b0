"""Gives the nodes of a cluster many archived markets, without waiting for their timers.

The engine itself creates, resolves and archives them, in log entries that no journal gets. Only the
resulting snapshot is stored, at the index of the old one.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from typing import Final

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number, rules_hash
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import await_leader, start_node, stop_nodes
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import MARKET_CLOSE, MARKET_RESOLVE
from quorumbook.node.engine.venue import Venue, restore
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.snapshot_checksum import seal_path
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.commands import basic as c
from tests.support.commands.frames import records_of

_AT_ONCE: Final = 2_000
_STEP_NS: Final = 61 * 10**9


def add_past_markets(deployment: Deployment, count: int) -> list[int]:
    """Add `count` archived events with one market each. Return the restarted nodes' processes.

    They are named `past 1`, `past 2` and so on after the market's number, and have keys and terms.
    """
    operator = bytes(deployment.operator_key().verify_key)
    return change_snapshot(deployment, lambda venue: _fill(venue, operator, count))


def change_snapshot(deployment: Deployment, change: Callable[[Venue], None]) -> list[int]:
    """Restart the nodes with the state that `change` leaves. Return their processes."""
    index = asyncio.run(_take_snapshot(deployment))
    while not all(
        one and one.checkpoint.index == index for one in poll_status(deployment).values()
    ):
        time.sleep(0.1)
    nodes = [member.number for member in deployment.members]
    stop_nodes(deployment, nodes)
    folder = DataDirectory(deployment.folder(1))
    with closing(SnapshotStore(folder.root)) as store:
        meta, pages = store.latest(), dict(store.pages())
    assert meta is not None
    venue = restore(folder.read_genesis(), pages.items())
    state = venue.state
    position = (state.log_index, state.stamp_ns, state.chain_digest)
    change(venue)
    state.log_index, state.stamp_ns, state.chain_digest = position
    state.touch(state.venue_page)
    frozen = venue.freeze()
    while not frozen.step(1_000):
        pass
    pages.update(frozen.changes)
    meta = replace(
        meta,
        page_count=frozen.page_count,
        state_digest=frozen.state_digest,
        ledger_digest=frozen.ledger_digest,
    )
    for node in nodes:
        folder = DataDirectory(deployment.folder(node))
        folder.snapshot.unlink()
        seal_path(folder.snapshot).unlink()
        with closing(SnapshotStore(folder.root)) as store:
            store.commit([(key, value) for key, value in sorted(pages.items()) if value], meta)
    processes = [start_node(deployment, node) for node in nodes]
    await_leader(deployment)
    return processes


async def _take_snapshot(deployment: Deployment) -> int:
    async with Client.local(deployment.root) as operator:
        return (await operator.admin.checkpoint()).result


def _fill(venue: Venue, operator: bytes, count: int) -> None:
    state = venue.state
    session, frames = open_session(venue, operator), CommandFrames(1)
    for done in range(0, count, _AT_ONCE):
        first = state.treasury.markets + 1
        markets = range(first, first + min(_AT_ONCE, count - done))
        for event, market in enumerate(markets, state.treasury.events + 1):
            name = f"past {market}"
            frames.event_create_once(0, name, key_number(name))
            frames.market_create_once(event, 100, 0, 0, name, key_number(name))
            frames.market_terms(market, 0, 1, rules_hash(name))
            frames.lifecycle(MARKET_CLOSE, market, 0)
        apply_frames(venue, session, frames.take())
        for market in markets:
            frames.lifecycle(MARKET_RESOLVE, market, 10_000)
        apply_frames(venue, session, frames.take())


def open_session(venue: Venue, key: bytes) -> int:
    """Return a new session of a public key."""
    _apply(venue, [c.record(0, c.SessionOpen(key, 16, bytes(32)).frame(0))])
    return venue.state.session_count


def apply_frames(venue: Venue, session: int, frames: bytes) -> None:
    """Execute commands, none of which may be rejected."""
    _apply(venue, records_of(session, frames))
    rejected = [Code(code) for code, times in enumerate(venue.rejections) if times and code]
    assert rejected == [], rejected


def _apply(venue: Venue, records: list[bytes]) -> None:
    """Apply records, and then empty entries until no job and no timer is left."""
    while records or venue.work_pending or venue.next_due_ns:
        venue.apply(venue.log_index + 1, c.group(records, venue.stamp_ns + _STEP_NS))
        records = []
