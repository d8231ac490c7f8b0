"""The markets file that `make run` shows."""

import time
from pathlib import Path

import pytest

from quorumbook import config
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import HOUR_NS, MarketsFileError
from quorumbook.cluster.services.markets.pictures import load_pictures

EXAMPLE = Path(config.__file__).parent / "examples" / "markets.toml"


def test_example_has_a_dozen_events_with_pictures_and_rules() -> None:
    file = read_markets_file(EXAMPLE)
    markets = [market for event in file.events for market in event.markets]
    pictures, notes = load_pictures(markets)

    assert len(pictures) == len(file.events) >= 12
    assert not notes
    assert not file.notes
    assert all(one.texts.rules and "example" in one.texts.description for one in markets)
    assert all(Path(one.texts.picture).exists() for one in file.series)


def test_relative_times_count_from_the_import(monkeypatch: pytest.MonkeyPatch) -> None:
    hour_ns = 1_000_000 * HOUR_NS  # In 2084.
    monkeypatch.setattr(time, "time_ns", lambda: hour_ns - 1)
    events = read_markets_file(EXAMPLE).events

    assert events[0].markets[0].starts_ns == hour_ns + 48 * HOUR_NS
    assert all(market.closes_ns > hour_ns for event in events for market in event.markets)


@pytest.mark.parametrize(
    "text",
    [
        '[[series]]\nname = "a"\ntitle = "A"\nperiod = "1h"\nfirst = "in 1h"',
        (
            '[[markets]]\nevent = "A"\nmarket = "A"\ncloses = "in 1h"\nabove = 1\n'
            'source = { simulated = "A", around = 1 }'
        ),
    ],
)
def test_relative_time_is_refused_where_programs_must_agree(tmp_path: Path, text: str) -> None:
    (tmp_path / "markets.toml").write_text(text)

    with pytest.raises(MarketsFileError, match="write a date"):
        read_markets_file(tmp_path / "markets.toml")
