"""A history that is too slow for the day's figures is not asked again at once."""

from unittest.mock import Mock

import pytest

from quorumbook.cluster.services.web.exchange.venue.past import OPTIONAL_SECONDS, Past
from tests.support.web.event_loop import in_event_loop


@pytest.mark.parametrize("method", ["changes", "load_day_lots"])
@in_event_loop
async def test_pause_after_a_failure_counts_from_its_end(
    monkeypatch: pytest.MonkeyPatch, method: str
) -> None:
    now, asked = 100.0, list[float]()

    async def time_out(_: object) -> None:
        nonlocal now
        asked.append(now)
        now += OPTIONAL_SECONDS

    past = Past(Mock(), Mock(), Mock(), Mock(), lambda: now, threads=Mock())
    monkeypatch.setattr(past, "try_ask", time_out)
    for pause in (0, 1, 2):
        now += pause
        await getattr(past, method)([1])
    assert asked == [100, 105]
