"""A web process names a clock that differs from the exchange's time."""

from pathlib import Path
from urllib.request import urlopen

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, checks_of, shift_clock

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("seconds", "direction"), [(120, "ahead of"), (-120, "behind")])
def test_wrong_clock_shows_in_health_metrics_and_log(
    venue: Venue, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seconds: int, direction: str
) -> None:
    shift_clock(monkeypatch, tmp_path, seconds)
    other = OtherWeb(venue.terminal.data, tmp_path / "web")
    with other.running():
        wait_until(lambda: not checks_of(other.url)["clock"])
        health = Browser(other.url)("GET", "/healthz")
        with urlopen(f"{other.url}/metrics") as page:  # noqa: S310 - the test's own process
            metrics = page.read().decode()
        wait_until(lambda: "clock_wrong" in (other.folder / "output.log").read_text())

    assert (health.status, health.json["status"]) == (200, "degraded")
    assert f"seconds {direction} the exchange's" in health.json["message"]
    offset = metrics.partition("\nquorumbook_web_clock_offset_seconds ")[2].split()[0]
    assert 2 < float(offset) * 120 / seconds <= 120
    assert checks_of(venue.url)["clock"]
