"""Reading Chainlink's own contracts on the development chain."""

import asyncio
import json
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack
from dataclasses import replace
from decimal import Decimal
from typing import Any
from unittest.mock import patch

import pytest
from nacl.signing import SigningKey

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.output.times import chain_time
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.resolvers.findings import find_result
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.cluster.services.markets.resolvers.reading import (
    NotYetError,
    Reading,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.resolvers.resolver import Resolver
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import parse_source
from quorumbook.contracts.providers.health import BY_URL
from quorumbook.contracts.toolchain import missing
from quorumbook.node.domain.terms import MarketState, Role
from tests.support.chainlink.feeds import Feeds, running_feeds
from tests.support.markets import file_of, nodes_in_process
from tests.support.settlement.rpc_provider import CannedResponse, Provider

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(missing() is not None, reason=f"Chainlink's contracts: {missing()}"),
]
SECOND = 10**9
USD = 10**8


@pytest.fixture(scope="module")
def chain() -> Iterator[Feeds]:
    with running_feeds() as feeds:
        yield feeds


@pytest.fixture
def feeds(chain: Feeds) -> Iterator[Feeds]:
    kept = chain.ask("evm_snapshot")
    yield chain
    chain.ask("evm_revert", kept)


def table(feeds: Feeds, **changes: object) -> dict[str, object]:
    addresses = {"chainlink": feeds.proxy.address, "sequencer": feeds.uptime.address}
    return {**addresses, "chain": 31_337, "heartbeat": "1h", **changes}


def read(feeds: Feeds, at: int, urls: tuple[str, ...] = (), **changes: object) -> Reading:
    async def main() -> Reading:
        sources = Sources(urls or [feeds.url])
        try:
            return await sources.read(parse_source(table(feeds, **changes)), at * SECOND)
        finally:
            await sources.close()

    return asyncio.run(main())


def test_price_is_the_answer_in_the_last_block_of_the_time(feeds: Feeds) -> None:
    times = []
    for price in range(101, 107):
        feeds.update(1)  # The next block usually has the same timestamp.
        times.append(feeds.update(price * USD + 1))
        feeds.wait(20)
    feeds.wait(5)
    for price, at in enumerate(times, 101):
        for later in (0, 19):
            assert read(feeds, at + later).value == Decimal(price) + Decimal("0.00000001")


def test_reading_waits_for_a_later_block_of_the_depth(feeds: Feeds) -> None:
    at = feeds.update(101 * USD)
    with pytest.raises(NotYetError):
        read(feeds, at)
    feeds.wait(1)
    latest = read(feeds, at)
    with pytest.raises(NotYetError, match="finalized"):
        read(feeds, at, depth="finalized")
    while feeds.web3.eth.get_block("finalized")["timestamp"] <= at:
        feeds.wait(0)
    assert read(feeds, at, depth="finalized") == latest


def test_chain_that_stands_still_is_a_failure(
    feeds: Feeds, monkeypatch: pytest.MonkeyPatch
) -> None:
    at = feeds.update(101 * USD)
    monkeypatch.setattr(time, "time", lambda: at + 120)
    with pytest.raises(SourceFailedError, match="has no block after"):
        read(feeds, at)


def test_answer_older_than_the_heartbeat_and_its_margin_is_refused(feeds: Feeds) -> None:
    feeds.update(101 * USD)
    within, stale = feeds.wait(3_700), feeds.wait(300)
    feeds.wait(1)
    feeds.update(102 * USD)
    assert read(feeds, within).value == 101
    with pytest.raises(SourceFailedError, match="stale"):
        read(feeds, stale)


@pytest.mark.parametrize("answer", [0, -5])
def test_answer_that_is_not_positive_is_refused(feeds: Feeds, answer: int) -> None:
    at = feeds.update(answer)
    feeds.wait(1)
    with pytest.raises(SourceFailedError, match=f"answer {answer} is not a price"):
        read(feeds, at)


def test_round_without_a_time_is_refused(feeds: Feeds) -> None:
    feeds.send(feeds.aggregator.functions.updateRoundData(9, 101 * USD, 0, 0))
    at = feeds.now()
    feeds.wait(1)
    with pytest.raises(SourceFailedError, match="no valid time"):
        read(feeds, at)


def test_period_across_a_replaced_aggregator_compares_scaled_prices(feeds: Feeds) -> None:
    start = feeds.update(101 * USD)
    feeds.wait(30)
    successor = feeds.deploy("MockV3Aggregator", 18, 99 * 10**18)
    feeds.send(feeds.proxy.functions.proposeAggregator(successor.address))
    feeds.send(feeds.proxy.functions.confirmAggregator(successor.address))
    end = feeds.update(500 * USD)  # The old aggregator goes on, and no longer counts.
    feeds.wait(1)
    rule = Rule(table(feeds), None, 10_000, start * SECOND, end * SECOND)
    finding = find_result(rule, read(feeds, end), read(feeds, start))
    facts = json.loads(finding.text)
    assert (finding.price, facts["price_to_beat"], facts["value"]) == (0, "101", "99")
    assert (int(facts["start_round"]), int(facts["round"])) == (1 << 64 | 2, 2 << 64 | 1)
    careful = replace(rule, source=table(feeds, depth="finalized", heartbeat="2h"))
    assert find_result(careful, read(feeds, end), read(feeds, start)) == finding


def test_times_during_a_sequencer_outage_and_the_hour_after_it_are_refused(feeds: Feeds) -> None:
    began = feeds.update(101 * USD)
    feeds.wait(600)  # Without a sequencer there are no blocks, and the feed does not know yet.
    feeds.send(feeds.uptime.functions.updateStatus(True, began + 5))
    known_down = feeds.now()
    feeds.send(feeds.uptime.functions.updateStatus(False, feeds.wait(10)))
    feeds.wait(3_000)
    recovering = feeds.update(102 * USD)
    recovered = feeds.wait(601)
    feeds.wait(1)
    for at, reason in (
        (began + 300, "no block in the minute before"),
        (known_down, "sequencer was down"),
        (recovering, "not been up for an hour"),
    ):
        with pytest.raises(SourceFailedError, match=reason):
            read(feeds, at)
    assert read(feeds, recovered).value == 102


def test_resolvers_settle_a_good_reading_and_leave_a_stale_one(feeds: Feeds) -> None:
    times = {"good": feeds.update(101 * USD), "stale": feeds.wait(5_000)}
    now_ns = feeds.wait(5) * SECOND  # In the first seconds, a missing value is no failure.
    source = ", ".join(f"{key} = {json.dumps(value)}" for key, value in table(feeds).items())
    file = file_of(
        "".join(
            f'[[markets]]\nevent = "{name}"\nmarket = "{name}"\ncloses = {chain_time(at)}\n'
            f"above = 100\nsource = {{ {source} }}\n"
            for name, at in times.items()
        )
    )

    async def main() -> None:
        async with nodes_in_process(count=1) as exchange, AsyncExitStack() as ending:
            await exchange.create(file)
            for market in (1, 2):
                await exchange.operator.admin.close_market(market)
            statuses = []
            for _ in range(2):
                key, sources = SigningKey.generate(), Sources([feeds.url])
                await exchange.operator.admin.grant_key(Role.RESOLVER, bytes(key.verify_key))
                one = Resolver(exchange.client(key), key, file, sources, clock=lambda: now_ns)
                ending.push_async_callback(sources.close)
                ending.push_async_callback(exchange.stop, exchange.start(one.run()))
                statuses.append(one.status)
            trouble = ResolverMetrics(statuses[0]).trouble
            await exchange.until(lambda: "stale" in trouble() and 1 not in statuses[0].cases)
            good, stale = await exchange.operator.queries.markets()
            assert (good.state, good.price) == (MarketState.RESOLVED, 10_000)
            assert stale.state == MarketState.CLOSED
            assert await exchange.operator.queries.resolution(2) is None

    asyncio.run(main())


def test_next_node_is_asked_and_no_failure_shows_its_key(feeds: Feeds) -> None:
    at = feeds.update(101 * USD)
    feeds.wait(1)
    down = f"http://127.0.0.1:{free_base_port()}/secret-api-key"
    assert read(feeds, at, (down, feeds.url)).value == 101
    with pytest.raises(SourceFailedError, match=r"^the node at 127.0.0.1 cannot be reached$"):
        read(feeds, at, (down,))


def test_node_of_another_chain_leaves_the_other_two_compared(feeds: Feeds) -> None:
    def lie(method: str, parameters: Any) -> Any:
        found = feeds.ask(method, *parameters)
        return found.replace(f"{101 * USD:064x}", f"{1:064x}") if method == "eth_call" else found

    at = feeds.update(101 * USD)
    feeds.wait(1)
    with Provider(lambda *_: "0x1").running() as other, Provider(lie).running() as liar:
        with (
            patch.dict(BY_URL, clear=True),
            pytest.raises(SourceFailedError, match="differ about eth_call"),
        ):
            read(feeds, at, (other.url, liar.url, feeds.url))
        liar.before = lambda _: CannedResponse("", 502)
        with patch.dict(BY_URL, clear=True):
            assert read(feeds, at, (other.url, liar.url, feeds.url)).value == 101


def test_wrong_chain_or_address_is_a_failure(feeds: Feeds) -> None:
    at = feeds.update(101 * USD)
    feeds.wait(1)
    with pytest.raises(SourceFailedError, match="no node is of chain 1"):
        read(feeds, at, chain=1)
    with pytest.raises(SourceFailedError, match="finds no feed"):
        read(feeds, at, chainlink="0x" + "12" * 20)
    with pytest.raises(SourceFailedError, match="the chain began after"):
        read(feeds, 1_000)
