"""Replays recorded answers of football-data.org through scheduler, resolvers and engine.

Each line of the recording, which may be compressed with gzip, is a JSON object with `seen` in Unix
seconds and one `match`. The programs run with the shipped settings, in skipped time. All matches
are moved to one kick-off, and each keeps the distances between its answers.
"""

import asyncio
import gzip
from bisect import bisect_right
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from pathlib import Path
from typing import Any, Final

import pytest
from aiohttp import web

from quorumbook.client import Client
from quorumbook.cluster.services.markets import scheduler
from quorumbook.cluster.services.markets.resolvers import resolver
from quorumbook.cluster.services.markets.sports import match_scheduler
from quorumbook.config.json_text import decode_json
from quorumbook.node.domain.terms import Intent, MarketState
from tests.cluster.services.markets.resolvers.fast_time import run_fast
from tests.cluster.services.markets.resolvers.world import World, at, now, running_world
from tests.support.markets import USDC
from tests.support.sports import TOKEN, VARIABLES, settings

HOUR: Final = 3_600
_PAID_WITHIN: Final = 2 * HOUR
"""Two default challenge windows."""
_OUTCOMES: Final = ("home", "draw", "away")
_IN_PLAY: Final = {"IN_PLAY", "LIVE", "PAUSED"}
_START_SEEN_SECONDS: Final = 100
"""By then, the scheduler has polled, and has cancelled the orders from before the start."""
_IDLE_SECONDS: Final = (
    (resolver, "LOOK_SECONDS", 20),
    (resolver, "_PAUSE_MAX_SECONDS", 60),
    (scheduler, "ROUND_SECONDS", 10),
    (match_scheduler, "_RECHECK_SECONDS", 600),
)
"""The programs look at an idle cluster less often than usual, which only makes payouts later."""


@dataclass
class Recorded:
    """The answers about one match, and what became of it. Times count from the replay's start."""

    times: list[float]
    answers: list[dict[str, Any]]
    has_order: bool = False
    lost_order: bool = False
    paid: str = ""
    paid_at: float = float("inf")

    def first(self, statuses: set[str]) -> float:
        """Return when the match first had one of some statuses."""
        pairs = zip(self.times, self.answers, strict=True)
        return next((time for time, one in pairs if one["status"] in statuses), float("inf"))

    @cached_property
    def end(self) -> float:
        """When it was first shown as finished after the last period of play had begun."""
        pairs = list(zip(self.times, self.answers, strict=True))
        # Backwards, so that each period keeps its first answer. Later ones may be old copies.
        periods = {
            one["score"]["duration"]: time for time, one in pairs[::-1] if one["status"] in _IN_PLAY
        }
        ends = [time for time, one in pairs if one["status"] == "FINISHED"]
        return next((one for one in ends if one > max(periods.values(), default=0)), ends[-1])

    @property
    def last_score(self) -> dict[str, Any]:
        """The provider's last word, which counts as the truth."""
        finished = (one["score"] for one in self.answers[::-1] if one["status"] == "FINISHED")
        return next((one for one in finished if one["fullTime"]["home"] is not None), {})

    @property
    def result(self) -> str:
        """Who has won after 90 minutes, in a competition without second legs."""
        score = self.last_score
        is_regular = score["duration"] == "REGULAR"
        return str(score["winner"]).removesuffix("_TEAM").lower() if is_regular else "draw"

    @property
    def goals(self) -> list[int]:
        """The score after 90 minutes."""
        score = self.last_score
        goals = score["fullTime"] if score["duration"] == "REGULAR" else score["regularTime"]
        return [goals["home"], goals["away"]]

    @property
    def wait(self) -> float:
        """The seconds from its end to its payout."""
        return self.paid_at - self.end


def read_recording(path: Path, before: int) -> dict[int, Recorded]:
    """Return the matches that begin and end in a recording. All start after `before` seconds."""
    content, lines = path.read_bytes(), defaultdict(list)
    text = gzip.decompress(content) if path.suffix == ".gz" else content
    for line in sorted(map(decode_json, text.splitlines()), key=lambda one: one["seen"]):
        lines[line["match"]["id"]].append(line)
    found = {}
    for name, own in lines.items():
        starts = [int(datetime.fromisoformat(one["match"]["utcDate"]).timestamp()) for one in own]
        shift = before - starts[-1]
        pairs = zip(own, starts, strict=True)
        answers = [one["match"] | {"utcDate": at(start + shift)} for one, start in pairs]
        match = Recorded([one["seen"] + shift for one in own], answers)
        if match.first({"TIMED"}) < before and match.last_score:
            found[name] = match
    return found


async def _look(world: World, trader: Client, matches: dict[int, Recorded]) -> None:
    """Place an order in each match that is in play, and note lost orders and payouts."""
    markets = defaultdict(list)
    for market in await world.queries.markets():
        markets[market.event].append(market)
    for event in await world.queries.events():
        match, own = matches[int(event.name.partition("#")[2])], markets[event.number]
        if match.first(_IN_PLAY) + _START_SEEN_SECONDS <= now() < match.end:
            if match.has_order or own[0].state != MarketState.OPEN:
                match.lost_order |= not own[0].orders
            else:
                await trader.orders.place(own[0].number, Intent.BUY_YES, 4_000, 1_000)
                match.has_order = True
        if not match.paid and {one.state for one in own} == {MarketState.RESOLVED}:
            winners = (name for name, one in zip(_OUTCOMES, own, strict=True) if one.price)
            match.paid, match.paid_at = "/".join(winners), now()


async def _play(matches: dict[int, Recorded]) -> None:
    def answer(request: web.Request) -> object:
        ids = map(int, request.query["ids"].split(",")) if "ids" in request.query else matches
        places = ((matches[one], bisect_right(matches[one].times, now())) for one in ids)
        return {"matches": [one.answers[place - 1] for one, place in places if place]}

    async def tick() -> None:
        while True:
            await world.until(iter((False, True)).__next__)
            await asyncio.sleep(2)

    async def is_paid() -> bool:
        if not all(match.paid for match in matches.values()):
            return False
        return all(market.state == MarketState.RESOLVED for market in await world.queries.markets())

    ends = [one.end for one in matches.values()]
    async with running_world(seconds=None) as world, asyncio.TaskGroup() as tasks:
        world.answer = answer
        file = world.file(settings("football", "URL", most=len(matches)))
        trader, ticking = await world.exchange.trader(10**6 * USDC), tasks.create_task(tick())
        world.scheduler(file)
        resolvers: list[resolver.Resolver] = []
        while now() < max(ends) + 12 * HOUR and not await is_paid():
            if not resolvers and now() > min(ends) - 600:
                resolvers = await world.resolvers(file, 3)
            await asyncio.sleep(60)
            await _look(world, trader, matches)
        ticking.cancel()


def replay(matches: dict[int, Recorded]) -> list[str]:
    """Run the matches to their payout, and return what went wrong."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(VARIABLES[0], TOKEN)
        for module, name, seconds in _IDLE_SECONDS:
            patch.setattr(module, name, seconds)
        run_fast(_play(matches))
    faults = []
    for number, one in matches.items():
        if one.paid != one.result:
            faults.append(f"match {number} paid {one.paid or 'nothing'}, not {one.result}")
        elif one.wait > _PAID_WITHIN:
            faults.append(f"match {number} was paid {one.wait / 60:.0f} minutes after its end")
        if one.lost_order:
            faults.append(f"match {number} lost an order in play")
    return faults
