"""When the next log entry may leave, while the nodes are distant."""

import pytest

from quorumbook.node.entry_spacing import LOOK_NS, ROUND_TRIPS_KEPT, EntrySpacing
from tests.support.node.parts import idle_spacing

MS = 1_000_000


def gap_ms(spacing: EntrySpacing, now_ns: int, commit_ms: int) -> int:
    """Return for how long an entry must wait that could follow the last one at once."""
    wanted: list[float] = []
    spacing.wake_after = wanted.append
    assert spacing.is_too_soon(now_ns, now_ns, commit_ms * MS)
    return int(wanted[0] * 1_000)


def run_for_a_while(spacing: EntrySpacing, now_ns: int, busy: float, queued: float = 0.05) -> int:
    """Return the time after five seconds, of which the event loop runs and waits these shares."""
    used_ns = [spacing.processor_ns(), spacing.queued_ns()]
    spacing.processor_ns, spacing.queued_ns = lambda: used_ns[0], lambda: used_ns[1]
    for _ in range(50):
        now_ns += LOOK_NS
        used_ns[0] += int(busy * LOOK_NS)
        used_ns[1] += int(queued * LOOK_NS)
        spacing.is_too_soon(now_ns, 0, 9 * MS)
    return now_ns


def test_nodes_are_near_until_three_round_trips_show_otherwise() -> None:
    spacing = idle_spacing()
    spacing.note_round_trip(4 * MS)
    spacing.note_round_trip(4 * MS)
    assert not spacing.are_nodes_distant

    spacing.note_round_trip(4 * MS)

    assert spacing.are_nodes_distant


def test_one_quick_round_trip_among_slow_ones_shows_that_nodes_are_near() -> None:
    """Load slows most round trips. A leader that loses its near follower notices that, too."""
    spacing = idle_spacing()
    spacing.note_round_trip(MS // 2)
    for _ in range(ROUND_TRIPS_KEPT - 1):
        spacing.note_round_trip(9 * MS)
    assert not spacing.are_nodes_distant

    spacing.note_round_trip(9 * MS)

    assert spacing.are_nodes_distant


@pytest.mark.parametrize(("commit_ms", "expected_ms"), [(3, 3), (12, 4), (24, 8), (1 << 20, 10)])
def test_the_gap_is_a_third_of_a_commit_within_limits(commit_ms: int, expected_ms: int) -> None:
    assert gap_ms(idle_spacing(), 1, commit_ms) == expected_ms


def test_one_timer_ends_the_wait_even_if_it_is_a_little_early() -> None:
    spacing, wanted = idle_spacing(), list[float]()
    spacing.wake_after = wanted.append

    waits = [spacing.is_too_soon(now_ns, MS, 9 * MS) for now_ns in (MS, 2 * MS, 3 * MS)]

    assert waits == [True] * 3
    assert len(wanted) == 1
    assert not spacing.is_too_soon(MS + int(wanted[0] * 1e9) - MS, MS, 9 * MS)


def test_timer_that_is_much_too_early_is_set_again() -> None:
    spacing, wanted = idle_spacing(), list[float]()
    spacing.wake_after = wanted.append
    assert spacing.is_too_soon(MS, MS, 9 * MS)

    spacing.note_timer()

    assert spacing.is_too_soon(3 * MS, MS, 9 * MS)
    assert wanted == [0.0035, 0.0015]


def test_a_busy_event_loop_lengthens_the_gap_until_the_load_is_over() -> None:
    spacing = idle_spacing()

    now_ns = run_for_a_while(spacing, 0, 0.7)
    assert gap_ms(spacing, now_ns, 9) == 3
    now_ns = run_for_a_while(spacing, now_ns, 0.9)
    assert gap_ms(spacing, now_ns, 9) == 20
    now_ns = run_for_a_while(spacing, now_ns, 0.7)
    assert gap_ms(spacing, now_ns, 9) == 3


def test_leader_without_a_core_of_its_own_keeps_one_entry_in_flight() -> None:
    spacing = idle_spacing()

    assert gap_ms(spacing, run_for_a_while(spacing, 0, busy=0.4, queued=0.2), 9) == 20


def test_the_first_commands_after_a_quiet_time_do_not_pay_for_an_old_load() -> None:
    spacing = idle_spacing()
    now_ns = run_for_a_while(spacing, 0, 0.9)

    assert gap_ms(spacing, now_ns + 2_000 * MS, 9) == 3
