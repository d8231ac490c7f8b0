"""The web process's client for the chain's RPC node, which may be slow or failing."""

import asyncio

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.settings.web_settings import ChainSettings

pytestmark = pytest.mark.integration

QUESTIONS = 40
"""More requests than the shared thread pool has threads."""


def test_hanging_rpc_node_does_not_block_the_shared_thread_pool() -> None:
    """API key lookups need that pool."""

    async def ask() -> None:
        is_over = asyncio.Event()

        async def hold(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await is_over.wait()
            writer.close()

        async with await asyncio.start_server(hold, "127.0.0.1", 0) as server:
            url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
            chain = Chain(ChainSettings(url, is_development=True))
            asked = [asyncio.create_task(chain.ask("eth_chainId")) for _ in range(QUESTIONS)]
            await asyncio.sleep(0)  # Let the requests start.
            assert await asyncio.to_thread(lambda: True)
            assert not any(one.done() for one in asked)
            is_over.set()
            answers = await asyncio.gather(*asked, return_exceptions=True)
        assert {type(one) for one in answers} == {ChainError}

    asyncio.run(ask())


@pytest.mark.parametrize(
    ("status", "body"),
    [
        (403, "blocked"),
        (502, "<html>Bad gateway</html>"),
        (200, '{"id": 1, "error": {"code": -32000, "message": "header not found"}}'),
        (200, '{"id": 1, "result": null}'),
        (200, '{"id": 1, "result": "0x"}'),
    ],
)
def test_rpc_failure_is_reported_as_an_outage_not_as_a_bad_signature(
    status: int, body: str
) -> None:
    agents: list[str] = []

    async def answer(request: web.BaseRequest) -> web.Response:
        agents.append(request.headers["User-Agent"])
        return web.Response(status=status, text=body)

    async def ask() -> None:
        async with RawTestServer(answer) as server:
            chain = Chain(ChainSettings(str(server.make_url("/secret-key"))))
            await chain.is_valid_signature(b"\1" * 20, bytes(32), b"\0")

    with pytest.raises(ChainError) as raised:
        asyncio.run(ask())
    problem = raised.value
    assert (problem.http_status, problem.code) == (503, "chain_unavailable")
    assert problem.status == "refused"
    assert "secret-key" not in problem.message
    assert agents
    assert not any("urllib" in one for one in agents)


@pytest.mark.parametrize(
    ("settings", "shown"),
    [
        (ChainSettings("http://127.0.0.1:8545", is_development=True), "http://127.0.0.1:8545"),
        (ChainSettings("http://127.0.0.1:8545"), None),
        (ChainSettings("http://127.0.0.1:8545/key", is_development=True), None),
        (ChainSettings("https://key.node.example", is_development=True), None),
        (ChainSettings("https://a.example", public_url="https://b.example"), "https://b.example"),
    ],
)
def test_rpc_url_that_may_contain_a_secret_is_not_given_to_wallets(
    settings: ChainSettings, shown: str | None
) -> None:
    assert settings.url_for_wallets == shown
