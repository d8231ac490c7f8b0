"""What markets pay when their source stands still, corrects itself, or fails."""

import asyncio
import json
import time
from collections.abc import Callable
from typing import Any, cast

import pytest
from aiohttp import web

from quorumbook.client.commands.resolving import Resolving
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.cluster.services.markets.resolvers.json_address import JsonReader
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.cluster.services.markets.resolvers.reading import (
    NoAnswerError,
    NotYetError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.safeguards import safeguarded
from quorumbook.cluster.services.markets.source import JsonAddress
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import (
    CHAINLINK,
    HALF,
    NO,
    YES,
    World,
    at,
    now,
    with_world,
)

pytestmark = pytest.mark.integration
MATCH = 'json = "URL/match", value = "/total", final = "/status"'
CANDLE = 'json = "URL/candles?until={seconds}", value = "/candles/0/open"'
UP_OR_DOWN = f"starts = {at(10)}"


def finished(total: int) -> dict[str, object]:
    return {"status": "FINISHED", "total": total}


@pytest.mark.parametrize(
    ("ties", "price"), [("", HALF), ('ties = "yes"', YES), ('ties = "no"', NO)]
)
@with_world
async def test_same_round_at_both_ends_pays_half_unless_ties_is_given(
    world: World, ties: str, price: int
) -> None:
    world.chain.price = lambda _: (100, -1_000)
    file = world.file(world.row(CHAINLINK, f"{UP_OR_DOWN}\n{ties}"))
    await world.sell(file)
    await world.resolvers(file)
    assert await world.paid(until=150) == price
    rules, terms = (await world.entry())["rules"], await world.queries.market_terms(1)
    assert ("same round" in rules) == (not ties)
    assert terms is not None
    assert terms.rules_hash == rules_hash(rules)


@with_world
async def test_equal_prices_of_two_rounds_are_a_tie(world: World) -> None:
    file = world.file(world.row(CHAINLINK, UP_OR_DOWN))
    await world.sell(file)
    await world.resolvers(file)
    assert await world.paid(until=150) == YES


@with_world
async def test_markets_sold_without_safeguards_keep_their_terms(world: World) -> None:
    world.chain.price = lambda _: (100, -1_000)
    stale = CHAINLINK.replace('"1h"', '"1m"')
    more = f'{UP_OR_DOWN}\nrules = "Up or equal"'
    file = world.file(world.row(CHAINLINK, more) + world.row(stale, more, "Stale"))
    await world.sell_without_safeguards(file)
    assert all("too short" in note for note in await world.sell(file))
    one, _ = await world.resolvers(file)
    assert await world.paid(until=150) == YES
    assert await world.queries.resolution(2) is None
    assert "stale" in ResolverMetrics(one.status).trouble()
    terms = await world.queries.market_terms(1)
    assert terms is not None
    assert (
        terms.rules_hash == rules_hash((await world.entry())["rules"]) == rules_hash("Up or equal")
    )


@with_world
async def test_price_that_can_never_be_read_pays_half_and_is_read_once(world: World) -> None:
    file = world.file(world.row(CHAINLINK, UP_OR_DOWN))
    await world.sell(file)
    world.chain.sequencer_since = lambda _: 5
    one, _ = await world.resolvers(file)
    await world.until(20)
    calls = world.chain.calls
    assert await world.paid(until=150) == HALF
    assert world.chain.calls == calls
    assert not ResolverMetrics(one.status).trouble()
    assert "sequencer had not been up" in (await world.entry())["evidence"]


@with_world
async def test_reorganisation_in_the_window_changes_the_result(world: World) -> None:
    file = world.file(world.row(CHAINLINK))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(45)
    world.chain.price, world.chain.fork = lambda second: (1, second), 1
    assert await world.paid(until=250) == NO


@pytest.mark.parametrize(
    ("changes", "price"),
    [({40: 3}, YES), ({70: 3}, YES), ({40: 3, 65: 1}, NO), ({40: 1}, NO)],
    ids=["early", "late", "twice", "same side"],
)
@with_world
async def test_correction_in_the_window_is_paid(
    world: World, changes: dict[int, int], price: int
) -> None:
    world.answer = lambda _: finished([2, *(new for t, new in changes.items() if t <= now())][-1])
    file = world.file(world.row(MATCH))
    await world.sell(file)
    await world.resolvers(file, 3)
    assert await world.paid(until=300) == price


@pytest.mark.parametrize("command", ["attest", "dispute"])
@with_world
async def test_command_that_a_leader_has_dropped_is_sent_again(
    world: World, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    send, dropped = getattr(Resolving, command), set[Resolving]()

    async def drop_once(sender: Resolving, *values: Any) -> None:
        found = await world.queries.resolution(1)
        if found and found.round and found.attestations and sender not in dropped:
            dropped.add(sender)
        else:
            await send(sender, *values)

    async def in_turn(sender: Resolving, *values: Any) -> None:
        async with turn:
            await drop_once(sender, *values)

    turn = asyncio.Lock()
    monkeypatch.setattr(Resolving, command, in_turn)
    world.answer = lambda _: finished(3 if 40 <= now() < 80 else 1)
    file = world.file(world.row(MATCH))
    await world.sell(file)
    await world.resolvers(file)

    assert await world.paid(until=400) == NO
    assert dropped


@with_world
async def test_dropped_dispute_is_repeated_although_the_source_fails(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    send, dropped, final_at = Resolving.dispute, set[Resolving](), [1e9]

    async def drop_first(sender: Resolving, *values: Any) -> None:
        if now() < final_at[0] - 8:
            dropped.add(sender)
        else:
            await send(sender, *values)

    def answer(_: object) -> Any:
        if final_at[0] - 10 < now() < final_at[0] + 30:
            return web.Response(status=503)
        return finished(3 if now() > final_at[0] - margin else 1)

    monkeypatch.setattr(Resolving, "dispute", drop_first)
    world.answer, margin = answer, 0.0
    file = world.file(world.row(MATCH))
    await world.sell(file)
    resolver, *_ = await world.resolvers(file)
    await world.until(38)
    found = await world.queries.resolution(1)
    assert found is not None
    final_at[0] = now() + (found.final_at_ns - time.time_ns()) / 1e9
    margin = resolver.status.cases[1].margin_ns / 1e9 + 0.1

    assert await world.paid(until=400) == YES
    assert dropped


@pytest.mark.parametrize("trouble", ["withdrawn", "down", "mute", "down and restarted"])
@with_world
async def test_result_that_the_source_does_not_confirm_waits_for_it(
    world: World, trouble: str
) -> None:
    world.answer = lambda _: finished(2)
    file = world.file(world.row(MATCH))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(40)
    world.answer = lambda _: {"status": "IN_PLAY", "total": 2}
    world.refusal = lambda: web.Response(status=500) if "down" in trouble else None
    world.is_mute = lambda: trouble == "mute"
    if "restarted" in trouble:
        await world.restart_resolvers(file)
    assert await world.paid(until=130) is None
    world.answer, world.refusal, world.is_mute = lambda _: finished(3), lambda: None, lambda: False
    assert await world.paid(until=400) == YES


@pytest.mark.parametrize("is_down", [True, False])
@with_world
async def test_withdrawn_result_calls_a_person_and_an_outage_only_warns(
    world: World, is_down: bool
) -> None:
    world.answer = lambda _: finished(3)
    file = world.file(world.row(MATCH))
    await world.sell(file)
    resolvers = await world.resolvers(file)
    await world.until(40)
    world.answer = lambda _: {"status": "IN_PLAY", "total": 2}
    world.refusal = lambda: web.Response(status=503) if is_down else None
    assert await world.paid(until=130) is None
    cases = [one.status.cases[1] for one in resolvers if one.status.disputes]
    assert {(bool(one.failure), one.is_contested) for one in cases} == {(is_down, not is_down)}


@with_world
async def test_resolver_that_loses_its_own_access_does_not_keep_a_market_from_paying(
    world: World,
) -> None:
    text = world.row(f'{MATCH}, headers = {{ Key = "QUORUMBOOK_FEED_A" }}')
    world.answer = lambda request: (
        web.Response(status=403) if "Key" in request.headers and now() > 40 else finished(3)
    )
    file = world.file(world.row(MATCH))
    await world.sell(file)
    await world.resolvers(file)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_FEED_A", "expires")
        losing = await world.resolver(world.file(text))
        assert await world.paid(until=120) == YES
    assert losing.status.disputes


@with_world
async def test_value_of_another_time_decides_nothing_and_the_market_ends_by_its_terms(
    world: World,
) -> None:
    world.answer = lambda _: {"candles": [{"time": BEGINS - 5 * 3_600, "open": "3"}]}
    file = world.file(world.row(f'{CANDLE}, give_up = "2m"'))
    await world.sell(file)
    one, _ = await world.resolvers(file)
    await world.until(145)
    assert await world.queries.resolution(1) is None
    assert "a value of 2027-01-01T09:00:00" in ResolverMetrics(one.status).trouble()
    assert await world.paid(until=300) == HALF
    entry = await world.entry()
    assert "still has none 2 minutes after the close, both sides pay 0.50" in entry["rules"]
    (evidence,) = json.loads(entry["evidence"]).values()
    assert "no valid value 2 minutes after" in evidence["text"]


@pytest.mark.parametrize("status", [403, 429])
@with_world
async def test_resolver_without_access_does_not_give_up(world: World, status: int) -> None:
    world.refusal = lambda: web.Response(status=status)
    file = world.file(world.row(f'{CANDLE}, give_up = "10s"'))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(120)
    assert await world.queries.resolution(1) is None


@with_world
async def test_one_failure_after_a_late_start_does_not_end_a_market(world: World) -> None:
    world.answer = lambda _: finished(3)
    file = world.file(world.row(f'{MATCH}, give_up = "1m"'))
    await world.sell(file)
    await world.until(120)
    world.refusal = lambda: web.Response(status=502) if now() < 130 else None
    await world.resolvers(file)
    await world.until(lambda: now() > 129)
    assert await world.queries.resolution(1) is None
    assert await world.paid(until=250) == YES


@with_world
async def test_retry_after_holds_for_all_markets_of_a_server(world: World) -> None:
    world.answer = lambda _: finished(3)
    rows = (world.row(MATCH.replace("match", name), name=name) for name in ("aa", "bb", "cc"))
    file = world.file("".join(rows))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(25)
    world.asked.clear()
    busy = {"Retry-After": "100"}
    world.refusal = lambda: web.Response(status=429, headers=busy) if now() < 100 else None
    await world.until(129)
    assert len(world.asked) == 2
    assert await world.paid(until=300, market=3) == YES


@pytest.mark.parametrize("is_restarted", [False, True])
@with_world
async def test_source_that_forgets_its_final_value_does_not_pay_half(
    world: World, *, is_restarted: bool
) -> None:
    world.answer = lambda _: web.Response(status=404) if now() > 40 else finished(3)
    file = world.file(world.row(f'{MATCH}, give_up = "80s"'))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(100)
    if is_restarted:
        await world.restart_resolvers(file)
    assert await world.paid(until=260) is None
    found = await world.queries.resolution(1)
    assert found is not None
    assert (found.price, found.attestations) == (YES, ())


@with_world
async def test_winner_that_only_one_resolver_has_read_does_not_pay_half(world: World) -> None:
    world.answer = lambda _: web.Response(status=404) if now() > 40 else finished(3)
    file = world.file(world.row(f'{MATCH}, give_up = "40s"'))
    await world.sell(file)
    await world.resolver(file)
    await world.until(45)
    await world.resolvers(file)
    assert await world.paid(until=200) is None
    found = await world.queries.resolution(1)
    assert found is not None
    assert [one.price for one in found.attestations] == [YES]


def candles(kept_s: int, gap: int | None = None) -> Callable[[web.Request], object]:
    """Return a source with a rising price that keeps each value for a while."""

    def answer(request: web.Request) -> object:
        second = int(request.query["until"]) - BEGINS
        is_there = second != gap and now() < second + kept_s
        return {"candles": [{"time": BEGINS + second, "open": second}] * is_there}

    return answer


@pytest.mark.parametrize("restart", [None, 29, 42])
@with_world
async def test_source_that_has_dropped_the_starting_value_does_not_pay_half(
    world: World, restart: int | None
) -> None:
    world.answer = candles(19)
    file = world.file(world.row(f'{CANDLE}, give_up = "40s"', UP_OR_DOWN))
    await world.sell(file)
    await world.resolvers(file)
    if restart is not None:
        await world.until(restart)
        await world.restart_resolvers(file)
    assert await world.paid(until=200) is None
    assert await world.queries.resolution(1) is None
    world.answer = candles(1_000)
    assert await world.paid(until=400) == YES


@with_world
async def test_starting_value_that_never_comes_pays_half(world: World) -> None:
    world.answer = candles(1_000, gap=10)
    file = world.file(world.row(f'{CANDLE}, give_up = "40s"', UP_OR_DOWN))
    await world.sell(file)
    await world.resolvers(file)
    assert await world.paid(until=200) == HALF


@pytest.mark.parametrize(("total", "price"), [(3, None), (1, NO)])
@with_world
async def test_resolvers_that_all_restart_during_a_dispute_pay_only_a_correction(
    world: World, total: int, price: int | None
) -> None:
    world.answer = lambda _: web.Response(status=500) if now() > 40 else finished(3)
    file = world.file(world.row(f'{MATCH}, give_up = "80s"'))
    await world.sell(file)
    await world.resolvers(file)
    await world.until(100)
    await world.restart_resolvers(file)
    world.answer = lambda _: finished(total)
    assert await world.paid(until=220) == price


@with_world
async def test_outcomes_that_contradict_each_other_wait_for_an_operator(world: World) -> None:
    world.answer = lambda _: finished(1)
    row = world.row(MATCH, "above = 2\nexclusive = true")
    rows = (row.replace('market = "Goals"', f'market = "{name}"') for name in ("Home", "Away"))
    file = world.file("".join(rows))
    await world.sell(file)
    await world.resolvers(file)
    assert [await world.paid(160, market) for market in (1, 2)] == [None, None]


@with_world
async def test_result_that_the_source_withdraws_for_good_pays_half(world: World) -> None:
    world.answer = lambda _: {"status": "CANCELLED"} if now() > 40 else finished(3)
    file = world.file(world.row(f'{MATCH}, give_up = "80s"'))
    await world.sell(file)
    await world.resolvers(file)
    assert await world.paid(until=260) == HALF


@with_world
async def test_repair_of_a_disputed_market_pays_without_an_operator(world: World) -> None:
    world.answer = lambda request: (
        web.Response(status=404) if now() > 40 and request.path == "/match" else finished(3)
    )
    file = world.file(world.row(MATCH))
    await world.sell(file)
    await world.resolvers(file)
    assert await world.paid(until=110) is None
    await world.restart_resolvers(world.file(world.row(f'{MATCH}, repair = {{ json = "URL/v2" }}')))
    assert await world.paid(until=200) == YES


@pytest.mark.parametrize(
    ("error", "pause_s", "hours"),
    [
        (NotYetError(), 60, 1),
        (SourceFailedError(), 60, 1),
        (NoAnswerError(), 60, 84),
        (SourceFailedError(), 7_200, 8),
    ],
    ids=["no value", "server fails", "maybe its own network", "suspended between the tries"],
)
def test_how_long_a_late_resolver_asks_before_it_gives_up(
    error: Exception, pause_s: int, hours: int
) -> None:
    rule = safeguarded(Rule({"json": "https://a.example/{time}", "value": "/p"}, None, 0, 0, 1))
    case, late_ns = Case(cast("Listed", None), rule), 2 * rule.give_up_ns
    seconds = range(0, 100 * 3_600, pause_s)
    first = next((one for one in seconds if case.gives_up(error, late_ns + one * 10**9)), None)
    assert first == hours * 3_600


@with_world
async def test_silent_server_is_distinguished_from_one_that_fails(world: World) -> None:
    world.is_mute = lambda: True
    with pytest.raises(NoAnswerError):
        await JsonReader().read(JsonAddress(f"{world.url}/match", "/total", "/status"), 0)
