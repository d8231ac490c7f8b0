"""The night of a final: thousands of logged-in pages on the exchange that a launch creates.

`LOADS=crowd,fills` chooses among fills, crowd, proxy, costs, leader, viewers, bets and large.
`ROUNDS=3`, `PAGES=2000` and `LASTING=300`, the seconds of the steady load, size it.
`AGAINST=COMMIT` interleaves the loads crowd, fills, leader and viewers with an exchange of that
build. It fails if a required goal is missed.
"""

import gc
import os
import re
import resource
import sys
from collections.abc import Callable, Coroutine
from contextlib import ExitStack
from functools import partial
from itertools import product
from typing import Any, Final

import uvloop

from quorumbook.cluster.services.web.exchange.venue.stream_nodes import BUSY_CONNECTIONS
from tests.benchmarks.builds import THIS, Build, chosen_builds
from tests.benchmarks.figures import Figures, Results, Runs, by_turns, report, setting
from tests.benchmarks.final import goals
from tests.benchmarks.final.connections import running_proxy
from tests.benchmarks.final.night import BETS, HOPELESS_SECONDS, night_on
from tests.benchmarks.final.stage import WEB_PROCESSES_MAX, Stage, staged
from tests.benchmarks.suspending import resumed, suspended
from tests.support.reference.priorities import set_priorities

PAGES: Final = setting("PAGES", 2_000)
MANY_PAGES: Final = PAGES * 5 // 2
_LASTING: Final = setting("LASTING", 300)
_SHORT_SECONDS: Final = min(20, _LASTING)
_BETS_OF_BOTS: Final = (200, 1_000, 3_000)
"""A second."""
_WEBS: Final = (1, 4, WEB_PROCESSES_MAX)
_PAGES_OF_EACH: Final = BUSY_CONNECTIONS
_PAGES_OF_ONE_CONNECTION: Final = 990
"""Version 0.9.0 follows further accounts at the first node, whether it leads or not."""
_PROGRAMS: Final = ("web", "leader", "followers", "recorder", "database")


async def crowd(stage: Stage) -> Results:
    """Measure a match from the kick-off through two goals to the payout."""
    async with night_on(stage) as night:
        await night.open_pages(PAGES)
        found = {goals.STEADY: await night.steady(_LASTING)}
        if found[goals.STEADY]["cancel p50, ms"] > 1e3 * HOPELESS_SECONDS:
            return found  # Its queues would take minutes to empty.
        return found | {
            goals.BURST: await night.burst(PAGES // 4),
            goals.OVERLOAD: await night.burst(PAGES),
            goals.PAYOUT: await night.payout(),
        }


async def proxy(stage: Stage) -> Results:
    """Measure the same pages through Caddy with TLS, which shares the cores too."""
    with running_proxy(stage.exchange.folder, stage.exchange.web_ports[0]) as running:
        async with night_on(stage, proxy=running) as night:
            await night.open_pages(PAGES)
            return {goals.PROXIED: await night.steady(_LASTING)}


async def fills(stage: Stage) -> Results:
    """Measure what the recorder and the database need for a fill."""
    async with night_on(stage) as night:
        return {goals.FILLS: await night.fills(_SHORT_SECONDS / 2)}


async def large(stage: Stage) -> Results:
    """Measure more pages. The same users open them, so each fill is shown two or three times."""
    async with night_on(stage) as night:
        await night.open_pages(MANY_PAGES)
        return {goals.LARGE: await night.steady(_SHORT_SECONDS)}


async def costs(stage: Stage) -> Results:
    """Measure what an open page and a bet add to each program, with one and two web processes."""
    found = Results()
    for webs, name in ((1, "one web process"), (2, "two web processes")):
        async with night_on(stage) as night:
            await night.open_pages(webs * _PAGES_OF_EACH, webs)
            empty = await night.steady(_SHORT_SECONDS, 0, 0)
            await night.open_pages(webs * _PAGES_OF_EACH + PAGES)
            watching = await night.steady(_SHORT_SECONDS, 0, 0)
            betting = await night.steady(_SHORT_SECONDS, 2 * BETS, 0)
        figures = found[name] = {}
        for program in _PROGRAMS:
            none, pages, both = (
                one[f"{program}, % of a core"] for one in (empty, watching, betting)
            )
            figures[f"{program}: few pages, % of a core"] = none
            figures[f"{program}: a page, µs a second"] = (pages - none) * 1e4 / PAGES
            figures[f"{program}: a bet, µs"] = (both - pages) * 1e4 / (2 * BETS)
    return found


async def leader(stage: Stage) -> Results:
    """Measure what a further web process costs the leader, with the same bets and requotes."""
    found = Results()
    async with night_on(stage) as night:
        for webs in _WEBS:
            await night.open_pages(webs * _PAGES_OF_EACH, webs)
            found[f"web processes: {webs}"] = await night.steady(_SHORT_SECONDS, BETS, 0)
    first, *_, last = found.values()
    return found | {"each further web process": _leaders_part(first, last, _WEBS[-1] - _WEBS[0])}


async def viewers(stage: Stage) -> Results:
    """Measure what 1,000 further pages cost the leader. That is little, so nobody trades."""
    async with night_on(stage) as night:
        await night.stop_makers()
        await night.open_pages(_PAGES_OF_EACH)
        few = await night.steady(_SHORT_SECONDS, 0, 0)
        await night.open_pages(_PAGES_OF_ONE_CONNECTION)
        many = await night.steady(_SHORT_SECONDS, 0, 0)
    thousands = (_PAGES_OF_ONE_CONNECTION - _PAGES_OF_EACH) / 1_000
    return {"1,000 further pages": _leaders_part(few, many, thousands)}


def _leaders_part(before: Figures, after: Figures, units: float) -> Figures:
    names = [one for one in after if re.search("leader's|its clients|followers", one)]
    return {name: (after[name] - before[name]) / units for name in names}


async def bets(stage: Stage) -> Results:
    """Measure the leader at several rates: under load, bets share log entries and cost less."""
    async with night_on(stage) as night:
        found = {"no bets": await night.steady(_SHORT_SECONDS, 0, 0)}
        for rate, previews in product(_BETS_OF_BOTS, (False, True)):
            name = f"{rate} bets a second" + ", with previews" * previews
            found[name] = await night.bets_of_bots(_SHORT_SECONDS, rate, previews=previews)
    return found


Load = Callable[[Stage], Coroutine[Any, Any, Results]]
LOADS: Final[dict[str, Load]] = {
    one.__name__: one for one in (fills, crowd, proxy, costs, leader, viewers, bets, large)
}


def measure(stage: Stage, load: Load, build: Build) -> Results:
    """Run one load on a build's exchange, with a new web process and recorder."""
    print(f"{load.__name__}: {build.name}", file=sys.stderr)
    with resumed(stage.exchange):
        users = {fills: 0, bets: 0, leader: _WEBS[-1] * _PAGES_OF_EACH, viewers: 1_000}
        stage.add_users(users.get(load, PAGES))
        stage.exchange.restart(["web", "recorder"])
        set_priorities(stage.exchange)
        gc.collect()
        gc.disable()  # The generator's own pauses would count as latency.
        try:
            return uvloop.run(load(stage))
        finally:
            gc.enable()


def main() -> int:
    """Print the medians, and return the exit code."""
    names = (os.environ.get("LOADS") or ",".join(LOADS)).split(",")
    if unknown := [one for one in names if one not in LOADS]:
        sys.exit(f"no load is called {unknown[0]!r}; there are {', '.join(LOADS)}")
    _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    builds = chosen_builds()
    runs: Runs = {one.name: [] for one in builds}
    with ExitStack() as stack:
        stages = {}
        for build in builds:
            stages[build] = stack.enter_context(staged(build))
            stack.enter_context(suspended(stages[build].exchange))
        for load in map(LOADS.__getitem__, names):
            rounds = 1 if load in {proxy, costs, bets} else setting("ROUNDS", 3)
            compared = builds if load in {fills, crowd, leader, viewers} else [THIS]
            sides = {one.name: partial(measure, stages[one], load, one) for one in compared}
            for name, some in by_turns(sides, rounds).items():
                runs[name] += some
    return int(not goals.judge(report(runs)[THIS.name]))
