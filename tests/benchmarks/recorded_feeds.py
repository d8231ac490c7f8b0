"""Pays the matches of recorded answers: `python -m tests.benchmarks.recorded_feeds NAME FILE...`.

NAME is a shipped example, and each FILE one answer of its provider, the oldest first. Scheduler,
resolvers and engine run in skipped time. All matches are moved to one start, and first shown as
upcoming. The earlier answers follow before the start, and the last one after it.
Of football's recording, which `recorded_matches` replays in full, this takes each last result.

With --mixed, three of five matches are changed: one is postponed for good, one is made up under a
new ID, and one ends in a walkover. Those must pay by their rules, or wait for an operator.
"""

import argparse
import gzip
import logging
import sys
from collections import Counter, defaultdict
from collections.abc import Callable
from itertools import cycle
from pathlib import Path
from typing import Any, Final, NamedTuple

import orjson
import pytest
import structlog
from aiohttp import web

from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.fast_time import run_fast
from tests.cluster.services.markets.resolvers.world import at, now, running_world
from tests.support.sports import TOKEN, VARIABLES, settings

Entry = dict[str, Any]
_LISTED, _STARTS, _ENDS = 25, 70, 330


class Feed(NamedTuple):
    """A provider's format, described without the product's settings."""

    unpack: Callable[[Any], list[Entry]]
    pack: Callable[[list[Entry]], object]
    id: Callable[[Entry], object]
    start: str
    upcoming: Entry
    payout: Callable[[Entry], list[int] | None]
    """What the markets must pay by a match's last entry; None if they must wait."""
    postponed: Entry
    walkover: Entry
    renamed: Callable[[Entry, int], Entry]


def _espn(one: Entry) -> list[int]:
    if not one["status"]["type"]["completed"]:
        return [3_333, 3_334, 3_333]
    won = {team["homeAway"]: team["winner"] for team in one["competitions"][0]["competitors"]}
    return [10_000 * each for each in (won["home"], not any(won.values()), won["away"])]


def _football(one: Entry) -> list[int]:
    if one["status"] != "FINISHED":  # By the example's rules, an awarded match is cancelled.
        return [3_333, 3_334, 3_333]
    winner = one["score"]["winner"] if one["score"]["duration"] == "REGULAR" else "DRAW"
    return [10_000 * (winner == each) for each in ("HOME_TEAM", "DRAW", "AWAY_TEAM")]


def _last_results(lines: list[Entry]) -> list[Entry]:
    matches = (one["match"] for one in sorted(lines, key=lambda one: one["seen"]))
    ended = (one for one in matches if one["status"] == "FINISHED" and one["score"]["winner"])
    return list({one["id"]: one for one in ended}.values())


def _two_sides(home: object, away: object) -> list[int]:
    return [10_000 if home else 0 if away else 5_000]


def _riot(one: Entry) -> list[int] | None:
    won = [(team["result"] or {}).get("outcome") == "win" for team in one["match"]["teams"]]
    return _two_sides(*won) if any(won) or one["state"] == "unstarted" else None


_NO_SCORE: Final = {"score": {"fullTime": {"home": None, "away": None}}}
FEEDS: Final = {
    "football": Feed(
        _last_results,
        lambda entries: {"matches": entries},
        lambda one: one["id"],
        "utcDate",
        {"status": "TIMED"} | _NO_SCORE,
        _football,
        {"status": "POSTPONED"} | _NO_SCORE,
        {"status": "AWARDED"},
        lambda one, name: one | {"id": name},
    ),
    "espn": Feed(
        lambda answer: answer["events"],
        lambda entries: {"events": entries},
        lambda one: one["id"],
        "date",
        {"status": {"type": {"name": "STATUS_SCHEDULED"}}},
        _espn,
        {"status": {"type": {"name": "STATUS_POSTPONED", "completed": False}}},
        {"status": {"type": {"name": "STATUS_FORFEIT", "completed": True}}},
        lambda one, name: one | {"id": str(name)},
    ),
    "mlb": Feed(
        lambda answer: [one for day in answer["dates"] for one in day["games"]],
        lambda entries: {"dates": [{"games": [one]} for one in entries]},
        lambda one: one["gamePk"],
        "gameDate",
        {"status": {"codedGameState": "S"}},
        lambda one: _two_sides(*(one["teams"][side].get("isWinner") for side in ("home", "away"))),
        {"status": {"codedGameState": "D"}},
        {"status": {"codedGameState": "R"}},
        lambda one, name: one | {"gamePk": name, "rescheduledFrom": at(_STARTS)},
    ),
    "riot": Feed(
        lambda answer: answer["data"]["schedule"]["events"],
        lambda entries: {"data": {"schedule": {"events": entries}}},
        lambda one: one["match"]["id"],
        "startTime",
        {"state": "unstarted"},
        _riot,
        {"state": "unstarted"},
        {},  # Riot shows a walkover as any other win.
        lambda one, name: one | {"match": one["match"] | {"id": str(name)}},
    ),
    "esports": Feed(
        list,
        list,
        lambda one: one["id"],
        "scheduled_at",
        {"status": "not_started"},
        lambda one: _two_sides(
            *(o["opponent"]["id"] == one["winner_id"] for o in one["opponents"])
        ),
        {"status": "postponed"},
        {"forfeit": True, "results": []},
        lambda one, name: one | {"id": name},
    ),
}


def _mixed(
    feed: Feed, last: dict[str, list[Entry]]
) -> tuple[dict[str, list[Entry]], dict[str, str]]:
    """Return the last answer with changed matches, and what was done to each."""
    shown = dict(last)
    changes = dict(zip(last, cycle(("postponed", "made up", "walkover", "", "")), strict=False))
    for name, (key, change) in enumerate(changes.items(), 990_000_000):
        if change:
            shown[key] = [
                last[key][-1] | (feed.walkover if change == "walkover" else feed.postponed)
            ]
        if change == "made up":
            shown[str(name)] = [feed.renamed(last[key][-1], name)]
    return shown, changes


def _verdict(change: str, paid: list[int] | None, right: list[int] | None) -> str:
    """Return what became of a changed match; "" if that is wrong."""
    if paid is None:
        return f"{change}: waits for an operator"
    is_right = (
        max(paid) - min(paid) <= 1 and max(paid) in {5_000, 3_334}
        if change == "postponed"
        else paid == right
    )
    return f"{change}: paid rightly" if is_right else ""


async def _play(
    name: str, answers: list[dict[str, list[Entry]]], *, is_mixed: bool
) -> Counter[str]:
    feed = FEEDS[name]
    last = {key: own for one in answers for key, own in one.items()}
    coming = {key: [own[-1] | feed.upcoming] for key, own in last.items()}
    early = coming | {key: own for one in answers[:-1] for key, own in one.items()}
    final, changes = _mixed(feed, last) if is_mixed else (last, {})
    early |= {key: coming[key] for key, change in changes.items() if change}

    def answer(request: web.Request) -> object:
        shown = coming if now() < _LISTED else early if now() < _STARTS + 10 else final
        ids = next(filter(None, map(request.query.get, ("gamePks", "filter[id]", "ids"))), "")
        day = at(_STARTS)[:10].replace("-", "")
        is_empty = request.query.get("dates", day) != day
        keys = [] if is_empty else ids.split(",") if ids else list(shown)
        starts = {key: at(_STARTS if key in last else _STARTS + 5) for key in keys}
        return feed.pack([one | {feed.start: starts[key]} for key in keys for one in shown[key]])

    async with running_world() as world:
        world.answer = answer
        text = settings(name, "URL", poll="10s", challenge="100s", wait="60s", most=len(last))
        world.scheduler(file := world.file(text))
        await world.until(_STARTS)
        await world.resolvers(file)
        await world.until(_ENDS)
        verdicts = Counter[str]()
        for key, own in last.items():
            event = await world.queries.event_by_key(f"{file.matches[0].name} #{key}")
            markets = await world.queries.markets(event.number) if event else []
            paid = [one.price for one in markets if one.state == MarketState.RESOLVED] or None
            if not event and b'"TBD"' in orjson.dumps(own):
                verdicts["not listed: its teams are not known"] += 1
            elif event and (change := changes.get(key)):
                wrong = f"WRONG: match {key} ({change}) paid {paid}"
                right = feed.payout((final[key] if change == "walkover" else own)[-1])
                verdicts[_verdict(change, paid, right) or wrong] += 1
            elif event and paid == feed.payout(own[-1]):
                verdicts[f"paid rightly: {paid}" if paid else "waits: it has no result yet"] += 1
            else:
                verdicts[f"WRONG: match {key} paid {paid}"] += 1
        return verdicts


def _document(file: Path) -> object:
    if file.name.endswith(".jsonl.gz"):
        return [orjson.loads(one) for one in gzip.decompress(file.read_bytes()).splitlines()]
    return orjson.loads(file.read_bytes())


def main() -> None:
    """Fail if a match pays wrongly, or has a result and is not paid."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("name", choices=FEEDS)
    parser.add_argument("files", type=Path, nargs="+")
    parser.add_argument("--mixed", action="store_true", help="add postponements and walkovers")
    options = parser.parse_args()
    feed, answers = FEEDS[options.name], list[dict[str, list[Entry]]]()
    for file in options.files:
        answers.append(defaultdict(list))
        for one in feed.unpack(_document(file)):
            answers[-1][str(feed.id(one))].append(one)
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.CRITICAL))
    with pytest.MonkeyPatch.context() as patch:
        for variable in (*VARIABLES, "QUORUMBOOK_FEED_RIOT"):
            patch.setenv(variable, TOKEN)
        verdicts = run_fast(_play(options.name, answers, is_mixed=options.mixed))
    print_table(
        options.name, ("what", "matches"), [(a, str(b)) for a, b in sorted(verdicts.items())]
    )
    sys.exit(any(one.startswith("WRONG") for one in verdicts))


if __name__ == "__main__":
    main()
