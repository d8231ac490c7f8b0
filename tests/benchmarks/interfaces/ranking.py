"""How far each feature is from what its work needs. `FEATURES=PATTERN` chooses some by name.

Each feature is called with a small input and with one 100 times as large: first through proxies
that add a round trip of 50 ms, and then nearby. The time beyond its needs has two parts. One is
50 ms for each further round trip in a row. The other is processor time that grows faster than the
answer. That time is of this program, the nodes, the web process and the recorder, but not of
Chromium. Commands run in this process, so their start is a feature of its own.

`SIZE=2` makes the large input smaller. Signed commands, the vault, the desk's API and parlays run
on a second exchange, after the first has ended.
"""

import asyncio
import json
import os
import re
import shutil
import sys
import time
from contextlib import AsyncExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from playwright.async_api import async_playwright

from quorumbook.client import Client
from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks.figures import setting
from tests.benchmarks.interfaces.distance import HOST, ROUND_TRIP_SECONDS, Distance
from tests.benchmarks.interfaces.features import FEATURES, Feature
from tests.benchmarks.interfaces.real_features import REAL_FEATURES
from tests.benchmarks.interfaces.real_stage import real_stage
from tests.benchmarks.interfaces.stage import Stage, User, trial_stage, user_at
from tests.benchmarks.process_usage import seconds_of
from tests.support.web.chromium import FLAGS

SIZES: Final = (1, setting("SIZE", 100))


class Cost(NamedTuple):
    """Of one feature at one size."""

    round_trips: int
    far_ms: float
    near_ms: float
    processor_ms: float
    answer_bytes: int


def beyond_ms(feature: Feature, small: Cost, large: Cost) -> float:
    """Return the time of the large input that its work does not need."""
    if not feature.needs:
        return min(small.processor_ms, large.processor_ms)
    waiting = max(0, large.round_trips - feature.needs) * ROUND_TRIP_SECONDS * 1_000
    growth = max(1, large.answer_bytes / small.answer_bytes)
    return waiting + max(0, large.processor_ms - small.processor_ms * growth)


class _Bench(NamedTuple):
    distances: dict[str, Distance]
    operator: Client
    near: User
    far: User
    servers: list[int]

    async def cost_of(self, feature: Feature) -> Cost:
        """Call it far away first, which also loads its modules."""
        await self._prepare(feature, self.far)
        distance = self.distances.get(feature.name.split()[0], self.distances["REST"])
        before, began = distance.round_trips, time.monotonic()
        with distance.to_nodes():
            await feature.call(self.far)
        round_trips, far_ms = distance.round_trips - before, _ms_since(began)
        await self._prepare(feature, self.near)
        servers = self.servers if feature.needs else []
        used, began = _processor_seconds(servers), time.monotonic()
        answer = await feature.call(self.near)
        near_ms, processor_ms = _ms_since(began), (_processor_seconds(servers) - used) * 1_000
        return Cost(round_trips, far_ms, near_ms, processor_ms, len(repr(answer)))

    async def _prepare(self, feature: Feature, user: User) -> None:
        if feature.prepare:
            await feature.prepare(user.stage, self.operator)
        # A client closes its connection after a few idle seconds.
        if feature.name.startswith("MCP"):
            await user.agent("get_profit")
        elif feature.name.startswith("REST POST"):
            await user.as_page.get("/v1/time")
        elif feature.name.startswith(("REST", "web client")):
            await user.get("/v1/time")


def _processor_seconds(servers: list[int]) -> float:
    ended = os.times()
    own = time.process_time() + ended.children_user + ended.children_system
    return own + sum(map(seconds_of, servers))


def _ms_since(began: float) -> float:
    return (time.monotonic() - began) * 1_000


async def _measure(
    stage: Stage, ports: list[int], servers: list[int], features: list[Feature]
) -> dict[Feature, list[Cost]]:
    costs: dict[Feature, list[Cost]] = {one: [] for one in features}
    # Each has its own count, because idle clients talk to the nodes too.
    web, sessions, commands = Distance(), Distance(), Distance()
    distances = {"REST": web, "SDK": sessions, "desk's": sessions, "command": commands}
    async with (
        web.before(ports),
        sessions.before(ports),
        commands.before(ports),
        async_playwright() as playwright,
        await playwright.chromium.launch(
            executable_path=shutil.which("chromium"),
            # The site accepts a page only from its own port, so a name leads to the proxy.
            args=[*FLAGS, f"--host-resolver-rules=MAP localhost {HOST}:{web.ports[ports[0]]}"],
        ) as chromium,
        Client.local(stage.data) as operator,
        AsyncExitStack() as users,
    ):
        near = await users.enter_async_context(user_at(stage, stage.url, stage.url, chromium))
        with sessions.to_nodes():
            url = f"http://{HOST}:{web.ports[ports[0]]}"
            site = f"http://localhost:{ports[0]}"
            far = await users.enter_async_context(user_at(stage, url, site, chromium))
        stage.near = near
        bench = _Bench(distances, operator, near, far, servers)
        for size in SIZES:
            await stage.grow(size)
            # The reads come first, because the writes make the exchange larger.
            for feature in sorted(features, key=lambda one: one.prepare is not None):
                costs[feature].append(cost := await bench.cost_of(feature))
                print(f"size {size}, {feature.name}: {[*map(round, cost)]}", file=sys.stderr)
    return costs


def _costs_on(stage: Stage, features: list[Feature]) -> dict[Feature, list[Cost]]:
    locks = [*stage.data.glob("node-*/node.lock")]
    locks += [stage.data / one / "process.lock" for one in ("web-1", RECORDER.folder)]
    servers = [int(one.read_text().split()[0]) for one in locks]
    nodes = open_deployment(stage.data).members
    ports = [int(stage.url.rpartition(":")[2]), *(one.client_port for one in nodes)]
    return asyncio.run(_measure(stage, ports, servers, features))


def main() -> None:
    """Print the features with the worst first, and then the same as JSON."""
    costs: dict[Feature, list[Cost]] = {}
    for staged, its_features in ((trial_stage, FEATURES), (real_stage, REAL_FEATURES)):
        pattern = os.environ.get("FEATURES", "")
        if features := [one for one in its_features if re.search(pattern, one.name)]:
            with TemporaryDirectory() as folder, staged(Path(folder)) as stage:
                costs |= _costs_on(stage, features)
    ranked = sorted(costs, key=lambda one: -beyond_ms(one, *costs[one]))
    figures = ("round_trips", "far_ms", "near_ms", "processor_ms")
    rows = [
        (
            one.name,
            f"{beyond_ms(one, *costs[one]):,.0f}",
            one.needs,
            *(" / ".join(f"{getattr(cost, name):,.0f}" for cost in costs[one]) for name in figures),
        )
        for one in ranked
    ]
    columns = ("feature", "beyond, ms", "needs", "round trips", "far, ms", "near, ms", "CPU, ms")
    print_table("small / large", columns, rows)
    print(json.dumps({one.name: [cost._asdict() for cost in costs[one]] for one in ranked}))
