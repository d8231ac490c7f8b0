"""Runs many walks side by side on a real exchange, while its processes are killed and frozen.

For a long run: python -m tests.cluster.services.web.ordered.walks WALKS [FIRST_SEED [typescript]]
"""

import asyncio
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack, aclosing, contextmanager, suppress
from itertools import cycle
from pathlib import Path
from random import Random

from quorumbook import ApiError, Client, SyncClient, WebClient
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.local.processes import await_leader
from tests.cluster.services.web.conftest import SharedVenue
from tests.cluster.services.web.ordered import python_driver, typescript_driver
from tests.cluster.services.web.ordered.network import Network
from tests.cluster.services.web.ordered.promises import check_walk
from tests.cluster.services.web.ordered.steps import GROUP, random_steps
from tests.support.exchanges import running_exchange
from tests.support.web.web_process import OtherWeb, new_program

LANES = 14
_QUIET_SECONDS = 3.0
"""After this, an attempt that nobody waits for has run or never will."""
_MARK = "0.01"
"""The price of the orders that belong to no call."""


class Stage:
    """An exchange that allows 20 orders a second, with two web processes that can fail."""

    def __init__(self, terminal, folder, ending):
        self.venue = venue = SharedVenue(terminal, Kind.REAL)
        terminal("config", "limit", "rate_refill", "200")
        terminal("config", "limit", "rate_burst", "200")
        self.titles = {venue.open_market(title): title for title in ("Hail today", "Fog today")}
        self.lanes = [self._new_lane(number) for number in range(LANES)]
        self.webs = [OtherWeb(terminal.data, folder / name) for name in ("second", "third")]
        self._running = [ending.enter_context(ExitStack()) for _ in self.webs]
        for web, running in zip(self.webs, self._running, strict=True):
            running.enter_context(web.running())
        self.faults = Counter()

    def _new_lane(self, number):
        """Return the keys of a bot and of its counterparty, and their market with a taker delay."""
        venue = self.venue
        with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
            market = operator.admin.create_market(venue.event, f"Goal {number}").result
            operator.admin.set_taker_delay(market, 300_000_000)
            operator.admin.open_market(market)
        return *(":".join(new_program(venue.trader()).key) for _ in range(2)), market

    def inject(self, fault, random):
        """Make a process fail, and return when it works again."""
        number, terminal = random.randrange(len(self.webs)), self.venue.terminal
        if fault == "killed web process":
            self._running[number].close()
            self._running[number].enter_context(self.webs[number].running())
        elif fault == "frozen web process":
            self.webs[number].process.send_signal(signal.SIGSTOP)
            time.sleep(random.choice((1, 3, 8)))
            self.webs[number].process.send_signal(signal.SIGCONT)
        else:
            node = str(await_leader(terminal.deployment).node)
            terminal("node", "kill", node)
            words = ["node", "start", node, "--data", str(terminal.data)]
            # In a process of its own, because a thread cannot set signal handlers.
            subprocess.run(
                [sys.executable, "-m", "quorumbook.cluster", *words],
                check=True,
                stdout=subprocess.DEVNULL,
            )
        self.faults[fault] += 1


@contextmanager
def new_stage(folder):
    with (
        running_exchange(folder / "cluster", Kind.REAL, web=True) as terminal,
        ExitStack() as ending,
    ):
        yield Stage(terminal, folder, ending)


def new_driver(language, folder):
    """Return the function that makes a walk's calls with the client of a language."""
    assert language in {"python", "typescript"}
    return python_driver.drive if language == "python" else typescript_driver.new_driver(folder)


async def run_walks(stage, seeds, drive, *, is_calm=False):
    """Check the promises for each seed, and return how often each result and fault has occurred."""
    seen, seeds = Counter(), iter(seeds)

    async def walk_in(lane):
        for seed in seeds:
            seen.update(await walk(stage, lane, seed, drive, is_calm=is_calm))

    async def disturb():
        random = Random(0)
        for fault in cycle(("killed web process", "new leader", "frozen web process")):
            if is_over.is_set():
                return
            await asyncio.sleep(random.uniform(1, 6))
            await asyncio.to_thread(stage.inject, fault, random)

    is_over = asyncio.Event()
    async with asyncio.TaskGroup() as tasks:
        if not is_calm:
            tasks.create_task(disturb())
        await asyncio.wait([tasks.create_task(walk_in(lane)) for lane in stage.lanes])
        is_over.set()
    return seen + stage.faults


async def walk(stage, lane, seed, drive, *, is_calm):
    """Check the promises for one seed, and count its results and faults."""
    (key, other_key, delayed_market), random, url = lane, Random(seed), stage.venue.url
    steps = random_steps(random, stage.titles, delayed_market)
    fault_rate = 0 if is_calm else random.choice((0, 0.1, 0.3))
    patience = 90 if is_calm else random.choice((0, 4, 30, 30))
    has_rival = not is_calm and random.random() < 0.25
    network = Network(random, [web.port for web in stage.webs], fault_rate)
    async with (
        WebClient(url, key, retry_seconds=90) as owner,
        WebClient(url, other_key, retry_seconds=90) as other,
        aclosing(owner.watch_account()) as stream,
    ):
        await _prepare(owner, other, delayed_market)
        await anext(stream)
        async with network.running() as address, asyncio.timeout(300):
            rival = asyncio.create_task(_use_up_rate(owner, stage)) if has_rival else None
            results = await drive(address, key, patience, steps)
            if rival is not None:
                rival.cancel()
        statuses = {one["status"] for one in results}
        if network.faults or statuses & {"unknown", "abandoned"}:
            await asyncio.sleep(_QUIET_SECONDS)
        events = await _events_until_now(owner, stream, stage)
    try:
        check_walk(steps, results, events, is_calm=is_calm)
    except AssertionError as error:
        error.add_note(f"seed {seed}, with {network.faults} and a patience of {patience} s")
        error.add_note(
            "\n".join(f"{at} {one}" for at, one in enumerate(zip(steps, results, strict=True)))
        )
        raise
    return Counter([*(one.get("code", one["status"]) for one in results), "walks"]) + network.faults


async def _prepare(owner, other, delayed_market):
    """End the orders of the last walk, and offer one share in the market with the delay."""
    while (await owner.cancel_all()).waiting:
        await asyncio.sleep(0.3)
    await other.cancel_all()
    await other.request("POST", "/v1/orders", _order(delayed_market, "no", "0.5", "gtc"))
    await owner.request("PUT", f"/v1/order-groups/{GROUP}", {"shares": "1000"})
    await owner.request("POST", f"/v1/order-groups/{GROUP}/reset")


async def _use_up_rate(owner, stage):
    """Take the owner's tokens through a web process that the walk does not use."""
    while True:
        with suppress(ApiError):
            await owner.request("POST", "/v1/orders", _order(min(stage.titles)))
        await asyncio.sleep(0.04)


async def _events_until_now(owner, stream, stage):
    while any(one.waits_until for one in await owner.orders()):
        await asyncio.sleep(0.1)
    mark = await owner.request("POST", "/v1/orders", _order(min(stage.titles)))
    events = []
    async for update in stream:
        events += update.events
        if any(one.order_id == mark["order_id"] for one in update.events):
            return events
    raise AssertionError


def _order(market, outcome="yes", price=_MARK, force="ioc"):
    terms = {"side": "buy", "outcome": outcome, "price": price, "shares": "2"}
    return {"market": market, **terms, "time_in_force": force}


def main(count, first="0", language="python"):
    seeds = range(int(first), int(first) + int(count))
    with tempfile.TemporaryDirectory() as folder, new_stage(Path(folder)) as stage:
        seen = asyncio.run(run_walks(stage, seeds, new_driver(language, Path(folder))))
    print(*(f"{number:>8,} {name}" for name, number in seen.most_common()), sep="\n")  # noqa: T201


if __name__ == "__main__":
    main(*sys.argv[1:])
