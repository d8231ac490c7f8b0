"""Makes snapshots durable while the exchange goes on trading.

The event loop encodes the changed pages in short slices, and a thread has the store commit them.
`SnapshotPace` spreads both over time if there are many pages.
"""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.node.engine.snapshot.encoder import Snapshot
from quorumbook.node.storage.changed_pages import ChangedPages
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_pace import LARGE_PAGES, SLICE_NS, SnapshotPace
from quorumbook.node.storage.state_store import StateStore
from quorumbook.node.telemetry.histogram import Histogram

__all__ = ["SLICE_NS", "Snapshotter"]

_PAGES_A_STEP: Final = 8
_ASK_SECONDS: Final = 0.002
_URGENCY_SECONDS: Final = 0.1


class Snapshotter:
    """Works off one snapshot at a time. Everything but the commit happens on the loop."""

    def __init__(
        self,
        store: StateStore,
        on_durable: Callable[[SnapshotMeta, int], None],
        on_failed: Callable[[BaseException], None],
        now_ns: Callable[[], int],
        *,
        log_share: Callable[[], float],
        may_commit: Callable[[SnapshotMeta], bool],
    ) -> None:
        """Commit to `store`; report each meta with its duration in ns, or the error.

        All exceptions go to `on_failed`, including those of `on_durable`, because there is no
        caller to raise them to.
        """
        self._store = store
        self._on_durable = on_durable
        self._on_failed = on_failed
        self._now_ns = now_ns
        self._commit: asyncio.Future[None] | None = None
        self._encoding: Snapshot | None = None
        self._next_slice: asyncio.Handle | None = None
        self._changes = ChangedPages()
        self.log_share = log_share
        """Returns how far the log is on its way to the next snapshot, from 0 to 1."""
        self.large_pages = LARGE_PAGES
        """Snapshots with so many changed pages are paced. The simulator lowers it."""
        self._pace = SnapshotPace(lambda: 0.0, now_ns, is_large=False)  # No snapshot runs yet.
        self._is_finishing = False
        self._owed: Callable[[], None] | None = None
        self._began_ns = self._all_encoded_ns = self._frozen_pages = 0
        self._is_held = False
        self.may_commit = may_commit
        """Asked again and again until it agrees, before a snapshot replaces the last one."""
        self.duration = Histogram()
        """From freezing to the durable commit."""
        self.pauses = Histogram()
        """Of slices on the loop."""
        self.pause_ns_max = 0
        """The longest slice so far."""

    @property
    def busy(self) -> bool:
        """Return whether a snapshot is running: then another one is deferred."""
        return self._encoding is not None or self._commit is not None

    @property
    def frozen_pages(self) -> int:
        """The number of pages in a snapshot that nodes are encoding; 0 without one.

        Other nodes may take longer, so it counts for up to twice this node's time. It also counts
        while the next one is deferred: other nodes have begun that, and this one may at any moment.
        """
        is_recent = self._commit is not None and self._now_ns() < self._all_encoded_ns
        counts = self._encoding is not None or is_recent or self._owed is not None
        return self._frozen_pages if counts else 0

    def begin(self, snapshot: Snapshot, describe: Callable[[Snapshot], SnapshotMeta]) -> None:
        """Start a frozen snapshot; `describe` is called once its digests are known."""
        assert not self.busy  # The caller has checked that.
        self._encoding, self._is_held = snapshot, False
        self._frozen_pages = len(snapshot.frozen)
        self._changes = ChangedPages()
        self._began_ns = self._now_ns()
        is_large = self._frozen_pages >= self.large_pages and not self._is_finishing
        self._pace = SnapshotPace(self.log_share, self._now_ns, is_large=is_large)
        self._next_slice = asyncio.get_running_loop().call_soon(self._slice, describe)

    def owe(self, begin: Callable[[], None]) -> None:
        """Call `begin` as soon as the running snapshot ends, once for any number of requests."""
        assert self.busy  # Otherwise the caller begins at once.
        self._owed = begin
        self.hurry()

    def hurry(self) -> None:
        """Finish the running snapshot as fast as possible."""
        self._pace.hurry()

    def abandon(self) -> None:
        """Drop what is not committed yet: another state has replaced the venue's.

        It came with a durable snapshot, so no snapshot is deferred either. Nothing here refers to
        the old state afterwards, so that it can be freed.
        """
        self._owed = self._encoding = None
        self._changes = ChangedPages()
        self.hurry()
        if self._next_slice is not None:
            self._next_slice.cancel()

    async def finish(self) -> None:
        """Wait until no snapshot is running or deferred."""
        self._is_finishing = True
        self.hurry()
        while self.busy:
            if self._commit is not None:
                await asyncio.wait([self._commit])
            await asyncio.sleep(_ASK_SECONDS if self._is_held else 0)

    def _slice(self, describe: Callable[[Snapshot], SnapshotMeta]) -> None:
        assert self._encoding is not None  # `abandon` cancels the next slice.
        try:
            self._advance(self._encoding, describe)
        except BaseException as error:  # noqa: BLE001 - whatever it is, it must not end snapshots quietly
            self._encoding = None
            self._on_failed(error)

    def _advance(self, snapshot: Snapshot, describe: Callable[[Snapshot], SnapshotMeta]) -> None:
        begun = now = self._now_ns()
        complete = self._is_held
        encoded_share = snapshot.encoded / (self._frozen_pages or 1)
        work_ns, rest_seconds = self._pace.next_slice(encoded_share)
        while not complete and now - begun < work_ns:
            complete = snapshot.step(_PAGES_A_STEP)
            now = self._now_ns()
        self._changes.extend(snapshot.changes)
        snapshot.changes.clear()
        now = self._now_ns()
        self.pause_ns_max = max(self.pause_ns_max, now - begun)
        self.pauses.observe(now - begun)
        loop = asyncio.get_running_loop()
        if not complete and rest_seconds:
            self._next_slice = loop.call_later(rest_seconds, self._slice, describe)
            return
        if not complete:
            self._next_slice = loop.call_soon(self._slice, describe)
            return
        meta = describe(snapshot)
        assert meta.index == snapshot.log_index, "the meta is that of the frozen state"
        assert meta.page_count == snapshot.page_count, "the meta counts the frozen state's pages"
        self._is_held = not self.may_commit(meta)
        if self._is_held:
            self._next_slice = loop.call_later(_ASK_SECONDS, self._slice, lambda _done: meta)
            return
        self._all_encoded_ns = now + (now - self._began_ns)
        assert self._commit is None, "each commit builds on the one before it"
        changes, self._changes = self._changes, ChangedPages()
        self._commit = loop.run_in_executor(None, self._store.commit, changes, meta)
        self._encoding = None
        self._commit.add_done_callback(lambda commit: self._committed(commit, meta))
        if changes.descriptor is not None:
            self._pass_urgency_on(changes, self._commit)

    def _pass_urgency_on(self, changes: ChangedPages, commit: asyncio.Future[None]) -> None:
        if not commit.done():
            changes.set_urgent(is_urgent=self._pace.is_urgent())
            commit.get_loop().call_later(_URGENCY_SECONDS, self._pass_urgency_on, changes, commit)

    def _committed(self, commit: asyncio.Future[None], meta: SnapshotMeta) -> None:
        assert commit is self._commit, "one commit runs at a time"
        self._commit = None
        try:
            commit.result()
            elapsed_ns = self._now_ns() - self._began_ns
            self.duration.observe(elapsed_ns)
            self._on_durable(meta, elapsed_ns)
        except BaseException as error:  # noqa: BLE001 - see `_slice`
            self._on_failed(error)
        self._begin_owed()

    def _begin_owed(self) -> None:
        begin, self._owed = self._owed, None
        if begin is None:
            return
        try:
            begin()
        except BaseException as error:  # noqa: BLE001 - see `_slice`
            self._on_failed(error)
