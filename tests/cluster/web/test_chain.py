"""The node of the vault's chain, which may be slow."""

import asyncio

from quorumbook.cluster.web.settings import ChainSettings
from quorumbook.cluster.web.venue.chain import Chain, ChainError

QUESTIONS = 40
"""More than the threads that everybody shares."""


def test_a_silent_node_holds_up_nobody_else() -> None:
    """API keys are read in threads, too."""

    async def ask() -> None:
        is_over = asyncio.Event()

        async def hold(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await is_over.wait()
            writer.close()

        async with await asyncio.start_server(hold, "127.0.0.1", 0) as server:
            url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
            chain = Chain(ChainSettings(url, is_development=True))
            asked = [asyncio.create_task(chain.ask("eth_chainId")) for _ in range(QUESTIONS)]
            await asyncio.sleep(0)  # They begin.
            assert await asyncio.to_thread(lambda: True)
            assert not any(one.done() for one in asked)
            is_over.set()
            answers = await asyncio.gather(*asked, return_exceptions=True)
        assert {type(one) for one in answers} == {ChainError}

    asyncio.run(ask())
