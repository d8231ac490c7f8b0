"""What a node states and what counts as confirmed, with honest, silent and lying replicas."""

import pytest
from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook.node.confirmation.history import POINTS_KEPT, POINTS_SAVED, POINTS_UNHEARD, History
from quorumbook.node.confirmation.replica_keys import ReplicaKey
from quorumbook.node.confirmation.saved import Saved, decode_saved, encode_saved
from quorumbook.node.confirmation.statement import (
    NOWHERE,
    Point,
    Statement,
    quorum_of,
    read_statement,
    sign_statement,
    witnesses_of,
)

GENESIS = b"g" * 32
KEYS = {number: SigningKey(bytes([number]) * 32) for number in range(1, 7)}
PUBLIC = {number: bytes(key.verify_key) for number, key in KEYS.items()}


def point(index: int, history: str = "a") -> Point:
    """Return a point. The histories differ after index 10."""
    return Point(index, blake3(f"{history if index > 10 else ''}{index}".encode()).digest())


def snapshot(index: int) -> Point:
    return point(index, "snapshot")


def node(replicas: int = 3, stopped: int = 0) -> History:
    """Return the history of replica 1, which has stated index 10."""
    keys = tuple(ReplicaKey(PUBLIC[n], n, n != stopped) for n in range(1, replicas + 1))
    return started(Saved(point(10), keys), point(10), None)


def started(saved: Saved, tip: Point, stored: Point | None) -> History:
    history = History(decode_saved(encode_saved(saved)), [], tip, stored)
    history.own_key = PUBLIC[1]
    return history


def apply(history: History, last: int, name: str = "a", *, in_time: bool = True) -> None:
    for index in range(history.tip.log_index + 1, last + 1):
        history.applied(point(index, name), in_time=in_time)
    history.advance()


def statement_of(number: int, stated: Point, *included: Point) -> Statement:
    signed = sign_statement(KEYS[number], GENESIS, stated, (), [one.digest for one in included])
    statement = read_statement(signed, GENESIS, PUBLIC.values())
    assert statement is not None
    return statement


def hear(history: History, numbers: list[int], stated: Point, *included: Point) -> None:
    for number in numbers:
        history.receive(statement_of(number, stated, *included))
    history.advance()


def confirmed(history: History) -> int:
    return history.confirmed_index(history.vouched)


@pytest.mark.parametrize("replicas", range(2, 33))
def test_one_liar_can_complete_only_one_quorum(replicas: int) -> None:
    quorum, honest_witnesses = quorum_of(replicas), witnesses_of(replicas) - 1
    assert 2 * quorum - replicas >= 2
    assert replicas - honest_witnesses < quorum <= replicas


@pytest.mark.parametrize(("replicas", "needed"), [(3, 3), (4, 3), (5, 4)])
def test_entry_is_confirmed_by_the_last_statement_of_a_quorum(replicas: int, needed: int) -> None:
    history = node(replicas)
    apply(history, 20)
    hear(history, list(range(2, needed)), point(20))
    assert confirmed(history) == 0
    hear(history, [needed], point(15))
    assert confirmed(history) == 15


def test_stopped_key_is_neither_needed_nor_counted() -> None:
    history = node(stopped=3)
    apply(history, 20)
    hear(history, [3], point(20))
    assert confirmed(history) == 0
    hear(history, [2], point(18))
    assert confirmed(history) == 18


def test_own_repeated_and_unknown_keys_are_no_other_replicas() -> None:
    history = node()
    apply(history, 20)
    hear(history, [1, 2, 2, 6], point(20))
    assert confirmed(history) == 0


def test_statement_of_another_history_does_not_count() -> None:
    history = node()
    apply(history, 20)
    hear(history, [2], point(20))
    hear(history, [3], point(20, "b"))
    assert confirmed(history) == 0


def test_statement_counts_once_its_entry_is_applied() -> None:
    history = node()
    hear(history, [2, 3], point(20))
    hear(history, [2, 3], point(40))
    apply(history, 30)
    assert confirmed(history) == 20


def test_others_confirm_nothing_that_the_node_has_not_saved() -> None:
    history = node(5)
    apply(history, 20)
    hear(history, [2, 3, 4, 5], point(20))
    assert history.confirmed_index(point(10)) == 10


@pytest.mark.parametrize(("replicas", "witnesses"), [(3, [2, 3]), (4, [2, 3, 4]), (5, [2, 3, 4])])
def test_late_entry_is_stated_only_after_enough_others(replicas: int, witnesses: list[int]) -> None:
    history = node(replicas)
    apply(history, 15, in_time=False)
    apply(history, 20)
    hear(history, witnesses[1:], point(16))
    assert history.vouched == point(10)
    hear(history, witnesses[:1], point(14))
    assert (history.vouched, history.doubt) == (point(14), point(15))
    hear(history, witnesses[:1], point(15))
    assert (history.vouched, history.doubt) == (point(20), None)


def test_snapshot_after_a_late_entry_is_not_stated() -> None:
    history = node()
    apply(history, 15, in_time=False)
    history.took_snapshot(snapshot(15))
    assert history.snapshots_to_state() == []
    hear(history, [2, 3], point(15))
    assert history.snapshots_to_state() == [snapshot(15).digest]


def test_administrator_accepts_only_a_point_of_this_history() -> None:
    history = node()
    apply(history, 15, in_time=False)
    apply(history, 2 * POINTS_KEPT)
    assert not history.accept(point(15, "b"))
    assert history.accept(point(15))
    history.advance()
    assert history.vouched == history.tip


def test_replay_up_to_the_stated_point_is_not_late() -> None:
    history = started(Saved(point(20), node().replicas), point(5), snapshot(5))
    apply(history, 20, in_time=False)
    apply(history, 25)
    assert history.vouched == point(25)


def test_history_that_is_rewritten_after_a_restart_is_never_stated() -> None:
    history = started(Saved(point(20), node().replicas), point(5), snapshot(5))
    apply(history, 30, "b")
    hear(history, [2], point(30, "b"), point(20))
    hear(history, [3], point(30, "b"))
    assert (history.vouched, confirmed(history)) == (point(20), 0)


def test_restart_from_an_own_snapshot_needs_no_proof_of_descent() -> None:
    saved = Saved(point(20), node().replicas, (snapshot(30),))
    history = started(saved, point(30), snapshot(30))
    history.advance()
    assert history.vouched == point(20)
    hear(history, [2, 3], point(30))
    assert history.vouched == point(30)


@pytest.mark.parametrize("restarts", [False, True])
def test_snapshot_cannot_replace_a_stated_history_by_another(*, restarts: bool) -> None:
    history = node()
    apply(history, 20)
    history.replaced(point(50, "b"), snapshot(50))
    if restarts:
        history = started(Saved(point(20), history.replicas), point(50, "b"), snapshot(50))
    hear(history, [2], point(50, "b"), point(20))  # The liar says anything.
    hear(history, [3], point(50, "b"), point(10))
    assert (history.vouched, confirmed(history)) == (point(20), 0)
    assert history.snapshots_to_state() == []


def test_snapshot_that_continues_the_stated_history_is_stated() -> None:
    history = node()
    apply(history, 20)
    history.replaced(point(50), snapshot(50))
    hear(history, [2, 3], point(50), point(20))
    assert confirmed(history) == 50
    assert history.snapshots_to_state() == [snapshot(50).digest]


def test_node_follows_a_whole_quorum_of_others_into_any_history() -> None:
    history = node(5)
    apply(history, 20)
    hear(history, [2], point(20))
    history.replaced(point(50, "b"), snapshot(50))
    hear(history, [3, 4, 5], point(50, "b"))
    assert history.vouched == point(20)
    hear(history, [2], point(50, "b"))
    assert confirmed(history) == 50
    assert point(20).digest not in history.included()


def test_last_point_of_a_replica_that_was_cut_off_is_recognised_much_later() -> None:
    history = node()
    apply(history, 20)
    hear(history, [2], point(15))
    for last in range(1_000, 3 * POINTS_KEPT, 1_000):
        apply(history, last)
    hear(history, [2], point(20))
    assert history.included() == [point(20).digest]


def test_new_node_states_nothing_on_the_leaders_word() -> None:
    history = started(Saved(replicas=node().replicas), Point(0, GENESIS), None)
    apply(history, 20)
    hear(history, [2], point(20))
    assert history.vouched.log_index == 0
    hear(history, [3], point(20))
    assert confirmed(history) == 20


def test_changed_or_foreign_statement_is_not_read() -> None:
    signed, keys = statement_of(2, point(20), point(10)).signed, PUBLIC.values()
    assert read_statement(signed, b"h" * 32, keys) is None
    assert read_statement(signed, GENESIS, [PUBLIC[1]]) is None
    for at in range(len(signed)):
        changed = signed[:at] + bytes([signed[at] ^ 1]) + signed[at + 1 :]
        assert read_statement(changed, GENESIS, keys) is None
        assert read_statement(signed[:at], GENESIS, keys) is None


def test_restarted_node_still_knows_a_recent_point_of_another_replica() -> None:
    old, new = Point(1, b"1" * 32), Point(2, b"2" * 32)
    before = History(Saved(), (), NOWHERE, None)
    for one in (old, new):
        before.applied(one, in_time=True)
    before.advance()

    after = History(Saved(new, recent=before.recent), (), new, None)
    after.receive(Statement(b"other", old, (), (), b""))
    assert after.stated_index_of(b"other") == 1


def restarted(history: History) -> History:
    """Return the node after a start from a snapshot of its last point."""
    saved = Saved(history.vouched, history.replicas, recent=history.recent)
    return History(decode_saved(encode_saved(saved)), history.matched.values(), history.tip, None)


def test_restarted_node_knows_where_a_replica_stopped_long_ago() -> None:
    history = node()
    apply(history, 20)
    hear(history, [3], point(20))
    for last in (1_000, 2_000):
        apply(history, last)
        history = restarted(history)
    assert len(history.recent) == POINTS_UNHEARD + POINTS_SAVED

    hear(history, [3], point(200))
    assert history.included() == [point(200).digest]


def test_saved_points_are_those_of_the_history_that_the_administrator_has_accepted() -> None:
    history = node()
    apply(history, 30)
    history.replaced(point(15, "b"), snapshot(15))
    apply(history, 35, "b")
    assert history.accept(point(35, "b"))

    history = restarted(history)
    hear(history, [2], point(25))
    hear(history, [3], point(25, "b"))
    assert history.included() == [point(25, "b").digest]
