"""One football match, as football-data.org reports it."""

import json
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from socket import socket
from typing import Final

from tests.support.web_server import answers, web_server

FILE: Final = "football.toml"
_HOME, _AWAY = "Harbour City", "Mountain United"
_NO_SCORE: Final = {"fullTime": {"home": None, "away": None}}
_HOME_WIN: Final = {
    "winner": "HOME_TEAM",
    "duration": "REGULAR",
    "fullTime": {"home": 2, "away": 1},
    **{part: {"home": 0, "away": 0} for part in ("regularTime", "extraTime", "penalties")},
}
"""With the provider's placeholder zeros, for which 0.4.0 would have paid a draw."""


def shipped_settings(sources: Path) -> str:
    """Return a version's example, without a token, odds, a maker, fees or long waits."""
    text = (sources / "config" / "examples" / FILE).read_text().partition("\n[matches.odds]")[0]
    text = re.sub(r"(?m)^(headers|picture|lines|liquidity|fees|poll) = .*\n", "", text)
    return text.replace("[[matches]]\n", '[[matches]]\npoll = "1s"\nchallenge = "20s"\n')


def settings_with_lines(sources: Path) -> str:
    """Return that example with its odds, which choose a spread and a total."""
    text = (sources / "config" / "examples" / FILE).read_text()
    text = re.sub(r"(?m)^(headers|picture|liquidity|fees|poll|taker_delay) = .*\n", "", text)
    waits = 'poll = "1s"\nchallenge = "20s"\nline_challenge = "20s"\n'
    return re.sub(r"&apiKey={\w+}", "", text).replace("[[matches]]\n", f"[[matches]]\n{waits}")


@dataclass
class Match:
    """The home team wins it. Its fields may change while it is served."""

    starts: int
    is_finished: bool = False

    @contextmanager
    def served(self, file: Path) -> Iterator[None]:
        """Serve it on this machine, and write that address into the markets file."""
        with web_server(self._answer) as scores, web_server(self._odds) as odds:
            text = file.read_text()
            for path, server in (("matches", scores), ("sports", odds)):
                text = re.sub(rf"https?://[\w.:-]+(?=/v4/{path})", server.url, text)
            file.write_text(text)
            yield

    def _answer(self, connection: socket) -> None:
        match = {
            "id": 1,
            "competition": {"code": "PL"},
            "utcDate": _written(self.starts),
            "status": "FINISHED" if self.is_finished else "TIMED",
            "homeTeam": {"id": 1, "name": _HOME},
            "awayTeam": {"id": 2, "name": _AWAY},
            "score": _HOME_WIN if self.is_finished else _NO_SCORE,
        }
        answers(content=json.dumps({"matches": [match]}).encode())(connection)

    def _odds(self, connection: socket) -> None:
        """Answer as The Odds API does."""
        outcomes = {
            "h2h": [
                {"name": name, "price": price}
                for name, price in ((_HOME, 1.3), (_AWAY, 9), ("Draw", 6))
            ],
            "spreads": [
                {"name": name, "price": 1.9, "point": point}
                for name, point in ((_HOME, -1.5), (_AWAY, 1.5))
            ],
            "totals": [{"name": name, "price": 1.9, "point": 2.5} for name in ("Over", "Under")],
        }
        markets = [
            {"key": key, "last_update": _written(time.time()), "outcomes": prices}
            for key, prices in outcomes.items()
        ]
        match = {
            "commence_time": _written(self.starts),
            "home_team": _HOME,
            "away_team": _AWAY,
            "bookmakers": [{"markets": markets}],
        }
        answers(content=json.dumps([match]).encode())(connection)


def _written(seconds: float) -> str:
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%dT%H:%M:%SZ}"
