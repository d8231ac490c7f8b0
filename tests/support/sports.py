"""A provider that plays matches through, in the formats of football-data.org and PandaScore.

Like them, it wants a token, limits requests, lists only a range of days, and has pages.
"""

import re
import time
from collections import deque
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from aiohttp import web

from quorumbook import config
from quorumbook.cluster.runtime.output.times import at_text

TOKEN = "a-token-for-tests"  # noqa: S105
VARIABLES = ("QUORUMBOOK_FEED_FOOTBALL", "QUORUMBOOK_FEED_PANDASCORE")
EXAMPLES = Path(config.__file__).parent / "examples"
_WORDS = {
    "upcoming": ("TIMED", "not_started"),
    "playing": ("IN_PLAY", "running"),
    "finished": ("FINISHED", "finished"),
    "postponed": ("POSTPONED", "postponed"),
    "cancelled": ("CANCELLED", "canceled"),
}


class State(NamedTuple):
    """What the provider says about a match. The status `deleted` hides it."""

    starts: float
    status: str = "upcoming"
    teams: tuple[str, ...] = ("Harbour City", "Mountain United")
    score: tuple[int, int] = (0, 0)
    extra_time: tuple[int, int] | None = None
    fields: dict[str, object] | None = None
    """They replace those of the answer."""


@dataclass
class Game:
    """A match, and what changes at which time."""

    id: int
    first: State
    changes: list[tuple[float, dict[str, object]]] = field(default_factory=list)

    def then(self, at: float, **changes: object) -> Game:
        """Return the match with one more change."""
        return replace(self, changes=[*self.changes, (at, changes)])

    def played(self, starts: float, ends: float, score: tuple[int, int]) -> Game:
        """Return the match with a kick-off and a final score."""
        return self.then(starts, status="playing").then(ends, status="finished", score=score)

    def at(self, now: float) -> State:
        """Return its state at a time."""
        state = self.first
        for at, changes in self.changes:
            state = state._replace(**changes) if at <= now else state  # type: ignore[arg-type]
        return state


class Provider:
    """Times are seconds from `begins`."""

    def __init__(self, begins: float, *games: Game, per_minute: int = 10) -> None:
        """Allow so many requests in a minute to each of the two APIs."""
        self.begins, self.games, self.per_minute = begins, list(games), per_minute
        self.refused = 0
        self.is_down = False
        self._asked: dict[bool, deque[float]] = {True: deque(), False: deque()}

    def answer(self, request: web.Request) -> web.Response:
        """Answer as the API that the path belongs to."""
        is_football, query = request.path == "/v4/matches", request.query
        if self.is_down:
            return web.Response(status=503)
        if (request.headers.get("X-Auth-Token") if is_football else query.get("token")) != TOKEN:
            return web.json_response({"message": "Your API token is invalid."}, status=403)
        if self._is_limited(self._asked[is_football]):
            return web.json_response({"message": "You reached your request limit."}, status=429)
        now = time.time() - self.begins
        states = {one.id: one.at(now) for one in self.games if (one.id < 5_000) == is_football}
        if ids := query.get("ids" if is_football else "filter[id]"):
            if not re.fullmatch(r"\d+(,\d+)*", ids):
                return web.json_response({"message": "IDs are numbers."}, status=400)
            wanted = set(map(int, ids.split(",")))
        else:
            days = [f"{query.get(one)}T00:00:00Z" for one in ("dateFrom", "dateTo")]
            span = days if is_football else query["range[scheduled_at]"].split(",")
            begins, ends = (datetime.fromisoformat(one).timestamp() - self.begins for one in span)
            if is_football and ends - begins > 10 * 86_400:
                return web.json_response({"message": "At most ten days."}, status=400)
            wanted = {name for name, one in states.items() if begins <= one.starts < ends}
        found = [one for one in states.items() if one[0] in wanted and one[1].status != "deleted"]
        if is_football:
            return web.json_response({"matches": [self._football(*one) for one in found]})
        size, page = int(query.get("page[size]", 50)), int(query.get("page[number]", 1))
        return web.json_response([self._esports(*one) for one in found[(page - 1) * size :][:size]])

    def _is_limited(self, asked: deque[float]) -> bool:
        while asked and asked[0] < time.time() - 60:
            asked.popleft()
        if len(asked) >= self.per_minute:
            self.refused += 1
            return True
        asked.append(time.time())
        return False

    def _time(self, seconds: float) -> str:
        return at_text(int(self.begins + seconds) * 10**9)

    def _football(self, name: int, state: State) -> dict[str, object]:
        def goals(score: tuple[int, int] | None) -> dict[str, int | None]:
            return dict(zip(("home", "away"), score or (None, None), strict=True))

        has_score = state.status in {"playing", "finished"}
        score = {"fullTime": goals((state.extra_time or state.score) if has_score else None)}
        if state.extra_time:
            score["regularTime"] = goals(state.score)
        home, away = [*map(_team, state.teams), *[{"id": None, "name": None}] * 2][:2]
        return {
            "id": name,
            "utcDate": self._time(state.starts),
            "competition": {"code": "PL"},
            "status": _WORDS.get(state.status, [state.status])[0],
            "homeTeam": home,
            "awayTeam": away,
            "score": score,
        } | (state.fields or {})

    def _esports(self, name: int, state: State) -> dict[str, object]:
        (home, away), is_over = state.score, state.status == "finished"
        return {
            "id": name,
            "scheduled_at": self._time(state.starts),
            "status": _WORDS.get(state.status, [state.status])[-1],
            "opponents": [{"type": "Team", "opponent": _team(one)} for one in state.teams],
            "draw": is_over and home == away,
            "winner_id": _team(state.teams[away > home])["id"]
            if is_over and home != away
            else None,
        }


def _team(name: str) -> dict[str, object]:
    """A team keeps its ID when it gets "FC" behind its name."""
    return {"id": int.from_bytes(name.removesuffix(" FC").encode()) % 999_983, "name": name}


def settings(example: str, url: str, **keys: object) -> str:
    """Return a shipped file with another host, and other values for some keys.

    Football has the IDs below 5,000, and esports the others. Football loses its odds, because
    `Provider` has none. The maker then has ladders, for which a liquidity of 50 is enough.
    """
    text = (EXAMPLES / f"{example}.toml").read_text()
    if example == "football":
        text, keys = text.partition("\n[matches.odds]")[0], {"liquidity": 50} | keys
    return with_keys(text, url, **keys)


def with_keys(text: str, url: str, /, **keys: object) -> str:
    """Return the whole text of a shipped file with such changes. It has only the `lines` given."""
    keys = {"lines": []} | keys
    text = re.sub(r'(?m)^((?:json|by_id) = ")https://[\w.-]+', rf"\g<1>{url}", text).replace(
        '"pictures/', f'"{EXAMPLES}/pictures/'
    )
    assert not re.search(r'"https://[\w.-]*api', text)
    for key, value in keys.items():
        text = re.sub(rf"^{key} = .*\n", "", text, count=1, flags=re.MULTILINE)
        text = text.replace("[[matches]]\n", f"[[matches]]\n{key} = {value!r}\n")
    return text
