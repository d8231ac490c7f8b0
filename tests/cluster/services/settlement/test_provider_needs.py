"""Providers that lack something are named, and what they once refused is tried again."""

import asyncio
import time
from collections.abc import Iterator

import pytest
from web3.types import RPCEndpoint

from quorumbook.cluster.runtime.chain.rpc_nodes import RpcNode, RpcNodes, View
from quorumbook.cluster.services.settlement.procedures.chain_findings import check_needs
from quorumbook.config.chain_providers import provider_name
from quorumbook.contracts.devchain.accounts import CHAIN_ID
from quorumbook.contracts.node_provider import NodeProvider
from quorumbook.contracts.reduced_limit import RETRY_SECONDS
from tests.support.arbitrum.provider import DOWN, ArbitrumProvider, three_providers
from tests.support.settlement.root_settlers import quiet_chain
from tests.support.settlement.rpc_provider import KEY

pytestmark = pytest.mark.integration
Providers = list[ArbitrumProvider]


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with quiet_chain() as found:
        _ask_many(NodeProvider(found, 60), "evm_mine", 20)
        yield found


@pytest.fixture
def providers(url: str) -> Iterator[Providers]:
    with three_providers(url) as found:
        yield found


def _ask_many(provider: NodeProvider, method: str, count: int) -> None:
    provider.make_batch_request([(RPCEndpoint(method), [])] * count)


def _let_time_pass(monkeypatch: pytest.MonkeyPatch) -> None:
    clock = time.monotonic
    monkeypatch.setattr(time, "monotonic", lambda: clock() + RETRY_SECONDS + 1)


@pytest.mark.parametrize("levels", [[], ["warning"], ["error", "error"]])
def test_provider_without_the_finalized_state_is_named(
    providers: Providers, levels: list[str]
) -> None:
    providers[2].lags = (0, 2, 1)
    for one in providers[: len(levels)]:
        one.kept_states = 5
    found = list(check_needs([[one.url for one in providers]]))
    assert [one[1] for one in found] == levels
    for finding, one in zip(found, providers, strict=False):
        assert f"{provider_name(one.url)} does not serve the state of the final" in finding.found
        assert KEY not in finding.found


def test_reduced_limits_return(providers: Providers, monkeypatch: pytest.MonkeyPatch) -> None:
    plan, node = providers[0], RpcNode(providers[0].url, 60, 10_000)
    client, usual = NodeProvider(plan.url, 60), plan.before
    plan.before = lambda calls: DOWN if calls[1:] else usual(calls)
    _ask_many(client, "eth_chainId", 4)
    plan.before, node.logs_range = usual, 5
    _ask_many(client, "eth_chainId", 4)
    assert (len(plan.requests[-1]), node.logs_range) == (1, 5)
    _let_time_pass(monkeypatch)
    _ask_many(client, "eth_chainId", 4)
    assert (len(plan.requests[-1]), node.logs_range) == (4, 10_000)


def test_failed_spare_is_asked_again(providers: Providers, monkeypatch: pytest.MonkeyPatch) -> None:
    async def block(view: View) -> int:
        return view.block["number"]

    async def work() -> None:
        nodes = RpcNodes([one.url for one in providers[:2]], CHAIN_ID, timeout_s=60, logs_range=9)
        providers[0].outage = DOWN
        await nodes.ask("latest", block)
        assert nodes.providers.health[0].failure
        providers[0].outage = None
        _let_time_pass(monkeypatch)
        await nodes.ask("latest", block)
        await nodes.close()
        assert not nodes.providers.health[0].failure

    asyncio.run(work())
