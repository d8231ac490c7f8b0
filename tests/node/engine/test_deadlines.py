"""The timer heap orders timers by (time, id)."""

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.engine.records.timer import Timer, TimerHeap

numbers = st.integers(0, 40)
steps = st.lists(st.tuples(numbers, st.integers(1, 9)), max_size=120)


@given(steps)
def test_timer_heap_returns_the_earliest_timer(steps: list[tuple[int, int]]) -> None:
    # Each step removes the timer with that number if it is in the heap, and adds it if not.
    deadlines = TimerHeap()
    held: dict[int, Timer] = {}
    for number, due_ns in steps:
        if number in held:
            deadlines.remove(held.pop(number))
        else:
            held[number] = Timer(number, due_ns)
            deadlines.add(held[number])
        first = deadlines.first()
        expected = min(held.values(), key=lambda timer: (timer.due_ns, timer.id), default=None)
        assert first is expected
    while (first := deadlines.first()) is not None:
        deadlines.remove(first)
        assert all((first.due_ns, first.id) <= (t.due_ns, t.id) for t in held.values())
        del held[first.id]
    assert not held


def test_removing_an_absent_timer_does_nothing() -> None:
    deadlines, timer = TimerHeap(), Timer(1, 5)
    deadlines.remove(timer)
    deadlines.add(timer)
    deadlines.remove(timer)
    deadlines.remove(timer)
    assert deadlines.first() is None
