"""One run: a new match, its makers and its crowd, and the loads that are measured."""

import asyncio
import sys
import time
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from contextlib import asynccontextmanager, closing
from functools import partial
from typing import Any, Final

from quorumbook import Intent, MarketState, NewOrder
from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.web.exchange.venue.stream_nodes import TRY_SECONDS
from quorumbook.config import Endpoint
from tests.benchmarks.final import bots
from tests.benchmarks.final.connections import Proxy
from tests.benchmarks.final.pages import Crowd, Page
from tests.benchmarks.final.stage import BETTORS, MAKERS, TAKERS, Stage
from tests.benchmarks.final.traffic import DELAY_SECONDS, PATIENCE_SECONDS, Traffic
from tests.benchmarks.process_usage import memory_mib
from tests.benchmarks.real.timeline import read_metrics
from tests.support.reference.exchange import ReferenceExchange
from tests.support.reference.public_file import SERVER

Figures = dict[str, float]
REQUOTES: Final = 200
BETS: Final = 20
CANCELS: Final = 5
FILLS: Final = 1_000
"""Each a second."""
BURST_SECONDS: Final = 3
HOPELESS_SECONDS: Final = 2.5
"""A steady load ends early if most cancels take longer, which is ten times their goal."""


async def open_event(exchange: ReferenceExchange, size: int, delay_ns: int = 0) -> Traffic:
    """Return a new event with so many open markets."""
    name = f"Match {time.time_ns()}"
    async with exchange.operator() as client:
        event = (await client.admin.create_event(name, exclusive=False)).result
        markets = [
            (await client.admin.create_market(event, f"Bet {n}")).result for n in range(size)
        ]
        for market in markets:
            if delay_ns:
                await client.admin.set_taker_delay(market, delay_ns)
            await client.admin.open_market(market)
    return Traffic(event, markets)


async def resolve(exchange: ReferenceExchange, market: int) -> None:
    """Close a market, and propose YES. Its holders are paid after the challenge window."""
    await exchange.vote(lambda admin: admin.close_market(market))
    await exchange.vote(lambda admin: admin.propose_resolution(market, "1", bytes([1]) * 32))


def percentile_ms(seconds: Sequence[float], share: float) -> float:
    """Return a percentile. Without any measurement, it is the time after which a page gives up."""
    ordered = sorted(seconds) or [PATIENCE_SECONDS]
    return 1e3 * ordered[min(len(ordered) - 1, int(len(ordered) * share))]


class Night:
    """The loads of one run. Each returns its figures."""

    def __init__(self, stage: Stage, crowd: Crowd, leader: int, markets: list[int]) -> None:
        self._stage, self._exchange, self._crowd = stage, stage.exchange, crowd
        self._leader, self._markets = leader, markets
        self._makers: list[asyncio.Task[None]] = []

    async def start_makers(self) -> None:
        """Let the makers requote in all markets."""
        crowd, data, each = self._crowd, self._exchange.data, REQUOTES / len(MAKERS)
        self._makers = [
            crowd.start(bots.requote(data, name, self._markets, each, crowd.counts))
            for name in MAKERS
        ]
        await asyncio.sleep(2)

    async def stop_makers(self) -> None:
        """Leave their orders in the books."""
        for task in self._makers:
            task.cancel()
        await asyncio.wait(self._makers)

    async def open_pages(self, total: int, webs: int = 1) -> None:
        """Open pages until there are so many. Their arrival is not measured.

        If that takes more web processes than run, the new pages go to the new ones.
        """
        crowd, pages, ports = self._crowd, self._crowd.pages, self._stage.web_ports
        if (running := len(ports)) < webs:
            await asyncio.to_thread(self._stage.add_web_processes, webs)
            ports = ports[running:] if pages else ports
        crowd.is_arriving, users = True, self._stage.users
        while (first := len(pages)) < total:
            numbers = range(first, min(first + 100, total))
            pages += [Page(crowd, n, users[n % len(users)], ports[n % len(ports)]) for n in numbers]
            await asyncio.gather(*(one.open() for one in pages[first:]))
            await _until(lambda: all(one.sequence is not None for one in crowd.pages[-100:]), 5)
        crowd.is_arriving = False
        await asyncio.sleep(TRY_SECONDS + 2)  # The streams of a busy process move.

    async def steady(self, seconds: float, bets: float = BETS, cancels: float = CANCELS) -> Figures:
        """Let the pages bet and cancel at a fixed rate."""
        memory, web = [], self._exchange.process("web").pid
        async with self._measuring(bets, cancels) as figures:
            for _ in range(20):
                await asyncio.sleep(seconds / 20)
                memory.append(memory_mib(web, "VmRSS"))
                took = self._crowd.seconds["cancel"]
                if len(took) > 25 and percentile_ms(took, 0.5) > 1e3 * HOPELESS_SECONDS:
                    break
        growth = memory[-1] / memory[len(memory) * 2 // 3 - 1] - 1
        if self._crowd.proxy:
            figures["proxy MiB"] = memory_mib(self._crowd.proxy.process, "VmRSS")
        return figures | {"web MiB": memory[-1], "growth in the last third, %": 100 * growth}

    async def burst(self, bets: int) -> Figures:
        """Let so many pages bet within three seconds, and wait for all results."""
        crowd = self._crowd
        async with self._measuring() as figures:
            chosen = crowd.random.sample(crowd.pages, bets)
            await asyncio.gather(
                *(one.bet(BURST_SECONDS * crowd.random.random()) for one in chosen)
            )
        return figures

    async def payout(self) -> Figures:
        """Let each page hold shares, and resolve their market."""
        crowd = self._crowd
        without = [one for one in crowd.pages if not one.holds]
        await asyncio.gather(*(one.bet(number / 100) for number, one in enumerate(without)))
        await self._until_fills_are_shown()
        async with self._measuring(bets=0) as figures:
            figures["holders"] = sum(one.holds for one in crowd.pages)
            await resolve(self._exchange, crowd.traffic.markets[0])
            await _until(lambda: not any(one.holds for one in crowd.pages), 20)
            first_payment = min(crowd.seconds["paid at"], default=time.time() - 20)
            figures["all have shown it, ms"] = 1e3 * (time.time() - first_payment)
        return figures

    async def fills(self, seconds: float) -> Figures:
        """Let two bots trade with each other, and measure what recording that costs."""
        crowd, (market,) = self._crowd, (await open_event(self._exchange, 1)).markets
        order = partial(NewOrder, market=market, price=5_000, lots=1_000)
        async with self._measuring(0, 0) as figures:
            trading = [
                crowd.start(
                    bots.trade(self._exchange.data, name, order(intent=side), FILLS, crowd.counts)
                )
                for name, side in zip(TAKERS, (Intent.BUY_YES, Intent.BUY_NO), strict=True)
            ]
            await asyncio.sleep(seconds)
            for task in trading:
                task.cancel()
            await self._until_recorded()
        share = (figures["recorder, % of a core"] + figures["database, % of a core"]) / 100
        fills = crowd.counts["fills"]
        cost = 1e6 * share * figures["seconds"] / fills
        return figures | {"fills a second": fills / seconds, "recording a fill, µs": cost}

    async def bets_of_bots(self, seconds: float, a_second: float, *, previews: bool) -> Figures:
        """Bet without web processes, which would fill the cores long before the leader does."""
        crowd, data, each = self._crowd, self._exchange.data, a_second / len(BETTORS)
        market = crowd.traffic.markets[0]
        betting = [
            crowd.start(bots.bet(data, name, market, each, crowd.counts, previews=previews))
            for name in BETTORS
        ]
        await _until(lambda: crowd.counts["bots that bet"] == len(BETTORS), 60)
        await asyncio.sleep(DELAY_SECONDS)  # The first bets reach the book.
        async with self._measuring(0, 0) as figures:
            await asyncio.sleep(seconds)
        for task in betting:
            task.cancel()
        return figures | {
            "bets a second": crowd.counts["bots' bets"] / figures["seconds"],
            "rejected": crowd.counts["bot's order failed"],
        }

    def _at_followers(self) -> int:
        metrics = [read_metrics(Endpoint(SERVER, one)) for one in self._stage.web_ports]
        return sum(one.get("web_streams_on_followers", 0) > 0 for one in metrics)

    async def _until_recorded(self) -> None:
        async with self._exchange.operator() as client:
            needed = (await client.queries.status(linearizable=True)).log_index
        with closing(open_database(self._exchange.database)) as database:
            history = History(database)
            await _until(lambda: history.recorded_index() >= needed, 120)

    async def _until_fills_are_shown(self) -> None:
        pages = self._crowd.pages
        await _until(
            lambda: all(one.answered.keys() <= one.shown.keys() for one in pages), PATIENCE_SECONDS
        )

    @asynccontextmanager
    async def _measuring(
        self, bets: float = BETS, cancels: float = CANCELS
    ) -> AsyncIterator[Figures]:
        """Run the usual bets and cancels during a block, and then fill in the figures."""
        crowd, figures = self._crowd, Figures()
        for one in (crowd.seconds, crowd.counts):
            one.clear()
        for page in crowd.pages:
            page.answered, page.shown = {}, {}
        counted = await asyncio.to_thread(self._stage.leader_counts, self._leader)
        processor_seconds = partial(self._stage.processor_seconds, self._leader, crowd.proxy)
        began, used = time.monotonic(), processor_seconds()
        async with asyncio.TaskGroup() as taps:
            loads = ((bets, Page.bet), (cancels, Page.cancel_all))
            tapping = [taps.create_task(self._tap(taps, *one)) for one in loads if one[0]]
            yield figures
            seconds = figures["seconds"] = time.monotonic() - began
            for name, total in processor_seconds().items():
                figures[f"{name}, % of a core"] = 100 * (total - used[name]) / seconds
            made = crowd.counts["requotes"] / seconds / REQUOTES
            figures["requotes that were not made, %"] = max(0, 100 - 100 * made)
            for task in tapping:
                task.cancel()
            counts = await asyncio.to_thread(self._stage.leader_counts, self._leader)
            for name, total in counts.items():
                figures[f"{name} a second"] = (total - counted[name]) / seconds
        figures["web processes at followers"] = await asyncio.to_thread(self._at_followers)
        await self._until_fills_are_shown()
        if bets:
            figures |= self._of_users()
        print({k: round(v, 1) for k, v in figures.items()}, +crowd.counts, file=sys.stderr)

    async def _tap(
        self,
        taps: asyncio.TaskGroup,
        rate: float,
        work: Callable[[Page], Coroutine[Any, Any, None]],
    ) -> None:
        async for due in bots.at_rate(rate, 0.013):
            for page in self._crowd.random.choices(self._crowd.pages, k=due):
                taps.create_task(work(page))

    def _of_users(self) -> Figures:
        seconds, counts, pages = self._crowd.seconds, self._crowd.counts, self._crowd.pages
        waits = [
            one.shown[order] - at - DELAY_SECONDS
            for one in pages
            for order, at in one.answered.items()
            if order in one.shown
        ]
        answered = {order for one in pages for order in one.answered}
        shown = {order for one in pages for order in one.shown}
        return {
            "cancel p50, ms": percentile_ms(seconds["cancel"], 0.5),
            "cancel p99, ms": percentile_ms(seconds["cancel"], 0.99),
            "slowest cancel, ms": percentile_ms(seconds["cancel"], 1),
            "fill shown p50, ms": percentile_ms(seconds["order_filled"], 0.5),
            "fill shown p99, ms": percentile_ms(seconds["order_filled"], 0.99),
            "tap to shown fill without the delay p99, ms": percentile_ms(waits, 0.99),
            "usual pause of prices, ms": percentile_ms(seconds["pause of prices"], 0.5),
            "longest pause of prices, ms": percentile_ms(seconds["pause of prices"], 1),
            "filled bets": len(waits),
            "bets that did not fill, %": 100 - 100 * len(waits) / counts["bets"],
            "refused tries": counts["bet overloaded"],
            "time-outs": counts["time-outs"],
            # A fill that only the answer or only the stream has is a wrong result.
            "unknown results": counts["unknown"] + len(answered ^ shown),
        }


@asynccontextmanager
async def night_on(stage: Stage, *, proxy: Proxy | None = None) -> AsyncIterator[Night]:
    """Open a match with three markets and a taker delay, and seven other markets with makers."""
    exchange = stage.exchange
    traffic, others = (
        await open_event(exchange, 3, DELAY_SECONDS * 10**9),
        await open_event(exchange, 7),
    )
    crowd, markets = Crowd(traffic, proxy), traffic.markets + others.markets
    async with exchange.operator() as client:
        assert client.session.leader is not None
        leader = [port for _, port in exchange.nodes].index(client.session.leader.port)
    night = Night(stage, crowd, leader, markets)
    try:
        await night.start_makers()
        yield night
    finally:
        await crowd.close()
        stage.end_web_processes()
    async with exchange.operator() as client:  # So that each run begins without positions.
        left = await client.queries.markets(archived=False)
    await asyncio.gather(
        *(resolve(exchange, one.number) for one in left if one.state == MarketState.OPEN)
    )


async def _until(is_done: Callable[[], bool], seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while not is_done() and time.monotonic() < deadline:
        await asyncio.sleep(0.05)
