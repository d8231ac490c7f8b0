"""One football match, as football-data.org reports it."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from socket import socket
from typing import Final

from tests.support.web_server import answers, web_server

FILE: Final = "football.toml"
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


@dataclass
class Match:
    """The home team wins it. Its fields may change while it is served."""

    starts: int
    is_finished: bool = False

    @contextmanager
    def served(self, file: Path) -> Iterator[None]:
        """Serve it on this machine, and write that address into the markets file."""
        with web_server(self._answer) as server:
            file.write_text(re.sub(r"https?://[\w.:-]+(?=/v4/)", server.url, file.read_text()))
            yield

    def _answer(self, connection: socket) -> None:
        match = {
            "id": 1,
            "utcDate": f"{datetime.fromtimestamp(self.starts, UTC):%Y-%m-%dT%H:%M:%SZ}",
            "status": "FINISHED" if self.is_finished else "TIMED",
            "homeTeam": {"id": 1, "name": "Harbour City"},
            "awayTeam": {"id": 2, "name": "Mountain United"},
            "score": _HOME_WIN if self.is_finished else _NO_SCORE,
        }
        answers(content=json.dumps({"matches": [match]}).encode())(connection)
