"""RPC requests use the HTTP proxy for remote hosts, and never for this machine."""

import asyncio
import socket

import pytest

from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.config.outgoing.proxies import is_local, proxy_of
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.node_provider import NodeProvider
from tests.support.settlement.rpc_provider import Provider

pytestmark = pytest.mark.integration

ELSEWHERE = "http://node.invalid/rpc"
"""This name never resolves, so only a proxy can answer for it."""


def ask_as_commands(url: str) -> str:
    """Return the chain ID, fetched with the commands' HTTP client."""
    return str(NodeProvider(url, timeout_s=5)._ask([("eth_chainId", [])])[0]["result"])


def ask_as_settlers(url: str) -> str:
    """Return the chain ID, fetched with the settlers' HTTP client."""

    async def main() -> str:
        provider = HttpProvider(url, timeout_s=5)
        try:
            return str((await provider.ask([("eth_chainId", [])]))[0]["result"])
        finally:
            await provider.disconnect()

    return asyncio.run(main())


def ask_both(url: str) -> list[str]:
    """Return the results of both clients."""
    return [ask_as_commands(url), ask_as_settlers(url)]


@pytest.mark.parametrize("variable", ["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"])
def test_proxy_is_used_for_remote_hosts_but_not_for_loopback(
    monkeypatch: pytest.MonkeyPatch, variable: str
) -> None:
    with (
        Provider(lambda *_: "the proxy's").running() as proxy,
        Provider(lambda *_: "the node's").running() as node,
    ):
        monkeypatch.setenv(variable, proxy.url.rpartition("/")[0])
        monkeypatch.delenv("no_proxy", raising=False)
        assert ask_both(ELSEWHERE) == ["the proxy's"] * 2
        assert ask_both(node.url) == ["the node's"] * 2


def test_no_proxy_matches_domains_networks_and_ports(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("https_proxy", "http://proxy.invalid:3128")
    monkeypatch.setenv("no_proxy", "corp.invalid,10.1.0.0/16,nodes.invalid:8547")
    direct = [
        "https://arb.corp.invalid/",
        "https://10.1.2.3/",
        "https://nodes.invalid:8547/",
    ]

    assert [proxy_of(url) for url in direct] == [None] * 3
    assert proxy_of("https://nodes.invalid/") == "http://proxy.invalid:3128"


def test_proxy_without_a_scheme_works_and_socks_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    with Provider(lambda *_: "the proxy's").running() as proxy:
        monkeypatch.setenv("http_proxy", proxy.url.split("/")[2])
        assert ask_both(ELSEWHERE) == ["the proxy's"] * 2

    monkeypatch.setenv("http_proxy", "socks5://127.0.0.1:1")
    for ask in (ask_as_commands, ask_as_settlers):
        with pytest.raises(NodeError, match="a proxy, of a kind that is not known"):
            ask(ELSEWHERE)


def test_all_names_and_addresses_of_this_machine_count_as_local() -> None:
    names = ["localhost", "LOCALHOST.", "chain.localhost", socket.gethostname()]
    addresses = ["127.0.0.1", "127.1", "127.8.8.8", "::1", "0.0.0.0", "::ffff:127.0.0.1"]  # noqa: S104 - none is bound

    assert [one for one in names + addresses if not is_local(one)] == []
    assert [one for one in ("node.invalid", "192.0.2.77", "2001:db8::7", "") if is_local(one)] == []
