"""Decides how much of its history a node stands for, and how much of it the others confirm.

It has no clock, file or socket. Two things keep a node from stating what it has applied:

- A *late* entry. Then it goes only as far as enough other replicas: see `witnesses_of`.
  `LateJudge` says which entries count as late, and accepts some within a voted limit.
- A state that is not known to continue its last statement, as after a leader's snapshot. Then it
  waits for as many replicas whose history includes that statement. Otherwise a leader could give
  two honest nodes two histories, and later replace one by the other.
"""

from collections.abc import Iterable
from typing import Final

from quorumbook.node.confirmation.replica_keys import ReplicaKey
from quorumbook.node.confirmation.saved import Saved
from quorumbook.node.confirmation.statement import (
    NOWHERE,
    Point,
    Statement,
    quorum_of,
    reached_by,
    witnesses_of,
)

POINTS_KEPT: Final = 8_192
POINTS_SAVED: Final = 128
POINTS_UNHEARD: Final = 512
"""How far a replica may have come after the last of its statements that has arrived."""
SNAPSHOTS_STATED: Final = 4


class History:
    """This node's history, and the statements of other replicas about it."""

    def __init__(
        self, saved: Saved, statements: Iterable[Statement], tip: Point, snapshot: Point | None
    ) -> None:
        """Begin with the state at `tip`, which is that of `snapshot` unless it is the genesis.

        `statements` are those of `saved`.
        """
        self.own_key = b""
        self.replicas: tuple[ReplicaKey, ...] = saved.replicas
        self.vouched = saved.point
        """The newest point that this node stands for."""
        self.matched = {one.replica: one for one in statements}
        """The last statement of each other replica whose point is in this history."""
        self._unchecked: dict[bytes, list[Statement]] = {}
        """The oldest and the newest statement about entries that are not applied here yet."""
        self._snapshots = saved.snapshots
        self.recent = saved.recent
        """Points up to `vouched` at which another node may be. A restart must not lose them."""
        self._begin(tip, snapshot)
        if snapshot in saved.snapshots and tip.log_index > saved.point.log_index:
            self.continues = True  # It took that snapshot itself.

    def _begin(self, tip: Point, snapshot: Point | None) -> None:
        self.tip = tip
        """The last entry that was applied."""
        self.continues = tip == self.vouched
        """Whether the state is known to continue `vouched`."""
        self.doubt: Point | None = None if self.continues else tip
        """The last entry for which this node cannot vouch by itself."""
        self._snapshot = snapshot
        self._points = [tip] * POINTS_KEPT
        self._after_silence: dict[bytes, list[Point]] = {}
        """Copies of `_points`, from when a replica fell silent. Its last point is among them."""
        end = self.vouched.log_index
        self.matched = {key: one for key, one in self.matched.items() if one.point.log_index <= end}

    # What happens at this node.

    def applied(self, point: Point, *, in_time: bool) -> None:
        """Add an entry."""
        before, self.tip = self.tip, point
        self._points[point.log_index % POINTS_KEPT] = point
        if not in_time:
            self.doubt = point
        if not self.continues and before.log_index < self.vouched.log_index <= point.log_index:
            self.continues = point == self.vouched
            self.doubt = None if self.continues else point

    def replaced(self, tip: Point, snapshot: Point) -> None:
        """Go on from a leader's snapshot."""
        self._begin(tip, snapshot)

    def took_snapshot(self, snapshot: Point) -> None:
        """Note the index and hash of a snapshot of this history."""
        self._snapshot = snapshot
        self._note_snapshot()

    def _note_snapshot(self) -> None:
        snapshot = self._snapshot
        if self.continues and snapshot is not None and snapshot not in self._snapshots:
            self._snapshots = (*self._snapshots, snapshot)[-SNAPSHOTS_STATED:]

    def accept(self, point: Point) -> bool:
        """Vouch for a point on the administrator's word; return whether this history has it."""
        if point != self.doubt and not self._has(point):
            return False
        if not self.continues:
            self._forget_old_history()
        if not self.continues or point.log_index > self.vouched.log_index:
            self._vouch(point)
        return True

    # What the others say.

    def receive(self, statement: Statement) -> None:
        """Compare a statement with this history, now or when its entry is applied."""
        key = statement.replica
        if key != self.own_key and statement.point.log_index > 0:
            self._unchecked[key] = [*self._unchecked.get(key, [])[:1], statement]
            self._check(key)

    def forget_statements(self) -> None:
        """Count none of the statements so far."""
        self.matched, self._unchecked = {}, {}

    def _check(self, key: bytes) -> None:
        waiting = self._unchecked[key]
        self._unchecked[key] = [one for one in waiting if one.point.log_index > self.tip.log_index]
        for one in waiting:
            point, known = one.point, self.matched.get(key)
            if known is not None and point.log_index < known.point.log_index:
                continue
            # What is in a doubtful state before `vouched` may not be part of the stated history.
            is_usable = self.continues or point.log_index > self.vouched.log_index
            if (is_usable and self._has(point, key)) or point in (self.vouched, *self.recent):
                self.matched[key] = one
                self._after_silence.pop(key, None)
            elif known is not None and point == known.point:
                self.matched[key] = one

    def _has(self, point: Point, key: bytes = b"") -> bool:
        place = point.log_index % POINTS_KEPT
        return point in {self._points[place], self._after_silence.get(key, self._points)[place]}

    # Conclusions.

    def advance(self) -> None:
        """Move `vouched` as far as the rules allow. Call it several times a second."""
        for key in self._unchecked:
            self._check(key)
        for key, one in self.matched.items():
            is_silent = self.tip.log_index - one.point.log_index > POINTS_KEPT // 2
            if is_silent and key not in self._after_silence:
                self._after_silence[key] = self._points.copy()
        if self.doubt is not None:
            self._follow_others()
        if self.doubt is None:
            self._vouch(self.tip)

    def _follow_others(self) -> None:
        own, count = self.vouched, witnesses_of(len(self.counting))
        later = [one for one in self._of_others() if one.point.log_index > own.log_index]
        witnesses = later
        if not self.continues and own != NOWHERE:
            witnesses = [one for one in later if own.digest in one.included]
        point = reached_by((one.point for one in witnesses), count)
        if point == NOWHERE and not self.continues:
            # These settle without this node, so its statement gives a leader nothing.
            point = reached_by((one.point for one in later), max(self.needed, count))
            if point != NOWHERE:
                self._forget_old_history()
        if point != NOWHERE:
            self._vouch(point)

    def _forget_old_history(self) -> None:
        end = self.vouched.log_index
        self.matched = {key: one for key, one in self.matched.items() if one.point.log_index > end}
        self._snapshots = self.recent = ()

    def _vouch(self, point: Point) -> None:
        if point != self.vouched:
            self.recent = self._points_to_save(point.log_index)
        self.vouched, self.continues = point, True
        if self.doubt is not None and self.doubt.log_index <= point.log_index:
            self.doubt = None
        self._note_snapshot()

    def _points_to_save(self, end: int) -> tuple[Point, ...]:
        """Return the last points up to `end`, and those after each replica's last statement."""
        wanted = set(range(max(0, end - POINTS_SAVED) + 1, end + 1))
        for key, one in self.matched.items():
            if key != self.own_key:
                heard = one.point.log_index
                wanted.update(range(heard + 1, min(heard + POINTS_UNHEARD, end) + 1))
        saved = {one.log_index: one for one in self.recent}
        found = ((at, saved.get(at) or self._points[at % POINTS_KEPT]) for at in sorted(wanted))
        return tuple(one for at, one in found if one.log_index == at)

    @property
    def counting(self) -> list[ReplicaKey]:
        """The replica keys that are neither stopped nor revoked."""
        return [one for one in self.replicas if one.counts]

    @property
    def needed(self) -> int:
        """How many of them confirm a history."""
        return quorum_of(len(self.counting))

    def _of_others(self) -> list[Statement]:
        keys = (one.public_key for one in self.counting if one.public_key != self.own_key)
        return [self.matched[key] for key in keys if key in self.matched]

    def confirmed_index(self, stated: Point) -> int:
        """Return the last entry that enough replicas have stated, and this node with `stated`."""
        if not self.continues:
            return 0
        points = [one.point for one in self._of_others()]
        points += [stated for one in self.counting if one.public_key == self.own_key]
        return min(stated.log_index, reached_by(points, self.needed).log_index)

    def stated_index_of(self, key: bytes) -> int:
        """Return how far another replica has stated this history."""
        return self.matched[key].point.log_index if key in self.matched else 0

    @property
    def snapshots(self) -> tuple[Point, ...]:
        """The indexes and hashes of the last snapshots of the history that has `vouched`."""
        return self._snapshots

    def snapshots_to_state(self) -> list[bytes]:
        """Return the hashes of those that this node vouches for."""
        end = self.vouched.log_index
        return [one.digest for one in self._snapshots if one.log_index <= end]

    def included(self) -> list[bytes]:
        """Return the digests of the other replicas' last points up to `vouched`."""
        points = (self.matched.get(one.public_key) for one in self.replicas)
        end = self.vouched.log_index
        return [one.point.digest for one in points if one and one.point.log_index <= end]
