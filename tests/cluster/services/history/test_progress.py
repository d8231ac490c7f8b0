"""The recorder's lag metric."""

import pytest

from quorumbook.cluster.services.history.progress import Progress


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """Replace the time by the last element of a list."""
    times = [0.0]
    monkeypatch.setattr("time.monotonic", lambda: times[-1])
    return times


def test_recorder_that_keeps_up_has_no_lag(clock: list[float]) -> None:
    """Under load the recorder is always a little behind, but no log entry waits long."""
    progress = Progress()
    for second in range(100):
        clock.append(float(second))
        progress.advance(10 * second + 10, 10 * second)

        assert progress.lag_seconds == 0


def test_recorder_lag_is_the_age_of_the_oldest_unrecorded_entry(clock: list[float]) -> None:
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
