"""How far a recorder of the history is behind."""

import pytest

from quorumbook.cluster.history.progress import Progress


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """Replace the time by the last element of a list."""
    times = [0.0]
    monkeypatch.setattr(f"{Progress.__module__}.time.monotonic", lambda: times[-1])
    return times


def test_a_recorder_that_keeps_up_is_not_behind(clock: list[float]) -> None:
    """While others trade, the exchange is always ahead, and each entry waits for a moment only."""
    progress = Progress()
    for second in range(100):
        clock.append(float(second))
        progress.advance(10 * second + 10, 10 * second)

        assert progress.lag_seconds == 0


def test_one_that_does_not_is_behind_since_the_first_missing_entry(clock: list[float]) -> None:
    """Whether it records too slowly or nothing at all."""
    progress = Progress()
    progress.advance(10, 10)
    clock.append(5.0)
    progress.advance(20, 10)
    clock.append(30.0)
    progress.fail("database")
    progress.advance(400, 19)

    assert progress.lag_seconds == 25
    progress.advance(400, 400)
    assert progress.lag_seconds == 0
