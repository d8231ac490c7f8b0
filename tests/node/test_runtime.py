"""The runtime's parts together: state machine, checkpoints and queries."""

import asyncio
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from time import monotonic_ns
from types import SimpleNamespace
from typing import NoReturn

import pytest
from structlog.testing import capture_logs

from quorumbook.node.assembly import Assembly
from quorumbook.node.consensus.journal.synced_position import SyncedPosition
from quorumbook.node.consensus.journal_check import JournalLoss
from quorumbook.node.domain import records
from quorumbook.node.engine.snapshot.encoder import Snapshot, digests
from quorumbook.node.engine.venue import Venue, restore
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.machine import DivergenceAlarm
from quorumbook.node.protocol import messages
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.parts import eager_snapshotter, reads_of
from tests.support.node.small_venue import (
    GENESIS,
    GENESIS_HASH,
    group_of,
    machine_of,
    meta_of,
    populated_venue,
)


@pytest.fixture
def venue() -> Venue:
    """A venue with two markets, two accounts and three resting orders."""
    return populated_venue()


def test_checkpoint_saves_the_state_at_its_index_while_entries_are_applied(
    venue: Venue, tmp_path: Path
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)

    async def run() -> list[SnapshotMeta]:
        machine, durable, published = machine_of(venue, store)
        machine.apply(3, 1, group_of(lambda out: out.checkpoint(), 13, 3))
        machine.apply(4, 1, group_of(lambda out: out.cancel_all(1, 0, 0, 0), 14, 4))
        await machine._snapshotter.finish()
        assert published == [48, 48]
        return durable

    durable = asyncio.run(run())
    pages = list(store.pages())
    restored = restore(GENESIS, pages)
    store.close()

    assert [meta.index for meta in durable] == [3]
    assert digests(pages) == (durable[0].state_digest, durable[0].ledger_digest)
    assert restored.digest == durable[0].chain_digest != venue.digest
    assert restored.log_index == 3


def test_checkpoints_requested_during_a_write_are_merged_into_one(
    venue: Venue, tmp_path: Path
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)

    async def run() -> list[SnapshotMeta]:
        machine, durable, _ = machine_of(venue, store)
        machine.apply(3, 1, group_of(lambda out: out.checkpoint(), 13, 3))
        machine.apply(4, 1, group_of(lambda out: out.checkpoint(), 14, 4))
        machine.apply(5, 1, group_of(lambda out: out.checkpoint(), 15, 5))
        await machine._snapshotter.finish()
        return durable

    durable = asyncio.run(run())
    found = digests(store.pages())
    store.close()

    assert [meta.index for meta in durable] == [3, 5]
    assert found == (durable[1].state_digest, durable[1].ledger_digest)


def test_snapshot_install_cancels_pending_checkpoints(venue: Venue, tmp_path: Path) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)

    async def run() -> list[SnapshotMeta]:
        machine, durable, _ = machine_of(venue, store)
        machine.reload = lambda: venue
        machine.apply(3, 1, group_of(lambda out: out.checkpoint(), 13, 3))
        machine.apply(4, 1, group_of(lambda out: out.checkpoint(), 14, 4))
        machine.restore_from(tmp_path)
        await machine._snapshotter.finish()
        return durable

    durable = asyncio.run(run())
    store.close()
    assert durable == []


@pytest.mark.parametrize("where", ["describe", "commit", "on_durable", "owed"])
def test_error_at_any_step_of_a_checkpoint_is_reported(
    venue: Venue, tmp_path: Path, where: str
) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    errors: list[BaseException] = []

    class StrangeError(BaseException):
        """An error that `except Exception` does not catch."""

    def fail(*_: object) -> NoReturn:
        raise StrangeError

    if where == "commit":
        store.commit = fail  # type: ignore[assignment, method-assign]

    async def run() -> None:
        describe: Callable[[Snapshot], SnapshotMeta] = meta_of
        if where == "describe":
            describe = fail
        on_durable = fail if where == "on_durable" else lambda *_: None
        snapshotter = eager_snapshotter(store, on_durable, errors.append, monotonic_ns)
        snapshotter.begin(venue.freeze(), describe)
        if where == "owed":
            snapshotter.owe(fail)
        await snapshotter.finish()
        assert not snapshotter.busy

    asyncio.run(run())
    store.close()
    assert [type(error) for error in errors] == [StrangeError]


def test_frozen_pages_count_while_the_next_checkpoint_is_deferred(
    venue: Venue, tmp_path: Path
) -> None:
    """The leader keeps its entries small by this number."""
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)

    async def run() -> None:
        snapshotter = eager_snapshotter(store, lambda *_: None, lambda _: None, lambda: 0)
        snapshotter.begin(venue.freeze(), meta_of)
        pages = snapshotter.frozen_pages
        await asyncio.sleep(0)  # The clock stands still, so one slice encodes all pages.
        assert snapshotter.frozen_pages == 0
        snapshotter.owe(lambda: None)
        assert snapshotter.frozen_pages == pages > 0
        await snapshotter.finish()
        assert snapshotter.frozen_pages == 0

    asyncio.run(run())
    store.close()


def test_dropped_journal_tail_and_outdated_journal_are_logged_at_start() -> None:
    journal = SimpleNamespace(dropped_bytes=7)
    replica = SimpleNamespace(journal=journal, may_have_lost_votes=True, term=4)
    replica.journal_loss = JournalLoss(SyncedPosition(1, 60, 4, 0), SyncedPosition(1, 99, 4, 0))
    node = SimpleNamespace(replica=replica)
    with capture_logs() as lines:
        Assembly._tell_what_is_missing(node)  # type: ignore[arg-type]
        journal.dropped_bytes = replica.may_have_lost_votes = 0
        replica.journal_loss = None
        Assembly._tell_what_is_missing(node)  # type: ignore[arg-type]

    assert [(line["event"], line.get("size_bytes")) for line in lines] == [
        ("journal_tail_dropped", 7),
        ("journal_truncated", None),
        ("journal_behind_snapshot", None),
    ]


def test_state_digest_can_be_looked_up_by_log_index(venue: Venue, tmp_path: Path) -> None:
    store = SnapshotStore(tmp_path, genesis_hash=GENESIS_HASH)
    machine, _, _ = machine_of(venue, store)
    machine.apply(3, 1, group_of(lambda out: out.cancel_all(1, 0, 0, 0), 13, 3))
    store.close()

    assert machine.digest_at(3) == venue.digest
    assert machine.digest_at(2) is None
    assert machine.digest_at(8_192 + 2) == venue.digest, (
        "what follows the last group changes nothing"
    )


def test_node_stops_only_when_a_majority_has_another_digest() -> None:
    stopped: list[str] = []
    now = 0.0

    def stop(event: str, **_facts: object) -> None:
        stopped.append(event)

    alarm = DivergenceAlarm(3, stop, lambda: now)  # type: ignore[arg-type]
    alarm.report(2, 10, b"a", b"b")
    alarm.report(2, 12, b"a", b"c")
    now = 60.0
    assert alarm.peers() == 1
    alarm.report(3, 15, b"a", b"e")
    calm = list(stopped)
    alarm.report(2, 17, b"d", b"f")

    assert calm == []
    assert stopped == ["digest_in_minority"]
    assert alarm.peers() == 2  # The metric keeps reporting the divergence.


def test_node_stops_neither_for_learners_nor_for_half_of_the_voters() -> None:
    stopped: list[str] = []
    alarm = DivergenceAlarm(3, lambda event, **_: stopped.append(event), lambda: 0.0)  # type: ignore[arg-type]
    alarm.set_voters((1, 2, 3, 4))
    for peer in (2, 3, 5, 6):
        alarm.report(peer, 10, b"a", b"b")
    assert (stopped, alarm.peers()) == ([], 4)
    alarm.report(4, 10, b"a", b"b")
    assert stopped == ["digest_in_minority"]


def find_all(reads: VenueReads, subject: int, number: int, most_bytes: int) -> list[bytes]:
    """Follow the cursor until nothing is left."""
    found: list[bytes] = []
    cursor = 0
    while True:
        answer = reads.find(subject, number, 0, cursor, most_bytes)
        assert isinstance(answer, QueryResult)
        assert len(answer.records) <= most_bytes
        size = answer.record_size
        found += [answer.records[at : at + size] for at in range(0, len(answer.records), size)]
        cursor = answer.cursor
        if not cursor:
            return found


@pytest.mark.parametrize("records_an_answer", [1, 2, 100])
def test_paginated_query_returns_each_record_once_in_order(
    venue: Venue, records_an_answer: int
) -> None:
    reads = reads_of(venue)
    sizes = {
        messages.OPEN_ORDERS: (1, records.ORDER_SIZE, 3),
        messages.POSITIONS: (1, records.POSITION_SIZE, 2),
        messages.ACCOUNTS: (0, records.ACCOUNT_SIZE, 2),
        messages.MARKETS: (1, records.MARKET_SIZE, 2),
        messages.EVENTS: (0, records.EVENT_SIZE, 1),
    }
    for subject, (number, size, expected) in sizes.items():
        found = find_all(reads, subject, number, size * records_an_answer)
        assert len(found) == len(set(found)) == expected
        assert found == find_all(reads, subject, number, 65_000)


def test_query_for_an_unknown_id_or_another_accounts_order_returns_none(venue: Venue) -> None:
    reads = reads_of(venue)

    assert reads.find(messages.ACCOUNT, 9, 0, 0, 1_000) is None
    assert reads.find(messages.ORDER, 2, 1, 0, 1_000) is None
    assert reads.find(messages.ORDER, 1, 1, 0, 1_000) is not None
    assert reads.find(messages.ORDER_BY_CLIENT_ID, 1, 9, 0, 1_000) is None
    assert reads.find(messages.DEPTH, 9, 0, 0, 1_000) is None
    assert reads.depth(9) is None
    assert reads.stream_sequence(messages.MARKET_DATA, 9) is None
    assert reads.stream_sequence(messages.VENUE, 1) is None
    assert (reads.stream_sequence(messages.EXECUTIONS, 1) or 0) > 0


def test_depth_query_returns_one_record_per_price_level(venue: Venue) -> None:
    answer = reads_of(venue).find(messages.DEPTH, 1, 0, 0, 1_000)

    assert answer is not None
    assert (answer.record_size, answer.record_count) == (records.LEVEL_SIZE, 1)


@pytest.mark.integration
def test_exception_in_apply_exits_with_70(tmp_path: Path) -> None:
    program = (
        "from tests.support.node.small_venue import *; from pathlib import Path;"
        f"venue = Venue(GENESIS); store = SnapshotStore(Path({str(tmp_path)!r}));"
        "machine, _, published = machine_of(venue, store); machine.apply(5, 1, opening());"
        "print('applied', published, flush=True); machine.apply(5, 1, opening()); print('went on')"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=False
    )

    assert done.returncode == 70
    assert "apply_failed" in done.stdout + done.stderr
    assert "applied [48]" in done.stdout
    assert "went on" not in done.stdout


@pytest.mark.integration
@pytest.mark.parametrize(
    ("raised", "code", "logged_event"),
    [("AssertionError('us')", 70, "assertion_failed"), ("OSError('them')", 0, "loop_error")],
)
def test_uncaught_assertion_ends_the_process_and_other_errors_are_logged(
    raised: str, code: int, logged_event: str
) -> None:
    program = (
        "import asyncio; from quorumbook.node.runtime import loop_failed\n"
        f"def fail(): raise {raised}\n"
        "async def run():\n"
        "    asyncio.get_running_loop().set_exception_handler(loop_failed)\n"
        "    asyncio.get_running_loop().call_soon(fail)\n"
        "    await asyncio.sleep(0.01)\n"
        "asyncio.run(run())"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=False
    )

    assert done.returncode == code
    assert logged_event in done.stdout + done.stderr
