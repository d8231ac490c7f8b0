"""The warning of a period that is too short for its source."""

import pytest

from tests.cluster.services.markets.resolvers.world import CHAINLINK, World, with_world
from tests.support.markets import file_of

JSON = 'json = "https://a.example/{time}", value = "/price"'


def series(source: str, period: str, more: str = 'rule = "up or down"') -> str:
    head = f'[[series]]\nname = "a"\ntitle = "A"\nperiod = "{period}"\n'
    return f"{head}source = {{ {source} }}\n{more}\n"


@pytest.mark.parametrize(
    ("source", "short", "enough", "advice"),
    [
        (CHAINLINK, "59m", "1h", "1 hour"),
        (CHAINLINK.replace('"1h"', '"30s"'), "1m", "5m", "5 minutes"),
        (JSON.replace("{time}", "{date}"), "12h", "1d", "1 day"),
        (f'{JSON}, tolerance = "1h"', "15m", "1h", "1 hour"),
    ],
)
def test_warning_names_the_shortest_period(
    source: str, short: str, enough: str, advice: str
) -> None:
    (note,) = file_of(series(source, short)).notes
    assert "line 5, column source: the period is too short" in note
    assert f"Use at least {advice}," in note
    assert not file_of(series(source, enough)).notes


@pytest.mark.parametrize("source", [JSON, 'simulated = "BTC"'])
def test_source_that_may_have_a_value_each_second_gets_no_warning(source: str) -> None:
    assert not file_of(series(source, "1m")).notes


@pytest.mark.parametrize(
    ("more", "effect"),
    [
        ('rule = "up or down"', "many markets end in a tie."),
        ('rule = "up or down"\nties = "yes"', "YES wins each time that the source has not moved."),
        ("above = [1, 2]", "know the result early."),
    ],
)
def test_warning_says_what_follows_from_the_rule(more: str, effect: str) -> None:
    (note,) = file_of(series(CHAINLINK, "1m", more)).notes
    assert effect in note


def test_row_that_compares_two_near_times_gets_the_warning() -> None:
    row = '[[markets]]\nevent = "A"\nmarket = "A"\ncloses = 2040-01-01T00:05:00Z\n'
    row += f"source = {{ {CHAINLINK} }}\nstarts = 2040-01-01T00:00:00Z\n"
    assert "too short" in file_of(row).notes[0]
    assert not file_of(row + "above = 1").notes


@pytest.mark.integration
@with_world
async def test_import_warns_and_goes_on(world: World) -> None:
    (note,) = await world.sell(world.file(series(CHAINLINK, "1m")))
    assert "too short" in note
