"""Where the client finds nodes: names with several addresses, IPv6, proxies in the environment."""

import asyncio
import socket
from contextlib import closing
from typing import Any

import pytest

from quorumbook.client import Client, ClientTiming, NotConnectedError
from tests.support.node.single_node import OPERATOR, SingleNode, single_node

pytestmark = pytest.mark.integration

BRIEF = ClientTiming(connect=0.2, backoff_least=0.001, backoff_most=0.01)


async def accounts_at(*address: tuple[str, int]) -> int:
    """Return how many accounts the cluster at `address` has."""
    async with Client(address, OPERATOR, timing=BRIEF) as client:
        return (await client.queries.treasury()).accounts


def test_client_tries_the_next_address_of_a_host_when_one_hangs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    resolve = socket.getaddrinfo

    def named(host: str, *more: Any, **options: Any) -> list[Any]:
        hosts = ["127.0.0.2", "127.0.0.1"] if host == "cluster.test" else [host]
        return [one for each in hosts for one in resolve(each, *more, **options)]

    monkeypatch.setattr(socket, "getaddrinfo", named)

    async def run() -> None:
        async with single_node() as node:
            with closing(socket.create_server(("127.0.0.2", node.port))):
                for _ in range(5):
                    assert await accounts_at(("cluster.test", node.port)) == 0

    asyncio.run(run())


@pytest.mark.parametrize("host", ["::1", "[::1]"])
def test_client_accepts_an_ipv6_address_with_or_without_brackets(host: str) -> None:
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        pytest.skip("this machine has no IPv6")

    async def run() -> None:
        node = SingleNode()
        port = await node.gateway.start("::1", 0)
        assert await accounts_at((host, port)) == 0
        await node.gateway.stop()
        with pytest.raises(NotConnectedError, match=rf"\[::1\]:{port}: ConnectionRefused"):
            await Client([(host, port)], OPERATOR, timing=ClientTiming(open=0.2)).open()

    asyncio.run(run())


def test_client_ignores_proxy_environment_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    async def run() -> None:
        with closing(socket.create_server(("127.0.0.1", 0))) as proxy:
            proxy.setblocking(False)
            host, port = proxy.getsockname()
            for name in ("http_proxy", "https_proxy", "all_proxy"):
                monkeypatch.setenv(name, f"socks5://{host}:{port}")
                monkeypatch.setenv(name.upper(), f"http://{host}:{port}")
            async with single_node() as node:
                assert await accounts_at(("localhost", node.port)) == 0
            with pytest.raises(BlockingIOError):
                proxy.accept()

    asyncio.run(run())
