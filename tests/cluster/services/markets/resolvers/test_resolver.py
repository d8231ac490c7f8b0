"""Resolvers against the real engine and gateway."""

import asyncio
import json
import time
from dataclasses import replace
from functools import partial
from unittest.mock import patch

import pytest
from aiohttp import web
from nacl.signing import SigningKey

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.resolvers import json_address, resolver
from quorumbook.cluster.services.markets.resolvers.findings import Finding
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.cluster.services.markets.resolvers.resolver import Resolver
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import Simulated, parse_source
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MarketState, ResolutionStage, Role
from tests.support.markets import Exchange, file_of, serving, with_exchange

pytestmark = pytest.mark.integration
SIMULATED = '{ simulated = "BTC", around = 100 }'
HOUR_NS = 3_600 * 10**9
NO_EVIDENCE = bytes(32)


@pytest.fixture(autouse=True)
def _short_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("LOOK", "_PAUSE_MIN", "_PAUSE_MAX", "_READ_PAUSE_MAX"):
        monkeypatch.setattr(resolver, f"{name}_SECONDS", 0.02)
    monkeypatch.setattr(json_address, "JsonReader", partial(json_address.JsonReader, pause_s=0))


def row(source: str = SIMULATED, above: int = 1, name: str = "BTC") -> str:
    return f"""
        [[markets]]
        event = "{name}"
        market = "{name}"
        closes = 2026-01-01T14:00:00Z
        source = {source}
        above = {above}
        """


class Shown:
    """Keeps what a resolver shows to traders."""

    def __init__(self) -> None:
        self.prices: dict[int, str] = {}
        self.findings: dict[int, Finding] = {}

    def price_to_beat(self, _: bytes, listed: Listed, value: str, /) -> None:
        self.prices[listed.number] = value

    def evidence(self, _: bytes, listed: Listed, finding: Finding, /) -> None:
        self.findings[listed.number] = finding

    def repair(self, _: bytes, listed: Listed, /) -> None:
        raise AssertionError(f"market {listed.number} has no repair")


async def granted(exchange: Exchange) -> SigningKey:
    key = SigningKey.generate()
    await exchange.operator.admin.grant_key(Role.RESOLVER, bytes(key.verify_key))
    return key


async def start(exchange: Exchange, file: MarketsFile, shown: Shown | None = None) -> Resolver:
    key = await granted(exchange)
    one = Resolver(exchange.client(key), key, file, Sources(), publisher=shown)
    exchange.start(one.run())
    return one


async def closed(exchange: Exchange, text: str, challenge_s: int = 3_600) -> MarketsFile:
    file = file_of(text)
    await exchange.operator.admin.configure(Limit.CHALLENGE_SECONDS, challenge_s)
    await exchange.create(file)
    for market in await exchange.operator.queries.markets():
        await exchange.operator.admin.close_market(market.number)
    return file


async def until_proposed(exchange: Exchange, price: int, turn: int = 0, market: int = 1) -> None:
    async def is_proposed() -> bool:
        found = await exchange.operator.queries.resolution(market)
        wanted = (ResolutionStage.PROPOSED, price, turn)
        return found is not None and (found.stage, found.price, found.round) == wanted

    await exchange.until(is_proposed)


async def final_price(exchange: Exchange, number: int = 1) -> int:
    async def is_resolved() -> bool:
        market = await exchange.operator.queries.market(number)
        return market is not None and market.state == MarketState.RESOLVED

    await exchange.until(is_resolved)
    market = await exchange.operator.queries.market(number)
    assert market is not None
    return market.price


def figure(one: Resolver, name: str) -> float:
    families = {family.name: family for family in ResolverMetrics(one.status).collect()}
    return families[f"quorumbook_resolver_{name}"].samples[0].value


@with_exchange
async def test_quorum_proposes_the_result_with_the_evidence_that_traders_see(
    exchange: Exchange,
) -> None:
    file, shown = await closed(exchange, row()), Shown()
    first = await start(exchange, file, shown)
    await exchange.until(lambda: first.status.attestations)
    assert figure(first, "waiting_seconds") > 0
    await start(exchange, file)
    await until_proposed(exchange, 10_000)
    proposal = await exchange.operator.queries.resolution(1)
    assert proposal is not None
    assert proposal.evidence == shown.findings[1].evidence
    await exchange.until(lambda: figure(first, "waiting_seconds") == 0)
    exchange.ahead_ns = HOUR_NS
    assert await final_price(exchange) == 10_000
    await exchange.until(lambda: not first.status.cases)


@with_exchange
async def test_market_that_is_paid_between_two_queries_does_not_count_as_late(
    exchange: Exchange,
) -> None:
    file, key = await closed(exchange, row()), await granted(exchange)
    client = exchange.client(key)
    first = Resolver(client, key, file, Sources())
    exchange.start(first.run())
    await start(exchange, file)
    await exchange.until(lambda: first.status.cases and first.status.cases[1].is_proposed)
    query = client.queries.resolution

    async def query_after_the_payout(number: int) -> ResolutionRecord | None:
        exchange.ahead_ns = HOUR_NS
        await final_price(exchange)
        return await query(number)

    def is_forgotten() -> bool:
        assert figure(first, "waiting_seconds") == 0
        return not first.status.cases

    with patch.object(client.queries, "resolution", query_after_the_payout):
        await exchange.until(is_forgotten)


@with_exchange
async def test_new_resolvers_catch_up_on_past_periods_across_a_failover(exchange: Exchange) -> None:
    file = file_of(
        '[[series]]\nname = "btc"\ntitle = "Up at {end}?"\nperiod = "1m"\nrule = "up or down"\n'
        f"source = {SIMULATED}"
    )
    now_ns = time.time_ns()
    starts = list(file.series[0].starts(now_ns - HOUR_NS, now_ns))[:8]
    events = tuple(map(file.series[0].event, starts))
    await exchange.create(replace(file, events=events))
    key, shown = await granted(exchange), Shown()
    first = Resolver(exchange.client(key), key, file, Sources(), publisher=shown)
    task = exchange.start(first.run())
    for market in range(1, 5):
        await exchange.operator.admin.close_market(market)
    await exchange.until(lambda: first.status.attestations == 4 and len(shown.prices) == 8)
    await exchange.stop(task)
    exchange.start(Resolver(exchange.client(key), key, file, Sources()).run())
    await start(exchange, file)
    for market in range(5, 9):
        exchange.fail_over()
        await exchange.operator.admin.close_market(market)
    source = parse_source(file.series[0].source or {})
    assert isinstance(source, Simulated)
    for market, start_ns in enumerate(starts, 1):
        before, after = (simulated_price(source, start_ns + one * 10**9) for one in (0, 60))
        assert await final_price(exchange, market) == 10_000 * (after >= before)
        assert float(shown.prices[market]) == float(before)


@with_exchange
async def test_wrong_proposal_is_disputed_and_replaced(exchange: Exchange) -> None:
    file = await closed(exchange, row())
    await exchange.operator.admin.propose_resolution(1, 0, NO_EVIDENCE)
    both = [await start(exchange, file) for _ in range(2)]
    await until_proposed(exchange, 10_000, turn=1)
    assert sum(one.status.disputes for one in both) == 1


@with_exchange
async def test_resolver_with_a_wrong_file_is_outvoted_and_disputes_once(exchange: Exchange) -> None:
    file = await closed(exchange, row())
    for _ in range(2):
        await start(exchange, file)
    await until_proposed(exchange, 10_000)
    wrong = await start(exchange, file_of(row(above=1_000)))
    await until_proposed(exchange, 10_000, turn=1)
    await exchange.until(lambda: wrong.status.cases[1].tries > 5)
    assert figure(wrong, "contested_markets") == 1
    exchange.ahead_ns = HOUR_NS
    assert await final_price(exchange) == 10_000
    assert wrong.status.disputes == 1


@with_exchange
async def test_correction_by_an_operator_stands(exchange: Exchange) -> None:
    file = await closed(exchange, row())
    both = [await start(exchange, file) for _ in range(2)]
    await until_proposed(exchange, 10_000)
    await exchange.operator.resolving.dispute(1, NO_EVIDENCE)
    await exchange.until(lambda: all(figure(one, "contested_markets") for one in both))
    await exchange.operator.admin.decide_resolution(1, 0, NO_EVIDENCE)
    tries = [one.status.cases[1].tries for one in both]
    await exchange.until(lambda: min(one.status.cases[1].tries for one in both) > max(tries) + 2)
    exchange.ahead_ns = HOUR_NS
    assert await final_price(exchange) == 0
    assert [(one.status.attestations, one.status.disputes) for one in both] == [(1, 0), (1, 0)]


@with_exchange
async def test_correction_overrules_resolvers(exchange: Exchange) -> None:
    file = await closed(exchange, row())
    both = [await start(exchange, file) for _ in range(2)]
    await until_proposed(exchange, 10_000)
    await exchange.operator.admin.propose_event(1, [1], [], NO_EVIDENCE)
    await exchange.until(lambda: all(figure(one, "contested_markets") for one in both))
    exchange.ahead_ns = HOUR_NS
    assert await final_price(exchange) == 0


@with_exchange
async def test_failing_source_delays_only_its_market_and_shows_in_health(
    exchange: Exchange,
) -> None:
    is_up = False

    async def handler(request: web.Request) -> web.Response:
        if request.path == "/slow":
            await asyncio.Event().wait()
        return web.json_response({"p": 0.5}, status=200 if is_up else 503)

    async with serving(handler) as url:
        slow, down = (f'{{ json = "{url}/{at}?{{time}}", value = "/p" }}' for at in ("slow", "p"))
        file = await closed(exchange, row(slow, name="a") + row(down, name="b") + row(), 0)
        shown = Shown()
        one, _ = await start(exchange, file, shown), await start(exchange, file)
        assert await final_price(exchange, 3) == 10_000
        await exchange.until(lambda: figure(one, "failing_markets"))
        assert ResolverMetrics(one.status).trouble() == "market 2: 127.0.0.1 answers HTTP 503"
        assert await exchange.operator.queries.resolution(2) is None
        is_up = True
        assert await final_price(exchange, 2) == 0
        assert json.loads(shown.findings[2].text)["value"] == "0.5"
        assert await exchange.operator.queries.resolution(1) is None


@with_exchange
async def test_failure_ends_when_an_operator_resolves_the_market(exchange: Exchange) -> None:
    feed = f'{{ chainlink = "0x{"12" * 20}", chain = 1, heartbeat = "1h" }}'
    one = await start(exchange, await closed(exchange, row(feed), 0))
    await exchange.until(lambda: figure(one, "failing_markets"))
    await exchange.operator.admin.void_market(1)
    await exchange.until(lambda: not ResolverMetrics(one.status).trouble())


@with_exchange
async def test_simulated_price_is_not_attested_with_real_money(exchange: Exchange) -> None:
    await exchange.operator.vault.bind(42_161, b"v" * 20, b"f" * 20)
    one = await start(exchange, await closed(exchange, row()))
    await exchange.until(lambda: "only for test money" in ResolverMetrics(one.status).trouble())
    assert await exchange.operator.queries.resolution(1) is None


@with_exchange
async def test_resolver_without_a_granted_key_is_unhealthy_until_it_is_granted(
    exchange: Exchange,
) -> None:
    key = SigningKey.generate()
    one = Resolver(exchange.client(key), key, await closed(exchange, row()), Sources())
    exchange.start(one.run())
    await exchange.until(lambda: "KEY_UNKNOWN" in one.status.trouble)
    await exchange.operator.admin.grant_key(Role.RESOLVER, bytes(key.verify_key))
    await exchange.until(lambda: one.status.attestations)
    assert not ResolverMetrics(one.status).trouble()
