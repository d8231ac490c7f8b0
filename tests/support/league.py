"""A small league whose list and odds a test changes by hand."""

from typing import Any

from aiohttp import web

from tests.cluster.services.markets.resolvers.world import at

SOURCE = """
[[matches]]
name = "league"
poll = "2s"
challenge = "20s"
wait = "60s"
ahead = "1d"
liquidity = 100
taker_delay = "3s"
[matches.source]
json = "URL/games?day={day}"
id = "/id"
starts = "/start"
home = "/teams/0"
away = "/teams/1"
home_score = "/score/0"
away_score = "/score/1"
clock = "/clock"
status = "/state"
upcoming = "planned"
playing = "live"
finished = "over"
postponed = "postponed"
"""
BY_ID = 'by_id = "URL/some?ids={ids}"\n'
ODDS = """
[matches.odds]
json = "URL/odds"
starts = "/start"
home = "/teams/0"
away = "/teams/1"
format = "decimal"
home_odds = "/odds/0"
away_odds = "/odds/1"
poll = "1s"
max_age = "11s"
pause = "5s"
in_play = true
"""
LINE_ODDS = """
[matches.odds.spreads]
line = "/spread/0"
home_odds = "/spread/1"
away_odds = "/spread/2"
[matches.odds.totals]
line = "/total/0"
over_odds = "/total/1"
under_odds = "/total/2"
"""


def with_lines(source: str) -> str:
    """Return the table of a league with a spread and a total."""
    keys = 'lines = ["spread", "total"]\nline_challenge = "30s"\n'
    return source.replace("[[matches]]\n", f"[[matches]]\n{keys}")


def game(name: int, starts: int, **fields: object) -> dict[str, Any]:
    """Return an entry that serves both as a match and as its odds."""
    teams = [f"Owls {name}", f"Foxes {name}"]
    return {
        "id": name,
        "state": "planned",
        "start": at(starts),
        "teams": teams,
        "score": [0, 0],
    } | fields


class League:
    """Answers with the games of a day, with those of some IDs, or with the odds."""

    def __init__(self, *games: dict[str, Any]) -> None:
        """List these games, and no odds."""
        self.games = list(games)
        self.odds: list[dict[str, Any]] = []
        self.odds_headers: dict[str, str] = {}
        self.fixed: dict[str, object] = {}
        """By path, a document or an HTTP status that replaces the answer."""

    def answer(self, request: web.Request) -> object:
        """Return a document or a response."""
        if (fixed := self.fixed.get(request.path)) is not None:
            return web.Response(status=fixed) if isinstance(fixed, int) else fixed
        if request.path == "/odds":
            return web.json_response(self.odds, headers=self.odds_headers)
        if request.path == "/some":
            return [one for one in self.games if str(one["id"]) in request.query["ids"].split(",")]
        return [one for one in self.games if one["start"].startswith(request.query["day"])]
