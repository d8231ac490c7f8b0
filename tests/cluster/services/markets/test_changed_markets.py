"""The scheduler holds back or reports a market of a series that one key has changed."""

import time
from dataclasses import replace
from tempfile import gettempdir
from typing import Final
from unittest.mock import patch

import pytest
from nacl.signing import SigningKey
from structlog.testing import capture_logs

from quorumbook.client import Client
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets import scheduler as scheduling
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.markets.unserved_markets import shut_unserved
from quorumbook.node.domain.terms import FeeShape, MarketState, Role
from tests.support.markets import Exchange, file_of, with_exchange

pytestmark = pytest.mark.integration
SECOND_NS: Final = 10**9
HOUR_NS: Final = 3_600 * SECOND_NS


def hourly(start: int, count: int = 1, fees: str = "1%") -> MarketsFile:
    return file_of(
        f'[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1h"\nahead = "12h"\nquorum = 3\n'
        f'fees = "{fees}"\nfirst = {start}\nlast = {start + 3_600 * (count - 1)}\n'
    )


def scheduler_of(file: MarketsFile, client: Client) -> Scheduler:
    """Return a scheduler. Its rounds do not open the database."""
    return Scheduler(file, lambda: client, CatalogueAccess(gettempdir()))


def alerts(scheduler: Scheduler) -> bool:
    (metric,) = (one for one in scheduler.collect() if one.name.endswith("_changed_lately"))
    return bool(metric.samples[0].value)


async def times_of(client: Client, market: int) -> tuple[int, int]:
    times = await client.queries.market_times(market)
    assert times is not None
    return times.opens_at_ns, times.closes_at_ns


@with_exchange
async def test_changed_market_does_not_open_and_is_reported(exchange: Exchange) -> None:
    start, client, admin = int(time.time()) + 3_600, exchange.operator, exchange.operator.admin
    opens = {number: start * SECOND_NS + (number - 1) * HOUR_NS for number in range(1, 10)}
    scheduler = scheduler_of(hourly(start, 9), client)
    await scheduler.round(client)
    assert (scheduler.trouble(), alerts(scheduler)) == ("", False)

    for number, closes_ns in ((1, opens[1] + 2 * HOUR_NS), (2, 0)):
        await admin.set_market_times(number, opens_at_ns=opens[number], closes_at_ns=closes_ns)
    schedules = {
        3: await admin.create_fee_schedule(taker_bps=1_000),
        4: await admin.create_fee_schedule(taker_bps=100, maker_bps=100),
        5: await admin.create_fee_schedule(taker_bps=100, rebate_bps=10_000),
        6: await admin.create_fee_schedule(taker_bps=100, shape=FeeShape.FLAT),
    }
    for number, schedule in schedules.items():
        await admin.assign_fee_schedule(number, schedule.result)
    await admin.set_market_terms(7, challenge_seconds=1, quorum=3)
    await admin.set_market_terms(8, challenge_seconds=3_600, quorum=2)
    with patch.object(scheduling, "RECHECK_SECONDS", 0), capture_logs() as logs:
        await scheduler.round(client)
        await scheduler.round(client)

    reported = [(one["market"], one["held_back"]) for one in logs if "held_back" in one]
    assert reported == [(number, True) for number in range(1, 9)]
    assert [await times_of(client, number) for number in opens] == [
        (opens_ns if number == 9 else 0, opens_ns + HOUR_NS) for number, opens_ns in opens.items()
    ]
    assert scheduler.trouble().startswith("changed market 8 does not open: its quorum is 2")
    assert alerts(scheduler)


@with_exchange
async def test_market_that_the_thief_has_opened_is_reported(exchange: Exchange) -> None:
    """A period that is about to open is compared in each round."""
    start, client = int(time.time()) + 3_600, exchange.operator
    scheduler = scheduler_of(hourly(start), client)
    with patch.object(scheduling, "_WATCH_NS", HOUR_NS):
        await scheduler.round(client)
        await scheduler.round(client)
        await client.admin.set_market_times(1, closes_at_ns=start * SECOND_NS + 2 * HOUR_NS)
        await client.admin.open_market(1)
        await scheduler.round(client)

    assert scheduler.trouble().startswith("changed market 1 IS OPEN, so halt it: it closes at")
    assert alerts(scheduler)


@with_exchange
async def test_market_that_was_created_first_with_other_fees_is_not_opened(
    exchange: Exchange,
) -> None:
    start, client = int(time.time()) - 60, exchange.operator
    (dear,) = hourly(start, fees="5%").series
    await listing.create(client, await listing.survey(client, dear.event(start * SECOND_NS)))
    scheduler = scheduler_of(hourly(start), client)
    await scheduler.round(client)

    market = await client.queries.market(1)
    assert market is not None
    assert market.state == MarketState.CREATED
    assert await times_of(client, 1) == (0, start * SECOND_NS + HOUR_NS)
    assert alerts(scheduler)


@with_exchange
async def test_creators_key_holds_back_a_market_that_closes_too_early(exchange: Exchange) -> None:
    start, key = int(time.time()) + 3_600, SigningKey.generate()
    await exchange.operator.admin.grant_key(Role.CREATOR, bytes(key.verify_key))
    client, opens_ns = exchange.client(key), start * SECOND_NS
    await client.open()
    await scheduler_of(hourly(start), client).round(client)
    await client.admin.set_market_times(1, opens_at_ns=opens_ns, closes_at_ns=opens_ns + 1)
    scheduler = scheduler_of(hourly(start), client)
    await scheduler.round(client)

    assert scheduler.trouble().startswith("changed market 1 does not open")
    assert await times_of(client, 1) == (0, opens_ns + 1)


@with_exchange
async def test_higher_fees_in_the_file_leave_existing_markets_alone(exchange: Exchange) -> None:
    start, client = int(time.time()) - 60, exchange.operator
    await scheduler_of(hourly(start, 2), client).round(client)
    scheduler = scheduler_of(hourly(start, 2, fees="2%"), client)
    await scheduler.round(client)

    assert (scheduler.trouble(), alerts(scheduler)) == ("", False)
    assert (await times_of(client, 2))[0] == start * SECOND_NS + HOUR_NS


@pytest.mark.parametrize("has_other_series", [True, False])
@with_exchange
async def test_periods_of_a_removed_series_stay_shut(
    exchange: Exchange, has_other_series: bool
) -> None:
    start, client = int(time.time()) + 3_600, exchange.operator
    before = hourly(start, 2)
    await scheduler_of(before, client).round(client)
    other = tuple(replace(series, name="eth") for series in before.series) * has_other_series
    file = replace(before, series=other)
    await scheduler_of(file, client).round(client)

    assert await shut_unserved(client, file) == [1, 2]

    opens = [
        (await times_of(client, market.number))[0] for market in await client.queries.markets()
    ]
    assert opens == [0, 0] + [start * SECOND_NS, start * SECOND_NS + HOUR_NS] * has_other_series
    assert await shut_unserved(client, file) == []


@with_exchange
async def test_row_whose_title_looks_like_a_match_still_opens(exchange: Exchange) -> None:
    client = exchange.operator
    event = (await client.admin.create_event("Debate #2", exclusive=False)).result
    market = (await client.admin.create_market(event, "Will it happen?")).result
    await client.admin.set_market_times(market, opens_at_ns=time.time_ns() + HOUR_NS)

    assert await shut_unserved(client, hourly(int(time.time()))) == []
