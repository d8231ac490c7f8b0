"""The column `taker_delay`, the import's warnings, and the maker in a market with a delay."""

from pathlib import Path

import pytest
from structlog.testing import capture_logs

from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.cells import read_taker_delay
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.subsidy_warnings import subsidy_warnings
from quorumbook.node.domain.terms import Intent, MarketState
from tests.cluster.services.markets.maker.test_following import (
    FOLLOW,
    SIMULATED,
    Venue,
    on_price,
    row,
)
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, with_world
from tests.support.markets import USDC
from tests.support.sports import EXAMPLES

DELAY = 'taker_delay = "2s"\n'


@pytest.mark.parametrize(
    ("heading", "cell"),
    [("taker_delay", "1.25s"), ("Taker delay (ms)", "1250"), ("taker_delay_s", '"1,25"')],
)
def test_delay_is_read_with_its_unit(tmp_path: Path, heading: str, cell: str) -> None:
    (tmp_path / "m.csv").write_text(f"event,market,{heading}\nA,A,{cell}\n")
    (event,) = read_markets_file(tmp_path / "m.csv").events
    assert event.markets[0].terms.taker_delay_ns == 1_250_000_000


@pytest.mark.parametrize("text", ["250", "-1s", "11s", "1m", "soon"])
def test_unclear_or_long_delay_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"like 250ms|longer than 10"):
        read_taker_delay(text)


@pytest.mark.parametrize(
    ("keys", "delay_ms"),
    [
        ('period = "1h"\nliquidity = 50', 1_250),
        ('period = "1h"\nliquidity = 50\ntaker_delay = "off"', 0),
        ('period = "2h"\nliquidity = 50', 0),
        ('period = "1h"', 0),
    ],
)
def test_short_series_with_a_maker_has_a_delay_by_default(
    tmp_path: Path, keys: str, delay_ms: int
) -> None:
    (tmp_path / "m.toml").write_text(f'[[series]]\nname = "btc"\ntitle = "Up?"\n{keys}\n')
    (series,) = read_markets_file(tmp_path / "m.toml").series
    assert series.terms.taker_delay_ns == delay_ms * 1_000_000


def test_missing_odds_are_named() -> None:
    (odds,) = subsidy_warnings(read_markets_file(EXAMPLES / "esports.toml"))
    assert "no starting odds" in odds
    assert not list(subsidy_warnings(read_markets_file(EXAMPLES / "crypto.toml")))


@pytest.mark.integration
@with_world
async def test_import_sets_the_delay_and_gives_a_short_market_one(world: World) -> None:
    empty = 'taker_delay = ""'
    text = row(DELAY, "Rain") + row(empty, "Fog") + row(empty, "Snow", closes=10**6)
    text += row('taker_delay = "off"', "Hail")
    assert await world.sell(world.file(text)) == []
    delays = [await world.queries.taker_delay(market) for market in (1, 2, 3, 4)]
    assert delays == [2 * 10**9, 1_250_000_000, 0, 0]
    (note,) = await world.sell(world.file(text.replace('"2s"', '"3s"')))
    assert "market 1 keeps the delay" in note


@pytest.mark.integration
@with_world
async def test_period_without_its_delay_opens_only_if_it_may_be_older(world: World) -> None:
    text = '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1m"\nahead = "90s"\n'
    text += f"first = {BEGINS + 60}\n"
    (series,), client = world.file(text).series, world.exchange.operator
    for start in (60, 120):
        one = await listing.survey(client, series.event((BEGINS + start) * 10**9))
        await listing.create(client, one)
        await listing.finish(client, one)
    with capture_logs() as logs:
        world.scheduler(world.file(text + DELAY))
        for time, number, is_open in ((65, 1, True), (125, 2, False), (185, 3, True)):
            await world.until(time)
            market = await world.queries.market(number)
            assert market is not None
            assert (market.state == MarketState.OPEN) == is_open
    reason = "its taker delay is 0 ms, and the file has 2000 ms"
    reported = {(one["event"], one["market"]) for one in logs if one.get("reason") == reason}
    assert reported == {("market_without_its_delay", 1), ("market_changed", 2)}


@pytest.mark.integration
@pytest.mark.parametrize(
    "text",
    [row(DELAY), on_price(SIMULATED).replace('taker_delay = "off"\n', DELAY) + FOLLOW],
    ids=["LMSR", "follow"],
)
@with_world
async def test_bound_counts_the_makers_own_waiting_orders(
    world: World, tmp_path: Path, text: str
) -> None:
    venue = await Venue(world, tmp_path, text).open()
    await venue.until(1.5)
    await venue.stop()
    await venue.trader.orders.place(1, Intent.BUY_YES, 6_500, 10**7)
    venue.start()
    await venue.until(2.5)
    assert await world.queries.waiting_orders(1)
    await venue.until(15)
    assert venue.trouble() == ""
    assert 0 < await venue.pay_out(10_000) <= 100 * USDC
