"""Ranges and strikes are placed around the price at their opening, quoted, and paid."""

from decimal import Decimal
from itertools import combinations
from pathlib import Path

import pytest
from aiohttp import web
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.maker.prices import Outlook, chance
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.findings import find_result
from quorumbook.cluster.services.markets.resolvers.reading import Reading
from quorumbook.cluster.services.markets.series import Series
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import YES, World, at, now, with_world
from tests.support.markets import USDC, file_of

SERIES = """
[maker]
follow = true
[[series]]
name = "eth"
title = "Ether at {end}"
period = "1m"
challenge = "20s"
liquidity = 100
ranges = 4
step = 10
source = { json = "URL/price?at={seconds}", value = "/price", time = false }
"""
SIMULATED = SERIES.partition("source =")[0] + 'source = { simulated = "ETH", around = 4000 }'


def series_of(text: str) -> Series:
    (series,) = file_of(text.replace("URL", "http://127.0.0.1:1")).series
    return series


def ends(markets: list[MarketRecord]) -> list[str]:
    return [market.name.rpartition(" ")[2] for market in markets]


@pytest.mark.parametrize(
    ("keys", "price", "names"),
    [
        ("ranges = 4\nstep = 10", "4004", ["..3990", "3990..4000", "4000..4010", "4010.."]),
        ("ranges = 3\nstep = 10", "4004", ["..4000", "4000..4010", "4010.."]),
        ("strikes = 3\nstep = 500", "99800", [">99500", ">100000", ">100500"]),
        ('strikes = 2\nstep = "0.5%"', "123456", [">123000", ">123500"]),
        ('strikes = 2\nstep = "1%"', "0.00001234", [">0.0000123", ">0.0000124"]),
        ("strikes = 3\nstep = 10", "2", [">10", ">20", ">30"]),
    ],
)
def test_ladder_lies_around_the_price_at_round_numbers(
    keys: str, price: str, names: list[str]
) -> None:
    series = series_of(SERIES.replace("ranges = 4\nstep = 10", keys))
    event = series.around(Decimal(price)).event(BEGINS * 10**9)
    assert [market.name.removeprefix(f"{event.name} ") for market in event.markets] == names
    assert event.exclusive == keys.startswith("ranges")
    for market in event.markets:  # Resolvers know a market only by its name.
        again = series.event_named(event.name, market.name)
        assert again is not None
        assert market.rule in [plan.rule for plan in again.markets]


_PRICES = st.decimals("0.01", "100000", places=2) | st.integers(398, 402).map(
    lambda n: Decimal(10 * n)
)


@given(start=_PRICES, end=_PRICES)
def test_exactly_one_range_wins_and_a_boundary_belongs_to_the_one_above(
    start: Decimal, end: Decimal
) -> None:
    event = series_of(SIMULATED).around(start).event(BEGINS * 10**9)
    rules = [market.rule for market in event.markets if market.rule]
    (won,) = [rule for rule in rules if find_result(rule, Reading(end, {}), None).price]
    assert won.range is not None
    assert won.range.low <= end < won.range.high


@given(score=st.floats(-5, 5), width=st.floats(0.01, 5), reach=st.floats(0, 3))
def test_bid_for_a_range_allows_for_every_move_within_reach(
    score: float, width: float, reach: float
) -> None:
    outlook = Outlook(score, 1, 1, beyond=score - width)
    yes, no = (chance(outlook.score_of(is_yes=side, reach=reach)) for side in (True, False))
    for step in range(-10, 11):
        moved = score + reach * step / 10
        inside = chance(moved) - chance(moved - width)
        assert yes <= inside + 1e-8
        assert no <= 1 - inside + 1e-8


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("step = 10", "", "how far apart"),
        ("step = 10", "step = 0", "above 0"),
        ("ranges = 4", "", "it needs `ranges` or `strikes`"),
        ("ranges = 4", "ranges = 1", "from 2 to 30"),
        ("ranges = 4", "ranges = 4\nstrikes = 3", "either"),
        ("ranges = 4", "ranges = 4\nabove = 5", "takes the place of"),
        ("ranges = 4", 'ranges = 4\nties = "no"', "range above it"),
        ("follow = true", "follow = false", "write follow = true"),
        ("source = {", 'source = "A newspaper"\n# {', "needs a `source`"),
        ('"eth"', '"a-name-that-is-too-long"', "too long"),
    ],
)
def test_wrong_ladder_is_refused_with_the_cause(old: str, new: str, reason: str) -> None:
    with pytest.raises(MarketsFileError, match=reason):
        series_of(SERIES.replace(old, new).replace("step = 10", "step = 100000"))


async def period(world: World, start: int) -> list[MarketRecord]:
    event = await world.queries.event_by_key(f"eth {at(start)}/1m".casefold())
    return await world.queries.markets(event.number) if event else []


@with_world
async def test_each_period_follows_the_price_and_one_corrected_reading_pays_all_ranges(
    world: World,
) -> None:
    prices = {0: 4_004, 60: 4_099}
    world.answer = lambda request: {"price": prices.get(int(request.query["at"]) - BEGINS, 1)}
    file = world.file(SERIES)
    schedulers = [world.scheduler(file), world.scheduler(file)]
    await world.resolvers(file)
    await world.until(58)
    assert ends(await world.queries.markets()) == ["..3990", "3990..4000", "4000..4010", "4010.."]
    await world.until(70)
    assert ends(await period(world, 60)) == ["..4090", "4090..4100", "4100..4110", "4110.."]
    prices[60] = 4_000  # This is a boundary, and comes within the challenge window.
    assert [await world.paid(170, market) for market in (1, 2, 3, 4)] == [0, 0, YES, 0]
    assert [scheduler.trouble() for scheduler in schedulers] == ["", ""]


@with_world
async def test_period_waits_for_its_price_and_keeps_its_markets_when_the_file_changes(
    world: World,
) -> None:
    world.answer = lambda _: web.Response(status=503) if now() < 15 else {"price": 4_004}
    text = SERIES.replace("ranges = 4", "strikes = 2")
    scheduler = world.scheduler(world.file(text))
    await world.until(12)
    assert "its period cannot open" in scheduler.trouble()
    assert await period(world, 0) == []
    await world.until(40)
    world.scheduler(world.file(text.replace("step = 10", "step = 50")))
    await world.until(50)
    markets = await period(world, 0)
    assert ends(markets) == [">4000", ">4010"]
    assert ({market.state for market in markets}, scheduler.trouble()) == ({MarketState.OPEN}, "")


@with_world
async def test_ranges_do_not_open_beside_a_false_one(world: World) -> None:
    world.answer, admin = lambda _: {"price": 4_004}, world.exchange.operator.admin
    name = f"eth {at(0)}/1m"
    event = await admin.create_event(name, exclusive=True, key=name.casefold())
    await admin.create_market(event.result, f"{name} 1..", tick=100)
    scheduler = world.scheduler(world.file(SERIES))
    await world.until(10)
    assert [market.state for market in await period(world, 0)] == [MarketState.CREATED]
    assert "it has other markets" in scheduler.trouble()


@with_world
async def test_open_ranges_with_several_winners_raise_an_alert_and_get_no_quotes(
    world: World, tmp_path: Path
) -> None:
    admin, name = world.exchange.operator.admin, f"eth {at(0)}/1m"
    event = await admin.create_event(name, exclusive=True, key=name.casefold())
    for low in (3_999, 4_000):
        await admin.create_market(event.result, f"{name} {low}..", tick=100)
    for market in (1, 2):
        await admin.open_market(market)
    scheduler = world.scheduler(file := world.file(SIMULATED))
    client = await world.exchange.trader(10_000 * USDC)
    world.exchange.start(Maker(client, file, MakerStatus(), tmp_path / "ledger.json").run())
    await world.until(20)
    assert "exactly one wins. It IS OPEN" in scheduler.trouble()
    assert [market.orders for market in await world.queries.markets()] == [0, 0]


@pytest.mark.parametrize("order", [1, -1])
@with_world
async def test_series_that_is_edited_to_or_from_ranges_adds_nothing_to_an_open_period(
    world: World, order: int
) -> None:
    up_or_down = SIMULATED.replace("ranges = 4\nstep = 10", 'rule = "up or down"\nahead = "5s"')
    texts, counts = [SIMULATED, up_or_down][::order], [4, 1][::order]
    world.scheduler(world.file(texts[0]))
    await world.until(20)
    await world.stop_schedulers()
    scheduler = world.scheduler(world.file(texts[1]))
    await world.until(75)
    assert [len(await period(world, start)) for start in (0, 60)] == counts
    assert scheduler.trouble() == ""


@pytest.mark.parametrize("key", ["ranges", "strikes"])
@with_world
async def test_makers_quotes_allow_no_riskless_profit_across_a_ladder(
    world: World, tmp_path: Path, key: str
) -> None:
    file = world.file(SIMULATED.replace("ranges", key).replace("step = 10", "step = 2"))
    world.scheduler(file)
    client = await world.exchange.trader(10_000 * USDC)
    world.exchange.start(Maker(client, file, MakerStatus(), tmp_path / "ledger.json").run())
    two_sided = 0
    for second in range(5, 50, 2):
        await world.until(second)
        books = [await world.queries.depth(market.number) for market in await period(world, 0)]
        bids = [book.bids[0].price if book.bids else 0 for book in books]
        asks = [book.asks[0].price if book.asks else YES for book in books]
        two_sided += sum(bool(book.bids and book.asks) for book in books)
        if key == "ranges":
            assert sum(bids) < YES < sum(asks)
        else:
            assert all(bids[high] < asks[low] for low, high in combinations(range(len(books)), 2))
    assert two_sided > 20
