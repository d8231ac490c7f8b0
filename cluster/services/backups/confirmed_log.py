"""Checks a store against the replica keys in the safe.

The backup key is on a node's machine, so a thief there can sign any snapshot and any log. The
other replicas' statements show which of them are genuine.
"""

from collections import defaultdict
from collections.abc import Callable, Collection
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from blake3 import blake3

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.backups.statements import statement_files, statements_in
from quorumbook.cluster.services.backups.store import DAMAGE, Store
from quorumbook.node.audit.past_state import PastState
from quorumbook.node.confirmation.statement import (
    NOWHERE,
    WITNESSES,
    Point,
    quorum_of,
    read_statement,
)

_DOWNLOADS: Final = 4
_OLDER: Final = (
    "statements from before the last restore do not count. To go back to that history on purpose, "
    "give --replicas the replicas.txt of that time"
)


class ConfirmedLog:
    """Follows one replay at a time, and finds the last entry that enough replicas have stated."""

    def __init__(
        self, store: Store, keys: Collection[bytes], warn: Callable[[str], None], restore: int = 0
    ) -> None:
        """Count only the statements that one of `keys` has signed, and none before `restore`."""
        self._restore: Final = restore
        self._has_older = False
        self._has_snapshot = False
        self.keys: Final = frozenset(keys)
        self._store: Final = store
        self._warn: Final = warn
        self._read: set[tuple[bytes, str]] = set()
        self._points: dict[Point, set[bytes]] = defaultdict(set)
        self._digests: dict[int, set[bytes]] = defaultdict(set)
        self.contradicted: dict[bytes, int] = {}
        """The first entry of the replay for which each key has stated another digest."""
        self._snapshots: dict[bytes, set[bytes]] = defaultdict(set)
        self._reached: dict[bytes, int] = {}
        """The last entry of the replay that each key has stated."""
        self._counting: list[tuple[Point, set[bytes]]] = []
        """For each stated entry, the replica keys that counted then."""
        self.newest = 0, 0
        """The index and the time of the last entry that any replay has met, confirmed or not."""

    def begin(self, state: PastState) -> bool:
        """Begin a replay; return False if too few replicas have stated its snapshot."""
        self._load(blake3(state.genesis.encode()).digest(), state.index)
        self._reached, self._counting, self.contradicted = {}, [], {}
        self._has_snapshot = bool(state.snapshot_hash)
        self.newest = max(self.newest, (state.index, state.stamp_ns))
        if state.snapshot_hash and len(self._snapshots[state.snapshot_hash]) < WITNESSES:
            return False
        self.applied(state)
        return True

    def _load(self, genesis_hash: bytes, first_index: int) -> None:
        files = statement_files(self._store)
        names = [name for index, name in files if index >= first_index]
        names = [name for name in names if (genesis_hash, name) not in self._read]
        self._read.update((genesis_hash, name) for name in names)
        with ThreadPoolExecutor(_DOWNLOADS) as threads:
            found = {signed for some in threads.map(self._download, names) for signed in some}
        for signed in found:
            statement = read_statement(signed, genesis_hash, self.keys)
            if statement is not None and statement.restore < self._restore:
                if not self._has_older:
                    self._warn(_OLDER)
                self._has_older = True
            elif statement is not None:
                self._points[statement.point].add(statement.replica)
                self._digests[statement.point.log_index].add(statement.point.digest)
                for snapshot in statement.snapshots:
                    self._snapshots[snapshot].add(statement.replica)

    def _download(self, name: str) -> list[bytes]:
        try:
            return statements_in(self._store, name)
        except DAMAGE as error:
            self._warn(f"statements are left out: {error}")
            return []

    def applied(self, state: PastState) -> None:
        """Compare the replay's last entry with the statements."""
        point = Point(state.index, state.chain_digest)
        self.newest = max(self.newest, (state.index, state.stamp_ns))
        if keys := self._points.get(point):
            self._reached.update(dict.fromkeys(keys, state.index))
            counting = {one.public_key for one in state.replica_keys if one.counts}
            self._counting.append((point, counting))
        for digest in self._digests.get(state.index, set()) - {point.digest}:
            for key in self._points[Point(state.index, digest)]:
                self.contradicted.setdefault(key, state.index)

    def has_witnesses(self, index: int) -> bool:
        """Return whether two keys, and so an honest one, have stated the replay up to an index."""
        return sum(reached >= index for reached in self._reached.values()) >= WITNESSES

    @property
    def stated_index(self) -> int:
        """The index after which no replay can have witnesses."""
        stating: set[bytes] = set()
        for point in sorted(self._points, key=lambda one: -one.log_index):
            if len(stating := stating | self._points[point]) >= WITNESSES:
                return point.log_index
        return 0

    @property
    def is_unsupported(self) -> bool:
        """Whether the store has statements, and yet no two keys vouch for any of the replay."""
        has_statements = self._has_older or bool(self._points)
        return has_statements and not self._has_snapshot and not self.has_witnesses(1)

    @property
    def is_contradicted(self) -> bool:
        """Whether two keys have stated another log. One alone may be the thief's."""
        return len(self.contradicted) >= WITNESSES

    @property
    def contradiction(self) -> str:
        """What the statements say against the replay; "" if nothing."""
        if not self.contradicted:
            return ""
        return (
            f"{len(self.contradicted)} of the replica keys stated another log than "
            f"{self._store.address} has, by index {min(self.contradicted.values())}"
        )

    def left_out(self, index: int) -> str:
        """Return a sentence about the store's entries after the restored one; "" for none."""
        last, stamp_ns = self.newest
        if last <= index:
            return ""
        return (
            f"entries {index + 1} to {last}, up to {at_text(stamp_ns)}, are LEFT OUT, because the "
            "replicas have not confirmed them"
        )

    @property
    def last(self) -> Point:
        """The last confirmed entry of the replay; of index 0 if there is none.

        Of two keys one is honest, so the state there says truly which keys were stopped.
        """
        for point, counting in reversed(self._counting):
            stated = {key for key, reached in self._reached.items() if reached >= point.log_index}
            if len(stated) >= WITNESSES and len(stated & counting) >= quorum_of(len(counting)):
                return point
        return NOWHERE
