"""The maker's process with `follow` and `daily_loss`, on the real engine and in skipped time."""

import asyncio
import time
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path

import pytest
from aiohttp import web

from quorumbook.client.wallet import Wallet
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.importing import plan_import, run_import
from quorumbook.cluster.services.markets.maker import running, spreads
from quorumbook.cluster.services.markets.maker.ledger import read_ledger
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.source import Simulated
from quorumbook.node.domain.terms import Intent, TimeInForce
from quorumbook.node.wallet.registration import NO_VAULT
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import CHAINLINK, World, at, now, with_world
from tests.support.markets import USDC

pytestmark = pytest.mark.integration
WALLET = Wallet(bytes([7]) * 32)
CASH = 1_000 * USDC
SIMULATED = 'simulated = "BTC"'
JSON = 'json = "URL/{seconds}", value = "/price"'
FOLLOW = "[maker]\nfollow = true\n"


def price_at(second: int) -> Decimal:
    return simulated_price(Simulated("BTC", Decimal(100)), (BEGINS + second) * 10**9)


def answer(request: web.Request) -> object:
    return {"price": str(price_at(int(request.path[1:]) - BEGINS))}


def row(more: str, name: str = "Up", closes: int = 600) -> str:
    delay = "" if "taker_delay" in more else 'taker_delay = "off"\n'
    return (
        f'[[markets]]\nevent = "{name}"\nmarket = "{name}"\ncloses = {at(closes)}\n'
        f'liquidity = 100\nchallenge = "1s"\n{delay}{more}\n'
    )


def on_price(source: str, closes: int = 600) -> str:
    return row(f"opens = {at(0)}\nsource = {{ {source} }}", closes=closes)


class Venue:
    """The maker with account 1, and a trader."""

    def __init__(self, world: World, folder: Path, text: str) -> None:
        world.answer = answer
        self.world, self.file, self.ledger = world, world.file(text), folder / "ledger.json"
        self.status = MakerStatus()

    async def open(self) -> Venue:
        await self.world.sell(self.file)
        await self.world.exchange.trader(CASH, WALLET.address)
        self.trader = await self.world.exchange.trader(10**6 * USDC)
        self.start()
        return self

    def start(self) -> None:
        self.status = MakerStatus()
        place = running.Exchange(self.world.exchange.addresses, None, (0, NO_VAULT))
        work = running.make_markets(place, WALLET, self.file, self.status, self.ledger)
        self.task = self.world.exchange.start(work)

    async def stop(self) -> None:
        await self.world.exchange.stop(self.task)

    def trouble(self) -> str:
        return MakerMetrics(self.status).trouble()

    async def until(self, second: float) -> None:
        while now() < second:
            turns = iter((False, True))
            await self.world.exchange.until(turns.__next__)
            await asyncio.sleep(min(0.25, second - now()))
        self.world.exchange.tick()

    async def best(self, second: float, market: int = 1) -> list[int]:
        """Return the best bid and ask at a time, as far as there are any."""
        await self.until(second)
        depth = await self.world.queries.depth(market)
        return [one.price for one in (*depth.bids[:1], *depth.asks[:1])]

    async def buy_all(self, intent: Intent = Intent.BUY_YES) -> int:
        reply = await self.trader.orders.place(
            1, intent, 9_900, 10**7, time_in_force=TimeInForce.IOC
        )
        return reply.filled

    async def pay_out(self, price: int) -> int:
        """Resolve market 1, and return the maker's loss."""
        await self.world.exchange.operator.admin.close_market(1)
        await self.until(now() + 0.1)
        await self.world.exchange.operator.admin.propose_resolution(1, price, b"e" * 32)
        await self.until(now() + 4)
        account = await self.world.queries.account(1)
        assert account is not None
        return CASH - account.cash_free - account.cash_locked


@with_world
async def test_quotes_follow_the_source_expire_with_each_value_and_end_early(
    world: World, tmp_path: Path
) -> None:
    venue = await Venue(world, tmp_path, on_price(SIMULATED, 30) + FOLLOW).open()
    middles = {}
    for second in range(2, 12):
        bid, ask = await venue.best(second + 0.5)
        assert ask - bid <= 1_000
        middles[price_at(second) - price_at(0)] = (bid + ask) / 2
        expiries = sorted(one.expiry_ns for one in await world.queries.open_orders(1))
        assert expiries[:2] == [(BEGINS + second + 1) * 10**9] * 2
    assert middles[max(middles)] > middles[min(middles)] + 500
    assert all((lead > 0) == (one > 5_000) for lead, one in middles.items() if abs(lead) > 0.003)
    assert (venue.trouble(), venue.status.quoted) == ("", 1)
    assert await venue.best(27.5) == []
    await venue.until(33)
    assert (venue.trouble(), venue.status.quoted) == ("", 0)


@pytest.mark.parametrize("restart", ["stopped", "killed", "events lost", "file lost"])
@with_world
async def test_bound_holds_across_restarts(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, restart: str
) -> None:
    monkeypatch.setattr(spreads, "_STEEP_SKEW", 0)  # With it, the loss stays below the bound.
    venue = await Venue(world, tmp_path, on_price(SIMULATED) + FOLLOW).open()
    await venue.until(2.5)
    before_fills = venue.ledger.read_bytes()
    for second in range(3, 14):
        await venue.until(second + 0.5)
        await venue.buy_all()
        if second == 5:
            await venue.stop()
            if restart != "stopped":
                venue.ledger.write_bytes(before_fills)
            if restart == "file lost":
                venue.ledger.unlink()
            if restart == "events lost":
                world.exchange.nodes[0].history.groups.clear()
                world.exchange.nodes[0].history.oldest_index = world.exchange.nodes[
                    0
                ].venue.log_index
            venue.start()
    has_left = "lost" in restart
    assert (await venue.best(15.5) == []) == has_left
    loss = await venue.pay_out(10_000)
    assert (30 if has_left else 99) * USDC < loss <= (70 if has_left else 100) * USDC
    assert has_left or venue.status.loss_today == loss


@pytest.mark.slow
@with_world
async def test_round_trips_count_against_the_bound(world: World, tmp_path: Path) -> None:
    """The position is back at 0 after each, so it cannot show the loss."""
    text = row(f'above = 100\nsource = {{ {JSON} }}\nfees = "1%/1%"') + FOLLOW
    venue = await Venue(world, tmp_path, text).open()
    world.answer = lambda request: {"price": 100 + 0.2 * (-1) ** (int(request.path[1:]) % 7)}
    for second in range(10, 45):
        await venue.until(second + 0.9)
        await venue.buy_all(Intent.BUY_YES if (BEGINS + second) % 7 % 2 else Intent.BUY_NO)
    await venue.stop()
    holding = read_ledger(venue.ledger).holdings[1]
    worst = min((0, 10_000), key=holding.profit)
    assert venue.status.fills > 20
    assert await venue.pay_out(worst) == -holding.profit(worst) <= 100 * USDC


@with_world
async def test_daily_limit_stops_all_markets_until_the_next_day_also_after_a_restart(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = row("", "Rain") + row("", "Snow", closes=10**6) + "[maker]\ndaily_loss = 5"
    venue = await Venue(world, tmp_path, text).open()
    await venue.until(2)
    await venue.buy_all()
    assert await venue.best(5, 2) == [4_900, 5_100]
    loss = await venue.pay_out(10_000)
    assert venue.status.loss_today == loss > 5 * USDC
    await venue.stop()
    venue.start()
    assert await venue.best(12, 2) == []
    assert "daily loss limit" in venue.trouble()
    figures = {one.name: one for one in MakerMetrics(venue.status).collect()}
    assert figures["quorumbook_maker_ready"].samples[0].value == 0  # This raises the alert.
    clock = time.time_ns
    with monkeypatch.context() as patch:
        patch.setattr(time, "time_ns", lambda: clock() + 10 * 3_600 * 10**9)
        world.exchange.ahead_ns = -10 * 3_600 * 10**9  # Only the maker's clock is wrong.
        assert await venue.best(16, 2) == []
        world.exchange.ahead_ns = 0
        assert await venue.best(20, 2) == [4_900, 5_100]
    assert (venue.trouble(), venue.status.loss_today) == ("", 0)


@with_world
async def test_loss_at_the_fair_value_stops_the_maker_before_the_payout(
    world: World, tmp_path: Path
) -> None:
    venue = await Venue(world, tmp_path, on_price(SIMULATED, 30) + FOLLOW + "daily_loss = 5").open()
    await venue.until(2.5)
    await venue.buy_all(Intent.BUY_YES if price_at(30) > price_at(0) else Intent.BUY_NO)
    await venue.until(33)
    assert venue.status.is_stopped
    assert venue.status.loss_today == pytest.approx(20 * USDC, rel=0.01)


def _set(name: str, value: object) -> Callable[[World], None]:
    return lambda world: setattr(world, name, value)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        (_set("is_mute", lambda: now() < 24), "no current value"),
        (_set("refusal", lambda: web.Response(status=500) if now() < 24 else None), "HTTP 500"),
        (_set("answer", lambda one: {"price": 0} if now() < 24 else answer(one)), "not a price"),
        (_set("answer", lambda one: {"price": 1e6} if now() < 20 else answer(one)), "has jumped"),
    ],
)
@with_world
async def test_maker_leaves_while_its_source_fails_and_comes_back(
    world: World, tmp_path: Path, fault: Callable[[World], None], reason: str
) -> None:
    venue = await Venue(world, tmp_path, on_price(JSON) + row("", "Rain") + FOLLOW).open()
    assert len(await venue.best(15.5)) == 2
    fault(world)
    assert await venue.best(22.7) == []
    assert reason in venue.trouble()
    assert await venue.best(22.7, 2) == [4_900, 5_100]
    assert len(await venue.best(38.5)) == 2
    assert venue.trouble() == ""


@pytest.mark.slow
@with_world
async def test_quotes_widen_as_a_chainlink_answer_ages(world: World, tmp_path: Path) -> None:
    def price(second: int) -> tuple[int, int]:
        return int(price_at(min(second, 15)) * 10**6), min(second, 15)

    world.chain.price = price
    text = row(f"above = {price(15)[0]}\nsource = {{ {CHAINLINK} }}") + FOLLOW + 'poll = "2s"'
    venue = await Venue(world, tmp_path, text).open()
    bid, ask = await venue.best(14.5)
    later_bid, later_ask = await venue.best(30.5)
    assert ask - bid <= 1_000
    assert later_ask - later_bid > 2_000


@pytest.mark.parametrize("follows", [True, False])
@with_world
async def test_maker_leaves_when_a_match_starts(
    world: World, tmp_path: Path, *, follows: bool
) -> None:
    venue = await Venue(world, tmp_path, row(f"starts = {at(5)}") + FOLLOW * follows).open()
    assert await venue.best(4) == [4_900, 5_100]
    assert await venue.best(7) == []
    await venue.stop()
    venue.start()
    assert await venue.best(10) == []


@with_world
async def test_order_in_the_way_does_not_empty_a_side(world: World, tmp_path: Path) -> None:
    venue = await Venue(world, tmp_path, on_price(SIMULATED) + FOLLOW).open()
    await venue.until(1.5)
    await venue.stop()
    await venue.trader.orders.place(1, Intent.BUY_YES, 9_900, 1)
    venue.start()
    bid, ask = await venue.best(2.9)
    assert 0 < ask - bid <= 1_000


@pytest.mark.parametrize("problem", ["read", "written"])
@with_world
async def test_maker_ends_if_it_cannot_keep_its_ledger(
    world: World, tmp_path: Path, problem: str
) -> None:
    (tmp_path / "ledger.json").write_text("{")
    folder = tmp_path if problem == "read" else tmp_path / "missing"
    venue = await Venue(world, folder, on_price(SIMULATED) + FOLLOW).open()
    with pytest.raises(DeploymentError, match=f"ledger(.memory)?.json cannot be {problem}"):
        await venue.until(5)
    assert await venue.best(6) == []


@with_world
async def test_certain_yes_is_not_sold_by_default(world: World, tmp_path: Path) -> None:
    venue = await Venue(world, tmp_path, row(f"above = 1\nsource = {{ {SIMULATED} }}")).open()

    (bid,) = await venue.best(10.3)

    assert (bid > 9_000, await venue.buy_all()) == (True, 0)


@with_world
async def test_market_that_has_traded_by_lmsr_keeps_its_curve_when_the_default_takes_over(
    world: World, tmp_path: Path
) -> None:
    rows = "".join(row(f"above = 1\nsource = {{ {SIMULATED} }}", name) for name in ("Up", "New"))
    venue = await Venue(world, tmp_path, f"{rows}[maker]\nfollow = false\n").open()
    assert await venue.best(5, market=2) == [4_900, 5_100]
    await venue.trader.orders.place(1, Intent.BUY_YES, 5_100, 100, time_in_force=TimeInForce.IOC)
    before = await venue.best(8)
    await venue.stop()

    venue.file = world.file(rows)
    venue.start()

    assert await venue.best(20.3) == before
    assert (await venue.best(21.3, market=2))[0] > 9_000


@pytest.mark.parametrize("listed", [0, 20])
@with_world
async def test_late_maker_stays_out_of_a_running_match_that_only_the_log_has(
    world: World, tmp_path: Path, listed: int
) -> None:
    """The first match starts while no maker runs, or before it is listed."""
    admin, venue = world.exchange.operator.admin, Venue(world, tmp_path, row("", "Not listed"))
    await world.exchange.trader(CASH, WALLET.address)
    await admin.set_maker(WALLET.address)
    await venue.until(listed)
    matches = world.file(row(f"starts = {at(15)}", "Owls") + row(f"starts = {at(500)}", "Foxes"))
    planned = await plan_import(world.exchange.operator, matches, world.catalogue)
    await run_import(
        world.exchange.operator, planned, world.catalogue, lambda _: None, funds_maker=True
    )
    assert any("has begun" in note for note in planned.notes) == bool(listed)
    await venue.until(25)

    venue.start()

    assert await venue.best(35, market=2) == [4_900, 5_100]
    assert await venue.best(36, market=1) == []
