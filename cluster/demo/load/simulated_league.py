"""A football league for the demo, in which a match is always in play and three are upcoming.

The exchange reads its fixtures, scores and odds over HTTP, as it would read a real provider's.
"""

import time
from collections.abc import Callable, Iterable
from datetime import UTC, datetime
from itertools import product
from math import exp, factorial
from random import Random
from typing import Any, Final

MATCH_SECONDS: Final = 540
KICK_OFF_EVERY_SECONDS: Final = 270
"""Matches overlap, because a match that is nearly decided has little left to bet on."""
UPCOMING_MATCHES: Final = 3
_LISTED_SECONDS: Final = UPCOMING_MATCHES * KICK_OFF_EVERY_SECONDS + 30
"""A match appears this long before its start. So it has prices before an earlier one starts."""
_PAST_MATCHES: Final = 9
_FIRST_START_SECONDS: Final = 600
_MINUTES: Final = 90
_GOALS_MAX: Final = 8
_TEAMS: Final = (
    "Lakeside",
    "Old Town",
    "Northgate",
    "Redcliff",
    "Ironbridge",
    "Westport",
    "Oakfield",
    "Millbrook",
    "Kingsford",
    "Ashvale",
    "Stonehill",
    "Eastmoor",
    "Fairhaven",
)
"""No team is in two matches that are running or upcoming."""
_SETTINGS: Final = """
[[matches]]
name = "league"
category = "Sports"
picture = "pictures/match.png"
draws = "market"
rules = "A simulated match, played at ten times the usual speed. The score after 90 minutes counts."
ahead = "1h"
poll = "2s"
lines = ["spread", "total"]
challenge = "20s"
line_challenge = "20s"
liquidity = 100000
taker_delay = "1.25s"

[matches.source]
name = "The demo's simulated league"
json = "{url}"
by_id = "{url}?ids={{ids}}"
list = "/matches"
id = "/id"
starts = "/start"
home = "/home"
away = "/away"
home_score = "/score/0"
away_score = "/score/1"
clock = "/clock"
period = "/period"
status = "/status"
upcoming = ["upcoming"]
playing = ["playing"]
finished = ["finished"]

[matches.odds]
json = "{url}"
list = "/matches"
home = "/home"
away = "/away"
starts = "/start"
updated = "/time"
format = "probability"
home_odds = "/odds/0"
draw_odds = "/odds/1"
away_odds = "/odds/2"
poll = "1s"
pause = "2s"
spread = 0.02
live_spread = 0.03
in_play = true

[matches.odds.spreads]
line = "/spread/0"
home_odds = "/spread/1"
away_odds = "/spread/2"

[matches.odds.totals]
line = "/total/0"
over_odds = "/total/1"
under_odds = "/total/2"

[parlays]
cash = 1000000
bet_payout = 20000
owner_payout = 100000
leg_payout = 250000
"""


def league_settings(url: str) -> str:
    """Return the table of a markets file that reads the league from an address."""
    return _SETTINGS.format(url=url)


class SimulatedLeague:
    """A match depends only on its number and the time, so all resolvers read the same result."""

    def __init__(self, seed: int, clock: Callable[[], float] = time.time) -> None:
        """Announce the first matches. The exchange can only list a match that has not begun."""
        self._seed = seed
        self._clock = clock
        self._first_start = int(clock()) + _FIRST_START_SECONDS

    def kick_off(self) -> None:
        """Start the first match now, once it is listed."""
        self._first_start = min(self._first_start, int(self._clock()))

    def matches(self, numbers: Iterable[int] = ()) -> list[dict[str, Any]]:
        """Return the matches with these numbers as JSON types, or else the recent ones."""
        now = self._clock()
        last = (
            1 + (max(0, int(now - self._first_start)) + _LISTED_SECONDS) // KICK_OFF_EVERY_SECONDS
        )
        wanted = [*numbers] or range(last - _PAST_MATCHES + 1, last + 1)
        return [self._match(number, now) for number in wanted if 1 <= number <= last]

    def _match(self, number: int, now: float) -> dict[str, Any]:
        random = Random(f"{self._seed} {number}")
        start = self._first_start + (number - 1) * KICK_OFF_EVERY_SECONDS
        played = min(1.0, max(0.0, (now - start) / MATCH_SECONDS))
        minute = int(played * _MINUTES)
        expected = random.uniform(1.2, 1.7), random.uniform(1.0, 1.4)
        goals = [[random.random() < one / _MINUTES for _ in range(_MINUTES)] for one in expected]
        home, away = (sum(one[:minute]) for one in goals)
        status = "upcoming" if now < start else "playing" if played < 1 else "finished"
        return {
            "id": number,
            "home": _TEAMS[2 * number % len(_TEAMS)],
            "away": _TEAMS[(2 * number + 1) % len(_TEAMS)],
            "start": datetime.fromtimestamp(start, UTC).isoformat(),
            "time": datetime.fromtimestamp(now, UTC).isoformat(),
            "status": status,
            "score": [None, None] if status == "upcoming" else [home, away],
            "clock": f"{min(_MINUTES, minute + 1)}'",
            "period": "1st half" if 2 * minute < _MINUTES else "2nd half",
            "odds": _chances(home - away, *(one * (1 - played) for one in expected)),
            "spread": _line(-1.5, expected, lambda home, away: home - away > 1),
            "total": _line(2.5, expected, lambda home, away: home + away > 2),
        }


def _line(
    number: float, expected: tuple[float, float], wins: Callable[[int, int], bool]
) -> list[float]:
    """Return a line, and the chances of its two sides before the match."""
    scores = (score for score in product(range(_GOALS_MAX), repeat=2) if wins(*score))
    chance = sum(_poisson(home, expected[0]) * _poisson(away, expected[1]) for home, away in scores)
    return [number, round(chance, 4), round(1 - chance, 4)]


def _chances(lead: int, home_expected: float, away_expected: float) -> list[float]:
    """Return the chances of home, draw and away, if the goals to come are Poisson distributed."""
    chances = [0.02] * 3  # As at a bookmaker, no result is ever offered as impossible.
    for home, away in product(range(_GOALS_MAX), repeat=2):
        final = lead + home - away
        result = 0 if final > 0 else 1 if final == 0 else 2
        chances[result] += _poisson(home, home_expected) * _poisson(away, away_expected)
    return [round(one / sum(chances), 4) for one in chances]


def _poisson(count: int, expected: float) -> float:
    return expected**count * exp(-expected) / factorial(count)
