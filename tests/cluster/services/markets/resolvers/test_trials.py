"""Sources are tried before markets are sold, rules cannot be edited, and secrets stay secret."""

import json

import pytest
from aiohttp import web

from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.world import (
    CHAINLINK,
    FEED,
    HALF,
    YES,
    World,
    at,
    now,
    with_world,
)

pytestmark = pytest.mark.integration
MATCH = 'json = "URL/match", value = "/total", final = "/finished"'
KEY = "s3cr3t"


def series(source: str) -> str:
    return (
        f'[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1m"\nrule = "up or down"\n'
        f'challenge = "10s"\nfirst = {at(10)}\nlast = {at(130)}\nsource = {{ {source} }}\n'
    )


def match(request: web.Request) -> object:
    special = {
        "/page": web.Response(text="<html>Scores</html>"),
        "/moved": web.Response(status=301, headers={"Location": "/match"}),
        "/locked": web.Response(status=401),
        "/later": web.Response(status=404),
    }
    is_over = now() >= 30
    return special.get(request.path, {"finished": is_over, "total": 3 if is_over else None})


@pytest.mark.parametrize(
    ("source", "reason"),
    [
        (MATCH.replace("/finished", "/finishd"), "nothing at /finishd, but it has 'finished'"),
        (MATCH.replace("/total", "/Total"), "nothing at /Total"),
        (MATCH.replace("/match", "/page"), "not JSON"),
        (MATCH.replace("/match", "/moved"), "redirect"),
        (MATCH.replace("/match", "/locked"), "HTTP 401"),
        (CHAINLINK.replace("42161", "10"), "no node is of chain 10"),
        (CHAINLINK.replace(FEED, "0x" + "12" * 20), "finds no feed"),
    ],
)
@with_world
async def test_source_that_cannot_work_creates_nothing(
    world: World, source: str, reason: str
) -> None:
    world.answer = match
    with pytest.raises(MarketsFileError, match=f"line 13, column source: .*{reason}"):
        await world.sell(world.file(world.row(MATCH, name="Good") + world.row(source)))
    assert await world.queries.events() == []


@pytest.mark.parametrize(
    ("source", "note"),
    [
        (MATCH, "still to come"),
        (MATCH.replace("/match", "/later"), "HTTP 404"),
        (MATCH + ', headers = { Key = "QUORUMBOOK_FEED_A" }', "QUORUMBOOK_FEED_A, which is not"),
        (MATCH.replace("/match", "/{QUORUMBOOK_FEED_A}"), "QUORUMBOOK_FEED_A, which is not"),
    ],
)
@with_world
async def test_source_that_may_work_later_or_elsewhere_gives_a_note(
    world: World, source: str, note: str
) -> None:
    world.answer = match
    file = world.file(world.row(source))
    (given,) = await world.sell(file)
    assert note in given
    one = await world.resolver(file)
    await world.until(5)
    assert ("QUORUMBOOK_FEED_A" in ResolverMetrics(one.status).trouble()) == ("FEED" in source)


@with_world
async def test_periods_after_a_restart_of_the_sequencer_are_not_sold(world: World) -> None:
    world.chain.sequencer_since = lambda _: 100 - 3_600
    file = world.file(series(CHAINLINK))
    assert "no market that needs such a price is sold" in (await world.sell(file))[-1]
    scheduler = world.scheduler(file)
    await world.until(30)
    assert [one.name for one in await world.queries.markets()] == [f"btc {at(130)}/1m up"]
    assert not scheduler.trouble()


@with_world
async def test_created_period_is_withdrawn_and_the_running_one_pays_half(world: World) -> None:
    file = world.file(series(CHAINLINK))
    world.scheduler(file)
    await world.resolvers(file)
    await world.until(20)
    world.chain.sequencer_since = lambda second: 20 if second >= 20 else -10_000
    await world.until(80)
    states = [one.state for one in await world.queries.markets()]
    assert states == [MarketState.CLOSED, MarketState.CREATED, MarketState.CREATED]
    assert [await world.paid(250, market) for market in (1, 2, 3)] == [HALF] * 3


@with_world
async def test_period_that_was_held_back_once_is_withdrawn_in_the_next_outage(world: World) -> None:
    world.chain.sequencer_since = lambda _: -100
    world.scheduler(world.file(series(CHAINLINK).replace(at(10), at(130))))
    await world.until(10)
    assert await world.queries.markets() == []
    # A stale price may be renewed before the period starts.
    world.chain.sequencer_since, world.chain.price = lambda _: -10_000, lambda _: (100, -10_000)
    await world.until(50)
    assert len(await world.queries.markets()) == 1
    world.chain.sequencer_since = lambda _: 50
    await world.until(140)
    assert [one.state for one in await world.queries.markets()] == [MarketState.CREATED]


@with_world
async def test_scheduler_sells_nothing_with_a_broken_source_and_says_why(world: World) -> None:
    file = world.file(series(CHAINLINK.replace("42161", "10")))
    with pytest.raises(MarketsFileError, match="no node is of chain 10"):
        await world.sell(file)
    scheduler = world.scheduler(file)
    await world.until(15)
    assert "no node is of chain 10" in scheduler.trouble()
    assert await world.queries.markets() == []


@pytest.mark.parametrize(
    "edit",
    [
        ("", 'ties = "yes"\n'),
        ('"1h"', '"1s"'),
        ("chain = ", 'give_up = "1s", chain = '),
        (FEED, FEED[:-1] + "0"),
    ],
)
@with_world
async def test_resolver_refuses_an_edited_rule_without_a_database(
    world: World, edit: tuple[str, str]
) -> None:
    text = world.row(CHAINLINK, f"starts = {at(10)}")
    await world.sell(world.file(text))
    edited = world.file(text.replace(*edit) if edit[0] else text + edit[1])
    with pytest.raises(MarketsFileError, match="line 1: market 1 was listed with another"):
        await world.resolver(edited)


@with_world
async def test_resolver_refuses_an_edited_rule_of_an_earlier_release(world: World) -> None:
    await world.sell_without_safeguards(world.file(world.row(MATCH)))
    with pytest.raises(MarketsFileError, match="column above: market 1 was listed with 2"):
        await world.resolver(world.file(world.row(MATCH, "above = 5")), has_database=True)


@with_world
async def test_running_resolver_leaves_a_market_that_is_listed_with_another_rule(
    world: World,
) -> None:
    world.answer = match
    one, _ = await world.resolvers(world.file(world.row(MATCH, "above = 5")))
    await world.sell(world.file(world.row(MATCH)))
    await world.until(60)
    assert "was listed with another" in ResolverMetrics(one.status).trouble()
    assert await world.queries.resolution(1) is None


@with_world
async def test_repaired_address_resolves_the_market_and_traders_see_it(world: World) -> None:
    world.answer, broken = match, MATCH.replace("/match", "/later")
    await world.sell(world.file(world.row(broken)))
    await world.until(5)
    file = world.file(world.row(f'{broken}, repair = {{ json = "URL/v2?apikey={KEY}" }}'))
    await world.resolvers(file)
    assert await world.sell(file) == []
    assert await world.paid(until=150) == YES
    entry = await world.entry()
    assert f'repaired: resolvers read "/total" of {world.url}/v2?apikey=***' in entry["source"]
    assert json.loads(entry["changes"])["source_url"]["before"] == f"{world.url}/later"
    assert "repaired" in entry["evidence"]
    assert KEY not in str(entry)


@pytest.mark.parametrize(
    ("address", "secret"),
    [
        (f"/match?id=7&api_key={KEY}", KEY),
        ("/v3/9aa3d95b3bc440fa88ea12eaa4456161/match", "9aa3d95b3bc440fa88ea12eaa4456161"),
        ("/match?k={QUORUMBOOK_FEED_A}", KEY),
    ],
)
@with_world
async def test_secret_in_an_address_is_sent_but_never_published(
    world: World,
    address: str,
    secret: str,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setenv("QUORUMBOOK_FEED_A", KEY)
    world.answer = lambda request: match(request) if secret in request.path_qs else {}
    text = world.row(MATCH.replace("/match", address))
    notes = await world.sell(world.file(text))
    with pytest.raises(MarketsFileError) as refusal:
        await world.sell(world.file(text.replace("/total", "/goals")))
    await world.resolvers(world.file(text))
    assert await world.paid(until=150) == YES
    assert secret not in str((notes, refusal.value, await world.entry(), capsys.readouterr()))


@with_world
async def test_secret_that_an_earlier_release_published_is_removed_and_may_change(
    world: World,
) -> None:
    text, url = world.row(MATCH.replace("/match", f"/m?token={KEY}")), f"{world.url}/m?token={KEY}"
    await world.sell_without_safeguards(world.file(text))
    rule = (await world.entry())["resolver_rule"].replace("***", KEY)
    with world.catalogue.writing() as transaction:
        published = {"source_url": url, "resolver_rule": rule}
        write_entry(transaction, Kind.MARKET, 1, published, None, is_original=True)
    assert await world.sell(world.file(text.replace(KEY, "{QUORUMBOOK_FEED_A}"))) == []
    assert KEY not in str(await world.entry())
