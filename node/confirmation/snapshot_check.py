"""Lets a leader's snapshot in only if other replicas have stated its hash."""

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Final

from quorumbook.node.confirmation.statement import WITNESSES, Point, Statement, snapshot_hash
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.state_store import StateStore

_HASHES_KEPT: Final = 256
"""Of each replica. It takes newer snapshots while one is on its way."""


class CheckedSnapshots:
    """The node's snapshot as consensus sees it. `install` runs in a thread."""

    def __init__(
        self,
        store: StateStore,
        others: Callable[[], Iterable[bytes] | None],
        state_index: Callable[[], int],
    ) -> None:
        """`others` returns the keys of the other replicas that count; None to ask none.

        `state_index` returns the last entry that this node's state has executed.
        """
        self._state_index = state_index
        self._store = store
        self._others = others
        self._stated: dict[bytes, tuple[bytes, ...]] = {}
        self.accepted: Point | None = None
        """The index and hash of a snapshot that the administrator has accepted."""
        self.refused: Point | None = None
        """The same of the last one that was refused."""
        self.refusals = 0

    def receive(self, statement: Statement) -> None:
        """Note the snapshots that a replica has stated."""
        known = self._stated.get(statement.replica, ())
        new = [one for one in statement.snapshots if one not in known]
        self._stated[statement.replica] = (*known, *new)[-_HASHES_KEPT:]

    def forget_statements(self) -> None:
        """Count none of the statements so far."""
        self._stated = {}

    def latest(self) -> SnapshotMeta | None:
        """Return the meta of the durable snapshot."""
        return self._store.latest()

    def copy(self) -> tuple[Path, bytes, int]:
        """Write a copy; return its path, blake3 and size."""
        return self._store.copy()

    def install(self, file: Path, blake3: bytes, size: int) -> SnapshotMeta:
        """Replace the snapshot by a copy. Raises ValueError unless it is valid, new and stated."""
        return self._store.install(file, blake3, size, self._check)

    def _check(self, meta: SnapshotMeta) -> None:
        # The node may have passed it during the transfer, or its offer has named a later index.
        if meta.index <= (index := self._state_index()):
            raise ValueError(f"the snapshot ends at {meta.index}, and this node is at {index}")
        others = self._others()
        offered = Point(meta.index, snapshot_hash(meta))
        if others is None or offered == self.accepted:
            return
        count = sum(offered.digest in self._stated.get(key, ()) for key in others)
        if count < WITNESSES:
            self.refused = offered
            self.refusals += 1
            raise ValueError(
                f"{count} other replicas have stated the snapshot {meta.index} "
                f"{offered.digest.hex()}, and {WITNESSES} must"
            )
